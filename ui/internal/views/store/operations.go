package store

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/offer"
	"raftviz/ui/internal/summary"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// maxTableWidth is the largest width of the table. In a wider one the columns would be far apart.
const maxTableWidth = 150

// A table that is narrower than minWideTable has no numbers of requests and steps. If it is higher than minVerdictHeight,
// the verdict has a row of its own.
const minWideTable, minVerdictHeight = 70, 4

// DrawOperations draws the operations that clients have started up to the current step, with their
// state at this step.
func DrawOperations(f *frame.Frame, c grid.Canvas) {
	c = drawHanging(f, c)
	ops := f.Summary.OperationsUpTo(f.At)
	title := []paint.Piece{paint.In(paint.Title, f.T("operations"))}
	if len(ops) == 0 {
		paint.WriteWrapped(paint.Heading(c, title), 3, 0, paint.Faint, noRequests(f))
		return
	}
	body := c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
	narrow := body.W() < minWideTable
	ownRow := narrow && body.H() > minVerdictHeight
	if ownRow {
		paint.Write(body, 3, 0, body.W()-1, verdict(f, body.W()-4)...)
		body = body.Sub(grid.Rect{Y: 1, W: body.W(), H: body.H() - 1})
	}
	requestWidth := min(max((body.W()+5)/6, 14), 30)
	table := paint.NewTable(min(body.W(), maxTableWidth),
		paint.Column{Title: "#", Width: max(len(fmt.Sprint(len(f.Summary.Operations))), 3), Right: true, Hidden: narrow},
		paint.Column{Title: f.T("request"), Width: requestWidth}, paint.Column{Title: f.T("on"), Width: f.NodeWidth()},
		paint.Column{Title: f.T("step"), Width: max(len(fmt.Sprint(f.Newest)), 5), Hidden: narrow}, paint.Column{Title: f.T("outcome")},
		paint.Column{Title: f.T("took"), Width: 8, Right: true, Optional: true, Hidden: narrow})
	table.Head(body)
	cursor := f.Cursors[frame.OperationsPane]
	chosen, ok := f.Summary.Find(cursor.Step, cursor.Number)
	if cursor.Kind != frame.Operation || !ok || chosen >= len(ops) {
		chosen = -1
	}
	rows := body.Sub(grid.Rect{Y: 1, W: body.W(), H: body.H() - 1})
	_, room := table.Rest(outcomeColumn)
	list := frame.List{
		Pane: frame.OperationsPane, Len: len(ops), Chosen: chosen, Tail: true,
		Item: func(i int) frame.Item {
			return frame.Item{Kind: frame.Operation, Node: ops[i].Node, Step: ops[i].Asked, Number: ops[i].ID}
		},
		Draw: func(row grid.Canvas, i int) {
			table.Row(row, cells(f, &ops[i], shortened(fate(f, &ops[i]), room))...)
		},
	}
	if len(ops) < rows.H() {
		list = withReasonsBelow(f, list, ops, table, rows, room)
	}
	top := f.List(rows, list)
	title = append(title, more(f, top, list.Len-top-rows.H())...)
	var right []paint.Piece
	if !ownRow {
		right = verdict(f, c.W()-10-paint.Width(title))
	}
	paint.Heading(c, title, right...)
}

// drawHanging lists the requests that a program has not answered at the bottom of a canvas, in at most half of its rows. It
// returns the rest of the canvas.
func drawHanging(f *frame.Frame, c grid.Canvas) grid.Canvas {
	if f.Hanging == nil {
		return c
	}
	const indent = 3
	var rows []string
	for _, h := range f.Hanging(f.At) {
		if rows = append(rows, grid.Wrap(f.Say(h.Text), c.W()-indent-1)...); len(rows) > c.H()/2 {
			rows = append(rows[:max(c.H()/2-1, 0)], "…")
			break
		}
	}
	top := max(c.H()-len(rows), 0)
	for i, row := range rows {
		c.Text(indent, top+i, paint.Warn, row)
	}
	return c.Sub(grid.Rect{W: c.W(), H: top})
}

// outcomeColumn is the position of the outcome in the table.
const outcomeColumn = 4

// shortened returns an outcome whose last piece has only the clauses that fit a width. If none does, the outcome stays whole.
// A warning behind the reason is more important than the reason.
func shortened(outcome paint.Cell, width int) paint.Cell {
	const withWarning = 5 // the state, the reason and the warning, with two separators
	if len(outcome) == withWarning && paint.Width(outcome) > width {
		outcome = slices.Delete(outcome, 1, 3)
	}
	last := &outcome[len(outcome)-1]
	room := width - paint.Width(outcome[:len(outcome)-1])
	if text := grid.FirstClause(last.Text, room); grid.Width(text) <= room {
		last.Text = text
	}
	return outcome
}

