package summary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// removals has the members whose removal a node has applied between its last start and a step.
type removals struct {
	at      int
	members []view.NodeID
}

func (r removals) step() int { return r.at }

// RemovedBy returns the members whose removal a node has applied as an entry, between its last start and a step. The
// caller must not change them.
func (s *Summary) RemovedBy(node view.NodeID, step int) []view.NodeID {
	return last(s.removals[node], step).members
}

// addRemovals notes an event that changes the result of RemovedBy.
func (s *Summary) addRemovals(step int, e *view.Event) {
	if e.Kind != view.Started && e.Kind != view.ConfigChanged {
		return
	}
	before, now := s.RemovedBy(e.Node, step), removals{at: step}
	if e.Kind == view.ConfigChanged {
		now.members = slices.Concat(before, removedIn(e))
		slices.Sort(now.members)
		now.members = slices.Compact(now.members)
	}
	if slices.Equal(before, now.members) {
		return
	}
	if s.removals == nil {
		s.removals = map[view.NodeID][]removals{}
	}
	s.removals[e.Node] = append(s.removals[e.Node], now)
}

// removedIn returns the members that the entry of an event removes. An event from a log has no entry.
func removedIn(e *view.Event) (members []view.NodeID) {
	entry := e.Entry()
	if entry == nil {
		return nil
	}
	change, err := view.DecodeConfChange(entry)
	if err != nil {
		return nil
	}
	for _, c := range change.AsV2().Changes {
		if c.Type == raftpb.ConfChangeRemoveNode {
			members = append(members, view.NodeID(c.NodeID))
		}
	}
	return members
}
