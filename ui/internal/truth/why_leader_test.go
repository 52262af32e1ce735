package truth

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

func whyLeaderChecks() checks {
	return checks{
		"%v has led term %d since %s": fact(ledSince),
		"%v leads and reaches a quorum": fact(func(s *statement) bool {
			l := s.node(0)
			return leads(l) && hasQuorumOf(l.Config, func(id view.NodeID) bool { return answers(s.v, l.ID, id) })
		}),
		"%v leads term %d, but cannot commit: it reaches %s": prediction(func(s *statement) bool { return leadsTerm(s, 0) && s.lacksQuorum(s.node(0), 2) }),
		"%v leads term %d, but reaches %s": fact(func(s *statement) bool {
			right, quorum := s.leaderCounts(s.node(0), 2)
			return leadsTerm(s, 0) && right && !quorum
		}),
		"%v leads, but reaches %s (%s)": prediction(func(s *statement) bool { return s.lacksQuorum(s.node(0), 1) }),
		"%v is a learner now, and still leads; it does not count itself in a quorum": general("raft.switchToConfig", func(s *statement) bool {
			return leads(s.node(0)) && slices.Contains(s.node(0).Config.Learners, s.nodeID(0))
		}),
		"%v is not a member any more, and still leads; it drops all proposals": prediction(func(s *statement) bool {
			return leads(s.node(0)) && progressOf(s.node(0), s.nodeID(0)) == nil && s.refusesPut(s.nodeID(0))
		}),
		"raft 3.5 does not make such a leader step down; from raft 3.6 on, StepDownOnRemoval does": general("raft.switchToConfig in both versions",
			func(s *statement) bool { return s.leadsWithoutVote(view.Raft35) }),
		"StepDownOnRemoval is off, so raft does not make such a leader step down": general("raft.switchToConfig of 3.7",
			func(s *statement) bool { return s.leadsWithoutVote(view.Raft37) && !s.lab.Settings().StepDown }),
		"%v leads term %d too": fact(func(s *statement) bool { return leadsTerm(s, 0) && s.leader().Term == s.number(1) }),
		"%v still leads term %d, because it does not know term %d yet": fact(func(s *statement) bool {
			return leadsTerm(s, 0) && s.leader().Term == s.number(2) && s.number(1) < s.number(2)
		}),
		"%v refuses proposals while it transfers its leadership to %v": prediction(func(s *statement) bool {
			return s.node(0).Transferee == s.nodeID(1) && s.refusesPut(s.nodeID(0))
		}),
		"it is transferring its leadership to %v, and refuses proposals meanwhile, for at most %d more ticks": prediction(transferEnds),
		"CheckQuorum is on, and the next check of %v is due in %d ticks": general("raft.tickHeartbeat", func(s *statement) bool {
			l := s.node(0)
			return leads(l) && s.lab.Settings().CheckQuorum && s.int(1) == int(l.StalledTicks-l.ElectionElapsed)+s.electionTicks()
		}),
		"CheckQuorum is off, so %v does not step down for lack of a quorum": prediction(staysLeader),
		"it reaches %s": fact(func(s *statement) bool { right, quorum := s.leaderCounts(s.leader(), 0); return right && quorum }),
		"its heartbeats still reach %s, and each one resets the election timer there": general("stepFollower: MsgHeartbeat", func(s *statement) bool {
			return every(s.nodeIDs(0), s.acceptsHeartbeats)
		}),
	}.and(elsewhere("%v leads in another process"))
}

func whyThreatChecks() checks {
	return checks{
		"%v has applied its own removal, and still leads": fact(func(s *statement) bool { return leads(s.node(0)) && s.node(0).Removed }),
		"%v is being removed by %s":                       fact(namesOwnRemoval),
		"%v needs %v for a quorum, but cannot repair its log": prediction(func(s *statement) bool {
			l, n := s.node(0), s.node(1)
			isUnrepaired := func(v *view.View) bool {
				return v.Node(l.ID).Config == l.Config && v.Node(n.ID).Log.Last() == n.Log.Last()
			}
			return n.Log.Last() < l.Commit && s.is(s.commitsWhile(l.ID, isUnrepaired), false)
		}),
		"%v refuses puts: it does not call Advance, so its entries fill MaxUncommittedEntriesSize": prediction(func(s *statement) bool {
			return !s.node(0).Loop.Has(view.Advance) && s.refusesPut(s.nodeID(0))
		}),
		"%v refuses puts, because its uncommitted entries fill MaxUncommittedEntriesSize": prediction(func(s *statement) bool { return s.refusesPut(s.nodeID(0)) }),
		"%v sends %v no entries, because it still waits for the report about its snapshot": general("Progress.IsPaused", func(s *statement) bool {
			return progressOf(s.node(0), s.nodeID(1)).State == view.StateSnapshot
		}),
	}
}

