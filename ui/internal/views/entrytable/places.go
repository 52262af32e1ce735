// Package entrytable draws where a node's entries are: in raft's unstable log, in the WAL and in MemoryStorage, and which of
// them are committed and applied.
package entrytable

import (
	"slices"
	"strconv"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

const (
	nameColumn  = 2
	firstColumn = nameColumn + len("MemoryStorage ")
	noteWidth   = len(" saved, but still unstable")
	// minEntriesWidth is the least room for the entries beside the notes. A narrower picture has the notes below its rows.
	minEntriesWidth = 20
	// usualSingles is the number of the newest indexes that get a column each, if there is room.
	usualSingles = 6
)

// AreWanted reports whether a frame shows the picture if it has the room.
func AreWanted(f *frame.Frame) bool { return KeepsRoom(f) && !showsStart(f) }

// KeepsRoom is AreWanted for a layout that must not change while a node starts.
func KeepsRoom(f *frame.Frame) bool {
	hasLongCode := f.RealSource || f.Stack != nil || f.Walk != nil
	return f.Page == frame.ReadyPage && !hasLongCode && !f.Recorded()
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
		paint.WriteWrapped(paint.Heading(c, title), 3, 0, paint.Dim, f.T("The places of this node's entries are unknown."))
		return
	}
	p := newPicture(f, n, c.W())
	body := paint.Heading(c, title, paint.Beside(c.W(), title, p.legend()...)...)
	for y, r := range p.places {
		p.drawPlace(body.Row(y), r, p.hasChanged(y))
	}
	y := len(p.places)
	y += p.drawIndexes(body.Sub(grid.Rect{Y: y, W: body.W(), H: body.H() - y}))
	if n.HidesStore() {
		return
	}
	p.drawStore(body.Row(y))
	if !p.hasNotesBeside {
		p.drawNotesBelow(body.Sub(grid.Rect{Y: y + 1, W: body.W(), H: body.H() - y - 1}))
	}
}

// picture has the places of a node, and the columns that fit.
type picture struct {
	f *frame.Frame
	n *node
	// was is the node before the step, nil if its places are unknown.
	was            *node
	places         []row
	columns        []column
	hasNotesBeside bool
}

func newPicture(f *frame.Frame, n *node, width int) *picture {
	p := &picture{f: f, n: n, places: n.rows(), was: nodeOf(f.Step(max(f.At-1, f.Oldest)).View.Node(n.ID))}
	room := width - firstColumn
	if room-noteWidth >= minEntriesWidth {
		p.hasNotesBeside, room = true, room-noteWidth
	}
	singles := usualSingles
	if f.View().HasFill() { // its entries say nothing one by one
		singles = 0
	}
	p.columns = n.chooseColumns(p.places, singles, room)
	return p
}

// hasChanged reports whether the step has moved an entry to or from a place. A commit does not move an entry.
func (p *picture) hasChanged(place int) bool {
	if p.was == nil {
		return false
	}
	before, now := p.was.rows()[place], p.places[place]
	return slices.ContainsFunc(append(p.was.borders(), p.n.borders()...), func(index uint64) bool {
		x, y := before.at(index), now.at(index)
		return index > 0 && (x.term != y.term || x.term == 0 && x.kind != y.kind)
	})
}

// legend explains the rare signs, if they are drawn.
func (p *picture) legend() (legend []paint.Piece) {
	if p.has(inSnapshot) {
		legend = append(legend, paint.Label(p.f.T("░ snapshot")))
	}
	if p.has(replaced) {
		if legend != nil {
			legend = append(legend, paint.Plain("  "))
		}
		legend = append(legend, paint.In(paint.Bad, p.f.T("✗ replaced")))
	}
	return legend
}

func (p *picture) has(kind cellKind) bool {
	return slices.ContainsFunc(p.places, func(r row) bool {
		return slices.ContainsFunc(p.columns, func(c column) bool { return r.at(c.Last).kind == kind })
	})
}

// drawName draws the name of a row, with a sign if the step has changed it. It returns the column after the name.
func drawName(c grid.Canvas, x int, name string, hasChanged bool) int {
	if hasChanged {
		c.Text(nameColumn-2, 0, paint.AccentStrong, "»")
		return c.Text(x, 0, paint.AccentStrong, name)
	}
	return c.Text(x, 0, paint.Dim, name)
}

