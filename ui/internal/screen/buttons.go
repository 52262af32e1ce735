package screen

import (
	"fmt"
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/ui/internal/act"
)

// buttonPress is the message for a button. It has the name of the button.
type buttonPress string

// pressButton does what a button below the page's screen says. If the cluster is covered, a button for it acts as esc.
func pressButton(m *Model, name string) {
	m.transit.skip()
	switch {
	case name == act.HomeScreen.Name():
		m.overlay = nil
		m.named(name).perform(m)
	case name == shareButton:
		m.overlay = nil
		m.inTurn(share)
	case m.overlay != nil && slices.ContainsFunc(overlayButtons(m, m.frame()), func(b button) bool { return b.name == name }):
		pressInOverlay(m, name)
	case m.overlay != nil:
		m.overlay.key(m, tea.KeyMsg{Type: tea.KeyEsc})
	case name == actionsButton:
		m.inTurn(func(m *Model) { actionsMenu(m).act(m) })
	case name == viewButton:
		viewMenu(m).act(m)
	case m.named(name) != nil && !m.named(name).actsOnMain(): // the button was of a dialog or a screen that has closed
	default:
		m.mode.press(m, name)
	}
}

// actsOnMain reports whether a key has an action on the main screen.
func (b *binding) actsOnMain() bool { return b.place == onMain || b.do != nil }

func (labMode) press(m *Model, button string) {
	if button != replayButton {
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
