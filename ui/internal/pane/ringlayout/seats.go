package ringlayout

import (
	"cmp"
	"math"
	"slices"

	"raftviz/ui/grid"
)

// This file gives each node its seat and its box in a ring with rays.

// seat is the place of a box, in percent of the room that the ring has beside and above one box.
type seat struct{ x, y int }

// SteadyNodes is the most nodes that stand at the corners of a shape, and keep their order in a join.
const SteadyNodes = 5

// Seated returns the number of nodes for which a layout keeps room, so that a join does not resize the ring.
func Seated(nodes int) int { return max(nodes, SteadyNodes) }

// seats has the seats of a ring with rays, clockwise. Five nodes have rays only in a low or narrow ring.
var seats = [][]seat{
	5: {{50, 0}, {100, 38}, {87, 100}, {13, 100}, {0, 38}},
	6: {{50, 0}, {100, 24}, {100, 76}, {50, 100}, {0, 76}, {0, 24}},
	7: {{50, 0}, {94, 22}, {100, 62}, {77, 100}, {23, 100}, {0, 62}, {6, 22}},
	8: {{50, 0}, {90, 19}, {100, 50}, {90, 81}, {50, 100}, {10, 81}, {0, 50}, {10, 19}},
	9: {{50, 0}, {90, 19}, {100, 46}, {96, 74}, {74, 100}, {26, 100}, {4, 74}, {0, 46}, {10, 19}},
}

// chooseSeats returns a seat for each node. More than SteadyNodes spread evenly.
func (s Spec) chooseSeats() (taken []seat) {
	if s.Nodes > SteadyNodes {
		return seats[s.Nodes]
	}
	for _, at := range s.chooseCorners() {
		taken = append(taken, seats[SteadyNodes][at])
	}
	return taken
}

// boxSize is a size of the boxes, for at most so many nodes in a ring of at least that size.
type boxSize struct{ w, h, nodes, ringW, ringH int }

// boxSizes has the largest size first. The last one fits in each ring.
var boxSizes = []boxSize{
	{w: 13, h: 3, nodes: 7, ringW: 60, ringH: 17},
	{w: 11, h: 3, nodes: 5, ringW: 34, ringH: 9},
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
		if !hasRoom {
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
