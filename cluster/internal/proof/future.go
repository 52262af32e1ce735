package proof

import (
	"maps"
	"slices"
	"sort"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// Future has the logs that each node can hold. At first these are the logs before the next election. afterElections adds
// all later ones.
type Future struct {
	tree   tree
	config *view.Config
	nodes  []*node
	// growths has the places at which the winners of future elections can append entries.
	growths []growth
}

// growth stands for entries that do not exist yet: those from an index on, with any term from a least one on.
type growth struct{ index, term uint64 }

// endless is the last index of a leader, which can append any number of entries.
const endless = 1 << 62

// node is a node with its possible logs.
type node struct {
	id view.NodeID
	// log is the one that it has now. logs has all possible ones: for each last term, the range of their lengths.
	log  raftlog.Position
	logs map[uint64]span
	// savedTerm and snapshot are on its disk. It never accepts a lower term, and never replaces its snapshot's entries.
	savedTerm, snapshot uint64
	// firstTerm is the lowest term that it can still win.
	firstTerm uint64
	// votes has the nodes that may have voted for it already, with the logs that they had then.
	votes []view.NodeID
}

type span struct{ shortest, longest uint64 }

// hold adds the logs of a last term and a range of lengths. It reports whether any is new.
func (n *node) hold(term uint64, lengths span) bool {
	old, had := n.logs[term]
	if had {
		lengths = span{min(old.shortest, lengths.shortest), max(old.longest, lengths.longest)}
	}
	n.logs[term] = lengths
	return !had || lengths != old
}

func (n *node) oldest() raftlog.Position {
	term := slices.Min(slices.Collect(maps.Keys(n.logs)))
	return raftlog.At(term, n.logs[term].shortest)
}

func (n *node) newest() raftlog.Position {
	term := slices.Max(slices.Collect(maps.Keys(n.logs)))
	return raftlog.At(term, n.logs[term].longest)
}

func (f *Future) node(id view.NodeID) *node {
	if i := slices.IndexFunc(f.nodes, func(n *node) bool { return n.id == id }); i >= 0 {
		return f.nodes[i]
	}
	return nil
}

// source is a log from which a node can take entries.
type source struct {
	to  *node
	log raftlog.Position
}

// receive adds each prefix of a source that one of the node's logs lacks. An append or a save can end after any entry, so the
// node's log can also become older. It reports whether any log is new.
func (f *Future) receive(s source) (isNew bool) {
	kept := s.log.Index
	for term, lengths := range s.to.logs {
		kept = min(kept, f.tree.shared(raftlog.At(term, lengths.shortest), s.log))
	}
	from := max(kept, s.to.snapshot) + 1
	for end := range f.tree.path(s.log) {
		if end.Index < from {
			break
		}
		isNew = s.to.hold(end.Term, span{max(from, f.tree[end.Term].first), end.Index}) || isNew
	}
	return isNew
}

// receiveAll lets the sources arrive in any order, and any number of times.
func (f *Future) receiveAll(sources []source) {
	for isNew := true; isNew; {
		isNew = false
		for _, s := range sources {
			isNew = f.receive(s) || isNew
		}
	}
}

// refusers returns the voters that never vote for a candidate with a log.
func (f *Future) refusers(candidate *node, log raftlog.Position) (all []*node) {
	for _, voter := range f.nodes {
		if f.config.IsVoter(voter.id) && voter.oldest().IsNewerThan(log) && !slices.Contains(candidate.votes, voter.id) {
			all = append(all, voter)
		}
	}
	return all
}

// canWin reports whether a node can be elected with a log. A joint configuration needs both majorities.
func (f *Future) canWin(candidate *node, log raftlog.Position) bool {
	refusers := f.refusers(candidate, log)
	grants := func(id view.NodeID) bool { return !slices.Contains(refusers, f.node(id)) }
	return f.config.IsVoter(candidate.id) && f.config.Majority(grants)
}

// afterElections lets each possible winner spread its log and append entries, until no log is new. sources are those that
// exist now. Changes of the members add nothing: a change takes effect only when it is committed, and each later winner
// then continues the log that has it.
func (f *Future) afterElections(sources []source) {
	led := map[raftlog.Position]bool{}
	for isNew := true; isNew; {
		isNew, f.growths = false, nil
		for _, n := range f.nodes {
			for _, term := range slices.Sorted(maps.Keys(n.logs)) {
				shortest, longest, wins := f.winningLogs(n, term)
				if !wins {
					continue
				}
				f.growths = append(f.growths, growth{shortest.Index + 1, max(n.firstTerm, term+1)})
				for _, to := range f.nodes {
					// A log with new entries shares as little with a later source as the log to which they were appended.
					isNew = to.hold(term, span{shortest.Index, shortest.Index}) || isNew
					if !led[longest] {
						sources, isNew = append(sources, source{to, longest}), true
					}
				}
				led[longest] = true
			}
		}
		f.receiveAll(sources)
	}
}

// winningLogs returns the shortest and the longest log with a last term with which a node can be elected.
func (f *Future) winningLogs(n *node, term uint64) (shortest, longest raftlog.Position, wins bool) {
	lengths := n.logs[term]
	longest = raftlog.At(term, lengths.longest)
	if !f.canWin(n, longest) {
		return shortest, longest, false
	}
	tooShort := sort.Search(int(lengths.longest-lengths.shortest), func(i int) bool {
		return f.canWin(n, raftlog.At(term, lengths.shortest+uint64(i)))
	})
	return raftlog.At(term, lengths.shortest+uint64(tooShort)), longest, true
}

// fate has the terms that an entry can have.
type fate struct {
	// terms has those of existing leaders, in order. Each term from newFrom on is possible too, unless that is 0.
	terms   []uint64
	newFrom uint64
}

// fateOf returns the terms that a node can have at an index.
func (f *Future) fateOf(n *node, index uint64) (e fate) {
	for last, lengths := range n.logs {
		if term := f.tree.termAt(raftlog.At(last, lengths.longest), index); term != 0 {
			e.terms = append(e.terms, term)
		}
	}
	slices.Sort(e.terms)
	e.terms = slices.Compact(e.terms)
	for _, g := range f.growths {
		if g.index <= index && (e.newFrom == 0 || g.term < e.newFrom) {
			e.newFrom = g.term
		}
	}
	return e
}

// isSettled reports whether only one entry is possible.
func (e fate) isSettled() bool { return len(e.terms) == 1 && e.newFrom == 0 }

// FutureOf returns the future of voters that have only their logs. The logs must be as Arises needs them.
func FutureOf(logs []Log) *Future {
	f := &Future{tree: tree{}, config: &view.Config{}}
	for i, l := range logs {
		var end raftlog.Position
		for _, term := range l {
			end = f.tree.link(end, term)
		}
		n := &node{id: view.NodeID(i + 1), log: end, logs: map[uint64]span{end.Term: {end.Index, end.Index}}}
		f.nodes, f.config.Voters = append(f.nodes, n), append(f.config.Voters, n.id)
	}
	f.afterElections(nil)
	return f
}

// IsSafe reports whether the entry at an index can never be overwritten in log number i of FutureOf.
func (f *Future) IsSafe(i int, index uint64) bool { return f.fateOf(f.nodes[i], index).isSettled() }
