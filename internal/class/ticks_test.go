package class

import "testing"

func TestAStudentFollowsTicksAndRunsOnlyTheirOwn(t *testing.T) {
	presenter, _ := openClassOfOne(t, "")
	presenter.Press("...")
	student := join(t, presenter.role().hall)
	student.Shows("tick 3 · election timers")
	student.Press(",")
	student.Shows("tick 2 · election timers")
	student.Press("..")
	student.Shows("tick 3 · election timers", "✗ . tick: ")
	student.Press("a", ".")
	student.Shows("tick 4 · election timers")
}
