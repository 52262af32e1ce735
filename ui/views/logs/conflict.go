package logs

import (
	"bytes"
	"sort"

	"raftviz/cluster/view"
)

// conflicts reports whether the entry of node n at index i does not belong in its log: the cluster has committed another
// entry, or the leader replaces it. lead can be nil.
func conflicts(v *view.View, n, lead *view.Node, i uint64) bool {
	e := n.Log.Entry(i)
	if e == nil {
		return false
	}
	// After a violation, the newest leader can lack the committed entry. Then its own entry stays.
	staysWithLeader := isNewest(v, lead) && lead.Log.Term(i) == e.Term
	return isSuperseded(v, n, i) && !staysWithLeader || conflictsWithLeader(v, n, lead, i)
}

// conflictsWithLeader reports whether node n accepts the MsgApps of a leader that does not have n's entry at index i
// (Raft §5.3). Indexes that the leader has compacted cannot be compared.
func conflictsWithLeader(v *view.View, n, lead *view.Node, i uint64) bool {
	isLed := lead != nil && lead != n && lead.Term >= n.Term
	if !isLed || !showsLog(lead) || i < lead.Log.Compacted {
		return false
	}
	if i > n.Commit && v.IsCommitted(n, i) && !isNewest(v, lead) {
		return false // a later leader has committed it, so it is the entry of this leader that is lost
	}
	return lead.Log.Term(i) != n.Log.Term(i) || differs(n, lead, i)
}

// showsLog reports whether the Log of a node is its real one. It is not without its files, or in a process that is not watched.
func showsLog(n *view.Node) bool { return !n.Unknown.Has(view.FactLog) && !n.Unobserved() }

// isSuperseded reports whether the cluster has committed an entry that excludes node n's uncommitted entry at index i.
func isSuperseded(v *view.View, n *view.Node, i uint64) bool {
	return i > n.Commit && v.IsSuperseded(n.Log.Term(i), i)
}

// isNewest reports whether no node has a later term than a leader. lead can be nil.
func isNewest(v *view.View, lead *view.Node) bool { return lead != nil && lead.Term >= v.Term() }

// differs reports whether two nodes have different entries with the same index and term. This
// violates Log Matching (Raft §5.3), and happens only if a node breaks a rule. No MsgApp repairs
// it, because raft compares only terms.
func differs(a, b *view.Node, i uint64) bool {
	x, y := a.Log.Entry(i), b.Log.Entry(i)
	return x != nil && y != nil && x != y && x.Term == y.Term && (x.Type != y.Type || !bytes.Equal(x.Data, y.Data))
}

// firstDifference returns the first index at which two nodes have different entries, and two such nodes. It returns
// 0 if there is none.
func firstDifference(nodes []column) (index uint64, a, b *column) {
	for i := range nodes {
		for k := range i {
			x, y := &nodes[k], &nodes[i]
			first := max(x.Log.First(), y.Log.First())
			count := max(int(min(x.Log.Last(), y.Log.Last())+1)-int(first), 0)
			at := first + uint64(sort.Search(count, func(i int) bool {
				at := first + uint64(i)
				return x.Log.Term(at) != y.Log.Term(at) || differs(x.Node, y.Node, at)
			}))
			if at < first+uint64(count) && (index == 0 || at < index) {
				index, a, b = at, x, y
			}
		}
	}
	return index, a, b
}

// firstConflict returns the first index at which node n's log conflicts, 0 if there is none. Every entry
// after a conflict conflicts too (Log Matching, Raft §5.3).
func firstConflict(v *view.View, n, lead *view.Node) uint64 {
	first := n.Log.First()
	count := max(int(n.Log.Last())-int(first)+1, 0)
	i := sort.Search(count, func(i int) bool { return conflicts(v, n, lead, first+uint64(i)) })
	if i == count {
		return 0
	}
	return first + uint64(i)
}
