// Package raftlog has the position of an entry in a raft log. It imports nothing of raftviz, so each package can use it.
package raftlog

import (
	"cmp"
	"strconv"
)

// Position is the term and the index of an entry or a snapshot. The zero value is the end of an empty log.
type Position struct{ Term, Index uint64 }

// At returns a Position.
func At(term, index uint64) Position { return Position{term, index} }

// String returns the position as "term/index", such as "2/5".
func (p Position) String() string {
	var room [48]byte
	text := strconv.AppendUint(room[:0], p.Term, 10)
	text = append(text, '/')
	return string(strconv.AppendUint(text, p.Index, 10))
}

// Compare orders the ends of two logs by how up to date they are: first by term, then by index.
func (p Position) Compare(q Position) int {
	return cmp.Or(cmp.Compare(p.Term, q.Term), cmp.Compare(p.Index, q.Index))
}

// IsNewerThan is the election restriction (Raft section 5.4.1): a voter refuses a candidate if its own log is newer.
func (p Position) IsNewerThan(q Position) bool { return p.Compare(q) > 0 }
