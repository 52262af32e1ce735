package class

import (
	"bytes"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/ui/screen"
)

// This file shows a guest without a key the way back to their place, and lets the presenter help one who has lost it. The
// ssh command is a secret. It is only in the frames of its own guest: a stage has no part of a frame.

// wideTopRow is the width from which the top row has room for the command and for whole words.
const wideTopRow = 110

// The sequences that keep the top row from scrolling, and that undo this. Both move the cursor to the first cell, where each
// picture begins.
const (
	pinTopRow   = "\x1b[2r"
	unpinTopRow = "\x1b[r"
)

// needsWayBack reports whether only a secret command leads back to the guest's place.
func (g *guest) needsWayBack() bool { return g.back.Command != "" && g.key.Fingerprint == "" }

// keepTopRow returns the output for a terminal. When a connection dies, ssh and the shell print below the last row, which
// would push the top row out. Each picture pins it again, because a new size undoes that.
func (g *guest) keepTopRow(output []byte) []byte {
	if isPicture := bytes.Contains(output, []byte("\n")); isPicture && g.needsWayBack() {
		return append([]byte(pinTopRow), output...)
	}
	return output
}

// addWayBack returns the text of the top row. about is what it says otherwise.
func (g *guest) addWayBack(m *screen.Model, about string) string {
	if g.width < wideTopRow {
		about = g.whoseInShort(m)
	} else if !g.hall.Presented() {
		about = m.F("student %d", g.number) + " · " + about
	}
	return g.back.Command + " · " + about
}

// whoseInShort is whose for a narrow screen.
func (g *guest) whoseInShort(m *screen.Model) string {
	shown := 0
	if g.hall.Presented() {
		shown = g.hall.stage.get().student
	}
	switch {
	case shown == g.number:
		return m.T("class sees it")
	case g.following[m] == nil:
		return m.F("yours: %d", g.number)
	case shown != 0:
		return m.F("student %d", shown)
	}
	return m.F("you: %d", g.number)
}

// explainReturn tells a guest with a new place how to reach an earlier one.
func (g *guest) explainReturn() {
	if g.key.Fingerprint != "" || !g.hall.AwaitsReturns() {
		return
	}
	if g.back.Gone { // they have just tried their command
		g.tell(say.New("If you need it, ask your teacher. You are now student %d.", g.number))
		return
	}
	g.tell(
		say.New("This class was resumed, and this is a new, empty place."),
		say.New("If you had a place before, quit, and use the ssh command from the top row of your old screen."),
		say.New("If you have lost that command, ask your teacher to give your place back. You are now student %d.", g.number),
	)
}

// giveItems returns the item with which the presenter gives a place back, nil if there is no such place.
func (h *Hall) giveItems(m *screen.Model) []screen.Item {
	if len(h.selectPlaces(place.isLeft)) == 0 || len(h.selectPlaces(place.isConnected)) == 0 {
		return nil
	}
	return []screen.Item{{Key: "g", Does: m.T("give a student their place back"), About: m.T("only on your screen: mind the projector"), Act: func(m *screen.Model) {
		title, hint := m.T("which place?"), m.T("its number was in the top row of the student's old screen")
		choosePlace(m, title, hint, h.selectPlaces(place.isLeft), place.describe, h.chooseReceiver)
	}}}
}

func (h *Hall) chooseReceiver(m *screen.Model, from place) {
	title, hint := m.F("who gets the place of student %d?", from.number), m.T("a student finds their number in the top row of their screen")
	choosePlace(m, title, hint, h.listReceivers(), place.describeReceiver, func(m *screen.Model, to place) { h.askBeforeGiving(m, from, to) })
}

// askBeforeGiving names both students again, because two places that are joined cannot be parted.
func (h *Hall) askBeforeGiving(m *screen.Model, from, to place) {
	warning := screen.Item{Does: m.T("this cannot be undone, and the old ssh command stops working"), IsHeading: true}
	if to.isRestored {
		warning.Does = m.F("student %d already has a restored place, and this cannot be undone", to.number)
	}
	give := screen.Item{
		Key: "y", Does: m.F("give it to %s", m.Say(to.describe())),
		Act: func(m *screen.Model) { h.giveAndReport(m, from.number, to.number) },
	}
	m.AskBeforeLoss(m.F("the place of %s", m.Say(from.describe())), func(*screen.Model) []screen.Item { return []screen.Item{warning, give} })
}

// choosePlace opens a menu. Its rows stay, so that a student who comes or goes does not move the selection.
func choosePlace(m *screen.Model, title, hint string, places []place, describe func(place) *say.Text, then func(*screen.Model, place)) {
	if len(places) == 0 {
		m.ShowAnswer(m.T("nobody is left to choose"))
		return
	}
	items := say.Each(places, func(p place) screen.Item {
		return screen.Item{Does: m.Say(describe(p)), About: hint, Act: func(m *screen.Model) { then(m, p) }}
	})
	m.OpenMenu(screen.Menu{Title: title, Items: func(*screen.Model) []screen.Item { return items }})
}

func (h *Hall) giveAndReport(m *screen.Model, from, to int) {
	m.Async(func() tea.Msg {
		err := h.GivePlace(from, to)
		return func() {
			if err != nil {
				m.Status.ShowFailure(err)
				return
			}
			m.ShowAnswer(m.F("student %d now has the place of student %d", to, from))
		}
	})
}
