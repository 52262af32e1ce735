package ui

import (
	"io"

	"raftviz/ui/grid"
)

// user is the person at a screen: their terminal, their settings, and their part in a class.
type user struct {
	appearance Appearance
	palette    *grid.Palette
	// width and height are the size of the terminal in cells, 0 until it is known.
	width, height int
	// noKeys is set for pictures on paper: see frame.Frame.NoKeys.
	noKeys bool
	// clipboard writes a text to the system's clipboard. It is nil if there is none. Then terminal gets the
	// copied texts.
	clipboard func(text string) error
	terminal  io.Writer
	// guest is set for a user at another terminal, and hall for a presenter.
	guest *guest
	hall  *Hall
}

// class returns the hall of a presenter or a guest, nil for other users.
func (u *user) class() *Hall {
	if u.guest != nil {
		return u.guest.hall
	}
	return u.hall
}

// maxScreens returns how many screens the user can have open. The nodes of each keep files open.
func (u *user) maxScreens() int {
	if u.guest != nil {
		return 6
	}
	return 50
}
