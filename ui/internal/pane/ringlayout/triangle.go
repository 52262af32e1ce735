package ringlayout

import (
	"slices"

	"raftviz/ui/grid"
)

// This file places up to three nodes. Two stand at the left, so that each lane has a long level part for its label:
//
//	┌ n1 ┐── label ───╮
//	└────┘◀─ label ─╮ ▼
//	 ▲ label       ┌ n2 ┐
//	 ▼ label       └────┘
//	┌ n3 ┐◀─ label ─╯ ▲
//	└────┘── label ───╯

// Corners is the most nodes of a triangle.
const Corners = 3

// The indexes of the boxes. Tip is the one at the right.
const upperLeft, Tip, lowerLeft = 0, 1, 2

// boxSize is a size of the boxes in a ring of at least ringW by ringH cells.
type boxSize struct{ w, h, ringW, ringH int }

// triangleBoxes has the largest size first. The last one fits in each ring.
var triangleBoxes = []boxSize{
	{w: wideCard, h: Card, ringW: 48, ringH: 13},
	{w: leastCard, h: Card, ringW: 42, ringH: 13},
	{w: leastCard, h: ClosedBox, ringW: 46, ringH: 11},
	{w: usualBox, h: ClosedBox, ringW: narrowRing, ringH: 11},
	{w: usualBox, h: LowBox, ringW: narrowRing},
	{w: WordedBox, h: LowBox},
}

// newTriangle returns a triangle in at most w by h cells.
func newTriangle(nodes, w, h int) Ring {
	const widest, roomy = 62, 52
	size := triangleBoxes[slices.IndexFunc(triangleBoxes, func(s boxSize) bool { return w >= s.ringW && h >= s.ringH })]
	w, h = min(w, widest), min(h, 3*size.h)
	if isEven := (h-size.h)%2 == 0; !isEven && size.h == Card { // the tip then stands in the very middle
		h--
	}
	margin := 1
	if w >= roomy {
		margin = 2
	}
	r := Ring{Area: grid.Rect{W: w, H: h}}
	for _, at := range [...]spot{upperLeft: {margin, 0}, Tip: {w - margin - size.w, (h - size.h + 1) / 2}, lowerLeft: {margin, h - size.h}} {
		r.Boxes = append(r.Boxes, grid.Rect{X: at.x, Y: at.y, W: size.w, H: size.h})
	}
	r.Tags = r.placeTriangleTags()[:nodes]
	r.Boxes = r.Boxes[:nodes]
	return r
}

// placeTriangleTags puts the tags beyond the outer lanes, and that of the tip above it.
func (r Ring) placeTriangleTags() []Slot {
	tags, start := make([]Slot, Corners), r.wallColumn()+2
	outer, inner := r.laneRows(upperLeft)
	if outer > 0 {
		tags[upperLeft] = newSlot(start, r.Area.W-1, 0, start)
	}
	if y := r.Boxes[Tip].Y - 1; y > inner {
		_, bend := r.bendColumns()
		tags[Tip] = newSlot(start, bend-1, y, bend)
	}
	if outer, _ := r.laneRows(lowerLeft); outer < r.Area.H-1 {
		tags[lowerLeft] = newSlot(start, r.Area.W-1, r.Area.H-1, start)
	}
	return tags
}

// laneRows returns the rows of the two lanes between a left box and the tip. The inner one leads to the left box.
func (r Ring) laneRows(left int) (outer, inner int) {
	h, end := r.Boxes[Tip].H, r.Boxes[Tip]
	depth := min(h-2, end.Y-2) // a head, and the tag of the tip, stand between the inner lane and the tip
	if h == LowBox {
		depth = min(h-1, end.Y-1)
	}
	if left == upperLeft {
		return depth - 1, depth
	}
	inner = max(r.Area.H-1-depth, end.Bottom())
	return inner + 1, inner
}

// bendColumns returns the columns in which the lanes meet the tip.
func (r Ring) bendColumns() (outer, inner int) {
	end := r.Boxes[Tip]
	if end.W >= wideCard {
		return end.Right() - 3, end.Right() - 6
	}
	return end.Right() - 2, end.Right() - 4
}

// wallColumn returns the column of a wall between the left boxes and the tip. It leaves one cell for a head.
func (r Ring) wallColumn() int { return r.Boxes[upperLeft].Right() + 1 }

// wallRow returns the row of a wall between the left boxes.
func (r Ring) wallRow() int { return r.Area.H / 2 }

func (r Ring) layTriangleLane(from, to int) Lane {
	if from != Tip && to != Tip {
		return r.layUpright(from == lowerLeft)
	}
	left, isFromTip := from, from == Tip
	y, innerY := r.laneRows(from + to - Tip)
	x, innerX := r.bendColumns()
	if isFromTip {
		left, x, y = to, innerX, innerY
	}
	end := spot{x, r.Boxes[Tip].Y}
	if left == lowerLeft {
		end.y = r.Boxes[Tip].Bottom() - 1
	}
	l := follow([]spot{{r.Boxes[left].Right() - 1, y}, {x, y}, end}, isFromTip)
	l.Label = newSlot(r.wallColumn(), x+1, y, (r.wallColumn()+innerX)/2)
	l.Break = slices.IndexFunc(l.Cells, func(c Cell) bool { return c.X == r.wallColumn() })
	return l
}

// layUpright returns a lane between the left boxes. Both directions share one line, and each has its label beside its head.
func (r Ring) layUpright(leadsUp bool) Lane {
	upper, x := r.Boxes[upperLeft], r.Boxes[upperLeft].X+1
	if upper.W >= wideCard {
		x += 2
	}
	l := follow([]spot{{x, upper.Bottom() - 1}, {x, r.Boxes[lowerLeft].Y}}, leadsUp)
	l.Label = newSlot(x+2, r.Boxes[Tip].X-1, l.Cells[len(l.Cells)-1].Y, x)
	l.Break = slices.IndexFunc(l.Cells, func(c Cell) bool { return c.Y == r.wallRow() })
	return l
}

// triangleWall returns the cells between the boxes of different sides.
func (r Ring) triangleWall() (wall []spot) {
	x, y := r.wallColumn(), r.wallRow()
	lower := r.sides[upperLeft]
	if len(r.sides) == Corners {
		lower = r.sides[lowerLeft]
	}
	if r.sides[upperLeft] != r.sides[Tip] {
		wall = appendColumn(wall, x, 0, y)
	}
	if lower != r.sides[Tip] {
		wall = appendColumn(wall, x, y, r.Area.H-1)
	}
	for i := 0; i <= x && lower != r.sides[upperLeft]; i++ {
		wall = append(wall, spot{i, y})
	}
	return wall
}
