package screen

import (
	"strings"
	"testing"
)

// inputValue returns the text of the input in which the user types. It fails if there is none.
func (s *screen) inputValue() string {
	s.t.Helper()
	switch o := s.m.overlay.(type) {
	case *promptLine:
		return o.Input.Value()
	case *form:
		return o.Fields[o.Field].Input.Value()
	}
	s.t.Fatalf("the overlay %T has no input", s.m.overlay)
	return ""
}

func TestAltDDeletesTheLastWord(t *testing.T) {
	for _, opens := range []string{":", "p", "/"} {
		s := open(t, 80, 24)
		s.press(opens, "backspace", "x1", "left", "alt+d")
		if got := s.inputValue(); got != "x" {
			t.Errorf("after %q, the input is %q, want x", opens, got)
		}
	}
}

// The input of bubbles panics if it deletes a word that begins with a blank.
func TestAltDBeforeABlankDoesNotPanic(t *testing.T) {
	for _, opens := range []string{":", "p"} {
		s := open(t, 80, 24)
		s.press(opens, " ", "home", "alt+d")
		if s.m.overlay == nil {
			t.Errorf("after %q, no overlay is open", opens)
		}
	}
}

func TestPromptCompletesCommandsAndKeepsAHistory(t *testing.T) {
	s := open(t, 80, 24)
	s.press(":", "camp", "tab", "2", "enter")
	s.status("campaign 2", "")
	s.press(":", "settle", "enter", ":", "up", "up")
	s.shows(":campaign 2")
	s.press("down", "down", "esc", ":", "put x 1", "esc")
	s.press(":", "up")
	s.shows(":settle") // the history has only the lines that have run
	s.press("esc")
	s.press(":", "d", "tab", "tab", "shift+tab")
	p := s.m.overlay.(*promptLine)
	if p.Chosen != 0 || p.Input.Value() != p.Choices[0].Text || !strings.HasPrefix(p.Input.Value(), "d") {
		t.Errorf("choice %d of %v is selected and the line is %q, want the first choice", p.Chosen, p.Choices, p.Input.Value())
	}
}

// TestTheCursorMovesByWholeSigns types letters with marks, and a flag. Each of them has several runes.
func TestTheCursorMovesByWholeSigns(t *testing.T) {
	for _, tt := range []struct {
		keys []string
		want string
	}{
		{[]string{"left", "|"}, "สวั|🇩🇪"},
		{[]string{"left", "left", "|"}, "ส|วั🇩🇪"},
		{[]string{"home", "right", "right", "|"}, "สวั|🇩🇪"},
		{[]string{"backspace"}, "สวั"},
		{[]string{"home", "right", "delete"}, "ส🇩🇪"},
	} {
		s := open(t, 80, 24)
		s.press(":")
		s.send(runes("สวั🇩🇪"))
		s.press(tt.keys...)
		if got := s.inputValue(); got != tt.want {
			t.Errorf("after %v, the input is %q, want %q", tt.keys, got, tt.want)
		}
	}
}
