// This loop gives its calls only parts of a Ready, and repeats some calls.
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
		n.SaveWAL(rd.HardState, nil)
		n.ApplySnapshot(rd.Snapshot)
		half := len(rd.Entries) / 2
		n.AppendStorage(rd.Entries[:half])
		n.AppendStorage(rd.Entries[half:])
		n.Send(rd.Messages[:len(rd.Messages)/2])
		n.Send(rd.Messages)
		for i := range rd.CommittedEntries {
			n.Publish(rd.CommittedEntries[i : i+1])
		}
		n.TriggerSnapshot()
		n.Advance()
	}
}
