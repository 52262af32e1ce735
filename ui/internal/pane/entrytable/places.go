// Package entrytable draws where a node's entries are: in raft's unstable log, in the WAL and in MemoryStorage, and which of
// them are committed and applied.
package entrytable

import (
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

const (
	firstColumn = 3 + len("MemoryStorage ")
	noteWidth   = len(" saved, but still unstable")
	// minColumns is the least number of entries beside the notes. A narrower picture has them below its rows.
	minColumns = 4
)

// AreWanted reports whether a frame shows the picture if it has the room.
func AreWanted(f *frame.Frame) bool { return KeepsRoom(f) && !showsStart(f) }

// KeepsRoom is AreWanted for a layout that must not change while a node starts.
func KeepsRoom(f *frame.Frame) bool {
	hasLongCode := f.RealSource || f.Stack != nil
	return f.Page == frame.ReadyPage && f.Kind() != view.SteppedProgram && !hasLongCode && !f.Recorded()
}

func showsStart(f *frame.Frame) bool {
	rd := f.ShownReady()
	return rd != nil && rd.IsStart()
}

// Draw draws the places of the node whose Ready is shown.
func Draw(f *frame.Frame, c grid.Canvas) {
	title := []paint.Piece{paint.In(paint.Title, f.F("where %v's entries are", f.ReadyNode()))}
	n := nodeOf(f.View().Node(f.ReadyNode()))
	if n == nil {
		paint.WriteWrapped(paint.Heading(c, false, title), 3, 0, paint.Dim, f.T("The places of this node's entries are unknown."))
		return
	}
	p := newPicture(n, c.W())
	body := paint.Heading(c, false, title, paint.Beside(c.W(), title, p.legend(f)...)...)
	body.Text(3, 0, paint.Faint, f.T("index"))
	p.drawColumns(body)
	var before []row
	if was := nodeOf(f.Step(max(f.At-1, f.Oldest)).View.Node(n.ID)); was != nil {
		before = was.rows()
	}
	for i, r := range p.rows {
		line, style := body.Row(1+i), paint.Dim
		if before != nil && p.differ(before[i], r) {
			style = paint.AccentStrong
			line.Text(1, 0, style, "›")
		}
		line.Text(3, 0, style, f.Say(r.name))
		if p.hasNotes && r.note != nil {
			paint.Write(line, firstColumn+p.width()+1, 0, c.W(), paint.Label(f.Say(r.note)))
		}
	}
	if !p.hasNotes {
		p.drawNotesBelow(f, body.Sub(grid.Rect{Y: 1 + len(p.rows), W: body.W(), H: body.H() - 1 - len(p.rows)}))
	}
}

// drawNotesBelow draws the notes of a narrow picture, each with the name of its row.
func (p *picture) drawNotesBelow(f *frame.Frame, c grid.Canvas) {
	y := 0
	for _, r := range p.rows {
		if r.note != nil {
			paint.Write(c, 3, y, c.W(), paint.Label(f.Say(r.name)+": "+f.Say(r.note)))
			y++
		}
	}
}

// picture has the rows of a node, and the columns that fit.
type picture struct {
	columns
	rows     []row
	tile     paint.Tile
	hasNotes bool
}

func newPicture(n *node, width int) *picture {
	highestTerm := max(n.Log.Term(n.Log.Last()), n.wal.TermAt(n.wal.Last), n.raft.StorageTerm(n.raft.StorageLast))
	p := &picture{rows: n.rows(), tile: paint.TileFor(highestTerm)}
	borders := n.borders()
	indexWidth := len(strconv.FormatUint(slices.Max(borders), 10)) + 1
	each := max(p.tile.Width(), indexWidth)
	room := width - firstColumn
	if room-noteWidth >= minColumns*each {
		p.hasNotes, room = true, room-noteWidth
	}
	p.columns = chooseColumns(borders, each, room)
	return p
}

// differ reports whether two rows have different entries in a column. A commit does not move an entry.
func (p *picture) differ(a, b row) bool {
	return slices.ContainsFunc(p.indexes, func(index uint64) bool {
		x, y := a.at(index), b.at(index)
		return x.term != y.term || x.term == 0 && x.kind != y.kind
	})
}

// legend explains the rare signs, if they are drawn.
func (p *picture) legend(f *frame.Frame) (legend []paint.Piece) {
	if p.has(inSnapshot) {
		legend = append(legend, paint.Label(f.T("░ snapshot")))
	}
	if p.has(replaced) {
		if legend != nil {
			legend = append(legend, paint.Plain("  "))
		}
		legend = append(legend, paint.In(paint.Bad, f.T("✗ replaced")))
	}
	return legend
}

func (p *picture) has(kind cellKind) bool {
	return slices.ContainsFunc(p.rows, func(r row) bool {
		return slices.ContainsFunc(p.indexes, func(index uint64) bool { return r.at(index).kind == kind })
	})
}

// drawColumns draws the indexes, and the cells below them.
func (p *picture) drawColumns(c grid.Canvas) {
	x := firstColumn
	for i, index := range p.indexes {
		if p.followsGap(i) {
			c.Text(x, 0, paint.Faint, "…")
			x += gapWidth
		}
		c.Right(x+p.each-1, 0, paint.Faint, strconv.FormatUint(index, 10))
		for y, r := range p.rows {
			p.drawCell(c.Sub(grid.Rect{X: x, Y: 1 + y, W: p.each, H: 1}), r.at(index))
		}
		x += p.each
	}
}

func (p *picture) drawCell(c grid.Canvas, cell cell) {
	left, lastDigit := p.each-p.tile.Width(), p.each-2
	switch cell.kind {
	case nothing:
		c.Text(lastDigit, 0, paint.Faint, "·")
	case inSnapshot:
		c.Repeat(0, 0, p.each, paint.Faint, '░')
	case reached:
		c.Text(lastDigit, 0, paint.Good, "✓")
	case replaced:
		c.Text(left, 0, paint.Bad, "✗")
		c.Right(lastDigit+1, 0, paint.Term(cell.term), strconv.FormatUint(cell.term, 10))
	default:
		p.tile.DrawTerm(c, left, 0, cell.term, cell.kind == committed)
	}
}
