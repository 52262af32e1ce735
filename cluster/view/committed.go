package view

import (
	"bytes"

	"raftviz/cluster/internal/entryfate"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
)

// Committed says which entries the cluster has committed. A node's Commit says only what this node knows, and the
// nodes that knew more can crash. The zero value has no entries. A Committed is immutable.
type Committed struct {
	// Index is the highest index that has been committed in any step so far.
	Index uint64
	// Newest has the terms of the entries, nil for none. The method Term reads it.
	Newest *termRun
}

// termRun is a sequence of committed entries that have the same term. It ends where the next one begins. The term is 0
// for entries that no node has shown.
type termRun struct {
	First, Term uint64
	Older       *termRun
}

// Term returns the term of the committed entry at an index. It returns 0 if the index is not committed, or if the entry
// was only seen as a part of a snapshot.
func (c Committed) Term(index uint64) uint64 {
	if index > c.Index {
		return 0
	}
	for run := c.Newest; run != nil; run = run.Older {
		if run.First <= index {
			return run.Term
		}
	}
	return 0
}

// With returns c with the entries that a node has committed.
func (c Committed) With(n *Node) Committed {
	last := min(n.Commit, n.Log.Last())
	if last <= c.Index {
		return c
	}
	// A leader counts its own entry before it has saved it. If it crashes then, no node has learned of the commit.
	// With storage threads, it counts only what it has saved, and can commit through its followers before that.
	if n.Role == Leader && n.Threads == nil && n.Disk != nil && n.showsSaves() {
		last = min(last, n.Saved())
	}
	for c.Index < last {
		first := c.Index + 1
		if term := n.Log.Term(first); c.Newest == nil || c.Newest.Term != term {
			c.Newest = &termRun{first, term, c.Newest}
		}
		c.Index = first
		if first < n.Log.Compacted {
			c.Index = min(n.Log.Compacted-1, last) // the log knows no term up to there
		}
	}
	return c
}

// CommittedTerm returns the term of the committed entry at an index. It returns 0 if the index is not committed, or if
// the term is not known.
func (v *View) CommittedTerm(index uint64) uint64 {
	if term := v.Committed.Term(index); term != 0 {
		return term
	}
	for _, n := range v.Nodes {
		if term := n.Log.Term(index); n.Commit >= index && term != 0 {
			return term
		}
	}
	return 0
}

// FateOf returns the verdict on the entry term/index, for the packages of raftviz. Other programs use IsCommitted and
// SupersededBy. data tells the entry from another one at the same position, and is nil if any counts.
func (v *View) FateOf(term, index uint64, data []byte) entryfate.Verdict {
	e := entryfate.Evidence{
		Entry:         raftlog.Position{Term: term, Index: index},
		Last:          raftlog.Position{Term: v.Committed.Term(v.Committed.Index), Index: v.Committed.Index},
		CommittedTerm: v.CommittedTerm(index), RunsRaft: v.RunsRaft(), HasDroppedEntries: !v.IsRecorded() && v.Timing.Dropper != 0,
	}
	for _, n := range v.Nodes {
		switch own := n.Log.Entry(index); {
		case term == 0 || n.Log.Term(index) != term:
		case data != nil && own == nil: // a snapshot has only the position
		case data != nil && !bytes.Equal(own.Data, data):
			e.HasTwin = true
		case n.Commit >= index:
			e.IsCommittedOnNode = true
		}
	}
	return entryfate.Of(e)
}

// IsCommitted reports whether the entry at an index of n's log is committed in the cluster. n need not know this.
func (v *View) IsCommitted(n *Node, index uint64) bool {
	return index <= n.Commit || v.FateOf(n.Log.Term(index), index, nil).Fate == entryfate.Committed
}

// CommitIsUnclear reports whether an index is committed, but it is not known with which entry. For example, only a snapshot
// has shown the commit.
func (v *View) CommitIsUnclear(index uint64) bool {
	return index <= v.Committed.Index && v.FateOf(0, index, nil).Fate == entryfate.Unknown
}

// IsSuperseded reports whether the entry term/index can never be committed. This is so if another entry is committed at
// its index, or if an entry of a later term is committed before it: the terms in a log never decrease.
// Only Raft's rules make that certain.
func (v *View) IsSuperseded(term, index uint64) bool {
	return v.FateOf(term, index, nil).By != raftlog.Position{}
}

// SupersededBy returns the committed entry that makes IsSuperseded true for the entry term/index. It returns 0/0 if
// there is none.
func (v *View) SupersededBy(term, index uint64) (byTerm, byIndex uint64) {
	by := v.FateOf(term, index, nil).By
	return by.Term, by.Index
}

// SaySuperseded says how the committed entry byTerm/byIndex excludes an entry at an index: see SupersededBy.
func SaySuperseded(byTerm, byIndex, index uint64) *say.Text {
	if byIndex < index {
		return say.New("the newer %d/%d is committed before it", byTerm, byIndex)
	}
	return say.New("%d/%d is committed instead", byTerm, byIndex)
}
