package codepane

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
)

// This file chooses the lines of the loop for a pane that is too low for all. They always keep their order.

// readyLines is the number of the lines from the one that takes a Ready to the call of Advance.
const readyLines = 10

// footRows returns the height of the foot in a pane with so many rows for a loop of so many lines.
func footRows(room, lines int) int {
	return max(min(room-readyLines, headedFoot), room-lines, 0)
}

// fitLoop fits the loop into some rows. The lines before those of the Ready scroll out of sight, and then the rare calls go.
// While the user selects a line, all stay and scroll.
func (p *smallNode) fitLoop(l *listing, rows int) {
	take := l.find(func(r codeRow) bool { return r.line == p.Take })
	l.top = min(max(len(l.rows)-rows, 0), take)
	if p.hasSelectedLine() {
		return
	}
	l.calls = readyLines - 1
	if p.LessonDetail.HasLoop() { // on a slide, the foot covers no call
		if l.difference != "" {
			rows -= max(len(grid.Wrap(l.difference, l.width))-l.footRows, 0)
		}
		if l.footRows == 0 {
			l.below = nil
		}
	}
	if present := l.find(isPresent); 0 <= present && present < take {
		l.top = min(l.top, present)
		return
	}
	if len(l.rows)-take > rows {
		l.rows, l.top = l.rows[take:], 0
		p.dropRareCalls(l, rows)
	}
}

// dropRareCalls removes calls until the loop has so many rows.
func (p *smallNode) dropRareCalls(l *listing, rows int) {
	of := p.Stages
	lines := []nodecode.Line{
		of[view.TriggerSnapshot], p.AnswerReads, of[view.ApplySnapshot], of[view.SaveSnapshot],
		p.Take, of[view.Publish], of[view.Send], of[view.AppendStorage], of[view.SaveWAL],
	}
	if p.LessonDetail.HasLoop() {
		l.dropLongRemarks()
	}
	for _, line := range lines {
		i := l.find(func(r codeRow) bool { return r.line == line })
		if len(l.rows) <= rows || p.isNeeded(l.rows[i]) {
			continue
		}
		l.rows = slices.Delete(l.rows, i, i+1)
	}
}

// dropLongRemarks removes the remarks that would cut their calls.
func (l *listing) dropLongRemarks() {
	for i, r := range l.rows {
		if r.remark != "" && grid.Width(strings.TrimSpace(r.text)+"  "+r.remark) > l.width {
			l.rows[i].remark = ""
		}
	}
}

// isNeeded reports whether a low pane must keep a call: a fault or a mark is about it, or it has work.
func (p *smallNode) isNeeded(r codeRow) bool {
	if r.line == p.Take { // a slide needs its row for the calls
		return r.isPresent && !p.LessonDetail.HasLoop()
	}
	isMarked := r.line != p.AnswerReads && slices.Contains(p.MarkedNames(frame.Stage), readystate.StageOfLine(r.line).String())
	hasWork := r.isPresent || r.hasMark && r.state != readystate.Skipped && !r.isFaint
	return isMarked || p.hasFault(r) || hasWork
}
