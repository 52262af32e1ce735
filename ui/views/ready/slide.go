package ready

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/walkthrough"
)

// This file fits the loop into the few rows that it has below the text of a lesson and the Ready.

// fitBelowLesson removes rows from a loop that is too long for its pane. The lines around the calls go first, then the notes,
// and then the calls that have no work. A remark does not cut its call.
func (p *smallNode) fitBelowLesson(l *listing) {
	fits := func() bool { return l.rowsAbove()+len(l.rows)+l.rowsBelow() <= l.height }
	remove := func(isUnwanted func(r codeRow) bool) {
		if !fits() {
			l.rows = slices.DeleteFunc(l.rows, isUnwanted)
		}
	}
	remove(func(r codeRow) bool { return r.line != 0 && (r.line < p.Take || r.line > p.Stages[view.Advance]) })
	if !fits() {
		l.below = nil
	}
	if !fits() {
		l.notes = nil
	}
	for i, r := range l.rows {
		if r.remark != "" && grid.Width(strings.TrimSpace(r.text)+"  "+r.remark) > l.width {
			l.rows[i].remark = ""
		}
	}
	for _, line := range p.listRareCallsFirst() {
		remove(func(r codeRow) bool { return r.line == line && p.isIdle(r) })
	}
}

func (p *smallNode) listRareCallsFirst() []nodecode.Line {
	of := p.Stages
	return []nodecode.Line{
		of[view.TriggerSnapshot], p.AnswerReads, of[view.ApplySnapshot], of[view.SaveSnapshot], p.Take,
		of[view.Publish], of[view.Send], of[view.AppendStorage], of[view.SaveWAL],
	}
}

// isIdle reports whether a row has no work in the shown Ready, and neither a fault nor a mark of the lesson is about it.
func (p *smallNode) isIdle(r codeRow) bool {
	hasWork := r.line != p.Take && (r.isPresent || r.hasMark && r.state != skipped && !r.isFaint)
	isMarked := r.line != p.AnswerReads && p.Lesson != nil && slices.ContainsFunc(p.Lesson.Marks, func(m walkthrough.Mark) bool {
		return m.Kind == "stage" && m.Name == stageOfLine(r.line).String()
	})
	return !hasWork && !isMarked && !p.hasFault(r)
}
