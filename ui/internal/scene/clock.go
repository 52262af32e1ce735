package scene

import (
	"strconv"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// drawClock draws the tick and the step, each in its own columns. The step is in the colour of a warning while it is an older one.
func drawClock(f *frame.Frame, c grid.Canvas, place grid.Rect) {
	tick, step := place, place
	tick.W = (place.W - 1) / 2
	step.X, step.W = tick.Right(), place.W-tick.W
	if !f.Recorded() {
		drawCounter(c.Sub(tick), f.T("tick "), paint.In(paint.Strong, strconv.Itoa(f.View().Tick)), false)
	}
	number := paint.In(paint.Strong, strconv.Itoa(f.View().Step))
	if f.Past() {
		number.Style = paint.Warn
	}
	drawCounter(c.Sub(step), f.T("step "), number, true)
}

// drawCounter draws a label and a number between two blanks. A long number takes its columns from the end of the label.
func drawCounter(c grid.Canvas, label string, number paint.Piece, isLast bool) {
	room := c.W()
	if isInBorder := isLast && !c.Sub(grid.Rect{X: room - 1, W: 1, H: 1}).IsBlank(); isInBorder {
		room -= len(" |")
	}
	c.Text(0, 0, paint.Dim, " "+label)
	x := min(1+grid.Width(label), room-len(number.Text))
	end := c.Text(x, 0, number.Style, number.Text)
	if isCorner := isLast && end == c.W()-1; !isCorner { // in a border, it must stay
		c.Text(end, 0, paint.Text, " ")
	}
}

// formatExtraTicks names the ticks that single nodes have got since the clock has moved: "ticks: n1 +2". It returns nil for none.
func formatExtraTicks(f *frame.Frame) []paint.Piece {
	extra, isExact := extraTicks(f)
	var counts []string
	for _, n := range f.View().Nodes {
		if extra[n.ID] == 0 || n.Remote {
			continue
		}
		count := "…"
		if isExact {
			count = strconv.Itoa(extra[n.ID])
		}
		counts = append(counts, f.Node(n.ID)+" +"+count)
	}
	const maxNamed = 2
	if len(counts) > maxNamed {
		counts = append(counts[:maxNamed], "…")
	}
	if counts == nil {
		return nil
	}
	return []paint.Piece{paint.Label(f.T("ticks: ") + strings.Join(counts, ", "))}
}

// extraTicks counts the ticks of each node that belong to no round, since the clock has moved. isExact is false if that is too
// long ago.
func extraTicks(f *frame.Frame) (counts map[view.NodeID]int, isExact bool) {
	counts = map[view.NodeID]int{}
	at := f.At
	for ; at > max(f.Oldest, f.At-frame.LookBack); at-- {
		s, before := f.Step(at), f.Step(at-1)
		if s.Tick != before.Tick {
			return counts, true
		}
		if s.Kind == view.KindTick && s.Timing != nil && s.Timing.Ticked == before.Timing.Ticked {
			counts[s.Node]++
		}
	}
	return counts, at == 0
}
