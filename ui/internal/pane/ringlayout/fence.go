package ringlayout

import (
	"slices"

	"raftviz/ui/grid"
)

// This file finds the wall of a partition, for up to five nodes in a triangle, a square or a pentagon.

// fenceGaps are the columns and rows between a box and its wall, the best first.
var fenceGaps = [...]spot{{3, 1}, {1, 1}, {3, 0}, {1, 0}, {0, 0}}

// fence returns a wall around each side but the largest. ok is false if each such wall meets a box or a lane that works.
func (r Ring) fence(sides []int) (wall []Cell, ok bool) {
	var sizes [SteadyNodes]int
	for _, side := range sides {
		if side >= 0 {
			sizes[side]++
		}
	}
	largest := slices.Index(sizes[:], slices.Max(sizes[:]))
	for _, gap := range fenceGaps {
		levels := make([]int8, r.Area.W*r.Area.H)
		for i, side := range sides {
			for k, other := range sides {
				if side == other && side >= 0 && side != largest {
					r.claim(levels, int8(side+1), r.surround(i, gap), r.surround(k, gap))
				}
			}
		}
		if wall := r.outline(levels); r.divides(wall, sides) {
			return wall, true
		}
	}
	return nil, false
}

// surround returns a box with a gap around it, and with all cells between it and the nearest edges of the ring.
func (r Ring) surround(i int, gap spot) grid.Rect {
	box := r.Boxes[i]
	from, to := spot{box.X - gap.x, box.Y - gap.y}, spot{box.Right() + gap.x, box.Bottom() + gap.y}
	isTop := r.shape != square && box.Y == r.topY
	isAboveAll := isTop && !slices.ContainsFunc(r.Boxes, func(other grid.Rect) bool { return other != box && other.Y <= to.y })
	if isAboveAll || !isTop && box.X < r.Area.W/2 {
		from.x = 0
	}
	if isAboveAll || !isTop && box.X > r.Area.W/2 {
		to.x = r.Area.W
	}
	if box.Y == r.topY {
		from.y = 0
	}
	if box.Y == r.baseY {
		to.y = r.Area.H
	}
	return grid.Rect{X: from.x, Y: from.y, W: to.x - from.x, H: to.y - from.y}
}

// claim gives a level to two places, and to the cells that join them: first along the rows of the upper one, and then down.
func (r Ring) claim(levels []int8, level int8, upper, lower grid.Rect) {
	if upper.Y > lower.Y {
		return
	}
	x := min(upper.X, lower.X)
	across := grid.Rect{X: x, Y: upper.Y, W: max(upper.Right(), lower.Right()) - x, H: upper.H}
	down := grid.Rect{X: lower.X, Y: upper.Y, W: lower.W, H: lower.Bottom() - upper.Y}
	for _, part := range [...]grid.Rect{across.Intersect(r.Area), down.Intersect(r.Area)} {
		for y := part.Y; y < part.Bottom(); y++ {
			for x := part.X; x < part.Right(); x++ {
				levels[y*r.Area.W+x] = level
			}
		}
	}
}

// divides reports whether a wall meets no box, and just the lanes between different sides.
func (r Ring) divides(wall []Cell, sides []int) bool {
	isWall := make([]bool, r.Area.W*r.Area.H)
	for _, c := range wall {
		if r.boxAt(c.X, c.Y) >= 0 {
			return false
		}
		isWall[c.Y*r.Area.W+c.X] = true
	}
	meetsWall := func(c Cell) bool { return isWall[c.Y*r.Area.W+c.X] }
	for from, side := range sides {
		for to, other := range sides {
			isLink := from != to && side >= 0 && other >= 0
			if isLink && slices.ContainsFunc(r.layLane(from, to), meetsWall) == (side == other) {
				return false
			}
		}
	}
	return true
}

// outline returns a double line through the cells that touch one of a higher level. levels has the cells row by row.
func (r Ring) outline(levels []int8) (wall []Cell) {
	levelAt := func(x, y int) int8 { return levels[min(max(y, 0), r.Area.H-1)*r.Area.W+min(max(x, 0), r.Area.W-1)] }
	for y := range r.Area.H {
		for x := range r.Area.W {
			own, sides := levelAt(x, y), 0
			for i, to := range neighbours {
				// The line goes on to a neighbour if a higher level lies beside the two cells.
				beside := max(levelAt(x+to.y, y+to.x), levelAt(x-to.y, y-to.x), levelAt(x+to.x+to.y, y+to.y+to.x), levelAt(x+to.x-to.y, y+to.y-to.x))
				if beside > max(own, levelAt(x+to.x, y+to.y)) {
					sides |= 1 << i
				}
			}
			if sides != 0 {
				wall = append(wall, Cell{x, y, wallSigns[sides]})
			}
		}
	}
	return wall
}
