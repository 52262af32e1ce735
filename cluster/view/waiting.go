package view

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
)

// Waiting says what raft has collected for a Ready that the node has not taken yet. It has only what the other fields of
// the node lack, and no indexes, so that many steps can share one value. Node.Outline puts both together.
type Waiting struct {
	// Soft, Hard and Snapshot are set if the Ready has a SoftState, a HardState and a Snapshot.
	Soft, Hard, Snapshot bool
	// Entries is the number of its Entries. They are the last ones of the log.
	Entries uint64
	// Unapplied is the number of entries up to the commit index that raft has yet to return. The first Committed of them
	// are the CommittedEntries, because raft limits their size.
	Unapplied, Committed uint64
	// Unadvanced is the number of committed entries before these that raft 3.7 has returned, in a Ready that ended without
	// Advance. If no Ready waits, only this field and Panics are set.
	Unadvanced uint64
	// Reads is the number of its ReadStates.
	Reads int
	// Messages counts its messages.
	Messages MessageCounts
	// Repeats is set if raft only repeats the last Ready, because the node has not called Advance. The schedule does not
	// take such a Ready.
	Repeats bool
	// Panics is set if the next call of Ready panics. raft 3.7 does that if the previous Ready still needs its Advance.
	Panics bool
	// SoftBefore is the SoftState that raft has returned last, if Soft is set.
	SoftBefore raft.SoftState
	// Responses counts the responses for other nodes in its MsgStorageAppend.
	Responses MessageCounts
	// StoppedAt is the line in which a stepped program has called Node.Stop. BlockedAt is the line in which its Ready loop waits
	// in Propose for a leader. With either of them, the node takes no Ready.
	StoppedAt, BlockedAt *Source
	// Withheld is set if a node with LoopAsCode gets no Ready, because it has not called Advance.
	Withheld bool
	// MustSync is that of the Ready.
	MustSync bool
	// OwnResponses is the number of the responses for the node itself that Responses leaves out.
	OwnResponses int32
}

// Outline returns the Ready that waits, nil if none waits or if the source of the step does not know its content. The
// result has Soft, Hard, Entries, CommittedEntries, and the position of the Snapshot. Waiting counts the rest.
func (n *Node) Outline() *Ready {
	rd, entries, committed := n.OutlineInLog()
	if entries.Len() > 0 {
		rd.Entries = n.Log.Slice(entries.First, entries.Len())
	}
	if committed.Len() > 0 {
		rd.CommittedEntries = n.Log.Slice(committed.First, committed.Len())
	}
	return rd
}

// OutlineInLog returns the outline of the Ready that waits, but copies no entries. It returns the indexes of the Entries and
// the CommittedEntries in the node's Log instead. A span has the length 0 if its field is empty.
func (n *Node) OutlineInLog() (rd *Ready, entries, committed Span) {
	w := n.Waiting
	if w == nil {
		return nil, noSpan, noSpan
	}
	rd = &Ready{}
	if w.Soft {
		rd.Soft = &raft.SoftState{Lead: uint64(n.Lead), RaftState: raft.StateType(n.Role)}
	}
	if w.Hard {
		rd.Hard = raftpb.HardState{Term: n.Term, Vote: uint64(n.Vote), Commit: n.Commit}
	}
	if w.Snapshot {
		rd.Snapshot = &Snapshot{Term: n.Log.CompactedTerm, Index: n.Log.Compacted}
	}
	return rd, n.Log.part(n.Log.Last()+1-w.Entries, w.Entries), n.Log.part(n.Commit+1-w.Unapplied, w.Committed)
}

var noSpan = Span{First: 1}

// part returns the span of count entries from an index on. It is empty if the log lacks one, because another process can send
// any numbers.
func (l *Log) part(from, count uint64) Span {
	if count == 0 || l.Entry(from) == nil || count > l.Last()+1-from {
		return noSpan
	}
	return Span{from, from + count - 1}
}

// MessageCount is the number of messages of one type for one receiver.
type MessageCount struct {
	Type  raftpb.MessageType
	To    NodeID
	Count int
	// Rejected is the number of those with Reject. HasEntries is set if one of them has entries.
	Rejected   int32
	HasEntries bool
}

// MessageCounts counts a list of messages. Its order is that of the first message for each type and receiver.
type MessageCounts []MessageCount

// Add counts one more message. Like append, it can change the elements of all.
func (all MessageCounts) Add(t raftpb.MessageType, to NodeID) MessageCounts {
	return all.AddWith(t, to, false, 0)
}

// AddWith is Add for a message whose Reject and number of entries are known.
func (all MessageCounts) AddWith(t raftpb.MessageType, to NodeID, reject bool, entries int) MessageCounts {
	i := slices.IndexFunc(all, func(c MessageCount) bool { return c.Type == t && c.To == to })
	if i < 0 {
		i, all = len(all), append(all, MessageCount{Type: t, To: to})
	}
	c := &all[i]
	c.Count++
	if reject {
		c.Rejected++
	}
	c.HasEntries = c.HasEntries || entries > 0
	return all
}

// Groups groups the messages by type and by their number for each receiver.
func (all MessageCounts) Groups() (groups []MessageGroup) {
	for _, c := range all {
		at := slices.IndexFunc(groups, func(g MessageGroup) bool { return g.Type == c.Type && g.Each == c.Count })
		if at < 0 {
			at, groups = len(groups), append(groups, MessageGroup{Type: c.Type, Each: c.Count})
		}
		groups[at].To = append(groups[at].To, c.To)
	}
	return groups
}
