package screen

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// This file has the buttons that replace the keys on a touch screen, and their names in texts.

// Button is a button below the page's screen. name is the argument of pressButton.
type Button struct{ Name, Label string }

// These buttons have no key. ActionsMenu and ViewMenu open the menus with these names. The page handles keyboardButton itself.
const (
	ActionsMenu    = "actions"
	ViewMenu       = "view"
	keyboardButton = "keyboard"
	ReplayButton   = "replay"
	shareButton    = "share"
)

// touchButtons returns the row of buttons that depends on what the frame shows. It is nil without a touch screen.
func touchButtons(m *Model, f *frame.Frame) []Button {
	switch {
	case !m.appearance.touch:
		return nil
	case f.Dialog != nil || f.Prompt != nil:
		return overlayButtons(&m.State, f)
	case m.Home != nil:
		return nil
	}
	ofMode := m.mode.Buttons(m)
	if ofLoop := loopButtons(m); ofLoop != nil {
		return append(ofLoop, ofMode[len(ofMode)-1]) // the row has room only for the button that leads elsewhere
	}
	all := []Button{{ActionsMenu, m.Within("button", "actions")}, {ViewMenu, m.Within("button", "view")}}
	return append(all, ofMode...)
}

func (labMode) Buttons(m *Model) []Button {
	return []Button{{keyaction.Leave.Name(), m.Keys.Of(keyaction.Leave)}}
}

// ButtonFor returns the button of an action. If the table of keys names none, it has the words of the key.
func (km *Keymap) ButtonFor(id keyaction.ID) Button {
	if label := km.Row(id).button; label != "" {
		return Button{id.Name(), km.language.Within("button", label)}
	}
	return Button{id.Name(), km.TapLabel(id)}
}

func overlayButtons(m *State, f *frame.Frame) (all []Button) {
	hints := f.Keys
	if f.Dialog != nil {
		hints = f.Dialog.Keys
	}
	if f.Dialog == nil || len(f.Dialog.Fields) > 0 {
		all = append(all, Button{keyboardButton, m.Within("button", "keyboard")})
	}
	for _, h := range hints {
		if b := m.Keys.Named(h.Action); b != nil && b.overlayButton {
			all = append(all, Button{h.Action, h.Does})
		}
	}
	return all
}

// useTouch makes the screen one for fingers. From then on, its texts name buttons instead of keys.
func useTouch(m *Model) {
	m.appearance.touch, m.Keys.buttons = true, map[string]string{}
	for i := range m.Keys.keys {
		if name := m.Keys.keys[i].touchName(&m.State); name != "" {
			m.Keys.buttons[m.Keys.keys[i].ID.Name()] = name
		}
	}
}

// touchName returns how texts name an action on a touch screen, "" if they name its key.
func (b *Binding) touchName(m *State) string {
	switch {
	case b.gesture != "":
		return m.Within("button", b.gesture)
	case b.button != "":
		return "[" + m.Within("button", b.button) + "]"
	}
	for p := range frame.Pages {
		if b.ID == keyaction.View(p) {
			return "[" + m.Within("button", "view") + " › " + m.T(p.String()) + "]"
		}
	}
	titles := []string{OfCluster: m.Within("button", "actions"), OfView: m.Within("button", "view"), OfNode: m.Within("button", "node")}
	for menu, title := range titles {
		if b.Taps[menu] > 0 {
			return "[" + title + " › " + m.Keys.TapLabel(b.ID) + "]"
		}
	}
	return ""
}

// buttonPress is the message for a button. It has the name of the button.
type buttonPress string

// pressButton does what a button below the page's screen says. If the cluster is covered, a button for it acts as esc.
func pressButton(m *Model, name string) {
	m.SkipMotion()
	switch {
	case name == keyaction.HomeScreen.Name():
		m.Overlay = nil
		m.Keys.Named(name).Perform(m)
	case name == shareButton:
		m.Overlay = nil
		m.InTurn(share)
	case m.Overlay != nil && slices.ContainsFunc(overlayButtons(&m.State, m.Frame()), func(b Button) bool { return b.Name == name }):
		pressInOverlay(m, name)
	case m.Overlay != nil:
		m.Overlay.Press(m, tea.KeyMsg{Type: tea.KeyEsc})
	case name == ActionsMenu:
		m.InTurn(func(m *Model) { m.tools.openMenu(m, ActionsMenu) })
	case name == ViewMenu:
		m.tools.openMenu(m, ViewMenu)
	case m.Keys.Named(name) != nil && !m.Keys.Named(name).ActsOnMain(): // the button was of a dialog or a screen that has closed
	default:
		m.mode.Press(m, name)
	}
}

// ActsOnMain reports whether a key has an action on the main screen.
func (b *Binding) ActsOnMain() bool { return b.Place == OnMain || b.Do != nil }

func (labMode) Press(m *Model, button string) {
	if button != ReplayButton {
		m.Keys.Named(button).Perform(m)
		return
	}
	m.Pause()
	m.InTurn(func(m *Model) {
		first := max(m.Viewer.Oldest(), m.mode.Beginning(m))
		playFrom(m, first, func() {})
	})
}

// TapMenu is a menu that lists rows of the table of keys.
type TapMenu uint8

// These are the menus of a touch screen.
const (
	OfCluster TapMenu = iota // the button "actions"
	OfView
	OfNode
	OfMessage
)

// Taps has the position of an action in each menu, from 1. It is 0 for a menu that does not list the action.
type Taps [OfMessage + 1]int

// TapLabel returns the words for the action of a key in these menus.
func (km *Keymap) TapLabel(id keyaction.ID) string {
	return strings.TrimRight(km.KeyText(km.Row(id).Does), " …")
}

// loopButtons returns the buttons that replace these keys on a touch screen, nil for none. They stay while a command runs.
func loopButtons(m *Model) []Button {
	if m.Finding.ShowsHarm(&m.State) {
		return []Button{{keyaction.ChangeLoop.Name(), m.Within("key", "back to the loop")}}
	}
	if !HasLoopKeys(m) || !canChangeLoop(&m.State) {
		return nil
	}
	return say.Each(loopActions, m.Keys.ButtonFor)
}
