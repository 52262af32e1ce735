package engine

import (
	"cmp"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/internal/random"
	"raftviz/cluster/view"
)

// This file has what several searches ask about the nodes.

// AnyNode returns a random node for which keep returns true, 0 if there is none.
func AnyNode(chance *random.Stream, lab *cluster.Lab, keep func(*view.Node) bool) view.NodeID {
	ids := lab.View().Where(keep)
	if len(ids) == 0 {
		return 0
	}
	return ids[chance.Below(len(ids))]
}

// NewNode returns the lowest ID that no node has had. If all IDs are used, it returns the ID of a
// random node.
func NewNode(chance *random.Stream, lab *cluster.Lab) view.NodeID {
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if lab.Node(id) == nil {
			return id
		}
	}
	return AnyNode(chance, lab, IsAny)
}

// IsAny accepts each node.
func IsAny(*view.Node) bool { return true }

// IsUp reports whether a node runs.
func IsUp(n *view.Node) bool { return n.Up }

// IsDown reports whether a node does not run, and was not removed.
func IsDown(n *view.Node) bool { return !n.Up && !n.Removed }

// IsLeader reports whether a node runs and leads.
func IsLeader(n *view.Node) bool { return n.Up && n.Role == view.Leader }

// IsLearner reports whether a node is a learner.
func IsLearner(n *view.Node) bool { return n.Learner }

// HasReady reports whether a node can take a Ready, or go on with one.
func HasReady(n *view.Node) bool { return IsBusy(n) || n.ReadyWaiting }

// IsBusy reports whether a node can go on with a Ready that it has taken.
func IsBusy(n *view.Node) bool { return n.BusyLane() != view.NoLane || n.HasResponses() }

// IsStalled reports whether a lane of a node is stalled.
func IsStalled(n *view.Node) bool {
	return slices.ContainsFunc(view.Lanes(), func(lane view.Lane) bool { return n.StalledIn(lane) > 0 })
}

// QuorumLost reports whether a node cannot get a quorum, because too many voters of its configuration have stopped for
// good. Raft allows this: if the leader of two removes itself and stops, the other node may never learn of the commit.
func QuorumLost(v *view.View) bool {
	runs := func(id view.NodeID) bool { return v.Node(id) != nil && v.Node(id).Up }
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		return n.Up && len(n.Config.Voters) > 0 && !n.Config.Majority(runs)
	})
}

// RecoveryTimeouts is the number of election timeouts in which a cluster must recover. Correct clusters have needed up
// to 14, because votes were split, or because removed nodes went on to campaign.
const RecoveryTimeouts = 30

// NewestMembers returns the configuration of the node that has applied the most entries.
func NewestMembers(v *view.View) *view.Config {
	return slices.MaxFunc(v.Nodes, func(a, b *view.Node) int { return cmp.Compare(a.Applied, b.Applied) }).Config
}
