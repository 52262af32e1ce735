// Package seek finds the steps to which the user can go from the shown one. It owns no state, and only reads the viewer.
package seek

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/screen/viewer"
)

// Kind is a kind of step that a key goes back over.
type Kind struct {
	is func(v *viewer.Viewer, i int) bool
	// None says that there is no such step. NoneNear says that there is none in the last
	// frame.LookBack steps.
	None, NoneNear say.Word
}

// Stages, Readies, Deliveries and Rounds are the kinds over which a key goes back.
var (
	Stages     = Kind{ofKind(view.KindStage), "no stage ran before this step", "no stage ran in the last %s steps"}
	Readies    = Kind{ofKind(view.KindTake), "no Ready was taken before this step", "no Ready was taken in the last %s steps"}
	Deliveries = Kind{ofKind(view.KindDeliver), "no message was delivered before this step", "no message was delivered in the last %s steps"}
	Rounds     = Kind{beginsRound, "no node ticked before this step", "no node ticked in the last %s steps"}
)

func ofKind(k view.Kind) func(*viewer.Viewer, int) bool {
	return func(v *viewer.Viewer, i int) bool { return v.Step(i).Kind == k }
}

// beginsRound reports whether a step is the first tick of a round. The nodes tick one after
// another, in the order of their numbers.
func beginsRound(v *viewer.Viewer, i int) bool {
	s, before := v.Step(i), v.Step(max(i-1, 0))
	return s.Kind == view.KindTick && (before.Kind != view.KindTick || before.Node >= s.Node)
}

// Last returns the last step of this kind up to number `at`. It searches frame.LookBack steps, and
// returns 0 if none is of this kind. Step 0 itself never is.
func (k Kind) Last(v *viewer.Viewer, at int) int {
	for i := at; i > max(at-frame.LookBack, v.Oldest()); i-- {
		if k.is(v, i) {
			return i
		}
	}
	return 0
}

// RunsStage reports whether a step is a stage.
func RunsStage(s *view.Step) bool { return s.Kind == view.KindStage }

// EndsReady reports whether a step has told raft that work is done: with Advance, or with the responses of a storage thread.
func EndsReady(s *view.Step) bool {
	if len(s.Events) > 0 && s.Events[0].Kind == view.RanStatement { // a program can do more before and after Advance
		return s.View.Node(s.Node).Ready == nil
	}
	return RunsStage(s) && s.Stage == view.Advance || s.Kind == view.KindResponses
}

// IsTick reports whether a step is a tick.
func IsTick(s *view.Step) bool { return s.Kind == view.KindTick }

// SelectedStep returns the step of the selected item: for a message the step that sent it, for an
// operation the step of the client's request. ok is false if the item has no step.
func SelectedStep(v *viewer.Viewer) (step int, ok bool) {
	t := v.Cursor(v.Pane())
	step = t.Step
	switch t.Kind {
	case frame.Message:
		step = sentIn(v, int(t.Number), t.Step)
	case frame.Event, frame.Moment, frame.Operation:
	default:
		if step <= 0 {
			return 0, false
		}
	}
	return step, step >= v.Oldest() && step <= v.Newest()
}

// sentIn returns the step that sent a message that is in flight at step `at`. If none of the last
// frame.LookBack steps did, it returns at.
func sentIn(v *viewer.Viewer, message, at int) int {
	for i := min(at, v.Newest()); i >= v.Oldest() && i > at-frame.LookBack; i-- {
		if Sends(v.Step(i), message) {
			return i
		}
	}
	return at
}

// Sends reports whether a step has sent a message, or has created it as a duplicate of another one.
func Sends(s *view.Step, message int) bool {
	return slices.ContainsFunc(s.Events, func(e view.Event) bool {
		return e.Kind == view.Duplicated && e.CopyID() == message ||
			slices.ContainsFunc(e.SentMessages(), func(msg *view.Message) bool { return msg.ID == message })
	})
}
