package ui

import (
	"fmt"

	tea "github.com/charmbracelet/bubbletea"
)

// pressButton does what a button below the page's screen says. If the cluster is covered, the button acts as esc.
func pressButton(m *Model, name string) {
	ofLesson := map[string]string{"step": "lesson-next", "back": "lesson-back", "replay": "lesson-replay"}[name]
	switch {
	case name == "home-screen":
		m.overlay = nil
		m.named(name).perform(m)
	case m.overlay != nil:
		m.overlay.key(m, tea.KeyMsg{Type: tea.KeyEsc})
	case name == "share":
		share(m)
	case ofLesson != "" && m.walk != nil && !m.away():
		m.named(ofLesson).perform(m)
	case name == "replay":
		m.play.Pause()
		m.inTurn(playFromBeginning)
	default:
		m.named(name).perform(m)
	}
}

// playFromBeginning plays the recorded steps again. An example begins after the steps that set its scene.
func playFromBeginning(m *Model) {
	first := m.trace.oldest
	if n, ok := m.mode.(*narrator); ok && n.lab == m.trace.lab {
		first = max(first, n.ends[0])
	}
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
