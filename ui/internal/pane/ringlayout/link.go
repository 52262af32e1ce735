package ringlayout

import (
	"math"
	"slices"

	"raftviz/ui/grid"
)

// Pixel is the upper or the lower half of a cell.
type Pixel struct{ X, Y int }

// Cell returns the cell that has the pixel.
func (p Pixel) Cell() grid.Rect { return grid.Rect{X: p.X, Y: p.Y / 2, W: 1, H: 1} }

// Path is the way of a link, from the border of one box to that of another. Each pixel touches the one before it.
type Path []Pixel

// isWhole reports whether the path has no gap. A curve that returns into its own box has one.
func (p Path) isWhole() bool {
	for i := 1; i < len(p); i++ {
		if !touch(p[i-1], p[i]) {
			return false
		}
	}
	return true
}

// hasRoom reports whether a label fits on the path. It needs some rows of a steep one, or its own width of a flat one.
func (p Path) hasRoom() bool {
	const steepPixels, flatPixels = 2 * minRowGap, 10
	return len(p) >= flatPixels || len(p) >= steepPixels && p.IsSteep()
}

// IsSteep reports whether the path rises or falls more than it goes sideways.
func (p Path) IsSteep() bool {
	from, to := p[0], p[len(p)-1]
	return max(to.Y-from.Y, from.Y-to.Y) > max(to.X-from.X, from.X-to.X)
}

// bends are the shares by which a link is pulled to the middle of the ring. Above 1, a curve comes near the middle itself.
var bends = []float64{0, 0.3, 0.6, 1, 1.5, 2}

// Path returns the way from one box to another. It is straight, unless it would then touch a third box or be too short.
// The way back has the same pixels.
func (r Ring) Path(from, to int) Path {
	if from > to {
		back := r.Path(to, from)
		slices.Reverse(back)
		return back
	}
	a, b, middle := centreOf(r.Boxes[from]), centreOf(r.Boxes[to]), centreOf(r.Area)
	var best, path Path
	for _, bend := range bends {
		path = trace(path[:0], a, a.towards(b, 0.5).towards(middle, bend), b)
		path = slices.DeleteFunc(path, func(p Pixel) bool { return covers(r.Boxes[from], p) || covers(r.Boxes[to], p) })
		if len(path) > len(best) && path.isWhole() && !r.touchesOthers(path, from, to) {
			best, path = path, best
		}
		if best.hasRoom() {
			break
		}
	}
	if best == nil {
		return path
	}
	return best
}

// point is a place in pixels, without rounding.
type point struct{ x, y float64 }

func centreOf(r grid.Rect) point {
	return point{float64(r.X) + float64(r.W)/2, float64(2*r.Y + r.H)}
}

// towards returns the point at a share of the way to another one. The conversions forbid a fused multiply-add, so that
// all processors draw the same pixels.
func (p point) towards(to point, share float64) point {
	return point{p.x + float64((to.x-p.x)*share), p.y + float64((to.y-p.y)*share)}
}

// trace appends the pixels of a quadratic Bézier curve.
func trace(path Path, from, control, to point) Path {
	longestSide := max(math.Abs(control.x-from.x), math.Abs(control.y-from.y), math.Abs(to.x-control.x), math.Abs(to.y-control.y))
	samples := 2*int(longestSide) + 2 // the curve moves less than a pixel from one to the next
	path = slices.Grow(path, samples)
	for i := range samples + 1 {
		share := float64(i) / float64(samples)
		at := from.towards(control, share).towards(control.towards(to, share), share)
		next := Pixel{int(at.x), int(at.y)}
		if n := len(path); n > 1 && touch(path[n-2], next) {
			path = path[:n-1] // a corner would make the line thicker
		}
		if n := len(path); n == 0 || path[n-1] != next {
			path = append(path, next)
		}
	}
	return path
}

func touch(a, b Pixel) bool { return max(a.X-b.X, b.X-a.X, a.Y-b.Y, b.Y-a.Y) <= 1 }

func covers(box grid.Rect, p Pixel) bool { return box.Contains(p.X, p.Y/2) }

// touchesOthers reports whether a path enters a third box, or comes so near that it seems to end there.
func (r Ring) touchesOthers(path Path, from, to int) bool {
	for i, box := range r.Boxes {
		near := grid.Rect{X: box.X - 1, Y: box.Y, W: box.W + 2, H: box.H}
		if i != from && i != to && slices.ContainsFunc(path, func(p Pixel) bool { return covers(near, p) }) {
			return true
		}
	}
	return false
}

// At returns the index of the pixel at a share of the way, from 0 to 1.
func (p Path) At(share float64) int { return int(math.Round(share * float64(len(p)-1))) }

// Arrowhead returns the pixels of a triangle of that length, whose tip is the end of the path.
func (p Path) Arrowhead(length int) (pixels []Pixel) {
	const halfWidth = 0.7 // at the base, relative to the length
	tip, base := p[len(p)-1], p[max(len(p)-1-length, 0)]
	dx, dy := base.X-tip.X, base.Y-tip.Y
	for y := -2 * length; y <= 2*length; y++ {
		for x := -2 * length; x <= 2*length; x++ {
			along, across := x*dx+y*dy, max(x*dy-y*dx, y*dx-x*dy) // both times the distance of the base
			isBeforeBase := along*along <= length*length*(dx*dx+dy*dy)
			if along >= 0 && isBeforeBase && float64(across) <= halfWidth*float64(along) {
				pixels = append(pixels, Pixel{tip.X + x, tip.Y + y})
			}
		}
	}
	return pixels
}

// Heading is one of eight directions, clockwise from Right.
type Heading int

// The four main headings. The diagonal ones lie between them.
const (
	Right Heading = 2 * iota
	Down
	Left
	Up
	headings
)

// Opposite returns the heading of the way back.
func (h Heading) Opposite() Heading { return (h + headings/2) % headings }

// HeadingAt returns the nearest of the eight directions to that of the path around pixel i.
func (p Path) HeadingAt(i int) Heading { return p.roundedHeading(i, 1) }

// MainHeadingAt returns the nearest of the four main directions to that of the path around pixel i.
func (p Path) MainHeadingAt(i int) Heading { return p.roundedHeading(i, 2) }

// roundedHeading returns a multiple of step.
func (p Path) roundedHeading(i int, step Heading) Heading {
	const around = 4 // pixels; fewer would show the stairs of the line
	from, to := p[max(i-around, 0)], p[min(i+around, len(p)-1)]
	turns := math.Atan2(float64(to.Y-from.Y), float64(to.X-from.X)) / (2 * math.Pi)
	steps := Heading(math.Round(turns * float64(headings/step)))
	return (steps*step + headings) % headings
}
