package why

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the answers that differ for a user's program in a lab. raftviz does not see what it applies. The values of a
// process that has ended by itself are only the last ones that were seen.

// filesUnknown ends the answer about such a node.
func (q *question) filesUnknown() { q.Linef("only a restart shows what %v has kept", q.n.ID) }

// otherSnapshot says if the node has loaded a newer snapshot than its raft.
func (q *question) otherSnapshot() {
	if text := q.v.Timing.OtherSnapshots[q.n.ID]; text != nil {
		q.sayFirst(text)
	}
}

// handedOver is application for a program. It says how far raft is with a committed entry.
func (q *question) handedOver() {
	switch n := q.n; {
	case n.RaftApplied() >= q.index:
		q.Linef("raft's applied index on %v is %d", n.ID, n.RaftApplied())
	case n.Ready != nil && q.isCommittedIn(n.Ready):
		q.Linef("it is in CommittedEntries of Ready #%d", n.Ready.Number)
	}
	q.Linef("raftviz does not see whether the program has applied it")
}

// sayNextLine says where a program is in its Ready.
func sayNextLine(n *view.Node) *say.Text {
	return say.New("%v has not finished Ready #%d; the next line is %v", n.ID, n.Ready.Number, n.NextStage())
}
