package ready

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// This file has the places of the box. They depend on its size and on the fields that it has, and never on their values.

// fiveParts has the fields that a node must save, send or apply, in the order of their rows.
var fiveParts = []view.ReadyPart{view.PartHardState, view.PartEntries, view.PartMessages, view.PartCommittedEntries, view.PartSnapshot}

// parts is the number of fiveParts.
const parts = 5

// cell has the columns of one field. A column that is 0 does not exist.
//
//	save  Entries          2/5 x=1 ──────▶ WAL     ✓ on disk ······▶ MemoryStorage
//	verb  name             value           target  outcome           second        end
type cell struct {
	verb, name, value, target, outcome, second, end int
	// isBrief is set if the outcome has only briefOutcomeWidth columns.
	isBrief bool
	// isStacked is set if the value has the row below the name.
	isStacked bool
}

// The least widths of the box for each set of columns.
const (
	minTargetWidth  = 56
	minOutcomeWidth = 76
	minWordsWidth   = 98  // the outcomes have their whole words
	minSecondWidth  = 114 // and the second destinations follow them
	// maxBoxWidth keeps the arrows short.
	maxBoxWidth = 136
)

// The widths of the columns, each with the blank after it.
const (
	verbWidth         = len("apply ")
	wideVerbWidth     = len("save+apply ")
	nameWidth         = len("CommittedEntries ")
	targetWidth       = len("network ")
	briefOutcomeWidth = len("after the save ")
	outcomeWidth      = len("+ applied, only in memory ")
	savedWidth        = len("on disk, but unused ") // the outcome before a second destination
	secondWidth       = len("--> MemoryStorage ")
	// minArrow is the tip of an arrow, with the blanks around it.
	minArrow = 3
)

// firstColumn leaves room for the mark of the selected row.
const firstColumn = 2

// wholeRow returns the cell of a field that has a row of its own, in a box of that width.
func wholeRow(width int) cell {
	c := cell{verb: firstColumn, name: firstColumn + verbWidth, end: width - 1, isBrief: width < minWordsWidth}
	switch {
	case width >= minSecondWidth:
		c.verb, c.name = firstColumn+1, firstColumn+1+wideVerbWidth
		c.outcome = min(width, maxBoxWidth) - secondWidth - savedWidth
		c.target, c.second = c.outcome-targetWidth, c.outcome+savedWidth+len("--> ")
	case width >= minWordsWidth:
		c.outcome = width - outcomeWidth
		c.target = c.outcome - targetWidth
	case width >= minOutcomeWidth:
		c.outcome = width - briefOutcomeWidth
		c.target = c.outcome - targetWidth
	case width >= minTargetWidth:
		c.target = width - targetWidth
	default: // the longest name pushes its own value
		c.value = c.name + len("HardState ")
		return c
	}
	c.value = c.name + nameWidth
	return c
}

// stackedRows returns the cell of a field in a narrow and high box. The name and its arrow have one row, and the value the next.
func stackedRows(width int) cell {
	const minWidth = firstColumn + verbWidth + nameWidth + minArrow + targetWidth + briefOutcomeWidth - 1
	c := cell{verb: firstColumn, name: firstColumn + verbWidth, target: width - targetWidth, end: width - 1, isBrief: true, isStacked: true}
	if width >= minWidth {
		c.outcome = width - briefOutcomeWidth
		c.target = c.outcome - targetWidth
	}
	c.value = c.name
	return c
}

// slot is the place of a field in its row.
type slot struct {
	part view.ReadyPart
	cell
}

// boxPlan says which fields a box can have.
type boxPlan struct {
	// others has the fields besides the five parts, in their order. named has those of them that the page of a lesson is about.
	others, named []view.ReadyPart
}

// place returns the rows of a box of that size, without its title. A field without a slot is named in the title if it is set.
func (p boxPlan) place(width, height int) [][]slot {
	spare, isWide := height-parts, width >= minOutcomeWidth
	needsOwnRows := slices.ContainsFunc(p.named, func(part view.ReadyPart) bool { return part != view.PartResponses }) // these always have one
	switch {
	case spare >= parts && width < minTargetWidth:
		return ownRows(stackedRows(width), slices.Concat(fiveParts, p.firstOthers(height/2-parts)))
	case spare < min(len(p.named), 1) && isWide:
		return p.pairs(width, height)
	case spare < 0:
		return ownRows(wholeRow(width), fiveParts[:max(height, 0)])
	case spare == 0, spare >= len(p.others), !isWide, needsOwnRows && len(p.named) <= spare:
		return ownRows(wholeRow(width), slices.Concat(fiveParts, p.firstOthers(spare)))
	}
	return p.withSharedRow(wholeRow(width), spare)
}

