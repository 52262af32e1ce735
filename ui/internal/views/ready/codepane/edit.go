package codepane

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file has what differs while the user changes the loop in the code pane.

// showChanges removes what does not hold for a changed loop: the numbers of the lines in the file, and the marks of a Ready
// that has run with another loop. A mark ✓ would also look like a verdict.
func (p *smallNode) showChanges(l *listing) {
	for i := range l.rows {
		l.rows[i].hidesNumber = p.EditedLoop.Own
	}
	p.hideOldMarks(l.rows)
	reads := slices.IndexFunc(l.rows, func(r codeRow) bool { return r.line == p.AnswerReads })
	l.rows[reads].remark = p.T("with publish") // the keys move and switch both lines together
	if p.EditsOtherLoop() {
		l.below = nil
		if p.Owner != nil && p.Owner.Ready != nil {
			l.title = p.T("from the next Ready on")
		}
	}
}

// hideOldMarks removes the marks of a Ready that has run with another loop than the edited one.
func (p *smallNode) hideOldMarks(rows []codeRow) {
	for i := range rows {
		r := &rows[i]
		if isOff := r.isFaint && r.hasMark; p.EditsOtherLoop() && !isOff {
			r.hasMark, r.isPresent, r.remark = false, false, ""
		}
	}
}

// keepCallsVisible gives the calls the rows that they had, as far as they all fit there. The other lines get the rows around them.
func (p *smallNode) keepCallsVisible(l *listing) {
	isCall := func(r codeRow) bool { return p.StageOf(r.line) != view.NoStage }
	first, end := slices.IndexFunc(l.rows, isCall), len(l.rows)
	for !isCall(l.rows[end-1]) {
		end--
	}
	spare := l.height - (end - first)
	if p.Touch || spare < 0 {
		p.keepOnlyCalls(l)
		return
	}
	if p.Editor.Held {
		l.startAt(first, p.Editor.Top-l.y)
		l.cutAfter(0)
		return
	}
	selected := slices.IndexFunc(l.rows, func(r codeRow) bool { return r.number == int(p.Cursors[frame.SourcePane].Number) })
	above := l.rowsAbove() + first
	if p.Editor.Top > 0 {
		above = p.Editor.Top - l.y
	} else if above >= spare { // calls in the last rows would move with the height of the caption
		above = 0
	}
	place := l.startAt(first, max(min(above, spare), first-selected, 0))
	l.cutAfter(place + max(end, selected+1) - first)
}

// startAt adds empty rows or removes the first ones, so that rows[i] is in row y of the pane. It returns the new index.
func (l *listing) startAt(i, y int) int {
	if l.rowsAbove()+i > y {
		l.notes = nil
	}
	place := y - l.rowsAbove()
	l.rows = slices.Concat(make([]codeRow, max(place-i, 0)), l.rows[min(max(i-place, 0), len(l.rows)):])
	return place
}

// cutAfter removes the last rows if they do not fit, so that the list does not scroll. It keeps the first `needed` rows.
func (l *listing) cutAfter(needed int) {
	if room := l.height - l.rowsAbove(); len(l.rows)+l.rowsBelow() > room {
		l.below, l.rows = nil, l.rows[:min(len(l.rows), max(room, needed))]
	}
}

// keepOnlyCalls leaves one line for each stage, and the selected line. On a touch screen each call gets two rows, if they fit.
func (p *smallNode) keepOnlyCalls(l *listing) {
	selected := int(p.Cursors[frame.SourcePane].Number)
	l.notes, l.below = nil, nil
	l.rows = slices.DeleteFunc(l.rows, func(r codeRow) bool {
		isCall := r.line != 0 && slices.Contains(p.Stages[:], r.line)
		return !isCall && r.number != selected
	})
	l.alignLeft()
	if !p.Touch || 2*len(l.rows) > l.height {
		return
	}
	var spaced []codeRow
	for _, r := range l.rows {
		spaced = append(spaced, r, codeRow{extends: r.number})
	}
	l.rows = spaced
}

// markTarget marks the row that a dragged call will get.
func (v codeView) markTarget(row grid.Canvas, r codeRow) {
	if target := v.Editor.Target; target != view.NoStage && r.line == nodecode.Find().Stages[target] {
		row.Restyle(func(grid.Style) grid.Style { return paint.AccentStrong })
		row.Text(markColumn, 0, paint.AccentStrong, "▸")
	}
}

// hitExtension lets a tap on an empty row select the line above it.
func (v codeView) hitExtension(row grid.Canvas, r codeRow) {
	if r.extends != 0 {
		item := frame.Item{Kind: frame.Code, Step: v.At, Name: nodecode.File, Number: uint64(r.extends)}
		v.HitClickOnly(frame.SourcePane, row, grid.Rect{W: row.W(), H: 1}, item)
	}
}

// changeKey names the key with which the user changes the loop, nil for none. In the pane in focus, explainKey does that.
func (v codeView) changeKey() []paint.Piece {
	if !v.OffersLoop || v.NoKeys || v.Touch || v.RealSource || v.Focus == frame.SourcePane {
		return nil
	}
	return []paint.Piece{paint.In(paint.Key, v.Key(keyaction.ChangeLoop.Name(), "M")), paint.Label(" " + v.T("change it"))}
}
