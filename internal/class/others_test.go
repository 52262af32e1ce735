package class

import (
	"testing"

	"raftviz/walkthrough"
)

func TestAClassThatGetsAFolderHandsInWhatIsSolved(t *testing.T) {
	c := beginSavedClass(t, nil)
	handIns := c.handIns
	c.handIns, c.homework = "", []*walkthrough.Lesson{quiz(t)}
	c.restart()
	anna := c.join("anna")
	if err := anna.seat.guest.student.SetName("Anna"); err != nil {
		t.Fatal(err)
	}
	c.showStep(anna, 1)
	c.solve(anna, 0)
	c.handIns = handIns
	c.restart(anna)
	if files := c.listHandIns(); len(files) != 1 {
		t.Errorf("while Anna is away, the folder has %q", files)
	}
}
