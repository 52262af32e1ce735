package given

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Warning says that the given terms and votes allow a second leader in the term of a given entry, nil if they do not. It
// only needs to check the last such term: a quorum that can vote for a node in an earlier term can do so in this one too.
func (s State) Warning() *say.Text {
	term := s.LastTerm()
	winners := s.where(func(n Node) bool { return s.canWin(n, term) })
	if len(winners) == 0 {
		return nil
	}
	return say.New(`warning: the given terms allow %v to be a second leader of term %d; give each node at least term=%d, as "given logs=" does`,
		winners[0], term, term)
}

// canWin reports whether a node can campaign in a term, and a quorum can vote for it.
func (s State) canWin(candidate Node, term uint64) bool {
	if candidate.HardState().Term >= term { // a campaign begins a new term
		return false
	}
	voters := s.where(func(voter Node) bool { return voter.isFreeToVote(candidate.ID, term) && candidate.isAsNewAs(voter) })
	return len(voters) > len(s.members)/2
}

// isFreeToVote reports whether the node's term and vote allow a vote for a candidate in a term.
func (n Node) isFreeToVote(candidate view.NodeID, term uint64) bool {
	if own := n.HardState().Term; own != term {
		return own < term
	}
	return n.Vote == 0 || n.Vote == candidate
}
