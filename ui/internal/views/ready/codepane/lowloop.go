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

// This file chooses the lines of the loop for a pane that is too low for all. The height decides, and no step. A present
// line without a row takes that of its neighbour, so the lines keep their places and their order.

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
	all := slices.Clone(l.rows)
	if len(l.rows)-take > rows {
		l.rows, l.top = l.rows[take:], 0
		p.dropRareCalls(l, rows)
	}
	if isOnSlide := p.LessonDetail.HasLoop(); !isOnSlide || p.present() != p.Take { // a slide needs its rows for the calls
		l.showPresent(all)
	}
}

// showPresent gives the present one of all rows the place of the last visible row before it, or else of the first one.
func (l *listing) showPresent(all []codeRow) {
	present := slices.IndexFunc(all, isPresent)
	if present < 0 || l.find(isPresent) >= l.top {
		return
	}
	place := l.top
	for i := l.top; i < len(l.rows); i++ {
		if slices.ContainsFunc(all[:present], func(r codeRow) bool { return r.line == l.rows[i].line }) {
			place = i
		}
	}
	if hidden := l.find(isPresent); hidden >= 0 {
		l.rows[hidden].isPresent = false
	}
	tabs := strings.Repeat("\t", indentation(l.rows[place].text)/levelWidth) // another indentation could move the other rows
	l.rows[place] = all[present]
	l.rows[place].text = tabs + strings.TrimLeft(all[present].text, "\t")
}

// dropRareCalls removes calls until the loop has so many rows.
func (p *smallNode) dropRareCalls(l *listing, rows int) {
	of := p.Stages
	lines := []nodecode.Line{of[view.TriggerSnapshot], p.AnswerReads, of[view.ApplySnapshot], of[view.SaveSnapshot]}
	if p.LessonDetail.HasLoop() {
		l.dropLongRemarks()
		lines = append(lines, p.Take, of[view.Publish], of[view.Send], of[view.AppendStorage], of[view.SaveWAL])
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

// isNeeded reports whether a low pane must keep a call: a fault or a mark is about it, or a lesson shows it at work.
func (p *smallNode) isNeeded(r codeRow) bool {
	isMarked := r.line != p.AnswerReads && slices.Contains(p.MarkedNames(frame.Stage), readystate.StageOfLine(r.line).String())
	hasWork := r.line != p.Take && (r.isPresent || r.hasMark && r.state != readystate.Skipped && !r.isFaint)
	return isMarked || p.hasFault(r) || hasWork && p.LessonDetail.HasLoop()
}
