package ready

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file gives each field its rows. The five parts always have the first ones, if the pane has five.

// Rows returns the least height of a pane that shows the five parts, and each other field that is set.
func Rows(f *frame.Frame) int {
	v := newReadyView(f)
	var soft, responses, reads bool
	switch {
	case v.rd != nil:
		soft, responses, reads = v.rd.Soft != nil, v.rd.Append != nil, len(v.rd.ReadStates) > 0 || v.rd.RecordedReads > 0
	case v.node != nil && v.node.Waiting != nil:
		w := v.node.Waiting
		soft, responses, reads = w.Soft, len(w.Responses) > 0, w.Reads > 0
	}
	rows := 1 + parts // with the title
	for _, isSet := range [...]bool{soft, responses, reads} {
		if isSet {
			rows++
		}
	}
	return rows
}

// rowsOf returns a row for each field.
func rowsOf(fields []field) []row {
	rows := make([]row, len(fields))
	for i := range fields {
		rows[i] = row{field: &fields[i], item: -1}
	}
	return rows
}

// isSet reports whether the row belongs to a field that the pane must show or count.
func (r row) isSet() bool { return r.item < 0 && !r.continues && !r.isEmpty() && !r.minor }

// arrange returns the rows of a pane for some rows of one line each.
func (v *readyView) arrange(rows []row, c grid.Canvas) []row {
	if c.H() < parts {
		return v.moveEmptyPartsDown(rows, c)
	}
	return v.spaced(v.wrap(rows, c), c)
}

// moveEmptyPartsDown orders the rows of a pane that is too low for the five parts. It moves the empty ones behind the last field
// that is set, until that field is visible. The last part goes first, so that the others keep their places.
func (v *readyView) moveEmptyPartsDown(rows []row, c grid.Canvas) []row {
	end := 0 // the row after the last field that is set
	for i, r := range rows {
		if r.isSet() {
			end = i + 1
		}
	}
	for _, keepsNote := range []bool{true, false} {
		for i := end - 1; i >= 0 && end > c.H(); i-- {
			r := rows[i]
			if r.isSet() || keepsNote && r.name == view.PartSnapshot && v.ownSnapshot(c.W()) != "" {
				continue
			}
			end--
			rows = slices.Insert(slices.Delete(rows, i, i+1), end, r)
		}
	}
	return rows
}

// wrap gives the spare rows of a pane to the fields, entries and messages that are too long for one row. The five parts keep
// their places, unless the pane is narrow or zoomed. They can also take the rows of the last fields that are not set.
func (v *readyView) wrap(rows []row, c grid.Canvas) []row {
	canMoveParts := c.W() < minRoutedWidth || v.Zoom == frame.FieldsPane
	needed := len(rows)
	for needed > parts && rows[needed-1].item < 0 && !rows[needed-1].isSet() && !rows[needed-1].isPart() {
		needed--
	}
	unneeded := len(rows) - needed
	for i := 0; i < min(len(rows), c.H()); i++ {
		r, spare := rows[i], c.H()-len(rows)
		switch {
		case r.continues:
			continue
		case r.item >= 0 || !r.isPart():
		case canMoveParts:
			spare += unneeded
		case v.isSpaced(c):
			spare = min(spare, 1)
		default:
			continue
		}
		if spare > 0 {
			rows = broken(rows, i, v.lines(r, c.W(), 1+spare), spare)
		}
	}
	return rows
}

// isPart reports whether a field is one of the five parts.
func (d *field) isPart() bool {
	return slices.Contains([]view.ReadyPart{view.PartHardState, view.PartEntries, view.PartMessages, view.PartCommittedEntries, view.PartSnapshot}, d.name)
}

// lines breaks the content of a row into lines for a pane of that width. One of the five parts leaves room for its arrow,
// and takes its short form before it takes a second line. A list takes at most maxLines.
func (v *readyView) lines(r row, width, maxLines int) [][]paint.Piece {
	if r.item >= 0 {
		return paint.Lines(width-1-v.contentColumn(width, string(r.name))-itemIndent, v.content(r)...)
	}
	value, room := r.value, v.valueRoom(r.field, width)
	if room < minWrapped {
		return nil
	}
	if r.fit != nil {
		return wrapList(r.fit, room, min(maxLines, maxListLines))
	}
	if v.knownRoute(r.field) != nil && r.short != nil && paint.Width(value) > room {
		value = r.short
	}
	return paint.Lines(room, value...)
}

// maxListLines keeps one list from taking the spare rows of all others.
const maxListLines = 3

// wrapList returns the lines of the longest form of a list that has room in some lines.
func wrapList(fit func(width int) []paint.Piece, room, maxLines int) [][]paint.Piece {
	isTooWide := func(line []paint.Piece) bool { return paint.Width(line) > room }
	for width := room * maxLines; width > room; {
		form := fit(width)
		if lines := paint.Lines(room, form...); len(lines) <= maxLines && !slices.ContainsFunc(lines, isTooWide) {
			return lines
		}
		width = min(width, paint.Width(form)) - 1
	}
	return nil
}

// broken replaces row i by its lines. It adds at most spare rows.
func broken(rows []row, i int, lines [][]paint.Piece, spare int) []row {
	if len(lines) < 2 || spare <= 0 {
		return rows
	}
	if len(lines) > 1+spare {
		lines = append(lines[:spare], joined(lines[spare:])) // it is cut when it is drawn
	}
	rows[i].line = lines[0]
	for k, line := range lines[1:] {
		rows = slices.Insert(rows, i+1+k, row{rows[i].field, rows[i].item, line, true})
	}
	return rows
}

// spacedRows is the height of the five parts with a blank row above and below each.
const spacedRows = 2*parts + 1

func (v *readyView) isSpaced(c grid.Canvas) bool { return v.isOverview() && c.H() >= spacedRows }

// spaced puts a blank row before each field of the overview, as far as there is room. The second line of a field
// takes the place of such a row, so that the parts keep their places.
func (v *readyView) spaced(rows []row, c grid.Canvas) []row {
	if !v.isSpaced(c) {
		return rows
	}
	for i := 0; i < len(rows) && len(rows) < c.H(); i++ {
		isBelowSecondLine := i > 0 && rows[i-1].continues
		if r := rows[i]; !r.continues && !isBelowSecondLine {
			rows = slices.Insert(rows, i, row{field: r.field, item: -1, line: []paint.Piece{}, continues: true})
			i++
		}
	}
	return rows
}
