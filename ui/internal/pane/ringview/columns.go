package ringview

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file has the columns beside the logs, and divides the width between them and the entries.

// field is the subject of a column. The columns stand in this order.
type field uint8

const (
	timerField field = iota
	progressField
	termField
	voteField
	commitField
	appliedField
	storeField
)

// column has a cell for each node. Its width is 0 if no node has a value.
type column struct {
	field field
	title string
	cells []paint.Cell
	width int
}

// widthOf returns the width of some columns, with a gap after each.
func widthOf(columns []column) (width int) {
	for _, c := range columns {
		width += c.width + 1
	}
	return width
}

// firstKeyWidth returns the width that a column of stores needs for the first key of each, with its value.
func (c column) firstKeyWidth() (width int) {
	const piecesOfKey = 3 // the key, "=" and the value
	for _, cell := range c.cells {
		width = max(width, paint.Width(cell[:min(len(cell), piecesOfKey)]))
	}
	return width
}

// divideLogs gives width first to the needed columns and the newest entries, then to the usual columns, then to older
// entries, and the rest to further columns.
func (p *picture) divideLogs(width int) (r *ruler, columns []column) {
	const clearance, narrow = 3, 50
	newest := 3
	if width < narrow && p.Lesson == nil { // there, a third entry would take the room of the commit index
		newest = 2
	}
	needed, usual, further := p.rankFields()
	add := func(fields []field, room int) {
		for _, f := range fields {
			if slices.ContainsFunc(columns, func(c column) bool { return c.field == f }) {
				continue
			}
			switch c, free := p.newColumn(f, width), room-widthOf(columns)-1; {
			case c.width == 0:
			case c.width <= free:
				columns = append(columns, c)
			case f == storeField && c.firstKeyWidth() < free:
				c.width = free
				columns = append(columns, c)
			case f == commitField: // the later ones say little without it
				return
			}
		}
	}
	add(needed, width)
	rest := func() int { return width + 1 - widthOf(columns) - min(len(columns), 1) } // the last gap can be outside
	r = p.newRuler(rest())
	beside := func() int {
		if len(r.logs) < len(p.nodes) {
			return width - max(r.width(), len("at least 12/12345"))
		}
		return width - r.width()
	}
	r.unfoldNewest(newest, rest())
	add(usual, beside())
	r.unfoldNewest(math.MaxInt, rest())
	add(further, beside()-clearance)
	slices.SortFunc(columns, func(a, b column) int { return cmp.Compare(a.field, b.field) })
	return r, columns
}

// rankFields returns the fields by their right to a column.
func (p *picture) rankFields() (needed, usual, further []field) {
	if isPlain(p.Frame) {
		return []field{storeField}, nil, nil
	}
	if p.MarksKind(frame.Key) {
		needed = append(needed, storeField)
	}
	if p.needsProgress() && !p.hasProgressRows() {
		needed = append(needed, progressField)
	}
	if p.plan.Boxes[0].H == 1 {
		needed = append(needed, termField)
	}
	if slices.ContainsFunc(p.nodes, func(n *view.Node) bool { return n.Role == view.Candidate }) {
		usual = append(usual, voteField)
	}
	if p.Lesson == nil { // a lesson is more often about the store
		usual = append(usual, commitField)
	}
	var timer []field
	if p.countsTicks && p.plan.Boxes[0].W < wideBox {
		timer = []field{timerField}
	}
	if p.leader() == nil {
		usual = append(usual, timer...)
	}
	return needed, append(usual, storeField, commitField, appliedField, voteField), append([]field{progressField}, timer...)
}

// newColumn returns a column for logs of that width. The store gets a share of it.
func (p *picture) newColumn(f field, width int) column {
	most := width
	if f == storeField {
		most = max(width/5, len("x=1 y=2"))
		if p.MarksKind(frame.Key) || isPlain(p.Frame) {
			most = width / 2
		}
	}
	c := column{field: f, title: p.titleOf(f), cells: make([]paint.Cell, len(p.nodes))}
	values := make([]paint.Piece, len(p.nodes))
	for i, n := range p.nodes {
		switch node := nodestate.Of(p.Frame, n); {
		case !isKnown(f, n):
		case f == storeField && (n.KV.Len() > 0 || isPlain(p.Frame)):
			c.cells[i] = node.Keys(most)
		default:
			values[i] = p.formatField(f, node)
			c.cells[i] = values[i : i+1]
		}
		if width := paint.Width(c.cells[i]); width > 0 {
			c.width = min(max(c.width, width, grid.Width(c.title)), most)
		}
	}
	return c
}

