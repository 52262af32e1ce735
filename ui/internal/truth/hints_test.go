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
	tryFormat       = "try       %s"
	committedFormat = "%d/%d is committed"
	quorumFormat    = "a quorum follows %v"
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

// adviceLasts checks that a put commits after the commands of the row "try". Without that put, the goal that the answer names must
// hold for three election timeouts. After a repair, and if the question is about the leader, one leader must last for as long.
func adviceLasts(s *statement) bool {
	run := func(b *branch) bool {
		return every(strings.Split(s.text(0), ", "), func(command string) bool { return b.do("%s", command) })
	}
	onlyWaits := func(command string) bool { return command == "settle" || strings.HasPrefix(command, "run ") }
	if waitingHelps := s.beside(thenFormat) == nil; waitingHelps && !every(strings.Split(s.text(0), ", "), onlyWaits) { // no other command is needed
		return false
	}
	withPut, b := s.branch(), s.branch()
	if !run(withPut) || !withPut.commitsPut() || !run(b) {
		return false
	}
	l, named := b.view().Node(b.view().Leader()), s.namedGoal()
	needsLeader := named == nil || s.beside(thenFormat) != nil
	for range min(3*s.electionTicks(), 1000) {
		now := b.view().Node(l.ID)
		leaderEnds := !leads(now) || now.Term != l.Term
		if needsLeader && leaderEnds || named != nil && !named.goalHolds(b) || !b.do("run 1") {
			return false
		}
	}
	return true
}

// namedGoal returns the last statement of the answer that names a goal, nil if it is about a leader.
func (s *statement) namedGoal() *statement {
	for _, other := range slices.Backward(slices.Concat(s.earlier, s.later)) {
		if _, isGoal := goals[other.format]; isGoal {
			return other
		}
	}
	return nil
}

