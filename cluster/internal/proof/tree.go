package proof

import (
	"cmp"
	"fmt"
	"iter"
)

// position is the end of a log. Because of Log Matching, it stands for the whole log. The zero value is the empty log.
type position struct{ term, index uint64 }

func (p position) String() string { return fmt.Sprintf("%d/%d", p.term, p.index) }

func (p position) compare(q position) int {
	return cmp.Or(cmp.Compare(p.term, q.term), cmp.Compare(p.index, q.index))
}

// isNewerThan is the election restriction (Raft section 5.4.1): a voter refuses a candidate if its own log is newer.
func (p position) isNewerThan(q position) bool { return p.compare(q) > 0 }

// tree has all known logs. The entries of a term come from one leader, so they form one branch.
type tree map[uint64]branch

// branch is the known part of a term.
type branch struct {
	first uint64
	// parent is the entry before the first one. hasParent is false if everybody has compacted it.
	parent    position
	hasParent bool
}

// add notes that a log has an entry.
func (t tree) add(p position) {
	if b, isKnown := t[p.term]; !isKnown || p.index < b.first {
		t[p.term] = branch{first: p.index}
	}
}

// link notes that an entry of a term follows another entry, and returns its position.
func (t tree) link(before position, term uint64) position {
	p := position{term, before.index + 1}
	t.add(before)
	if term != before.term {
		t[term] = branch{p.index, before, true}
	}
	return p
}

// path returns the last entry of each known term in a log, newest first.
func (t tree) path(p position) iter.Seq[position] {
	return func(yield func(position) bool) {
		for yield(p) && t[p.term].hasParent {
			p = t[p.term].parent
		}
	}
}

// shared returns the number of entries that two logs are known to share.
func (t tree) shared(a, b position) uint64 {
	for a.term != b.term {
		if a.term < b.term {
			a, b = b, a
		}
		if !t[a.term].hasParent {
			return 0
		}
		a = t[a.term].parent
	}
	return min(a.index, b.index)
}

// termAt returns the term of a log's entry, 0 if the log lacks it or everybody has compacted it.
func (t tree) termAt(log position, index uint64) uint64 {
	for end := range t.path(log) {
		if t[end.term].first <= index && index <= end.index {
			return end.term
		}
	}
	return 0
}
