package ui

import (
	"fmt"

	tea "github.com/charmbracelet/bubbletea"
)

// pressButton does what a button below the page's screen says. If the cluster is covered, the button acts as esc.
func pressButton(m *Model, name string) {
	m.transit.skip()
	switch {
	case name == "home-screen":
		m.overlay = nil
		m.named(name).perform(m)
	case m.overlay != nil:
		m.overlay.key(m, tea.KeyMsg{Type: tea.KeyEsc})
	case name == "share":
		share(m)
	default:
		m.mode.press(m, name)
	}
}

func (labMode) press(m *Model, button string) {
	if button != "replay" {
		m.named(button).perform(m)
		return
	}
	m.play.Pause()
	m.inTurn(playFromBeginning)
}

// playFromBeginning plays the recorded steps again.
func playFromBeginning(m *Model) {
	first := max(m.trace.oldest, m.mode.beginning(m))
	m.begin(fmt.Sprintf("goto %d", first), func(out outcome) {
		if out.Err != nil {
			m.fail(out, 0)
			return
		}
		m.startPlaying()
		m.tell(m.at)
		m.scheduleSteps()
	})
}
