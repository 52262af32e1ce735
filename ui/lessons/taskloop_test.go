package lessons

import (
	"strings"
	"testing"

	"raftviz/ui/frametest"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

func openStill(t *testing.T, name string) *lessonScreen {
	t.Helper()
	return openOwn(t, walkthrough.OwnLesson("en", name), screen.Appearance{Language: frametest.Language, NoMotion: true})
}

func TestTheLoopOfATaskStaysOnTheScreen(t *testing.T) {
	for _, keys := range []string{"esc", "esc esc esc esc", "V V", "V esc esc"} {
		s := openStill(t, "loop")
		before := s.M.View()
		if s.Press(strings.Fields(keys)...); s.M.View() != before {
			t.Errorf("after %s, the screen is\n%s\nwant\n%s", keys, s.M.View(), before)
		}
	}
}

func TestAnOpenedCallThatIsOffHasNotRun(t *testing.T) {
	s := openStill(t, "loop")
	s.Press("V")
	s.Shows("node.Advance() not called")
	s.Lacks("✓")
	s.Press("V", "down", "down", "down", "V")
	s.Shows("func publish(")
	s.Lacks("✓")
}

func TestTheBottomLineOfALoopTaskHasOnlyKeysThatWork(t *testing.T) {
	s := openStill(t, "loop")
	s.Shows("x on / off")
	s.Lacks("earlier", "later", "also allowed")
	s.Press("x", "down", "x")
	s.Shows("- earlier")
	s.Lacks("later")
	s.Press("-")
	s.Shows("+ later")
	s.Lacks("earlier")
	s.Press("z")
	s.Shows("M change the loop")
	s.Lacks("on / off")
}

func TestATasksMenuHasOnlyWhatItAllows(t *testing.T) {
	s := openStill(t, "election")
	s.goTo(walkOf(s.M).Beginning(walkOf(s.M).Lesson.Tasks()[0]))
	s.Lacks("next: ")
	s.Press("f")
	s.Shows("isolate")
	s.Lacks("crash", "does not allow")
}

func TestTheHeaderNamesTheViolationBesideALostQuorum(t *testing.T) {
	s := openStill(t, "find-the-bug")
	tasks := walkOf(s.M).Lesson.Tasks()
	s.goTo(walkOf(s.M).Beginning(tasks[len(tasks)-1]))
	s.Press("f", "left", "i", "p", "enter", "enter", "S", "f", "left", "w")
	s.Shows("✗ durability  ✗ quorum lost")
}
