// Package ringlayout computes the geometry of the ring: where the boxes of the nodes stand, which way each link takes between
// them, and where a label has room. It knows only numbers, and draws nothing.
//
// Boxes and labels are measured in cells. Links are measured in pixels, of which a cell has two, one above the other. So a
// pixel is about as wide as it is high.
package ringlayout

import "raftviz/ui/grid"

// ViewName is the name by which a user asks for the cluster view with the nodes in a ring.
const ViewName = "ring"

// Spec has everything on which the places of the boxes depend.
type Spec struct {
	// W and H are the size of the picture in cells.
	W, H int
	// Nodes is the number of nodes. Founders is the number of those with which the cluster began.
	Nodes, Founders int
	// AllowsFlat is set if a box may have only one row between its borders.
	AllowsFlat bool
}

// Ring has the boxes of the nodes. The first one is at the top, and the other founders follow clockwise.
type Ring struct {
	// Area is the whole picture.
	Area  grid.Rect
	Boxes []grid.Rect
}

// size is a size of the boxes. gap is the least distance between two such boxes, in columns.
type size struct{ w, h, gap int }

// sizes has the sizes of the boxes, the largest first. A larger box needs a larger gap, so that links keep their room.
var sizes = []size{
	{36, 7, 24}, {30, 7, 20}, {26, 7, 18}, {28, 5, 14}, {24, 5, 10}, {22, 5, 6}, {20, 5, 5},
	{24, 4, 10}, {22, 4, 6}, {20, 4, 5}, {18, 4, 4},
	{22, flatHeight, 6}, {18, flatHeight, 3},
}

const flatHeight = 3

// columnsPerRow is the number of columns that give a label as much room as one row does.
const columnsPerRow = 3

// minRowGap is the least number of rows between two boxes above one another.
const minRowGap = 2

// seat is the place of a box, in percent of the room that the picture has beside and above one box.
type seat struct{ x, y int }

// seats has the seats for each number of nodes.
var seats = [][]seat{
	1: {{50, 50}},
	2: {{0, 50}, {100, 50}},
	3: {{50, 0}, {100, 100}, {0, 100}},
	4: {{0, 0}, {100, 0}, {100, 100}, {0, 100}},
	5: {{50, 0}, {100, 42}, {90, 100}, {10, 100}, {0, 42}},
	6: {{50, 0}, {100, 18}, {100, 82}, {50, 100}, {0, 82}, {0, 18}},
	7: {{50, 0}, {100, 15}, {100, 58}, {80, 100}, {20, 100}, {0, 58}, {0, 15}},
	8: {{50, 0}, {96, 11}, {100, 50}, {96, 89}, {50, 100}, {4, 89}, {0, 50}, {4, 11}},
	9: {{50, 0}, {100, 7}, {100, 38}, {100, 69}, {78, 100}, {22, 100}, {0, 69}, {0, 38}, {0, 7}},
}

// grownTriangle has the seats of a cluster that began with three nodes. Two more can join, and no node moves.
var grownTriangle = []seat{{50, 0}, {100, 100}, {0, 100}, {0, 42}, {100, 42}}

// Fit returns the ring with the largest boxes that fit. ok is false if none do.
func Fit(s Spec) (r Ring, ok bool) {
	if s.Nodes < 1 || s.Nodes >= len(seats) {
		return Ring{}, false
	}
	taken := seats[s.Nodes]
	if s.Founders == 3 && s.Nodes > s.Founders && s.Nodes <= len(grownTriangle) {
		taken = grownTriangle[:s.Nodes]
	}
	r = Ring{Area: grid.Rect{W: s.W, H: s.H}, Boxes: make([]grid.Rect, s.Nodes)}
	for _, box := range sizes {
		if box.w > s.W || box.h > s.H || box.h == flatHeight && !s.AllowsFlat {
			continue
		}
		for i, at := range taken {
			r.Boxes[i] = grid.Rect{X: percent(s.W-box.w, at.x), Y: percent(s.H-box.h, at.y), W: box.w, H: box.h}
			if isUpperSeat := at.y < 50; isUpperSeat { // in a low picture, it moves up beside the top box
				r.Boxes[i].Y = max(min(r.Boxes[i].Y, s.H-2*box.h-minRowGap), 0)
			}
		}
		if r.keepsGap(box.gap) && r.hasInnerRoom(s.AllowsFlat) {
			return r, true
		}
	}
	return Ring{}, false
}

func percent(whole, share int) int { return (whole*share + 50) / 100 }

// keepsGap reports whether all boxes are at least gap columns apart.
func (r Ring) keepsGap(gap int) bool {
	for i, a := range r.Boxes {
		for _, b := range r.Boxes[:i] {
			columns := max(a.X-b.Right(), b.X-a.Right(), 0)
			rows := max(a.Y-b.Bottom(), b.Y-a.Bottom(), 0)
			if columns+columnsPerRow*rows < gap {
				return false
			}
		}
	}
	return true
}

// hasInnerRoom reports whether the middle of the picture, where the links cross, has at least as many rows as a box. Before
// the boxes become flat, it gives up one row.
func (r Ring) hasInnerRoom(allowsFlat bool) bool {
	const flatRing = 2 // so many nodes stand in one row
	box := r.Boxes[0].H
	inner := box
	if allowsFlat && box == flatHeight+1 {
		inner = flatHeight
	}
	return len(r.Boxes) <= flatRing || r.Area.H >= 2*box+inner
}
