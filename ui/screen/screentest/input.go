package screentest

import (
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/config"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// KeyPresses returns the key presses for some keys. Each argument is the name of a key, or a text
// to type.
func KeyPresses(keys ...string) (presses []tea.KeyMsg) {
	for _, k := range keys {
		if press := config.Press(k); press.Type != tea.KeyRunes || press.Alt {
			presses = append(presses, press)
			continue
		}
		for _, r := range k {
			presses = append(presses, config.Press(string(r)))
		}
	}
	return presses
}

// Runes returns the single message for characters that arrive at once, because the user types fast.
func Runes(text string) tea.KeyMsg {
	if text == " " {
		return tea.KeyMsg{Type: tea.KeySpace, Runes: []rune(text)}
	}
	return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(text)}
}

// Pasted returns the message for a text that the user pastes.
func Pasted(text string) tea.KeyMsg {
	return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(text), Paste: true}
}

// Find returns the position of a text on the screen. It fails if the text is not there.
func (d *Driver[M]) Find(text string) (x, y int) {
	d.T.Helper()
	for y, line := range strings.Split(d.M.View(), "\n") {
		if before, _, ok := strings.Cut(line, text); ok {
			return grid.Width(before), y
		}
	}
	d.T.Fatalf("the screen has no %q:\n%s", text, d.M.View())
	return 0, 0
}

// FindItem returns the position of an item on the screen. It fails if the item is not there.
func (d *Driver[M]) FindItem(item frame.Item) (x, y int) {
	d.T.Helper()
	for _, area := range d.Drawn().HitAreas {
		if area.Item == item && !area.Rect.Empty() {
			return area.Rect.X, area.Rect.Y
		}
	}
	d.T.Fatalf("the screen has no %+v:\n%s", item, d.M.View())
	return 0, 0
}

// LeftButton sends an event of the left mouse button.
func (d *Driver[M]) LeftButton(x, y int, action tea.MouseAction) {
	d.Send(tea.MouseMsg{X: x, Y: y, Button: tea.MouseButtonLeft, Action: action})
}

// ClickAt presses and releases the left button at a position.
func (d *Driver[M]) ClickAt(x, y int) {
	d.LeftButton(x, y, tea.MouseActionPress)
	d.LeftButton(x, y, tea.MouseActionRelease)
}

// Click clicks on a text.
func (d *Driver[M]) Click(text string) {
	d.T.Helper()
	d.ClickAt(d.Find(text))
}

// Wheel turns the wheel by a number of notches, in the middle of the screen.
func (d *Driver[M]) Wheel(b tea.MouseButton, notches int) {
	all := d.M.Layout().Screen
	for range notches {
		d.Send(tea.MouseMsg{X: all.W / 2, Y: all.H / 2, Button: b, Action: tea.MouseActionPress})
	}
}

// Enter runs lines at the prompt. Unlike Do, it also works while a dialog or a menu is open, and a line may fail.
func (d *Driver[M]) Enter(lines ...string) {
	for _, line := range lines {
		d.Send(func() { d.OpenPrompt(line) })
		d.Press("enter")
	}
}

// Paste pastes a text.
func (d *Driver[M]) Paste(text string) { d.Send(Pasted(text)) }
