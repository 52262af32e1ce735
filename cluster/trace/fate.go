package trace

import (
	"bytes"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Fate says what the committed entries of a cluster have decided about a put.
type Fate uint8

const (
	Open       Fate = iota // they have decided nothing; the put can be lost for another reason
	Committed              // one of them has the put
	Impossible             // they conflict with each entry of the put, so its commit would violate safety
)

// FateOf returns the fate of a put, and the committed entry term/index that has decided it, 0/0 for none. entries are
// those that leaders have appended for the put. isOnItsWay is set while a MsgProp can still add one.
func FateOf(v *view.View, entries []raftpb.Entry, isOnItsWay bool) (fate Fate, term, index uint64) {
	isOpen := isOnItsWay || len(entries) == 0
	for i := range entries {
		e := &entries[i]
		if isCommitted(v, e) {
			return Committed, e.Term, e.Index
		}
		isOpen = isOpen || !v.IsSuperseded(e.Term, e.Index)
	}
	if isOpen {
		return Open, 0, 0
	}
	term, index = v.SupersededBy(entries[0].Term, entries[0].Index)
	return Impossible, term, index
}

// isCommitted reports whether the cluster has committed e, and not only a twin of it.
func isCommitted(v *view.View, e *raftpb.Entry) bool {
	if v.CommittedTerm(e.Index) != e.Term {
		return false
	}
	hasTwin := false
	for _, n := range v.Nodes {
		if own := n.Log.Entry(e.Index); own != nil && own.Term == e.Term && n.Commit >= e.Index {
			if !isTwin(own, e.Data) {
				return true
			}
			hasTwin = true
		}
	}
	return !hasTwin
}

// isTwin reports whether an entry with the term and the index of a put has other data. This is possible if the term
// was won twice. The entry and the put's data are nil if they are not known.
func isTwin(e *raftpb.Entry, put []byte) bool {
	return e != nil && put != nil && !bytes.Equal(e.Data, put)
}
