package ringview

import (
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/paint"
)

// This file draws the logs: a row for each node, aligned by index.

// standing says how far an entry of a log has come.
type standing uint8

const (
	uncommitted standing = iota
	conflicting
	unclear   // its index is committed, but it is not known with which entry
	committed // but the node does not know it
	knownCommitted
	contradicted // the node has committed it, and yet it conflicts
)

func (p *picture) drawLogs() {
	const maxNameWidth = 10
	if p.plan.Logs.Empty() {
		return
	}
	c := p.c.Sub(p.plan.Logs)
	nameWidth := min(p.NodeWidth(), maxNameWidth)
	gutter := nameWidth + len("  * ")
	r, columns := p.divideLogs(c.W() - gutter)
	slots, rows := r.appendSlots(make([]slot, 0, len(r.open)+2)), p.chooseRows(c.H()-1)
	table := c.Sub(grid.Rect{X: gutter, W: c.W() - gutter, H: c.H()})

	r.drawLegend(p.c.Sub(p.plan.Legend))
	if hidden := len(p.nodes) - len(rows); hidden > 0 {
		c.Text(1, 0, paint.Warn, "+"+strconv.Itoa(hidden)+" ↓")
	} else if !isPlain(p.Frame) && len(slots) > 0 {
		c.Text(0, 0, paint.Dim, p.T("index"))
	}
	r.drawIndexes(table.Row(0), slots)
	start := table.W() - widthOf(columns)
	if start == r.width() { // a gap after the entries matters more than one at the edge
		start++
	}
	if !p.LessonDetail.HasLogs() {
		start = 0
	}
	for k, i := range rows {
		y, b := 1+k*p.plan.RowStep, p.boxOf(p.nodes[i])
		c.Within(1, y, nameWidth, paint.Strong, p.Node(b.n.ID))
		if !b.isFollower() {
			c.Text(gutter-2, y, b.state.Style, b.state.Glyph)
		}
		p.Locate(c, grid.Rect{Y: y, W: gutter, H: 1}, frame.Item{Kind: frame.Node, Node: b.n.ID})
		if p.hasProgressRows() {
			p.drawProgress(c.Row(y+1), b.n.ID)
		}
		if p.LessonDetail.HasLogs() {
			r.drawLog(table.Sub(grid.Rect{Y: y, W: start, H: 1}), p.nodes[i], slots)
		}
	}
	p.drawColumns(table.Sub(grid.Rect{X: start, W: table.W() - start, H: table.H()}), columns, rows)
}

// chooseRows returns the indexes of at most count nodes. It leaves out the last followers that are not selected.
func (p *picture) chooseRows(count int) (rows []int) {
	excess := len(p.nodes) - count
	for i, n := range slices.Backward(p.nodes) {
		if excess > 0 && n.ID != p.Selected && n.ID != p.View().Leader() {
			excess--
			continue
		}
		rows = append(rows, i)
	}
	slices.Reverse(rows)
	return rows
}

// tellsCommits reports whether the picture may say what the cluster has committed, beyond what each node knows.
func (r *ruler) tellsCommits() bool {
	hidesCommit := func(n *view.Node) bool { return n.Unknown.Has(view.FactCommit) }
	return !r.HasOpenQuestion && !slices.ContainsFunc(r.logs, hidesCommit) && !slices.ContainsFunc(r.nodes, (*view.Node).Unobserved)
}

// drawLegend draws the title, with a sample cell for each standing.
func (r *ruler) drawLegend(c grid.Canvas) {
	if !r.LessonDetail.HasLogs() {
		return
	}
	title := []paint.Piece{paint.In(paint.Title, r.T("logs"))}
	if len(r.open) == 0 {
		paint.Heading(c, false, title)
		return
	}
	term := r.anyEntry(r.open[len(r.open)-1].Last).Term
	sample := func(s standing, text string) []paint.Piece {
		style, left, right := s.look(term)
		return []paint.Piece{blank, paint.In(style, left+text+right)}
	}
	forms := [][]paint.Piece{
		append(sample(knownCommitted, r.T("filled")), paint.Label(" = "+r.T("the node knows of the commit"))),
		append(sample(knownCommitted, r.T("filled")), paint.Label(" = "+r.T("committed"))),
	}
	if isPlain(r.Frame) {
		forms = [][]paint.Piece{slices.Concat(sample(uncommitted, r.T("not final")), sample(knownCommitted, r.T("final")+" ✓"))}
	} else if r.tellsCommits() {
		second := r.T("committed")
		forms = slices.Insert(forms, 0,
			slices.Concat(sample(uncommitted, r.T("uncommitted")), sample(knownCommitted, second), sample(committed, r.T("unaware"))))
	}
	room := paint.TitleRoom(c.W(), nil) - paint.Width(title)
	if i := slices.IndexFunc(forms, func(form []paint.Piece) bool { return paint.Width(form) <= room }); i >= 0 {
		title = append(title, forms[i]...)
	}
	paint.Heading(c, false, title)
}

