// Package ringlayout computes the geometry of the ring: where the nodes, the logs and the list stand, and which cells a lane
// or the wall of a partition has. It knows only numbers, and draws nothing.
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
	// Deprecated: Founders has no effect. Other programs reach it through frame.Screen.
	Founders int
	// Deprecated: AllowsFlat has no effect.
	AllowsFlat bool
}

// Plan has the parts of the picture.
type Plan struct {
	Ring
	// Legend is the title of the logs, and Quorum the row below them. A low picture lacks them.
	Legend, Quorum grid.Rect
	// Logs has the row of the indexes, and then the nodes. Their rows are RowStep apart.
	Logs    grid.Rect
	RowStep int
	// List has a title, and the messages in flight.
	List grid.Rect
}

// Ring has the boxes of the nodes, clockwise from the top. A box has three rows, or one in a crowded ring.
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
		p.Area = grid.Rect{W: s.W, H: min(max(s.H-s.Nodes-besideNodes, minHeight), usualHeight, s.H-1)}
		p.placeBoxes(s.Nodes)
		p.divideSide(grid.Rect{Y: p.Area.H, W: s.W, H: s.H - p.Area.H}, s.Nodes)
		return p, true
	}
	const ringPercent = 43
	width := min(max(percent(s.W, ringPercent), minRingWidth), maxRingWidth)
	p.Area = grid.Rect{W: width, H: min(s.H, width/2, maxRingHeight)}
	p.placeBoxes(s.Nodes)
	p.divideSide(grid.Rect{X: width + 1, W: s.W - width - 1, H: s.H}, s.Nodes)
	return p, true
}

// isStacked reports whether the logs stand below the ring, as on a phone.
func (s Spec) isStacked() bool {
	const narrow, roomy, besideNodes = 60, 72, 5
	return s.W < narrow || s.W < roomy && s.H >= minHeight+s.Nodes+besideNodes
}

// divideSide places the parts beside or below the ring.
func (p *Plan) divideSide(side grid.Rect, nodes int) {
	const indexAndTitle, forQuorum, forLegend, forGaps, fewestLogs = 2, 2, 4, 6, 2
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
	if spare >= forLegend {
		p.Legend = take(1)
	}
	if side.H >= indexAndTitle+min(nodes, fewestLogs) {
		p.Logs = take(min(1+nodes*p.RowStep, side.H-1))
	}
	if spare >= forQuorum {
		p.Quorum = take(1)
	}
	p.List = side
}

// seat is the place of a box, in percent of the room that the ring has beside and above one box.
type seat struct{ x, y int }

// seats has the seats for each number of nodes.
var seats = [][]seat{
	1: {{50, 40}},
	2: {{0, 40}, {100, 40}},
	3: {{50, 0}, {100, 100}, {0, 100}},
	4: {{0, 0}, {100, 0}, {100, 100}, {0, 100}},
	5: {{50, 0}, {100, 38}, {87, 100}, {13, 100}, {0, 38}},
	6: {{50, 0}, {100, 24}, {100, 76}, {50, 100}, {0, 76}, {0, 24}},
	7: {{50, 0}, {94, 22}, {100, 62}, {77, 100}, {23, 100}, {0, 62}, {6, 22}},
	8: {{50, 0}, {90, 19}, {100, 50}, {90, 81}, {50, 100}, {10, 81}, {0, 50}, {10, 19}},
	9: {{50, 0}, {90, 19}, {100, 46}, {96, 74}, {74, 100}, {26, 100}, {4, 74}, {0, 46}, {10, 19}},
}

// boxSize is a size of the boxes, for at most so many nodes in a ring of at least that size.
type boxSize struct{ w, h, nodes, ringW, ringH int }

// boxSizes has the largest size first. The last one fits in each ring.
var boxSizes = []boxSize{
	{w: 17, h: 3, nodes: 4, ringW: 60},
	{w: 17, h: 3, nodes: 5, ringW: 66, ringH: 14},
	{w: 13, h: 3, nodes: 5, ringW: 46, ringH: 11},
	{w: 13, h: 3, nodes: 7, ringW: 60, ringH: 17},
	{w: 12, h: 3, nodes: 4, ringW: 34},
	{w: 9, h: 3, nodes: 4},
	{w: 9, h: 3, nodes: 5, ringW: 33, ringH: 10},
	{w: 9, h: 3, nodes: 7, ringW: 44, ringH: 14},
	{w: 9, h: 3, nodes: 9, ringW: 50, ringH: 21},
	{w: 8, h: 1, nodes: 9},
}

func (r *Ring) placeBoxes(nodes int) {
	const margin = 1
	for _, size := range boxSizes {
		if nodes > size.nodes || r.Area.W < size.ringW || r.Area.H < size.ringH {
			continue
		}
		for _, at := range seats[nodes] {
			x, y := margin+percent(r.Area.W-2*margin-size.w, at.x), percent(r.Area.H-size.h, at.y)
			r.Boxes = append(r.Boxes, grid.Rect{X: x, Y: y, W: size.w, H: size.h})
		}
		return
	}
}

func percent(whole, share int) int { return (whole*share + 50) / 100 }

// boxAt returns the index of the box that has a cell, -1 for none.
func (r Ring) boxAt(x, y int) int {
	for i, box := range r.Boxes {
		if box.Contains(x, y) {
			return i
		}
	}
	return -1
}
