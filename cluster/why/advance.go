package why

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file has what follows if a node never calls Advance.

func advances(n *view.Node) bool { return !n.Loop.Own || n.Loop.Has(view.Advance) }

// lastAdvanced returns the last index that raft gets to know as applied, for a node whose loop has no Advance. Each of its
// Readies has the committed entries after this index again. Its current Ready can still have the stages of an earlier loop.
func lastAdvanced(n *view.Node) uint64 {
	if n.Waiting != nil {
		return n.Commit - n.Waiting.Unapplied
	}
	if n.Ready == nil || len(n.Ready.CommittedEntries) == 0 {
		return n.Applied
	}
	entries := n.Ready.CommittedEntries
	if slices.Contains(n.Ready.Plan, view.Advance) {
		return entries[len(entries)-1].Index
	}
	return entries[0].Index - 1
}

// refusesPutsForever reports whether a leader has no room for another put. raft counts an entry towards
// MaxUncommittedEntriesSize until Advance.
func refusesPutsForever(v *view.View, l *view.Node) bool {
	limit := timing(v).UncommittedBytes
	if advances(l) || limit == 0 {
		return false
	}
	var counted uint64
	for i := max(lastAdvanced(l)+1, l.Log.First()); i <= l.Log.Last() && counted <= limit; i++ {
		if e := l.Log.Entry(i); e.Term == l.Term {
			counted += uint64(len(e.Data))
		}
	}
	smallestPut := uint64(len(kv.Put{Key: "k", Val: "v", ID: 1}.Encode()))
	return counted > 0 && counted+smallestPut > limit
}
