package screen

import (
	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/frame"
	"raftviz/ui/screen/keyaction"
)

// This file keeps what the user types before a screen has its cluster, or while a command runs, and runs it afterwards.

// typedAhead has the lines that wait for the end of the running command.
type typedAhead struct {
	// waiting has an action for each line, in the order in which the user has typed them.
	waiting []Action
	// missed is the first error, or else the last breakpoint, that a waiting line has replaced in the status row.
	missed frame.Status
}

// maxWaiting is the maximum number of lines that wait. It limits the memory of a guest.
const maxWaiting = 1000

// InTurn runs a line of the user now, or after the running command and the lines that already wait.
func (m *Model) InTurn(line Action) {
	switch {
	case m.running == nil && len(m.ahead.waiting) == 0:
		line(m)
	case len(m.ahead.waiting) == maxWaiting:
		m.Status.ShowError(m.F("%d lines wait, and no more are allowed", maxWaiting))
	default:
		m.ahead.waiting = append(m.ahead.waiting, line)
	}
}

// isIdle reports whether the screen can run a line: it has started, runs no command, and stays visible.
func (m *Model) isIdle() bool {
	return m.Viewer.Len() > 0 && m.running == nil && m.wants == nil && !m.left
}

// runWaiting runs the waiting lines, until one of them continues in the background. A line also runs after an error, as it
// would if the user had typed it later. The status row then has that error after the last line.
func runWaiting(m *Model) {
	ahead := &m.ahead
	for m.isIdle() && len(ahead.waiting) > 0 {
		if !ahead.missed.Error && (m.Status.Current().Error || m.Status.Current().Paused) {
			ahead.missed = m.Status.Current()
			m.Status.Clear()
		}
		line := ahead.waiting[0]
		ahead.waiting = ahead.waiting[1:]
		line(m)
	}
	if m.isIdle() && ahead.missed.Note != "" {
		failed := ahead.missed.Error || m.Status.Current().Error
		m.Status.Show(frame.Status{Line: m.Status.Current().Line, Note: m.Status.Join(ahead.missed.Note, m.Status.Current().Note), Error: failed, Paused: !failed})
		ahead.missed = frame.Status{}
	}
}

// commandPrompt returns the prompt for commands if it is open, else nil.
func (m *Model) commandPrompt() *PromptLine {
	if p, ok := m.Overlay.(*PromptLine); ok && p.place == inPrompt {
		return p
	}
	return nil
}

// keepPrompt opens p again if a dialog has replaced it while the user was typing. The dialog comes when p closes. p is the
// prompt that was open before msg, nil for none.
func (m *Model) keepPrompt(p *PromptLine, msg tea.Msg) {
	switch msg.(type) {
	case tea.KeyMsg, tea.MouseMsg, buttonPress:
		return // the user has closed the prompt
	}
	if p != nil && m.Overlay != nil && m.Overlay != Overlay(p) {
		p.covers, m.Overlay = m.Overlay, p
	}
}

// earlyKeys has the keys that wait, in the order in which the user has typed them.
type earlyKeys struct {
	keys []tea.KeyMsg
	// characters counts the keys, and the characters of pasted texts.
	characters int
}

// maxEarlyCharacters is the size of Linux's input buffer for a terminal. It limits the memory of a guest.
const maxEarlyCharacters = 4096

// hold keeps a key if the visible screen m has not started, or if older keys wait. It reports whether m must not get it now.
func (e *earlyKeys) hold(m *Model, k tea.KeyMsg) bool {
	hasStarted := m.Viewer.Len() > 0
	switch {
	case k.Type == tea.KeyCtrlC, k.Type == tea.KeyCtrlZ, hasStarted && len(e.keys) == 0:
		return false
	case hasStarted && m.Keys.ActionIn(OnMain, k) == keyaction.Leave: // keys wait for a command, which the user stops
		*e = earlyKeys{}
		return false
	case k.Type == tea.KeyRunes && !k.Paste: // each one can open another screen
		for _, r := range k.Runes {
			e.add(tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune{r}, Alt: k.Alt})
		}
	default:
		e.add(k)
	}
	return true
}

func (e *earlyKeys) add(k tea.KeyMsg) {
	if e.characters < maxEarlyCharacters {
		e.keys, e.characters = append(e.keys, k), e.characters+max(len(k.Runes), 1)
	}
}

// next takes the oldest key. ok is false if there is none, or if the visible screen m is busy.
func (e *earlyKeys) next(m *Model) (k tea.KeyMsg, ok bool) {
	if len(e.keys) == 0 || !m.isIdle() {
		return k, false
	}
	k, e.keys = e.keys[0], e.keys[1:]
	e.characters -= max(len(k.Runes), 1)
	return k, true
}
