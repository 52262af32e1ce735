package frame

import (
	"cmp"
	"math"
	"slices"

	"raftviz/cluster/view"
)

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
