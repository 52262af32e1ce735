package paint

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// Tile draws one entry of a log as a tile with the entry's term. The tile is filled if the
// entry is committed, and outlined if not. It is shaded if the entry was compacted. If the log
// does not have the entry, the tile is a dot.
type Tile struct {
	// Digits is the number of digits of the highest term.
	Digits int
	// Open is set if tiles have no right edge, to save a column.
	Open bool
}

// TileFor returns a tile that has room for a term.
func TileFor(term uint64) Tile { return Tile{Digits: digits(term)} }

func digits(n uint64) int { return len(strconv.FormatUint(n, 10)) }

// Width returns the width of a tile in columns.
func (t Tile) Width() int {
	if t.Open {
		return t.Digits + 1
	}
	return t.Digits + 2
}

// Draw draws the entry that node n has at index i.
func (t Tile) Draw(c grid.Canvas, x, y int, n *view.Node, i uint64) {
	e := n.Log.Entry(i)
	switch {
	case e == nil && i < n.Log.First():
		c.Repeat(x, y, t.Digits+1, Faint, '░')
		return
	case e == nil:
		c.Repeat(x+t.Digits, y, 1, Faint, '·')
		return
	}
	t.DrawTerm(c, x, y, e.Term, i <= n.Commit)
}

// DrawTerm draws an entry of a term.
func (t Tile) DrawTerm(c grid.Canvas, x, y int, term uint64, isCommitted bool) {
	fill, edge := TermTile(term)
	left, right := "▐", "▌"
	if !isCommitted {
		fill, edge, left, right = Term(term), Term(term), "▕", "▏"
	}
	c.Text(x, y, edge, left)
	c.Repeat(x+1, y, t.Digits, fill, ' ')
	c.Right(x+1+t.Digits, y, fill, strconv.FormatUint(term, 10))
	if !t.Open {
		c.Text(x+1+t.Digits, y, edge, right)
	}
}
