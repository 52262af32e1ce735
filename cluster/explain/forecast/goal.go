package forecast

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/explain/whycause"
	"raftviz/cluster/history"
	"raftviz/cluster/internal/entryfate"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Goal is what a node, an entry or the cluster waits for. The functions that return a goal return nil if nothing waits.
type Goal struct {
	holds func(*view.Step) bool
	// reached says that the goal holds in a view. It is nil for Leadership, which only a real put shows.
	reached func(*view.View) *say.Text
	// remains says what is so instead in the last view of a replay, nil for nothing. then is the view of the question.
	remains func(then, last *view.View) *say.Text
	// entry is set if the goal is the commit of an entry.
	entry raftlog.Position
	// requests are commands that can help with this goal only.
	requests []string
	// isEvent is set if the goal holds only in the step that reaches it. triesPut is set if the question is about a leader.
	isEvent, triesPut bool
	// mayBeLead is set if the subject reaches the goal by leading, as well as by following. Such a lead must last.
	mayBeLead bool
	// worker is the node whose work the goal is, 0 for none. The work stays done if the node is removed, and stops.
	worker view.NodeID
	// fallback is the goal for the advice if no repair reaches this one, nil for none.
	fallback *Goal
	// isResent is set if the goal is the answer to a request that the client has yet to send again.
	isResent bool
}

func (g *Goal) isLeadership() bool { return g.reached == nil }

// always returns a Goal.reached that does not depend on the view.
func always(text *say.Text) func(*view.View) *say.Text {
	return func(*view.View) *say.Text { return text }
}

// whileUp returns a Goal.remains about a node. It says nothing if the node is down, because an event tells that.
func whileUp(id view.NodeID, tell func(*view.Node) *say.Text) func(_, last *view.View) *say.Text {
	return func(_, last *view.View) *say.Text {
		if n := last.Node(id); n != nil && n.Up {
			return tell(n)
		}
		return nil
	}
}

// unless returns the goal if it does not hold in a step, else nil.
func (g Goal) unless(now *view.Step) *Goal {
	if g.holds(now) {
		return nil
	}
	return &g
}

// OfCluster returns the goal of "why leader" after step `at`.
func OfCluster(h *history.Kept, at int) *Goal {
	now := h.Step(at)
	g := cmp.Or(Leadership().unless(now), endOfJoint(now, now.Leader()))
	if g != nil {
		g.triesPut = true
	}
	return g
}

// OfNode returns the first thing that a node waits for after step `at`. The node need not exist.
func OfNode(h *history.Kept, at int, id view.NodeID) *Goal {
	now, faults := h.Step(at), whycause.At(h, at)
	n, l := now.View.Node(id), now.View.Node(now.Leader())
	var first *Goal
	switch {
	case n == nil:
		return following(id, joining(now, faults, id)).unless(now)
	case l != nil && faults.ReusedID(n).Text != nil:
		back := following(id, nil)
		back.fallback = replacement(&now.View, id)
		return &back
	case n.Up && faults.IsUnwanted(n): // it waits for nothing, but it can disrupt the members
		return Leadership()
	case n.Removed || faults.IsUnwanted(n):
		return nil
	case hasLostEntries(&now.View, n):
		return replacement(&now.View, id)
	case n == l && nodefacts.OwnRemoval(n) != nil:
		return Leadership()
	case n.Up && n.Role == view.Leader:
		lead := following(id, nil)
		lead.triesPut = true
		first = cmp.Or(commit(now, n, n.Commit+1), lead.unless(now))
	case onlyLagsByStall(&now.View, n, l): // it follows already
	default:
		first = following(id, joining(now, faults, id)).unless(now)
		if first != nil && n.Up && n.Log.Last() < now.Committed.Index {
			first = catchingUp(*first, id, now.Committed.Index)
		}
	}
	if first != nil {
		return first
	}
	return cmp.Or(application(id, l.Log.Last()).unless(now), firstRead(now, id), endOfJoint(now, id), rest(id).unless(now))
}

// onlyLagsByStall reports whether a stalled follower knows a working leader l, and has not applied its log.
func onlyLagsByStall(v *view.View, n, l *view.Node) bool {
	if !n.Up || n.StalledTicks == 0 || !leaderWorks(v) {
		return false
	}
	return n.Lead == l.ID && n.Term == l.Term && l.Config.Has(n.ID) && n.Applied < l.Log.Last()
}

// OfEntry returns what the entry at an index of a node's log waits for after step `at`: its commit, and then its application.
func OfEntry(h *history.Kept, at int, id view.NodeID, index uint64) *Goal {
	now := h.Step(at)
	n := now.View.Node(id)
	if n.Log.Entry(index) != nil && !now.IsCommitted(n, index) {
		return commit(now, n, index)
	}
	var last uint64
	for _, other := range now.Nodes {
		last = max(last, other.Log.Last())
	}
	if n.Removed || index > last+1 {
		return nil
	}
	g := application(id, index)
	if index > last {
		g.requests = []string{anyPut}
	}
	return g.unless(now)
}

// commit returns the goal that an entry of a node's log is committed. It is nil for an entry that can never be.
func commit(now *view.Step, n *view.Node, index uint64) *Goal {
	if n.Log.Entry(index) == nil {
		return nil
	}
	term := n.Log.Term(index)
	if now.IsSuperseded(term, index) {
		return nil
	}
	entry := raftlog.At(term, index)
	return Goal{
		holds:   func(s *view.Step) bool { return fateOf(entry, &s.View) == entryfate.Committed },
		reached: always(say.New("%d/%d is committed", term, index)),
		remains: func(_, last *view.View) *say.Text {
			if fateOf(entry, last) == entryfate.Unknown {
				return nil
			}
			return say.New("%d/%d is still not committed", term, index)
		},
		entry: entry, requests: campaignOf(now, n),
	}.unless(now)
}

