package ringview

import (
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
)

// The signs of the eight headings. Only the four main ones have a head.
var (
	arrows      = [...]string{"→", "↘", "↓", "↙", "←", "↖", "↑", "↗"}
	heads       = [...]string{ringlayout.Right: "▶", ringlayout.Down: "▼", ringlayout.Left: "◀", ringlayout.Up: "▲"}
	hollowHeads = [...]string{ringlayout.Right: "▷", ringlayout.Down: "▽", ringlayout.Left: "◁", ringlayout.Up: "△"}
)

// lines draws paths. A solid line is made of half blocks, which every font has, and which a projector shows well.
type lines struct {
	c grid.Canvas
	// halves has for each cell which of its pixels are set: an index of halfBlocks.
	halves []uint8
	// isThick is set in a large picture, whose letters are small.
	isThick bool
}

var halfBlocks = [...]rune{' ', '▀', '▄', '█'}

func newLines(c grid.Canvas, r ringlayout.Ring) lines {
	return lines{c: c, halves: make([]uint8, c.W()*c.H()), isThick: r.Boxes[0].H >= highBox}
}

// drawSolid draws a solid line.
func (l lines) drawSolid(path ringlayout.Path, style grid.Style) {
	for i, p := range path {
		l.set(p, style)
		if !l.isThick {
			continue
		}
		if heading := path.MainHeadingAt(i); heading == ringlayout.Left || heading == ringlayout.Right {
			l.set(ringlayout.Pixel{X: p.X, Y: p.Y + 1}, style)
		} else {
			l.set(ringlayout.Pixel{X: p.X + 1, Y: p.Y}, style)
		}
	}
}

// arrowheadLength returns the length of a solid arrowhead in pixels. It is 0 in a small picture and on a short path, where
// that would be a blot.
func (l lines) arrowheadLength(path ringlayout.Path) int {
	const length, headsPerPath = 5, 4
	if !l.isThick || len(path) < headsPerPath*length {
		return 0
	}
	return length
}

// drawArrow draws a solid line, with a solid arrowhead if the path is long enough for one.
func (l lines) drawArrow(path ringlayout.Path, style grid.Style) {
	length := l.arrowheadLength(path)
	l.drawSolid(path[:len(path)-length/2], style)
	if length > 0 {
		for _, p := range path.Arrowhead(length) {
			l.set(p, style)
		}
	}
}

func (l lines) set(p ringlayout.Pixel, style grid.Style) {
	cell := p.Cell()
	if p.X < 0 || p.Y < 0 || cell.X >= l.c.W() || cell.Y >= l.c.H() {
		return
	}
	half := &l.halves[cell.Y*l.c.W()+cell.X]
	*half |= 1 << (p.Y % 2)
	l.c.Repeat(cell.X, cell.Y, 1, style, halfBlocks[*half])
}

// drawDotted draws a sign in every second column of a path, or in each row of a steep one.
func (l lines) drawDotted(path ringlayout.Path, style grid.Style, sign rune) {
	for _, p := range path {
		along := p.X
		if path.IsSteep() {
			along = p.Y
		}
		if along%2 == 0 {
			l.c.Repeat(p.X, p.Y/2, 1, style, sign)
		}
	}
}
