// Package readystate says which Ready the panes show, and how far its node has processed it. It draws nothing.
package readystate

import (
	"cmp"
	"slices"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/plainwords"
)

// Shown has the Ready that is shown: the one that the selected node processes now, or the last
// one that it processed.
type Shown struct {
	*frame.Frame
	// Value is nil if there is no Ready to show.
	Value *view.Ready
	// Owner is the selected node at the step that is shown, nil if it does not exist. Taken is the
	// same node when it took the Ready, nil if that step is not known.
	Owner, Taken *view.Node
	// Ran has the step that ran each stage, nil if the stage did not run or its step is not
	// known.
	Ran      [view.ReportApplied + 1]*view.Step
	Notation notation.Writer
}

// Of returns the Ready that a frame shows.
func Of(f *frame.Frame) *Shown {
	v := &Shown{Frame: f, Value: f.ShownReady(), Owner: f.ReadyOwner(), Notation: plainwords.NotationAt(f, &f.Step(f.ReadyAt()).View)}
	if v.ShowsWaiting() || v.WouldMislead() {
		v.Value = nil
	}
	for _, step := range f.Ready {
		switch step.Kind {
		case view.KindTake:
			v.Taken = step.View.Node(f.ReadyNode())
		case view.KindStage:
			v.Ran[step.Stage] = step
		}
	}
	return v
}

// IsOverview reports whether the Ready stands below the cluster. It has only what matters most there.
func (v *Shown) IsOverview() bool { return v.Page == frame.ClusterPage && v.Zoom == frame.NoPane }

// State is the state of one stage of the Ready.
type State uint8

// The states.
const (
	Skipped State = iota // the stage has nothing to do
	Done
	Next
	ToCome
	Lost // the stage did not run, because the node went down before it
	Failed
	Needless // the stage did not run, because the node was removed and stopped before it
	Blocked  // only for a line of code, in which a client's request waits
	Breached // only for a line of a program, in which the node has breached the Ready contract
)

// State returns the state of a stage. There must be a Ready.
func (v *Shown) StateOf(s view.Stage) State {
	at := slices.Index(v.Value.Plan, s)
	switch {
	case at < 0:
		return Skipped
	case v.Ran[s] != nil && stopped(v.Ran[s]):
		return Failed
	case v.InLanes() && v.Ran[s] != nil:
		return Done
	case v.InLanes():
		return v.stateWithoutStep(s)
	case v.Ran[s] != nil && !slices.Contains(v.Owner.StagesLeft(), s): // a loop in Go can call a stage again
		return Done
	case !v.InProgress():
		return v.NotRun()
	case s == v.Owner.Stage:
		return Next
	case !slices.Contains(v.Owner.StagesLeft(), s):
		return Done
	}
	return ToCome
}

// NotRun returns the state of a stage before which the node went down.
func (v *Shown) NotRun() State {
	if v.Owner.Removed && v.Owner.Failure == nil {
		return Needless
	}
	return Lost
}

// stopped reports whether an error stopped the node in the step.
func stopped(s *view.Step) bool { return EventOf(s, view.Stopped) != nil }

// EventOf returns the first event of a kind on the node of a step, nil for none. s can be nil.
func EventOf(s *view.Step, kind view.EventKind) *view.Event {
	for i := 0; s != nil && i < len(s.Events); i++ {
		if e := &s.Events[i]; e.Kind == kind && e.Node == s.Node {
			return e
		}
	}
	return nil
}

// CurrentStage returns the first stage that is not done, or the last stage if all are. It
// returns NoStage if there is no Ready, or if the next Ready waits to be taken.
func (v *Shown) CurrentStage() view.Stage {
	if v.Value == nil || !v.InProgress() && v.Owner != nil && v.Owner.ReadyWaiting {
		return view.NoStage
	}
	if v.InProgress() && v.InLanes() {
		return v.currentInLanes()
	}
	if v.InProgress() {
		return v.Owner.Stage
	}
	last := view.NoStage // it stays so if the node's loop had no stage for the Ready
	for _, s := range v.Value.Plan {
		if last = s; v.StateOf(s) != Done {
			break
		}
	}
	return last
}

// StoppedAt returns the first stage that is not done because the node went down. It returns
// NoStage if the node did not go down while it processed the Ready.
func (v *Shown) StoppedAt() view.Stage {
	if s := v.CurrentStage(); s != view.NoStage && !v.InProgress() && v.StateOf(s) != Done {
		return s
	}
	return view.NoStage
}

