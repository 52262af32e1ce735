package class

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"raftviz/cluster/labtest"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

const (
	ownCode    = "k7secret"
	ownCommand = "ssh -p 2222 " + ownCode + "@192.168.10.20"
)

func TestTheWayBackIsInTheTopRowOfEachScreen(t *testing.T) {
	for _, size := range labtest.Sample([][2]int{{80, 24}, {110, 30}, {200, 60}, {60, 20}}, 3) {
		for _, lesson := range []*walkthrough.Lesson{nil, week5(t)} {
			c := beginSavedClass(t, lesson)
			keys := []string{"", "H", "S", "?", "esc", ":branches enter", "esc", "3", ":nonsense enter", ":walk enter", "esc", "H", ":nonsense enter"}
			if lesson != nil {
				c.teacher.Press("L", "down", "enter")
				keys = append([]string{"", "a", "I", ":tick enter", "q", "esc"}, keys...)
			}
			anna := c.join(ownCode)
			anna.Resize(size[0], size[1])
			for i, key := range keys {
				anna.Press(strings.Fields(key)...)
				if row, _, _ := strings.Cut(ansi.Strip(anna.M.View()), "\n"); !strings.Contains(row, ownCommand) {
					t.Errorf("%v: after %q, the student sees\n%s", size, keys[:i+1], anna.M.View())
					break
				}
			}
		}
	}
}

func TestTheWayBackIsOnNoOtherScreenAndInNoFile(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join(ownCode)
	anna.Press("a")
	anna.Enter("hand-in Anna", "campaign 3", "settle")
	anna.save()
	for _, keys := range []string{"A", "n", "esc A down down enter", "A down enter"} {
		c.teacher.Press(strings.Fields(keys)...)
		c.teacher.Lacks(ownCode)
	}
	c.teacher.Shows("student 1, shown to the class")
	c.join("ben").Lacks(ownCode)
	anna.Enter("share")
	if _, below, _ := strings.Cut(anna.M.View(), "\n"); strings.Contains(below, ownCode) {
		t.Errorf("the shared text is\n%s", below)
	}
	saved, _ := filepath.Glob(filepath.Join(c.state, "*"))
	for _, file := range append(saved, c.listHandIns()...) {
		if text, _ := os.ReadFile(file); strings.Contains(file+string(text), ownCode) {
			t.Errorf("%s has the secret", file)
		}
	}
}

func TestOnlyANewPlaceInAResumedClassIsToldHowToReturn(t *testing.T) {
	c := beginAtTask(t)
	c.join("anna")
	c.join("ben").Lacks("was resumed")
	c.restart()
	c.join("anna").Lacks("was resumed")
	c.join("other").Shows("This class was resumed", "ask your teacher", "student 3")
	c.join("ben").Shows("you: 2")
	c.join("last").Lacks("was resumed")
}

func TestAStudentReadsThatTheirWorkIsBeingRestored(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("anna")
	anna.Press("a")
	anna.Enter("campaign 3")
	c.lesson = week5(t, "## Summary", "## More\n\nText.\n\n## Summary") // so the lesson runs again too
	c.restart(anna)
	seat := &Seat{guest: newGuest(c.hall, GuestKey{}, Terminal{}, Return{Place: "anna"})}
	first := seat.beginAccount(screen.Appearance{})
	c.hall.enter(seat)
	seat.resumePlace()
	probe, err := first.Probe()
	if err != nil {
		t.Fatal(err)
	}
	anna = seated{&program{screentest.New[*screen.Model](t, probe)}, seat}
	msgs := make(chan tea.Msg, 100)
	msgs <- tea.WindowSizeMsg{Width: 80, Height: 24}
	for view := ""; !strings.Contains(view, "your work is restored"); {
		if view != "" && !strings.Contains(view, "restoring your work") {
			t.Fatalf("the student sees\n%s", view)
		}
		msg := <-msgs
		anna.SetMaxWait(0)
		c.hall.turns.Hush() // as after a key of the presenter, so that commands do not end at once
		_, cmd := anna.Update(msg)
		screentest.Perform(cmd, msgs)
		if view = anna.View(); seat.guest.afterLesson != nil {
			anna.Update(tea.KeyMsg{Type: tea.KeyEsc})
		}
	}
	if anna.Top().Viewer.State().Task.Moves != 1 {
		t.Errorf("the attempt is %+v", anna.Top().Viewer.State().Task)
	}
}

