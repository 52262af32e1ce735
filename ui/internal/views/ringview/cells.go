package ringview

import (
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// This file notes what the cells of the ring have, so that no text covers another one.

// occupant is what a cell has. Values from firstLane on stand for the lanes of messages.
type occupant uint8

const (
	nothing occupant = iota
	// solid is a box, a word or the head of an arrow.
	solid
	// idle is a link without a message, and fault one with a fault.
	idle
	fault
	// wall is that of a partition. No word covers it.
	wall
	firstLane
)

func (p *picture) cellAt(x, y int) *occupant { return &p.cells[y*p.plan.Area.W+x] }

// isFree reports whether a part of a row is in the ring, and has only occupants that may be covered.
func (p *picture) isFree(r grid.Rect, mayCover func(occupant) bool) bool {
	if r.Intersect(p.plan.Area) != r {
		return false
	}
	for x := r.X; x < r.Right(); x++ {
		if o := *p.cellAt(x, r.Y); o != nothing && !mayCover(o) {
			return false
		}
	}
	return true
}

func isLine(o occupant) bool { return o != solid && o != wall }

func isLane(o occupant) bool { return o >= firstLane }

func isIdle(o occupant) bool { return o == idle }

func coversNothing(occupant) bool { return false }

func (p *picture) occupy(r grid.Rect) {
	for y := r.Y; y < r.Bottom(); y++ {
		for x := r.X; x < r.Right(); x++ {
			*p.cellAt(x, y) = solid
		}
	}
}

// put draws a text in a place, which nothing may cover afterwards.
func (p *picture) put(r grid.Rect, style grid.Style, text string) {
	p.occupy(r)
	p.c.Text(r.X, r.Y, style, text)
}

// drawLine draws the cells of a line that have no text.
func (p *picture) drawLine(line []ringlayout.Cell, style grid.Style, as occupant) {
	for _, cell := range line {
		if o := p.cellAt(cell.X, cell.Y); isLine(*o) {
			*o = as
			p.c.Repeat(cell.X, cell.Y, 1, style, cell.Sign)
		}
	}
}

// lastFree returns the last cell of a line that has no text.
func (p *picture) lastFree(line []ringlayout.Cell) (cell ringlayout.Cell, ok bool) {
	for i := len(line) - 1; i >= 0; i-- {
		if *p.cellAt(line[i].X, line[i].Y) != solid {
			return line[i], true
		}
	}
	return cell, false
}

// putAtEnd draws a sign in the last free cell of a line.
func (p *picture) putAtEnd(line []ringlayout.Cell, style grid.Style, sign string) {
	if cell, ok := p.lastFree(line); ok {
		p.put(rectOf(cell), style, sign)
	}
}

func rectOf(cell ringlayout.Cell) grid.Rect { return grid.Rect{X: cell.X, Y: cell.Y, W: 1, H: 1} }
