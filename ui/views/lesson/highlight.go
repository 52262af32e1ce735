package lesson

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Highlight highlights the items that the text of the lesson points at. c is the whole screen, with the panes drawn.
func Highlight(f *frame.Frame, c grid.Canvas) {
	for _, area := range MarkedAreas(f) {
		for y := range area.H {
			highlightRow(c.Sub(area).Row(y))
		}
	}
}

// ink is what the highlighter does with a cell.
type ink uint8

const (
	// inkOfBlank highlights a cell only between two words.
	inkOfBlank ink = iota
	inkOfWord
	inkOfLine
	// noInk is for the inside of a filled entry, whose edges show the mark.
	noInk
)

func highlightRow(row grid.Canvas) {
	inks := fillGaps(chooseInks(row))
	x := -1
	row.Restyle(func(s grid.Style) grid.Style {
		x++
		switch inks[x] {
		case inkOfWord:
			return paint.Mark(s)
		case inkOfLine:
			return paint.MarkLine(s)
		}
		return s
	})
}

func chooseInks(row grid.Canvas) (inks []ink) {
	isInEntry := false
	for sign, style := range row.Cells {
		switch {
		case sign == '▐', sign == '▌':
			inks, isInEntry = append(inks, inkOfLine), sign == '▐'
		case isInEntry && paint.IsFilled(style):
			inks = append(inks, noInk)
		case sign == '·', sign == ' ' && !paint.IsFilled(style):
			inks = append(inks, inkOfBlank)
		case grid.IsLine(sign):
			inks = append(inks, inkOfLine)
		default:
			inks = append(inks, inkOfWord)
		}
	}
	return inks
}

// fillGaps gives the blanks between two words their ink, so that a phrase is one stroke.
func fillGaps(inks []ink) []ink {
	last := -1 // the last cell that is no blank
	for x, own := range inks {
		if own == inkOfBlank {
			continue
		}
		if joinsWords := own == inkOfWord && last >= 0 && inks[last] == inkOfWord; joinsWords {
			for gap := last + 1; gap < x; gap++ {
				inks[gap] = inkOfWord
			}
		}
		last = x
	}
	return inks
}
