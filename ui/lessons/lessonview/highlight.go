package lessonview

import (
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// Highlight highlights the items that the text of the lesson points at. c is the whole screen, with the panes drawn.
func Highlight(f *frame.Frame, c grid.Canvas) {
	left, right := notate.Brackets(f)
	edges := edges{opening: left + "▕", closing: right + "▏"}
	if f.LessonDetail.HasStruct() { // its brackets are Go
		edges.opening = ""
	}
	for _, area := range MarkedAreas(f) {
		for y := range area.H {
			highlightRow(c.Sub(area).Row(y), edges)
		}
	}
}

// edges has the signs around an entry that is not filled.
type edges struct{ opening, closing string }

// ink is what the highlighter does with a cell.
type ink uint8

const (
	// inkOfBlank highlights a cell only between two words.
	inkOfBlank ink = iota
	inkOfWord
	// inkOfLine has no background. It is also for an entry in brackets, because a filled entry is committed.
	inkOfLine
	// noInk is for the inside of a filled entry, whose edges show the mark.
	noInk
)

func highlightRow(row grid.Canvas, e edges) {
	inks := fillGaps(chooseInks(row, e))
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

func chooseInks(row grid.Canvas, e edges) (inks []ink) {
	isInEntry, isInBrackets := false, false
	for sign, style := range row.Cells {
		switch {
		case sign == '▐', sign == '▌':
			inks, isInEntry = append(inks, inkOfLine), sign == '▐'
		case isInBrackets || strings.ContainsRune(e.opening, sign):
			inks, isInBrackets = append(inks, inkOfLine), !strings.ContainsRune(e.closing, sign)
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
