package whycause

import (
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/trace"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// This file has the causes in the answers about a client's put or read.

// OfRequest returns what a request waits for, or how it has ended.
func (f Finder) OfRequest(s *trace.Story) []Cause {
	best, _ := nodefacts.BestQuorum(f.v)
	present := First(f.OfStory(s), f.OfNoLeader(best))
	switch {
	case f.IsAnsweredRead(s.Request):
		return lastMoments(s, 2) // the last one only tells what the client has got
	case s.Fate == trace.Committed:
		return Lines(f.OfStory(s))
	case s.Fate == trace.Impossible:
		return append(Ranked(Root, present), lastMoments(s, 1)...)
	case s.Fate == trace.Gone && f.endsWithAbandonment(s):
		return append(Ranked(Root, lastMoments(s, 2)...), f.afterLoss(s.Request, present)...)
	case s.Fate == trace.Gone || !Waits(f.v, s.Request):
		return append(Ranked(Root, lastMoments(s, 1)...), f.afterLoss(s.Request, present)...)
	}
	if s.Request.Kind != view.PutRequest {
		present = First(present, f.ofFollowerRead(s.Request), First(lastMoments(s, 1)...))
	}
	return append(Lines(present), f.faultsOfElection()...)
}

// faultsOfElection returns all faults of the voters while no node leads. Each of them can delay the leader that a request needs.
func (f Finder) faultsOfElection() []Cause {
	if f.v.KnownLeader() != 0 || !nodefacts.IsExplainable(f.v) {
		return nil
	}
	return Ranked(Background, f.ConditionsOfVoters()...)
}

// afterLoss ranks the present faults of the cluster for a lost request, and adds those of the client's node. The faults of
// the cluster explain the loss only if no node has led since the request.
func (f Finder) afterLoss(r *view.Request, present Cause) []Cause {
	if !nodefacts.IsExplainable(f.v) {
		return nil
	}
	_, led := f.h.Since(r.Step).Last(f.at, func(step int, _ *view.Event) bool { return f.h.Step(step).Leader() != 0 })
	if led != nil {
		return Ranked(Aside, present, f.OfNode(r.Node))
	}
	return slices.Concat(Lines(present), f.faultsOfElection(), Ranked(Aside, f.OfNode(r.Node)))
}

// endsWithAbandonment reports whether the client gives up in the last moment of a story. The loss then comes before it.
func (f Finder) endsWithAbandonment(s *trace.Story) bool {
	return len(s.Moments) > 0 && slices.ContainsFunc(f.h.Step(s.Moments[len(s.Moments)-1].Step).Events, func(e view.Event) bool {
		return e.Kind == view.Abandoned && isSameRequest(e.Request(), s.Request)
	})
}

// lastMoments returns the last things that have happened to a request after the client has sent it.
func lastMoments(s *trace.Story, count int) []Cause {
	afterAsking := s.Moments[min(1, len(s.Moments)):]
	return say.Each(afterAsking[max(len(afterAsking)-count, 0):], func(m trace.Moment) Cause { return because(sayMoment(m)) })
}

// ofFollowerRead returns what keeps the leader from confirming a follower's read, or the follower from applying the read index.
func (f Finder) ofFollowerRead(r *view.Request) Cause {
	l, n := f.leader, f.v.Node(r.Node)
	if l == nil || n == nil || !nodefacts.IsExplainable(f.v) {
		return Cause{}
	}
	var lag Cause
	if n.Up && n.Commit < l.Commit {
		lag = because(say.New("%v does not know that leader %v has committed index %d", n.ID, l.ID, l.Commit))
	}
	return First(f.OfLeader(), lag)
}

// IsAnsweredRead reports whether a request is a read that has got its value.
func (f Finder) IsAnsweredRead(r *view.Request) bool {
	if r.Kind != view.ReadRequest {
		return false
	}
	_, e := f.h.Last(f.at, func(_ int, e *view.Event) bool {
		return e.Kind == view.Acknowledged && isSameRequest(e.Request(), r)
	})
	return e != nil
}

// Waits reports whether a node still works on a request.
func Waits(v *view.View, r *view.Request) bool {
	return slices.ContainsFunc(v.Requests, func(other *view.Request) bool { return isSameRequest(other, r) })
}

func isSameRequest(a, b *view.Request) bool { return a.ID == b.ID && a.Node == b.Node }

// HasPut reports whether an entry has the put of a request.
func HasPut(e *raftpb.Entry, r *view.Request) bool {
	put, err := kv.Peek(e.Data, 0)
	return err == nil && put.ID == r.ID
}

// carries reports whether a message takes a request to the leader, or brings its read index back.
func carries(m *view.Message, r *view.Request) bool {
	if m.Type == raftpb.MsgReadIndex || m.Type == raftpb.MsgReadIndexResp {
		return len(m.Entries) == 1 && string(m.Entries[0].Data) == strconv.FormatUint(r.ID, 10)
	}
	return m.Type == raftpb.MsgProp && slices.ContainsFunc(m.Entries, func(e raftpb.Entry) bool { return HasPut(&e, r) })
}
