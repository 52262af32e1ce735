package ringlayout

import (
	"slices"

	"raftviz/ui/grid"
)

// This file places more than three nodes in two rows. The band between the rows has the lanes of one node, the hub. They share
// their lines as the branches of a tree do, so none crosses another. Each has its label if that has room, and else all share one:
//
//	└ n1 ┘ └ n2 ┘ └ n3 ┘     └ n1 ┘ └ n2 ┘ └ n3 ┘
//	  ▲      │      ▲          ▲      │      ▲
//	label    │    label        ╰──────┼──────╯
//	  ╰──┬───┴───┬──╯               label
//	   label   label              ╭───┴───╮
//	     ▼       ▼                ▼       ▼
//	  ┌ n5 ┐  ┌ n4 ┐           ┌ n5 ┐  ┌ n4 ┐
//
// A wall takes the middle row, so each row of boxes then has its own level line.

// Heights of the band.
const (
	// flatBand has the heads in the level lines. usualBand has a label for each node, unless it has a wall. highBand has both.
	flatBand, usualBand, highBand = 3, 5, 7
)

// labelledPitch is the least distance of two boxes at which each has its own label.
const labelledPitch = len("MsgHeartbeatResp ")

// rowsSize is a height of the boxes and the band, for boxes of at least that width. tags is 1 if they have a row for tags.
type rowsSize struct{ w, h, band, tags int }

func (s rowsSize) height() int { return 2*(s.tags+s.h) + s.band }

// rowsSizes has the highest size first. The last one fits in each ring.
var rowsSizes = []rowsSize{
	{w: leastCard, h: Card, band: highBand, tags: 1},
	{w: leastCard, h: Card, band: usualBand, tags: 1},
	{w: WordedBox, h: ClosedBox, band: highBand, tags: 1},
	{w: WordedBox, h: ClosedBox, band: usualBand, tags: 1},
	{w: WordedBox, h: ClosedBox, band: usualBand},
	{h: LowBox, band: highBand, tags: 1},
	{h: LowBox, band: usualBand, tags: 1},
	{h: LowBox, band: usualBand},
	{h: LowBox, band: flatBand},
}

// newRows returns two rows of boxes in at most w by h cells. The lower row has the fewer ones.
func newRows(nodes, w, h int) Ring {
	const widestPitch, leastBox = 30, len("| *n1 |")
	upper := (nodes + 1) / 2
	pitch := min((w-1)/upper, widestPitch)
	boxW := pitch - 1
	switch {
	case boxW < leastBox: // the boxes touch each other
		pitch, boxW = w/upper, w/upper
	case boxW >= usualBox+2:
		boxW = min(boxW-2, wideCard)
	}
	size := rowsSizes[slices.IndexFunc(rowsSizes, func(s rowsSize) bool { return boxW >= s.w && h >= s.height() })]
	r := Ring{Area: grid.Rect{W: min(w, upper*pitch+1), H: size.height()}, Tags: make([]Slot, nodes)}
	for i := range nodes {
		count, column, y, tagY := upper, i, size.tags, 0
		if i >= upper {
			count, column, y, tagY = nodes-upper, nodes-1-i, r.Area.H-size.tags-size.h, r.Area.H-1
		}
		first := (r.Area.W - (count-1)*pitch - boxW) / 2
		box := grid.Rect{X: first + column*pitch, Y: y, W: boxW, H: size.h}
		r.Boxes = append(r.Boxes, box)
		if size.tags > 0 && boxW >= WordedBox {
			r.Tags[i] = newSlot(box.X, box.Right(), tagY, middleOf(box))
		}
	}
	return r
}

func middleOf(box grid.Rect) int { return box.X + box.W/2 }

// band returns the rows between the boxes.
func (r Ring) band() (first, count int) {
	first = r.Boxes[0].Bottom()
	return first, r.Boxes[len(r.Boxes)-1].Y - first
}

func (r Ring) middleRow() int {
	first, count := r.band()
	return first + count/2
}

