package ringview

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// router puts the messages and the faults of the links on the lanes. A lane has one message, and the list has the others.
type router struct {
	wording
	ring ringlayout.Ring
	// hub is the node whose lanes a ring of many nodes has.
	hub int
	// groups has the messages of each label.
	groups [][]arrow
	// places has the place of each message in flight that is drawn.
	places map[int]grid.Rect
	out    lanes
}

// way leads from one node to another, by their indexes.
type way struct{ from, to int }

func (w way) back() way { return way{w.to, w.from} }

// arrow is a message on its lane.
type arrow struct {
	*trip
	way
	ringlayout.Lane
	// at is the cell that the message has reached, and end the one at which its motion ends.
	at, end int
}

// isMoving reports whether the message is in flight, or is still seen on the way to its fate.
func (a *arrow) isMoving() bool { return a.isFlying() || a.at != a.end }

// hasCross reports whether a message is lost, and has reached the place of that.
func (a *arrow) hasCross() bool { return a.isLost() && !a.isMoving() }

// The signs for the headings.
var (
	heads       = [...]string{ringlayout.Right: "▶", ringlayout.Down: "▼", ringlayout.Left: "◀", ringlayout.Up: "▲"}
	hollowHeads = [...]string{ringlayout.Right: "▷", ringlayout.Down: "▽", ringlayout.Left: "◁", ringlayout.Up: "△"}
)

func newRouter(s *source, ring ringlayout.Ring, wall []ringlayout.Cell) *router {
	return &router{wording: wording{s}, ring: ring, hub: -1, places: map[int]grid.Rect{}, out: lanes{wall: wall, hasDots: s.Signs.ASCII}}
}

// route returns the lanes for some messages, which are in the order of their ranks.
func (r *router) route(trips []trip) lanes {
	for turn := range lastTurn + 1 {
		for i := range trips {
			if r.turnOf(&trips[i]) == turn {
				r.admit(&trips[i])
			}
		}
	}
	for _, group := range r.groups {
		for i := range group {
			r.addLine(&group[i])
		}
	}
	r.addLinks()
	for _, group := range slices.Backward(r.groups) {
		r.addSigns(group)
		r.addLabel(group)
	}
	for i := range trips {
		if t := &trips[i]; t.isFlying() {
			r.out.flights = append(r.out.flights, area{r.places[t.ID], t.Item(r.Frame)})
		}
	}
	slices.SortFunc(r.out.flights, func(a, b area) int { return cmp.Compare(a.item.Number, b.item.Number) })
	return r.out
}

const lastTurn = 3

// turnOf says when a message gets its lane: 0 is first. One that has ended earlier leaves it to one in flight, but not to a heartbeat.
func (r *router) turnOf(t *trip) int {
	hasEnded := t.IsPast(r.Frame) || r.Tick != nil && !t.isFlying()
	switch {
	case t.rank == chosen && (t.isFlying() || !r.ring.HasHub()):
		return 0
	case t.order() >= routine:
		return lastTurn
	case hasEnded && t.rank != chosen:
		return 2
	}
	return 1
}

// admit gives a message its lane if that is free, and if it can share the label of the lane. The first message chooses the hub.
func (r *router) admit(t *trip) {
	w := way{r.indexOf(t.From), r.indexOf(t.To)}
	if w.from < 0 || w.to < 0 || w.from == w.to || t.crossesCut {
		return
	}
	if hub, _ := t.ends(); r.hub < 0 {
		r.hub = r.indexOf(hub)
	}
	if !r.isFree(w) {
		return
	}
	a := arrow{trip: t, way: w, Lane: r.ring.Lane(w.from, w.to, r.hub)}
	r.move(&a)
	switch i := slices.IndexFunc(r.groups, func(group []arrow) bool { return group[0].Label.Rect == a.Label.Rect }); {
	case i < 0:
		r.groups = append(r.groups, []arrow{a})
	case r.canShareLabel(r.groups[i], &a):
		r.groups[i] = append(r.groups[i], a)
	}
}

// isFree reports whether the ring has a lane for a way, and no message on it. Both directions of a hub's link have one lane.
func (r *router) isFree(w way) bool {
	if r.ring.HasHub() && (w.from != r.hub && w.to != r.hub || r.hasArrow(w.back())) {
		return false
	}
	return !r.hasArrow(w)
}

