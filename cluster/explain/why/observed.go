package why

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the answers about a lab in which nodefacts.IsExplainable is false. They repeat states and events, and conclude
// nothing from them.

// maxQuoted limits the events of an election that an answer repeats.
const maxQuoted = 20

// onlyObserved returns the answer that tell writes, with the reason why it says no more.
func (q *question) onlyObserved(tell func()) say.Sayer {
	tell()
	if q.v.RunsRaft() {
		q.Linef("%s; this answer says only what was observed or tried", nodefacts.SayDropped(q.v))
	} else {
		q.Linef("a rule of the algorithm was switched off, so this answer says only what was observed or tried")
	}
	return &whycause.Answer{Plain: &q.Lines, IsWhole: true}
}

func (q *question) observedLeaders() {
	for _, id := range q.v.Leaders() {
		q.Linef("%v was elected leader of term %d in %s", id, q.v.Node(id).Term, q.momentOf(q.electedIn(id)))
	}
	if q.leader == nil {
		q.Linef("no node leads at this step")
	}
	q.recall(0, func(e *view.Event) bool { return e.Kind == view.Deviated })
}

// observedElection repeats the events of the newest term in which a node has asked for votes, or has won without asking.
func (q *question) observedElection() {
	began, term := -1, uint64(0)
	q.h.Last(q.at, func(step int, e *view.Event) bool {
		changes := e.Kind == view.RoleChanged || e.Kind == view.TermChanged
		if !changes || q.h.Step(step).View.Node(e.Node).Role == view.Follower {
			return false
		}
		if began >= 0 && e.Term != term {
			return true
		}
		began, term = step, e.Term
		return false
	})
	if began < 0 {
		q.Linef("no node has asked for votes in the steps that are kept")
		return
	}
	quoted := 0
	q.h.Walk(began, func(step int, events []view.Event) bool {
		for i := range events {
			if e := &events[i]; isOfElection(q.h.Step(step), e) {
				q.Linef("in %s: %s", q.moment(step), e)
				quoted++
			}
		}
		return step < q.at && quoted < maxQuoted
	})
}

func isOfElection(s *view.Step, e *view.Event) bool {
	switch e.Kind {
	case view.RoleChanged, view.Voted, view.VoteIgnored:
		return true
	case view.TermChanged:
		return s.View.Node(e.Node).Role != view.Follower
	case view.Rejected, view.Deviated:
		return s.Message == nil || s.Message.Type != raftpb.MsgApp && s.Message.Type != raftpb.MsgAppResp
	}
	return false
}

func (q *question) observedNode() {
	switch n := q.n; {
	case n.Starting():
		q.isStarting()
	case n.Up:
		q.Linef("%v is a %v at term %d", n.ID, say.Word(n.Role.String()), n.Term)
		q.observedLog()
		q.ownWork()
		q.brokenRules(true)
	case n.Failure != nil:
		q.Linef("%v stopped by itself: %s", n.ID, n.Failure)
	default:
		q.Linef("%v is down", n.ID)
	}
	for _, kind := range []view.EventKind{view.Rejected, view.Deviated} {
		q.recall(0, func(e *view.Event) bool { return e.Kind == kind && e.Node == q.n.ID })
	}
}

func (q *question) observedLog() {
	n := q.n
	q.Linef("the log of %v ends with %d/%d, and its commit index is %d", n.ID, n.Log.Term(n.Log.Last()), n.Log.Last(), n.Commit)
}

func (q *question) observedEntry() {
	q.observedLog()
	for _, n := range q.v.Nodes {
		switch e := n.Log.Entry(q.index); {
		case e == nil:
		case q.index <= n.Commit:
			q.Linef("%v has %s, and counts it as committed", n.ID, view.SayEntry(e))
		default:
			q.Linef("%v has %s, and does not count it as committed", n.ID, view.SayEntry(e))
		}
	}
}
