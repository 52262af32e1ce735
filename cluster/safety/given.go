package safety

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// givenTerms explains violations that follow from given logs. An entry proves that a quorum has voted in its term. If a user
// gives the entry without these terms and votes, the nodes can hold the election again.
type givenTerms struct {
	// last is the highest term of a given entry, 0 for none.
	last uint64
	// cause describes the first such election, nil for none.
	cause *say.Text
	// doubt names a given commit index that is not safe, nil for none.
	doubt *say.Text
}

// SetGivenTerm sets the highest term of the entries that a user has given to the nodes.
func (c *Checker) SetGivenTerm(term uint64) { c.given.last = term }

// SetGivenDoubt sets the reason why a commit index that a user has given is not safe, nil for none.
func (c *Checker) SetGivenDoubt(doubt *say.Text) { c.given.doubt = doubt }

// causeOf returns the cause of a violation, nil if the given state does not explain it.
func (g *givenTerms) causeOf(v *view.Violation) *say.Text {
	losesCommit := v.Property == view.LeaderCompleteness || v.Property == view.StateMachineSafety || v.Property == view.Durability
	if g.cause == nil && g.doubt != nil && losesCommit {
		return say.New("a given state that Raft cannot reach: %s", g.doubt)
	}
	return g.cause
}

// changed notes a node that the step has changed.
func (g *givenTerms) changed(n *view.Node) {
	if g.last > 0 && n.Term <= g.last && leads(n) && g.cause == nil {
		g.cause = say.New("a given state that Raft cannot reach. The given logs have an entry of term %d, but the given terms and votes "+
			"still let %v win term %d. Give each node at least term=%d", g.last, n.ID, n.Term, g.last)
	}
}
