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
	var buffer []raftpb.Message
	queue, a, b := make(chan []raftpb.Message, 4), make(chan bool, 1), make(chan bool, 1)
	go func() {
		for ms := range queue {
			n.Send(ms)
		}
	}()
	for rd := range n.Ready() {
		a <- true
		b <- true
		for range 2 {
			select {
			case <-a:
				n.SaveSnapshot(rd.Snapshot)
				n.SaveWAL(rd.HardState, rd.Entries)
				n.ApplySnapshot(rd.Snapshot)
				n.AppendStorage(rd.Entries)
			case <-b:
				buffer = append(buffer[:0], rd.Messages...)
				queue <- buffer
			}
		}
		n.Publish(rd.CommittedEntries)
		n.TriggerSnapshot()
		n.Advance()
	}
}
