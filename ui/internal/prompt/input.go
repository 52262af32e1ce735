package prompt

import (
	"cmp"
	"slices"
	"unicode/utf8"

	"github.com/charmbracelet/bubbles/key"
	"github.com/charmbracelet/bubbles/textinput"
	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/grid"
)

// NewInput returns an input with the cursor after the text.
func NewInput(text string) textinput.Model {
	in := textinput.New()
	in.SetValue(text)
	in.CursorEnd()
	in.Focus()
	return in
}

// Edited returns an input after a key. Deleting a word forwards at the last rune deletes that
// rune, because textinput panics there (bubbles v1.0.0). textinput moves by runes, but a letter with its
// marks or an emoji can have several. So Edited repeats a key until it has passed a whole sign.
func Edited(in textinput.Model, k tea.KeyMsg) textinput.Model {
	if key.Matches(k, in.KeyMap.DeleteWordForward) && in.Position() == len([]rune(in.Value()))-1 {
		k = tea.KeyMsg{Type: tea.KeyDelete}
	}
	times := 1
	if before, after := besideCursor(in); key.Matches(k, in.KeyMap.CharacterBackward, in.KeyMap.DeleteCharacterBackward) {
		times = before
	} else if key.Matches(k, in.KeyMap.CharacterForward, in.KeyMap.DeleteCharacterForward) {
		times = after
	}
	for range times {
		k.Runes = slices.Clone(k.Runes) // Update writes to them, and all programs of a process share those of the space key
		in, _ = in.Update(k)
	}
	return in
}

// besideCursor returns the number of runes in the sign before the cursor, and in the sign after it. It is 0
// at the ends of the text.
func besideCursor(in textinput.Model) (before, after int) {
	text, left := in.Value(), in.Position()
	for text != "" {
		sign, _ := grid.First(text)
		text = text[len(sign):]
		n := utf8.RuneCountInString(sign)
		if left < n {
			return cmp.Or(left, before), n - left
		}
		left -= n
		before = n
	}
	return before, 0
}
