package command

import (
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file finds the subject of a bare "why", and of "why commit".

// whySubject returns the output of "why" about an entry, a node or the cluster.
func whySubject(l *cluster.Lab, at int, s whycause.Subject) *whycause.Answer {
	h := l.Kept()
	switch {
	case s.Node == 0:
		return about(s, why.Leader(h, at, l.Settings()))
	case s.Index == 0:
		return about(s, why.Node(h, at, l.Settings(), s.Node))
	}
	return about(s, why.EntryAt(h, at, l.Settings(), s.Node, s.Index))
}

// about returns an output as an answer to which a session adds the future of a subject.
func about(s whycause.Subject, output say.Sayer) *whycause.Answer {
	a, hasRows := output.(*whycause.Answer)
	if !hasRows {
		a = &whycause.Answer{Plain: output}
	}
	a.Subject = &s
	return a
}

// whyBare returns the output of "why" without a subject. It explains the first of these: a get that is stale because of a replay,
// a leader or an entry that waits, a violation, a broken node, a request, and the election. The first row always has a violation
// and a read that waits.
func whyBare(l *cluster.Lab, at int) (say.Sayer, error) {
	v := &l.Step(at).View
	stale, replay := whycause.At(l.Kept(), at).StaleReplay()
	subject, waits := waitingSubject(v)
	var a *whycause.Answer
	read, put := newestWaiting(l, v, view.ReadRequest), newestWaiting(l, v, view.PutRequest)
	switch {
	case stale != nil && len(v.Violations) == 0:
		a = &whycause.Answer{First: []*say.Text{stale}}
		a.Because(replay...)
	case waits:
		a = whySubject(l, at, subject)
		if len(v.Violations) > 0 {
			a.First = slices.Insert(a.First, 0, say.New("%v is violated", v.Violations[0].Property))
		}
	case len(v.Violations) > 0:
		a = &whycause.Answer{First: []*say.Text{say.New("%s", v.Violations[0])}}
		a.Because(whycause.At(l.Kept(), at).OfViolation(v.Violations[0])...)
	case read != nil && (brokenNode(v) == 0 || brokenNode(v) == read.Node):
		return whyRequest(l, at, read)
	case put != nil && brokenNode(v) == 0:
		return whyRequest(l, at, put)
	default:
		a = whySubject(l, at, whycause.Subject{Node: brokenNode(v)})
	}
	if read != nil {
		a.First = append(a.First, say.New("the read of step %d waits at %v", read.Step, read.Node))
	}
	return a, nil
}

// waitingSubject returns the cluster if no leader is known to work, or else the first entry that waits for its commit.
func waitingSubject(v *view.View) (s whycause.Subject, waits bool) {
	l := v.Node(why.StandingOf(v).Leader)
	if l == nil || l.Unobserved() || v.IsRecorded() {
		return whycause.Subject{}, true
	}
	// If only the empty entry of a new leader waits, the election is the question.
	isNew := l.Log.Term(l.Commit) != l.Term
	return whycause.Subject{Node: l.ID, Index: l.Commit + 1}, l.Commit < l.Log.Last() && (!isNew || len(v.Requests) > 0)
}

// newestWaiting returns the newest request of a kind that has no answer. It is nil for none, and if the steps lack its start.
func newestWaiting(l *cluster.Lab, v *view.View, kind view.RequestKind) *view.Request {
	for _, r := range slices.Backward(v.Requests) {
		if r.Kind != kind || v.Node(r.Node) == nil {
			continue
		}
		if _, err := trace.Of(l.History, r.Key, r.ID, v.Step); err != nil {
			return nil
		}
		return r
	}
	return nil
}

// brokenNode returns the first member that does not work with the leader, or else a node that runs without being a member.
// It returns 0 for none. The cluster must have a leader that works.
func brokenNode(v *view.View) view.NodeID {
	l := v.Node(why.StandingOf(v).Leader)
	for _, id := range slices.Concat(nodefacts.AllVoters(l.Config), l.Config.Learners) {
		if n := v.Node(id); n == nil || !why.Follows(v, l, n) || isBroken(n) {
			return id
		}
	}
	return firstNode(v, func(n *view.Node) bool { return n.Up && !n.Removed && !l.Config.Has(n.ID) })
}

// isBroken reports whether a node cannot do its work, whatever its links do.
func isBroken(n *view.Node) bool {
	hasStopped := n.StalledLane() != view.NoLane || nodefacts.Halt(n) != nil
	return hasStopped || n.WaitsForNil || n.LoopGap() != nil || len(whycause.WithoutMembers(n)) > 0
}

// whyCommit returns the output of "why commit". It is about the first entry after the commit index of the leader, or else
// about its last one. If no node leads, the newest log counts.
func whyCommit(l *cluster.Lab, at int) say.Sayer {
	v := &l.Step(at).View
	n := v.Node(v.Leader())
	if n == nil {
		for _, other := range v.Nodes {
			if other.Up && other.Commit < other.Log.Last() && (n == nil || other.Log.NewerThan(n.Log)) {
				n = other
			}
		}
	}
	if n == nil { // nothing waits but an election
		return whySubject(l, at, whycause.Subject{})
	}
	return whySubject(l, at, whycause.Subject{Node: n.ID, Index: min(n.Commit+1, n.Log.Last())})
}
