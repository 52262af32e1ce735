package timeline

import (
	"fmt"
	"slices"

	"raftviz/cluster/breakpoint"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// valueColumns is the room for " = " and the value of a watch. It is fixed, so that the line keeps its length.
const valueColumns = 14

// usualColumns is the room for the labels of two watches.
const usualColumns = 46

// drawBreakpoints draws the watches and then the breakpoints at the right end of a row, and counts those that do not fit.
// If some do not, the watches that have just changed take the room. It returns the rest of the row.
func drawBreakpoints(f *frame.Frame, c grid.Canvas) grid.Canvas {
	if len(f.Breakpoints) == 0 {
		return c
	}
	maxWidth := c.W() * 2 / 5
	if f.HasFrames { // in the header, the labels come before the line
		maxWidth = max(maxWidth, min(usualColumns, c.W()-grid.Width(f.F("%d more", len(f.Breakpoints))+" ")))
	}
	pieces, count := labelInOrder(f, maxWidth)
	if count < len(f.Breakpoints) && !f.Playing {
		if changed, shown := labelChanged(f, maxWidth); shown > 0 {
			pieces, count = changed, shown
		}
	}
	if left := len(f.Breakpoints) - count; left > 0 {
		pieces = append(pieces, paint.Label(f.F("%d more", left)+" "))
	}
	x := paint.WriteRight(c, c.W(), 0, pieces...)
	f.Hit(frame.NoPane, c, grid.Rect{X: x, W: c.W() - x, H: 1}, frame.Item{Kind: frame.Press, Name: keyaction.Breakpoint.Name()})
	return c.Sub(grid.Rect{W: x - 1, H: 1})
}

const signColumns = len("* ") + len(" ")

// labelInOrder returns the labels of the first watches and breakpoints that fit, and their number.
func labelInOrder(f *frame.Frame, maxWidth int) (pieces []paint.Piece, count int) {
	all := slices.Clone(f.Breakpoints)
	slices.SortStableFunc(all, func(a, b breakpoint.Breakpoint) int { return roomForValue(b) - roomForValue(a) })
	for i, b := range all {
		width := min(grid.Width(b.Text)+roomForValue(b), maxWidth-signColumns)
		if paint.Width(pieces)+signColumns+width > maxWidth {
			return pieces, i
		}
		pieces = append(pieces, label(frame.BreakLabel(f, b, width), width)...)
	}
	return pieces, len(all)
}

// minChangedColumns is the least room for the end of an expression and a number: "…next = 12".
const minChangedColumns = 10

// labelChanged is labelInOrder for the watches that the shown step has changed. They share the room.
func labelChanged(f *frame.Frame, maxWidth int) (pieces []paint.Piece, count int) {
	before, now := f.Step(max(f.At-1, f.Oldest)), f.Step(f.At)
	changed := slices.DeleteFunc(slices.Clone(f.Breakpoints), func(b breakpoint.Breakpoint) bool { return b.Watch == nil || !b.Watch.HasChanged(before, now) })
	count = min(len(changed), maxWidth/(signColumns+minChangedColumns))
	for _, b := range changed[:count] {
		width := maxWidth/count - signColumns
		pieces = append(pieces, label(frame.BreakLabelEnd(f, b, width), width)...)
	}
	return pieces, count
}

func label(text string, width int) []paint.Piece {
	padded := fmt.Sprintf(" %s%*s ", text, width-grid.Width(text), "")
	return []paint.Piece{paint.In(paint.Accent, frame.BreakSign), paint.Label(padded)}
}

func roomForValue(b breakpoint.Breakpoint) int {
	if b.IsWatch() {
		return valueColumns
	}
	return 0
}
