package command

import (
	"cmp"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/internal/answer"
	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/cluster/why"
)

// This file finds the subject of a bare "why", of "why commit" and of "why put".

// whySubject returns the output of "why" about an entry, a node or the cluster.
func whySubject(l *cluster.Lab, at int, s answer.Subject) say.Sayer {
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
func about(s answer.Subject, output say.Sayer) *answer.Answer {
	a, hasRows := output.(*answer.Answer)
	if !hasRows {
		a = &answer.Answer{Plain: output}
	}
	a.Subject = &s
	return a
}

// raisedBy returns the question that a view raises: why no leader commits, why an entry waits, or why a member does not
// follow. If nothing waits, it is why this node leads.
func raisedBy(v *view.View) answer.Subject {
	l := v.Node(why.StandingOf(v).Leader)
	if l == nil || l.Unobserved() || v.Timing == nil {
		return answer.Subject{}
	}
	// If only the empty entry of a new leader waits, the election is the question.
	isNew := l.Log.Term(l.Commit) != l.Term
	if l.Commit < l.Log.Last() && (!isNew || len(v.Requests) > 0) {
		return answer.Subject{Node: l.ID, Index: l.Commit + 1}
	}
	for _, n := range v.Nodes {
		isStuck := !why.Follows(v, l, n) || n.StalledLane() != view.NoLane
		if l.Config.Has(n.ID) && isStuck {
			return answer.Subject{Node: n.ID}
		}
	}
	if i := slices.IndexFunc(v.Requests, func(r *view.Request) bool { return v.Node(r.Node) != nil }); i >= 0 {
		return answer.Subject{Node: v.Requests[i].Node}
	}
	return answer.Subject{}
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
		return whySubject(l, at, answer.Subject{})
	}
	return whySubject(l, at, answer.Subject{Node: n.ID, Index: min(n.Commit+1, n.Log.Last())})
}

// whyPut returns the output of "why put". It is about the entry of the last put, as long as a log has that.
func whyPut(l *cluster.Lab, at int) (say.Sayer, error) {
	_, e := l.Kept().Last(at, func(_ int, e *view.Event) bool {
		return e.Kind == view.Proposed && e.Subject.(*view.Request).Kind == view.PutRequest
	})
	if e == nil {
		return nil, say.Errorf(`why: the kept steps have no put; make one with "put KEY VALUE"`)
	}
	put, v := e.Subject.(*view.Request), &l.Step(at).View
	story, err := l.Trace(put.Key, put.ID, at)
	if err != nil {
		return nil, err
	}
	if len(story.Entries) > 0 {
		entry := story.Entries[len(story.Entries)-1]
		holders := v.Where(func(n *view.Node) bool {
			return n.Up && n.Log.Entry(entry.Index) != nil && n.Log.Term(entry.Index) == entry.Term
		})
		for _, id := range slices.Concat([]view.NodeID{put.Node, v.Leader()}, holders) {
			if slices.Contains(holders, id) {
				return whySubject(l, at, answer.Subject{Node: id, Index: entry.Index}), nil
			}
		}
	}
	a := &answer.Answer{First: []*say.Text{say.New("%s: %s", put, story.Outcome)}}
	finder := trouble.At(l.Kept(), at)
	best, _ := why.BestConnected(v)
	a.Because(trouble.OfUnappended(story)...)
	a.Because(cmp.Or(finder.OfStory(story), finder.OfNoLeader(best)))
	if why.StandingOf(v).Leader == 0 { // the question is when a new put commits
		a.Subject = &answer.Subject{}
	}
	return a, nil
}