func (r *router) hasArrow(w way) bool {
	return slices.ContainsFunc(r.groups, func(group []arrow) bool {
		return slices.ContainsFunc(group, func(a arrow) bool { return a.way == w })
	})
}

// canShareLabel reports whether one label is true of a group and a further message. Answers can differ, because each has its sign.
func (r *router) canShareLabel(group []arrow, a *arrow) bool {
	first := &group[0]
	if a.Type != first.Type || a.from != first.from && a.to != first.to {
		return false
	}
	return isAnswer(a.Message) || len(r.findCommonLabels(append(slices.Clip(group), *a))) > 0
}

// move sets the place of a message on its lane.
func (r *router) move(a *arrow) {
	cellAt := func(done, all int) int { return min(done*len(a.Cells)/all, len(a.Cells)-1) }
	start := 0
	if r.Tick == nil {
		start = cellAt(a.Start(r.Frame))
	}
	switch {
	case a.isFlying():
		a.end = cellAt(traffic.Progress(a.InFlight, r.View().Tick))
	case a.Fate == traffic.Delivered, a.FoundReceiverDown(r.Frame):
		a.end = len(a.Cells) - 1
	default:
		a.end = r.findBreak(a.Lane)
	}
	a.at = a.end
	if !a.IsPast(r.Frame) || r.Tick != nil {
		a.at = r.Moved(min(start, a.end), a.end)
	}
}

// findBreak returns the cell of a lane at which a message is lost.
func (r *router) findBreak(l ringlayout.Lane) int {
	for i, cell := range l.Cells {
		if slices.ContainsFunc(r.out.wall, func(w ringlayout.Cell) bool { return w.X == cell.X && w.Y == cell.Y }) {
			return i
		}
	}
	return l.Break
}

// addLine adds the line of a message. That of a lost one is dashed from its cross on.
func (r *router) addLine(a *arrow) {
	own := line{cells: a.Cells, style: paint.Dim}
	switch {
	case r.isCut(a.way):
		own.style, own.isDashed = paint.Bad, true
	case a.isQuiet && !a.isLost():
		own.style = paint.Faint
	case a.isLost():
		own.cells = a.Cells[:a.end]
		r.out.lines = append(r.out.lines, line{a.Cells[a.end:], paint.Faint, true})
	case a.isMoving(), a.rank == chosen:
		own.style = colorOf(a.Message)
	}
	r.out.lines = append(r.out.lines, own)
	for _, item := range r.markedItems(a.trip) {
		for _, cell := range own.cells {
			if !a.isLost() {
				r.out.marked = append(r.out.marked, area{cell.Rect(), item})
			}
		}
	}
}

func (r *router) addSign(cell ringlayout.Cell, style grid.Style, sign string) {
	r.out.signs = append(r.out.signs, label{paint.In(style, sign), cell.Rect()})
}

// addSigns adds the heads and the crosses. A dot shows how far a slow or a moving message has come. Answers that differ have
// their signs at their senders. Other messages to a hub share one head, so each has an arrow at its sender.
func (r *router) addSigns(group []arrow) {
	differ := slices.ContainsFunc(group, func(a arrow) bool { return a.Reject != group[0].Reject })
	for _, a := range slices.Backward(group) {
		style, head := paint.Dim, hollowHeads[a.Heading]
		if a.isMoving() {
			style, head = colorOf(a.Message), heads[a.Heading]
		}
		if a.isQuiet {
			style = paint.Faint
		}
		isSlow := a.isFlying() && a.Due != view.OnWire && a.Due > a.Sent+1 && !r.ring.HasHub() // the dots of a hub would stand on one line
		if a.at != a.end || isSlow {
			r.out.signs = slices.Insert(r.out.signs, 0, label{paint.In(style, "●"), a.Cells[a.at].Rect()}) // it covers no head
		}
		switch first, second := a.Cells[0], a.Cells[min(1, len(a.Cells)-1)]; {
		case differ:
			r.addSign(first, colorOf(a.Message), signOf(a.Message))
		case r.ring.HasHub() && a.to == r.hub && second.Y > first.Y:
			r.addSign(first, style, "↓")
		case r.ring.HasHub() && a.to == r.hub && second.Y < first.Y:
			r.addSign(first, style, "↑")
		}
		if a.hasCross() {
			r.addSign(a.Cells[a.end], paint.LossStyle(r.View(), a.Message), "╳")
		} else {
			r.addSign(a.Cells[len(a.Cells)-1], style, head)
		}
	}
}
