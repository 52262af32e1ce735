package lessons

import (
	"fmt"
	"strings"
	"testing"
)

func TestTheTickKeyGoesThroughAStepAboutTicks(t *testing.T) {
	s := openCourseAt(t, "election", 2)
	s.Shows("election timers", ". tick")
	for tick := 1; tick <= 5; tick++ {
		s.Lacks("The chart shows")
		s.Press(".")
		s.Shows(fmt.Sprintf("timer %d→%d of 16", tick-1, tick))
	}
	s.Press(".")
	s.Shows("The chart shows", "Tick 5 ·", "the step ends here")
	s.Press(",")
	s.Shows("Tick 4 ·")
	s = openCourseAt(t, "election", 7)
	s.Press(".")
	s.Shows("tick 15 ", "choose an answer")
}

func TestTheTickKeyIsAMoveInATask(t *testing.T) {
	s := openLesson(t, 80, 24, withTask)
	s.Press("alt+2", "e", ".")
	s.Shows("Solved in 2 moves", "tick 1 ") // the page has no box for a tick

	s = openLesson(t, 80, 24, strings.Replace(withTask, "student ", "student without=run\n# ", 1))
	s.Press(".")
	s.Shows("the goal does not allow")
}
