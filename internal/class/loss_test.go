package class

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"raftviz/ui/screen"
)

// loseClusters closes the screens of a student as the guard does. The student has then read the reason.
func (p *program) loseClusters() {
	g := p.M.Role().(*guest)
	g.account.Close()
	p.Send(screen.Restart((&Seat{guest: g}).beginAgain))
	g.lostAt = time.Now().Add(-readingTime)
}

func joinInLab(t *testing.T, h *Hall, lines ...string) *program {
	student := join(t, h)
	student.Press("H")
	student.Do(slices.Concat(withLeader, lines)...)
	return student
}

func TestEnterRestoresAllScreensWithTheirBranches(t *testing.T) {
	student := joinInLab(t, NewHall(1), "put x 1", "settle", "fork mine", "crash 2", "back 3")
	want := student.M.Viewer.State().Branches
	for range 5 { // no more are allowed
		student.Send(func() { student.M.Open(screen.Options{Commands: []string{"cluster nodes=1", "run 7"}}) })
	}
	student.loseClusters()
	student.Shows(lossLine, "restore your work")
	student.Press("enter")
	student.Shows("your work is restored")
	for range 5 {
		student.Do("expect tick == 7")
		student.Press("q")
	}
	if got := student.M.Viewer.State().Branches; !slices.Equal(got, want) {
		t.Errorf("the branches are %v, want %v", got, want)
	}
	student.Do("undo", `expect node(2).up && node(2).kv["x"] == "1"`)
}

func TestTheOfferCanBeAcceptedLater(t *testing.T) {
	for _, key := range []string{"l", "esc"} {
		student := joinInLab(t, NewHall(1), "run 3")
		student.loseClusters()
		student.Press(key)
		student.Enter("recover")
		student.Do("expect tick == 3")
		student.Enter("recover")
		student.Shows("nothing is left to restore")
	}
}

func TestOnlyTheNewestClosedScreensAreKept(t *testing.T) {
	student := join(t, NewHall(1))
	for i := range maxShelved + 1 {
		student.Press("H")
		student.Do(fmt.Sprint("run ", i+1))
		student.loseClusters()
		student.Press("l")
	}
	student.Enter("recover")
	student.Shows("6 screens are open")
	student.Do("expect tick == 7")
	student.Press("q", "y", "q", "y")
	student.Enter("recover")
	student.Shows("Only your newest 8 screens were kept.")
}

func TestARestoredTaskKeepsItsMovesItsHintsAndItsRules(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a", "I")
	c.student.Enter("hand-in Anna", "campaign 3")
	c.student.loseClusters()
	c.student.Press("r")
	c.student.Shows("your work is restored", "Who would vote for n3?")
	c.tells("allow", "crash 1")
	c.tells("task 1 is handed in as Anna", "settle")
	want := c.student.M.Viewer.State().Task
	c.student.loseClusters()
	c.student.Press("r")
	if got := c.student.M.Viewer.State().Task; got != want || !got.Reached {
		t.Errorf("the attempt is %+v, want %+v", got, want)
	}
	c.student.Press("enter")
	c.student.Shows("Task B")
}

func TestALessonIsRestoredAlsoWithoutRoom(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("hand-in Anna", "campaign 3")
	c.hall.memory.SetLimit(0)
	c.student.loseClusters()
	c.student.Press("enter")
	c.student.Shows("a part of your work is restored", `"campaign 3"`)
	c.student.Press("esc")
	c.tells("task 1 is handed in as Anna", "campaign 3", "settle")
}

func TestAFailedRestoreKeepsTheWork(t *testing.T) {
	student := joinInLab(t, NewHall(1), "run 3")
	student.loseClusters()
	student.M.Role().(*guest).account.Close()
	student.Press("enter")
	student.Lacks("is restored")
	student.loseClusters()
	student.Press("enter")
	student.Do("expect tick == 3")
}

func TestAHandInMentionsWorkThatIsNotRestored(t *testing.T) {
	c := openTaskClass(t)
	c.student.Press("a")
	c.student.Enter("campaign 3")
	c.student.loseClusters()
	c.student.Press("l")
	c.tells(":recover", "hand-in Anna")
}
