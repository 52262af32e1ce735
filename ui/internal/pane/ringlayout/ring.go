// Package ringlayout computes the geometry of the ring: where the nodes, the logs and the list stand, and which cells a lane
// or the wall of a partition has. It knows only numbers, and draws nothing.
//
// The places depend only on the size and the number of nodes. The seats of up to five nodes depend on how many have
// founded the cluster, so they keep their places in a join, or in a low ring their order.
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
	// Founders is the number of nodes at the start, 0 for all. The later ones take the seats that these leave free.
	Founders int
	// Level is the detail of the picture.
	Level Level
	// HasProgress is set if the numbers include those of the leader. They then get rows of their own beside narrow logs.
	HasProgress bool
}

// Plan has the parts of the picture.
type Plan struct {
	Ring
	// Commit and Quorum are rows below the logs. A low picture lacks them.
	Commit, Quorum grid.Rect
	// Logs has the row of the indexes, and then a row for each node.
	Logs grid.Rect
	// Numbers has a row of titles, and a row for each node. It is empty if the numbers stand beside the logs.
	Numbers grid.Rect
	// List has a title, and the messages in flight.
	List grid.Rect
}

// Ring has the boxes of the nodes, in the order in which these have joined. A box has three to five rows, or one in a
// crowded ring.
type Ring struct {
	// Area is the left or upper part of the picture.
	Area  grid.Rect
	Boxes []grid.Rect
	shape shape
	// topY and baseY are the first rows of the upper and the lower boxes of a shape.
	topY, baseY int
	// isDivided is set if a shape has a wall.
	isDivided bool
}

// Limits of the sizes. A larger ring would show nothing more.
const (
	minWidth, minHeight        = 40, 9
	minRingWidth, maxRingWidth = 30, 70
	maxRingHeight              = 24
	minBesideWidth             = 60 // for the logs beside the ring
)

// LeastHeight returns the fewest rows that a picture needs. Three founders beside their logs need only one row between their boxes.
func LeastHeight(s Spec) int {
	const corners, triangleHeight = 3, 7
	if isTriangle := s.Nodes == corners && s.Founders == corners; isTriangle && s.W >= minBesideWidth {
		return triangleHeight
	}
	return minHeight
}

// Fit returns the plan of a picture. ok is false if there is no room for one.
func Fit(s Spec) (p Plan, ok bool) {
	if s.Nodes < 1 || s.Nodes >= len(seats) || s.W < minWidth || s.H < LeastHeight(s) {
		return Plan{}, false
	}
	if s.isStacked() {
		const usualHeight, besideNodes = 12, 6
		p.Area = grid.Rect{W: s.W, H: min(max(s.H-Seated(s.Nodes)-besideNodes, minHeight), usualHeight, s.H-1)}
		p.placeParts(s, grid.Rect{Y: p.Area.H, W: s.W, H: s.H - p.Area.H})
		return p, true
	}
	width := s.ringWidth()
	p.Area = grid.Rect{W: width, H: min(s.H, width/2, maxRingHeight)}
	p.placeParts(s, grid.Rect{X: width + 1, W: s.W - width - 1, H: s.H})
	return p, true
}

// ringWidth returns the width of a ring beside the logs. A ring of few nodes leaves room for their numbers.
func (s Spec) ringWidth() int {
	const usualPercent, narrowPercent, leastForWords = 43, 35, 34
	width := min(max(percent(s.W, usualPercent), minRingWidth), maxRingWidth)
	const airyWidth, mostAiryRing = 96, 50
	narrow := min(width, max(percent(s.W, narrowPercent), leastForWords))
	switch {
	case s.Nodes > SteadyNodes:
		return width
	case s.Level != WithNumbers && s.W >= airyWidth:
		return max(narrow, min(width, mostAiryRing))
	}
	return narrow
}

func (p *Plan) placeParts(s Spec, side grid.Rect) {
	if !p.placeAtCorners(s) {
		p.placeBoxes(s)
	}
	p.divideSide(s, side)
}

// isStacked reports whether the logs stand below the ring, as on a phone.
func (s Spec) isStacked() bool {
	const roomy, besideNodes = 72, 5
	return s.W < minBesideWidth || s.W < roomy && s.H >= minHeight+Seated(s.Nodes)+besideNodes
}

// Rows of the side. Those that begin with "for" are the spare rows from which a part exists.
const indexAndTitle, forQuorum, forCommit, forAir, fewestLogs = 2, 2, 5, 11, 2

// take cuts some rows from the top of the list.
func (p *Plan) take(rows int) grid.Rect {
	part := p.List
	part.H, p.List.Y, p.List.H = rows, p.List.Y+rows, p.List.H-rows
	return part
}

// divideSide places the parts beside or below the ring. Only the level without numbers has blank rows.
func (p *Plan) divideSide(s Spec, side grid.Rect) {
	const forSharedRow = 66 // columns for the quorum and the commit index together
	p.List = side
	air := 0
	if s.Level != WithNumbers && s.Nodes <= SteadyNodes && side.H >= max(s.Nodes, 3)+forAir {
		air = 1
	}
	p.take(air)
	if side.H >= indexAndTitle+min(s.Nodes, fewestLogs) {
		p.Logs = p.take(min(1+s.Nodes, side.H-1))
	}
	if s.HasProgress && s.hasNumbersBelow(side.W, p.List.H-p.Logs.H) {
		p.Numbers = p.take(p.Logs.H)
	}
	p.take(air)
	spare := p.List.H - 1
	if spare >= forCommit && side.W < forSharedRow && !s.HasProgress {
		p.Commit = p.take(1)
	}
	if spare > forQuorum || spare == forQuorum && p.Numbers.Empty() {
		p.Quorum = p.take(1)
	}
}

// hasNumbersBelow reports whether the numbers stand below logs of that width, if this leaves so many rows for the rest.
func (s Spec) hasNumbersBelow(width, rowsLeft int) bool {
	const (
		tightWidth, roomyWidth = 77, 93 // all numbers fit beside two entries, and beside four
		shortList, usualList   = 3, 6
	)
	switch {
	case width >= roomyWidth:
		return false
	case width >= tightWidth, s.Level != WithNumbers:
		return rowsLeft >= usualList
	}
	return rowsLeft >= shortList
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
