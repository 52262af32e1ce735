package class

import "testing"

func TestAStudentFollowsTicksAndRunsOnlyTheirOwn(t *testing.T) {
	presenter, _ := openClassOfOne(t, "")
	presenter.Press("...")
	student := join(t, presenter.role().hall)
	student.Shows("── Tick 3 ─")
	student.Press(",")
	student.Shows("── Tick 2 ─")
	student.Press("..")
	student.Shows("── Tick 3 ─", "✗ . tick: ")
	student.Press("a", ".")
	student.Shows("── Tick 4 ─")
}
