// Package given has the logs that a user gives to the nodes of a new cluster, and finds states that Raft cannot reach. A
// state that it accepts can still be one that never occurs.
package given

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Node is the state with which a node starts.
type Node struct {
	ID view.NodeID
	// Log has the term of each entry, from index 1.
	Log []uint64
	// Term is 0 for the term of the last entry.
	Term   uint64
	Vote   view.NodeID
	Commit uint64
}

// HardState returns the HardState in the node's WAL.
func (n Node) HardState() raftpb.HardState {
	return raftpb.HardState{Term: cmp.Or(n.Term, n.lastTerm()), Vote: uint64(n.Vote), Commit: n.Commit}
}

// Entries returns the entries in the node's WAL. They have no data.
func (n Node) Entries() (entries []raftpb.Entry) {
	for i, term := range n.Log {
		entries = append(entries, raftpb.Entry{Term: term, Index: uint64(i + 1)})
	}
	return entries
}

// termAt returns the term of the entry at an index, 0 for none.
func (n Node) termAt(index int) uint64 {
	if index < 1 || index > len(n.Log) {
		return 0
	}
	return n.Log[index-1]
}

func (n Node) lastTerm() uint64 { return n.termAt(len(n.Log)) }

// State is the state with which a cluster starts. It is immutable. In the zero value nothing is given.
type State struct {
	// Commands has the lines that have made the state.
	Commands []string
	members  []view.NodeID
	nodes    []Node
}

// With returns the state after a command has given n to one of the members. It replaces what that member was given before.
func (s State) With(command string, n Node, members []view.NodeID) (State, error) {
	for _, id := range []view.NodeID{n.ID, cmp.Or(n.Vote, n.ID)} {
		if !slices.Contains(members, id) {
			return s, say.Errorf("there is no %v; the nodes are %s", id, say.Join(members, ", "))
		}
	}
	others := slices.DeleteFunc(slices.Clone(s.nodes), func(other Node) bool { return other.ID == n.ID })
	err := checkNode(n)
	for _, other := range others {
		err = cmp.Or(err, checkMatching(other, n), checkLeaders(other, n))
	}
	next := State{append(slices.Clip(s.Commands), command), members, append(others, n)}
	if err == nil && len(next.nodes) == len(members) {
		err = next.CheckCommits()
	}
	return next, err
}

// Exists reports whether anything is given.
func (s State) Exists() bool { return len(s.nodes) > 0 }

// Of returns the state of a member. It is empty if the member was given none.
func (s State) Of(id view.NodeID) Node {
	if i := slices.IndexFunc(s.nodes, func(n Node) bool { return n.ID == id }); i >= 0 {
		return s.nodes[i]
	}
	return Node{ID: id}
}

// LastTerm returns the highest term of any entry, 0 for none. The elections up to this term are over, but the given terms
// and votes need not prevent another one.
func (s State) LastTerm() (term uint64) {
	for _, n := range s.nodes {
		term = max(term, n.lastTerm())
	}
	return term
}
