// Package entryfate decides whether a log entry is committed, lost, open or unknown. All that raftviz says about that comes from Of.
//
// view.View.FateOf collects the evidence. This package does not follow a request: package trace does that.
package entryfate

import "raftviz/cluster/raftlog"

// Fate is what has become of an entry.
type Fate uint8

const (
	Open      Fate = iota // it is not committed, and no committed entry is known to rule it out
	Committed             // the commit index of a node has covered it
	Lost                  // its commit would violate safety
	Unknown               // the evidence does not decide it
)

// Reason says which evidence has decided a fate.
type Reason uint8

const (
	Undecided      Reason = iota // Open: nothing has
	Durable                      // Committed: no crash can undo that
	Unsaved                      // Committed: only by a leader that has not saved it, so a crash can undo that
	Replaced                     // Lost: another entry is committed at its index
	Overtaken                    // Lost: an entry of a later term is committed before it, and the terms in a log never decrease
	OnlyInSnapshot               // Unknown: its index is committed, but only a snapshot has shown that
	Twin                         // Unknown: its term and index are committed, but a log has other data there
	DroppedEntries               // Unknown: a log has entries that its raft has dropped
)

// Evidence is what one view of a cluster shows about an entry.
type Evidence struct {
	Entry raftlog.Position
	// Last is the last entry whose commit no crash can undo.
	Last raftlog.Position
	// CommittedTerm is the term of the first entry that was committed at the index, 0 if none is known.
	CommittedTerm uint64
	// IsCommittedOnNode is set if a node has the entry within its commit index. After a violation of safety, it can be
	// the second committed entry at its index.
	IsCommittedOnNode bool
	// HasTwin is set if a log has an entry with the same position, and other data.
	HasTwin bool
	// RunsRaft is set if no rule of the algorithm was switched off. Only these rules make a loss certain.
	RunsRaft bool
	// HasDroppedEntries is set if a log need not be what its raft believes.
	HasDroppedEntries bool
}

// Verdict is a fate with its reason. By is the committed entry that rules out a Lost one. A Committed entry has it
// only if its commit has violated safety.
type Verdict struct {
	Fate   Fate
	Reason Reason
	By     raftlog.Position
}

// Of returns the verdict on an entry.
func Of(e Evidence) Verdict {
	isIndexDurable := e.Entry.Index <= e.Last.Index
	isPositionCommitted := e.CommittedTerm != 0 && e.CommittedTerm == e.Entry.Term
	isCommitted := e.IsCommittedOnNode || isPositionCommitted && !e.HasTwin
	conflict, by := e.conflict()
	switch {
	case e.HasDroppedEntries && !e.IsCommittedOnNode: // a leader can have used the position twice
		return Verdict{Fate: Unknown, Reason: DroppedEntries}
	case isCommitted && isIndexDurable:
		return Verdict{Committed, Durable, by}
	case isCommitted:
		return Verdict{Committed, Unsaved, by}
	case isPositionCommitted:
		return Verdict{Fate: Unknown, Reason: Twin}
	case isIndexDurable && e.CommittedTerm == 0:
		return Verdict{Fate: Unknown, Reason: OnlyInSnapshot}
	case conflict != Undecided:
		return Verdict{Lost, conflict, by}
	}
	return Verdict{}
}

// conflict returns the committed entry that rules the entry out, and how. The reason is Undecided for none.
func (e Evidence) conflict() (Reason, raftlog.Position) {
	isIndexDurable := e.Entry.Index <= e.Last.Index
	isOtherCommitted := e.CommittedTerm != 0 && e.CommittedTerm != e.Entry.Term
	switch {
	case !e.RunsRaft:
	case isIndexDurable && isOtherCommitted:
		return Replaced, raftlog.At(e.CommittedTerm, e.Entry.Index)
	case !isIndexDurable && e.Last.Term > e.Entry.Term:
		return Overtaken, e.Last
	}
	return Undecided, raftlog.Position{}
}
