package raftcalls

import (
	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/view"
)

// Queues has the values that raft has collected for a Ready, where view.Waiting only counts them. raft only appends to
// its queues until the node takes the Ready. So the lists of an earlier step are prefixes of these.
type Queues struct {
	Node view.NodeID
	// Ready is the number that the Ready gets.
	Ready int
	// Messages and AfterAppend are raft's msgs and msgsAfterAppend. The messages have no ID.
	Messages, AfterAppend []view.Message
	Reads                 []raft.ReadState
	Snapshot              *view.Snapshot
	// OfProgram is set if the values have the bytes of a user's program. Its steps have only labels.
	OfProgram bool
}

// SetQueues notes the queues of a node in the current step. l can be nil.
func (l *Log) SetQueues(q *Queues) {
	if l == nil {
		return
	}
	if last := len(l.queues) - 1; last >= 0 && l.queues[last].Node == q.Node && l.queues[last].Ready == q.Ready {
		l.queues = l.queues[:last]
	}
	l.queues = append(l.queues, *q)
}

// TakeQueues returns the arguments of SetQueues since its last call. The result is valid until the next SetQueues.
func (l *Log) TakeQueues() []Queues {
	all := l.queues
	l.queues = all[:0]
	return all
}
