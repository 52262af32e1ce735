package truth

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has the checks of what has decided a tick besides the timers: faults, leases, refusals and quorum checks.

// anyStepOfTick reports whether a condition holds for a node before and after a step of the tick. Both can be nil.
func (s *statement) anyStepOfTick(id view.NodeID, holds func(step *view.Step, was, now *view.Node) bool) bool {
	return s.anyStep(s.more.(tickBegin).Step+1, s.at, func(step *view.Step) bool {
		return holds(step, s.step(step.Step-1).View.Node(id), step.View.Node(id))
	})
}

func (s *statement) wentDownInTick(id view.NodeID) bool {
	return s.tickHas(id, view.Crashed) || s.tickHas(id, view.Stopped)
}

func (s *statement) endsStallInTick(id view.NodeID) bool {
	return s.v.Node(id).StalledTicks == 0 && s.inTick(func(e *view.Event, _ *view.Node) bool {
		return e.Kind == view.Ticked && e.Node == id && e.IsTickOf(view.StallTimer) && e.Count == e.Bytes
	})
}

func tickLifeChecks() checks {
	started := func(s *statement) bool { return s.node(0).Up && s.tickHas(s.nodeID(0), view.Started) }
	return checks{
		"%v has started.": fact(started),
		"The leader is down, but a heartbeat that it had sent before has still reached %s.": fact(func(s *statement) bool {
			isLate := func(m *view.Message, _ *view.Node) bool {
				return m.Type == raftpb.MsgHeartbeat && !isUp(s.v.Node(m.From))
			}
			return !slices.ContainsFunc(s.v.Nodes, leads) && s.eachNode(0, func(n *view.Node) bool { return s.tickDelivers(n.ID, isLate) })
		}),
		"%v has gone down, and has restarted from its disk.": fact(func(s *statement) bool { return started(s) && s.wentDownInTick(s.nodeID(0)) }),
		"down":                       fact(func(s *statement) bool { return s.wentDownInTick(s.id) || s.tickHas(s.id, view.Started) }),
		"The stall of %v has ended.": fact(func(s *statement) bool { return s.endsStallInTick(s.nodeID(0)) }),
		"stall ended":                fact(func(s *statement) bool { return s.endsStallInTick(s.id) }),
		"still %v":                   ofTickRow(func(s *statement, was, n *view.Node) bool { return was.Role == s.args[0] && n.Role == s.args[0] }),
		"%v has won the election for term %d.": fact(func(s *statement) bool {
			return s.inTick(func(e *view.Event, _ *view.Node) bool {
				return e.Node == s.nodeID(0) && isElected(e) && e.Term == s.number(1)
			})
		}),
		"A %v of the leader %v has ended the pre-vote of %v.": fact(func(s *statement) bool {
			return s.anyStepOfTick(s.nodeID(2), func(step *view.Step, was, now *view.Node) bool {
				m := step.Message
				isNamed := step.Kind == view.KindDeliver && m.Type == s.args[0] && m.From == s.nodeID(1) && replicates(m)
				return isNamed && isUp(was) && was.Role == view.PreCandidate && now.Role == view.Follower && now.Lead == m.From
			})
		}),
		"%v has applied %s.": fact(func(s *statement) bool {
			return s.inTick(func(e *view.Event, _ *view.Node) bool {
				entry := e.Entry()
				return e.Kind == view.ConfigChanged && e.Node == s.nodeID(0) && entry.Index == indexesIn(s.text(1)).First
			})
		}),
	}.and(tickMessageChecks())
}

func tickMessageChecks() checks {
	return checks{
		"A MsgTimeoutNow of %v has made %v campaign. %s": fact(func(s *statement) bool {
			return s.anyStepOfTick(s.nodeID(1), func(step *view.Step, was, now *view.Node) bool {
				m := step.Message
				isNamed := step.Kind == view.KindDeliver && m.Type == raftpb.MsgTimeoutNow && m.From == s.nodeID(0) && m.To == now.ID
				return isNamed && now.Term > was.Term && now.Vote == now.ID
			})
		}),
		"%v has sent a snapshot to %v.": fact(func(s *statement) bool {
			isNamed := func(m *view.Message) bool {
				return m.Type == raftpb.MsgSnap && m.From == s.nodeID(0) && m.To == s.nodeID(1)
			}
			return s.inTick(func(e *view.Event, _ *view.Node) bool { return slices.ContainsFunc(e.SentMessages(), isNamed) })
		}),
		"ignored a heartbeat of term %d": fact(func(s *statement) bool {
			return s.tickDelivers(s.id, func(m *view.Message, was *view.Node) bool {
				return isHeartbeatOf(m.From, m) && m.Term == s.number(0) && m.Term < was.Term
			})
		}),
	}
}

// ignoresInTick reports whether a voter in a matching state has ignored a candidate because of a lease.
func (s *statement) ignoresInTick(voter, candidate view.NodeID, matches func(was *view.Node) bool) bool {
	return s.anyStepOfTick(voter, func(step *view.Step, was, _ *view.Node) bool {
		return step.Node == voter && s.ignoresInLease(step) && step.Message.From == candidate && matches(was)
	})
}

