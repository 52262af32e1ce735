package lessonview

import (
	"cmp"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file shows where the reader is in the lesson.

// drawPages lists so many pages around the shown one at the bottom of a canvas, if it has room for them.
func drawPages(f *frame.Frame, c grid.Canvas, rows int) {
	l := f.Lesson
	if rows = min(rows, len(l.Pages)); c.H() <= rows || l.Step == nil {
		return
	}
	c = paint.Heading(c.Sub(grid.Rect{Y: c.H() - rows - 1, W: c.W(), H: rows + 1}), paint.CellOf(paint.Dim, f.T("Pages")))
	first := min(max(l.Number-1-rows/2, 0), len(l.Pages)-rows)
	for y, title := range l.Pages[first : first+rows] {
		sign, style := paint.In(paint.Faint, "○ "), paint.Faint
		switch page := first + y + 1; {
		case page < l.Number:
			sign = paint.In(paint.Accent, "● ")
		case page == l.Number:
			sign, style = paint.In(paint.AccentStrong, "▸ "), paint.Strong
		}
		paint.Write(c, 1, y, c.W()-1, sign, paint.In(style, cmp.Or(title, "…")))
		if title == "" && first+y >= l.Number { // one row stands for all hidden titles
			return
		}
	}
}

// DrawProgress draws a dot for each page into the middle of a border, if they fit. In free play, it names the way back instead.
func DrawProgress(f *frame.Frame, border grid.Canvas) {
	const ends = 6
	l := f.Lesson
	if l.Away {
		back := formatWayBack(f)
		paint.Write(border, (border.W()-paint.Width(back))/2, 0, border.W(), back...)
		return
	}
	gap := " "
	if 2*l.Steps+ends > border.W() {
		gap = ""
	}
	if l.Step == nil || l.Number < 1 || l.Steps+ends > border.W() {
		return
	}
	dots := []paint.Piece{
		paint.In(paint.Accent, "●"+strings.Repeat(gap+"●", l.Number-1)), paint.In(paint.Faint, strings.Repeat(gap+"○", max(l.Steps-l.Number, 0))),
	}
	paint.Write(border, (border.W()-paint.Width(dots))/2, 0, border.W(), dots...)
}