// namesOwnRemoval checks that a leader has an unapplied change that removes it, or that ends a joint configuration without it.
func namesOwnRemoval(s *statement) bool {
	l := s.node(0)
	_, index := s.position(1)
	cc, _ := view.DecodeConfChange(l.Log.Entry(index))
	removes := func(c raftpb.ConfChangeSingle) bool {
		return c.Type == raftpb.ConfChangeRemoveNode && c.NodeID == uint64(l.ID)
	}
	isLeaving := !slices.Contains(l.Config.Voters, l.ID) || l.Log.NextConfChange(l.Applied+1) < index
	return leads(l) && l.Applied < index && (slices.ContainsFunc(cc.AsV2().Changes, removes) || cc.AsV2().LeaveJoint() && isLeaving)
}

// leadsWithoutVote reports whether an earlier sentence is about a leader with a version of raft that is no voter.
func (s *statement) leadsWithoutVote(version view.RaftVersion) bool {
	l := s.after("%v is a learner now, and still leads; it does not count itself in a quorum",
		"%v is not a member any more, and still leads; it drops all proposals").node(0)
	return !isVoter(l) && l.Raft == version
}

// leadsTerm reports whether the node in argument i leads the term in the next argument.
func leadsTerm(s *statement, i int) bool { return leads(s.node(i)) && s.node(i).Term == s.number(i+1) }

// ledSince checks the arguments node, term and step.
func ledSince(s *statement) bool {
	return leadsTerm(s, 0) && hasEvent(s.stepAt(2), func(e *view.Event) bool {
		return isElected(e) && e.Node == s.nodeID(0) && e.Term == s.number(1)
	})
}

// leaderCounts is countsRight for the voters that answer a leader. Argument i has the numbers.
func (s *statement) leaderCounts(l *view.Node, i int) (right, quorum bool) {
	return countsRight(s.part(i), l.Config, func(id view.NodeID) bool { return answers(s.v, l.ID, id) })
}

// lacksQuorum checks that a leader commits no new entry while it has this configuration, and no further voter answers it.
func (s *statement) lacksQuorum(l *view.Node, i int) bool {
	right, quorum := s.leaderCounts(l, i)
	unchanged := func(v *view.View) bool {
		return v.Node(l.ID).Config == l.Config && every(votersOf(l.Config), func(id view.NodeID) bool {
			return answers(s.v, l.ID, id) || !answers(v, l.ID, id)
		})
	}
	t := remember(s.moment, fmt.Sprint("lacks quorum ", l.ID), func() trial { return s.commitsWhile(l.ID, unchanged) })
	return right && !quorum && s.is(t, false)
}

func (s *statement) refusesPut(id view.NodeID) bool {
	b := s.branch()
	return !b.do("put judge 1 via %d", id) || b.lab.Step(b.view().Step).Refusal() != nil
}

func transferEnds(s *statement) bool {
	l, ended := s.leader(), false
	s.future().eachTick(l.ID, func(step *view.Step, ticks int) bool {
		ended = ticks <= s.int(1) && step.View.Node(l.ID).Transferee != l.Transferee
		return !ended && ticks <= s.int(1)
	})
	return l.Transferee == s.nodeID(0) && ended && s.refusesPut(l.ID)
}

// leadEnds returns the step of the future in which the leader in argument 0 stops leading, and its ticks until then. The step is nil if
// it leads on.
func (s *statement) leadEnds() (end *view.Step, after int) {
	l := s.node(0)
	s.future().eachTick(l.ID, func(step *view.Step, ticks int) bool {
		if n := step.View.Node(l.ID); !leads(n) || n.Term != l.Term {
			end, after = step, ticks
		}
		return end == nil
	})
	s.void = s.future().overtaken()
	return end, after
}

