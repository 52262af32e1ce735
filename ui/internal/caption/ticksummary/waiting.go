package ticksummary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Waiting names the most important work that ticks alone never do, nil if there is none. Among equals, it names that of
// the node `first`.
func Waiting(v *view.View, first view.NodeID) *say.Text {
	nodes := slices.Concat([]*view.Node{v.Node(first)}, v.Nodes)
	for _, rule := range []func(*view.Node) *say.Text{DiskWait, unsentVoteRequests, unsavedEntry, unsentHeartbeats, unfinishedReady} {
		for _, n := range nodes {
			if n != nil && why.HasUnfinishedReady(n) && rule(n) != nil {
				return rule(n)
			}
		}
	}
	if i := slices.IndexFunc(v.Messages, func(m view.InFlight) bool { return int(m.Due) <= v.Tick }); i >= 0 {
		return say.New("A %v waits for its delivery to %v.", v.Messages[i].Type, v.Messages[i].To)
	}
	return nil
}

func unsentVoteRequests(n *view.Node) *say.Text {
	if !hasUnsent(n, raftpb.MsgVote) && !hasUnsent(n, raftpb.MsgPreVote) {
		return nil
	}
	return say.New("The vote requests of %v wait in its Ready.", n.ID)
}

func unsavedEntry(n *view.Node) *say.Text {
	e := n.Log.Entry(n.Log.Last())
	if !leads(n) || n.Waiting == nil || n.Waiting.Entries == 0 || e == nil {
		return nil
	}
	return say.New("Entry %d (%s) waits in the Ready of %v.", e.Index, say.Cut(view.SayData(e), maxData), n.ID)
}

func unsentHeartbeats(n *view.Node) *say.Text {
	if !hasUnsent(n, raftpb.MsgHeartbeat) {
		return nil
	}
	return say.New("The heartbeats of %v wait unsent in its Ready.", n.ID)
}

func unfinishedReady(n *view.Node) *say.Text { return say.New("A Ready waits at %v.", n.ID) }

// hasUnsent reports whether the Ready that a node has not taken yet has a message of a type.
func hasUnsent(n *view.Node, t raftpb.MessageType) bool {
	return n.Waiting != nil && slices.ContainsFunc(n.Waiting.Messages, func(c view.MessageCount) bool { return c.Type == t })
}
