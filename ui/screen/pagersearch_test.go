package screen

import (
	"strings"
	"testing"

	"raftviz/ui/frame"
)

// foundLine returns the line of the dialog that the search has found last.
func (s *screen) foundLine() string {
	s.T.Helper()
	f := s.M.Frame()
	if f.Dialog == nil || f.Dialog.Found < 0 || f.Dialog.Found >= len(f.Dialog.Lines) {
		s.T.Fatalf("the search has found no line:\n%s", s.M.View())
	}
	var text []string
	for _, p := range f.Dialog.Lines[f.Dialog.Found] {
		text = append(text, p.Text)
	}
	return strings.Join(text, " ")
}

func TestSearchShowsALineOfTheHelp(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("?", "/", "BREAK", "enter")
	if got := s.foundLine(); !strings.Contains(got, "breakpoint COND") {
		t.Errorf("the search for BREAK finds %q, want the line with \"breakpoint COND\"", got)
	}
	s.Shows("breakpoint COND")
	s.Press("esc", "?", "/", "clipboard")
	s.Shows("/ clipboard", "copy the item to the clipboard")
	s.Press("esc")
	s.Shows("n1 follower") // the beginning again
	if s.M.Frame().Dialog.Match != nil {
		t.Error("matches are still marked after esc has cancelled the search")
	}
	s.Press("/", "nowhere in here")
	s.Shows("✗ no match")
	s.Press("enter", "esc")
	if s.M.Overlay != nil {
		t.Error("esc does not close the help")
	}
}

// TestTheHelpFindsTheWordsOfItsUsers searches for words that people know from other programs.
func TestTheHelpFindsTheWordsOfItsUsers(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("?")
	for word, want := range map[string]string{
		"undo": "u ", "zoom": "z ", "save": ":save ", "theme": ":theme", "quit": "q ", "exit": "q ", "rewind": "← ", "pause": "P ",
		"kill": "c ", "speed": "+ ", "copy": "y ", "restart": "R ", "load": ":load ", "find": "/ ", "play": "P ", "step": "step A step is",
	} {
		s.Press("home", "/", word, "enter")
		if got := s.foundLine(); !strings.HasPrefix(got, want) {
			t.Errorf("the search for %s finds %q, want a row that begins with %q", word, got, want)
		}
	}
}

func TestTheWholeHelpBeginsWithTheSelectedItem(t *testing.T) {
	s := elected(t, 80, 24)
	s.Do("put x 1", "ready 3")
	s.Press("alt+2", "?", " ", "enter")
	s.Shows("n2 follower", "A node is one server", "crash 2 ", "kill the node's process")
	s.Press("q", "w", "down", "?", " ", "enter")
	s.Shows("MsgApp n3 → n2", "drop #", "show all details")
	s.Press("q", "8", "?", " ", "enter")
	s.Shows("filter by words")
	s.Press("q", "3", "?", " ", "enter")
	s.Shows("a column for each node")
	s.Press("q", "down", "?", " ", "enter")
	s.Shows("on a log entry: the next commit")
}

func TestNextMatchAfterTheLastIsTheFirst(t *testing.T) {
	s := open(t, 80, 24)
	s.Press("?", "/", "command")
	first := s.foundLine()
	s.Press("enter")
	found := map[string]bool{first: true}
	for range 200 {
		s.Press("n")
		d := s.M.Frame().Dialog
		if d.Found < d.Scroll || d.Found >= d.Scroll+18 {
			t.Fatalf("the found line %d is not visible; the first visible line is %d", d.Found, d.Scroll)
		}
		found[s.foundLine()] = true
		if s.foundLine() == first {
			break
		}
	}
	if s.foundLine() != first || len(found) < 4 {
		t.Errorf("after %d different lines, n is at %q; want at least 4, and then %q again", len(found), s.foundLine(), first)
	}
	s.Shows("n next match  esc close  ↓ down  y copy  / search ─") // no key is cut in the middle
	s.Press("N", "n")
	if s.foundLine() != first {
		t.Errorf("N and then n lead to %q, want %q", s.foundLine(), first)
	}
	if n := countMatches(s.M.Frame().Dialog); n < 4 {
		t.Errorf("%d lines are marked as matches, want at least 4", n)
	}
}

// countMatches returns the number of lines that are marked as matches.
func countMatches(d *frame.Dialog) int {
	n := 0
	for _, l := range d.Lines {
		if l.Has(d.Match) {
			n++
		}
	}
	return n
}
