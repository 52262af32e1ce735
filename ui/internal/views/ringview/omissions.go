package ringview

import (
	"slices"

	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file says in the ring what it leaves out, so that nobody concludes anything from a missing line.

// remark is a text that belongs to no node and no lane. It needs a margin of free columns on both sides.
type remark struct {
	rows   []string
	margin int
}

// explainOmissions writes the remark, if the tags have left room for it.
func (p *picture) explainOmissions() {
	if r, place, ok := p.placeRemark(); ok {
		for i, row := range r.rows {
			p.put(grid.Rect{X: place.X, Y: place.Y + i, W: place.W, H: 1}, paint.Faint, row)
		}
	}
}

// placeRemark returns the first form of the remark that has room.
func (p *picture) placeRemark() (r remark, place grid.Rect, ok bool) {
	for _, r = range p.formsOfRemark() {
		if place, ok = p.findPlaceApart(r); ok {
			break
		}
	}
	return r, place, ok
}

func (p *picture) formsOfRemark() []remark {
	// A narrow text fits between two boxes of the smallest ring.
	const margin, narrow = 2, 7
	hasLane := len(p.heads) > 0 || slices.ContainsFunc(p.cells, isLane)
	switch {
	case p.omitsLanes:
		long, short := p.T("some messages not drawn"), p.T("not all drawn")
		folded := grid.Wrap(short, narrow)
		return []remark{{[]string{long}, margin}, {[]string{short}, margin}, {folded, margin}, {folded, 0}}
	case !hasLane && !p.hasIdleLinks(false):
		return []remark{{[]string{p.T("idle links not drawn")}, margin}}
	}
	return nil
}

// findPlaceApart returns the place for a remark that is nearest to the middle.
func (p *picture) findPlaceApart(r remark) (place grid.Rect, ok bool) {
	area := p.plan.Area
	place.H = len(r.rows)
	for _, row := range r.rows {
		place.W = max(place.W, grid.Width(row))
	}
	for column := range area.W - place.W + 1 {
		for row := range area.H {
			place.X, place.Y = (area.W-place.W)/2+alternate(column), area.H/2+alternate(row)
			if p.isApart(place, r.margin) {
				return place, true
			}
		}
	}
	return place, false
}

// isApart reports whether a place and its margin are free, and no head or word of a lane touches the place.
func (p *picture) isApart(place grid.Rect, margin int) bool {
	if place.Intersect(p.plan.Area) != place {
		return false
	}
	for y := place.Y; y < place.Bottom(); y++ {
		row := grid.Rect{X: place.X - margin, Y: y, W: place.W + 2*margin, H: 1}
		if !p.isFree(row.Intersect(p.plan.Area), coversNothing) {
			return false
		}
	}
	around := grid.Rect{X: place.X - 1, Y: place.Y - 1, W: place.W + 2, H: place.H + 2}
	touches := func(r grid.Rect) bool { return !r.Intersect(around).Empty() }
	return !slices.ContainsFunc(p.words, touches) && !slices.ContainsFunc(p.heads, touches)
}
