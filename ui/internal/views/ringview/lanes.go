package ringview

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws a lane for each direction in which messages travel.

// way leads from one node to another, by their indexes.
type way struct{ from, to int }

func (w way) back() way { return way{w.to, w.from} }

// ways is a set of ways.
type ways [view.MaxNodes][view.MaxNodes]bool

func (s *ways) has(w way) bool { return s[w.from][w.to] }
func (s *ways) add(w way)      { s[w.from][w.to] = true }

func (s *ways) count() (n int) {
	for _, row := range s {
		for _, has := range row {
			if has {
				n++
			}
		}
	}
	return n
}

// A ring has room for a word in so many cells, but at least for minWords.
const cellsPerWord, minWords = 95, 6

// lane is a message on its way. A way has at most one message in flight, and one that has ended.
type lane struct {
	*trip
	way
	path ringlayout.Lane
	// at is the cell that the message has reached, and end the one at which its motion ends.
	at, end int
}

func (w way) occupant() occupant { return firstLane + occupant(w.from*view.MaxNodes+w.to) }

// isMoving reports whether the message is in flight, or is still seen on the way to its fate.
func (l *lane) isMoving() bool { return l.isFlying() || l.at != l.end }

// middle is the share of its lane at which a lost message ends.
const middle = 0.5

// The signs for the headings.
var (
	heads       = [...]string{ringlayout.Right: "▶", ringlayout.Down: "▼", ringlayout.Left: "◀", ringlayout.Up: "▲"}
	hollowHeads = [...]string{ringlayout.Right: "▷", ringlayout.Down: "▽", ringlayout.Left: "◁", ringlayout.Up: "△"}
)

// drawLanes draws the lanes that have room. Rays can cross. Lanes with right angles never do, and each has its word unless it is quiet. It
// leaves out the least important ones until that holds, and until a remark on that has room. The list counts all messages.
func (p *picture) drawLanes() {
	lanes := p.chooseLanes()
	wanted := len(lanes)
	if !p.plan.HasRays() {
		lanes = p.dropTouching(lanes)
	}
	empty := slices.Clone(p.cells)
	for {
		p.drawLines(lanes)
		excess := p.drawWords(lanes)
		if p.omitsLanes = len(lanes) < wanted; excess < 0 && p.omitsLanes {
			excess = p.findExcessForRemark(lanes)
		}
		if excess < 0 {
			break
		}
		p.eraseLanes(empty)
		lanes[excess].place = grid.Rect{}
		lanes = slices.Delete(lanes, excess, excess+1)
	}
	p.locateLanes(lanes)
}

// findExcessForRemark returns the last lane if the remark has no room, or else -1. The subjects of the caption stay.
func (p *picture) findExcessForRemark(lanes []lane) int {
	_, _, hasRoom := p.placeRemark()
	if last := len(lanes) - 1; !hasRoom && last >= 0 && lanes[last].order() > news {
		return last
	}
	return -1
}

// dropTouching reserves the cells of each lane in their order, and leaves out each lane that needs a reserved one.
func (p *picture) dropTouching(lanes []lane) (kept []lane) {
	reserved := make([]bool, len(p.cells))
	at := func(c ringlayout.Cell) *bool { return &reserved[c.Y*p.plan.Area.W+c.X] }
	for _, l := range lanes {
		l.path = p.plan.Lane(l.from, l.to, false)
		p.moveAlong(&l)
		if l.isLost() {
			l.path = l.path[:l.end+1]
		}
		if slices.ContainsFunc(l.path, func(c ringlayout.Cell) bool { return *at(c) }) {
			continue
		}
		for _, c := range l.path {
			*at(c) = true
		}
		kept = append(kept, l)
	}
	return kept
}

// eraseLanes restores the ring as it was when it had these cells.
func (p *picture) eraseLanes(cells []occupant) {
	for i, was := range cells {
		if p.cells[i] != was {
			p.cells[i] = nothing
			p.c.Sub(grid.Rect{X: i % p.plan.Area.W, Y: i / p.plan.Area.W, W: 1, H: 1}).Clear()
		}
	}
	p.drawLine(p.wall, paint.Bad, wall)
	p.words = nil
}

