package node

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node/internal/raw"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has what a program can do with raft, but raftexample never does.

// CanForgetLeader reports whether the node's version of raft has ForgetLeader.
func (n *Node) CanForgetLeader() bool {
	_, can := n.raw.(raw.LeaderForgetter)
	return can
}

// ForgetLeader makes a follower forget its leader, so that it can vote within the leader's lease. CanForgetLeader must be
// true. If raft ignores the request, a Refused event has the reason.
func (n *Node) ForgetLeader() (err error) {
	defer n.observe(&err)
	if why := n.cannotForgetLeader(); why != nil {
		n.refuse("a request to forget the leader: %s", why)
	}
	return n.raw.(raw.LeaderForgetter).ForgetLeader()
}

// cannotForgetLeader returns the reason why raft will ignore MsgForgetLeader (stepFollower in raft.go), nil if it will not.
func (n *Node) cannotForgetLeader() *say.Text {
	switch {
	case n.seen.role != view.Follower:
		return n.notFollower()
	case n.cfg.Raft.ReadOnlyOption == raft.ReadOnlyLeaseBased:
		return say.New("reads rely on the leader's lease (ReadOnlyLeaseBased)")
	case n.seen.lead == 0:
		return say.OfError(n.leaderless())
	}
	return nil
}

// SendSnapshot sends a MsgSnap with the applied state, for which raft has not asked. raft's progress does not change. If
// the node does not lead or has applied nothing, SendSnapshot only emits a Refused event.
func (n *Node) SendSnapshot(to view.NodeID) error {
	switch {
	case n.seen.role != view.Leader:
		n.refuse("a snapshot for %v: %s", to, say.New("%v does not lead term %d", n.cfg.ID, n.seen.term))
		return nil
	case n.applied == 0:
		n.refuse("a snapshot for %v: %s", to, say.New("%v has applied nothing", n.cfg.ID))
		return nil
	}
	snapshot, err := n.currentSnapshot()
	if err != nil {
		return err
	}
	m := FromMessage(n.cfg.Number(), &raftpb.Message{
		Type: raftpb.MsgSnap, From: uint64(n.cfg.ID), To: uint64(to), Term: n.seen.term, Snapshot: snapshot,
	})
	m.ByHand = true
	n.emit(view.Event{Kind: view.SentByHand, Peer: to}.About(m))
	n.cfg.Send([]*view.Message{m})
	return nil
}
