package screen

import (
	"errors"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/screen/screentest"
)

func TestCopyUsesTheSystemsClipboardFirst(t *testing.T) {
	hangs := make(chan struct{})
	t.Cleanup(func() { close(hangs) })
	for name, tt := range map[string]struct {
		clipboard func(string) error
		note      string
		toSystem  bool
	}{
		"works": {func(string) error { return nil }, "(system clipboard)", true},
		"fails": {func(string) error { return errors.New("no display") }, "asked the terminal to copy", false},
		"hangs": {func(string) error { <-hangs; return nil }, "asked the terminal to copy", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := open(t, 80, 24)
			var terminal strings.Builder
			s.M.terminal, s.M.clipboard = &terminal, tt.clipboard
			msgs := make(chan tea.Msg, 100)
			_, cmd := s.M.Update(screentest.Runes("y"))
			screentest.Perform(cmd, msgs)
			s.Press("T")
			s.Status("tick all", "") // the screen goes on meanwhile
			s.M.Update(<-msgs)
			s.Status("", tt.note)
			if wrote := terminal.Len() > 0; wrote == tt.toSystem {
				t.Errorf("the terminal has got %q", terminal.String())
			}
		})
	}
}

func TestPastedLinesRunOneAfterAnother(t *testing.T) {
	for _, opens := range []string{"", ":"} {
		s := open(t, 80, 24)
		s.Press(opens)
		s.Send(screentest.Pasted("# a comment\r\ntick 1\n\n  tick 2 \ntick 3\n"))
		s.Shows("run 3 pasted lines?", "tick 1", "tick 2", "tick 3")
		if n := s.M.Viewer.Len(); n != 1 {
			t.Fatalf("the cluster has made %d steps before the user has agreed", n-1)
		}
		s.Press("enter")
		if got := strings.Join(s.M.Viewer.State().Commands, ", "); !strings.HasSuffix(got, "tick 1, tick 2, tick 3") {
			t.Errorf("the commands are %s", got)
		}
		if !s.M.Work.unsaved {
			t.Error("the program would quit without a question")
		}
	}
}

func TestPastedLinesStopAtAnError(t *testing.T) {
	s := open(t, 80, 24)
	s.Press(":tick ")
	s.Send(screentest.Pasted("1\ntick nine\ntick 2\ntick 3"))
	s.Press("enter")
	s.Status("tick nine", "2 lines of the script did not run")
	if got := s.M.Viewer.State().Command(len(s.M.Viewer.State().Commands)); got != "tick 1" {
		t.Errorf("the last command is %q, want the one before the error", got)
	}
}

func TestAPastedLineWaitsAtThePrompt(t *testing.T) {
	s := open(t, 80, 24)
	s.Send(screentest.Pasted("tick 2\n"))
	if got := s.inputValue(); got != "tick 2" {
		t.Errorf("the prompt has %q", got)
	}
	s.Press("enter")
	s.Status("tick 2", "")
	s.Send(screentest.Pasted("# nothing\n"))
	s.Status("", "the pasted text has no command")
	s.Press(":put x ")
	s.Send(screentest.Pasted("1"))
	if got := s.inputValue(); got != "put x 1" {
		t.Errorf("the prompt has %q, want the pasted text after the typed one", got)
	}
}
