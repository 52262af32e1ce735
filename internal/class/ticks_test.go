package class

import "testing"

func TestAStudentFollowsTicksAndRunsOnlyTheirOwn(t *testing.T) {
	presenter, _ := openClassOfOne(t, "")
	presenter.Press("...")
	student := join(t, presenter.role().hall)
	student.Shows("Tick 3 · election timers")
	student.Press(",")
	student.Shows("Tick 2 · election timers")
	student.Press("..")
	student.Shows("Tick 3 · election timers", "✗ . tick: ")
	student.Press("a", ".")
	student.Shows("Tick 4 · election timers")
}