// replacesInTick reports whether raft has logged that a leader ignores a change, and a condition holds for that step.
func (s *statement) replacesInTick(id view.NodeID, holds func(step *view.Step, line string) bool) bool {
	return s.anyStepOfTick(id, func(step *view.Step, _, _ *view.Node) bool {
		return step.Node == id && hasEvent(step, func(e *view.Event) bool {
			return e.Kind == view.Raft && strings.Contains(e.Reason.String(), "ignoring conf change") && holds(step, e.Reason.String())
		})
	})
}

func tickRefusalChecks() checks {
	appendsEmpty := func(step *view.Step, index uint64) bool {
		e := step.View.Node(step.Node).Log.Entry(index)
		return e != nil && e.Type == raftpb.EntryNormal && len(e.Data) == 0
	}
	return checks{
		"%s ignored the request of %v within a leader's lease.": fact(func(s *statement) bool {
			return s.eachNode(0, func(n *view.Node) bool { return s.ignoresInTick(n.ID, s.nodeID(1), isUp) })
		}),
		"ignored %v as the leader": fact(func(s *statement) bool { return s.ignoresInTick(s.id, s.nodeID(0), leads) }),
		"ignored %v: lease at %d of %d": fact(func(s *statement) bool {
			return s.ignoresInTick(s.id, s.nodeID(0), func(was *view.Node) bool {
				return !leads(was) && int(was.ElectionElapsed) == s.int(1) && s.int(2) == s.electionTicks()
			})
		}),
		"refused a change": fact(func(s *statement) bool { return s.replacesInTick(s.id, func(*view.Step, string) bool { return true }) }),
		"%v has replaced a membership change with the no-op entry %s: %s.": fact(func(s *statement) bool {
			return s.replacesInTick(s.nodeID(0), func(step *view.Step, line string) bool {
				return appendsEmpty(step, indexesIn(s.text(1)).First) && strings.Contains(line, "joint")
			})
		}),
		"%v has replaced %s with the no-op entry %s: raft still counted index %d as pending.": fact(func(s *statement) bool {
			return s.replacesInTick(s.nodeID(0), func(step *view.Step, line string) bool {
				isNamed := step.Message != nil || step.Events[0].Reason.String() == s.text(1)
				return isNamed && appendsEmpty(step, indexesIn(s.text(2)).First) && strings.Contains(line, fmt.Sprintf("unapplied conf change at index %d ", s.int(3)))
			})
		}),
	}.and(wording("a membership change"))
}

func tickQuorumChecks() checks {
	answered := func(s *statement, id view.NodeID) bool {
		return s.hasAnswered(id, s.nodeID(0), s.lastTimeout(s.nodeID(0)))
	}
	return checks{
		"%v has passed its quorum check: %s had answered in time.": fact(func(s *statement) bool {
			return s.passedCheck(s.nodeID(0)) && s.eachNode(1, func(n *view.Node) bool { return answered(s, n.ID) })
		}),
		"%v has passed its quorum check without an answer of %s: raft counts a member that it has just added as active.": general("confchange.initProgress",
			func(s *statement) bool {
				leader := s.nodeID(0)
				check := s.lastTimeout(leader)
				return s.passedCheck(leader) && every(s.nodeIDs(1), func(id view.NodeID) bool {
					added := s.lastStepUpTo(check, func(step *view.Step) bool { return progressOf(step.View.Node(leader), id) == nil })
					isSilent := s.lastAccepted(leader, check, func(m *view.Message) bool { return m.From == id && isAnswerToLeader(m) }) <= added
					return added >= s.quorumPeriod(leader, check) && isSilent
				})
			}),
	}
}

// noCampaignChecks has the reasons why raft ignores a timer. A comparison gives the reason in the tick, and a row the present one.
func noCampaignChecks() checks {
	const compares = "promotable() is false, so raft compares no timer (%s)"
	reason := func(applies func(n *view.Node) bool) check {
		return general("raft.promotable", func(s *statement) bool {
			if s.within(compares) != nil {
				return s.tickFinds(s.id, applies)
			}
			ticks, _ := s.ticksUntilTimeout(s.subject())
			return applies(s.subject()) && ticks == math.MaxInt
		})
	}
	isLearner := func(n *view.Node) bool { return slices.Contains(n.Config.Learners, n.ID) }
	return checks{
		compares: general("raft.tickElection", func(s *statement) bool {
			return s.tickFinds(s.id, func(was *view.Node) bool { return !leads(was) && !isPromotable(was) })
		}),
		"no campaign: learner":                      reason(isLearner),
		"no campaign: not in its own configuration": reason(func(n *view.Node) bool { return !isVoter(n) && !isLearner(n) }),
		"no campaign: snapshot pending":             reason(func(n *view.Node) bool { return n.Backlog.Snapshot }),
	}
}
