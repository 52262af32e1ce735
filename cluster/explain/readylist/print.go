package readylist

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// maxBriefRows is the number of rows that a screen gets, so that it need not wait for those of a million steps.
const maxBriefRows = 500

// These limits keep one long value from widening its column in all rows.
const maxCellColumns, maxMessagesColumns = 40, 60

// Print returns the table of the kept Readies up to a step. It has those of one node, or of all nodes if id is 0.
func Print(h *history.Kept, at int, id view.NodeID) say.Sayer {
	var l List
	for i := h.Oldest(); i <= at; i++ {
		l.Add(h.Step(i), h.Step(i-1))
	}
	isOfOther := func(r Row) bool { return id != 0 && r.Node != 0 && r.Node != id }
	folds := foldHeartbeats(slices.DeleteFunc(l.rows, isOfOther))
	return say.Func(func(p say.Printer) string {
		p.Promotes = h.Step(at).Promotions().Has
		shown, from := folds, h.Oldest()
		if p.Brief && len(folds) > maxBriefRows {
			shown = folds[len(folds)-maxBriefRows:]
			from = shown[0][0].Step
		}
		var text say.Lines
		if from > 0 {
			text.Linef("the table begins at step %d", from)
		}
		text.Append(makeTable(p, h, shown))
		return text.In(p)
	})
}

// foldHeartbeats returns the rows of each line of the table.
func foldHeartbeats(rows []Row) (folds [][]Row) {
	first := 0
	for i := range rows {
		if i+1 == len(rows) || rows[i+1].Fold != rows[i].Fold {
			folds, first = append(folds, rows[first:i+1]), i+1
		}
	}
	return folds
}

func makeTable(p say.Printer, h *history.Kept, folds [][]Row) *say.Table {
	var t say.Table
	headings := []any{say.Word("step"), say.Word("tick"), "Ready", say.Word("cause")}
	for _, part := range Parts {
		headings = append(headings, part)
	}
	t.Row(headings...)
	for _, fold := range folds {
		r := fold[0]
		cells := []any{r.Step, h.Step(r.Step).Tick}
		if h.Step(r.Step).IsRecorded() {
			cells[1] = "?"
		}
		switch {
		case len(fold) > 1:
			cells = append(cells, r.SayFold(h.Step, fold[len(fold)-1], len(fold)))
		case r.IsReady:
			cells = append(cells, formatReady(p, h, r)...)
		default:
			cells = append(cells, r.SayFault(h.Step))
		}
		t.Row(cells...)
	}
	return &t
}

// formatReady returns the cells of a Ready, from its name on.
func formatReady(p say.Printer, h *history.Kept, r Row) []any {
	cells := []any{fmt.Sprintf("%s #%d", p.Say(r.Node), r.number), "?"}
	if cause := r.SayCause(h.Step, readycause.At(h, r.Step)); cause != nil {
		cells[1] = cause
	}
	for _, part := range Parts {
		width := maxCellColumns
		if part == view.PartMessages {
			width = maxMessagesColumns
		}
		cells = append(cells, cmp.Or(r.Cell(notation.ForPrinter(p), h.Step, part, width).String(), "·"))
	}
	return cells
}