func (p *picture) drawPlace(c grid.Canvas, r row, hasChanged bool) {
	drawName(c, nameColumn, r.name, hasChanged)
	x := firstColumn
	if p.lacksOldest() {
		x = c.Text(x, 0, paint.Faint, cutSign)
	}
	for _, col := range p.columns {
		p.drawCell(c.Sub(grid.Rect{X: x, W: col.width, H: 1}), r.at(col.Last), col.Span)
		x += col.width
	}
	p.drawNoteBeside(c, r.note)
}

func (p *picture) lacksOldest() bool { return len(p.columns) > 0 && p.columns[0].First > 1 }

func (p *picture) drawCell(c grid.Canvas, cell cell, s view.Span) {
	switch text := formatCell(cell, s); cell.kind {
	case nothing:
		c.Text(c.W()/2, 0, paint.Faint, "·")
	case inSnapshot:
		c.Repeat(0, 0, c.W(), paint.Faint, '░')
		c.Text(1, 0, paint.Dim, text)
	case replaced:
		c.Text(c.Text(0, 0, paint.Bad, "✗"), 0, paint.Term(cell.term), text)
	default:
		notate.DrawTile(p.f, c, cell.term, cell.kind == committed, text)
		if s.Len() == 1 && p.f.LessonDetail.HasLoop() {
			p.f.Locate(c, grid.Rect{W: c.W(), H: 1}, frame.Item{Kind: frame.Entry, Node: p.n.ID, Number: s.Last})
		}
	}
}

// drawIndexes draws the commit index and the applied index, and returns the number of their rows. They share one if their
// notes stand elsewhere.
func (p *picture) drawIndexes(c grid.Canvas) (rows int) {
	applied := "–"
	if p.n.Up {
		applied = strconv.FormatUint(p.n.Applied, 10)
	}
	commit := p.f.T("commit") + " " + strconv.FormatUint(p.n.Commit, 10)
	x := drawName(c, nameColumn, commit, p.was != nil && p.was.Commit != p.n.Commit)
	if p.n.HidesApplying() { // the note takes the place of the applied index
		c.Text(max(x+1, firstColumn), 0, paint.Dim, p.f.Say(p.n.commitNote()))
		return 1
	}
	hasApplied := p.was != nil && p.was.Applied != p.n.Applied
	if applied = p.f.T("applied") + " " + applied; !p.hasNotesBeside {
		drawName(c, c.Text(x, 0, paint.Dim, p.f.T(", ")), applied, hasApplied)
		return 1
	}
	p.drawNoteBeside(c, p.n.commitNote())
	drawName(c.Row(1), nameColumn, applied, hasApplied)
	p.drawNoteBeside(c.Row(1), p.n.appliedNote())
	return 2
}

// drawStore draws the keys, as far as they fit.
func (p *picture) drawStore(c grid.Canvas) {
	x := c.Text(nameColumn, 0, paint.Dim, "kv ")
	room := c.Sub(grid.Rect{X: x, W: c.W() - x - 1, H: 1})
	keys := nodestate.Of(p.f, p.n.Node).Keys(room.W())
	paint.Write(room, 0, 0, room.W(), keys...)
	nodestate.LocateKeys(p.f, room, keys)
}

// drawNoteBeside draws the note of a row after the entries. An open question may ask for what the notes say.
func (p *picture) drawNoteBeside(c grid.Canvas, note *say.Text) {
	if p.hasNotesBeside && note != nil && !p.f.HasOpenQuestion {
		x := max(firstColumn+measureColumns(p.columns)+1, firstColumn+minEntriesWidth)
		if p.lacksOldest() {
			x++
		}
		paint.Write(c, x, 0, c.W(), paint.Label(p.f.Say(note)))
	}
}

// drawNotesBelow draws the notes of a narrow picture, each with the name of its row.
func (p *picture) drawNotesBelow(c grid.Canvas) {
	y := 0
	indexes := []row{{name: p.f.T("commit"), note: p.n.commitNote()}, {name: p.f.T("applied"), note: p.n.appliedNote()}}
	for _, r := range slices.Concat(p.places, indexes) {
		if r.note != nil && !p.f.HasOpenQuestion {
			text := r.name + ": " + p.f.Say(r.note)
			paint.Write(c, min(nameColumn, max(c.W()-grid.Width(text)-1, 1)), y, c.W(), paint.Label(text))
			y++
		}
	}
}
