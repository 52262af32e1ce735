package paint

import (
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// Strip draws logs as rows of tiles. The tiles of all nodes begin at the same index, so that
// the logs can be compared. A run of empty entries is one tile with a count: "2×100".
type Strip struct {
	// Scale is the label before the tiles. It is the first index, such as "12…", or "log" if the
	// tiles begin with index 1.
	Scale string
	// placed is behind a pointer, so that a Strip stays comparable. It is nil in the zero Strip.
	placed *[]slot
	tile   Tile
}

func (s Strip) slots() []slot {
	if s.placed == nil {
		return nil
	}
	return *s.placed
}

// slot is the place of a tile. It looks like its last index.
type slot struct {
	view.Span
	// count follows the tile of a run. It is "" for one entry.
	count    string
	x, width int
}

// minCountedStrip is the least width of a strip that has the counts of its runs. In a narrower one they would
// displace the other entries.
const minCountedStrip = 14

// NewStrip returns a strip with the newest entries that fit in columns. Each fold has one tile.
func NewStrip(in lang.Language, nodes []*view.Node, folds view.Folds, columns int) Strip {
	var last, term uint64
	for _, n := range nodes {
		if !n.Removed || n.Up { // the log of a removed node that is down needs no space
			last = max(last, n.Log.Last())
		}
		term = max(term, n.Log.Term(n.Log.Last()))
	}
	s := Strip{Scale: in.T("log"), tile: TileFor(term)}
	if !s.place(last, folds, columns) {
		s.tile.Open = true // without their right edges, more tiles fit
		s.place(last, folds, columns)
	}
	if len(s.slots()) > 0 && s.slots()[0].First > 1 {
		s.Scale = strconv.FormatUint(s.slots()[0].First, 10) + "…"
	}
	return s
}

// place chooses the newest slots that fit, but at least one. It reports whether the whole log fits.
func (s *Strip) place(last uint64, folds view.Folds, columns int) bool {
	slots := make([]slot, 0, min(last, uint64(max(columns/s.tile.Width(), 1))))
	taken := 0
	for ; last > 0; last = slots[len(slots)-1].First - 1 {
		next := slot{Span: folds.Around(last)}
		switch {
		case next.Len() == 1:
		case columns < minCountedStrip:
			next.count = "…"
		default:
			next.count = "×" + strconv.Itoa(next.Len())
		}
		next.width = s.tile.Width() + grid.Width(next.count)
		if len(slots) > 0 && taken+next.width > columns {
			break
		}
		slots, taken = append(slots, next), taken+next.width
	}
	slices.Reverse(slots)
	for i := 1; i < len(slots); i++ {
		slots[i].x = slots[i-1].x + slots[i-1].width
	}
	s.placed = &slots
	return last == 0 && taken <= columns
}

// Draw draws the tiles of one node from column x on.
func (s Strip) Draw(c grid.Canvas, x, y int, n *view.Node) {
	for _, at := range s.slots() {
		s.tile.Draw(c, x+at.x, y, n, at.Last)
		if at.count == "" {
			continue
		}
		style := Faint
		if e := n.Log.Entry(at.Last); e != nil {
			style = Term(e.Term)
		}
		c.Text(x+at.x+s.tile.Width(), y, style, at.count)
	}
}

// MarkChanges highlights the tiles that differ between two states of a node: new entries, and newly committed ones.
func (s Strip) MarkChanges(c grid.Canvas, x, y int, was, n *view.Node) {
	for _, at := range s.slots() {
		i := at.Last
		isNewlyCommitted := i > was.Commit && i <= n.Commit
		if n.Log.Entry(i) == nil || n.Log.Term(i) == was.Log.Term(i) && !isNewlyCommitted {
			continue
		}
		c.Sub(grid.Rect{X: x + at.x, Y: y, W: at.width, H: 1}).Restyle(func(style grid.Style) grid.Style {
			if IsFilled(style) {
				return TermFilled(n.Log.Term(i))
			}
			return Strong // without colours, Changed would look like a committed entry
		})
	}
}

// Column returns the column of an entry's term, from the first tile on. It is negative for an entry before the first tile.
func (s Strip) Column(index uint64) int {
	if i := slices.IndexFunc(s.slots(), func(at slot) bool { return at.Has(index) }); i >= 0 {
		return s.slots()[i].x + 1
	}
	if len(s.slots()) == 0 {
		return (int(index)-1)*s.tile.Width() + 1
	}
	first, last := s.slots()[0], s.slots()[len(s.slots())-1]
	if index < first.First {
		return 1 - int(first.First-index)*s.tile.Width()
	}
	return last.x + last.width + int(index-last.Last-1)*s.tile.Width() + 1
}

// Ruler draws the indexes of the tiles, as many as fit. The tiles begin in column x.
func (s Strip) Ruler(c grid.Canvas, x, y int) {
	if len(s.slots()) == 0 {
		return
	}
	if slices.ContainsFunc(s.slots(), func(at slot) bool { return at.Len() > 1 }) {
		s.foldedRuler(c, x, y)
		return
	}
	every := uint64(1)
	for _, every = range []uint64{1, 2, 5, 10, 20, 50, 100} {
		if int(every)*s.tile.Width() > digits(s.slots()[len(s.slots())-1].Last) {
			break
		}
	}
	for _, at := range s.slots() {
		end := x + at.x + 1 + s.tile.Digits
		if at.Last%every == 0 && end-digits(at.Last) >= x && end <= c.W() {
			c.Right(end, y, Dim, strconv.FormatUint(at.Last, 10))
		}
	}
}

// foldedRuler is Ruler for a strip with runs, in which round numbers may have no tile. It goes from right to left. The
// last index of a run ends below the end of its count.
func (s Strip) foldedRuler(c grid.Canvas, x, y int) {
	free := c.W()
	for _, at := range slices.Backward(s.slots()) {
		end := x + at.x + 1 + s.tile.Digits
		if at.Len() > 1 {
			end = x + at.x + at.width
		}
		if start := end - digits(at.Last); start >= x && end <= free {
			c.Right(end, y, Dim, strconv.FormatUint(at.Last, 10))
			free = start - 1
		}
	}
}
