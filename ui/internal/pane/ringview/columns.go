package ringview

import (
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file has the columns beside the logs, and chooses those of a lesson.

// field is the subject of a column. The columns stand in this order.
type field uint8

const (
	timerField    field = iota
	progressField       // match and next in one column, for a lesson
	termField
	voteField
	commitField
	appliedField
	stateField
	matchField
	nextField
	storeField
)

// column has a value for each node.
type column struct {
	field field
	title string
	width int
}

// widthOf returns the width of some columns, with a gap before each.
func widthOf(columns []column) (width int) {
	for _, c := range columns {
		width += c.width + c.gap()
	}
	return width
}

// gap returns the blank columns before a column. The leader's fields stand apart from the node's own ones.
func (c *column) gap() int {
	if c.field == stateField {
		return 2
	}
	return 1
}

// isOfLeader reports whether a field has what the leader knows of a node.
func (f field) isOfLeader() bool { return f == stateField || f == matchField || f == nextField }

// chooseColumns returns the columns beside logs of that width, and those below them. They have no cells yet.
func (p *picture) chooseColumns(width int) (beside, below []column) {
	if p.hasLevels() {
		return p.chooseLevelColumns(width)
	}
	return p.chooseLessonColumns(width), nil
}

// chooseLessonColumns returns the columns for logs of that width. Only the layout, the kind of source and the text
// decide, so no column comes or goes with a step.
func (p *picture) chooseLessonColumns(width int) (columns []column) {
	needed, optional := p.rankFields()
	for _, f := range needed {
		columns = append(columns, p.measureColumn(f, width))
	}
	for _, f := range optional {
		if slices.Contains(needed, f) || p.Unknown()&fieldFacts[f] != 0 {
			continue
		}
		c := p.measureColumn(f, width)
		if width-widthOf(columns)-c.width-1 < p.leastEntryWidth(width) {
			break
		}
		columns = append(columns, c)
	}
	slices.SortFunc(columns, compareFields)
	return columns
}

// leastEntryWidth returns the part of a width that the entries keep. They keep more if a lesson is about old ones.
func (p *picture) leastEntryWidth(width int) int {
	const usual, marked = 29, 48
	if p.marksOldEntry() {
		return marked
	}
	return max(usual, width*3/5)
}

// rankFields returns the fields that always have a column, and the others by their right to one.
func (p *picture) rankFields() (needed, optional []field) {
	if isPlain(p.Frame) {
		return []field{storeField}, nil
	}
	if p.needsWideStore() {
		needed = append(needed, storeField)
	}
	if p.wantsProgress() && p.plan.RowStep == 1 {
		needed = append(needed, progressField)
	}
	if p.plan.Boxes[0].H == 1 {
		needed = append(needed, termField)
	}
	optional = []field{storeField, commitField, voteField}
	if p.countsTicks {
		optional = append(optional, timerField)
	}
	optional = append(optional, appliedField)
	if !p.wantsProgress() {
		optional = append(optional, progressField)
	}
	return needed, optional
}

func (p *picture) marksKey() bool { return p.MarksKind(frame.Key) }

const usualPairWidth = len("color=red")

// needsWideStore reports whether a lesson points at a key, or has a store whose first pair would lose its value.
func (p *picture) needsWideStore() bool {
	hasLongPair := func(n *view.Node) bool {
		for key, value := range n.KV.All {
			return len(key)+len("=")+len(value) > usualPairWidth
		}
		return false
	}
	return p.marksKey() || p.Lesson != nil && !p.cutsPairs && slices.ContainsFunc(p.nodes, hasLongPair)
}

// measureColumn returns a column for logs of that width.
func (p *picture) measureColumn(f field, width int) column {
	c := column{field: f, title: p.titleOf(f)}
	if p.hasLevels() && f != storeField {
		c.width = max(p.measureNumber(f), grid.Width(c.title))
	} else {
		c.width = p.measureField(f, width)
	}
	return c
}

// formatCell returns the value of a node in a column. It appends to an empty cell.
func (p *picture) formatCell(cell paint.Cell, c *column, n *view.Node) paint.Cell {
	if c.field.isOfLeader() {
		return append(cell, p.formatProgressCell(c.field, n.ID, c.width))
	}
	switch node := nodestate.Of(p.Frame, n); {
	case !isKnown(c.field, n):
		return nil
	case c.field == storeField && (n.KV.Len() > 0 || isPlain(p.Frame)):
		return node.Keys(c.width)
	case p.hasNumbers() && c.field != storeField:
		return append(cell, p.formatNumberCell(c.field, node, c.width))
	default:
		return append(cell, p.formatField(c.field, node))
	}
}

// measureField returns the width of a column, whatever its values are. The store gets a share of the logs' width.
func (p *picture) measureField(f field, width int) int {
	const ofNumber = len("100000")
	switch f {
	case storeField:
		if p.needsWideStore() || isPlain(p.Frame) {
			return p.measureStores(width / 2)
		}
		return max(width/5, usualPairWidth)
	case timerField:
		return len("10 of 20")
	case progressField:
		return p.NodeWidth() + len(":match,next")
	case termField:
		return max(grid.Width(p.titleOf(f)), len("1000"))
	case voteField:
		return max(grid.Width(p.titleOf(f)), p.NodeWidth())
	}
	return max(grid.Width(p.titleOf(f)), ofNumber)
}

// measureStores returns the width of the widest store, for a lesson that is about the keys.
func (p *picture) measureStores(most int) int {
	width := grid.Width(p.titleOf(storeField))
	for _, n := range p.nodes {
		width = max(width, paint.Width(nodestate.Of(p.Frame, n).Keys(most)))
	}
	return min(width, most)
}

func (p *picture) titleOf(f field) string {
	switch f {
	case timerField:
		return p.T("timer")
	case progressField:
		if p.leader() == nil {
			return "match,next"
		}
		return p.Node(p.View().Leader()) + ":match,next"
	case termField:
		return p.T("term")
	case voteField:
		return p.T("vote")
	case commitField:
		return p.T("commit")
	case appliedField:
		return p.T("applied")
	case stateField:
		if lead := p.progressOwner(); lead != nil {
			return p.F("%v's progress", lead.ID)
		}
		return "progress"
	case matchField:
		return "match"
	case nextField:
		return "next"
	}
	return "kv"
}

// fieldFacts has what a source must know for a field.
var fieldFacts = [...]view.Facts{
	timerField: view.FactTimers, termField: view.FactTerm, voteField: view.FactTerm, commitField: view.FactCommit,
	appliedField: view.FactApplied, storeField: view.FactStore,
	stateField: view.FactProgress, matchField: view.FactProgress, nextField: view.FactProgress,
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
		return p.formatNumber(n.Term, n.Was.Term)
	case voteField:
		return p.formatVote(n)
	case commitField:
		return p.formatNumber(n.Commit, n.Was.Commit)
	case appliedField:
		if n.Down() {
			return noValue
		}
		return p.formatNumber(n.Applied, n.Was.Applied)
	}
	return noValue
}

