// A script in scripts.txtar runs this loop. The states of the releases include this text, so do not change it.
package main

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

type Node interface {
	Ready() <-chan raft.Ready
	SaveWAL(hs raftpb.HardState, entries []raftpb.Entry)
	AppendStorage(entries []raftpb.Entry)
	Send(messages []raftpb.Message)
	Publish(entries []raftpb.Entry)
	Advance()
	TriggerSnapshot()
	SaveSnapshot(s raftpb.Snapshot)
	ApplySnapshot(s raftpb.Snapshot)
}

func readyLoop(n Node) {
	for rd := range n.Ready() {
		_ = 1 / len(rd.Entries)
		n.SaveSnapshot(rd.Snapshot)
		n.SaveWAL(rd.HardState, rd.Entries)
		n.ApplySnapshot(rd.Snapshot)
		n.AppendStorage(rd.Entries)
		n.Send(rd.Messages)
		n.Publish(rd.CommittedEntries)
		n.TriggerSnapshot()
		n.Advance()
	}
}