// sit gives a place a real seat with a terminal.
func (c *savedClass) sit(place string) *student {
	seat, err := c.hall.NewSeat(GuestKey{}, screen.Appearance{}, Terminal{}, Return{Place: place})
	if err != nil {
		c.t.Fatal(err)
	}
	keys, keyboard := io.Pipe()
	c.t.Cleanup(func() { seat.Close(); keyboard.Close() })
	go func() { _ = seat.Show(c.t.Context(), Terminal{Keys: keys, Screen: io.Discard, Width: 120, Height: 40}) }()
	s := &student{Seat: seat, t: c.t}
	s.waitUntil(func(m *screen.Model) bool { return m.View() != "" && !m.Busy() })
	return s
}

func (s *student) await(text string) {
	s.t.Helper()
	s.waitUntil(func(m *screen.Model) bool { return strings.Contains(ansi.Strip(m.View()), text) })
}

func (s *student) press(keys ...string) {
	for _, key := range screentest.KeyPresses(keys...) {
		s.program.Send(key)
	}
}

func TestTheTeacherGivesAPlaceBack(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("old")
	anna.Press("a", "I")
	anna.Enter("hand-in Anna", "campaign 3")
	c.restart(anna)
	now := c.sit("new")
	now.press("esc", "esc", ":hand-in Anna", "enter", ":hand-in Anna", "enter")
	now.await("handed in as Anna")
	if !c.hall.AwaitsReturns() {
		t.Fatal("the name has opened the place")
	}

	c.teacher.Press("A", "g")
	c.teacher.Shows("student 1 · Anna")
	c.teacher.Press("enter")
	c.teacher.Shows("who gets the place of student 1?", "student 2")
	c.teacher.Press("enter")
	c.teacher.Shows("the place of student 1 · Anna", "give it to student 2")
	if !c.hall.HasPlace("old") {
		t.Error("the place is given without a question")
	}
	c.teacher.Press("y")
	now.await("Your teacher has given you your earlier place")
	if c.hall.HasPlace("old") {
		t.Error("the old secret still opens the place")
	}
	now.press("esc", ":settle", "enter")
	now.await("task 1 is handed in as Anna")
	if c.hall.GivePlace(1, 2) == nil {
		t.Error("the place is given again")
	}
	now.Close()
	c.restart()
	c.checkRoster("2 moves · hints: 1")
	if files := c.listHandIns(); len(files) != 1 || len(c.hall.files.Places()) != 1 {
		t.Errorf("the hand-ins are %v, and the places %v", files, c.hall.files.Places())
	}
}

func TestAPlaceIsGivenOnlyWhileItsStudentIsAway(t *testing.T) {
	c := beginSavedClass(t, nil)
	old, now := c.sit("old"), c.sit("new")
	old.openLab()
	old.run("run 7")
	for _, numbers := range [][2]int{{1, 2}, {2, 2}, {3, 2}, {1, 3}} {
		if c.hall.GivePlace(numbers[0], numbers[1]) == nil {
			t.Fatalf("the place %d is given to %d", numbers[0], numbers[1])
		}
	}
	old.guest.hangUp()
	old.waitUntil(func(*screen.Model) bool { return !old.Connected() })
	if err := c.hall.GivePlace(1, 2); err != nil {
		t.Fatal(err)
	}
	now.await("your work is restored")
	now.run("expect tick == 7")
}

func TestMovesOfTheNewPlaceStayBelowTheGivenOne(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("old")
	anna.Press("a")
	anna.Enter("campaign 3")
	c.restart(anna)
	now := c.sit("new")
	now.press("esc", "esc", "a")
	now.await("I hint")
	now.press(":campaign 2", "enter")
	now.await("n2 ◆")
	if err := c.hall.GivePlace(1, 2); err != nil {
		t.Fatal(err)
	}
	now.await("is on the screen below")
	now.press("esc")
	now.await("n3 ◆")
	now.press("q", "y")
	now.await("n2 ◆")
}

func TestFilesOfTheNewPlaceStayWithItsStudent(t *testing.T) {
	c := beginAtTask(t)
	c.join("old")
	c.restart()
	now := c.sit("new")
	now.press("esc", "esc", "a")
	now.await("I hint")
	now.press(":hand-in Ann", "enter", ":tick 1", "enter", ":campaign 3", "enter", ":settle", "enter")
	now.await("task 1 is handed in")
	if err := c.hall.GivePlace(1, 2); err != nil {
		t.Fatal(err)
	}
	now.Close()
	c.restart()
	anna := c.join("new")
	anna.Enter("undo", "undo", "undo", "campaign 3", "settle")
	if anna.Shows("replaces your earlier file"); len(c.listHandIns()) != 1 {
		t.Errorf("the hand-ins are %v", c.listHandIns())
	}
}