func (p *picture) formatNumber(now, was uint64) paint.Piece {
	return formatValue(p.lastNumber.format(now, func() string { return strconv.FormatUint(now, 10) }), now != was)
}

// lastText keeps the text of a number, because most nodes have the same one as the node before.
type lastText struct {
	number uint64
	text   string
}

func (l *lastText) format(number uint64, write func() string) string {
	if l.text == "" || l.number != number {
		l.number, l.text = number, write()
	}
	return l.text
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
	const matchWidth = 5
	indent := grid.Width(p.Node(lead.ID)) + 1
	text := strconv.AppendUint(appendBlanks(make([]byte, 0, 64), indent), progress.Match, 10)
	text = appendBlanks(text, max(indent+matchWidth-len(text), 0)+1)
	return paint.In(paint.Dim, string(strconv.AppendUint(text, progress.Next, 10)))
}

func appendBlanks(text []byte, count int) []byte {
	for range count {
		text = append(text, ' ')
	}
	return text
}

// drawColumns draws the titles, and the cells of the nodes with the indexes in rows.
func (p *picture) drawColumns(c grid.Canvas, columns []column, rows []int) {
	x, room := 0, make(paint.Cell, 0, 1)
	for _, col := range columns {
		x += col.gap()
		indent := func(width int) int {
			if isNumber := col.field != storeField && col.field != stateField; isNumber && p.hasLevels() {
				return max(col.width-width, 0)
			}
			return 0
		}
		c.Text(x+indent(grid.Width(col.title)), 0, paint.Dim, col.title)
		for k, i := range rows {
			cell := c.Sub(grid.Rect{X: x, Y: 1 + k*p.plan.RowStep, W: col.width, H: 1})
			value := p.formatCell(room, &col, p.nodes[i])
			paint.Write(cell, indent(paint.Width(value)), 0, cell.W(), value...)
			switch {
			case col.field == storeField:
				nodestate.LocateKeys(p.Frame, cell, value)
			case col.field == progressField, col.field.isOfLeader():
				p.Locate(cell, grid.Rect{W: cell.W(), H: 1}, frame.Item{Kind: frame.Member, Number: uint64(p.nodes[i].ID)})
			}
		}
		x += col.width
	}
}
