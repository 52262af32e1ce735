package ui

import (
	"cmp"
	"slices"

	"raftviz/ui/frame"
	"raftviz/walkthrough"
)

// This file has the buttons that replace the keys on a touch screen, and their names in texts.

// button is a button below the page's screen. name is the argument of pressButton.
type button struct{ name, label string }

// These buttons have no key. The page handles keyboardButton itself.
const (
	actionsButton  = "actions"
	viewButton     = "view"
	keyboardButton = "keyboard"
)

// fixedButtons returns the labels of the buttons in index.html, by the actions for which they stand.
func fixedButtons(m *Model) map[string]string {
	step, back := m.Within("button", "step"), m.Within("button", "back")
	return map[string]string{
		"step": step, "lesson-next": step, "back": back, "lesson-back": back,
		"home-screen": m.Within("button", "home"), "next-ready": m.Within("button", "next Ready"), "play": m.Within("button", "play / pause"),
	}
}

// touchButtons returns the row of buttons that depends on what the frame shows. It is nil without a touch screen.
func touchButtons(m *Model, f *frame.Frame) []button {
	switch {
	case !m.appearance.touch:
		return nil
	case f.Dialog != nil || f.Prompt != nil:
		return overlayButtons(m, f)
	case m.home != nil:
		return nil
	}
	all := []button{{actionsButton, m.Within("button", "actions")}, {viewButton, m.Within("button", "view")}}
	return append(all, m.mode.buttons(m)...)
}

func (labMode) buttons(m *Model) []button { return []button{{"leave", m.keyOf("leave")}} }

// dialogButtons are the actions of overlays that need a button. Taps and swipes do the others.
var dialogButtons = []string{"play", "go-there", "menu-close", "dialog-close", "dialog-copy", "search-cancel",
	"form-enter", "form-close", "prompt-run", "prompt-close", "filter-keep", "filter-cancel"}

func overlayButtons(m *Model, f *frame.Frame) (all []button) {
	hints := f.Keys
	if f.Dialog != nil {
		hints = f.Dialog.Keys
	}
	if f.Dialog == nil || len(f.Dialog.Fields) > 0 {
		all = append(all, button{keyboardButton, m.Within("button", "keyboard")})
	}
	for _, h := range hints {
		if slices.Contains(dialogButtons, h.Action) {
			all = append(all, button{h.Action, h.Does})
		}
	}
	return all
}

// useTouch makes the screen one for fingers. From then on, its texts name buttons instead of keys.
func useTouch(m *Model) {
	m.appearance.touch, m.buttons = true, map[string]string{}
	menus := map[string][]string{m.Within("button", "actions"): clusterActions, m.Within("button", "view"): viewActions, m.Within("button", "node"): nodeActions}
	for menu, actions := range menus {
		for _, action := range actions {
			m.buttons[action] = "[" + menu + " › " + m.tapLabel(action) + "]"
		}
	}
	for action, label := range fixedButtons(m) {
		m.buttons[action] = "[" + label + "]"
	}
	m.buttons["lesson-steps"] = "[" + m.Within("button", "lesson") + "]"
	m.buttons["lesson-skip"] = "[" + m.Within("key", "skip") + "]"
	m.buttons["lesson-checks"] = m.Within("button", "tap to")
	m.buttons["lesson-read-on"], m.buttons["lesson-read-back"] = m.Within("button", "swipe"), m.Within("button", "swipe")
}

// keysInLessons are the keys that are never a word of another kind in the text of a lesson, with their actions.
var keysInLessons = map[string]string{"space": "lesson-next", "backspace": "lesson-back"}

// lessonWords returns the words of a span of a lesson for this screen.
func (m *Model) lessonWords(s walkthrough.Span) string {
	isSmall := m.width < frame.FullWidth || m.height < frame.FullHeight
	switch {
	case s.Other.OnTouch && m.appearance.touch, s.Other.OnSmall && isSmall:
		return s.Other.Text
	case s.Style == walkthrough.Literal:
		return cmp.Or(m.buttons[keysInLessons[s.Text]], s.Text)
	}
	return s.Text
}
