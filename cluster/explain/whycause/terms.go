package whycause

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// EndOfLead returns how a node has last stopped leading. The node 0 stands for any.
func (f Finder) EndOfLead(id view.NodeID) Cause {
	leads := func(step int, id view.NodeID) bool {
		n := f.h.Step(step).View.Node(id)
		return n != nil && n.Up && n.Role == view.Leader
	}
	step, e := f.h.Last(f.at, func(step int, e *view.Event) bool {
		canEnd := e.Kind == view.Crashed || e.Kind == view.Stopped || e.Kind == view.Ended || e.Kind == view.RoleChanged
		isAsked := id == 0 || e.Node == id
		return canEnd && isAsked && leads(step-1, e.Node) && !leads(step, e.Node)
	})
	if e == nil {
		return Cause{}
	}
	s := f.h.Step(step)
	switch n := s.View.Node(e.Node); {
	case !n.Up && n.Removed:
		return Of(Down, n.ID, say.New("leader %v was removed, and stopped in step %d", n.ID, step))
	case !n.Up && f.v.Node(n.ID).Up:
		return because(say.New("leader %v went down in step %d, and restarted as a follower", n.ID, step))
	case !n.Up:
		return Of(Down, n.ID, say.New("leader %v went down in step %d", n.ID, step))
	}
	if c := At(f.h, step).deposal(e.Node); c.Text != nil {
		return c
	}
	if i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.SteppedDown }); i >= 0 {
		return because(say.New("%v stepped down in step %d: %s", e.Node, step, s.Events[i].Reason))
	}
	return because(say.New("%v stepped down in step %d", e.Node, step)) // a recording has no such event
}

// deposal says whose message has deposed a leader in the finder's step, and where its term came from. It is zero if the
// step has not done that.
func (f Finder) deposal(id view.NodeID) Cause {
	m, l := f.h.Step(f.at).Message, f.h.Step(f.at-1).View.Node(id)
	if m == nil || l == nil || l.Role != view.Leader || m.To != id || m.Term <= l.Term {
		return Cause{}
	}
	text := say.New("%v deposed %v in step %d: its %v #%d had term %d", m.From, id, f.at, m.Type, m.ID, m.Term)
	return because(text).and(f.raisedTerm(m.From, l))
}

// electedWithout returns the election of the leader whose committed entry rules out an older one.
func (f Finder) electedWithout(term, index uint64) Cause {
	_, old := f.electionOf(term)
	step, l := f.electionOf(f.v.CommittedTerm(min(index, f.v.Committed.Index)))
	if old == nil || l == nil {
		return Cause{}
	}
	lacksEntry := index >= l.Log.Compacted && l.Log.Term(index) != term
	if l.Term <= term || !lacksEntry {
		return Cause{}
	}
	text := say.New("%v was elected in step %d without %d/%d in its log", l.ID, step, term, index)
	return because(text).and(At(f.h, step).raisedTerm(l.ID, old))
}

// electionOf returns the step in which the leader of a term was elected, and the leader as it was then. It is nil for none.
func (f Finder) electionOf(term uint64) (int, *view.Node) {
	step, e := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		return e.Became(view.Leader) && e.Term == term
	})
	if e == nil {
		return step, nil
	}
	return step, f.h.Step(step).View.Node(e.Node)
}

// HigherTerm says which election has first given a node a higher term than a leader has, nil if this is not known.
func (f Finder) HigherTerm(id view.NodeID, l *view.Node) *say.Text { return f.raisedTerm(id, l).Text }

// raisedTerm is HigherTerm as a cause. Several nodes can have their term from the same election.
func (f Finder) raisedTerm(id view.NodeID, l *view.Node) Cause {
	step, e := f.h.Last(f.at, func(step int, e *view.Event) bool {
		if e.Kind != view.TermChanged && e.Kind != view.RoleChanged || e.Node != id || e.Term <= l.Term {
			return false
		}
		before := f.h.Step(step - 1).View.Node(id)
		return before != nil && before.Up && before.Term <= l.Term
	})
	if e == nil || f.v.IsRecorded() {
		return Cause{}
	}
	m := f.h.Step(step).Message
	switch {
	case m == nil:
	case m.Type == raftpb.MsgTimeoutNow:
		return Of(Election, id, say.New("%v had raised its term in step %d, because %v had begun to transfer its leadership", id, step, m.From))
	case f.h.Step(step).View.Node(id).Role == view.Follower:
		return At(f.h, step-1).raisedTerm(m.From, l)
	default: // it has won a pre-vote
		if chain := readycause.OfMessage(f.h, step, m.ID); chain != nil && chain.Node == id {
			step = chain.Step
		}
	}
	return Of(Election, id, At(f.h, step).campaign(id, l.ID))
}

// campaign says why a node has started an election against a leader in the finder's step, nil if it has not.
func (f Finder) campaign(id, lead view.NodeID) *say.Text {
	for _, e := range f.h.Step(f.at).Events {
		switch {
		case e.Node != id:
		case e.Kind == view.Campaigned:
			return say.New(`%v had raised its term after the command "campaign" in step %d`, id, f.at)
		case e.Kind == view.Ticked:
			return f.timeout(f.v.Node(id), f.v.Node(lead))
		}
	}
	return nil
}

// timeout describes the election timeout of a node in the finder's step. l can be nil.
func (f Finder) timeout(n, l *view.Node) *say.Text {
	text := say.New("%v had raised its term after its election timeout in step %d", n.ID, f.at)
	if silence := f.silence(n, l); silence != nil {
		text = say.New("%v had raised its term after its election timeout in step %d, when %s", n.ID, f.at, silence)
	}
	reaches := func(id view.NodeID) bool { return !f.v.Exchange(n.ID, id).Lasting() }
	if !f.v.Timing.PreVote && !n.Config.Majority(reaches) {
		return say.New("%s; PreVote prevents this for a node that reaches no quorum", text)
	}
	return text
}

// silence returns the fault that kept the heartbeats of l from a node, in the past tense. It is nil for none.
func (f Finder) silence(n, l *view.Node) *say.Text {
	switch {
	case l != nil && l.Down():
		return say.New("%v was down", l.ID)
	case l == nil || !l.Up || l.Role != view.Leader:
		return nil
	case !l.Config.Has(n.ID):
		return say.New("%v was not in the configuration of %v", n.ID, l.ID)
	case l.StalledTicks > 0:
		return say.New("%v was stalled", l.ID)
	}
	return view.Past(cmp.Or(f.v.Links.Between(l.ID, n.ID), f.lossyLink(l.ID, n.ID).Text))
}
