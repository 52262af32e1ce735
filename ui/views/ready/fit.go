package ready

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file keeps the fields that are set visible in a low pane. They take the rows of the empty parts.

// Rows returns the least height of a pane that shows each field that is set.
func Rows(f *frame.Frame) int {
	v := newReadyView(f)
	rd := v.rd
	var messages, responses, reads bool
	switch {
	case rd != nil:
		messages, responses, reads = len(rd.Messages) > 0 || v.inLanes(), rd.Append != nil, len(rd.ReadStates) > 0 || rd.RecordedReads > 0
	case v.node != nil && v.node.Waiting != nil:
		w := v.node.Waiting
		rd = v.node.Outline()
		messages, responses, reads = len(w.Messages) > 0, len(w.Responses) > 0, w.Reads > 0
	default:
		return 1
	}
	rows := 1 // the title
	for _, isSet := range [...]bool{
		rd.Soft != nil, !raft.IsEmptyHardState(rd.Hard), len(rd.Entries) > 0, len(rd.CommittedEntries) > 0, rd.Snapshot != nil,
		messages, responses, reads,
	} {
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
func (r row) isSet() bool { return r.item < 0 && r.value != nil && !r.minor }

// countSet returns the number of the rows of fields that are set.
func countSet(rows []row) (n int) {
	for _, r := range rows {
		if r.isSet() {
			n++
		}
	}
	return n
}

// fitted breaks the fields that would be cut into lines, as far as the other fields that are set leave room. Then it moves
// empty parts behind the last field that is set, until that field is visible. The last part goes first, so that the
// others keep their places.
func (v *readyView) fitted(rows []row, c grid.Canvas) []row {
	end := 0 // the row after the last field that is set
	for i := 0; i < len(rows); i++ {
		if r := rows[i]; r.isSet() {
			end = i + 1
			if r.line == nil && v.needsLines(r.field, c.W()) {
				rows = broken(rows, i, v.lines(r, c.W()), c.H()-countSet(rows))
			}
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

// needsLines reports whether one row would cut off a message or a value of the HardState. In a tight pane, the HardState
// takes the room of its destination instead.
func (v *readyView) needsLines(d *field, width int) bool {
	breaks := isSent(d.name) || d.name == view.PartHardState && width >= minAlignedWidth
	room := v.valueRoom(d, width)
	if isSent(d.name) && width > frame.FullWidth && paint.Width(d.short) > room && paint.Width(d.value) > room {
		return true // the shortest form lacks the receivers, which a narrower pane has in its further rows
	}
	return breaks && paint.Width(d.within(room)) > room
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

// spaced puts a blank row before each field of the overview, as far as there is room. The second line of a field
// takes the place of such a row, so that the parts keep their places.
func (v *readyView) spaced(rows []row, c grid.Canvas) []row {
	if !v.isOverview() || c.H() < spacedRows {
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