// drawLines draws the links, the lines and the heads. Among rays, messages in flight cover those that have ended.
func (p *picture) drawLines(lanes []lane) {
	flying, used := new(ways), new(ways)
	for _, l := range lanes {
		if l.isFlying() {
			flying.add(l.way)
		}
		if !p.sharesLine(&l) {
			used.add(l.way)
		}
	}
	p.isCrowded = p.plan.HasRays() && used.count() > max(len(p.cells)/cellsPerWord, minWords)
	p.heads = make([]grid.Rect, 0, len(lanes))
	for i := range lanes {
		lanes[i].path, lanes[i].place = p.pathOf(lanes[i].way, used), grid.Rect{}
		if p.sharesLine(&lanes[i]) {
			lanes[i].path = p.pathOf(lanes[i].back(), used)
			slices.Reverse(lanes[i].path)
		}
		p.moveAlong(&lanes[i])
	}
	p.drawLinks(used)
	for _, l := range slices.Backward(lanes) {
		if !flying.has(l.way) {
			p.drawTrack(&l)
		}
	}
	byLength := slices.Clone(lanes) // a short lane has fewer cells for its head
	slices.SortStableFunc(byLength, func(a, b lane) int { return len(a.path) - len(b.path) })
	for _, l := range byLength {
		if l.isFlying() {
			p.drawTrack(&l)
			p.drawHead(&l)
		}
	}
	for _, l := range byLength {
		if !flying.has(l.way) && !l.isLost() {
			p.drawHead(&l)
		}
	}
}

// chooseLanes returns the messages that the ring shows, in the order of their ranks.
func (p *picture) chooseLanes() (lanes []lane) {
	flying := new(ways)
	var ended, busy ways // a busy way has more than heartbeats in flight
	for i := range p.trips {
		t, taken := &p.trips[i], &ended
		if t.isFlying() {
			taken = flying
		}
		w := way{p.indexOf(t.From), p.indexOf(t.To)}
		if w.from >= 0 && w.to >= 0 && w.from != w.to && !taken.has(w) && !t.crossesCut && !p.needsNoLane(t) {
			taken.add(w)
			if t.isFlying() && t.rank != routine {
				busy.add(w)
			}
			lanes = append(lanes, lane{trip: t, way: w})
		}
	}
	isInKnot := func(l lane) bool { return l.rank == silent && !p.plan.HasRays() && len(p.nodes) > maxAnsweringNodes }
	return slices.DeleteFunc(lanes, func(l lane) bool { return isInKnot(l) || p.givesWay(l, flying, &busy) })
}

// needsNoLane reports whether a quiet message has arrived, or would mislead, or would take the lane of an entry. Rays have
// room for both.
func (p *picture) needsNoLane(t *trip) bool {
	isEntry := func(o trip) bool { return o.From == t.From && o.To == t.To && p.isEntryOfTick(&o) }
	return t.isQuiet && (t.Fate == traffic.Delivered || t.isFlying() && !p.plan.HasRays() && (t.isOutdated || slices.ContainsFunc(p.trips, isEntry)))
}

// isEntryOfTick reports whether a message has brought entries in the shown tick.
func (p *picture) isEntryOfTick(t *trip) bool {
	return p.Tick != nil && t.Fate == traffic.Delivered && len(t.LogEntries()) > 0
}

// maxAnsweringNodes is the most nodes whose usual answers in a tick have lanes. With more, only some of them could have one.
const maxAnsweringNodes = 4

// sharesLine reports whether an answer has only a head on the ray of its request. Lanes of their own would make a knot.
func (p *picture) sharesLine(l *lane) bool { return l.rank == silent && p.plan.HasRays() }

