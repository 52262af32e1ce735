package ringlayout

import (
	"slices"

	"raftviz/ui/grid"
)

// Room hands out the free cells of a picture, so that no label covers a box or another label.
type Room struct {
	area grid.Rect
	// taken begins with so many boxes.
	taken []grid.Rect
	boxes int
}

// NewRoom returns the room beside the boxes of a ring.
func NewRoom(r Ring) *Room {
	const usualLabels = 64
	return &Room{area: r.Area, taken: append(make([]grid.Rect, 0, usualLabels), r.Boxes...), boxes: len(r.Boxes)}
}

// IsFree reports whether a rectangle is inside the picture, and has no cell that is taken.
func (r *Room) IsFree(place grid.Rect) bool {
	overlaps := func(other grid.Rect) bool { return !other.Intersect(place).Empty() }
	return r.area.Intersect(place) == place && !slices.ContainsFunc(r.taken, overlaps)
}

// Take takes a rectangle if it is free, and reports whether it was.
func (r *Room) Take(place grid.Rect) bool {
	isFree := r.IsFree(place)
	if isFree {
		r.taken = append(r.taken, place)
	}
	return isFree
}

// Label describes the place that a label needs.
type Label struct {
	Width int
	// The label lies on Path, at most Reach pixels from pixel At.
	Path      Path
	At, Reach int
	// Avoids reports whether a free place is still unfit. It may be nil.
	Avoids func(grid.Rect) bool
}

// TakeOnPath takes a place for a label. If possible, it touches no other label, because the two would look like one from
// far. ok is false if no place is free.
func (r *Room) TakeOnPath(l Label) (place grid.Rect, ok bool) {
	if isSign := l.Width == 1; !isSign {
		if place, ok = r.findOnPath(l, r.standsApart); ok {
			return place, r.Take(place)
		}
	}
	place, ok = r.findOnPath(l, r.keepsBlanks)
	return place, ok && r.Take(place)
}

// findOnPath returns the nearest place that fits. It covers a cell of the path, as centred on it as possible.
func (r *Room) findOnPath(l Label, fits func(grid.Rect) bool) (place grid.Rect, ok bool) {
	for distance := range l.Reach + 1 {
		for _, at := range [...]int{l.At - distance, l.At + distance} {
			if at < 0 || at >= len(l.Path) || !r.IsFree(l.Path[at].Cell()) {
				continue
			}
			if place, ok = l.findOnCell(l.Path[at].Cell(), fits); ok {
				return place, true
			}
		}
	}
	return grid.Rect{}, false
}

func (l Label) findOnCell(cell grid.Rect, fits func(grid.Rect) bool) (place grid.Rect, ok bool) {
	for shift := range (l.Width + 1) / 2 {
		for _, x := range [...]int{cell.X - l.Width/2 + shift, cell.X - l.Width/2 - shift} {
			place = grid.Rect{X: x, Y: cell.Y, W: l.Width, H: 1}
			if fits(place) && (l.Avoids == nil || !l.Avoids(place)) {
				return place, true
			}
		}
	}
	return grid.Rect{}, false
}

// keepsBlanks reports whether a place is free. A label of several cells also needs a blank at each side.
func (r *Room) keepsBlanks(place grid.Rect) bool {
	margin := min(place.W-1, 1)
	padded := r.area.Intersect(grid.Rect{X: place.X - margin, Y: place.Y, W: place.W + 2*margin, H: 1})
	return r.IsFree(padded) && r.IsFree(place)
}

// standsApart is keepsBlanks for a place that has no label right above or below it.
func (r *Room) standsApart(place grid.Rect) bool {
	around := grid.Rect{X: place.X, Y: place.Y - 1, W: place.W, H: 3}
	touches := func(label grid.Rect) bool { return label.W > 1 && !label.Intersect(around).Empty() }
	return r.keepsBlanks(place) && !slices.ContainsFunc(r.taken[r.boxes:], touches)
}

// WidestIn returns the longest run of free cells in a row. Of equal runs, it returns the leftmost one.
func (r *Room) WidestIn(y int) (widest grid.Rect) {
	run := grid.Rect{Y: y, H: 1}
	for x := range r.area.W {
		if !r.IsFree(grid.Rect{X: x, Y: y, W: 1, H: 1}) {
			run.X, run.W = x+1, 0
			continue
		}
		if run.W++; run.W > widest.W {
			widest = run
		}
	}
	return widest
}
