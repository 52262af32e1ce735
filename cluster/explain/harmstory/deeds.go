package harmstory

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// deed is something that a node has done or suffered in a step. If node is 0, text has its own subject.
type deed struct {
	node view.NodeID
	step int
	text *say.Text
}

// deeds returns the faults of the run, and what they have led to before the harm.
func (r Run) deeds() (all []deed) {
	type ballot struct {
		voter view.NodeID
		term  uint64
	}
	hasHadLeader, votes := false, map[ballot]view.NodeID{}
	r.EachEvent(func(s *view.Step, e *view.Event) {
		d := r.deedOf(s, e)
		switch {
		case e.Became(view.Leader):
			if isTold := hasHadLeader || len(all) > 0; isTold && !isViolated(s) {
				d.text = say.New("was elected")
			}
			hasHadLeader = true
		case e.Kind == view.Voted:
			if former := votes[ballot{e.Node, e.Term}]; former != 0 && former != e.Peer {
				d.text = say.New("voted again in the same term, now for %v", e.Peer)
			}
			votes[ballot{e.Node, e.Term}] = e.Peer
		}
		if d.step = s.Step; d.text != nil {
			all = append(all, d)
		}
	})
	return all
}

func isViolated(s *view.Step) bool {
	return len(s.Violations) > 0 && s.Violations[len(s.Violations)-1].Steps[1] == s.Step
}

// deedOf returns the deed of an event. Its text is nil for none.
func (r Run) deedOf(s *view.Step, e *view.Event) deed {
	d := deed{node: e.Node}
	switch lost := r.lostEntry(); {
	case e.Kind == view.Crashed:
		d.text = sayCrash(e, r.Steps[s.Step-1].View.Node(e.Node))
	case r.IsRestart(s, e):
		d.text = r.sayRestart(s.View.Node(e.Node), lost)
	case TakesSnapshot(e):
		d.text = say.New("got the leader's snapshot")
	case e.Kind == view.Acknowledged && lost != nil && e.Index == lost.Index && e.Term == lost.Term:
		d.text = say.New("confirmed the put to the client")
	case e == &s.Events[0] && r.Requests[s.Step] != "":
		return deed{node: s.Node, text: say.New("got %s", r.Requests[s.Step])}
	case e.Kind == view.ConfigProposed:
		d.text = say.New("was asked to %s", e.Reason)
	case e.Kind == view.Dropped:
		m := e.Message()
		return deed{node: m.To, text: say.New("missed a %v", m.Type)}
	case e.Kind == view.LinksChanged && !e.IsRepair():
		return deedOfLinks(r.Steps[s.Step-1].Links, s.Links)
	}
	return d
}

// sayCrash names the next statement of a user's program. n is the node before its crash.
func sayCrash(e *view.Event, n *view.Node) *say.Text {
	switch {
	case e.LostPower():
		return say.New("lost power")
	case n.Kind == view.SteppedProgram && n.Ready != nil:
		return say.New("crashed before %v", n.NextStage())
	}
	return say.New("crashed")
}

// sayRestart returns nil if the start has failed, which is the harm.
func (r Run) sayRestart(n *view.Node, lost *raftpb.Entry) *say.Text {
	switch {
	case !n.Up:
		return nil
	case lost != nil && !holds(n, lost) && r.hasHeld(n.ID, lost):
		return say.New("restarted without %s", sayEntry(lost))
	case n.Log.Compacted > 0 && r.Steps[0].Nodes[0].Log.Compacted < n.Log.Compacted:
		return say.New("restarted from its snapshot")
	}
	return say.New("restarted from its log")
}

func deedOfLinks(before, l *view.Links) deed {
	switch {
	case len(l.Groups) > len(before.Groups):
		group := l.Groups[len(l.Groups)-1]
		if len(group) > 1 {
			return deed{node: group[0], text: say.New("was cut off together with %s", say.Join(group[1:], ", "))}
		}
		return deed{node: group[0], text: say.New("was cut off")}
	case len(l.Cut) > len(before.Cut):
		last := l.Cut[len(l.Cut)-1]
		return deed{node: last.From, text: say.New("could not reach %v", last.To)}
	}
	return deed{text: say.New("the network lost or delayed messages")}
}

// IsRestart reports whether an event starts a node that has run before.
func (r Run) IsRestart(s *view.Step, e *view.Event) bool {
	return e.Kind == view.Started && s.Step > 0 && r.Steps[s.Step-1].View.Node(e.Node) != nil
}

// TakesSnapshot reports whether a node takes a Ready with the leader's snapshot.
func TakesSnapshot(e *view.Event) bool {
	return e.Kind == view.Took && e.Ready().Snapshot != nil
}
