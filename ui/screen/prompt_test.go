package screen

import (
	"strings"
	"testing"

	"raftviz/ui/screen/screentest"
)

// inputValue returns the text of the input in which the user types. It fails if there is none.
func (s *screen) inputValue() string {
	s.T.Helper()
	switch o := s.M.Overlay.(type) {
	case *PromptLine:
		return o.Input.Value()
	case TextBox:
		form := s.M.Frame().Dialog
		return form.Fields[form.Field].Input.Value()
	}
	s.T.Fatalf("the overlay %T has no input", s.M.Overlay)
	return ""
}

func TestAltDDeletesTheLastWord(t *testing.T) {
	for _, opens := range []string{":", "p", "/"} {
		s := open(t, 80, 24)
		s.Press(opens, "backspace", "x1", "left", "alt+d")
		if got := s.inputValue(); got != "x" {
			t.Errorf("after %q, the input is %q, want x", opens, got)
		}
	}
}

// The input of bubbles panics if it deletes a word that begins with a blank.
func TestAltDBeforeABlankDoesNotPanic(t *testing.T) {
	for _, opens := range []string{":", "p"} {
		s := open(t, 80, 24)
		s.Press(opens, " ", "home", "alt+d")
		if s.M.Overlay == nil {
			t.Errorf("after %q, no overlay is open", opens)
		}
	}
}

func TestPromptCompletesCommandsAndKeepsAHistory(t *testing.T) {
	s := open(t, 80, 24)
	s.Press(":", "camp", "tab", "2", "enter")
	s.Status("campaign 2", "")
	s.Press(":", "settle", "enter", ":", "up", "up")
	s.Shows(":campaign 2")
	s.Press("down", "down", "esc", ":", "put x 1", "esc")
	s.Press(":", "up")
	s.Shows(":settle") // the history has only the lines that have run
	s.Press("esc")
	s.Press(":", "d", "tab", "tab", "shift+tab")
	p := s.M.Overlay.(*PromptLine)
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
		s.Press(":")
		s.Send(screentest.Runes("สวั🇩🇪"))
		s.Press(tt.keys...)
		if got := s.inputValue(); got != tt.want {
			t.Errorf("after %v, the input is %q, want %q", tt.keys, got, tt.want)
		}
	}
}
