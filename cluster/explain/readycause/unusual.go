package readycause

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file finds the inputs that raft has not treated as usual. The reasons are those of "why" and "trace".

// Unusual tells of the newest input after the step `from` that raft has ignored, or of a read for which it has asked no other
// node. It returns nil for none. It skips the steps that the caller tells itself, and those whose node has another term or
// role by now, because a reason can depend on these.
func (f Finder) Unusual(from int, isTold func(*view.Step) bool) *say.Text {
	if f.unobserved(0) != nil {
		return nil
	}
	for at := f.at; at > max(from, f.h.Oldest(), f.at-recentSteps); at-- {
		s := f.h.Step(at)
		then, now := s.View.Node(s.Node), f.h.Step(f.at).View.Node(s.Node)
		isCurrent := then != nil && now.Term == then.Term && now.Role == then.Role
		if text := f.sayUnusual(s); text != nil && isCurrent && !isTold(s) {
			return text
		}
	}
	return nil
}

func (f Finder) sayUnusual(s *view.Step) *say.Text {
	for i := range s.Events {
		switch e, m := &s.Events[i], s.Message; {
		case e.Kind == view.Ignored && 0 < m.Term && m.Term < e.Term: // the event's reason is too long for most captions
			return say.New("%v has ignored a %v of %v from the older term %d.", e.Node, m.Type, e.Peer, m.Term)
		case e.Kind == view.Ignored:
			return say.New("%v has ignored a %v of %v: %s.", e.Node, m.Type, e.Peer, e.Reason)
		case e.Kind == view.VoteIgnored:
			return say.New("%v has ignored a %s of %v within a leader's lease.", e.Node, e.Reason, e.Peer)
		}
	}
	if f.isStaleRejection(s) {
		return say.New("%v has ignored a stale rejection of %v.", s.Node, s.Message.From)
	}
	return SayReadWithoutQuorum(s)
}

// SayReadWithoutQuorum describes a read that the step confirmed without a round of heartbeats. It returns nil for other steps.
func SayReadWithoutQuorum(s *view.Step) *say.Text {
	i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.ReadConfirmed })
	if i < 0 || s.Message != nil && s.Message.Type == raftpb.MsgHeartbeatResp {
		return nil
	}
	return say.New("%v has confirmed a read: %s.", s.Events[i].Node, s.Events[i].Reason)
}

// isStaleRejection reports whether a step has given a leader a rejection that has come too late.
func (f Finder) isStaleRejection(s *view.Step) bool {
	m := s.Message
	if s.Kind != view.KindDeliver || m.Type != raftpb.MsgAppResp || !m.Reject || !s.RunsRaft() {
		return false
	}
	e := effectOf(f.h, s.Step, s.Node)
	return e != nil && e.received() != nil && e.now.ProgressOf(m.From).ID != 0 && e.sayStale(m) != nil
}
