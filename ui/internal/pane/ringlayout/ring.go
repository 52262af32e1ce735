// Package ringlayout computes the geometry of the ring: where the nodes, the logs and the list stand, and which cells a lane
// or the wall of a partition has. It knows only numbers, and draws nothing.
//
// The places depend only on the size and the number of nodes. The seats of up to five nodes depend on how many have
// founded the cluster, so a join moves none of them.
package ringlayout

import "raftviz/ui/grid"

// ViewName is the name by which a user asks for the cluster view with the nodes in a ring.
const ViewName = "ring"

// Spec describes a picture.
type Spec struct {
	// W and H are the size of the picture in cells.
	W, H int
	// Nodes is the number of nodes.
	Nodes int
	// HasTimersElsewhere is set if another part of the screen has the numbers of the timers.
	HasTimersElsewhere bool
	// Founders is the number of nodes at the start, 0 for all. The later ones take the seats that these leave free.
	Founders int
	// Deprecated: AllowsFlat has no effect.
	AllowsFlat bool
}

// Plan has the parts of the picture.
type Plan struct {
	Ring
	// Legend is the key to the logs. It stands below them, and so do the rows Commit and Quorum. A low picture lacks them.
	Legend, Commit, Quorum grid.Rect
	// Logs has the row of the indexes, and then the nodes. Their rows are RowStep apart.
	Logs    grid.Rect
	RowStep int
	// List has a title, and the messages in flight.
	List grid.Rect
}

// Ring has the boxes of the nodes, in the order in which these have joined. A box has three rows, or one in a crowded ring.
type Ring struct {
	// Area is the left or upper part of the picture.
	Area  grid.Rect
	Boxes []grid.Rect
}

// Limits of the sizes. A larger ring would show nothing more.
const (
	minWidth, minHeight        = 40, 9
	minRingWidth, maxRingWidth = 30, 70
	maxRingHeight              = 24
)

// Fit returns the plan of a picture. ok is false if there is no room for one.
func Fit(s Spec) (p Plan, ok bool) {
	if s.Nodes < 1 || s.Nodes >= len(seats) || s.W < minWidth || s.H < minHeight {
		return Plan{}, false
	}
	if s.isStacked() {
		const usualHeight, besideNodes = 12, 6
		p.Area = grid.Rect{W: s.W, H: min(max(s.H-Seated(s.Nodes)-besideNodes, minHeight), usualHeight, s.H-1)}
		p.placeBoxes(s.chooseSeats())
		p.divideSide(grid.Rect{Y: p.Area.H, W: s.W, H: s.H - p.Area.H}, s.Nodes)
		return p, true
	}
	const ringPercent = 43
	width := min(max(percent(s.W, ringPercent), minRingWidth), maxRingWidth)
	p.Area = grid.Rect{W: width, H: min(s.H, width/2, maxRingHeight)}
	p.placeBoxes(s.chooseSeats())
	p.divideSide(grid.Rect{X: width + 1, W: s.W - width - 1, H: s.H}, s.Nodes)
	return p, true
}

// isStacked reports whether the logs stand below the ring, as on a phone.
func (s Spec) isStacked() bool {
	const narrow, roomy, besideNodes = 60, 72, 5
	return s.W < narrow || s.W < roomy && s.H >= minHeight+Seated(s.Nodes)+besideNodes
}

// divideSide places the parts beside or below the ring.
func (p *Plan) divideSide(side grid.Rect, nodes int) {
	const indexAndTitle, forQuorum, forLegend, forCommit, forGaps, fewestLogs = 2, 2, 4, 5, 7, 2
	spare := side.H - nodes - indexAndTitle
	take := func(rows int) grid.Rect {
		part := grid.Rect{X: side.X, Y: side.Y, W: side.W, H: rows}
		side.Y, side.H = side.Y+rows, side.H-rows
		return part
	}
	p.RowStep = 1
	if spare-nodes >= max(forGaps, nodes) {
		p.RowStep = 2
	}
	if side.H >= indexAndTitle+min(nodes, fewestLogs) {
		p.Logs = take(min(1+nodes*p.RowStep, side.H-1))
	}
	if spare >= forLegend {
		p.Legend = take(1)
	}
	if spare >= forCommit {
		p.Commit = take(1)
	}
	if spare >= forQuorum {
		p.Quorum = take(1)
	}
	p.List = side
}

// boxAt returns the index of the box that has a cell, -1 for none.
func (r Ring) boxAt(x, y int) int {
	for i, box := range r.Boxes {
		if box.Contains(x, y) {
			return i
		}
	}
	return -1
}
