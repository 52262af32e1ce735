package why

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/walltime"
)

// This file has the answers for recordings of real clusters. Their files have no timers of raft, no progress of
// the leader and no state of the network. So the answers have only what members have logged or saved.

// recorded reports whether a view is from a recording.
func recorded(v *view.View) bool { return slices.ContainsFunc(v.Nodes, (*view.Node).IsRecorded) }

// moment returns the number and the time of a step as text.
func (q *question) moment(step int) *say.Text {
	switch s := q.h.Step(step); {
	case s.Time() != 0:
		return say.New("step %d (%s)", step, walltime.Clock(s.Time()))
	case recorded(&s.View):
		return say.New("step %d", step)
	default:
		return say.New("step %d (tick %d)", step, s.Tick)
	}
}

// momentOf is moment for the result of a search for an event. If none was found, it happened before the known steps.
func (q *question) momentOf(step int, found *view.Event) *say.Text {
	if found == nil {
		return say.New("%s or earlier", q.moment(step))
	}
	return q.moment(step)
}

// recordedLeader says who leads, and what each member knows of the leader.
func (q *question) recordedLeader() {
	if q.leader == nil {
		q.Linef("no member says that it leads")
	} else {
		q.Linef("%v has led term %d since %s", q.leader.ID, q.leader.Term, q.momentOf(q.electedIn(q.leader.ID)))
	}
	for _, n := range q.v.Nodes {
		if n != q.leader {
			q.Linef("  %v  %s", n.ID, q.stance(n))
		}
	}
}

// tellRecorded says what is known of the leader that the node did not hear.
func (q *election) tellRecorded(lead view.NodeID) {
	l := q.h.Step(q.step).View.Node(lead)
	switch {
	case l == nil:
		q.Linef("its election timeout had ended, and no member had led before")
	case l.Up && l.Role == view.Leader:
		q.Linef("its election timeout had ended: it had heard nothing from leader %v, which ran and believed that it led", lead)
	default:
		q.Linef("its election timeout had ended without a leader; the last leader was %v", lead)
	}
}

// stance says what a member does, and which leader it knows.
func (q *question) stance(n *view.Node) *say.Text {
	switch {
	case n.Unobserved():
		return say.New("is not known to run: there are no lines of it at this time")
	case n.Down():
		return say.New("is down")
	case n.Role == view.Leader:
		return say.New("still leads term %d, because it does not know a later one", n.Term)
	case n.Role == view.Candidate || n.Role == view.PreCandidate:
		return say.New("asks for votes")
	case n.Lead == 0:
		return say.New("knows no leader")
	}
	return say.New("follows %v", n.Lead)
}

// recordedNode says what a member does, and what is known of its log.
func (q *question) recordedNode() {
	n := q.n
	if n == q.leader {
		q.Linef("%v has led term %d since %s", n.ID, n.Term, q.momentOf(q.electedIn(n.ID)))
	} else {
		q.Linef("%v %s", n.ID, q.stance(n))
	}
	if n.Failure != nil {
		q.Linef("it stopped by itself: %s", n.Failure)
	}
	if !n.Unknown.Has(view.FactLog) {
		q.Linef("its log ends with %d/%d, and it knows that the entries up to %d are committed", n.Log.Term(n.Log.Last()), n.Log.Last(), n.Commit)
	}
}

// recordedEntry says which members have the entry at q.index of q.n, and which of them know that it is committed.
func (q *question) recordedEntry() {
	e := q.n.Log.Entry(q.index)
	if e == nil {
		q.Linef("%v has no entry %d, or the files do not have it any more", q.n.ID, q.index)
		return
	}
	q.Linef("%v has %s", q.n.ID, view.SayEntry(e))
	for _, n := range q.v.Nodes {
		other := n.Log.Entry(q.index)
		switch {
		case n.Unknown.Has(view.FactLog):
			q.Linef("  %v  its log is unknown", n.ID)
		case other == nil:
			q.Linef("  %v  does not have it", n.ID)
		case other.Term != e.Term:
			q.Linef("  %v  has another entry there: %s", n.ID, view.SayEntry(other))
		case n.Commit >= q.index:
			q.Linef("  %v  has it, and knows that it is committed", n.ID)
		default:
			q.Linef("  %v  has it, and does not know that it is committed", n.ID)
		}
	}
}