// branch returns the cell in the frame of a box from which its lane leaves, and the rows of its label and of its level line.
func (r Ring) branch(i int) (start spot, labelY, lineY int) {
	box := r.Boxes[i]
	start, inwards := spot{middleOf(box), box.Bottom() - 1}, 1
	if box.Y > r.middleRow() {
		start.y, inwards = box.Y, -1
	}
	if r.hasOwnLabels() && r.sides == nil {
		return start, start.y + 2*inwards, r.middleRow()
	}
	return start, start.y + 2*inwards, r.middleRow() - inwards
}

func (r Ring) pitch() int { return r.Boxes[1].X - r.Boxes[0].X }

// hasOwnLabels reports whether each lane has a label of its own.
func (r Ring) hasOwnLabels() bool {
	_, rows := r.band()
	return r.pitch() >= labelledPitch && (rows >= highBand || rows >= usualBand && r.sides == nil)
}

// layRowsLane returns the lane between the hub and a peer. Within a side, it leads around the other sides.
func (r Ring) layRowsLane(hub, peer int, leadsToHub bool) Lane {
	start, _, ownY := r.branch(hub)
	end, labelY, peerY := r.branch(peer)
	// via returns a lane that changes to a row in one column, and to the peer's row in another one.
	via := func(first, y, second int) Lane {
		return follow([]spot{start, {start.x, ownY}, {first, ownY}, {first, y}, {second, y}, {second, peerY}, {end.x, peerY}, end}, leadsToHub)
	}
	l, anchor := via(start.x, ownY, start.x), (start.x+end.x)/2
	if ownY != peerY {
		anchor = r.findCrossing(hub)
		l = via(anchor, peerY, anchor)
	}
	if r.sides != nil && r.sides[hub] == r.sides[peer] && r.meetsWall(l) {
		anchor = r.findCrossing(peer)
		l = via(anchor, peerY, anchor)
		if ownY == peerY {
			l = via(r.findCrossing(hub), 2*r.middleRow()-ownY, anchor)
		}
	}
	l.Label = newSlot(1, r.Area.W-1, r.middleRow(), anchor)
	if r.hasOwnLabels() {
		first := end.x - (r.pitch()-1)/2
		l.Label = newSlot(max(first, 1), min(first+r.pitch()-1, r.Area.W-1), labelY, end.x)
	}
	return l
}

// findCrossing returns the column in which the lanes of a hub lead to the other row. That is the nearest one in which both rows
// belong to its side, or else its own.
func (r Ring) findCrossing(hub int) int {
	own := middleOf(r.Boxes[hub])
	for distance := 0; r.sides != nil && distance < r.Area.W; distance++ {
		for _, x := range [...]int{own - distance, own + distance} {
			if x > 0 && x < r.Area.W-1 && r.isOfSide(x-2, r.sides[hub]) && r.isOfSide(x+1, r.sides[hub]) {
				return x
			}
		}
	}
	return own
}

func (r Ring) isOfSide(x, side int) bool {
	upper, lower := r.sidesAt(x)
	return upper == side && lower == side
}

// sidesAt returns the sides above and below the middle row. The column of a wall counts to the side at its left.
func (r Ring) sidesAt(x int) (upper, lower int) {
	count := (len(r.Boxes) + 1) / 2
	i, k := 0, len(r.Boxes)-1
	for i+1 < count && x > (r.Boxes[i].Right()+r.Boxes[i+1].X-1)/2 {
		i++
	}
	for k > count && x > (r.Boxes[k].Right()+r.Boxes[k-1].X-1)/2 {
		k--
	}
	return r.sides[i], r.sides[k]
}

// rowsWall returns the cells between the boxes of different sides.
func (r Ring) rowsWall() (wall []spot) {
	y := r.middleRow()
	for x := range r.Area.W {
		upper, lower := r.sidesAt(x)
		nextUpper, nextLower := r.sidesAt(x + 1)
		if upper != lower {
			wall = append(wall, spot{x, y})
		}
		if upper != nextUpper {
			wall = appendColumn(wall, x, 0, y)
		}
		if lower != nextLower {
			wall = appendColumn(wall, x, y, r.Area.H-1)
		}
	}
	return wall
}