func (r *ruler) drawIndexes(c grid.Canvas, slots []slot) {
	if isPlain(r.Frame) {
		return
	}
	x := 0
	for _, s := range slots {
		label, style := string(s.appendLabel(make([]byte, 0, 32))), paint.Dim
		if !s.isFold && s.Has(r.conflict) && !r.HasOpenQuestion {
			label, style = grid.Fit(s.width, label+" "+r.T("conflict"), label), paint.Bad
		}
		c.Text(x+(s.width-grid.Width(label))/2, 0, style, label)
		if !s.isFold {
			r.Locate(c, grid.Rect{X: x, W: s.width, H: 1}, frame.Item{Kind: frame.Entry, Number: s.Last})
		}
		x += s.width + 1
	}
}

func (r *ruler) drawLog(c grid.Canvas, n *view.Node, slots []slot) {
	switch last := n.Log.Last(); {
	case n.Removed && !n.Up:
		c.Text(0, 0, paint.Dim, grid.Fit(c.W(), r.T("removed from the cluster"), ""))
	case n.Unknown.Has(view.FactLog) && !n.Unobserved() && last > 0:
		c.Within(0, 0, c.W(), paint.Text, r.F("at least %s", notate.Position(n.Log.Term(last), last)))
	case !showsLog(n):
		c.Text(1, 0, paint.Dim, "?")
	case len(slots) == 0:
		c.Text(1, 0, paint.Faint, "·")
	default:
		x, compacted := 0, 0
		for _, s := range slots {
			if s.Last < n.Log.First() {
				compacted = x + s.width
			} else {
				r.drawCell(c.Sub(grid.Rect{X: x, W: s.width, H: 1}), n, s)
			}
			x += s.width + 1
		}
		c.Repeat(0, 0, compacted, paint.Dim, '░')
		c.Text(1, 0, paint.Shaded, grid.Fit(max(compacted-2, 0), " "+r.T("snapshot")+" ", ""))
	}
}

func (r *ruler) drawCell(c grid.Canvas, n *view.Node, s slot) {
	e := n.Log.Entry(s.Last)
	switch {
	case s.isFold && n.Log.Last() >= s.First:
		drawFold(c, n.Log, s)
		return
	case e == nil, isPlain(r.Frame) && !isWrite(e):
		c.Text((c.W()-1)/2, 0, paint.Faint, "·")
		return
	}
	standing := r.standingOf(n, s.Last)
	style, left, right := standing.look(e.Term)
	c.Repeat(0, 0, c.W(), style, ' ')
	c.Text(c.Text(0, 0, style, left), 0, style, r.formatEntry(e, s))
	switch {
	case standing == conflicting, standing == contradicted:
		style = paint.Bad
	case standing == knownCommitted && isPlain(r.Frame):
		right = "✓ "
	}
	c.Right(c.W(), 0, style, right)
	r.Locate(c, grid.Rect{W: c.W(), H: 1}, frame.Item{Kind: frame.Entry, Node: n.ID, Number: s.Last})
}

// drawFold draws the folded entries of a log. It has the last index if the log ends among them, and a shade if the first
// ones are compacted.
func drawFold(c grid.Canvas, log *view.Log, s slot) {
	text := "…"
	if log.Last() < s.Last {
		text += strconv.FormatUint(log.Last(), 10)
	}
	c.Repeat(0, 0, c.W(), paint.Shaded, ' ')
	if log.First() > s.First {
		c.Text(0, 0, paint.Dim, "░")
	}
	c.Text((c.W()-grid.Width(text)+1)/2, 0, paint.Shaded, text)
}

// standingOf returns the standing of an entry. For a beginner, it is final once the node is told, and a crash does not undo that.
func (r *ruler) standingOf(n *view.Node, index uint64) standing {
	switch v := r.View(); {
	case isPlain(r.Frame) && v.IsCommitted(n, index):
		if n.Up && index > n.Commit {
			return uncommitted
		}
		return knownCommitted
	case !r.HasOpenQuestion && logconflict.At(v, n, r.leader(), index):
		if index <= n.Commit {
			return contradicted
		}
		return conflicting
	case index <= n.Commit:
		return knownCommitted
	case r.tellsCommits() && v.IsCommitted(n, index):
		return committed
	case r.tellsCommits() && v.CommitIsUnclear(index):
		return unclear
	}
	return uncommitted
}

// look returns the style and the two edges of a cell.
func (s standing) look(term uint64) (style grid.Style, left, right string) {
	switch s {
	case knownCommitted:
		return paint.TermFilled(term), " ", " "
	case committed:
		return paint.TermShaded(term), " ", "*"
	case unclear:
		return paint.Term(term), "[", "?"
	case conflicting:
		return paint.Term(term), "[", "✗"
	case contradicted:
		return paint.TermFilled(term), " ", "✗"
	}
	return paint.Term(term), "[", "]"
}
