package truth

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has the checks of what "why election" says about the elections before the last one.

const (
	failedFormat    = "%v asked for votes in %s, to lead term %d; %s"
	preFailedFormat = "%v asked for pre-votes in %s, to lead term %d; %s"
)

// endOfCandidacy returns the first step after another in which a node stops asking for votes or starts again, nil for none.
func (s *statement) endOfCandidacy(id view.NodeID, began int) *view.Step {
	for at := began + 1; at <= s.at; at++ {
		if step := s.step(at); !isCandidate(step.View.Node(id)) || step.Node == id && hasEvent(step, startsElection) {
			return step
		}
	}
	return nil
}

// failure returns the step in which the election of the nearest heading ended.
func (s *statement) failure() *view.Step {
	return s.endOfCandidacy(s.request().from, s.election().View.Step)
}

func (s *statement) beforeFailure() *statement {
	then := *s
	then.moment = s.rewound(s.failure().View.Step - 1)
	return &then
}

// failedStarts returns the first steps of the failed elections between the previous win and the last election, newest first.
func (s *statement) failedStarts() (steps []int) {
	for at := s.election().View.Step - 1; at > 0 && !hasEvent(s.step(at), isElected); at-- {
		if id := s.step(at).Node; hasEvent(s.step(at), startsElection) && s.hasFailed(id, at) {
			steps = append(steps, at)
		}
	}
	return steps
}

func (s *statement) hasFailed(id view.NodeID, began int) bool {
	end := s.endOfCandidacy(id, began)
	return end != nil && (!leads(end.View.Node(id)) || hasEvent(end, startsElection))
}

func whyFailedChecks() checks {
	hasKinds := func(s *statement, elections, preVotes bool) bool {
		isElection := func(at int) bool { return s.hasAskedForVotes(s.step(at).Node, at) }
		return slices.ContainsFunc(s.failedStarts(), isElection) == elections && !every(s.failedStarts(), isElection) == preVotes
	}
	one := func(isElection bool) check {
		return fact(func(s *statement) bool { return len(s.failedStarts()) == 1 && hasKinds(s, isElection, !isElection) })
	}
	counts := func(elections, preVotes bool) check {
		return fact(func(s *statement) bool {
			steps := s.failedStarts()
			return len(steps) == s.int(0) && slices.Min(steps) == s.stepAt(1).View.Step && hasKinds(s, elections, preVotes)
		})
	}
	asked := func(role view.Role, ahead uint64) check {
		return fact(func(s *statement) bool {
			step := s.stepAt(1)
			n := step.View.Node(s.nodeID(0))
			began := hasEvent(step, startsElection) || s.before(step, n.ID).Role != role
			return began && n.Role == role && n.Term+ahead == s.number(2) && s.hasFailed(n.ID, step.View.Step)
		})
	}
	ended := func(how func(s *statement, end *view.Step, n *view.Node) bool) check {
		return fact(func(s *statement) bool {
			end := s.failure()
			return end.View.Step == s.int(0) && how(s, end, end.View.Node(s.request().from))
		})
	}
	restarted := func(byTick bool) check {
		return ended(func(_ *statement, end *view.Step, _ *view.Node) bool {
			return hasEvent(end, startsElection) && (end.Kind == view.KindTick) == byTick
		})
	}
	return checks{
		"an earlier election has failed": one(true), "an earlier pre-vote has failed": one(false),
		"%d earlier elections have failed since %s": counts(true, false), "%d earlier pre-votes have failed since %s": counts(false, true),
		"%d earlier elections and pre-votes have failed since %s": counts(true, true),
		failedFormat: asked(view.Candidate, 0), preFailedFormat: asked(view.PreCandidate, 1),
		"it went down in step %d":               ended(func(_ *statement, _ *view.Step, n *view.Node) bool { return !n.Up }),
		"its election timeout ended in step %d": restarted(true), "it was told to campaign again in step %d": restarted(false),
		"it became a follower in step %d, when it got a %v of term %d from %v": ended(func(s *statement, end *view.Step, n *view.Node) bool {
			m := end.Message
			return n.Role == view.Follower && m.Type == s.args[1] && m.Term == s.number(2) && m.From == s.nodeID(3)
		}),
		"  the votes of term %d were split between %s": fact(func(s *statement) bool {
			won, _ := s.lastEvent(func(e *view.Event) bool { return isElected(e) && e.Term == s.number(0) })
			v := s.beforeFailure().v
			return won == nil && every(s.nodeIDs(1), func(id view.NodeID) bool { return v.Node(id).Vote == id && v.Node(id).Term == s.number(0) })
		}),
	}.and(elsewhere("it became a follower in step %d"), wording("%s:", "%s; for example:"))
}

// lateMessage returns the message with a number, which must have been in flight when the election failed.
func (s *statement) lateMessage(id int) view.InFlight {
	all := s.beforeFailure().v.Messages
	return all[slices.IndexFunc(all, func(f view.InFlight) bool { return f.ID == id })]
}

// sentNoAnswer reports whether the voter of the row has granted nothing to the candidate on the network during the election.
func (s *statement) sentNoAnswer() bool {
	return !s.sentAnswer(s.election().View.Step, s.beforeFailure().at)
}

// diedWithAnswer reports whether the voter of the row has gone down after a receipt of the request, without answering it.
func (s *statement) diedWithAnswer() bool {
	return slices.ContainsFunc(s.receipts(s.rowNode(), s.at), func(receipt *view.Step) bool {
		for at := receipt.Step; at <= s.at; at++ {
			if !s.step(at).View.Node(s.rowNode()).Up {
				return !s.sentAnswer(receipt.Step, at)
			}
		}
		return false
	})
}

// sentAnswer reports whether the voter of the row has sent an answer to the request between two steps.
func (s *statement) sentAnswer(from, to int) bool {
	r, voter := s.request(), s.rowNode()
	isAnswer := func(m *view.Message) bool {
		return m.From == voter && m.To == r.from && m.Term == r.term && strings.HasPrefix(m.Type.String(), r.kind.String()+"Resp")
	}
	return s.anyStep(from, to, func(x *view.Step) bool {
		return hasEvent(x, func(e *view.Event) bool { return slices.ContainsFunc(sentIn(e), isAnswer) })
	})
}

func whyMissedVoteChecks() checks {
	isUncounted := func(s *statement) bool {
		return !slices.Contains(s.beforeFailure().votesInRaftsLog(s.rowNode()), s.rowNode())
	}
	return checks{
		"had not counted its own vote yet":            fact(ofKind(raftpb.MsgVote, isUncounted)),
		"had not counted its own pre-vote yet":        fact(ofKind(raftpb.MsgPreVote, isUncounted)),
		"had not received the request":                fact(func(s *statement) bool { return s.unanswered(s.rowNode()) }),
		"%s, but had not sent its answer":             fact((*statement).sentNoAnswer),
		"%s, but went down before it sent its answer": fact((*statement).diedWithAnswer),
		"#%d %v->%v %v was still in flight": fact(func(s *statement) bool {
			m := s.lateMessage(s.int(0))
			return m.From == s.nodeID(1) && m.To == s.nodeID(2) && m.Type == s.args[3]
		}),
		"%s, and %v was stalled": fact(func(s *statement) bool { return s.beforeFailure().node(1).StalledTicks > 0 }),
		"%s, and was due %d ticks later": fact(func(s *statement) bool {
			return int(s.lateMessage(s.part(0).int(0)).Due) == s.failure().Tick+s.int(1)
		}),
	}
}
