package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file judges what "why" has found on replays, and each command after a "try:".

const (
	inTickFormat     = "%s in this tick"
	afterTicksFormat = "%s after %d ticks"
	tryFormat        = "try       %s"

	answersReadFormat = "%v answers the read of step %d"
	committedFormat   = "%d/%d is committed"
	replacesFormat    = "a new member replaces %v"
	appliesFormat     = "%v applies entry %d"
	leavesJointFormat = "%v leaves the joint configuration"
	finishesFormat    = "%v finishes its Readies"
	quorumFormat      = "a quorum follows %v"
	leadershipFormat  = "a leader with a quorum commits its log"
)

// hintHelps runs the command after the "try:" of a statement, if it has one. It must only look. The judge calls it beside
// each check.
func (s *statement) hintHelps() bool {
	const mark = "try: "
	if !strings.Contains(s.format, mark) {
		return true
	}
	_, commands, _ := strings.Cut(s.String(), mark)
	return s.branchAfter(commands).view().Step == s.at // the check of the sentence reads the answer
}

// adviceLasts checks that the commands of the row "try" reach the goal for good.
func adviceLasts(s *statement) bool {
	g := s.aim()
	reached := *g
	reached.format = g.goal().reached
	return reached.lastsAfter(s.text(0))
}

// lastingTicks returns the time for which an advice must keep its goal.
func (m *moment) lastingTicks() int { return min(3*m.v.Timing.Election, 1000) }

// lastsAfter reports whether the goal that s names holds when some commands end, and after each of the ticks that follow. If
// the question is about a leader's quorum, a put must then be committed.
func (s *statement) lastsAfter(commands string) bool {
	b := s.branch()
	if !every(strings.Split(commands, ", "), func(command string) bool { return b.do("%s", command) }) {
		return false
	}
	if s.format == answersReadFormat || s.format == committedFormat { // a crash or a compaction does not undo these
		return s.reachedOn(b) != nil
	}
	isWork := slices.Contains([]string{appliesFormat, leavesJointFormat, finishesFormat}, s.format)
	holds := func() bool {
		return s.goal().holds(s, b.lab.Step(b.lab.Len()-1)) || isWork && b.view().Node(s.nodeID(0)).Removed
	}
	for range s.lastingTicks() {
		if !holds() || !b.do("run 1") {
			return false
		}
	}
	needsPut := s.format == quorumFormat || s.format == leadershipFormat
	return holds() && (!needsPut || b.commitsPut(s.lastingTicks()))
}

// commitsPut reports whether the leader of a branch takes a put, and commits it within some ticks.
func (b *branch) commitsPut(ticks int) bool {
	l := b.view().Node(b.view().Leader())
	if l == nil || !b.do("put x 1 via %d", l.ID) {
		return false
	}
	b.do("run %d", ticks)
	return b.view().CommittedTerm(l.Log.Last()+1) == l.Term
}

// lapses checks that the untouched replay has a step without the goal after its first step with it.
func lapses(s *statement) bool {
	g, b := s.course().part(0), s.untouched(s.course().courseTicks()+s.lastingTicks()+1)
	for at := g.reachedOn(b).Step + 1; at < b.lab.Len(); at++ {
		if !g.goal().holds(g, b.lab.Step(at)) {
			return true
		}
	}
	return false
}

// branchAfter returns a branch on which a list of commands has run, nil if one was refused.
func (m *moment) branchAfter(commands string) *branch {
	return remember(m, "after "+commands, func() *branch {
		b := m.branch()
		if !every(strings.Split(commands, ", "), func(command string) bool { return b.do("%s", command) }) {
			return nil
		}
		return b
	})
}

// course returns the statement that says when an untouched replay reaches the goal.
func (s *statement) course() *statement {
	for _, other := range s.earlier {
		isTimed := other.format == inTickFormat || other.format == afterTicksFormat
		if isTimed && other.part(0).format != goesDownFormat && other.part(0).format != electedFormat {
			return other
		}
	}
	return nil
}

// goal is something that "why" can wait for.
type goal struct {
	reached, missed string
	// isAsked reports whether the goal belongs to the question, and holds whether a step has reached it.
	isAsked func(s *statement) bool
	holds   func(s *statement, step *view.Step) bool
}

