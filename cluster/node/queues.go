package node

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/node/internal/raw"
	"raftviz/cluster/view"
)

// This file copies raft's queues for the history, so that the exact form of a Ready is known before the node takes it.

// queues has the copies for the next Ready.
type queues struct {
	raftcalls.Queues
	// rejections counts the messages with Reject.
	rejections int
}

// reportQueues copies what raft has queued since the last call.
func (n *Node) reportQueues() {
	if n.cfg.Calls == nil {
		return
	}
	q := &n.queues
	if q.Ready != n.readies+1 { // the history may have the old elements, so the new ones follow them in their array
		*q = queues{Queues: raftcalls.Queues{
			Node: n.cfg.ID, Ready: n.readies + 1, OfProgram: n.follower != nil,
			Messages: q.Messages[len(q.Messages):], AfterAppend: q.AfterAppend[len(q.AfterAppend):],
		}}
	}
	q.Messages, q.AfterAppend = n.appendQueued(q.Messages, raw.Msgs), n.appendQueued(q.AfterAppend, raw.MsgsAfterAppend)
	q.Reads = append(q.Reads, n.raw.QueuedReads(len(q.Reads))...)
	if index, _ := n.raw.UnstableSnapshot(); index != 0 && (q.Snapshot == nil || q.Snapshot.Index != index) {
		q.Snapshot = fromSnapshot(n.raw.QueuedSnapshot())
	}
	n.cfg.Calls.SetQueues(&q.Queues)
}

// queuedAtOnce is the number of copies for which appendQueued allocates room.
const queuedAtOnce = 16

// appendQueued appends the messages of a queue that the list lacks.
func (n *Node) appendQueued(list []view.Message, queue raw.Queue) []view.Message {
	for m := n.raw.QueuedMessage(queue, len(list)); m != nil; m = n.raw.QueuedMessage(queue, len(list)) {
		v := convertMessage(0, m)
		if m.Type == raftpb.MsgApp && n.follower != nil { // the history keeps a program's queues
			v.Entries = n.fromLog(m.Entries)
		}
		if q := &n.queues; m.Reject && q.rejections < len(n.rejections) {
			v.Rejection = n.rejections[q.rejections]
			q.rejections++
		}
		if cap(list) == 0 {
			list = make([]view.Message, 0, queuedAtOnce)
		}
		list = append(list, v)
	}
	return list
}

// DescribeMessage returns what raft.DescribeMessage of a version prints. format prints the data of a normal entry.
func DescribeMessage(version view.RaftVersion, m *view.Message, format func(data []byte) string) string {
	return raw.DescribeMessage(version, ToMessage(m), format)
}
