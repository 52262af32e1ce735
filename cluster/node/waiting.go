package node

import (
	"slices"

	"raftviz/cluster/view"
)

// This file describes the next Ready without taking it. It follows newReady in raft's node.go.

// sharedOutlines is the number of recent outlines that steps can share. A put repeats only a few.
const sharedOutlines = 8

// outlines has what a node remembers about the Readies that wait.
type outlines struct {
	// messages counts the first `counted` messages of the next Ready. raft only appends to them until Take.
	messages view.MessageCounts
	counted  int
	// recent are immutable. next is the index of the one that is replaced next.
	recent [sharedOutlines]*view.Waiting
	next   int
}

// taken notes that the node has taken the Ready, and with it all messages.
func (o *outlines) taken() { o.messages, o.counted = o.messages[:0], 0 }

// share returns an immutable value that is equal to w.
func (o *outlines) share(w *view.Waiting) *view.Waiting {
	for _, known := range o.recent {
		if known != nil && sameOutline(known, w) {
			return known
		}
	}
	kept := *w
	kept.Messages = slices.Clone(w.Messages)
	o.recent[o.next], o.next = &kept, (o.next+1)%sharedOutlines
	return &kept
}

func sameOutline(a, b *view.Waiting) bool {
	states := a.Soft == b.Soft && a.Hard == b.Hard && a.Snapshot == b.Snapshot
	entries := a.Entries == b.Entries && a.Unapplied == b.Unapplied && a.Committed == b.Committed
	return states && entries && a.Reads == b.Reads && slices.Equal(a.Messages, b.Messages)
}

// waiting returns what RawNode.Ready would return now.
func (n *Node) waiting() *view.Waiting {
	s, o, messages := &n.seen, &n.outlines, *n.raft.messages
	for ; o.counted < len(messages); o.counted++ {
		m := &messages[o.counted]
		o.messages = o.messages.Add(m.Type, view.NodeID(m.To))
	}
	soft, hard := *n.raft.prevSoftState, n.raft.prevHardState
	first := max(*n.raft.applied+1, s.log.First())
	return o.share(&view.Waiting{
		Soft:      view.NodeID(soft.Lead) != s.lead || view.Role(soft.RaftState) != s.role,
		Hard:      hard.Term != s.term || view.NodeID(hard.Vote) != s.vote || hard.Commit != s.commit,
		Snapshot:  *n.raft.unstableSnapshot != nil,
		Entries:   uint64(len(*n.raft.unstableEntries)),
		Unapplied: s.commit + 1 - min(first, s.commit+1),
		Committed: n.committedThatFit(first),
		Reads:     len(*n.raft.readStates),
		Messages:  o.messages,
	})
}

// committedThatFit returns how many committed entries from an index on one Ready has: see limitSize in raft's util.go.
func (n *Node) committedThatFit(first uint64) (count uint64) {
	log, bytes := n.seen.log, uint64(0)
	for i := first; i <= min(n.seen.commit, log.Last()); i++ {
		if bytes += uint64(log.Entry(i).Size()); count > 0 && bytes > *n.raft.maxCommittedBytes {
			break
		}
		count++
	}
	return count
}