// WhyDown returns why the node went down, as the end of a sentence: "crashed".
func (v *Shown) WhyDown() string {
	switch e := v.end(); {
	case e == nil || e.Kind == view.Crashed:
		return v.T("crashed")
	case e.StopCause() == view.StoppedByRemoval:
		return v.T("was removed and stopped")
	case e.StopCause() == view.StoppedByUser:
		return v.T("was stopped by a user")
	}
	return v.T("was stopped by an error")
}

// end returns the event in which the node went down after it took the Ready, nil for none.
func (v *Shown) end() *view.Event {
	for i := v.Ready[len(v.Ready)-1].Step; i <= v.At; i++ {
		if s := v.Step(i); s.Node == v.Owner.ID {
			if e := cmp.Or(EventOf(s, view.Crashed), EventOf(s, view.Stopped)); e != nil {
				return e
			}
		}
	}
	return nil
}

// Breaks reports whether the node broke a rule when it took the Ready. If that step is not known,
// it reports whether the node breaks the rule now.
func (v *Shown) Breaks(r rule.Rule) bool { return cmp.Or(v.Taken, v.Owner).Broken.Has(r) }

// BreaksIn reports whether the node broke a rule when it ran a stage. Before that, it reports whether it breaks it now.
func (v *Shown) BreaksIn(s view.Stage, r rule.Rule) bool {
	if step := v.Ran[s]; step != nil {
		return step.View.Node(step.Node).Broken.Has(r)
	}
	return v.Owner.Broken.Has(r)
}

// LoopOfReady returns the loop that the node had when it took the Ready. If that step is not known, it returns
// the loop that it has now.
func (v *Shown) LoopOfReady() view.Loop {
	if n := cmp.Or(v.Taken, v.Owner); n != nil {
		return n.Loop
	}
	return view.Loop{}
}

// IsUnfinished reports whether the node went down while it processed the Ready.
func (v *Shown) IsUnfinished() bool {
	line, _ := v.Interruption()
	return line != 0 || v.StoppedAt() != view.NoStage
}

// PanicsAtReady reports whether a Ready waits, and raft panics when the node takes it.
func (v *Shown) PanicsAtReady() bool {
	return v.Owner.ReadyWaiting && v.Owner.Waiting != nil && v.Owner.Waiting.Panics
}

// SayStall says for how long the node is stalled. It accepts no key for a stage or a tick then.
func (v *Shown) SayStall() *say.Text { return v.View().Obstacle(v.Owner.ID, v.Owner.ID).Text() }

// EndsWithoutReady reports whether the box explains a step that has led to no Ready.
func (v *Shown) EndsWithoutReady() bool {
	return v.Value == nil && !v.WouldMislead() && v.Causes.At(v.At).EndsWithoutReady(v.ReadyNode())
}

// DiskBefore returns what was on the disk when the node took the Ready. If that is not known,
// it returns the Ready's own HardState.
func (v *Shown) DiskBefore() *view.Disk {
	if v.Taken != nil && v.Taken.Kind != view.RecordedProgram {
		return HardBefore(v.Taken)
	}
	if v.Taken != nil && v.Taken.Ready == v.Value { // the disk of another program is unknown
		n := v.Step(max(v.Ready[0].Step-1, v.Oldest)).View.Node(v.Taken.ID)
		return &view.Disk{Term: n.Term, Vote: n.Vote, Commit: n.Commit}
	}
	hs := v.Value.Hard
	return &view.Disk{Term: hs.Term, Vote: view.NodeID(hs.Vote), Commit: hs.Commit}
}

// ShowsWaiting reports whether the panes show the Ready that waits instead of the last one, which would look like it.
// The view "ready" still shows the last Ready in two cases: the shown step has ended it, or the content of the next Ready
// is unknown.
func (v *Shown) ShowsWaiting() bool {
	if v.Owner == nil || !v.Owner.ReadyWaiting || v.InProgress() {
		return false
	}
	switch v.Page {
	case frame.DiskPage:
		return false
	case frame.ReadyPage:
		justEnded := len(v.Ready) > 0 && v.Ready[len(v.Ready)-1].Step == v.At
		return v.Owner.Waiting != nil && !justEnded
	}
	return true
}

// HasStage reports whether a stage belongs to the shown Ready. The lanes and a start have no skipped stages.
func (v *Shown) HasStage(s view.Stage) bool {
	if v.Value == nil {
		return false
	}
	canSkip := !v.InLanes() && !v.Value.IsStart() && !s.InStart()
	return canSkip || slices.Contains(v.Plan(), s)
}

// WithMissing returns the stages of a loop, and then those that it lacks.
func WithMissing(loop view.Loop) []view.Stage {
	all := loop.Stages()
	for _, s := range view.Stages() {
		if !slices.Contains(all, s) {
			all = append(all, s)
		}
	}
	return all
}
