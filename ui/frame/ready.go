package frame

import (
	"cmp"
	"math"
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

// Before returns the cluster before the step or the tick that is shown, nil if it is not known.
func (f *Frame) Before() *view.View {
	if f.Tick != nil {
		return f.Tick.Before
	}
	if f.At <= f.Oldest {
		return nil
	}
	return &f.Step(f.At - 1).View
}

// Moved returns the present position of something that the shown step moves. In a still picture this is to.
func (f *Frame) Moved(from, to int) int {
	return to - int(math.Round(float64(to-from)*f.Motion))
}

// ReadyNode returns the node whose Ready is shown.
func (f *Frame) ReadyNode() view.NodeID { return cmp.Or(f.Acting, f.Selected) }

// ActingNode returns the node that was the last to get a message or a Ready, to run a stage or to take a snapshot, up to
// step number at. It returns 0 if there is none in LookBack steps, back to step number oldest.
func ActingNode(read func(i int) *view.Step, oldest, at int) view.NodeID {
	for i := at; i >= oldest && i > at-LookBack; i-- {
		s := read(i)
		if n := s.View.Node(s.Node); n != nil && actsIn(s, n) {
			return s.Node
		}
	}
	return 0
}

// actsIn reports whether the node of a step works in it, or has work after it.
func actsIn(s *view.Step, n *view.Node) bool {
	works := s.Kind.IsWork() || takesSnapshot(s)
	return works || n.ReadyWaiting || n.Kind == view.RecordedProgram
}

func takesSnapshot(s *view.Step) bool {
	return slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.Kind == view.TriggeredSnapshot })
}
