package lessons

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/internal/link"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

// limitedUser is a user whose clusters have the limits of a guest.
type limitedUser struct{ screen.Role }

func (limitedUser) NewSession(screen.Options) *session.Session {
	return session.ForGuest(screen.GuestLimits)
}

func TestHintsLeadAGuestThroughEachTaskOfTheCourse(t *testing.T) {
	t.Parallel()
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 16) {
		t.Run(l.Name, func(t *testing.T) {
			progress, _ := walkthrough.OpenProgress("")
			o := Show(Walk{Lesson: l, Progress: progress, AtTask: true})
			o.Role = limitedUser{screen.LocalUser()}
			s := &lessonScreen{screentest.Open(t, 80, 24, withTools(o).Probe), progress}
			w := walkOf(s.M)
			for _, step := range l.Tasks() {
				if w.Step < step { // other steps stand between the tasks
					s.Send(func() { s.lesson().walkTo(s.M, w.Beginning(step)) })
				}
				if s.Shows("I hint"); w.Attempt.Moves != 0 {
					s.failf("the task begins with moves")
				}
				s.Press(strings.Repeat("I", len(w.Task().Hints)+2*w.Task().Moves()))
				s.Shows("Solved in")
				s.Press("X")
			}
			if solved := progress.Solved(l); solved != len(l.Tasks()) {
				t.Errorf("%d of %d tasks are solved", solved, len(l.Tasks()))
			}
		})
	}
}

func TestTheListOfLessonsLeadsToTheNextTask(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	p := screentest.Open(t, 80, 24, withTools(screen.Options{Course: true, Lessons: Course()}).Probe)
	p.Press("t", "enter")
	first := walkOf(p.M).OpenTask()
	for _, line := range first.Solution {
		p.Press(":", line.Command.String(), "enter")
	}
	p.Press(":", "walk", "enter", "t")
	p.Shows("✓ Your turn: make n2 the leader")
	p.Press("enter")
	if next := walkOf(p.M).OpenTask(); next == nil || next == first {
		t.Errorf("the screen does not show the next task:\n%s", p.M.View())
	}
}

func TestATaskInALinkHasTheLimitsOfItsLesson(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	p := screentest.Open(t, 80, 24, withTools(screen.Options{Lessons: Course()}).Probe)
	open := func(old, new string) {
		l := link.Link{Markdown: strings.Replace(withTask, old, new, 1), Step: link.NoStep}
		p.Send(screentest.Pasted("https://example.org/raftviz/#" + l.String()))
	}
	open("campaign 2", "save stolen")
	p.Shows("save: this command is not")
	open("campaign 2", "put x "+strings.Repeat("y", 1000))
	p.Shows("1006 bytes")
	open("expect leader == 2", "expect leader == 2"+strings.Repeat(" && true", 130))
	p.Shows("1058 bytes")
	open("An election", "\x1b[2J")
	p.Press("I")
	if p.Shows("helps."); strings.Contains(p.M.View(), "\x1b[2J") {
		t.Error("the hint has sent a control sequence to the terminal")
	}
	p.Press(":", "campaign 2", "enter", "S")
	p.Shows("Solved in 2 moves")
}
