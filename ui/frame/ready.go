package frame

import (
	"slices"

	"raftviz/cluster/view"
)

// ShownReady returns the Ready that ReadyNode is processing, or its last one. It is nil if there is none. Of several
// Readies in the lanes of a node, it returns the one on which the node has worked last.
func (f *Frame) ShownReady() *view.Ready {
	if rd := f.shownInLanes(); rd != nil {
		return rd
	}
	v := f.View()
	if !f.InProgress() && len(f.Ready) > 0 {
		v = &f.Ready[0].View
	}
	if n := v.Node(f.ReadyNode()); n != nil {
		return n.Ready
	}
	return nil
}

// InProgress reports whether ReadyNode is still processing the Ready that is shown.
func (f *Frame) InProgress() bool {
	n := f.View().Node(f.ReadyNode())
	if rd := f.shownInLanes(); rd != nil {
		return len(n.StagesLeftOf(rd)) > 0
	}
	return n != nil && n.Ready != nil && !f.KeepsReady
}

// ReadyOwner returns ReadyNode at the shown step, nil if it does not exist. With KeepsReady, it lacks the heartbeats that
// wait or are in progress.
func (f *Frame) ReadyOwner() *view.Node {
	n := f.View().Node(f.ReadyNode())
	if !f.KeepsReady {
		return n
	}
	resting := *n
	resting.Ready, resting.Stage, resting.ReadyWaiting, resting.Waiting = nil, view.NoStage, false, nil
	return &resting
}

// ReadyAt returns the step from which a search back in time finds the shown Ready.
func (f *Frame) ReadyAt() int {
	if f.KeepsReady {
		return f.Ready[0].Step
	}
	return f.At
}

// shownInLanes is ShownReady for a node with AsyncStorageWrites. It returns nil for other nodes, and for a start.
func (f *Frame) shownInLanes() *view.Ready {
	if !f.Settings.Async || len(f.Ready) == 0 {
		return nil
	}
	if f.KeepsReady {
		return f.Ready[0].NewReady()
	}
	return asyncReadyOf(f.Step, f.Oldest, f.Ready[len(f.Ready)-1])
}

// LookBack is the maximum number of steps before the shown one that a screen searches for
// something. The first search takes some milliseconds.
const LookBack = 1024

// ReadySteps returns the steps of the Ready that node id is processing at step number at, or
// of its last Ready: first the step that took the Ready, then the steps that ran its stages. It
// searches at most LookBack steps, back to step number oldest. It returns nil if it finds no Ready
// that the node has taken since its last start. A start in stages counts as a Ready, but no step
// has taken it.
//
// With AsyncStorageWrites, the steps also include those that gave raft the responses. A Ready can wait in a queue for
// longer than LookBack steps, and then its first steps are missing.
func ReadySteps(read func(i int) *view.Step, id view.NodeID, oldest, at int) []*view.Step {
	var steps []*view.Step
	var inLanes *view.Ready
	for i := at; i >= oldest && i > at-LookBack; i-- {
		s := read(i)
		if s.Node != id {
			continue
		}
		switch s.Kind {
		case view.KindStart:
			return nil
		case view.KindStage, view.KindTake, view.KindResponses:
			if steps == nil {
				inLanes = asyncReadyOf(read, oldest, s)
			} else if inLanes != nil && asyncReadyOf(read, oldest, s) != inLanes {
				continue
			}
			steps = append(steps, s)
			if s.Kind == view.KindTake || s.Stage == view.LoadSnapshot {
				slices.Reverse(steps)
				return steps
			}
		}
	}
	if inLanes == nil {
		return nil
	}
	slices.Reverse(steps)
	return steps
}

// asyncReadyOf is Step.AsyncReady. It returns nil if the step before s is not kept.
func asyncReadyOf(read func(i int) *view.Step, oldest int, s *view.Step) *view.Ready {
	if s.Step <= oldest {
		return nil
	}
	return s.AsyncReady(&read(s.Step - 1).View)
}