// byPriority returns the other fields, with the named ones first.
func (p boxPlan) byPriority() []view.ReadyPart {
	unnamed := slices.DeleteFunc(slices.Clone(p.others), func(part view.ReadyPart) bool { return slices.Contains(p.named, part) })
	return slices.Concat(p.named, unnamed)
}

// firstOthers returns the other fields that get some spare rows.
func (p boxPlan) firstOthers(rows int) []view.ReadyPart {
	if rows >= len(p.others) {
		return p.others
	}
	return p.byPriority()[:rows]
}

func ownRows(c cell, fields []view.ReadyPart) [][]slot {
	rows := make([][]slot, len(fields))
	for i, part := range fields {
		rows[i] = []slot{{part, c}}
	}
	return rows
}

// withSharedRow is place for a wide box that lacks rows for the other fields. The Responses are sent, so they keep their arrow.
func (p boxPlan) withSharedRow(c cell, spare int) [][]slot {
	rows := ownRows(c, fiveParts)
	if slices.Contains(p.others, view.PartResponses) {
		rows, spare = append(rows, []slot{{view.PartResponses, c}}), spare-1
	}
	if spare == 0 {
		return rows
	}
	shared := sharedRow(c)
	if spare == 1 {
		return append(rows, shared)
	}
	const states = 2 // MustSync gets the room for its reason
	shared[states-1].end = c.end
	return append(rows, shared[:states], []slot{{view.PartMustSync, c}})
}

// sharedRow returns a row with SoftState, ReadStates and MustSync, below rows with the cell c.
func sharedRow(c cell) []slot {
	const readsWidth, syncWidth = len("ReadStates index 10  "), len("MustSync false")
	sync := min(c.end-syncWidth, c.outcome)
	reads := min(sync-readsWidth, c.target-readsWidth/2)
	place := func(part view.ReadyPart, from, end int) slot {
		return slot{part, cell{name: from, value: from + len(part) + 1, end: end}}
	}
	return []slot{place(view.PartSoftState, c.name, reads-1), place(view.PartReadStates, reads, sync-1), place(view.PartMustSync, sync, c.end)}
}

// pairs is place for a wide box that is too low for its fields. It has two in each row, and no arrows. The Messages have the
// longest values, so they share their row with the Snapshot, which needs only its position.
func (p boxPlan) pairs(width, height int) [][]slot {
	const pairRows = 3
	// The Snapshot begins in column afterMessages. The other right fields do so too if they then have rightWidth columns.
	const afterMessages, rightWidth, snapshotWidth = 54, 46, len("save+apply Snapshot 2/15")
	left := func(end int) cell {
		name := firstColumn + len("save ")
		return cell{verb: firstColumn, name: name, value: name + len("HardState "), end: end - 1}
	}
	right := func(x, end int) cell {
		return cell{verb: x, name: x + verbWidth, value: x + verbWidth + len("Messages "), end: end}
	}
	middle := max(width/2, min(afterMessages, width-rightWidth))
	last, others := max(middle, min(afterMessages, width-snapshotWidth)), p.byPriority()
	switch count := len(others); {
	case height < pairRows:
		others = []view.ReadyPart{view.PartMessages}
	case height >= pairRows+count-1: // all have room, so the named ones get whole rows
		others = slices.Concat(others[count-1:], others[:count-1])
	}
	rows := [][]slot{
		{{view.PartHardState, left(middle)}, {others[0], right(middle, width-1)}},
		{{view.PartEntries, left(middle)}, {view.PartCommittedEntries, right(middle, width-1)}},
		{{view.PartMessages, left(last)}, {view.PartSnapshot, right(last, width)}},
	}
	rows = append(rows, ownRows(left(width), others[1:])...)
	return rows[:min(len(rows), max(height, 0))]
}

// KeyRow returns the row of a pane with the box whose end is usually free for a key: that of the Snapshot, or else the last one.
func KeyRow(pane grid.Rect) int {
	if pane.W >= minOutcomeWidth {
		return min(parts, pane.H-1)
	}
	return pane.H - 1
}
