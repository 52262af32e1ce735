package readytable

import (
	"slices"
	"strings"

	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the table for one tick. Each of its Readies has the row that it has in the whole table.

// heightWithVerbs is the least height of a table with two rows of titles: the verbs, and the names of the columns.
const heightWithVerbs = 6

// verbs has what a node does with each field of a Ready.
var verbs = map[view.ReadyPart]say.Word{
	view.PartHardState: say.Word("save"), view.PartEntries: say.Word("save"), view.PartMessages: say.Word("send"),
	view.PartCommittedEntries: say.Word("apply"), view.PartSnapshot: say.Word("save+apply"),
}

// DrawTick draws the Readies of f.Tick into a pane. A table that has the tick of each row fills its spare rows with earlier
// Readies, which are dim.
func DrawTick(f *frame.Frame, pane frame.Pane, c grid.Canvas) {
	w, top := newWriter(f, c.W(), narrowTick), 1
	isPhone := w.columns[gotColumn].width == 0 // its title needs the whole border
	if c.H() >= heightWithVerbs || isPhone {
		top = 2
	}
	height := max(c.H()-top, 0)
	lines, hidden := fitLines(w.listTick(), height, f.ShowsTickEnd)
	rows := say.Each(lines, w.rowOfLine)
	w.numberTicks(rows, func(i int) int { return lines[i].step })
	if w.columns[tickColumn].width > 0 {
		rows = slices.Concat(w.earlierRows(height-len(rows)), rows)
	}
	s, titleEnd := w.newSheet(pane, rows), w.columns[firstPartColumn].x
	switch {
	case top == 1:
		paint.Heading(c, w.tickTitle(hidden, titleEnd))
		s.drawTitles(c, firstPartColumn, paint.Title)
	case isPhone:
		paint.Heading(c, w.tickTitle(hidden, c.W()))
		s.drawTitles(c.Row(1), tickColumn, paint.Dim)
	default:
		paint.Heading(c, w.tickTitle(hidden, titleEnd+verbIndent))
		w.drawVerbs(c, s.titles)
		s.drawTitles(c.Row(1), tickColumn, paint.Dim)
	}
	s.drawRows(f, c.Sub(grid.Rect{Y: top, W: c.W(), H: height}))
}

// earlierRows returns up to so many rows from before the tick.
func (w *writer) earlierRows(count int) []row {
	t := newTable(w.Frame)
	t.listed = t.countUpTo(w.Tick.Before.Step)
	if t.listed == 0 || count == 0 {
		return nil
	}
	rows := t.rowsOf(w, t.linesAround(t.listed-1, count))
	for i := range rows {
		r := &rows[i]
		r.isDim, r.isHighlighted = true, false
		r.item, r.isClickOnly = frame.Item{Kind: frame.Moment, Node: r.item.Node, Step: r.item.Step}, true
	}
	return rows
}

// tickTitle returns the title of the table, which must end before a column. After the tick, it counts the hidden rows, or else
// names the key that opens a row.
func (w *writer) tickTitle(hidden, end int) []paint.Piece {
	name := w.nameTicks()
	remarks := []string{""}
	key := w.Key(keyaction.PreviousReady.Name(), "(")
	switch opens := w.F("%s opens ▸", key); {
	case w.Tick.Skipped > 0:
		remarks = []string{w.F("only its last %d steps", w.At-w.Tick.Before.Step), w.T("only its end")}
	case hidden > 0:
		count := w.F("%d more", hidden)
		remarks = []string{count + " " + w.Signs.Keys("↑↓") + " · " + opens, count + " " + w.Signs.Keys("↑↓"), count}
	case w.TickRow > 0 && w.TickRow < w.At:
		remarks = []string{w.F("key %s opens ▸", key), opens, ""}
	}
	remark := strings.TrimSuffix(grid.Fit(end-margin-grid.Width(name+" ·  "), remarks...), " · ")
	if remark == "" {
		return paint.CellOf(paint.Title, name)
	}
	return []paint.Piece{paint.In(paint.Title, name), paint.Label(" · " + remark)}
}

// nameTicks names the ticks of the rows. The first ones can be the rest of the tick before, such as the Ready of a put.
func (w *writer) nameTicks() string {
	tick, rows := w.Tick.After.Tick, w.rowsOfTick()
	switch {
	case w.columns[tickColumn].width > 0:
		return w.F("up to tick %d", tick)
	case w.Tick.Phase == ticksummary.Between:
		return w.F("tick %d, later", tick)
	case len(rows) > 0 && w.clockOf(rows[0].Step) < tick:
		return w.F("tick %d–%d", w.clockOf(rows[0].Step), tick)
	}
	return w.F("tick %d", tick)
}

// rowsOfTick returns the Readies and the faults of the tick.
func (w *writer) rowsOfTick() []readylist.Row {
	list := &w.Summary.Readies
	first, _ := list.Find(w.Tick.Before.Step+1, 0)
	end, _ := list.Find(w.At+1, 0)
	return list.Rows()[first:end]
}

// verbIndent leaves room for the title before the first verb.
const verbIndent = 5

// drawVerbs draws the verb of each field above its name. A narrow table has the verb of a snapshot in its remark.
func (w *writer) drawVerbs(c grid.Canvas, titles [columnCount]string) {
	for i := firstPartColumn; i < columnCount; i++ {
		x, verb := w.columns[i].x-1, " "+w.Say(verbs[partIn(i)])+" "
		if i == firstPartColumn {
			x += verbIndent
		}
		if i < snapshotColumn || titles[i] == string(view.PartSnapshot) {
			c.Text(min(x, c.W()-grid.Width(verb)), 0, paint.Text, verb)
		}
	}
}

// rowOfLine returns the row for a line of the tick.
func (w *writer) rowOfLine(l tickLine) (r row) {
	switch l.kind {
	case readyLine, faultLine:
		r = w.rowOf(l.listed)
		if w.Lesson != nil && l.kind == readyLine {
			r.marked = w.markedCells(l.listed, &r.cells)
		}
	case remarkLine:
		r = row{text: append([]paint.Piece{paint.In(paint.Faint, "└ ")}, l.remark...), textColumn: w.firstColumnAfterName()}
	case nodeLine:
		r = w.nodeRow(l.node)
	case foldLine:
		r = row{text: paint.CellOf(paint.Dim, w.describeFold(l.folded)), textColumn: nodeColumn}
	}
	if l.kind == remarkLine && l.isFirst {
		r.cells[nodeColumn] = paint.Label(w.Node(l.id))
	}
	r.isClickOnly, r.isHighlighted = true, l.isHighlighted
	if l.listed.IsReady {
		r.item = frame.Item{Kind: frame.Moment, Node: l.id, Step: l.listed.Step}
	}
	return r
}

func (w *writer) firstColumnAfterName() int {
	if w.columns[gotColumn].width > 0 {
		return gotColumn
	}
	return firstPartColumn
}

// describeFold counts the Readies with only heartbeats, and names the nodes without a Ready.
func (w *writer) describeFold(folded []tickLine) string {
	var texts []any
	var idle []view.NodeID
	heartbeats, messages := 0, 0
	for _, l := range folded {
		switch {
		case l.kind == readyLine:
			heartbeats++
		case w.hasReady(l.id):
			messages += len(l.node.Unanswered)
		default:
			idle = append(idle, l.id)
		}
	}
	if heartbeats > 0 {
		texts = append(texts, w.Plural(heartbeats, "1 Ready with only heartbeats", "%d Readies with only heartbeats"))
	}
	if idle != nil {
		slices.Sort(idle)
		texts = append(texts, w.F("no Ready on %s", w.notation.Nodes(idle, len(idle) > 3)))
	}
	if messages > 0 {
		texts = append(texts, w.Plural(messages, "1 message without a Ready", "%d messages without a Ready"))
	}
	return w.Say(say.Join(texts, " · "))
}