var goals = []goal{
	{committedFormat, "%d/%d is not committed",
		func(s *statement) bool {
			return s.number(1) == s.entryIndex() && s.subject().Log.Term(s.number(1)) == s.number(0)
		},
		func(s *statement, step *view.Step) bool {
			commits := func(n *view.Node) bool { return n.Commit >= s.number(1) && n.Log.Term(s.number(1)) == s.number(0) }
			return slices.ContainsFunc(step.Nodes, commits)
		}},
	{appliesFormat, "%v does not apply entry %d",
		func(s *statement) bool {
			return isAboutSubject(s) && (s.number(1) == s.index || s.index == 0 && s.number(1) == s.leader().Log.Last())
		},
		func(s *statement, step *view.Step) bool {
			return isUp(step.View.Node(s.id)) && step.View.Node(s.id).Applied >= s.number(1)
		}},
	{"%v leads, or follows a leader that gets its answers", "%v neither leads nor follows a leader that gets its answers", isAboutSubject,
		func(s *statement, step *view.Step) bool { return followsLeader(&step.View, s.id) }},
	{replacesFormat, "no new member replaces %v", isAboutSubject,
		func(s *statement, step *view.Step) bool {
			isNew := func(n *view.Node) bool { return s.v.Node(n.ID) == nil && followsLeader(&step.View, n.ID) }
			return slices.ContainsFunc(step.Nodes, isNew) && progressOf(step.View.Node(step.Leader()), s.id) == nil
		}},
	{quorumFormat, "no quorum follows %v", isAboutSubject,
		func(s *statement, step *view.Step) bool { return step.Leader() == s.id && leaderIsFollowed(&step.View) }},
	{leadershipFormat, "no leader with a quorum commits its log",
		func(s *statement) bool { return s.asked == "why leader" || s.asked == "check" || isUnwanted(s) },
		func(_ *statement, step *view.Step) bool {
			l := step.View.Node(step.Leader())
			return leaderIsFollowed(&step.View) && l.Commit == l.Log.Last()
		}},
	{answersReadFormat, "%v does not answer the read of step %d", isAboutSubject,
		func(s *statement, step *view.Step) bool {
			return hasEvent(step, func(e *view.Event) bool {
				r, _ := e.Subject.(*view.Request)
				return e.Kind == view.Acknowledged && r.Kind == view.ReadRequest && r.Node == s.id && r.Step == s.int(1)
			})
		}},
	{leavesJointFormat, "%v does not leave the joint configuration",
		func(s *statement) bool { return isAboutSubject(s) || s.asked == "why leader" && leads(s.node(0)) },
		func(s *statement, step *view.Step) bool {
			n := step.View.Node(s.nodeID(0))
			return n.Up && len(n.Config.Outgoing) == 0
		}},
	{finishesFormat, "%v does not finish its Readies", isAboutSubject,
		func(s *statement, step *view.Step) bool {
			n := step.View.Node(s.id)
			isQueued := n.Threads != nil && (len(n.Threads.Append.Queue) > 0 || len(n.Threads.Apply.Queue) > 0 || n.HasResponses())
			return n.Up && n.Ready == nil && !n.ReadyWaiting && !isQueued
		}},
}

// isUnwanted reports whether the subject runs, and the last configuration of another node lacks it.
func isUnwanted(s *statement) bool {
	return isUp(s.subject()) && slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool {
		for at := s.at; at >= 0; at-- {
			if was := s.step(at).View.Node(n.ID); isUp(was) {
				return !was.Config.Has(s.id)
			}
		}
		return false
	})
}

func isAboutSubject(s *statement) bool { return s.nodeID(0) == s.id }

func followsLeader(v *view.View, id view.NodeID) bool {
	l, n := v.Node(v.Leader()), v.Node(id)
	return l != nil && isUp(n) && n.Lead == l.ID && n.Term == l.Term && progressOf(l, id) != nil && !v.Exchange(l.ID, id).Exists()
}

func leaderIsFollowed(v *view.View) bool {
	l := v.Node(v.Leader())
	return l != nil && hasQuorumOf(l.Config, func(id view.NodeID) bool { return followsLeader(v, id) })
}

