package ready

import (
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/act"
	"raftviz/ui/internal/nodecode"
	"raftviz/ui/paint"
)

// This file has what differs while the user changes the loop in the code pane.

// showChanges removes what does not hold for a changed loop: the numbers of the lines in the file, and the marks of a Ready
// that has run with another loop. A mark ✓ would also look like a verdict.
func (p *smallNode) showChanges(l *listing) {
	for i := range l.rows {
		l.rows[i].hidesNumber = p.EditedLoop.Own
	}
	p.hideOldMarks(l.rows)
	if p.editsOtherLoop() {
		l.below = nil
	}
}

// hideOldMarks removes the marks of a Ready that has run with another loop than the edited one.
func (p *smallNode) hideOldMarks(rows []codeRow) {
	for i := range rows {
		r := &rows[i]
		if isOff := r.isFaint && r.hasMark; p.editsOtherLoop() && !isOff {
			r.hasMark, r.isPresent, r.remark = false, false, ""
		}
	}
}

// keepCallsVisible leaves only one line for each stage if the pane is too low for all lines. The selected line stays too. On a
// touch screen each call gets two rows, if they fit.
func (p *smallNode) keepCallsVisible(l *listing) {
	if !p.Touch && l.rowsAbove()+len(l.rows)+l.rowsBelow() <= l.height {
		return
	}
	selected := int(p.Cursors[frame.SourcePane].Number)
	l.notes, l.below = nil, nil
	l.rows = slices.DeleteFunc(l.rows, func(r codeRow) bool {
		isCall := r.line != 0 && slices.Contains(p.Stages[:], r.line)
		return !isCall && r.number != selected
	})
	if !p.Touch || 2*len(l.rows) > l.height {
		return
	}
	var spaced []codeRow
	for _, r := range l.rows {
		spaced = append(spaced, r, codeRow{extends: r.number})
	}
	l.rows = spaced
}

// hitExtension lets a tap on an empty row select the line above it.
func (v *readyView) hitExtension(row grid.Canvas, r codeRow) {
	if r.extends != 0 {
		item := frame.Item{Kind: frame.Code, Step: v.At, Name: nodecode.File, Number: uint64(r.extends)}
		v.HitClickOnly(frame.SourcePane, row, grid.Rect{W: row.W(), H: 1}, item)
	}
}

// changeKey names the key with which the user changes the loop, nil for none. In the pane in focus, explainKey does that.
func (v *readyView) changeKey() []paint.Piece {
	if !v.OffersLoop || v.NoKeys || v.Touch || v.RealSource || v.Focus == frame.SourcePane {
		return nil
	}
	return []paint.Piece{paint.In(paint.Key, v.Key(act.ChangeLoop.Name(), "M")), paint.Label(" " + v.T("change it"))}
}

// editsOtherLoop reports whether the user changes a loop with which the shown Ready has not run.
func (v *readyView) editsOtherLoop() bool { return v.EditedLoop != nil && *v.EditedLoop != v.loop() }
