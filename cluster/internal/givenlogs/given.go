// Package givenlogs has the logs that a user gives to the nodes of a new cluster, and finds states that Raft cannot reach. A
// state that it accepts can still be one that never occurs.
package givenlogs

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
	// Logs is set in place of ID and Log if a command gives the logs of all members, in their order. Term is then 0 for the
	// highest term of any entry.
	Logs [][]uint64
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
	// defaults has the log and the term of each member from the last command with all logs, nil for none.
	defaults map[view.NodeID]Node
}

// With returns the state after a command has given n to one of the members, or to all. It replaces what they were given before.
func (s State) With(command string, n Node, members []view.NodeID) (State, error) {
	s.Commands, s.members = append(slices.Clip(s.Commands), command), members
	if n.Logs != nil {
		return s.withLogs(n.Logs, n.Term)
	}
	return s.withNode(s.completed(n))
}

// withLogs gives each member its log, and all of them the same term.
func (s State) withLogs(logs [][]uint64, term uint64) (_ State, err error) {
	if len(logs) != len(s.members) {
		return s, say.Errorf(`the number of logs is %d, but the cluster has nodes=%d; give one log for each node, and "-" for an empty one`,
			len(logs), len(s.members))
	}
	var highest uint64
	for _, log := range logs {
		highest = max(highest, Node{Log: log}.lastTerm())
	}
	s.nodes, s.defaults = nil, map[view.NodeID]Node{}
	for i, id := range s.members {
		s.defaults[id] = Node{ID: id, Log: logs[i], Term: cmp.Or(term, highest)}
		if s, err = s.withNode(s.defaults[id]); err != nil {
			return s, err
		}
	}
	return s, nil
}

// completed returns n with the defaults in place of a nil Log and a zero Term.
func (s State) completed(n Node) Node {
	defaults := s.defaults[n.ID]
	if n.Log == nil {
		n.Log = defaults.Log
	}
	n.Term = cmp.Or(n.Term, max(defaults.Term, n.lastTerm()))
	return n
}

func (s State) withNode(n Node) (State, error) {
	for _, id := range []view.NodeID{n.ID, cmp.Or(n.Vote, n.ID)} {
		if !slices.Contains(s.members, id) {
			return s, say.Errorf("there is no %v; the nodes are %s", id, say.Join(s.members, ", "))
		}
	}
	others := slices.DeleteFunc(slices.Clone(s.nodes), func(other Node) bool { return other.ID == n.ID })
	err := checkNode(n)
	for _, other := range others {
		err = cmp.Or(err, checkMatching(other, n), checkLeaders(other, n))
	}
	s.nodes = append(others, n)
	if err == nil && s.isComplete() {
		err = s.CheckCommits()
	}
	return s, err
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
