package offer

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// hidesConfig reports whether an obstacle is named before any that the present configuration has. A wait for the leader is
// not, unless a pending change matters for the request: the user would wait only to be refused. Nor is a joint configuration.
func (o Obstacle) hidesConfig(v *view.View, matters func(raftpb.ConfChangeV2) bool) bool {
	if o.Remedy != Finish {
		return o.Exists() && o.Remedy != ChangeConfig
	}
	n := v.Node(v.ClientNode())
	isInDoubt := n.ID != v.Leader() || n.Config.Joint() || n.Log.Last() > n.RaftApplied()+maxScanned
	return isInDoubt || hasPendingChange(n, matters)
}

// hasPendingChange reports whether a node's log has a matching change that raft has not seen applied.
func hasPendingChange(n *view.Node, matches func(raftpb.ConfChangeV2) bool) bool {
	for i := n.Log.NextConfChange(n.RaftApplied() + 1); i != 0; i = n.Log.NextConfChange(i + 1) {
		if cc, err := view.DecodeConfChange(n.Log.Entry(i)); err != nil || matches(cc.AsV2()) {
			return true
		}
	}
	return false
}

func entersJoint(cc raftpb.ConfChangeV2) bool {
	_, enters := cc.EnterJoint()
	return enters
}

func namesNode(id view.NodeID) func(raftpb.ConfChangeV2) bool {
	return func(cc raftpb.ConfChangeV2) bool {
		return slices.ContainsFunc(cc.Changes, func(c raftpb.ConfChangeSingle) bool { return view.NodeID(c.NodeID) == id })
	}
}
