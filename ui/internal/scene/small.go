package scene

import (
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// smallHeader draws the first row of a screen without frames, left of the clock. It has what is wrong, or else who leads, and
// the sign for playing. The command that brings a student back comes before these.
func smallHeader(f *frame.Frame, c grid.Canvas, l *frame.Layout) {
	const signColumns = 2
	x, end := 1, l.Clock.X-signColumns
	if len(f.Breakpoints) > 0 && l.Panes[frame.TimelinePane].Empty() { // the timeline would name them
		c.Text(0, 0, paint.Accent, frame.BreakSign)
	}
	if f.InClass && !l.IsSmall {
		x = paint.Write(c, x, 0, end, paint.In(paint.Strong, f.About)) + 2
	} else if f.WayBack != "" {
		x = c.Text(x, 0, paint.Dim, f.WayBack) + 2
	}
	if x > end+2 {
		l.Clock = grid.Rect{}
		return
	}
	paint.Write(c, x, 0, end-1, formatSmallState(f, l).within(end-1-x)...)
	drawPlaying(f, c.Sub(grid.Rect{X: end, W: signColumns, H: 1}), onlySign(formatPlaying(f)))
}

// formatSmallState returns the one fact for which smallHeader has room.
func formatSmallState(f *frame.Frame, l *frame.Layout) forms {
	switch alert, note := alerts(f), formatNote(f, l); {
	case isWrong(alert[0]):
		return withNote(alert, note)
	case f.Recorded():
		return forms{formatTime(f), paint.CellOf(paint.Strong, f.Clock(f.At))}
	case hasBoxes(l):
		return note
	}
	return leaderAndTerm(f)
}

// tooSmall draws the text for a screen that is too small for everything else.
func tooSmall(f *frame.Frame, c grid.Canvas) {
	text := f.F("raftviz needs a window of at least %d×%d characters.", frame.MinWidth, frame.MinHeight)
	lines := grid.Wrap(text, c.W())
	for i, line := range lines {
		c.Text((c.W()-grid.Width(line))/2, max((c.H()-len(lines))/2, 0)+i, paint.Text, line)
	}
}
