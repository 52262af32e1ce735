package ready

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// This file has what a lesson changes in the Ready and in its loop.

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

// wouldMislead reports whether the last Ready would look like the answer to an open question. A question that is about this
// Ready marks one of its fields or stages.
func (v *readyView) wouldMislead() bool {
	if !nodestate.AwaitsAnswer(v.Frame) || v.InProgress() {
		return false
	}
	return !v.MarksKind(frame.ReadyField) && !v.MarksKind(frame.Stage)
}

// isAskedFor reports whether the reader is to predict the Ready that the box will show.
func (v *readyView) isAskedFor() bool {
	return v.rd == nil && nodestate.AwaitsAnswer(v.Frame) && v.Lesson.AsksForReady
}

// isAskedAbout reports whether the question of a lesson reads this field of the Ready, so that the box must show it.
func (v *readyView) isAskedAbout(field string) bool {
	if v.Lesson == nil || !v.Lesson.AsksForReady {
		return false
	}
	reads := func(o walkthrough.Option) bool { return strings.Contains(o.Right, "."+field) }
	q := v.Lesson.Step.Question
	return q != nil && slices.ContainsFunc(q.Options, reads)
}

// drawAskedFields names the fields of a Ready that the reader is to predict. A low box has no row for each of them.
func drawAskedFields(c grid.Canvas) {
	paint.WriteWrapped(c, 3, 0, paint.Dim, "SoftState? HardState? Entries? Messages? CommittedEntries? Snapshot?")
}

// callsOfStages has the stages whose calls in the loop have other names. None is longer than the name of its stage.
var callsOfStages = map[view.Stage]string{
	view.SaveSnapshot: "saveSnapshot", view.SaveWAL: "saveWAL", view.ApplySnapshot: "applySnapshot",
	view.AppendStorage: "storage.Append", view.TriggerSnapshot: "triggerSnapshot",
}

// nameStage returns the name of a stage. Below the table of a lesson it is the call, because the other steps show the loop.
func (v *readyView) nameStage(s view.Stage) string {
	if call, ok := callsOfStages[s]; ok && v.LessonDetail.HasTable() {
		return call
	}
	return s.String()
}
