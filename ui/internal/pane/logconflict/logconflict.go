// Package logconflict finds the entries that do not belong in a log. The view of the logs and the ring both mark them.
package logconflict

import (
	"bytes"
	"sort"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// At reports whether the entry of node n at index i does not belong in its log: the cluster has committed another
// entry, or the leader replaces it. lead can be nil.
func At(v *view.View, n, lead *view.Node, i uint64) bool {
	e := n.Log.Entry(i)
	if e == nil {
		return false
	}
	// After a violation, the newest leader can lack the committed entry. Then its own entry stays.
	staysWithLeader := isNewest(v, lead) && lead.Log.Term(i) == e.Term
	return IsSuperseded(v, n, i) && !staysWithLeader || WithLeader(v, n, lead, i)
}

// WithLeader reports whether node n accepts the MsgApps of a leader that does not have n's entry at index i
// (Raft §5.3). Indexes that the leader has compacted cannot be compared.
func WithLeader(v *view.View, n, lead *view.Node, i uint64) bool {
	isLed := lead != nil && lead != n && lead.Term >= n.Term
	if !isLed || !ShowsLog(lead) || i < lead.Log.Compacted {
		return false
	}
	if i > n.Commit && v.IsCommitted(n, i) && !isNewest(v, lead) {
		return false // a later leader has committed it, so it is the entry of this leader that is lost
	}
	return lead.Log.Term(i) != n.Log.Term(i) || Differs(n, lead, i)
}

// ShowsLog reports whether the Log of a node is its real one. It is not without its files, or in a process that is not watched.
func ShowsLog(n *view.Node) bool { return !n.Unknown.Has(view.FactLog) && !n.Unobserved() }

// IsSuperseded reports whether the cluster has committed an entry that excludes node n's uncommitted entry at index i.
func IsSuperseded(v *view.View, n *view.Node, i uint64) bool {
	return i > n.Commit && v.IsSuperseded(n.Log.Term(i), i)
}

// isNewest reports whether no node has a later term than a leader. lead can be nil.
func isNewest(v *view.View, lead *view.Node) bool { return lead != nil && lead.Term >= v.Term() }

// Differs reports whether two nodes have different entries with the same index and term. This
// violates Log Matching (Raft §5.3), and happens only if a node breaks a rule. No MsgApp repairs
// it, because raft compares only terms.
func Differs(a, b *view.Node, i uint64) bool {
	x, y := a.Log.Entry(i), b.Log.Entry(i)
	return x != nil && y != nil && x.Term == y.Term && !IsSame(x, y)
}

// IsSame reports whether two entries of one index have the same term and content. Each can be nil.
func IsSame(a, b *raftpb.Entry) bool {
	if a == b || a == nil || b == nil {
		return a == b
	}
	return a.Term == b.Term && a.Type == b.Type && bytes.Equal(a.Data, b.Data)
}

// FirstDifference returns the first index at which two nodes have different entries, and the positions of two such
// nodes. The index is 0 if there is none.
func FirstDifference(nodes []*view.Node) (index uint64, a, b int) {
	for i := range nodes {
		for k := range i {
			x, y := nodes[k], nodes[i]
			first := max(x.Log.First(), y.Log.First())
			count := max(int(min(x.Log.Last(), y.Log.Last())+1)-int(first), 0)
			at := first + uint64(sort.Search(count, func(i int) bool {
				at := first + uint64(i)
				return x.Log.Term(at) != y.Log.Term(at) || Differs(x, y, at)
			}))
			if at < first+uint64(count) && (index == 0 || at < index) {
				index, a, b = at, k, i
			}
		}
	}
	return index, a, b
}

// First returns the first index at which node n's log conflicts, 0 if there is none. Every entry
// after a conflict conflicts too (Log Matching, Raft §5.3).
func First(v *view.View, n, lead *view.Node) uint64 {
	first := n.Log.First()
	count := max(int(n.Log.Last())-int(first)+1, 0)
	i := sort.Search(count, func(i int) bool { return At(v, n, lead, first+uint64(i)) })
	if i == count {
		return 0
	}
	return first + uint64(i)
}
