package readycause

import (
	"cmp"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// input has the arguments of a call that an earlier call has made. The step of the call has them.
type input struct {
	message *view.Message
	// ready is the Ready that the call reports on, and entry its configuration change.
	ready *view.Ready
	entry *raftpb.Entry
}

func inputOf(h *history.Kept, p *Part) input {
	s := h.Step(p.Step)
	if p.Call.Method == raftcalls.Step && s.Kind == view.KindDeliver && !isOwnCall(s, p) {
		return input{message: s.Message}
	}
	rd := workedOn(h, s)
	if rd == nil {
		return input{}
	}
	switch p.Call.Method {
	case raftcalls.Step:
		return input{message: fromEnd(rd.OwnResponses(), p.later)}
	case raftcalls.ApplyConfChange:
		return input{ready: rd, entry: fromEnd(subjectsOf(s, view.ConfigChanged, (*view.Event).Entry), p.later)}
	case raftcalls.Advance, raftcalls.StorageAppendResp, raftcalls.StorageApplyResp:
		return input{ready: rd}
	}
	return input{}
}

// isOwnCall reports whether a user's program has made a call during a delivery, but not for its message. For example, Propose
// waits until a message names the leader.
func isOwnCall(s *view.Step, p *Part) bool {
	return s.View.Node(p.Call.Node).Kind == view.SteppedProgram && p.Call.Type != s.Message.Type
}

// workedOn returns the Ready whose stage or responses a step has processed, nil for none or if the step before is not kept.
func workedOn(h *history.Kept, s *view.Step) *view.Ready {
	processes := s.Kind == view.KindStage && !s.Stage.InStart() || s.Kind == view.KindResponses
	if !processes || s.Step == h.Oldest() {
		return nil
	}
	before := &h.Step(s.Step - 1).View
	return cmp.Or(s.AsyncReady(before), before.Node(s.Node).Ready)
}

// subjectsOf returns the subjects of a step's events of one kind.
func subjectsOf[T any](s *view.Step, kind view.EventKind, subject func(*view.Event) T) (all []T) {
	for i := range s.Events {
		if e := &s.Events[i]; e.Kind == kind {
			all = append(all, subject(e))
		}
	}
	return all
}

// fromEnd returns the element that has so many elements after it, nil for none.
func fromEnd[T any](list []*T, later int) *T {
	if later >= len(list) {
		return nil
	}
	return list[len(list)-1-later]
}