func (p *picture) titleOf(f field) string {
	switch f {
	case timerField:
		return p.T("timer") + "   " // the column keeps its width while the timers count
	case progressField:
		return p.Node(p.View().Leader()) + ":match,next"
	case termField:
		return p.T("term")
	case voteField:
		return p.T("vote")
	case commitField:
		return p.T("commit")
	case appliedField:
		return p.T("applied")
	}
	return "kv"
}

// fieldFacts has what a source must know for a field.
var fieldFacts = [...]view.Facts{
	timerField: view.FactTimers, termField: view.FactTerm, voteField: view.FactTerm, commitField: view.FactCommit,
	appliedField: view.FactApplied, storeField: view.FactStore,
}

var noValue = paint.In(paint.Faint, "–")

func isKnown(f field, n *view.Node) bool {
	hasState := n.Up || !n.Removed && !n.HidesFiles()
	return hasState && !n.Unobserved() && n.Unknown&fieldFacts[f] == 0
}

// formatField returns the value of a node. Its text is "" if the field does not apply.
func (p *picture) formatField(f field, n nodestate.Node) paint.Piece {
	switch f {
	case timerField:
		return p.formatTimer(n)
	case progressField:
		return p.formatProgress(n.ID)
	case termField:
		return formatNumber(n.Term, n.Was.Term)
	case voteField:
		return p.formatVote(n)
	case commitField:
		return formatNumber(n.Commit, n.Was.Commit)
	case appliedField:
		if n.Down() {
			return noValue
		}
		return formatNumber(n.Applied, n.Was.Applied)
	}
	return noValue
}

func formatNumber(now, was uint64) paint.Piece {
	return formatValue(strconv.FormatUint(now, 10), now != was)
}

func formatValue(text string, hasChanged bool) paint.Piece {
	if hasChanged {
		return paint.In(paint.Changed, text)
	}
	return paint.In(paint.Dim, text)
}

func (p *picture) formatVote(n nodestate.Node) paint.Piece {
	switch {
	case n.Vote != 0:
		return formatValue(p.Node(n.Vote), n.Vote != n.Was.Vote)
	case n.IsRecorded(): // its files can lack the vote
		return paint.Piece{}
	}
	return noValue
}

func (p *picture) formatTimer(n nodestate.Node) paint.Piece {
	if !p.boxOf(n.Node).hasTimer() {
		return paint.Piece{}
	}
	t := nodestate.TimerOf(p.Frame, n.Node)
	return paint.In(paint.Dim, t.Count(p.Frame))
}

// formatProgress returns what the leader knows of a member, below the two words of the title.
func (p *picture) formatProgress(id view.NodeID) paint.Piece {
	lead := p.leader()
	if lead == nil || p.hasProgressRows() || lead.Unknown.Has(view.FactProgress) || lead.ProgressOf(id).ID == 0 {
		return paint.Piece{}
	}
	progress := lead.ProgressOf(id)
	return paint.In(paint.Dim, fmt.Sprintf("%*s %-5d %d", grid.Width(p.Node(lead.ID)), "", progress.Match, progress.Next))
}

// drawColumns draws the titles, and the cells of the nodes with the indexes in rows.
func (p *picture) drawColumns(c grid.Canvas, columns []column, rows []int) {
	x := 0
	for _, col := range columns {
		c.Text(x, 0, paint.Dim, col.title)
		for k, i := range rows {
			cell := c.Sub(grid.Rect{X: x, Y: 1 + k*p.plan.RowStep, W: col.width, H: 1})
			paint.Write(cell, 0, 0, cell.W(), col.cells[i]...)
			switch col.field {
			case storeField:
				p.locateKeys(cell, col.cells[i])
			case progressField:
				p.Locate(cell, grid.Rect{W: cell.W(), H: 1}, frame.Item{Kind: frame.Member, Number: uint64(p.nodes[i].ID)})
			}
		}
		x += col.width + 1
	}
}
