package truth

import (
	"slices"

	"raftviz/cluster/view"
)

func hasOlderLog(n, other *view.Node) bool {
	a, b := lastEntryOf(n), lastEntryOf(other)
	return a.Term < b.Term || a.Term == b.Term && a.Index < b.Index
}

// supports reports whether a node and a voter are connected, and the voter has no newer log.
func (s *statement) supports(voter, id view.NodeID) bool {
	return voter == id || arrives(s.v, id, voter) && arrives(s.v, voter, id) && !hasOlderLog(s.v.Node(id), s.v.Node(voter))
}

// isSupported reports whether a quorum supports a node, if one voter is left out.
func (s *statement) isSupported(id, without view.NodeID) bool {
	n := s.v.Node(id)
	return id != without && n.Up && isVoter(n) &&
		holdsForMajority(n.Config, func(voter view.NodeID) bool { return voter != without && s.supports(voter, id) })
}

func (s *statement) supportedWithoutLeader() []view.NodeID {
	return s.v.Where(func(n *view.Node) bool { return s.isSupported(n.ID, s.leader().ID) })
}

func whySupportChecks() checks {
	const noQuorum, split = "%v reaches no quorum for whose votes its log is new enough: %s", "the votes of term %d are split: %s"
	return checks{
		"the log of %s is new enough for each vote, and each voter is reachable": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool {
				return every(votersOf(s.v.Node(id).Config), func(voter view.NodeID) bool { return s.supports(voter, id) })
			})
		}),
		"%v reaches a quorum for whose votes its log is new enough: %s": fact(func(s *statement) bool {
			return s.isSupported(s.nodeID(0), 0) && every(s.nodeIDs(1), func(voter view.NodeID) bool { return s.supports(voter, s.nodeID(0)) })
		}),
		noQuorum: fact(func(s *statement) bool { return !s.isSupported(s.nodeID(0), 0) }),
		"its log is older than that of %s": fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool { return hasOlderLog(s.after(noQuorum).node(0), s.v.Node(id)) })
		}),
		"without it, %s reaches a quorum for whose votes its log is new enough": fact(func(s *statement) bool {
			return slices.Equal(s.nodeIDs(0), s.supportedWithoutLeader())
		}),
		"without it, no voter reaches a quorum for whose votes its log is new enough": fact(func(s *statement) bool {
			return len(s.supportedWithoutLeader()) == 0
		}),
		split: fact(func(s *statement) bool { return len(s.nodeIDs(1)) > 1 && s.leader() == nil }),
		"%d for %v": fact(func(s *statement) bool {
			votes := s.v.Where(func(n *view.Node) bool { return n.Term == s.after(split).number(0) && n.Vote == s.nodeID(1) })
			return len(votes) == s.int(0) && !holdsForMajority(s.node(1).Config, func(id view.NodeID) bool { return slices.Contains(votes, id) })
		}),
	}
}

func whyTroubleChecks() checks {
	return checks{
		"%v does not reach the target of its transfer: %s": fact(func(s *statement) bool {
			return s.node(0).Transferee != 0 && !answers(s.v, s.nodeID(0), s.node(0).Transferee)
		}),
		"%v was down when the transfer to it began in %s": fact(func(s *statement) bool {
			then := &s.stepAt(1).View
			return !isUp(then.Node(s.nodeID(0))) && then.Node(s.leader().ID).Transferee == s.nodeID(0)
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
		`its configuration stays joint until "leave-joint" is proposed and applied`: general("ConfChangeTransitionJointExplicit", func(s *statement) bool {
			return len(s.leader().Config.Outgoing) > 0 && !s.leader().Config.AutoLeave
		}),
		"%v leads and reaches a quorum, but %s": fact(func(s *statement) bool { return leads(s.node(0)) && s.majoritySaves(s.node(0)) }),
	}
}
