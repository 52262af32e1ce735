package ringview

import (
	"cmp"
	"slices"
	"strconv"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws the ways of the messages: a solid trail behind each, and dots before it. It also counts those without room.

// drawTrails draws the lines of the messages, the most important one last. One in flight is drawn over one that has ended.
func (p *picture) drawTrails() {
	for _, flying := range [...]bool{false, true} {
		for i := range slices.Backward(p.trips) {
			if t := &p.trips[i]; t.path != nil && (t.Fate == traffic.Flying) == flying {
				p.drawTrail(t)
			}
		}
	}
}

func (p *picture) drawTrail(t *trip) {
	style := paint.MessageStyle(t.Message)
	isBackground := t.IsPlainHeartbeat() && t.Partial && p.namesReceivers() // of a tick, in which the other messages matter
	answersIt := func(back trip) bool { return back.Fate == traffic.Flying && back.From == t.To && back.To == t.From }
	switch {
	case t.rank == crowded, isBackground && t.isLost():
	case isBackground:
		p.lines.drawDotted(t.path, style, '•')
	case t.rank == earlier, p.Tick == nil && t.hasEnded() && slices.ContainsFunc(p.trips, answersIt):
		p.lines.drawDotted(t.path[:t.head+1], style, '•')
	case t.Fate == traffic.Flying || t.Fate == traffic.Delivered && !t.hasEnded():
		last := len(t.path) - 1
		if traffic.IsOpen(p.View().Links, t.From, t.To) { // else the dots would hide the cut
			p.lines.drawDotted(t.path[t.head:], style, '·')
		}
		p.lines.drawSolid(t.path[:t.head+1], style)
		p.c.Text(t.path[last].X, t.path[last].Y/2, style, hollowHeads[t.path.MainHeadingAt(last)])
	case t.Fate == traffic.Delivered && t.rank == silent: // its request has drawn the line
	case t.Fate == traffic.Delivered:
		p.lines.drawArrow(t.path, style)
		t.hasArrowhead = p.lines.arrowheadLength(t.path) > 0
	default:
		p.lines.drawSolid(t.path[:t.head+1], style)
	}
}

// drawHeads draws the tip of each message that has arrived, unless its trail has an arrowhead. It leaves out the paths that
// have fewer than so many pixels.
func (p *picture) drawHeads(shortest int) {
	for i := range p.trips {
		t := &p.trips[i]
		if hasArrived := t.Fate == traffic.Delivered && t.hasEnded(); len(t.path) >= shortest && hasArrived && !t.hasArrowhead {
			cell := t.path[t.end].Cell()
			p.put(cell.X, cell.Y, paint.MessageStyle(t.Message), heads[t.path.MainHeadingAt(t.end)])
		}
	}
}

// takeCounter takes the place in which the messages without room are counted: the middle of a gap in the last row.
func (p *picture) takeCounter() grid.Rect {
	const width = 20
	if len(p.View().Messages) == 0 {
		return grid.Rect{}
	}
	place := p.room.WidestIn(p.c.H() - 1)
	if spare := place.W - width; spare > 0 {
		place.X, place.W = place.X+spare/2, width
	}
	p.room.Take(place)
	return place
}

// drawCount counts the messages in flight that have got no place.
func (p *picture) drawCount(counter grid.Rect) {
	hidden := 0
	for _, t := range p.trips {
		if t.Fate == traffic.Flying && t.place.Empty() {
			hidden++
		}
	}
	if hidden > 0 {
		text := grid.Fit(counter.W, p.F("%d more in flight", hidden), "+"+strconv.Itoa(hidden))
		p.c.Text(counter.X+(counter.W-grid.Width(text))/2, counter.Y, paint.Dim, text)
	}
}

// addAreas lets the user select the messages in flight, oldest first. The keys also reach one that has no place. It
// reorders the trips.
func (p *picture) addAreas() {
	trips := slices.DeleteFunc(p.trips, func(t trip) bool { return t.Fate != traffic.Flying })
	slices.SortFunc(trips, func(a, b trip) int { return cmp.Compare(a.ID, b.ID) })
	for i := range trips {
		p.Hit(frame.MessagesPane, p.c, trips[i].place, trips[i].Item(p.Frame))
	}
	if len(trips) > 0 {
		p.Ends[frame.MessagesPane] = [2]frame.Item{trips[0].Item(p.Frame), trips[len(trips)-1].Item(p.Frame)}
	}
}
