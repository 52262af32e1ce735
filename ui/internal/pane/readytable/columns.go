package readytable

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// The columns, from left to right.
const (
	tickColumn = iota
	nameColumn
	causeColumn
	hardColumn
	entriesColumn
	messagesColumn
	committedColumn
	snapshotColumn
	columnCount
)

// parts has the field of the Ready for each of the last five columns.
var parts = [columnCount]view.ReadyPart{
	hardColumn: view.PartHardState, entriesColumn: view.PartEntries, messagesColumn: view.PartMessages,
	committedColumn: view.PartCommittedEntries, snapshotColumn: view.PartSnapshot,
}

// shortTitles replace the names of the fields in narrow columns.
var shortTitles = [columnCount][2]string{
	hardColumn: {"Hard", "H"}, entriesColumn: {"Ents", "E"}, messagesColumn: {"Msgs", "M"},
	committedColumn: {"Committed", "Comm."}, snapshotColumn: {"Snap", "S"},
}

// The usual widths of the columns from the cause on, in a narrow and in a wide table. All grow or shrink in proportion.
var (
	narrowWidths = [columnCount]int{hardColumn: 15, entriesColumn: 11, messagesColumn: 19, committedColumn: 11, snapshotColumn: 4}
	wideWidths   = [columnCount]int{causeColumn: 21, hardColumn: 15, entriesColumn: 15, messagesColumn: 22, committedColumn: 17, snapshotColumn: 8}
)

const (
	margin       = 2   // for the sign of the highlighted row
	minTickWidth = 60  // the least width of a table with the tick
	minWideWidth = 108 // the least width of a table with the cause
	maxWidth     = 170 // wider columns would only be harder to read
)

// column is the place of a column. Its width is 0 if the table does not have it.
type column struct{ x, width int }

// placeColumns divides a width. It does not depend on the content of the rows, so a column moves only if a number needs
// another digit.
func (t *table) placeColumns(width int, lines []line) (columns [columnCount]column) {
	clock, number := 0, 10
	for _, l := range lines {
		r := t.row(l.first)
		clock = max(clock, t.clockOf(r.Step))
		if r.IsReady && !l.isFold() {
			number = max(number, r.Ready(t.Step).Number)
		}
	}
	x := margin
	place := func(i, width int) { columns[i], x = column{x, width}, x+width+1 }
	if width >= minTickWidth {
		place(tickColumn, max(grid.Width(t.titleOf(tickColumn, width)), len(strconv.Itoa(clock))))
	}
	place(nameColumn, t.NodeWidth()+len(" #")+len(strconv.Itoa(number)))
	widths, first := narrowWidths, hardColumn
	if width >= minWideWidth && !t.Recorded() { // a recording does not have the calls into raft
		widths, first = wideWidths, causeColumn
	}
	wanted := 0
	for _, w := range widths {
		wanted += w
	}
	for i := first; i < columnCount; i++ {
		room := min(width, maxWidth) - x - (columnCount - i)
		place(i, max(room*widths[i]/wanted, 1))
		wanted -= widths[i]
	}
	return columns
}

func (t *table) titleOf(i, width int) string {
	switch {
	case i == tickColumn && t.Recorded():
		return t.T("step")
	case i == tickColumn:
		return t.T("tick")
	case i == nameColumn:
		return "Ready"
	case i == causeColumn:
		return t.T("cause")
	}
	return grid.Fit(width, string(parts[i]), shortTitles[i][0], shortTitles[i][1])
}

// clockOf returns the tick of a step. A recording has no ticks, so there it is the number of the step.
func (t *table) clockOf(step int) int {
	if t.Recorded() {
		return step
	}
	return t.Step(step).Tick
}