// goalHolds reports whether the goal that s names holds at the end of a branch.
func (s *statement) goalHolds(b *branch) bool {
	g := goals[s.format]
	if g.stays == nil {
		return g.holds(s, b.lab.Step(b.lab.Len()-1))
	}
	for at := b.lab.Len() - 1; at > b.from; at-- {
		if g.holds(s, b.lab.Step(at)) {
			return at == b.lab.Len()-1 || g.stays(s, b.view())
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

// goal is something that "why" can wait for.
type goal struct {
	// isAsked reports whether the goal belongs to the question, and holds whether a step has reached it.
	isAsked func(s *statement) bool
	holds   func(s *statement, step *view.Step) bool
	// stays reports whether the goal counts in a later view, although it no longer holds. It is nil for never.
	stays func(s *statement, v *view.View) bool
}

func forGood(*statement, *view.View) bool { return true }

func workerIsRemoved(s *statement, v *view.View) bool { return v.Node(s.nodeID(0)).Removed }

var goals = map[string]goal{
	committedFormat: {
		func(s *statement) bool {
			return s.number(1) == s.entryIndex() && s.subject().Log.Term(s.number(1)) == s.number(0)
		},
		func(s *statement, step *view.Step) bool { return commits(&step.View, s.number(0), s.number(1)) }, forGood},
	"%v applies entry %d": {
		func(s *statement) bool {
			return isAboutSubject(s) && (s.number(1) == s.index || s.index == 0 && s.number(1) == s.leader().Log.Last())
		},
		func(s *statement, step *view.Step) bool {
			return isUp(step.View.Node(s.id)) && step.View.Node(s.id).Applied >= s.number(1)
		}, workerIsRemoved},
	"%v follows %v": {isAboutSubject,
		func(s *statement, step *view.Step) bool {
			return followsLeader(&step.View, s.id) && step.Leader() == s.nodeID(1)
		},
		func(s *statement, v *view.View) bool { return followsLeader(v, s.id) }},
	"%v follows %v, and has its log up to index %d": {isAboutSubject,
		func(s *statement, step *view.Step) bool {
			return followsLeader(&step.View, s.id) && step.Leader() == s.nodeID(1) && step.View.Node(s.id).Log.Last() >= s.number(2)
		},
		func(s *statement, v *view.View) bool { return followsLeader(v, s.id) }},
	quorumFormat: {isAboutSubject,
		func(s *statement, step *view.Step) bool { return step.Leader() == s.id && leaderIsFollowed(&step.View) }, nil},
	"the new member %v replaces %v": {func(s *statement) bool { return s.node(0) == nil && s.nodeID(1) == s.id },
		func(s *statement, step *view.Step) bool {
			return followsLeader(&step.View, s.nodeID(0)) && progressOf(step.View.Node(step.Leader()), s.id) == nil
		}, nil},
	"%v answers the read of step %d": {isAboutSubject,
		func(s *statement, step *view.Step) bool {
			return hasEvent(step, func(e *view.Event) bool { return answersRead(e, s.id, s.int(1)) })
		}, forGood},
	"the put of step %d is acknowledged": {func(s *statement) bool { return s.traced().Step == s.int(0) },
		func(s *statement, step *view.Step) bool { return hasEvent(step, s.isAbout(view.Acknowledged)) }, forGood},
	"the new put is acknowledged": {isPutOnlyOnce, answersResent, forGood},
	"the new read is answered":    {func(s *statement) bool { return s.traced().Kind == view.ReadRequest }, answersResent, forGood},
	"%v leaves the joint configuration": {
		func(s *statement) bool { return isAboutSubject(s) || s.asked == "why leader" && leads(s.node(0)) },
		func(s *statement, step *view.Step) bool {
			n := step.View.Node(s.nodeID(0))
			return n.Up && len(n.Config.Outgoing) == 0
		}, workerIsRemoved},
	"%v finishes its Readies": {isAboutSubject,
		func(s *statement, step *view.Step) bool {
			n := step.View.Node(s.id)
			isQueued := n.Threads != nil && (len(n.Threads.Append.Queue) > 0 || len(n.Threads.Apply.Queue) > 0 || n.HasResponses())
			return n.Up && n.Ready == nil && !n.ReadyWaiting && !isQueued
		}, workerIsRemoved},
}

// answersRead reports whether an event answers the read that a node has got in a step.
func answersRead(e *view.Event, id view.NodeID, step int) bool {
	r := e.Request()
	return e.Kind == view.Acknowledged && r.Kind == view.ReadRequest && r.Node == id && r.Step == step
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

func trialChecks() checks {
	all := checks{
		tryFormat: prediction(adviceLasts),
		"the client asks leader %v instead of %v": prediction(func(s *statement) bool {
			b := s.told()
			asks := b.happened(func(e *view.Event) bool { return isRequest(e, s.traced().Kind) && e.Node == s.nodeID(0) })
			return asks != nil && s.traced().Node == s.nodeID(1) && heldOn(b, func(v *view.View) bool { return leads(v.Node(s.nodeID(0))) })
		}),
		"%v has dropped all other members, so these must never return": general("etcd's --force-new-cluster", func(s *statement) bool {
			return s.advises(fmt.Sprintf("restart %d alone", s.nodeID(0)))
		}),
	}
	for format, g := range goals {
		all[format] = happens(func(s *statement, step, _ *view.Step) bool { return g.isAsked(s) && g.holds(s, step) })
	}
	return all
}

// hasInWaitingReady checks that the next Ready of the node in argument 0 has a message of a type for a node.
func hasInWaitingReady(s *statement) bool {
	rd := s.nextReadyOf(s.node(0))
	matches := func(m *view.Message) bool { return m.Type == s.args[1].(raftpb.MessageType) && m.To == s.nodeID(2) }
	return s.node(0).ReadyWaiting && (rd == nil || slices.ContainsFunc(slices.Concat(rd.Messages, rd.PeerResponses()), matches))
}