func TestWaitingHandInsAreWrittenAtTheStart(t *testing.T) {
	c := beginAtTask(t)
	anna, ben := c.join("anna"), c.join("ben")
	if err := os.Remove(c.handIns); err != nil || os.WriteFile(c.handIns, nil, 0o600) != nil {
		t.Fatal("the folder cannot be replaced")
	}
	for _, s := range []seated{anna, ben} {
		s.Press("a")
		s.Enter("campaign 3", "settle")
	}
	anna.Enter("hand-in Anna")
	c.handIns = t.TempDir()
	c.restart(anna, ben)
	c.checkSaid("Anna", "not yet handed in: 1")
	if files := c.listHandIns(); len(files) != 1 || !strings.Contains(files[0], "anna+week5-task1") {
		t.Errorf("the hand-ins are %v", files)
	}
	c.checkRoster("Anna · not connected · student 1", "no name yet · not connected · student 2", "2 moves · not handed in")
	c.teacher.Press("q")
	c.teacher.Shows("the solutions that are not handed in are saved: 1")
	c.join("anna")
	if files := c.listHandIns(); len(files) != 1 || strings.Count(c.hall.roster(c.teacher.M), "Anna") != 1 {
		t.Errorf("the hand-ins are %v, and the list is\n%s", files, c.hall.roster(c.teacher.M))
	}
}

func TestTheQuestionAtTheEndSaysSinceWhenTheClassIsNotSaved(t *testing.T) {
	c := beginAtTask(t)
	anna := c.join("anna")
	if err := os.RemoveAll(c.state); err != nil || os.WriteFile(c.state, nil, 0o600) != nil {
		t.Fatal("the folder cannot be replaced")
	}
	anna.Press("a")
	anna.save()
	anna.seat.guest.line.Store(nil)
	for _, key := range []string{"ctrl+c", "q"} {
		c.teacher.Press(key)
		c.teacher.Shows("lose the work that is not saved since")
		c.teacher.Press("n")
	}
	if err := c.hall.CheckSaved(); !strings.Contains(fmt.Sprint(err), "not saved since") {
		t.Errorf("the error is %v", err)
	}
	_ = os.Remove(c.state)
	if anna.save(); c.hall.CheckSaved() != nil {
		t.Error("the class is still not saved")
	}
}

func TestASeatThatDoesNotEndIsNotSaved(t *testing.T) {
	c := beginSavedClass(t, nil)
	anna, frozen, closed := c.sit("anna"), make(chan struct{}), make(chan error)
	anna.program.Send(func() { <-frozen })
	go func() { anna.Close(); close(closed) }()
	for deadline := time.Now().Add(screentest.WaitLimit); c.hall.CheckSaved() == nil; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Error("the class counts as saved")
			break
		}
	}
	close(frozen)
	if _ = received(t, closed); c.hall.CheckSaved() != nil {
		t.Error("the class is still not saved")
	}
}

func TestAStudentWhoReturnsChangesTheBarsOfTheOthers(t *testing.T) {
	c := beginSavedClass(t, week5(t))
	for lessons.HasMoreText(c.teacher.M) {
		c.teacher.Press(" ")
	}
	c.join("anna").Press("1")
	c.teacher.Press("A", "b")
	before := c.hall.stage.get()
	c.join("ben").Press("2")
	if c.teacher.Send(func() {}); c.hall.stage.get() == before {
		t.Error("the screens of the class are not drawn again")
	}
}

func TestAStudentIsNotOfferedAFile(t *testing.T) {
	anna := beginAtTask(t).join("anna")
	anna.Press("a")
	anna.Enter("campaign 3")
	anna.Press("q")
	anna.Shows("leave")
	anna.Lacks("save it as a script")
}

func TestTheTopRowIsPinnedUntilTheStudentLeaves(t *testing.T) {
	seat, err := NewHall(1).NewSeat(GuestKey{}, screen.Appearance{}, Terminal{}, Return{Command: ownCommand})
	if err != nil {
		t.Fatal(err)
	}
	defer seat.Close()
	keys, keyboard := io.Pipe()
	defer keyboard.Close()
	ctx, leave := context.WithTimeout(t.Context(), screentest.WaitLimit)
	defer leave()
	var output strings.Builder
	terminal := writerFunc(func(text string) {
		if output.WriteString(text); strings.Contains(text, ownCode) {
			leave()
		}
	})
	_ = seat.Show(ctx, Terminal{Keys: keys, Screen: terminal, Width: 80, Height: 24})
	before, after, _ := strings.Cut(output.String(), ownCode)
	if !strings.Contains(before, "\x1b[2r") || !strings.Contains(after, "\x1b[r") {
		t.Errorf("the terminal gets %q", &output)
	}
}
