package class

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftviz/internal/class/classfile"
	"raftviz/ui/screen"
)

// beginWithTwoScreens saves a student who has a lab, and above it one move in a task.
func beginWithTwoScreens(t *testing.T) (c *savedClass, lastOfLab string) {
	c = beginAtTask(t)
	anna := c.join("anna")
	anna.Send(func() { anna.M.Open(screen.Options{Commands: []string{"cluster", "run 2", "run 30"}}) })
	lastOfLab = fmt.Sprintf(`{"text":"run 30","end":%d`, anna.M.Viewer.State().Branch.Newest+1)
	anna.Send(func() { followedBy(anna.All()[0]).tryIt(anna.M) })
	anna.Press("I")
	anna.Enter("hand-in Anna", "campaign 3")
	c.restart(anna)
	return c, lastOfLab
}

func (c *savedClass) checkKeptCopy(place, text string) {
	c.t.Helper()
	path := string(c.hall.files.Place(place)) + ".1.unread"
	kept, _ := os.ReadFile(path)
	if warning := fmt.Sprint(c.hall.warning.get()); !strings.Contains(string(kept), text) || !strings.Contains(warning, path) {
		c.t.Errorf("the warning is %s, and the copy has %s", warning, kept)
	}
}

func TestAScreenThatCannotBeReplayedIsCutAndBlocksNoOther(t *testing.T) {
	for _, later := range []string{`{"text":"run 30","end":9999`, `{"text":"waltz 30","end":9999`} {
		c, lastOfLab := beginWithTwoScreens(t)
		c.editPlace("anna", lastOfLab, later)
		anna := c.join("anna")
		anna.Shows("A screen below this one lacks commands")
		anna.Press("esc")
		anna.checkAttempt()
		anna.Press("q", "y")
		anna.Shows("has the first 1 of its 2 commands", "be repeated")
		anna.Press("esc")
		anna.Do("expect tick == 2")
		c.checkKeptCopy("anna", later)
	}
}

func TestAScreenThatCannotBeReadCostsNoOther(t *testing.T) {
	c, _ := beginWithTwoScreens(t)
	c.editPlace("anna", `"setup":"cluster nodes=3`, `"setup":"clutter nodes=3`)
	anna := c.join("anna")
	anna.Shows("a part of your work", "One of your screens cannot be restored")
	anna.Press("esc")
	anna.checkAttempt()
	c.checkKeptCopy("anna", "clutter")
}

func TestALessonWhoseCommandsCannotBeReplayedRunsThemAgain(t *testing.T) {
	for _, line := range []string{`"campaign 2"`, `"given 5 `} {
		c, _ := beginWithTwoScreens(t)
		c.editPlace("anna", line, `"x`+line[1:])
		anna := c.join("anna")
		anna.Shows("a part of your work", "be repeated")
		anna.Press("esc")
		anna.Enter("campaign 3", "settle")
		anna.Shows("task 1 is handed in as Anna")
	}
}

func TestAFullClassSavesNoFurtherPlaceAndSaysSo(t *testing.T) {
	c := beginSavedClass(t, nil)
	for i := range classfile.MaxPlaces {
		if err := os.WriteFile(string(c.hall.files.Place(fmt.Sprint(i))), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	c.join("late")
	if err := c.hall.CheckSaved(); c.hall.HasPlace("late") || !strings.Contains(fmt.Sprint(err), "no more are allowed") {
		t.Errorf("the place is saved: %v; the error is %v", c.hall.HasPlace("late"), err)
	}
}
