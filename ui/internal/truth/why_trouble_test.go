package truth

import (
	"slices"
	"strings"

	"raftviz/cluster/view"
)

func hasOlderLog(n, other *view.Node) bool {
	a, b := lastEntryOf(n), lastEntryOf(other)
	return a.Term < b.Term || a.Term == b.Term && a.Index < b.Index
}

// supports reports whether a node and a voter are connected, and the voter is not stalled and has no newer log.
func (s *statement) supports(voter, id view.NodeID) bool {
	isConnected := voter == id || arrives(s.v, id, voter) && arrives(s.v, voter, id)
	return isConnected && acknowledges(s.v, voter, voter) && !hasOlderLog(s.v.Node(id), s.v.Node(voter))
}

// isSupported reports whether a quorum supports a node, if one voter is left out.
func (s *statement) isSupported(id, without view.NodeID) bool {
	n := s.v.Node(id)
	return id != without && n.Up && n.StalledTicks == 0 && isVoter(n) &&
		holdsForMajority(n.Config, func(voter view.NodeID) bool { return voter != without && s.supports(voter, id) })
}

func (s *statement) supportedWithout(leader view.NodeID) []view.NodeID {
	return s.v.Where(func(n *view.Node) bool { return s.isSupported(n.ID, leader) })
}

func whySupportChecks() checks {
	const noQuorum = "%v cannot get enough votes now: %s"
	const wouldVote = "by the logs, %s would vote for %v, which makes a quorum; %s"
	return checks{
		"by the logs, all voters would vote for %s": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool {
				return every(votersOf(s.v.Node(id).Config), func(voter view.NodeID) bool { return s.supports(voter, id) })
			})
		}),
		wouldVote: fact(func(s *statement) bool {
			return s.isSupported(s.nodeID(1), 0) && every(s.nodeIDs(0), func(voter view.NodeID) bool { return s.supports(voter, s.nodeID(1)) })
		}),
		"%s would refuse": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool { return hasOlderLog(s.after(wouldVote).node(1), s.v.Node(id)) })
		}),
		"%s can reach a quorum without %v, and has a log that is new enough": fact(func(s *statement) bool {
			return slices.Equal(s.nodeIDs(0), s.supportedWithout(s.nodeID(1)))
		}),
		"without %v, no other voter can get enough votes now": fact(func(s *statement) bool {
			return len(s.supportedWithout(s.nodeID(0))) == 0
		}),
		noQuorum: fact(func(s *statement) bool { return !s.isSupported(s.nodeID(0), 0) }),
		"its log is older than that of %s": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool { return hasOlderLog(s.after(noQuorum).node(0), s.v.Node(id)) })
		}),
	}
}

func whyTroubleChecks() checks {
	return checks{
		"%v was down when the transfer to it began in %s": fact(func(s *statement) bool {
			then := &s.stepAt(1).View
			return !isUp(then.Node(s.nodeID(0))) && then.Node(s.leader().ID).Transferee == s.nodeID(0)
		}),
		"%v leads and reaches a quorum, but %s": fact(func(s *statement) bool { return leads(s.node(0)) && s.majoritySaves(s.node(0)) }),
	}
}

