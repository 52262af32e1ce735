package dialog

import (
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/lang"
	"raftviz/ui/screen/keyaction"
)

var twoRows = Size{Width: 20, Rows: 2}

func typed(text string) tea.KeyMsg { return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(text)} }

func TestAPagerSaysWhatTheScreenMustDo(t *testing.T) {
	for action, want := range map[keyaction.ID]Result{keyaction.DialogClose: Closed, keyaction.DialogCopy: Copy, keyaction.DialogDown: Handled, nil: Ignored} {
		p := Pager{Lines: TextLines("a")}
		if got := p.Key(twoRows, action, tea.KeyMsg{}); got != want {
			t.Errorf("the action %q has the result %d, want %d", action, got, want)
		}
	}
}

func TestTheRestOfAPagerFollowsItsEnd(t *testing.T) {
	p := Pager{Lines: TextLines("a\nb\nc"), Rest: &Pager{Lines: TextLines("d")}}
	for _, want := range []string{"a\nb\nc\n", "d\n"} {
		if p.Move(twoRows, 5); p.Plain() != want {
			t.Errorf("the text is %q, want %q", p.Plain(), want)
		}
	}
}

func TestACancelledSearchScrollsBack(t *testing.T) {
	p := Pager{Lines: TextLines("a\nb\nc\nd\ne")}
	p.Key(twoRows, keyaction.DialogSearch, typed("/"))
	p.Key(twoRows, nil, typed("D"))
	if d := p.Shown(twoRows); d.Found != 3 || d.Scroll != 3 {
		t.Errorf("line %d is found and line %d is at the top, want 3 and 3", d.Found, d.Scroll)
	}
	p.Key(twoRows, keyaction.SearchCancel, tea.KeyMsg{})
	if d := p.Shown(twoRows); d.Scroll != 0 || p.Searching() {
		t.Errorf("line %d is at the top, and searching is %t", d.Scroll, p.Searching())
	}
}

func TestAFormProposesTheNextValue(t *testing.T) {
	fo := NewForm(lang.English, Put{Key: "y", Value: "7", Via: "2"})
	fo.Key(keyaction.FormEnter, tea.KeyMsg{})
	if got := fo.Key(keyaction.FormEnter, tea.KeyMsg{}); got != Submitted || fo.Put().Line() != "put y 8" {
		t.Errorf("the result is %d with %q, want Submitted with put y 8", got, fo.Put().Line())
	}
}

func TestAFormWithoutAKeyStaysOpen(t *testing.T) {
	fo := NewForm(lang.English, Put{})
	fo.Key(nil, tea.KeyMsg{Type: tea.KeyBackspace})
	fo.Key(keyaction.FormEnter, tea.KeyMsg{})
	if got := fo.Key(keyaction.FormEnter, tea.KeyMsg{}); got != Handled || fo.Note != "the key is empty" {
		t.Errorf("the result is %d with the note %q", got, fo.Note)
	}
}
