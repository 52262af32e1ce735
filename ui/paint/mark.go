package paint

import (
	"github.com/muesli/termenv"

	"raftviz/ui/grid"
)

// This file has the styles for the items that a lesson points at, and for the rest of its picture.

// After the styles of the terms come two muted ones for each term, and then a marked form of all these styles.
const (
	firstMuted  = firstTerm + stylesOfTerm*termColors
	firstMarked = firstMuted + 2*termColors
	_           = grid.Highlight - 2*firstMarked // it overflows if the styles are too many
)

// Mark returns the style that replaces s where a lesson points. It keeps the colour, and is bold and underlined.
func Mark(s grid.Style) grid.Style {
	switch own := s &^ grid.Highlight; {
	case own >= firstMarked:
		return s
	case own == Dim, own == Faint, own == Heartbeat:
		s = Text | s&grid.Highlight
	}
	return s + firstMarked
}

// Mute returns the style that replaces s while a lesson points elsewhere. Terms and faults keep a trace of their colours,
// and a fill becomes a shade.
func Mute(s grid.Style) grid.Style {
	muted := Faint
	switch own := s &^ grid.Highlight; {
	case own >= firstMuted, own == Cursor, own == mutedBad:
		return s
	case own >= firstTerm:
		color, form := (own-firstTerm)/stylesOfTerm, (own-firstTerm)%stylesOfTerm
		muted = firstMuted + 2*color + min(form, 1)
	case own == Bad, own == filledBad:
		muted = mutedBad
	case own == Shaded, own >= filledInk:
		muted = Shaded
	}
	return muted | s&grid.Highlight
}

// mute returns a colour between c and that of faint text. With 256 colours or fewer, it is the latter.
func (b *background) mute(c grid.Color) grid.Color {
	const greyShare = 0.6
	own, grey := termenv.ConvertToRGB(termenv.RGBColor(c.Hex)), termenv.ConvertToRGB(termenv.RGBColor(b.faint.Hex))
	return grid.Color{Hex: own.BlendLab(grey, greyShare).Clamped().Hex(), ANSI: b.faint.ANSI, Xterm: b.dim.Xterm}
}

func appendMarked(specs []grid.Spec) []grid.Spec {
	for _, s := range specs[:firstMarked] {
		s.Bold, s.Underline, s.Faint = true, true, false
		specs = append(specs, s)
	}
	return specs
}
