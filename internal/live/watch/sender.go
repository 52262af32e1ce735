package watch

import (
	"io"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/view"
	"raftviz/internal/live/stepstream"
)

// maxBehind is the maximum number of steps that a reader can be behind. If there are more, the
// sender skips them.
const maxBehind = 4096

// sender writes the steps of a Lab's local nodes. It begins with the newest step.
type sender struct {
	lab *cluster.Lab
	to  io.Writer
	// next is the number of the step to write next.
	next    int
	encoder *stepstream.Encoder
	// nodes are the local nodes of the last step that was written.
	nodes []*view.Node
}

// writeNew writes the steps since the last call. If the Lab has dropped some of them, or there are
// too many, it continues at the newest step with a new encoder, because an encoded step needs the
// one before.
func (s *sender) writeNew() error {
	end := s.lab.Len()
	for s.next < end {
		step := s.lab.Step(s.next)
		kept := step.View.Step == s.next
		if s.encoder == nil || !kept || end-s.next > maxBehind {
			step = s.lab.Step(end - 1)
			s.encoder, s.nodes = stepstream.NewEncoder(s.to), nil
		}
		s.next = step.View.Step + 1
		if local := s.localPart(step); local != nil {
			if err := s.encoder.Encode(local); err != nil {
				return err
			}
		}
	}
	return nil
}

// localPart returns the part of a step that is about local nodes. It returns nil if the step did
// not change these nodes and has no events of them.
func (s *sender) localPart(step *view.Step) *view.Step {
	local := &view.Step{Kind: step.Kind, Node: step.Node, Stage: step.Stage, Message: step.Message}
	local.View = view.View{Step: step.View.Step, Tick: step.Tick, Nodes: slices.Clone(step.Nodes)}
	local.Nodes = slices.DeleteFunc(local.Nodes, func(n *view.Node) bool { return n.Remote })
	if local.View.Node(local.Node) == nil {
		local.Kind, local.Node = view.KindNetwork, 0
	}
	for _, e := range step.Events {
		if ofNode(e.Kind) && local.View.Node(e.Node) != nil {
			local.Events = append(local.Events, e)
		}
	}
	if len(local.Events) == 0 && slices.Equal(local.Nodes, s.nodes) {
		return nil
	}
	s.nodes = local.Nodes
	return local
}

// ofNode reports whether events of a kind come from a node. The others come from the Lab, for
// example from its safety checks.
func ofNode(kind view.EventKind) bool {
	switch kind {
	case view.Violated, view.Breached, view.Noted, view.Watched, view.Unwatched, view.ActivityChanged, view.Delayed, view.Duplicated:
		return false
	}
	return true
}
