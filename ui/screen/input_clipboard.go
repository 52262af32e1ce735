package screen

import (
	"io"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"raftviz/ui/frame"
	"raftviz/ui/internal/link"
	"raftviz/ui/lang"
	"raftviz/ui/screen/status"
)

// This file copies texts to the clipboard, and handles texts that the user pastes.

// CopyText copies a text to the system's clipboard in the background. If that fails or takes too long, the
// terminal gets this text and all later ones.
func (m *Model) CopyText(text string) {
	write := m.clipboard
	report := func(note string, failed bool) {
		m.Status.Show(frame.Status{Note: note, Error: failed})
		if p, ok := m.Overlay.(interface{ noteCopy(string) }); ok { // a pager can cover the status
			p.noteCopy(note)
		}
	}
	if write == nil {
		if problem := m.copyToTerminal(m.Language, text); problem != "" {
			report(problem, true)
			return
		}
		report(m.T("asked the terminal; or shift-drag"), false)
		m.Status.ShowNote(m.Status.Join(m.F("asked the terminal to copy %s bytes", status.Thousands(len(text))), copyAdvice(&m.State)))
		return
	}
	written := make(chan error, 1)
	go func() {
		defer m.Crash.Guard()
		written <- write(text)
	}()
	m.Async(func() tea.Msg {
		select {
		case err := <-written:
			if err == nil {
				return func() { report(m.F("copied %s bytes (system clipboard)", status.Thousands(len(text))), false) }
			}
		case <-time.After(clipboardLimit):
		}
		if InPage {
			return func() { report(m.T("not copied: the browser does not allow it"), true) }
		}
		return func() {
			m.clipboard = nil
			m.CopyText(text)
		}
	})
}

// maxCopied is the largest text that a terminal gets, in bytes. Terminals refuse more than about
// 100,000 bytes of base64.
const maxCopied = 74_000

// copyToTerminal copies a text to the clipboard of the terminal with the escape sequence OSC 52, which also
// works over SSH. The terminal does not report whether it has accepted the text. tmux accepts it
// if its option set-clipboard is on. The text is written in one call, so that the output of Bubble
// Tea's renderer cannot get into it.
func (u *user) copyToTerminal(in lang.Language, text string) (problem string) {
	if len(text) > maxCopied {
		return in.F("%s bytes are too much for the clipboard of a terminal", status.Thousands(len(text)))
	}
	if _, err := io.WriteString(u.terminal, ansi.SetSystemClipboard(text)); err != nil {
		return in.F("not copied: %v", err)
	}
	return ""
}

// copyAdvice says what to do if the terminal ignores OSC 52.
func copyAdvice(m *State) string {
	if m.role.Rights().Files && lacksClipboardProgram() {
		return m.T("if that fails, drag with shift, or install xclip or wl-clipboard")
	}
	return m.T("if that fails, drag with shift")
}

// paste handles a text that was pasted on the main screen or at the prompt. One line is put into the prompt.
// Several lines are several commands. Nothing runs before the user has seen it and has pressed a key.
func (m *Model) paste(k tea.KeyMsg) {
	text, p := string(k.Runes), (*PromptLine)(nil)
	if p, _ = m.Overlay.(*PromptLine); p != nil {
		typed, at := []rune(p.Input.Value()), p.Input.Position()
		text = string(typed[:at]) + text + string(typed[at:])
	}
	lines := commandLines(text)
	switch {
	case len(lines) > 1:
		m.OpenMenu(Menu{Title: m.F("run %d pasted lines?", len(lines)), Items: func(m *Model) []Item { return pastedItems(&m.State, lines) }})
	case p != nil:
		p.Press(m, k)
	case len(lines) == 1:
		m.OpenPrompt(lines[0])
	default:
		m.Status.ShowError(m.T("the pasted text has no command"))
	}
}

// takesPastedCommands reports whether the cluster has started, and no menu, form or text covers the screen.
func (m *Model) takesPastedCommands() bool {
	hasNoDialog := m.Overlay == nil || m.Overlay == Overlay(m.Home) || m.commandPrompt() != nil
	return m.Viewer.Len() > 0 && hasNoDialog
}

// pastedLink returns the fragment of a link that the user has pasted, unless it is a part of what they type.
func (m *State) pastedLink(k tea.KeyMsg) (fragment string, ok bool) {
	box, isTextBox := m.Overlay.(TextBox)
	p, hasPrompt := m.Overlay.(*PromptLine)
	types := isTextBox && box.TakesLinks() || hasPrompt && p.Input.Value() != ""
	if !k.Paste || types || !m.role.Rights().links {
		return "", false
	}
	return link.Fragment(string(k.Runes))
}

// commandLines returns the lines of a script without blank lines and comments.
func commandLines(text string) (lines []string) {
	for _, line := range strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' }) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			lines = append(lines, line)
		}
	}
	return lines
}

// pastedItems returns a menu item for each line. It runs the line and those after it.
func pastedItems(m *State, lines []string) []Item {
	items := make([]Item, len(lines))
	for i, line := range lines {
		items[i] = Item{Does: line, About: m.T("runs this line and the lines after it, up to the first error"), Act: func(m *Model) {
			m.InTurn(func(m *Model) { m.runScript(lines[i:], false) })
		}}
	}
	return items
}