func troubleClusterChecks() checks {
	const split = "the votes of term %d are split: %s"
	return checks{
		"links lose up to %d%% of their messages, so a request or its answer can be lost": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Links.Rules, func(r view.LinkRule) bool { return r.LossPercent == s.int(0) })
		}),
		"messages take up to %d ticks, so an election timeout can end before an answer arrives": fact(func(s *statement) bool {
			hasRule := slices.ContainsFunc(s.v.Links.Rules, func(r view.LinkRule) bool { return r.MaxDelay == s.int(0) })
			return 2*s.int(0) >= s.electionTicks() && (hasRule || s.lab.Settings().Delay == s.int(0))
		}),
		"%v does not reach the target of its transfer: %s": fact(func(s *statement) bool {
			return s.node(0).Transferee != 0 && !answers(s.v, s.nodeID(0), s.node(0).Transferee)
		}),
		"%v can send to %v, but not receive from it; such a node deposes the leader with ever higher terms, unless PreVote is on": general(
			"section 9.6 of the thesis", func(s *statement) bool {
				return arrives(s.v, s.nodeID(0), s.nodeID(1)) && isCut(s.v, s.nodeID(1), s.nodeID(0)) && !s.lab.Settings().PreVote
			}),
		"a round trip from %v to %v takes at least %d ticks, and the longest election timeout is %d": fact(func(s *statement) bool {
			delay := func(from, to view.NodeID) int {
				if r := s.v.Links.Rule(view.Link{From: from, To: to}); r != nil {
					return r.MinDelay
				}
				return s.lab.Settings().Delay
			}
			return s.int(2) == delay(s.nodeID(0), s.nodeID(1))+delay(s.nodeID(1), s.nodeID(0)) && s.int(3) == 2*s.electionTicks()-1
		}),
		split: fact(func(s *statement) bool { return len(s.nodeIDs(1)) > 1 && s.leader() == nil }),
		"%d for %v": fact(func(s *statement) bool {
			votes := s.v.Where(func(n *view.Node) bool { return n.Term == s.after(split).number(0) && n.Vote == s.nodeID(1) })
			return len(votes) == s.int(0) && !holdsForMajority(s.node(1).Config, func(id view.NodeID) bool { return slices.Contains(votes, id) })
		}),
		"%v was elected in step %d without %d/%d in its log": fact(func(s *statement) bool {
			step := s.step(s.int(1))
			return step.Node == s.nodeID(0) && hasEvent(step, isElected) && step.View.Node(step.Node).Log.Term(s.number(3)) != s.number(2)
		}),
		"%v has a newer log than %v": fact(func(s *statement) bool { return hasOlderLog(s.node(1), s.node(0)) }),
	}
}

func troubleLeadChecks() checks {
	// ended checks that the node in argument 0 led up to the step in argument 1. It has not led since, or up to the
	// election that the answer is about.
	ended := func(how func(s *statement, step *view.Step, after *view.Node) bool) check {
		return fact(func(s *statement) bool {
			id, step, upTo := s.nodeID(0), s.step(s.int(1)), s.at
			if s.asked == "why election" {
				upTo = s.election().View.Step - 1
			}
			ledAgain := s.anyStep(s.int(1), upTo, func(x *view.Step) bool { return leads(x.View.Node(id)) })
			return leads(s.before(step, id)) && !ledAgain && how(s, step, step.View.Node(id))
		})
	}
	return checks{
		"leader %v went down in step %d":                ended(func(_ *statement, _ *view.Step, n *view.Node) bool { return !n.Up }),
		"leader %v was removed, and stopped in step %d": ended(func(_ *statement, _ *view.Step, n *view.Node) bool { return !n.Up && n.Removed }),
		"leader %v went down in step %d, and restarted as a follower": ended(func(s *statement, _ *view.Step, n *view.Node) bool {
			return !n.Up && s.anyStep(s.int(1), s.at, func(x *view.Step) bool { return x.View.Node(n.ID).Up })
		}),
		"%v stepped down in step %d: %s": ended(func(s *statement, step *view.Step, n *view.Node) bool {
			hasReason := hasEvent(step, func(e *view.Event) bool { return e.Kind == view.SteppedDown && e.Reason.String() == s.text(2) })
			if strings.Contains(s.text(2), "CheckQuorum") {
				return hasReason && s.rewound(s.int(1)).raftLogs("quorum is not active")
			}
			changes := hasEvent(step, func(e *view.Event) bool { return e.Kind == view.ConfigChanged && e.Node == n.ID })
			return hasReason && changes && s.lab.Settings().StepDown && s.before(step, n.ID).Term == n.Term
		}),
	}.and(elsewhere("%v stepped down in step %d"))
}