// givesWay reports whether a message that has ended leaves its link to one in flight. That of the caption does not leave it
// to a heartbeat.
func (p *picture) givesWay(l lane, flying, busy *ways) bool {
	newer := flying
	if l.rank == news && !l.IsPlainHeartbeat() {
		newer = busy
	}
	isOutdated := newer.has(l.way) || newer.has(l.back()) && !l.isLost() && !p.isEntryOfTick(l.trip)
	isOld := l.IsPast(p.Frame) || p.Tick != nil && !l.isFlying()
	return isOld && l.rank != chosen && isOutdated
}

// pathOf returns the cells of a way. A ray keeps to the right if both directions have a line, unless both are only cut. In a
// crowded ring, messages in both directions share a line with two heads.
func (p *picture) pathOf(w way, used *ways) ringlayout.Lane {
	forth, back := used.has(w), used.has(w.back())
	onlyForthIsCut := p.isCut(w) && !p.isCut(w.back())
	onlyBackIsCut := !p.isCut(w) && p.isCut(w.back())
	passesCut := forth && onlyBackIsCut || back && onlyForthIsCut
	isShared := forth && back || passesCut
	return p.plan.Lane(w.from, w.to, isShared && !(p.isCrowded && forth && back))
}

// moveAlong sets the place of a message on its lane.
func (p *picture) moveAlong(l *lane) {
	cellAt := func(done, all int) int { return p.findCell(l, float64(done)/float64(all)) }
	start := 0
	if p.Tick == nil {
		start = cellAt(l.Start(p.Frame))
	}
	switch {
	case l.isFlying():
		l.end = cellAt(traffic.Progress(l.InFlight, p.View().Tick))
	case l.Fate == traffic.Delivered, l.FoundReceiverDown(p.Frame):
		l.end = len(l.path) - 1
	case start > 0:
		l.end = start
	default:
		l.end = p.endOfLost(l)
	}
	l.at = l.end
	if !l.IsPast(p.Frame) {
		l.at = p.Moved(min(start, l.end), l.end)
	}
}

// endOfLost returns the cell at which a message meets the wall, or else the middle of its lane.
func (p *picture) endOfLost(l *lane) int {
	isWall := func(c ringlayout.Cell) bool { return *p.cellAt(c.X, c.Y) == wall }
	if i := slices.IndexFunc(l.path, isWall); i >= 0 && p.sides[l.from] != p.sides[l.to] {
		return i
	}
	return p.findCell(l, middle)
}

// findCell returns the cell after a share of a lane. Half of one with right angles is where the eye sees it.
func (p *picture) findCell(l *lane, share float64) int {
	if share == middle && !p.plan.HasRays() {
		return l.path.Middle()
	}
	return l.path.At(share)
}

// drawTrack draws the line of a lane. A cut has drawn its own line.
func (p *picture) drawTrack(l *lane) {
	switch {
	case p.isCut(l.way), p.sharesLine(l):
	case l.isLost():
		p.drawThroughWall(l, l.path[:l.end], paint.Dim)
	case l.isMoving(), l.rank == chosen:
		p.drawThroughWall(l, l.path, colorOf(l.Message))
	default:
		p.drawThroughWall(l, l.path, paint.Dim)
	}
}

// drawThroughWall draws some cells of a lane. A message that was sent before a partition can cross its wall.
func (p *picture) drawThroughWall(l *lane, line []ringlayout.Cell, style grid.Style) {
	for _, cell := range line {
		if o := p.cellAt(cell.X, cell.Y); *o == wall && !p.plan.HasRays() {
			*o = nothing
		}
	}
	p.drawLine(line, style, l.occupant())
}

func (p *picture) drawHead(l *lane) {
	cell, ok := p.lastFree(l.path)
	p.heads = append(p.heads, rectOf(cell))
	switch heading := p.plan.HeadingAt(cell, l.to); {
	case !ok:
	case l.isMoving():
		l.place = rectOf(cell)
		p.put(l.place, colorOf(l.Message), heads[heading])
	default:
		p.put(rectOf(cell), paint.Dim, hollowHeads[heading])
	}
}
