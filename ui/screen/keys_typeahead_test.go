package screen

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/ui/screen/examples"
	"raftviz/ui/screen/screentest"
)

// held is a session whose commands wait until the test closes letGo, if their line begins with "held ". The command
// "held fail" fails.
type held struct {
	*session.Session
	letGo chan struct{}
}

func (h held) Do(line string, options ...session.Option) (say.Sayer, error) {
	line, waits := strings.CutPrefix(line, "held ")
	if waits {
		<-h.letGo
	}
	if line == "fail" {
		return nil, errors.New("fail: it has failed")
	}
	return h.Session.Do(line, options...)
}

// holding returns a screen on which a command runs until the test calls end. end returns when the screen is idle.
func holding(t *testing.T, line string) (s *screen, end func()) {
	t.Helper()
	d := held{session.New(""), make(chan struct{})}
	s = newScreen(t, d, "cluster seed=1")
	s.Send(tea.WindowSizeMsg{Width: 80, Height: 24})
	msgs := s.runAsync("held " + line)
	s.M.maxWait = time.Minute
	return s, func() {
		close(d.letGo)
		s.WaitUntilIdle(msgs)
	}
}

// pressAhead presses keys, and does not wait for the end of the running command.
func (s *screen) pressAhead(keys ...string) {
	for _, k := range screentest.KeyPresses(keys...) {
		s.M.Update(k)
	}
}

// ranCommands fails unless these commands have made the steps of the cluster.
func (s *screen) ranCommands(want ...string) {
	s.T.Helper()
	if got := s.M.Viewer.State().Commands; !slices.Equal(got, want) {
		s.T.Errorf("the commands are %q, want %q", got, want)
	}
}

func TestLinesThatAreTypedDuringACommandRunAfterIt(t *testing.T) {
	s, end := holding(t, "run 30")
	s.pressAhead(":put x 1", "enter", ":settle", "enter")
	shown := s.M.View()
	end()
	if !strings.Contains(shown, "2 lines wait") {
		t.Errorf("the screen does not say that lines wait:\n%s", shown)
	}
	s.ranCommands("run 30", "put x 1", "settle")
	if s.M.Overlay != nil {
		t.Errorf("a %T is open", s.M.Overlay)
	}
}

func TestPastedLinesWaitForTheRunningCommand(t *testing.T) {
	s, end := holding(t, "run 30")
	s.M.Update(screentest.Pasted("put x 1\nput y 2\n"))
	s.pressAhead("enter", ":settle", "enter")
	end()
	s.ranCommands("run 30", "put x 1", "put y 2", "settle")
}

func TestEscDiscardsOnlyTheLinesThatWait(t *testing.T) {
	s, end := holding(t, "expect true")
	s.pressAhead(":note before", "enter", "esc", ":note after", "enter")
	end()
	s.ranCommands("note after")
}

func TestAWaitingLineDoesNotHideAnError(t *testing.T) {
	s, end := holding(t, "fail")
	s.pressAhead(":note a", "enter", ":note b", "enter")
	end()
	s.ranCommands("note a", "note b")
	s.Status("note b", "fail: it has failed")
}

func TestADialogWaitsForTheLineThatIsBeingTyped(t *testing.T) {
	s, end := holding(t, "show cluster")
	s.pressAhead(":note o")
	end()
	s.Press("ne", "enter")
	s.Shows("0 in flight")
	s.Press(":note two", "enter") // the prompt also opens on a dialog
	s.ranCommands("note one", "note two")
}

func TestOnlySoManyLinesWait(t *testing.T) {
	s, end := holding(t, "settle")
	s.M.ahead.waiting = slices.Repeat([]Action{func(*Model) {}}, maxWaiting)
	s.pressAhead(":note a", "enter")
	refusal := s.M.Status.Current().Note
	end()
	if want := "1000 lines wait, and no more are allowed"; refusal != want {
		t.Errorf("the note is %q, want %q", refusal, want)
	}
	s.ranCommands("settle")
}

func TestWaitingLinesRunOnTheScreenThatALineOpens(t *testing.T) {
	s, end := holding(t, "settle")
	s.pressAhead(":examples "+examples.Names()[0], "enter", ":note there", "enter", ":note hal")
	end()
	all := &Screens{open: []*Model{s.M}, size: tea.WindowSizeMsg{Width: 80, Height: 24}}
	_, cmd := all.Update(nil)
	top := drive(t, all.Top())
	top.Wait(cmd)
	s.ranCommands("settle")
	if commands := top.M.Viewer.State().Commands; !slices.Contains(commands, "note there") || top.inputValue() != "note hal" {
		t.Errorf("the new screen has the commands %q, and %q at its prompt", commands, top.inputValue())
	}
}
