package screen

import (
	"cmp"
	"strings"
	"unicode"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
	"raftviz/ui/screen/keyaction"
)

// This file finds the action of a key press, and does it.

// typed handles a key message. If a terminal has put several key presses into one message, typed
// handles them one by one. It does not split a pasted text.
func (m *Model) typed(k tea.KeyMsg) {
	switch fragment, isLink := m.pastedLink(k); {
	case isLink:
		m.Overlay = nil
		m.InTurn(func(m *Model) { openLink(m, fragment) })
	case k.Paste && m.takesPastedCommands():
		m.paste(k)
	case k.Type != tea.KeyRunes || k.Paste:
		m.key(k)
	default:
		for _, r := range k.Runes {
			m.key(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: k.Alt})
		}
	}
}

func (m *Model) key(k tea.KeyMsg) {
	m.SkipMotion()
	switch {
	case k.Type == tea.KeyCtrlC:
		m.Interrupt()
	case k.Type == tea.KeyCtrlZ && !m.role.Rights().suspend:
	case k.Type == tea.KeyCtrlZ && !hasJobControl():
		m.Status.ShowError(m.T("raftviz is not suspended, because no shell could resume it"))
	case k.Type == tea.KeyCtrlZ:
		m.Async(tea.Suspend)
	case m.Viewer.Len() == 0: // the cluster has not started
	case m.Overlay != nil && m.isVote(k):
		m.CloseBoxes()
		m.MainKey(k)
	case m.Overlay != nil:
		m.Overlay.Press(m, k)
	default:
		m.MainKey(k)
	}
}

// MainKey handles a key press on the main screen.
func (m *Model) MainKey(k tea.KeyMsg) {
	switch b := m.Keys.bindingOf(m, k); {
	case b != nil:
		b.Perform(m)
	case m.tools.take(m, Input{Way: ByKey, Key: m.Keys.ActionIn(OnLesson, k), Lines: []command.Line{{}}}): // a tour is like a lesson
	case len(k.Runes) == 1 && strings.ContainsRune(signsForAlt, k.Runes[0]):
		m.Status.ShowError(m.F("%v does nothing here; for keys with alt, set your terminal to send alt or option as Esc+", k))
	default:
		m.Status.ShowError(cmp.Or(m.Keys.askForLatin(m, k), m.F("%v does nothing here; %s shows the keys", k, m.Keys.Of(keyaction.Help))))
	}
}

// askForLatin returns the answer to an unbound letter of another script, "" for any other key.
func (km *Keymap) askForLatin(m *Model, k tea.KeyMsg) string {
	isOfOtherScript := len(k.Runes) == 1 && unicode.In(k.Runes[0], unicode.Letter, unicode.Mark) && !unicode.Is(unicode.Latin, k.Runes[0])
	return Unless(!isOfOtherScript || km.boundIn(OnMain, k) != nil, m.F("%v is no key here; switch the keyboard to a Latin layout", k))
}

// signsForAlt has what xterm, and then a Mac with the US layout, send for alt with 1 to 9, s, r, d and t.
const signsForAlt = "±²³´µ¶·¸¹óòäô" + "¡™£¢∞§¶•ªß®∂†"

// bindingOf returns the binding of a key press on the main screen, nil for none. The keys of a selected loop come first. The
// search of a program has its key while that has no other use. Then it prefers the action of a lesson if that can run, or if the key has no other one.
func (km *Keymap) bindingOf(m *Model, k tea.KeyMsg) *Binding {
	if own := km.boundIn(inLoop, k); own != nil && HasLoopKeys(m) {
		return own
	}
	if own := km.boundAmong((*Binding).isForEntries, k); own != nil && selectsEntry(&m.State) {
		return own
	}
	main := km.boundIn(OnMain, k)
	if own := km.boundIn(inLoop, k); own != nil && own.searchesProgram(&m.State) && (main == nil || main.WhyNot(&m.State) != "") {
		return own
	}
	if own := km.boundIn(InProgram, k); own != nil && m.Viewer.RunsProgram() {
		return own
	}

	if !m.HasLesson() || k.Type == tea.KeyEnter && m.hasUnsolvedTask() {
		return main
	}
	if own := km.boundIn(OnLesson, k); own != nil && (main == nil || own.keepsKey(&m.State, main)) {
		return own
	}
	return main
}

// keepsKey reports whether the action of a lesson gets a key that an action of the main screen has too.
func (b *Binding) keepsKey(m *State, main *Binding) bool {
	if main.ID == keyaction.Inspect && selectsExactRow(&m.Viewer) {
		return false
	}
	return b.WhyNot(m) == ""
}

// hasUnsolvedTask reports whether the lesson's key for the next page would play a solution. Enter also ends forms and menus, so
// one press too many must not do that.
func (m *State) hasUnsolvedTask() bool {
	w := m.mode.Lesson()
	return w.OpenTask() != nil && !w.Attempt.Reached
}
