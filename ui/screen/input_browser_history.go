package screen

import (
	"raftviz/ui/internal/link"
)

// This file has the places between which a browser's Back and Forward move.

// placeID identifies a screen, or the home screen that covers it.
type placeID struct {
	screen int
	atHome bool
}

// visiblePlace describes what the user sees, for the browser's address and title.
type visiblePlace struct {
	placeID
	// link opens the place again. It is zero if no link can, as for a lab.
	link link.Link
	// title is "" for the home screen.
	title string
}

// placeOf returns the place that a screen shows.
func placeOf(m *Model) visiblePlace {
	p := visiblePlace{placeID: placeID{m.number, m.Home != nil}}
	if !p.atHome {
		p.title, p.link = m.mode.Place(m)
	}
	return p
}

func (labMode) Place(m *Model) (string, link.Link) { return m.T("lab"), link.Link{} }

// isSettled reports whether a screen has arrived at its place.
func isSettled(m *Model) bool {
	opensScreen := m.running != nil && m.running.cancel != nil
	return m.Viewer.Len() > 0 && !opensScreen && m.Arrived()
}

// visit goes to a place that the user has seen. If its screen is closed, or if to is nil, it opens the fragment of the
// place's link instead, and without one the home screen. It reports false if it first has to ask about unsaved work.
func visit(m *Model, to *placeID, fragment string) bool {
	target, unsaved := m, false
	for ; target != nil && (to == nil || target.number != to.screen); target = target.Below {
		unsaved = unsaved || target.Work.WouldBeLost(target)
	}
	switch {
	case target == nil && fragment != "":
		openLink(m, fragment)
	case target == nil, unsaved && to.atHome: // the home screen covers the work
		openHome(m)
	case unsaved && m.Home != nil:
		LeaveForBelow(m)
		return false
	case unsaved:
		Quit(m)
		return false
	case to.atHome:
		leaveUpTo(m, target)
		openHome(target)
	default:
		ReturnTo(target)(m)
	}
	return true
}
