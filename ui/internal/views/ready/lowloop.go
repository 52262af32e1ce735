package ready

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
)

// This file chooses the lines of the loop for a pane that is too low for all. The height decides, and no step.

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
	present := l.find(isPresent)
	if 0 <= present && present < l.top {
		l.keepsTop = true
		l.addBelow(l.rows[present])
	}
	if len(l.rows)-take > rows {
		l.rows, l.top = l.rows[take:], 0
		p.dropRareCalls(l, rows)
	}
}

// addBelow adds a line of the loop to the foot.
func (l *listing) addBelow(r codeRow) {
	r.text = strings.TrimSpace(r.text)
	l.below = slices.Insert(l.below, 0, r)
}

// coverFirstRow shows the present line in the place of the one that takes a Ready, in a pane without a foot.
func (l *listing) coverFirstRow() {
	present := slices.IndexFunc(l.below, isPresent)
	if present >= 0 && l.rows[l.top].line == nodecode.Find().Take {
		r := l.below[present]
		r.text, r.file = strings.Repeat("\t", indentation(l.rows[l.top].text)/levelWidth)+r.text, r.line.File()
		l.rows[l.top], l.below = r, nil
	}
}

// dropRareCalls removes calls until the loop has so many rows. The last row counts them.
func (p *smallNode) dropRareCalls(l *listing, rows int) {
	of, dropped := p.Stages, 0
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
		if l.rows[i].isPresent && line != p.Take {
			l.addBelow(l.rows[i])
		} else if line != p.Take {
			dropped++
		}
		l.rows = slices.Delete(l.rows, i, i+1)
	}
	if last := &l.rows[len(l.rows)-1]; dropped > 0 && last.remark == "" && last.note == "" {
		last.remark = p.Plural(dropped, "+1 call", "+%d calls")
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
	isMarked := r.line != p.AnswerReads && slices.Contains(p.MarkedNames(frame.Stage), stageOfLine(r.line).String())
	hasWork := r.line != p.Take && (r.isPresent || r.hasMark && r.state != skipped && !r.isFaint)
	return isMarked || p.hasFault(r) || hasWork && p.LessonDetail.HasLoop()
}
