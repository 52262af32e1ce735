// This loop gives its calls only parts of a Ready, and repeats some calls. Other calls stand between the parts, because
// the interpreter joins neighbours.
package main

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

type Node interface {
	Ready() <-chan raft.Ready
	SaveSnapshot(s raftpb.Snapshot)
	SaveWAL(hs raftpb.HardState, entries []raftpb.Entry)
	ApplySnapshot(s raftpb.Snapshot)
	AppendStorage(entries []raftpb.Entry)
	Send(messages []raftpb.Message)
	Publish(entries []raftpb.Entry)
	TriggerSnapshot()
	Advance()
}

func readyLoop(n Node) {
	for rd := range n.Ready() {
		n.SaveSnapshot(rd.Snapshot)
		n.SaveWAL(raftpb.HardState{}, rd.Entries)
		n.ApplySnapshot(rd.Snapshot)
		n.AppendStorage(rd.Entries[:len(rd.Entries)/2])
		n.SaveWAL(rd.HardState, nil)
		n.AppendStorage(rd.Entries[len(rd.Entries)/2:])
		n.Send(rd.Messages[:len(rd.Messages)/2])
		n.Publish(rd.CommittedEntries[:len(rd.CommittedEntries)/2])
		n.Send(rd.Messages)
		n.Publish(rd.CommittedEntries[len(rd.CommittedEntries)/2:])
		n.TriggerSnapshot()
		n.Advance()
	}
}
