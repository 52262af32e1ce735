package trace

import (
	"bytes"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/entryfate"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Fate says what the committed entries of a cluster have decided about a put.
type Fate uint8

const (
	Open       Fate = iota // they have decided nothing; the put can be lost for another reason
	Committed              // one of them has the put
	Impossible             // they conflict with each entry of the put, so its commit would violate safety
	// Only Given returns these two.
	Gone    // they have decided nothing, but nothing has the put any more
	Unknown // another process, or a violation of safety, may commit it, or raft has dropped entries
)

// Given returns the fate with the facts that committed entries do not show. isGone is the result of IsGone. unsafe is set
// after an event that voids Raft's guarantees.
func (f Fate) Given(v *view.View, isGone, unsafe bool) Fate {
	mayReturn := f == Impossible && unsafe && !isGone
	mayCommitUnseen := f == Open && (v.HasRemote() || nodefacts.HasDropped(v))
	switch {
	case mayReturn, mayCommitUnseen:
		return Unknown
	case f == Open && isGone:
		return Gone
	}
	return f
}

// IsLost reports whether a result of Given means that the put never takes effect.
func (f Fate) IsLost() bool { return f == Impossible || f == Gone }

// After204 returns a result of Given in words, for a put whose client has not waited.
func (f Fate) After204() *say.Text {
	switch f {
	case Open:
		return say.New("answered 204, not committed")
	case Committed:
		return say.New("answered 204, committed")
	case Unknown:
		return say.New("answered 204, commit unknown")
	}
	return say.New("answered, and lost")
}

// FateOf returns the fate of a put, and the committed entry term/index that has decided it, 0/0 for none. entries are
// those that leaders have appended for the put. isOnItsWay is set while a MsgProp can still add one.
func FateOf(v *view.View, entries []raftpb.Entry, isOnItsWay bool) (result Fate, term, index uint64) {
	isOpen := isOnItsWay || len(entries) == 0
	for i := range entries {
		e := &entries[i]
		verdict := v.FateOf(e.Term, e.Index, e.Data)
		if verdict.Fate == entryfate.Committed {
			return Committed, e.Term, e.Index
		}
		isOpen = isOpen || verdict.Fate != entryfate.Lost
	}
	if isOpen {
		return Open, 0, 0
	}
	by := v.FateOf(entries[0].Term, entries[0].Index, entries[0].Data).By
	return Impossible, by.Term, by.Index
}

// isTwin reports whether an entry with the term and the index of a put has other data. This is possible if the term
// was won twice. The entry and the put's data are nil if they are not known.
func isTwin(e *raftpb.Entry, put []byte) bool {
	return e != nil && put != nil && !bytes.Equal(e.Data, put)
}
