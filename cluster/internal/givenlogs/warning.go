package givenlogs

import (
	"slices"

	"raftviz/cluster/internal/proof"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Warning says why Raft cannot reach the given state, nil if no reason is known. Logs are judged only when each node has one.
func (s State) Warning() *say.Text {
	warnings := []*say.Text{s.secondLeader()}
	if s.isComplete() {
		if origin := s.Arises(); origin.Verdict == proof.Impossible {
			warnings = append(warnings, say.New("warning: no run of Raft can produce these logs. %s", origin.Reason))
		}
		if doubt := s.DoubtfulCommit(); doubt != nil {
			warnings = append(warnings, say.New("warning: %s", doubt))
		}
	}
	if warnings = slices.DeleteFunc(warnings, func(w *say.Text) bool { return w == nil }); len(warnings) == 0 {
		return nil
	}
	return say.New("%s", say.Join(warnings, "; "))
}

func (s State) isComplete() bool { return s.Exists() && len(s.nodes) == len(s.members) }

// CanViolateSafety reports whether the given terms or commit indexes may let Raft violate its properties.
func (s State) CanViolateSafety() bool { return s.secondLeader() != nil || s.DoubtfulCommit() != nil }

// Arises decides whether a run of Raft can produce the logs. It ignores the given terms, votes and commit indexes.
func (s State) Arises() proof.Origin { return proof.Arises(s.logs()) }

// Member returns the node at a position of a proof.Term.
func (s State) Member(position int) view.NodeID { return s.members[position] }

func (s State) logs() []proof.Log {
	return say.Each(s.members, func(id view.NodeID) proof.Log { return s.Of(id).Log })
}

// DoubtfulCommit names a committed entry that later leaders may overwrite, nil if all are safe.
func (s State) DoubtfulCommit() *say.Text {
	if !slices.ContainsFunc(s.nodes, func(n Node) bool { return n.Commit > 0 }) {
		return nil
	}
	future := proof.FutureOf(s.logs())
	for i, id := range s.members {
		if n := s.Of(id); n.Commit > 0 && !future.IsSafe(i, n.Commit) {
			return say.New("%v has commit=%d, but a later leader may still overwrite that entry", id, n.Commit)
		}
	}
	return nil
}

// secondLeader says that the given terms and votes allow a second leader in the term of a given entry, nil if they do not. It
// only needs to check the last such term: a quorum that can vote for a node in an earlier term can do so in this one too.
func (s State) secondLeader() *say.Text {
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
	return len(voters) >= view.Quorum(len(s.members))
}

// isFreeToVote reports whether the node's term and vote allow a vote for a candidate in a term.
func (n Node) isFreeToVote(candidate view.NodeID, term uint64) bool {
	if own := n.HardState().Term; own != term {
		return own < term
	}
	return n.Vote == 0 || n.Vote == candidate
}
