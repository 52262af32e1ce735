package trial

import (
	"cmp"
	"fmt"
	"slices"

	"raftviz/cluster/history"
	"raftviz/cluster/internal/trouble"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Goal is what a node, an entry or the cluster waits for. The functions that return a goal return nil if nothing waits.
type Goal struct {
	// reached and missed say that the goal is reached, and that it is not.
	reached, missed *say.Text
	holds           func(*view.Step) bool
	// index is the entry that the goal is about, 0 for none.
	index uint64
	// requests are commands that can help with this goal only.
	requests []string
	// isEvent is set if the goal holds only in the step that reaches it. needsPut is set for the goal of a leader: a put
	// must be committed after it.
	isEvent, needsPut bool
	// worker is the node whose work the goal is, 0 for none. The work stays done if the node is removed, and stops.
	worker view.NodeID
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
	return cmp.Or(Leadership().unless(now), endOfJoint(now, now.Leader()))
}

// OfNode returns the first thing that a node waits for after step `at`. The node need not exist.
func OfNode(h *history.Kept, at int, id view.NodeID) *Goal {
	now, faults := h.Step(at), trouble.At(h, at)
	n, l := now.View.Node(id), now.View.Node(now.Leader())
	var first *Goal
	switch {
	case n != nil && n.Up && faults.IsUnwanted(n): // it waits for nothing, but it can disrupt the members
		return Leadership()
	case n != nil && (n.Removed || faults.IsUnwanted(n)):
		return nil
	case n != nil && hasLostEntries(&now.View, n):
		return replacement(&now.View, id)
	case n != nil && n == l:
		if first = cmp.Or(commit(now, n, n.Commit+1), quorum(id).unless(now)); first != nil {
			first.needsPut = true
		}
	default:
		first = following(id, joining(now, faults, id)).unless(now)
	}
	if first != nil {
		return first
	}
	return cmp.Or(application(id, l.Log.Last()).unless(now), firstRead(now, id), endOfJoint(now, id), rest(id).unless(now))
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

// anyPut is a command that adds an entry.
const anyPut = "put x 1"

// commit returns the goal that an entry of a node's log is committed. It is nil for an entry that can never be.
func commit(now *view.Step, n *view.Node, index uint64) *Goal {
	if n.Log.Entry(index) == nil {
		return nil
	}
	term := n.Log.Term(index)
	if now.IsSuperseded(term, index) {
		return nil
	}
	hasCommitted := func(n *view.Node) bool { return n.Commit >= index && n.Log.Term(index) == term }
	return Goal{
		reached: say.New("%d/%d is committed", term, index), missed: say.New("%d/%d is not committed", term, index),
		holds: func(s *view.Step) bool {
			return s.CommittedTerm(index) == term || slices.ContainsFunc(s.Nodes, hasCommitted)
		},
		index: index, requests: campaignOf(now, n),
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
		reached: say.New("%v applies entry %d", id, index), missed: say.New("%v does not apply entry %d", id, index),
		holds: func(s *view.Step) bool { return s.View.Node(id).Up && s.View.Node(id).Applied >= index },
		index: index, worker: id,
	}
}

// follows reports whether a member knows its leader, and the two can exchange messages. A leader follows itself.
func follows(v *view.View, id view.NodeID, l *view.Node) bool {
	n := v.Node(id)
	knowsLeader := n != nil && n.Up && n.Lead == l.ID && n.Term == l.Term
	return knowsLeader && l.Config.Has(id) && !v.Exchange(l.ID, id).Exists()
}

func hasQuorum(v *view.View, l *view.Node) bool {
	return l.Config.Majority(func(id view.NodeID) bool { return follows(v, id, l) })
}

func following(id view.NodeID, requests []string) Goal {
	return Goal{
		reached: say.New("%v leads, or follows a leader that gets its answers", id),
		missed:  say.New("%v neither leads nor follows a leader that gets its answers", id),
		holds: func(s *view.Step) bool {
			l := s.View.Node(s.Leader())
			return l != nil && follows(&s.View, id, l)
		},
		requests: requests,
	}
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
		reached: say.New("a new member replaces %v", id), missed: say.New("no new member replaces %v", id),
		holds: func(s *view.Step) bool {
			l := s.View.Node(s.Leader())
			return l != nil && !l.Config.Has(id) && follows(&s.View, unused[0], l)
		},
		requests: []string{"remove " + v.Word(id), pause, fmt.Sprintf("add %d", unused[0])},
	}
}

func quorum(id view.NodeID) Goal {
	return Goal{
		reached: say.New("a quorum follows %v", id), missed: say.New("no quorum follows %v", id),
		holds: func(s *view.Step) bool { return s.Leader() == id && hasQuorum(&s.View, s.View.Node(id)) },
	}
}

// Leadership returns the goal that a leader commits entries, even if it holds. A trial then shows whether it lasts.
func Leadership() *Goal {
	return &Goal{
		reached: say.New("a leader with a quorum commits its log"),
		missed:  say.New("no leader with a quorum commits its log"),
		holds: func(s *view.Step) bool {
			l := s.View.Node(s.Leader())
			return l != nil && l.Commit == l.Log.Last() && hasQuorum(&s.View, l)
		},
		needsPut: true,
	}
}

// firstRead returns the goal that a node answers its oldest read.
func firstRead(now *view.Step, id view.NodeID) *Goal {
	i := slices.IndexFunc(now.Requests, func(r *view.Request) bool { return r.Node == id && r.Kind == view.ReadRequest })
	if i < 0 {
		return nil
	}
	read := now.Requests[i]
	answers := func(e view.Event) bool { return e.Kind == view.Acknowledged && e.Subject.(*view.Request).ID == read.ID }
	return &Goal{
		reached: say.New("%v answers the read of step %d", id, read.Step), missed: say.New("%v does not answer the read of step %d", id, read.Step),
		holds:   func(s *view.Step) bool { return slices.ContainsFunc(s.Events, answers) },
		isEvent: true,
	}
}

func endOfJoint(now *view.Step, id view.NodeID) *Goal {
	return Goal{
		reached: say.New("%v leaves the joint configuration", id), missed: say.New("%v does not leave the joint configuration", id),
		holds:    func(s *view.Step) bool { n := s.View.Node(id); return n == nil || n.Up && !n.Config.Joint() },
		requests: []string{"leave-joint"}, worker: id,
	}.unless(now)
}

func rest(id view.NodeID) Goal {
	return Goal{
		reached: say.New("%v finishes its Readies", id), missed: say.New("%v does not finish its Readies", id),
		holds: func(s *view.Step) bool {
			n := s.View.Node(id)
			hasQueued := n.Threads != nil && len(n.Threads.Append.Queue)+len(n.Threads.Apply.Queue)+len(n.Threads.Responses) > 0
			return n.Up && n.Ready == nil && !n.ReadyWaiting && !hasQueued
		},
		worker: id,
	}
}
