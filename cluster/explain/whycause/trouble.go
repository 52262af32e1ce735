// Package whycause finds the causes in the answers of "why" and "trace": the main one, and all present conditions.
//
// It reads the recorded steps, and predicts nothing. A healthy cluster has no cause, even if work is under way.
package whycause

import (
	"cmp"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/history"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// both joins two texts. Each can be nil.
func both(first, second *say.Text) *say.Text {
	if first == nil || second == nil {
		return cmp.Or(first, second)
	}
	return say.New("%s; %s", first, second)
}

// Finder finds causes after one step.
type Finder struct {
	h  *history.Kept
	at int
	v  *view.View
	// leader is the leader of the highest term, nil for none.
	leader *view.Node
}

// At returns the finder for a step.
func At(h *history.Kept, step int) Finder {
	v := &h.Step(step).View
	return Finder{h, step, v, v.Node(v.Leader())}
}

// OfNode returns what holds a node back. The node need not exist.
func (f Finder) OfNode(id view.NodeID) Cause {
	switch n := f.v.Node(id); {
	case f.v.IsRecorded():
		return Cause{}
	case n == nil:
		return f.ChangeOf(id)
	case n.Removed || n.Unobserved():
		return Cause{}
	case !n.Up:
		return First(f.Removal(n), f.Wipe(n), f.MissingCopy(n), f.ChangeOf(id))
	default:
		return OfFsync(n).and(First(f.Removal(n), stall(n), f.unappliedChange(n), f.inRole(n), PlannedFault(n), f.ChangeOf(id), f.joint(n)))
	}
}

// inRole returns what keeps a running node from leading, from following or from being elected.
func (f Finder) inRole(n *view.Node) Cause {
	switch l := f.leader; {
	case n.Role == view.Leader:
		return f.quorum(n, n.Commit+1)
	case l != nil && l.Config.Has(n.ID):
		return First(f.contact(l, n), f.lostVote(n, l.ID), f.replication(l, n.ID, l.ProgressOf(n.ID).Match+1), f.lostLast(l, n.ID), OfFsync(l))
	}
	var contact, votes Cause
	if lead := f.v.Node(n.Lead); lead != nil {
		contact = f.contact(lead, n)
	} else if isRunningVoter(n) {
		votes = f.quorum(n, 0)
	}
	return First(contact, votes, f.OfNoLeader(0))
}

// OfEntry returns what keeps a node from getting, committing or applying the entry at an index.
func (f Finder) OfEntry(n *view.Node, index uint64) Cause {
	if f.v.IsRecorded() || n.Unobserved() || n.Up && index <= n.Applied {
		return Cause{}
	}
	if l := f.leaderWith(n.Log.Term(index), index); l != nil && !f.v.IsCommitted(n, index) {
		if f.v.IsSuperseded(n.Log.Term(index), index) { // no quorum helps
			return f.isolation(l)
		}
		return f.commit(l, index)
	}
	waitsForLeader := f.v.KnownLeader() == 0 && n.Commit < index && index <= n.Log.Last()
	isBehind := f.leader != nil && n.Commit < index && index <= f.leader.Log.Last()
	switch {
	case n.Up && (isBehind || waitsForLeader):
		return OfFsync(n).and(First(f.Removal(n), stall(n), f.inRole(n), PlannedFault(n)))
	case n.Up && index <= n.Commit:
		return OfFsync(n).and(stall(n))
	}
	return f.Removal(n)
}

// isolation returns the faults of the links between a leader and its voters, if they leave it no quorum.
func (f Finder) isolation(l *view.Node) (c Cause) {
	for _, fault := range f.links(l.ID, nodefacts.LeaderQuorum(f.v, l).Missing()...) {
		c = c.and(fault)
	}
	return c
}

// OfStory returns what a put, a read or a change of the members waits for, or the election by which it was lost.
func (f Finder) OfStory(s *trace.Story) Cause {
	if f.v.IsRecorded() || !nodefacts.IsExplainable(f.v) || s.Fate.IsLost() && len(s.Entries) == 0 {
		return Cause{}
	}
	if s.Fate != trace.Committed && len(s.Entries) > 0 {
		e := s.Entries[len(s.Entries)-1]
		if s.Fate.IsLost() {
			return f.electedWithout(e.Term, e.Index)
		}
		if l := f.leaderWith(e.Term, e.Index); l != nil {
			return f.commit(l, e.Index)
		}
		if !f.v.HasRemote() {
			return f.OfNoLeader(0).and(because(say.New("no leader has %d/%d in its log, and only a leader commits entries", e.Term, e.Index)))
		}
	}
	if s.Request == nil || !Waits(f.v, s.Request) {
		return Cause{}
	}
	n := f.v.Node(s.Request.Node)
	if n == nil || !n.Up {
		return Cause{}
	}
	if len(s.Entries) > 0 {
		return f.OfEntry(n, s.Entries[0].Index)
	}
	return OfFsync(n).and(First(f.held(func(m *view.Message) bool { return carries(m, s.Request) }), stall(n), f.inRole(n)))
}

func sayMoment(m trace.Moment) *say.Text { return say.New("in step %d: %s", m.Step, view.Past(m.Text)) }

// leaderWith returns the leader of the highest term among those that have an entry, nil for none.
func (f Finder) leaderWith(term, index uint64) (l *view.Node) {
	for _, id := range f.v.Leaders() {
		if n := f.v.Node(id); term != 0 && n.Log.Term(index) == term && (l == nil || n.Term > l.Term) {
			l = n
		}
	}
	return l
}
