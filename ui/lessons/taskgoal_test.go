package lessons

import (
	"fmt"
	"strings"
	"testing"
)

// withGoal returns withTask with other limits and checks.
func withGoal(lines ...string) string {
	return strings.Replace(withTask, "student faults=1 without=snapshot\nexpect leader == 2\nalways node(3).up", strings.Join(lines, "\n"), 1)
}

func TestThePartsOfAGoalAreTickedAtTheShownStep(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 23, withGoal("student", "# 2 points: n1 has", "# stepped down", "expect leader != 1",
		"# old words", "# expect leader == 3", "expect leader == 2", "always node(3).up"))
	s.Shows("○ n1 has stepped down", "○ the leader is n2", "✓ at every step: n3 is up")
	s.Do("crash 3")
	s.Do("crash 1")
	s.Do("restart 3")
	s.Do("settle")
	s.Shows("✓ n1 has stepped down", "○ the leader is n2", "✗ Take a move back. This must hold at every step: n3 is up")
	s.Do(fmt.Sprint("goto ", walkOf(s.M).Attempt.Start))
	s.Shows("○ n1 has stepped down", "✓ at every step")
	s.Do("crash 1")
	s.Shows("✓ n1 has stepped down", "✓ at every step")
	s.Press("u")
	s.Shows("○ n1 has stepped down")
}

func TestAnOrderedPartCountsOnlyAfterThoseBeforeIt(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 80, 23, withGoal("student ordered", "happened leader == 0", "expect node(3).up", "expect leader == 2"))
	s.Shows("○ (1) at some step: there is no leader", "○ (2) n3 is up")
	s.Do("crash 1")
	s.Shows("✓ (1)", "✓ (2)", "○ (3)")
}

func TestALongGoalShowsWhatIsMissingAndLeavesRoomForHints(t *testing.T) {
	t.Parallel()
	for _, size := range [][2]int{{80, 23}, {40, 30}, {140, 30}} {
		s := openLesson(t, size[0], size[1], withGoal("student", strings.Repeat("expect node(3).up\n", 19)+"expect let n = 2; leader == n"))
		s.Press("I")
		s.Shows("○ condition 20 of the task holds", "19 of 20", "An election helps.", "I hint")
		s.Press("E")
		if got := strings.Count(s.M.View(), "✓ n3 is up"); got < 15 {
			t.Errorf("the whole list shows %d parts:\n%s", got, s.M.View())
		}
	}
}

func TestALongViolationDoesNotCoverATask(t *testing.T) {
	t.Parallel()
	source := strings.Replace(withGoal("student", "violated election-safety"), "campaign 1\nsettle", "violate vote-twice", 1)
	s := openLesson(t, 40, 30, source)
	for _, move := range []string{"campaign 2", "campaign 3", "ready 2", "ready 3", "deliver all", "settle"} {
		s.Press(":", move, "enter")
	}
	if s.Shows("Solved in", "election-safety is"); s.hasOverlay() {
		t.Errorf("a dialog is open:\n%s", s.M.View())
	}
}

func TestALongTaskScrollsToItsPartsAndItsHint(t *testing.T) {
	t.Parallel()
	s := openLesson(t, 40, 24, strings.Replace(withTask, "Make n2", "First words. "+strings.Repeat("More words. ", 35)+"Make n2", 1))
	s.Shows("First words.")
	s.Do("crash 1")
	s.Shows("○ the leader is n2")
	s.Press("I")
	s.Shows("An election helps.", "u undo")
}
