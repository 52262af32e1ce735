package paint

import "raftviz/ui/grid"

// This file has the highlighter with which a lesson points at its words, and at their items in the picture.

// Mark returns the style for words that a lesson points at. They have the highlighter's background, whatever their style was.
func Mark(grid.Style) grid.Style { return marked }

// MarkLine returns the style for a line that a lesson points at, such as a lane or the edge of an entry.
func MarkLine(grid.Style) grid.Style { return markedLine }

// IsFilled reports whether a style has a background of its own, which a blank shows too.
func IsFilled(s grid.Style) bool {
	own := s &^ grid.Highlight
	if own >= firstTerm {
		return (own-firstTerm)%stylesOfTerm == 1
	}
	return own == Shaded || own >= filledInk
}

// highlighter has the colours of Mark and MarkLine.
type highlighter struct{ words, background, line grid.Color }

var (
	highlighterOnDark = highlighter{
		words:      grid.Color{Hex: "#ffffff", ANSI: 0, Xterm: 231},
		background: grid.Color{Hex: "#6b5500", ANSI: 3, Xterm: 58},
		line:       grid.Color{Hex: "#ffd84d", ANSI: 11, Xterm: 221},
	}
	highlighterOnLight = highlighter{
		words:      grid.Color{Hex: "#24272e", ANSI: 0, Xterm: 235},
		background: grid.Color{Hex: "#ffd84d", ANSI: 11, Xterm: 221},
		line:       grid.Color{Hex: "#8f6d00", ANSI: 5, Xterm: 94},
	}
)
