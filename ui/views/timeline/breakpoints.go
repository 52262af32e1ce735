package timeline

import (
	"fmt"
	"slices"

	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/breaklabel"
	"raftviz/ui/internal/screen/keyaction"
	"raftviz/ui/paint"
)

// valueColumns is the room for " = " and the value of a watch. It is fixed, so that the line keeps its length.
const valueColumns = 14

// drawBreakpoints draws the watches and then the breakpoints at the right end of a row, and counts those that do not fit.
// It returns the rest of the row.
func drawBreakpoints(f *frame.Frame, c grid.Canvas) grid.Canvas {
	if len(f.Breakpoints) == 0 {
		return c
	}
	all := slices.Clone(f.Breakpoints)
	slices.SortStableFunc(all, func(a, b session.Breakpoint) int { return roomForValue(b) - roomForValue(a) })
	const signColumns = len("* ") + len(" ")
	var pieces []paint.Piece
	maxWidth := c.W() * 2 / 5
	for i, b := range all {
		width := min(grid.Width(b.Text)+roomForValue(b), maxWidth-signColumns)
		if paint.Width(pieces)+signColumns+width > maxWidth {
			pieces = append(pieces, paint.Label(fmt.Sprintf("+%d ", len(all)-i)))
			break
		}
		text := breaklabel.Format(f, b, width)
		padded := fmt.Sprintf(" %s%*s ", text, width-grid.Width(text), "")
		pieces = append(pieces, paint.In(paint.Accent, breaklabel.Sign), paint.Label(padded))
	}
	x := paint.WriteRight(c, c.W(), 0, pieces...)
	f.Hit(frame.NoPane, c, grid.Rect{X: x, W: c.W() - x, H: 1}, frame.Item{Kind: frame.Press, Name: keyaction.Breakpoint.Name()})
	return c.Sub(grid.Rect{W: x - 1, H: 1})
}

func roomForValue(b session.Breakpoint) int {
	if b.IsWatch() {
		return valueColumns
	}
	return 0
}
