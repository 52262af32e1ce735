package screen

import (
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/walkthrough"
)

func TestHintsLeadAGuestThroughEachTaskOfTheCourse(t *testing.T) {
	t.Parallel()
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 5) {
		t.Run(l.Name, func(t *testing.T) {
			progress, _ := walkthrough.OpenProgress("")
			s := newScreen(t, session.ForGuest(GuestLimits), l.Cluster.Command.String())
			w := Walk{Lesson: l, Progress: progress, AtTask: true}.teach(s.m).walk
			s.send(tea.WindowSizeMsg{Width: 80, Height: 24})
			for _, step := range l.Tasks() {
				if w.Step < step { // other steps stand between the tasks
					s.send(func() { s.m.lesson().walkTo(s.m, w.Beginning(step)) })
				}
				s.shows("0 moves", "I hint")
				s.press(strings.Repeat("I", len(w.Task().Hints)+2*w.Task().Moves()))
				s.shows("Solved in")
				s.press("X")
			}
			if solved := progress.Solved(l); solved != len(l.Tasks()) {
				t.Errorf("%d of %d tasks are solved", solved, len(l.Tasks()))
			}
		})
	}
}

func TestTheListOfLessonsLeadsToTheNextTask(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	p := openOnStage(t, Options{Course: true})
	p.press("t", "enter")
	first := walkOf(p.m).OpenTask()
	for _, line := range first.Solution {
		p.press(":", line.Command.String(), "enter")
	}
	p.press(":", "walk", "enter", "t")
	p.shows("✓  1  ")
	p.press("enter")
	if next := walkOf(p.m).OpenTask(); next == nil || next == first {
		t.Errorf("the screen does not show the next task:\n%s", p.m.View())
	}
}

func TestATaskInALinkHasTheLimitsOfItsLesson(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	p := openOnStage(t, Options{})
	open := func(old, new string) {
		p.send(func() { openLink(p.m, lessonLink(strings.Replace(withTask, old, new, 1))) })
	}
	open("campaign 2", "save stolen")
	p.shows("save: this command is not")
	open("campaign 2", "put x "+strings.Repeat("y", 1000))
	p.shows("1006 bytes")
	open("expect leader == 2", "expect leader == 2"+strings.Repeat(" && true", 130))
	p.shows("1058 bytes")
	open("An election", "\x1b[2J")
	p.press("I")
	if p.shows("helps."); strings.Contains(p.m.View(), "\x1b[2J") {
		t.Error("the hint has sent a control sequence to the terminal")
	}
	p.press(":", "campaign 2", "enter", "S")
	p.shows("Solved in 2 moves")
}
