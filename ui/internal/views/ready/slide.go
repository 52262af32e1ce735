package ready

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
	"raftviz/walkthrough"
)

// This file has what a lesson changes in the Ready and in its loop.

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
func (v *readyView) isAskedAbout(part view.ReadyPart) bool {
	if v.Lesson == nil || !v.Lesson.AsksForReady {
		return false
	}
	field := "." + strings.ToLower(string(part[:1])) + string(part[1:])
	reads := func(o walkthrough.Option) bool { return strings.Contains(o.Right, field) }
	q := v.Lesson.Step.Question
	return q != nil && slices.ContainsFunc(q.Options, reads)
}

// drawAskedFields names the fields of a Ready that the reader is to predict. A low box has no row for each of them.
func drawAskedFields(c grid.Canvas) {
	paint.WriteWrapped(c, 3, 0, paint.Dim, "SoftState? HardState? Entries? Messages? CommittedEntries? Snapshot?")
}
