package readytable

import (
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/plainwords"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file makes the rows of a sheet from the rows of the list of Readies.

// writer makes the rows for some columns.
type writer struct {
	*frame.Frame
	columns  columns
	notation notation.Writer
	// clockTitle is the title of tickColumn, and clockOf returns its value for a step.
	clockTitle string
	clockOf    func(step int) int
}

// newWriter returns the writer for a pane of that width. A recording has neither ticks nor the calls into raft.
func newWriter(f *frame.Frame, width int, narrow widths) writer {
	w := writer{Frame: f, notation: plainwords.NotationAt(f, f.View()), columns: placeColumns(width, f.NodeWidth(), narrow)}
	w.clockTitle, w.clockOf = f.T("tick"), func(step int) int { return f.Step(step).Tick }
	if f.Recorded() {
		w.clockTitle, w.clockOf = f.T("step"), func(step int) int { return step }
		w.columns.joinWithNext(gotColumn)
	}
	return w
}

// joinWithNext gives the room of a column to the next one.
func (all *columns) joinWithNext(i int) {
	if c := all[i]; c.width > 0 {
		all[i], all[i+1] = column{}, column{c.x, c.width + 1 + all[i+1].width}
	}
}

func (w *writer) newSheet(pane frame.Pane, rows []row) sheet {
	s := sheet{pane: pane, columns: w.columns, rows: rows}
	s.titles[tickColumn], s.titles[gotColumn] = w.clockTitle, w.Within("Ready", "got")
	if w.columns[numberColumn].width > 0 { // the title spans that column too
		s.titles[nodeColumn] = "Ready"
	}
	for i := firstPartColumn; i < columnCount; i++ {
		s.titles[i] = grid.Clip(grid.Fit(w.columns[i].width, partTitles[partIn(i)]...), w.columns[i].width)
	}
	return s
}

// numberTicks gives each row its tick, unless the row above has the same one. stepOf returns the step of a row, or -1.
func (w *writer) numberTicks(rows []row, stepOf func(i int) int) {
	last := -1
	for i := range rows {
		step := stepOf(i)
		if step < 0 || w.clockOf(step) == last {
			continue
		}
		last = w.clockOf(step)
		text := w.CellText(w.Step(step), tickColumn, 0, func() string { return strconv.Itoa(last) })
		rows[i].cells[tickColumn] = paint.Label(cutFromLeft(text, w.columns[tickColumn].width))
	}
}

// foldRow returns the row for count Readies with only heartbeats, from first to last.
func (w *writer) foldRow(first, last readylist.Row, count int) row {
	type key struct {
		first, last *view.Step
		count, room int
		unfolds     string
	}
	room, unfolds := w.columns[snapshotColumn].x-w.columns[nodeColumn].x, w.Key(keyaction.Unfold.Name(), "O")
	text := memo.Get(w.Memo, key{w.Step(first.Step), w.Step(last.Step), count, room, unfolds}, func() []paint.Piece {
		text := w.Say(first.SayFold(w.Step, last, count))
		return paint.CellOf(paint.Dim, grid.Fit(room, w.F("%s; %s unfolds them", text, unfolds), text))
	})
	return row{text: text, textColumn: nodeColumn}
}

// rowOf returns the row of a Ready or a fault.
func (w *writer) rowOf(r readylist.Row) row {
	if r.IsReady {
		return w.readyRow(r)
	}
	s := w.Step(r.Step)
	text := w.CellText(s, columnCount+r.Event, 0, func() string { return w.Say(r.SayFault(w.Step)) })
	return row{text: []paint.Piece{paint.In(paint.Faint, "── "), paint.In(faultStyle(&s.Events[r.Event]), text)}, textColumn: nodeColumn, isRule: true}
}

func faultStyle(e *view.Event) grid.Style {
	switch weight := e.Kind.Weight(); {
	case e.IsRepair() || e.StopCause() == view.StoppedByRemoval || weight < view.Warning:
		return paint.Dim
	case weight == view.Bad:
		return paint.Bad
	}
	return paint.Warn
}

func (w *writer) readyRow(r readylist.Row) row {
	s, rd, nameStyle := w.Step(r.Step), r.Ready(w.Step), paint.Text
	line := row{hasChange: r.HasChange(w.Step)}
	if r.CutAt > 0 && r.CutAt <= max(w.At, w.SeenUpTo) {
		if n := w.Step(r.CutAt).View.Node(r.Node); !n.Removed || n.Failure != nil { // a removal is no fault
			nameStyle = paint.Bad
		}
		line.cutSign = paint.In(nameStyle, "✗")
	}
	number := w.CellText(s, numberColumn, 0, func() string { return "#" + strconv.Itoa(rd.Number) })
	line.cells[nodeColumn] = paint.In(nameStyle, w.Node(r.Node))
	line.cells[numberColumn] = paint.In(nameStyle, cutFromLeft(number, w.columns[numberColumn].width))
	if width := w.columns[gotColumn].width; width > 0 {
		line.cells[gotColumn] = paint.Plain(w.formatGot(r, width))
	}
	isEmpty := true
	for i := firstPartColumn; i < columnCount; i++ {
		width := w.columns[i].width
		line.cells[i] = paint.In(paint.Faint, "·")
		text := w.CellText(s, i, width, func() string { return w.formatPart(r, partIn(i), width) })
		if text != "" {
			line.cells[i], isEmpty = paint.In(w.partStyle(rd, partIn(i)), text), false
		}
	}
	if isEmpty { // its fields have no column
		clear(line.cells[firstPartColumn:])
		line.text, line.textColumn = paint.CellOf(paint.Dim, "("+w.Say(rd)+")"), firstPartColumn
	}
	return line
}

// formatPart returns a field of a Ready, "" if it is empty. A part of a number would be false, so a cut sign replaces a text that
// does not fit. A snapshot keeps its index if only that fits.
func (w *writer) formatPart(r readylist.Row, part view.ReadyPart, width int) string {
	text := r.Cell(w.notationAt(r.Step), w.Step, part, width).String()
	if part == view.PartSnapshot && text != "" {
		return grid.Fit(width, text, strconv.FormatUint(r.Ready(w.Step).Snapshot.Index, 10), "…")
	}
	return grid.Fit(width, text, "…")
}

// formatGot returns the last call into raft that has added to a Ready. It begins with a cut sign if earlier ones can have too.
func (w *writer) formatGot(r readylist.Row, width int) string {
	return w.CellText(w.Step(r.Step), gotColumn, width, func() string {
		call, _ := w.Causes.At(r.Step).LastCall(r.Node, r.Ready(w.Step), frame.LookBack)
		earlier := "… "
		if call.IsOnly {
			earlier = ""
		}
		switch {
		case call.Message != nil:
			return earlier + w.formatReceived(call.Message, call.Step-1, width-grid.Width(earlier))
		case call.Function == "Tick":
			return earlier + w.T("tick")
		case call.Function == "Step", call.Function == "":
			return grid.Clip(w.Say(r.SayCause(w.Step, w.Causes)), width)
		}
		return grid.Fit(width, w.Say(r.SayCause(w.Step, w.Causes)), earlier+call.Function+"()", earlier+call.Function)
	})
}

// notationAt returns the notation for the messages that exist after a step. Only plain words need to read that step.
func (w *writer) notationAt(step int) notation.Writer {
	if !w.HasPlainNames() {
		return w.notation
	}
	return plainwords.NotationAt(w.Frame, &w.Step(step).View)
}

// formatReceived returns a message that exists after a step, with its sender. A narrow column keeps the name, and the sign of a
// refusal.
func (w *writer) formatReceived(m *view.Message, step, width int) string {
	labels := w.notationAt(step).NamedLabels(m)
	forms := say.Each(labels, func(label string) string { return label + " ← " + w.Node(m.From) })
	tight := say.Each(labels, func(label string) string { return label + "←" + w.Node(m.From) })
	return grid.Fit(width, slices.Concat(forms, tight, labels)...)
}

// markedCells returns the cells at which a lesson can point: the fields of the shown Ready, and the entries of any Ready.
func (w *writer) markedCells(r readylist.Row, cells *[columnCount]paint.Piece) (marked []markedCell) {
	rd := r.Ready(w.Step)
	entries := map[view.ReadyPart][]raftpb.Entry{view.PartEntries: rd.Entries, view.PartCommittedEntries: rd.CommittedEntries}
	for i := firstPartColumn; i < columnCount; i++ {
		if isEmpty := cells[i].Style == paint.Faint || cells[i].Text == ""; !isEmpty && itemOf(r) == Shown(w.Frame) {
			marked = append(marked, markedCell{i, frame.Item{Kind: frame.ReadyField, Name: string(partIn(i))}})
		}
		for _, e := range entries[partIn(i)] {
			marked = append(marked, markedCell{i, frame.Item{Kind: frame.Entry, Node: r.Node, Step: r.Step, Number: e.Index}})
		}
	}
	return marked
}

// partStyle returns the style of a field that is not empty.
func (w *writer) partStyle(rd *view.Ready, part view.ReadyPart) grid.Style {
	ofLast := func(entries []raftpb.Entry) grid.Style {
		if _, lastChange := w.notation.Survey(entries); lastChange > 0 {
			return paint.AccentStrong
		}
		return paint.Term(entries[len(entries)-1].Term)
	}
	switch {
	case part == view.PartEntries:
		return ofLast(rd.Entries)
	case part == view.PartCommittedEntries:
		return ofLast(rd.CommittedEntries)
	case part == view.PartSnapshot:
		return paint.Term(rd.Snapshot.Term)
	case part == view.PartMessages && slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.Snapshot != nil }):
		return paint.Snapshot
	case part == view.PartMessages && slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.Reject }):
		return paint.Warn
	}
	return paint.Text
}
