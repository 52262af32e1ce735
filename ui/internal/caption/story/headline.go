package story

import (
	"slices"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file finds the event with which the caption of a step must begin. Package membernews has the changes of the members.

// headline returns the sentence for a change of role, a leader's commit, or a read that has asked nobody. It returns nil if the
// step has none, or if the line tells it already.
func (t *teller) headline(l Line) *say.Text {
	if t.at == 0 {
		return nil
	}
	s := t.step(t.at)
	was, n := t.step(t.at-1).View.Node(s.Node), t.Node(s.Node)
	isObserved := was != nil && was.Up && n.Up && !n.Unobserved()
	switch {
	case !isObserved:
	case was.Role != n.Role && l.tellsRoleOf != n.ID:
		return newRole(s, n)
	case was.Role == view.Leader && n.Commit > was.Commit && !l.tellsCommitAfter(was.Commit):
		return say.New("%v has committed its log up to index %d.", n.ID, n.Commit)
	default:
		return readycause.SayReadWithoutQuorum(s)
	}
	return nil
}

func (l Line) tellsCommitAfter(index uint64) bool { return l.committed > index }

// newRole tells the role that a step has given to a node. A leader can step down and vote in one step.
func newRole(s *view.Step, n *view.Node) *say.Text {
	i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.SteppedDown && e.Node == n.ID })
	switch {
	case i < 0:
		return say.New("%v is now a %v in term %d.", n.ID, n.Role, n.Term)
	case n.Vote != 0 && n.Vote != n.ID:
		return say.New("%v has stepped down, and has voted for %v: %s.", n.ID, n.Vote, s.Events[i].Reason)
	}
	return say.New("%v has stepped down: %s.", n.ID, s.Events[i].Reason)
}
