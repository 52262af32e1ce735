package proof

import (
	"iter"

	"raftviz/cluster/raftlog"
)

// tree has all known logs. The entries of a term come from one leader, so they form one branch.
type tree map[uint64]branch

// branch is the known part of a term.
type branch struct {
	first uint64
	// parent is the entry before the first one. hasParent is false if everybody has compacted it.
	parent    raftlog.Position
	hasParent bool
}

// add notes that a log has an entry.
func (t tree) add(p raftlog.Position) {
	if b, isKnown := t[p.Term]; !isKnown || p.Index < b.first {
		t[p.Term] = branch{first: p.Index}
	}
}

// link notes that an entry of a term follows another entry, and returns its position.
func (t tree) link(before raftlog.Position, term uint64) raftlog.Position {
	p := raftlog.At(term, before.Index+1)
	t.add(before)
	if term != before.Term {
		t[term] = branch{p.Index, before, true}
	}
	return p
}

// path returns the last entry of each known term in a log, newest first.
func (t tree) path(p raftlog.Position) iter.Seq[raftlog.Position] {
	return func(yield func(raftlog.Position) bool) {
		for yield(p) && t[p.Term].hasParent {
			p = t[p.Term].parent
		}
	}
}

// shared returns the number of entries that two logs are known to share.
func (t tree) shared(a, b raftlog.Position) uint64 {
	for a.Term != b.Term {
		if a.Term < b.Term {
			a, b = b, a
		}
		if !t[a.Term].hasParent {
			return 0
		}
		a = t[a.Term].parent
	}
	return min(a.Index, b.Index)
}

// termAt returns the term of a log's entry, 0 if the log lacks it or everybody has compacted it.
func (t tree) termAt(log raftlog.Position, index uint64) uint64 {
	for end := range t.path(log) {
		if t[end.Term].first <= index && index <= end.Index {
			return end.Term
		}
	}
	return 0
}
