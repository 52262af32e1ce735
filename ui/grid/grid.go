// Package grid has a screen of character cells. Programs draw into it, and then write it as
// text with escape codes for a terminal, as plain text, or as an SVG picture.
//
// A cell has a sign, such as a letter, and the number of a style. A Palette or a Look says what the style looks
// like when the grid is written. All drawing is clipped, so a grid always keeps its width and
// height. Later drawing replaces earlier drawing, so a dialog is drawn last.
//
// The package does not depend on raft or on Bubble Tea.
package grid

import (
	"slices"
	"unicode"
)

// Style is the number of a style in a Look. Style 0 is the terminal's normal text.
type Style uint8

// Highlight is a bit that is set in the style of a selected cell. So the styles themselves must be
// less than Highlight.
const Highlight Style = 0x80

// cell is one character cell. r is its sign: a rune, or a result of Grid.runeOf. It is 0 if a sign to the
// left also fills this cell.
type cell struct {
	r     rune
	style Style
}

// Grid is a screen of cells. Its Canvas draws into it.
type Grid struct {
	w, h  int
	cells []cell
	// clusters has the signs that have several runes.
	clusters []string
	// overflow is the result of Overflow.
	overflow Rect
}

// Overflow returns where the last text was cut because its canvas ended: the cell before the right edge, or the row above the
// lower edge. It is empty if no text was. Tests use it.
func (g *Grid) Overflow() Rect { return g.overflow }

// New returns a blank grid of w by h cells.
func New(w, h int) *Grid {
	w, h = max(w, 0), max(h, 0)
	return &Grid{w: w, h: h, cells: slices.Repeat([]cell{{r: ' '}}, w*h)}
}

// Canvas returns a canvas of the whole grid.
func (g *Grid) Canvas() Canvas {
	all := Rect{0, 0, g.w, g.h}
	return Canvas{g: g, area: all, clip: all}
}

// Rows returns the rows from `from` up to, but not including, `to`. It leaves out blank rows at the end. The result
// shares its cells with g.
func (g *Grid) Rows(from, to int) *Grid {
	for to > from && !slices.ContainsFunc(g.cells[(to-1)*g.w:to*g.w], func(c cell) bool { return c != cell{r: ' '} }) {
		to--
	}
	return &Grid{w: g.w, h: to - from, cells: g.cells[from*g.w : to*g.w], clusters: g.clusters}
}

// firstCluster is the value of cell.r that stands for clusters[0]. It is not a valid rune.
const firstCluster = unicode.MaxRune + 1

// runeOf keeps a sign of several runes, and returns the value of cell.r for it.
func (g *Grid) runeOf(cluster string) rune {
	g.clusters = append(g.clusters, cluster)
	return firstCluster + rune(len(g.clusters)-1)
}

// sign returns the text of a cell, "" if a sign to the left fills it.
func (g *Grid) sign(c cell) string {
	switch {
	case c.r == 0:
		return ""
	case c.r >= firstCluster:
		return g.clusters[c.r-firstCluster]
	}
	return string(c.r)
}

// set writes a sign. All its cells must be within the grid. If it covers only a part of another sign, the
// rest of that sign becomes blank.
func (g *Grid) set(x, y int, r rune, width int, style Style) {
	row := g.cells[y*g.w : (y+1)*g.w]
	start := x
	for row[start].r == 0 {
		start--
	}
	for i := start; i < x; i++ {
		row[i].r = ' '
	}
	for i := x + width; i < g.w && row[i].r == 0; i++ {
		row[i].r = ' '
	}
	row[x] = cell{r, style}
	for i := x + 1; i < x+width; i++ {
		row[i] = cell{0, style}
	}
}

// fill works like set for n cells from column x on, with a rune that fills one column. n must be at least 1.
func (g *Grid) fill(x, y, n int, r rune, style Style) {
	g.set(x, y, r, n, style) // as one wide sign, which clears the signs that it covers in part
	line := g.cells[y*g.w+x:][:n]
	for i := range line {
		line[i].r = r
	}
}

// Rect is a rectangle of cells: its top left corner, its width and its height.
type Rect struct{ X, Y, W, H int }

// Empty reports whether the rectangle has no cells.
func (r Rect) Empty() bool { return r.W <= 0 || r.H <= 0 }

// Right returns the column after the last one.
func (r Rect) Right() int { return r.X + r.W }

// Bottom returns the row below the last one.
func (r Rect) Bottom() int { return r.Y + r.H }

// Contains reports whether the rectangle has the cell in column x and row y.
func (r Rect) Contains(x, y int) bool {
	return x >= r.X && x < r.Right() && y >= r.Y && y < r.Bottom()
}

// Intersect returns the rectangle that both cover. Its W and H are never negative.
func (r Rect) Intersect(o Rect) Rect {
	x, y := max(r.X, o.X), max(r.Y, o.Y)
	return Rect{x, y, max(min(r.Right(), o.Right())-x, 0), max(min(r.Bottom(), o.Bottom())-y, 0)}
}