// noRequests returns the text of the empty pane.
func noRequests(f *frame.Frame) string {
	if f.Kind() == view.SteppedProgram { // it decides itself how it reads, and the pane lacks the requests of "http"
		return f.T("there was no put, get or read up to this step")
	}
	if f.Past() {
		return f.T("there were no client requests up to this step")
	}
	put := f.KeyIf(!offer.Put(f.View()).Exists(), keyaction.Put.Name(), "p")
	return f.F("there are no client requests yet: %s puts a key, :read KEY reads it linearizably, %s reads it from the store of one node", put, f.Key(keyaction.Get.Name(), "g"))
}

// withReasonsBelow returns a list in which the reason of an outcome has rows of its own, if the outcome is wider than its
// column. It returns the plain list if the canvas has too few rows for that.
func withReasonsBelow(f *frame.Frame, plain frame.List, ops []summary.Operation, table *paint.Table, c grid.Canvas, column int) frame.List {
	const indent, headPieces = 5, 2 // an outcome begins with its state and a separator
	var items []frame.Item
	var draws []func(grid.Canvas)
	list := plain
	for i := range ops {
		outcome, reason := fate(f, &ops[i]), ""
		if len(outcome) > headPieces && paint.Width(outcome) > column {
			for _, p := range outcome[headPieces:] {
				reason += p.Text
			}
			outcome = outcome[:1]
		}
		if i == plain.Chosen {
			list.Chosen = len(items)
		}
		items = append(items, plain.Item(i))
		rowCells := cells(f, &ops[i], outcome)
		draws = append(draws, func(row grid.Canvas) { table.Row(row, rowCells...) })
		if reason == "" {
			continue
		}
		for _, line := range grid.Wrap(reason, c.W()-indent-1) {
			items = append(items, frame.Item{})
			draws = append(draws, func(row grid.Canvas) { row.Text(indent, 0, paint.Dim, line) })
		}
	}
	if len(items) > c.H() {
		return plain
	}
	list.Len = len(items)
	list.Item = func(i int) frame.Item { return items[i] }
	list.Draw = func(row grid.Canvas, i int) { draws[i](row) }
	return list
}

// cells returns the row of an operation.
func cells(f *frame.Frame, o *summary.Operation, outcome paint.Cell) []paint.Cell {
	id := ""
	if o.ID > 0 {
		id = fmt.Sprint(o.ID)
	}
	return []paint.Cell{
		paint.CellOf(paint.Dim, id), paint.CellOf(paint.Text, o.Brief().Asks()), paint.CellOf(paint.Text, f.Node(o.Node)),
		paint.CellOf(paint.Dim, fmt.Sprint(o.Asked)), outcome, took(f, o),
	}
}

// fate returns the state of an operation at the shown step: lost, refused, overwritten, pending, or its answer.
func fate(f *frame.Frame, o *summary.Operation) paint.Cell {
	in := f.Language
	colon := paint.Label(in.T(": "))
	if o.Has204() || f.Summary.HasLate204(o.Request, f.At) {
		return fateAfter204(f, o)
	}
	switch o.FateIn(f.View()) {
	case summary.Lost:
		if o.Status != 0 {
			return paint.Cell{paint.In(paint.Bad, in.T("✗ error")), colon, paint.Plain(in.Say(o.Why))}
		}
		return paint.Cell{paint.In(paint.Bad, in.T("✗ no answer")), colon, paint.Plain(in.Say(o.ReasonIn(f.View())))}
	case summary.Refused:
		return paint.Cell{paint.In(paint.Bad, in.T("✗ refused")), colon, paint.Plain(in.Say(o.Why))}
	case summary.Overwritten:
		rival := in.Say(o.OutcomeIn(f.View()))
		outcome := paint.CellOf(paint.Bad, "✗ "+rival)
		if o.Fate != summary.Acknowledged {
			outcome = paint.Cell{paint.In(paint.Bad, in.T("✗ can never be committed")), colon, paint.Plain(rival)}
		}
		if clientWaits(f, o) {
			outcome = append(outcome, paint.Label(in.T("; ")), paint.In(paint.Warn, in.T("its client waits")))
		}
		return outcome
	case summary.Pending:
		return paint.CellOf(paint.Accent, in.T("○ pending"))
	}
	answer := paint.Plain(in.Say(o.Answer()))
	switch c := f.Summary.DisputedBy(o, f.At); {
	case c != nil:
		return paint.Cell{paint.In(paint.Bad, in.T("≠ differs")), colon, answer, paint.Label(in.F("; found in step %d", c.Step))}
	case o.Kind == view.PutRequest:
		return paint.Cell{paint.In(paint.Good, in.T("✓ acknowledged")), paint.In(paint.Term(o.AcknowledgedTerm), " "+notate.Position(o.AcknowledgedTerm, o.AcknowledgedIndex))}
	case o.Stale != nil:
		return paint.Cell{paint.In(paint.Warn, in.T("≠ stale")), colon, answer, paint.Label(in.T("; ") + in.Say(o.Stale))}
	case o.Kind == view.GetRequest && f.Unknown().Has(view.FactStore):
		return paint.Cell{paint.In(paint.Good, in.T("✓ got")), colon, answer}
	case o.Kind == view.GetRequest:
		return paint.Cell{paint.In(paint.Good, in.T("✓ got")), colon, answer, paint.Label(in.T(", from the node's own store"))}
	}
	return paint.Cell{paint.In(paint.Good, in.T("✓ answered")), colon, answer}
}

