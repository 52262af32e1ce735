package readycause

import (
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file names the call that has changed a value.

// SayCauseOfStep names what has acted in a step: a stage, the calls into raft with their changes, or else the first event.
// It returns nil if the step does not show that.
func SayCauseOfStep(h *history.Kept, step int) *say.Text {
	s := h.Step(step)
	if s.IsRecorded() {
		return nil
	}
	var causes []say.Sayer
	for _, n := range s.Nodes {
		if e := effectOf(h, step, n.ID); e != nil && !n.Remote {
			causes = append(causes, e.sayCause())
		}
	}
	if causes = withoutNil(causes); len(causes) > 0 {
		return say.New("%s", say.Join(causes, "; "))
	}
	if i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind != view.Raft }); i >= 0 {
		return say.New("in this step, %s", say.Cut(s.Events[i], 3*valueColumns))
	}
	return nil
}

// sayCause names the node's stage and calls, nil if it has none in the step.
func (e *effect) sayCause() say.Sayer {
	acts := e.sayActs()
	if acts == nil {
		return nil
	}
	cause := say.New("caused by %s on %v", acts, e.now.ID)
	for _, ev := range e.step.Events {
		if ev.Kind == view.SteppedDown && ev.Node == e.now.ID { // its reason says more than the new role
			return say.Join([]say.Sayer{cause, ev}, "; ")
		}
	}
	if changes := sayChanges(e.h, &Part{Step: e.step.Step, Call: raftcalls.Call{Node: e.now.ID}}); changes != nil {
		return say.Join([]say.Sayer{cause, say.Cut(changes, 2*valueColumns)}, "; ")
	}
	return cause
}

// sayActs names the node's calls in the step, after the stage in which it has made them. It returns nil for none.
func (e *effect) sayActs() say.Sayer {
	acts := e.sayInputs()
	isOwnStage := e.step.Node == e.now.ID && e.step.Kind == view.KindStage
	hasStages := e.now.Kind != view.SteppedProgram // a program has lines instead
	if isOwnStage && hasStages && !e.has(view.Advanced) {
		acts = slices.Insert(acts, 0, say.Sayer(say.New("the stage %v", e.step.Stage)))
	}
	if e.has(view.GotResponses) {
		acts = append(acts, say.New("the responses of a storage thread"))
	}
	if len(acts) == 0 {
		return nil
	}
	return say.Join(acts, ", ")
}

// LastMove returns a note on the last recent step that has changed a leader's next index for a peer.
func (f Finder) LastMove(leader, peer view.NodeID) []Note {
	if f.unobserved(leader) != nil {
		return nil
	}
	nextAt := func(step int) uint64 {
		if n := f.h.Step(step).View.Node(leader); n != nil {
			return n.ProgressOf(peer).Next
		}
		return 0
	}
	next := nextAt(f.at)
	for step := f.at; next != 0 && step > max(f.h.Oldest(), f.at-recentSteps); step-- {
		if before := nextAt(step - 1); before != next {
			return f.noteMove(effectOf(f.h, step, leader), peer)
		}
	}
	return nil
}

// noteMove explains a step that has changed the next index of a peer. e can be nil.
func (f Finder) noteMove(e *effect, peer view.NodeID) []Note {
	if e == nil || e.sayActs() == nil {
		return nil
	}
	step, was, now := e.step.Step, e.was.ProgressOf(peer), e.now.ProgressOf(peer)
	p := &Part{Step: step, Call: raftcalls.Call{Node: e.now.ID}}
	n := Note{Step: step, Heading: say.New("step %d, %v: %s has set the next of %v to %d", step, e.now.ID, e.sayActs(), peer, now.Next)}
	fallsBack := was.State == view.StateReplicate && now.State == view.StateProbe && now.Next == now.Match+1
	streams := now.State == view.StateReplicate && now.Next > max(was.Next, now.Match+1)
	switch {
	case fallsBack && e.has(view.Unreachable):
		n.Details = append(n.Details, say.New("%v was reported as unreachable, so raft probes it again after its match %d", peer, now.Match))
	case streams && e.sendsLogTo(peer):
		n.Details = append(n.Details, say.New("raft has queued the entries up to index %d for %v, and in the state replicate it awaits no answer", now.Next-1, peer))
	}
	n.Details = append(n.Details, sayReasons(f.h, p)...)
	if was.ID != 0 {
		n.Details = append(n.Details, say.New("changes %s", say.New("progress of %v: %s", peer, say.Join(progressChanges(was, now), ", "))))
	}
	return []Note{n}
}
