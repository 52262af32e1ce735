package paint

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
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
	edge, fill, left, right := Term(term), TermFilled(term), "▐", "▌"
	if !isCommitted {
		fill, left, right = edge, "▕", "▏"
	}
	c.Text(x, y, edge, left)
	c.Repeat(x+1, y, t.Digits, fill, ' ')
	c.Right(x+1+t.Digits, y, fill, strconv.FormatUint(term, 10))
	if !t.Open {
		c.Text(x+1+t.Digits, y, edge, right)
	}
}

// Strip draws logs as rows of tiles. The tiles of all nodes begin at the same index, so that
// the logs can be compared.
type Strip struct {
	// Scale is the label before the tiles. It is the first index, such as "12…", or "log" if the
	// tiles begin with index 1.
	Scale       string
	first, last uint64 // the indexes that are drawn
	tile        Tile
}

// NewStrip returns a strip with the newest entries that fit in columns.
func NewStrip(in lang.Language, nodes []*view.Node, columns int) Strip {
	var last, term uint64
	for _, n := range nodes {
		if !n.Removed || n.Up { // the log of a removed node that is down needs no space
			last = max(last, n.Log.Last())
		}
		term = max(term, n.Log.Term(n.Log.Last()))
	}
	s := Strip{Scale: in.T("log"), first: 1, last: last, tile: TileFor(term)}
	// If not all tiles fit, they lose their right edges, so that more of them fit.
	s.tile.Open = uint64(max(columns, 0)/s.tile.Width()) < last
	if fit := uint64(max(columns/s.tile.Width(), 1)); fit < last {
		s.first = last - fit + 1
		s.Scale = strconv.FormatUint(s.first, 10) + "…"
	}
	return s
}

// Draw draws the tiles of one node from column x on.
func (s Strip) Draw(c grid.Canvas, x, y int, n *view.Node) {
	for i := s.first; i <= s.last; i++ {
		s.tile.Draw(c, x, y, n, i)
		x += s.tile.Width()
	}
}

// MarkChanges highlights the tiles that differ between two states of a node: new entries, and newly committed ones.
func (s Strip) MarkChanges(c grid.Canvas, x, y int, was, n *view.Node) {
	for i := max(s.first, n.Log.First()); i <= min(s.last, n.Log.Last()); i++ {
		if n.Log.Term(i) != was.Log.Term(i) || i > was.Commit && i <= n.Commit {
			c.Sub(grid.Rect{X: x + int(i-s.first)*s.tile.Width(), Y: y, W: s.tile.Width(), H: 1}).Restyle(func(style grid.Style) grid.Style {
				if style == TermFilled(n.Log.Term(i)) {
					return style
				}
				return Strong // without colours, Changed would look like a committed entry
			})
		}
	}
}

// Column returns the column of an entry's term, from the first tile on. It is negative for an entry before the first tile.
func (s Strip) Column(index uint64) int { return (int(index)-int(s.first))*s.tile.Width() + 1 }

// Ruler draws the indexes of the tiles, as many as fit. The tiles begin in column x.
func (s Strip) Ruler(c grid.Canvas, x, y int) {
	every := uint64(1)
	for _, every = range []uint64{1, 2, 5, 10, 20, 50, 100} {
		if int(every)*s.tile.Width() > digits(s.last) {
			break
		}
	}
	for i := s.first; i <= s.last; i++ {
		end := x + int(i-s.first)*s.tile.Width() + 1 + s.tile.Digits
		if i%every == 0 && end-digits(i) >= x && end <= c.W() {
			c.Right(end, y, Dim, strconv.FormatUint(i, 10))
		}
	}
}
