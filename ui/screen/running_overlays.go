package screen

import (
	"math"
	"slices"

	"raftviz/ui/internal/dialog"
)

// This file opens a text or a menu. Their keys are in input_dialogs.go and input_menu.go.

func textPager(title, text string) *Pager {
	return &Pager{Pager: dialog.Pager{Title: title, Lines: dialog.TextLines(text)}}
}

// OpenText shows a text in a dialog above the screen.
func (m *Model) OpenText(title, text string) { m.Overlay = textPager(title, text) }

// OpenMenu shows a menu above the screen. It must have at least one item.
func (m *Model) OpenMenu(menu Menu) { m.Overlay = &menu }

// AskBeforeLoss opens a menu with an item that loses something. It adds an item that does nothing, and selects that one. So
// enter alone loses nothing.
func (m *Model) AskBeforeLoss(title string, items func(m *Model) []Item) {
	withStay := func(m *Model) []Item {
		return append(slices.Clip(items(m)), Item{Key: "n", Does: m.T("stay here"), Act: func(*Model) {}})
	}
	m.OpenMenu(Menu{Title: title, Items: withStay, At: math.MaxInt})
}
