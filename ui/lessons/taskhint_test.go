package lessons

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

func TestAHintAsksForNoMoveThatIsDone(t *testing.T) {
	t.Parallel()
	l := walkthrough.OwnLesson("en", "clients")
	s := openTask(t, l, l.Tasks()[0])
	s.Press("I")
	s.Shows("Run only the Ready of n1")
	s.Press("r")
	s.Lacks("Run only the Ready of n1")
	s.Press("c", "S", "I")
	s.Shows("Let n2 or n3 campaign", "have x=1 in kv")
}

func TestEachHintOfTheCourseIsNeededAtFirst(t *testing.T) {
	t.Parallel()
	for _, l := range labtest.Sample(walkthrough.Own("en").All(), 6) {
		for _, step := range l.Tasks() {
			needed := l.Steps[step].Task.NeededHints(openTask(t, l, step).M.Viewer.View())
			if i := slices.Index(needed, false); i >= 0 {
				t.Errorf("%s, step %d: the condition of hint %d holds before the first move", l.Name, step+1, i+1)
			}
		}
	}
}

func TestTypingANumberSelectsALesson(t *testing.T) {
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	s := screentest.Open(t, 80, 24, withTools(screen.Options{Course: true, Lessons: Course()}).Probe)
	s.Shows("more ↓")
	for _, tt := range []struct{ keys, want string }{{"6", "6"}, {"1", "1"}, {"7", "17"}, {"2", "2"}, {"5", "25"}, {"2", "2"}, {"9", "9"}, {"2", "2"}, {"1", "21"}} {
		s.Press(tt.keys)
		d := s.M.Frame().Dialog
		if want := walkthrough.Own("en").Find(tt.want).Title; !strings.HasSuffix(d.Menu[d.Chosen].Does, want) {
			t.Errorf("after %s, the menu is at %q, want %q", tt.keys, d.Menu[d.Chosen].Does, want)
		}
	}
}