// fateAfter204 returns the state of a put whose client has not waited.
func fateAfter204(f *frame.Frame, o *summary.Operation) paint.Cell {
	fate := f.Summary.FateOfPut(f.View(), o.Request)
	lost := func(why say.Sayer) paint.Cell {
		return paint.Cell{paint.In(paint.Bad, "✗ "+f.Say(fate.After204())), paint.Label(f.T(": ")), paint.Plain(f.Say(why))}
	}
	switch fate {
	case trace.Committed:
		return paint.Cell{paint.In(paint.Good, "✓ "+f.Say(fate.After204())), paint.In(paint.Term(o.Term), " "+notate.Position(o.Term, o.Index))}
	case trace.Impossible:
		return lost(say.New("it can never be committed; %s", o.OutcomeIn(f.View())))
	case trace.Gone:
		return lost(o.ReasonIn(f.View()))
	}
	return paint.CellOf(paint.Warn, "○ "+f.Say(f.Summary.OutcomeOf(f.View(), o)))
}

// clientWaits reports whether the node still has the request of an operation at the shown step.
func clientWaits(f *frame.Frame, o *summary.Operation) bool {
	return slices.ContainsFunc(f.View().Requests, func(r *view.Request) bool { return r.ID == o.ID && r.Step == o.Step })
}

// took returns the number of steps that an operation took, or for which it has been pending. It returns nil for an
// operation that ended in the step in which it started, and for one that has failed without its client's knowledge.
func took(f *frame.Frame, o *summary.Operation) paint.Cell {
	end := o.End
	switch {
	case o.NoWait, f.Summary.HasLate204(o.Request, f.At):
		return nil
	case o.FateIn(f.View()) == summary.Pending:
		end = f.At
	case o.Fate == summary.Overwritten || clientWaits(f, o):
		return nil
	}
	if end == o.Asked {
		return nil
	}
	return paint.CellOf(paint.Dim, f.Plural(end-o.Asked, "1 step", "%d steps"))
}

// verdict returns whether the operations are linearizable, if this was checked.
func verdict(f *frame.Frame, room int) []paint.Piece {
	v := f.Verdict
	switch {
	case f.View().HasRemote():
		return []paint.Piece{paint.Label(grid.Fit(room, f.T("linearizability: not checked, because other processes have clients too"), f.T("not checked")))}
	case v != nil && len(v.Violations) > 0:
		text := f.F("✗ not linearizable: %s", cmp.Or(v.Violations[0].Cause, v.Violations[0].Text))
		return []paint.Piece{paint.In(paint.Bad, grid.ClipWords(grid.FirstClause(text, room), room))}
	case v != nil && v.Unjudged != nil:
		return []paint.Piece{paint.Label(grid.ClipWords(f.F("linearizability is not checked: %s", v.Unjudged), room))}
	case v != nil && v.Operations == 0:
		return []paint.Piece{paint.Label(f.T("linearizability: only puts and reads are checked"))}
	case v != nil && f.Kind() == view.SteppedProgram && !f.Summary.HasAnsweredRead(v.Step): // puts are linearizable even if they are lost
		return []paint.Piece{paint.Label(f.F("linearizability: no read was answered up to step %d", v.Step))}
	case v != nil:
		operations := f.Plural(v.Operations, "1 operation", "%d operations")
		isGet := func(o summary.Operation) bool { return o.Kind == view.GetRequest }
		short := operations
		if slices.ContainsFunc(f.Summary.OperationsUpTo(f.At), isGet) {
			short = f.T("without GETs")
			operations += f.T(", ") + short
		}
		text := func(checked string) string { return f.F("✓ linearizable up to step %d (%s)", v.Step, checked) }
		good := paint.In(paint.Good, grid.Fit(room, text(operations), text(short)))
		newer := len(f.Summary.OperationsUpTo(f.At)) - len(f.Summary.OperationsUpTo(v.Step))
		if f.Checks || newer == 0 {
			return []paint.Piece{good}
		}
		room -= grid.Width(good.Text)
		return []paint.Piece{good, paint.Label(grid.Fit(room, f.F("; %d not checked, :check checks them", newer), f.F("; %d not checked", newer)))}
	case f.Checks:
		return []paint.Piece{paint.Label(f.T("linearizability: not checked yet"))}
	}
	return []paint.Piece{paint.Label(grid.Fit(room, f.T("linearizability: not checked; :check checks it"), f.T("not checked; :check checks it")))}
}
