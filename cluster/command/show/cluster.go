// Package show writes parts of a view as text, for the commands show, diff and trace.
package show

import (
	"slices"

	"raftviz/cluster/record"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// orNone returns the ID, or "-" for no node.
func orNone(id view.NodeID) any {
	if id == 0 {
		return "-"
	}
	return id
}

// Cluster returns an overview: one line per node, then the links and the requests.
// answeredIn has the step of each 204 that has come after the step of its request, by the request's ID. It can be nil.
func Cluster(v *view.View, answeredIn map[uint64]int) say.Sayer {
	var t say.Table
	t.Head("node", "role", "term", "vote", "lead", "commit", "applied", "log", "timer", "Ready", "configuration")
	for _, n := range v.Nodes {
		state := role(n)
		if n.Failure != nil {
			state = say.Word("stopped") // the reason has a line of its own
		}
		t.Row(n.ID, state, ifKnown(n, "term", n.Term), ifKnown(n, "vote", orNone(n.Vote)), ifKnown(n, "lead", orNone(n.Lead)),
			ifKnown(n, "commit", n.Commit), ifKnown(n, "applied", n.Applied), ifKnown(n, "log", logRange(n.Log)),
			ifKnown(n, "electionElapsed", timer(n)), ifKnown(n, "ready", readyState(n)), ifKnown(n, "configuration", config(n)))
	}
	var l say.Lines
	leader := orNone(v.KnownLeader())
	if n := v.Node(v.KnownLeader()); n != nil && n.Term < v.Term() {
		leader = say.New("%v in term %d", n.ID, n.Term)
	}
	l.Linef("step %d, tick %v, term %v, leader %s, %v in flight", v.Step, ifKnownOfCluster(v, "tick", v.Tick),
		ifKnownOfCluster(v, "term", v.Term()), ifKnownOfCluster(v, "leader", leader), ifKnownOfCluster(v, "messages", len(v.Messages)))
	l.Append(&t)
	if version, mixed := v.RaftVersion(); mixed || version != view.Raft35 {
		l.Linef("%s", versions(v))
	}
	for _, n := range v.Nodes {
		if n.Failure != nil {
			l.Linef("%v stopped: %s", n.ID, n.FailureText())
		}
	}
	for _, line := range slices.Concat(links(v.Links), requests(v, answeredIn)) {
		l.Linef("%s", line)
	}
	return &l
}

// versions says which nodes run which version of raft: "raft 3.5: n1; raft 3.7: n2, n3".
func versions(v *view.View) say.Sayer {
	var parts []*say.Text
	for _, version := range append(view.AllVersions(), view.Raft36) {
		if ids := v.Where(func(n *view.Node) bool { return !n.Unobserved() && n.Raft == version }); len(ids) > 0 {
			parts = append(parts, say.New("raft %s: %s", version.String(), say.Join(ids, ", ")))
		}
	}
	return say.Join(parts, "; ")
}

func role(n *view.Node) say.Sayer {
	name := say.Word(n.Role.String())
	switch {
	case n.Removed && !n.Up:
		return say.Word("removed")
	case n.Unobserved() && !n.Remote && n.Role == view.Leader:
		return say.Word("leader, as others say")
	case n.Unobserved() && !n.Remote:
		return say.Word(unknown)
	case n.Unobserved() && n.Role == view.Leader:
		return say.Word("leader, elsewhere")
	case n.Unobserved():
		return say.Word("elsewhere")
	case n.Failure != nil:
		return say.New("stopped: %s", n.FailureText())
	case !n.Up:
		return say.Word("down")
	case !record.Knows(n, "role"):
		return say.Word(unknown)
	case n.Learner:
		return say.New("%s (learner)", name)
	}
	return name
}

func logRange(l *view.Log) *say.Text {
	if l.Last() < l.First() {
		return say.New("empty after %d", l.Last())
	}
	return say.New("%d-%d", l.First(), l.Last())
}

func timer(n *view.Node) *say.Text {
	switch {
	case !n.Up:
		return say.New("-")
	case n.FsyncLeft > 0:
		return say.New("fsync: %d left", int(n.FsyncLeft))
	case n.StalledTicks > 0:
		return say.New("stalled, %d left", n.StalledTicks)
	case n.Role == view.Leader:
		return say.New("heartbeat %d", n.HeartbeatElapsed)
	}
	return say.New("election %d of %d", n.ElectionElapsed, n.ElectionTimeout)
}

func readyState(n *view.Node) *say.Text {
	switch {
	case n.Ready != nil:
		return say.New("#%d, next %s", n.Ready.Number, n.NextStage())
	case n.Threads != nil && len(n.Threads.Append.Queue)+len(n.Threads.Apply.Queue) > 0:
		return say.New("queues: append %d, apply %d", len(n.Threads.Append.Queue), len(n.Threads.Apply.Queue))
	case n.ReadyWaiting:
		return say.New("waiting")
	}
	return say.New("-")
}

func config(n *view.Node) say.Sayer {
	if n.Config == nil {
		return say.Word("-")
	}
	return n.Config
}

// links describes the links that are cut, partitioned, slow or lossy.
func links(l *view.Links) (lines []*say.Text) {
	if l == nil {
		return nil
	}
	for _, c := range l.Cut {
		lines = append(lines, say.New("link %v->%v is cut", c.From, c.To))
	}
	if len(l.Groups) > 0 {
		groups := say.Each(l.Groups, func(g []view.NodeID) say.Sayer { return say.Join(g, " ") })
		lines = append(lines, say.New("partitioned: %s", say.Join(groups, " | ")))
	}
	for _, r := range l.Rules {
		link := say.New("all links")
		if r.Link != (view.Link{}) {
			link = say.New("link %v->%v", r.From, r.To)
		}
		lines = append(lines, say.New("%s: delay %d..%d ticks, loss %d%%", link, r.MinDelay, r.MaxDelay, r.LossPercent))
	}
	return lines
}

func requests(v *view.View, answeredIn map[uint64]int) []*say.Text {
	return say.Each(v.Requests, func(r *view.Request) *say.Text {
		step, isAnswered := answeredIn[r.ID]
		if isAnswered || r.NoWait {
			return say.New("answered 204 in step %d, not acknowledged: %s at %v", max(step, r.Step), r, r.Node)
		}
		return say.New("unanswered since step %d: %s at %v", r.Step, r, r.Node)
	})
}

// Messages lists the messages in flight, oldest first.
func Messages(v *view.View) say.Sayer {
	if !record.KnowsOfCluster(v, "messages") {
		return say.Line("the messages in flight are unknown")
	}
	if len(v.Messages) == 0 {
		return say.Line("no message is in flight")
	}
	var t say.Table
	for _, m := range v.Messages {
		t.Row(messageCells(v, m)...)
	}
	return &t
}

func messageCells(v *view.View, m view.InFlight) []any {
	if !record.KnowsOfCluster(v, "tick") {
		return []any{say.New("#%d", m.ID), m.Message}
	}
	return []any{say.New("#%d", m.ID), m.Message, say.New("sent at tick %d, %s", m.Sent, m.WhenDue())}
}
