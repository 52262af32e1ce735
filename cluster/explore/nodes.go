package explore

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/random"
	"raftviz/cluster/view"
)

// This file has what several searches ask about the nodes.

// anyNode returns a random node for which keep returns true, 0 if there is none.
func anyNode(chance *random.Stream, lab *cluster.Lab, keep func(*view.Node) bool) view.NodeID {
	ids := lab.View().Where(keep)
	if len(ids) == 0 {
		return 0
	}
	return ids[chance.Below(len(ids))]
}

// newNode returns the lowest ID that no node has had. If all IDs are used, it returns the ID of a
// random node.
func newNode(chance *random.Stream, lab *cluster.Lab) view.NodeID {
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if lab.Node(id) == nil {
			return id
		}
	}
	return anyNode(chance, lab, isAny)
}

func isAny(*view.Node) bool { return true }

func isUp(n *view.Node) bool { return n.Up }

func isDown(n *view.Node) bool { return !n.Up && !n.Removed }

func isLeader(n *view.Node) bool { return n.Up && n.Role == view.Leader }

func isLearner(n *view.Node) bool { return n.Learner }

func hasReady(n *view.Node) bool { return isBusy(n) || n.ReadyWaiting }

// isBusy reports whether a node can go on with a Ready that it has taken.
func isBusy(n *view.Node) bool { return n.BusyLane() != view.NoLane || n.HasResponses() }

func isStalled(n *view.Node) bool {
	return slices.ContainsFunc(view.Lanes(), func(lane view.Lane) bool { return n.StalledIn(lane) > 0 })
}

// quorumLost reports whether a node cannot get a quorum, because too many voters of its configuration have stopped for
// good. Raft allows this: if the leader of two removes itself and stops, the other node may never learn of the commit.
func quorumLost(v *view.View) bool {
	runs := func(id view.NodeID) bool { return v.Node(id) != nil && v.Node(id).Up }
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		return n.Up && len(n.Config.Voters) > 0 && !n.Config.Majority(runs)
	})
}

// recoveryTimeouts is the number of election timeouts in which a cluster must recover. Correct clusters have needed up
// to 14, because votes were split, or because removed nodes went on to campaign.
const recoveryTimeouts = 30

func isDisturbed(l *view.Links) bool { return l != nil && len(l.Cut)+len(l.Groups)+len(l.Rules) > 0 }
