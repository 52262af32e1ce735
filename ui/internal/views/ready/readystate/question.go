package readystate

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/walkthrough"
)

// This file has what the question of a lesson hides or needs.

// WouldMislead reports whether the last Ready would look like the answer to an open question. A question that is about this
// Ready marks one of its fields or stages.
func (v *Shown) WouldMislead() bool {
	if !nodestate.AwaitsAnswer(v.Frame) || v.InProgress() {
		return false
	}
	return !v.MarksKind(frame.ReadyField) && !v.MarksKind(frame.Stage)
}

// IsAskedFor reports whether the reader is to predict the Ready that the box will show.
func (v *Shown) IsAskedFor() bool {
	return v.Value == nil && nodestate.AwaitsAnswer(v.Frame) && v.Lesson.AsksForReady
}

// IsAskedAbout reports whether the question of a lesson reads this field of the Ready, so that the box must show it.
func (v *Shown) IsAskedAbout(part view.ReadyPart) bool {
	if v.Lesson == nil || !v.Lesson.AsksForReady {
		return false
	}
	field := "." + strings.ToLower(string(part[:1])) + string(part[1:])
	reads := func(o walkthrough.Option) bool { return strings.Contains(o.Right, field) }
	q := v.Lesson.Step.Question
	return q != nil && slices.ContainsFunc(q.Options, reads)
}
