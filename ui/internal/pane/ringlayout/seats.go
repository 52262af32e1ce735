package ringlayout

import (
	"cmp"
	"math"
	"slices"

	"raftviz/ui/grid"
)

// This file gives each node its seat in the ring, and its box.

// seat is the place of a box, in percent of the room that the ring has beside and above one box.
type seat struct{ x, y int }

// SteadyNodes is the most nodes among which a join moves no other node.
const SteadyNodes = 5

// Seated returns the number of nodes for which a layout keeps room, so that a join does not resize the ring.
func Seated(nodes int) int { return max(nodes, SteadyNodes) }

// seats has the seats of a cluster that starts with so many nodes, clockwise. The free seats follow them.
var seats = [][]seat{
	1: {{50, 0}, {100, 100}, {0, 100}, {0, 38}, {100, 38}},
	2: {{0, 38}, {100, 38}, {50, 0}, {87, 100}, {13, 100}},
	3: {{50, 0}, {100, 100}, {0, 100}, {0, 38}, {100, 38}},
	4: {{50, 0}, {100, 38}, {87, 100}, {13, 100}, {0, 38}},
	5: {{50, 0}, {100, 38}, {87, 100}, {13, 100}, {0, 38}},
	6: {{50, 0}, {100, 24}, {100, 76}, {50, 100}, {0, 76}, {0, 24}},
	7: {{50, 0}, {94, 22}, {100, 62}, {77, 100}, {23, 100}, {0, 62}, {6, 22}},
	8: {{50, 0}, {90, 19}, {100, 50}, {90, 81}, {50, 100}, {10, 81}, {0, 50}, {10, 19}},
	9: {{50, 0}, {90, 19}, {100, 46}, {96, 74}, {74, 100}, {26, 100}, {4, 74}, {0, 46}, {10, 19}},
}

// chooseSeats returns a seat for each node. More than SteadyNodes spread evenly.
func (s Spec) chooseSeats() []seat {
	if s.Nodes > SteadyNodes || s.Founders < 1 || s.Founders > SteadyNodes {
		return seats[s.Nodes][:s.Nodes]
	}
	return seats[s.Founders][:s.Nodes]
}

// boxSize is a size of the boxes, for at most so many nodes in a ring of at least that size.
// Some sizes are only for the levels with and without numbers.
type boxSize struct {
	w, h, nodes, ringW, ringH int
	needsLevels               bool
}

// boxSizes has the largest size first. The last one fits in each ring.
var boxSizes = []boxSize{
	{w: 17, h: 3, nodes: 3, ringW: 60},
	{w: 17, h: 3, nodes: 5, ringW: 66, ringH: 14},
	{w: 17, h: 3, nodes: 3, ringW: 52, needsLevels: true},
	{w: 13, h: 3, nodes: 5, ringW: 46, ringH: 11},
	{w: 13, h: 3, nodes: 5, ringW: 42, ringH: 11, needsLevels: true},
	{w: 13, h: 3, nodes: 7, ringW: 60, ringH: 17},
	{w: 13, h: 3, nodes: 3, ringW: 34},
	{w: 11, h: 3, nodes: 5, ringW: 34, ringH: 10, needsLevels: true},
	{w: 10, h: 3, nodes: 5, ringW: 34, ringH: 10},
	{w: 9, h: 3, nodes: 3},
	{w: 9, h: 3, nodes: 5, ringW: 33, ringH: 10},
	{w: 9, h: 3, nodes: 7, ringW: 44, ringH: 14},
	{w: 9, h: 3, nodes: 9, ringW: 50, ringH: 21},
	{w: 8, h: 1, nodes: 9},
}

// placeBoxes puts a box on each seat. A smaller box lies within a larger one of the same seat.
func (r *Ring) placeBoxes(s Spec) {
	const narrow = 36
	taken, margin := s.chooseSeats(), 1
	if r.Area.W < narrow {
		margin = 0
	}
	for _, size := range boxSizes {
		hasRoom := len(taken) <= size.nodes && r.Area.W >= size.ringW && r.Area.H >= size.ringH
		if !hasRoom || size.needsLevels && !s.hasLevels() {
			continue
		}
		for _, at := range taken {
			x, y := margin+percent(r.Area.W-2*margin-size.w, at.x), percent(r.Area.H-size.h, at.y)
			r.Boxes = append(r.Boxes, grid.Rect{X: x, Y: y, W: size.w, H: size.h})
		}
		return
	}
}

func percent(whole, share int) int { return (whole*share + 50) / 100 }

// sortClockwise returns the indexes of the boxes in their order around the middle of the ring.
func (r Ring) sortClockwise() []int {
	angles, order := make([]float64, len(r.Boxes)), make([]int, len(r.Boxes))
	for i, box := range r.Boxes {
		x, y := 2*box.X+box.W-r.Area.W, 2*box.Y+box.H-r.Area.H
		angles[i], order[i] = math.Atan2(float64(y), float64(x)), i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(angles[a], angles[b]) })
	return order
}
