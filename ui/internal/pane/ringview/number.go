package ringview

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file draws the number of a node so large that the last row of a hall can read it.

// digits has the numbers of the nodes in three by five pixels, row by row.
var digits = [view.MaxNodes + 1]string{
	1: ".#." + "##." + ".#." + ".#." + "###",
	2: "###" + "..#" + "###" + "#.." + "###",
	3: "###" + "..#" + "###" + "..#" + "###",
	4: "#.#" + "#.#" + "###" + "..#" + "..#",
	5: "###" + "#.." + "###" + "..#" + "###",
	6: "###" + "#.." + "###" + "#.#" + "###",
	7: "###" + "..#" + "..#" + "..#" + "..#",
	8: "###" + "#.#" + "###" + "#.#" + "###",
	9: "###" + "#.#" + "###" + "..#" + "###",
}

const digitWidth, digitHeight = 3, 5

// wideInside is the least width inside a box with a number of twice the size.
const wideInside = 32

// drawNumber draws the number at the left of a box, and returns the column after it. A low box has none, and neither has
// a node with a name.
func (b box) drawNumber(c grid.Canvas) (end int) {
	if 2*c.H() < digitHeight || b.n.ID > view.MaxNodes || b.View().Names != nil {
		return 0
	}
	style := paint.Dim
	if _, isFilled := b.roleFill(); isFilled {
		style = b.state.Style
	}
	if style == paint.Leader {
		style = paint.Strong
	}
	scale := 1
	if c.H() >= digitHeight && c.W() >= wideInside {
		scale = 2
	}
	top := (2*c.H() - scale*digitHeight + 1) / 2 // in pixels
	pixel := func(x, y int) uint8 {
		if y -= top; y >= 0 && y < scale*digitHeight && digits[b.n.ID][y/scale*digitWidth+x/scale] == '#' {
			return 1
		}
		return 0
	}
	for y := range c.H() {
		for x := range scale * digitWidth {
			c.Repeat(1+x, y, 1, style, halfBlocks[pixel(x, 2*y)|pixel(x, 2*y+1)<<1])
		}
	}
	return 1 + scale*digitWidth
}