func staysLeader(s *statement) bool {
	end, _ := s.leadEnds()
	return !s.lab.Settings().CheckQuorum && (end == nil || end.Kind == view.KindStage || end.View.Node(s.nodeID(0)).Removed || end.View.Node(s.nodeID(0)).Term > s.node(0).Term)
}

func whyProspectChecks() checks {
	return checks{
		"no node has led yet": fact(func(s *statement) bool { e, _ := s.lastEvent(isElected); return e == nil }),
		"no node has led since %s; the last leader was %v": fact(func(s *statement) bool {
			step := s.stepAt(0)
			return leads(s.before(step, s.nodeID(1))) && !s.anyStep(step.View.Step, s.at, func(x *view.Step) bool { return len(x.Leaders()) > 0 })
		}),
		"no node leads at this step":            fact(func(s *statement) bool { return s.leader() == nil }),
		"it needs an election; try: why leader": fact(func(s *statement) bool { return s.leader() == nil }),
		"an election is running, started by %s": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool { return isCandidate(s.v.Node(id)) })
		}),
		"quorum lost since step %d: no voter reaches a majority": fact(quorumLostSince),
		"no node is up": fact(noneUp),
		"%v is connected to %s": fact(func(s *statement) bool {
			id := s.nodeID(0)
			right, quorum := countsRight(s.part(1), s.node(0).Config, func(voter view.NodeID) bool { return arrives(s.v, id, voter) && arrives(s.v, voter, id) })
			return right && !quorum
		}),
		"start the missing members; you cannot remove them, because that needs the same quorum": general("stepLeader: a change is an entry", func(s *statement) bool {
			neverStarted := func(id view.NodeID) bool { return s.v.Node(id) == nil }
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return n.Up && slices.ContainsFunc(votersOf(n.Config), neverStarted) })
		}),
		"%s is in the log of %s; a candidate that has not applied it still needs %s": general("raft.poll counts in the applied configuration",
			func(s *statement) bool {
				_, index := s.position(0)
				return every(s.nodeIDs(1), func(id view.NodeID) bool {
					n := s.v.Node(id)
					return s.holdsEntry(n, 0) && n.Applied < index && majorityOf(n.Config) == s.text(2)
				})
			}),
		"%v is nearest to its election timeout, which ends in %d ticks": fact(timesOutFirst),
	}
}

// acceptsHeartbeats reports whether a node gets the leader's heartbeats, and has no higher term.
func (s *statement) acceptsHeartbeats(id view.NodeID) bool {
	l := s.leader()
	return id != l.ID && progressOf(l, id) != nil && arrives(s.v, l.ID, id) && s.v.Node(id).Term <= l.Term
}

func isCandidate(n *view.Node) bool {
	return isUp(n) && (n.Role == view.Candidate || n.Role == view.PreCandidate)
}

func noneUp(s *statement) bool { return !slices.ContainsFunc(s.v.Nodes, isUp) }

// quorumLostSince checks that no voter has reached a majority in any step from that in argument 0 on.
func quorumLostSince(s *statement) bool {
	return s.int(0) <= s.at && !s.anyStep(s.int(0), s.at, func(x *view.Step) bool { return anyVoterReachesMajority(&x.View) })
}

// ticksToTimeout returns the ticks until the election timeout of a node ends.
func ticksToTimeout(n *view.Node) int {
	return int(n.StalledTicks + max(n.ElectionTimeout-n.ElectionElapsed, 1))
}

func timesOutFirst(s *statement) bool {
	return ticksToTimeout(s.node(0)) == s.int(1) && every(s.v.Nodes, func(n *view.Node) bool { return !n.Up || !isVoter(n) || ticksToTimeout(n) >= s.int(1) })
}

// retires reports whether a node stops in the future because it was removed.
func (s *statement) retires(id view.NodeID) bool {
	s.void = s.future().overtaken()
	return s.future().happened(func(e *view.Event) bool { return e.Node == id && e.StopCause() == view.StoppedByRemoval }) != nil
}
