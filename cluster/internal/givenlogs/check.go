package givenlogs

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// checkNode returns an error if the state of a node contradicts itself.
func checkNode(n Node) error {
	last := len(n.Log)
	for i := 1; i < last; i++ {
		if n.termAt(i) > n.termAt(i+1) {
			return say.Errorf("falling terms: %v has term %d at index %d, and term %d at index %d; the terms in a log never fall",
				n.ID, n.termAt(i), i, n.termAt(i+1), i+1)
		}
	}
	switch term := n.HardState().Term; {
	case term < n.lastTerm():
		return say.Errorf("falling terms: %v has term %d at index %d, but term=%d; the term of a node is at least that of its last entry",
			n.ID, n.lastTerm(), last, term)
	case term == 0 && n.Vote != 0:
		return say.Errorf("%v has a vote in term 0, which has no election; add term=", n.ID)
	case n.Commit > uint64(last):
		return say.Errorf("%v has commit=%d, but its log ends at index %d", n.ID, n.Commit, last)
	}
	return nil
}

// checkMatching checks Log Matching: two logs with the same entry are equal up to it (Raft section 5.3).
func checkMatching(a, b Node) error {
	for i := 2; i <= min(len(a.Log), len(b.Log)); i++ {
		if a.termAt(i) == b.termAt(i) && a.termAt(i-1) != b.termAt(i-1) {
			return say.Errorf("Log Matching: %v and %v both have term %d at index %d, but terms %d and %d at index %d; logs with the same entry are equal up to it",
				a.ID, b.ID, a.termAt(i), i, a.termAt(i-1), b.termAt(i-1), i-1)
		}
	}
	return nil
}

// checkLeaders checks that each term begins at one index. All entries of a term come from the log of its only leader
// (Raft section 5.2).
func checkLeaders(a, b Node) error {
	for _, term := range slices.Compact(slices.Clone(a.Log)) {
		inA, inB := slices.Index(a.Log, term)+1, slices.Index(b.Log, term)+1
		if inB > 0 && inA != inB {
			return say.Errorf("two leaders in term %d: it begins at index %d on %v, and at index %d on %v; Election Safety allows one leader in a term",
				term, inA, a.ID, inB, b.ID)
		}
	}
	return nil
}

// CheckCommits returns an error if a committed entry can be lost. It needs the logs of all nodes, so it must run after the
// last one was given.
func (s State) CheckCommits() (err error) {
	for _, n := range s.nodes {
		if n.Commit > 0 {
			err = cmp.Or(err, s.checkCommit(n))
		}
	}
	return err
}

// checkCommit checks the last entry that n has committed. Because of Log Matching, this covers the earlier ones.
func (s State) checkCommit(n Node) error {
	index := int(n.Commit)
	quorum := view.Quorum(len(s.members))
	lacking := s.where(func(other Node) bool { return other.termAt(index) != n.termAt(index) })
	if len(s.members)-len(lacking) < quorum {
		return say.Errorf("a committed entry that no quorum has: %v has committed term %d at index %d, which is missing on %s; %d of the %d nodes must have it",
			n.ID, n.termAt(index), index, say.Join(lacking, ", "), quorum, len(s.members))
	}
	for _, id := range lacking {
		if voters := s.where(s.Of(id).isAsNewAs); len(voters) >= quorum {
			return say.Errorf("Leader Completeness: %v has committed term %d at index %d; %v lacks this entry, but its log is new enough for the votes of %s",
				n.ID, n.termAt(index), index, id, say.Join(voters, ", "))
		}
	}
	return nil
}

// isAsNewAs is the election restriction (Raft section 5.4.1).
func (n Node) isAsNewAs(voter Node) bool {
	return cmp.Or(cmp.Compare(n.lastTerm(), voter.lastTerm()), cmp.Compare(len(n.Log), len(voter.Log))) >= 0
}

// where returns the members whose state fits.
func (s State) where(fits func(Node) bool) []view.NodeID {
	return slices.DeleteFunc(slices.Clone(s.members), func(id view.NodeID) bool { return !fits(s.Of(id)) })
}