// campaignOf returns the command with which a node can lead, and so commit its own log. It is nil if a node leads.
func campaignOf(now *view.Step, n *view.Node) []string {
	if now.Leader() != 0 {
		return nil
	}
	return []string{"campaign " + now.View.Word(n.ID)}
}

func application(id view.NodeID, index uint64) Goal {
	return Goal{
		reached: always(say.New("%v applies entry %d", id, index)),
		remains: whileUp(id, func(n *view.Node) *say.Text { return say.New("the applied index of %v is %d", id, n.Applied) }),
		holds:   func(s *view.Step) bool { return s.View.Node(id).Up && s.View.Node(id).Applied >= index },
		worker:  id,
	}
}

// follows reports whether a member knows its leader, and the two can exchange messages. A leader follows itself.
func follows(v *view.View, id view.NodeID, l *view.Node) bool {
	n := v.Node(id)
	knowsLeader := n != nil && n.Up && n.Lead == l.ID && n.Term == l.Term
	return knowsLeader && l.Config.Has(id) && !v.Exchange(l.ID, id).Exists()
}

// leaderWorks reports whether nothing hinders the leader, a quorum follows it, and it has committed its log.
func leaderWorks(v *view.View) bool {
	l := v.Node(v.Leader())
	if l == nil || l.Commit < l.Log.Last() || nodefacts.Hindrance(v, l) != nil {
		return false
	}
	return l.Config.Majority(func(id view.NodeID) bool { return follows(v, id, l) })
}

// following returns the goal that a node follows the leader, or is a leader that nothing hinders.
func following(id view.NodeID, requests []string) Goal {
	return Goal{
		holds: func(s *view.Step) bool {
			l := s.View.Node(s.Leader())
			return l != nil && follows(&s.View, id, l) && (l.ID != id || leaderWorks(&s.View))
		},
		reached: func(v *view.View) *say.Text {
			if v.Leader() == id {
				return say.New("a quorum follows %v", id)
			}
			return say.New("%v follows %v", id, v.Leader())
		},
		remains:  func(then, last *view.View) *say.Text { return sayRole(then, last, id) },
		requests: requests, mayBeLead: true,
	}
}

// catchingUp adds to the goal of following that the node has the log up to an index. After a cut, that takes a heartbeat more.
func catchingUp(follow Goal, id view.NodeID, index uint64) *Goal {
	g := follow
	g.holds = func(s *view.Step) bool { return follow.holds(s) && s.View.Node(id).Log.Last() >= index }
	g.reached = func(v *view.View) *say.Text {
		if v.Leader() == id {
			return follow.reached(v)
		}
		return say.New("%v follows %v, and has its log up to index %d", id, v.Leader(), index)
	}
	g.fallback = &follow
	return &g
}

// replacement returns the goal that a new member takes the place of a node, nil if no ID is left for it.
func replacement(v *view.View, id view.NodeID) *Goal {
	unused := slices.DeleteFunc(v.Unused(), v.Node(v.Leader()).Config.Has)
	if len(unused) == 0 {
		return nil
	}
	// raft accepts the second change only after the first. That can take a heartbeat and two round trips.
	pause := fmt.Sprintf("run %d", v.Timing.Heartbeat+4*v.Timing.Delay)
	return &Goal{
		reached: always(say.New("the new member %v replaces %v", unused[0], id)),
		remains: func(then, last *view.View) *say.Text { return sayRole(then, last, id) },
		holds: func(s *view.Step) bool {
			l := s.View.Node(s.Leader())
			return l != nil && !l.Config.Has(id) && follows(&s.View, unused[0], l)
		},
		requests: []string{"remove " + v.Word(id), pause, fmt.Sprintf("add %d", unused[0])},
	}
}

// Leadership returns the goal that a leader commits puts, even if it holds. A trial then shows whether it lasts.
func Leadership() *Goal {
	return &Goal{
		holds: func(s *view.Step) bool { return leaderWorks(&s.View) },
		remains: func(then, last *view.View) *say.Text {
			if last.Leader() == 0 {
				return say.New("no node leads")
			}
			return sayRole(then, last, last.Leader())
		},
		triesPut: true,
	}
}

func endOfJoint(now *view.Step, id view.NodeID) *Goal {
	return Goal{
		reached:  always(say.New("%v leaves the joint configuration", id)),
		remains:  whileUp(id, func(*view.Node) *say.Text { return say.New("the configuration of %v is still joint", id) }),
		holds:    func(s *view.Step) bool { n := s.View.Node(id); return n == nil || n.Up && !n.Config.Joint() },
		requests: []string{"leave-joint"}, worker: id,
	}.unless(now)
}

func rest(id view.NodeID) Goal {
	return Goal{
		reached: always(say.New("%v finishes its Readies", id)),
		remains: func(_, _ *view.View) *say.Text { return nil },
		holds: func(s *view.Step) bool {
			n := s.View.Node(id)
			hasQueued := n.Threads != nil && len(n.Threads.Append.Queue)+len(n.Threads.Apply.Queue)+len(n.Threads.Responses) > 0
			return n.Up && n.Ready == nil && !n.ReadyWaiting && !hasQueued
		},
		worker: id,
	}
}
