package command

import (
	"slices"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Remedy names the command that helps if raft has refused the request of a step. It returns nil if it knows none.
//
// It knows one case, which everybody meets on a new cluster: a node cannot campaign before it has applied the
// committed changes of the configuration.
func Remedy(s *view.Step) *say.Text {
	refused := s.Refusal()
	if refused == nil || !slices.ContainsFunc(s.Events, func(e view.Event) bool { return e.Kind == view.Campaigned }) {
		return nil
	}
	n := s.View.Node(refused.Node)
	change := n.Log.NextConfChange(n.Applied + 1)
	if change == 0 || change > n.Commit || n.Role == view.Leader || n.StalledLane() != view.NoLane {
		return nil
	}
	if halt := nodefacts.Halt(n); halt != nil {
		return halt
	}
	return say.New(`run "settle" before "campaign"`)
}