// goal returns the goal that s names.
func (s *statement) goal() goal {
	return goals[slices.IndexFunc(goals, func(g goal) bool { return s.format == g.reached || s.format == g.missed })]
}

// reachedOn returns the first step of a branch in which the goal that s names holds, nil for none.
func (s *statement) reachedOn(b *branch) *view.Step {
	g := s.goal()
	for at := b.from + 1; at < b.lab.Len(); at++ {
		if g.holds(s, b.lab.Step(at)) {
			return b.lab.Step(at)
		}
	}
	return nil
}

// untouched returns a branch on which the schedule has run for a number of ticks, or until no node is up.
func (m *moment) untouched(ticks int) *branch {
	return remember(m, fmt.Sprint("untouched ", ticks), func() *branch {
		b := m.branch()
		b.do("settle")
		b.do("run %d", max(ticks, 1))
		return b
	})
}

// courseTicks returns the ticks of a statement that course can return.
func (s *statement) courseTicks() int {
	if s.format == afterTicksFormat {
		return s.int(1)
	}
	return 0
}

// precedesGoal reports whether the untouched replay has a matching step up to the one that reaches the goal.
func (s *statement) precedesGoal(matches func(*view.Step) bool) bool {
	b := s.untouched(s.course().courseTicks())
	for at := s.course().part(0).reachedOn(b).Step; at > s.at; at-- {
		if matches(b.lab.Step(at)) {
			return true
		}
	}
	return false
}

// arrivesBeforeGoal checks that a message is in flight, and is delivered before the goal is reached.
func arrivesBeforeGoal(s *statement) bool {
	i := slices.IndexFunc(s.v.Messages, func(f view.InFlight) bool { return f.ID == s.int(0) })
	m := s.v.Messages[i]
	isDelivered := s.precedesGoal(func(step *view.Step) bool { return step.Kind == view.KindDeliver && step.Message.ID == m.ID })
	return isDelivered && slices.Equal(s.args[1:], []any{m.From, m.To, m.Type})
}

func trialChecks() checks {
	worksOn := func(s *statement, id view.NodeID) bool {
		return s.precedesGoal(func(step *view.Step) bool { return step.Node == id && step.Kind.IsWork() })
	}
	all := checks{
		tryFormat: prediction(adviceLasts),
		"but it lasts only after %d ticks": prediction(func(s *statement) bool {
			return lapses(s) && s.course().part(0).lastsAfter(fmt.Sprint("settle, run ", s.int(0)))
		}),
		"but it does not last":       prediction(lapses),
		"#%d %v->%v %v":              prediction(arrivesBeforeGoal),
		"the Ready that waits on %v": prediction(func(s *statement) bool { return s.node(0).ReadyWaiting && worksOn(s, s.nodeID(0)) }),
		"the next Ready of %v":       prediction(func(s *statement) bool { return s.node(0).Ready != nil && worksOn(s, s.nodeID(0)) }),
		"Ready #%d of %v": prediction(func(s *statement) bool {
			n := s.node(1)
			return (n.Threads != nil || n.Ready.Number == s.int(0)) && worksOn(s, n.ID)
		}),
		"a heartbeat of %v": prediction(func(s *statement) bool {
			return s.precedesGoal(func(step *view.Step) bool {
				return step.Kind == view.KindTick && step.Node == s.nodeID(0) && leads(step.View.Node(step.Node))
			})
		}),
	}
	for _, g := range goals {
		isOpen := fact(func(s *statement) bool { return g.isAsked(s) && !g.holds(s, s.step(s.at)) })
		all[g.reached], all[g.missed] = isOpen, isOpen
	}
	delete(all, replacesFormat) // no replay reaches this goal without commands, so an answer names only its opposite
	return all.and(wording("this begins with %s", replacesFormat))
}

// hasInWaitingReady checks that the next Ready of the node in argument 0 has a message of a type for a node.
func hasInWaitingReady(s *statement) bool {
	rd := s.nextReadyOf(s.node(0))
	matches := func(m *view.Message) bool { return m.Type == s.args[1].(raftpb.MessageType) && m.To == s.nodeID(2) }
	return s.node(0).ReadyWaiting && (rd == nil || slices.ContainsFunc(slices.Concat(rd.Messages, rd.PeerResponses()), matches))
}
