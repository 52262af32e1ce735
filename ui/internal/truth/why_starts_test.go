package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// This file judges the causes in the start of a node or of a term, and in a broken node.

// hasEventIn reports whether the node in argument 0 has an event of a kind in the step in argument i.
func (s *statement) hasEventIn(i int, kind view.EventKind) bool {
	return s.rewound(s.int(i)).inStep(kind, s.nodeID(0)) != nil
}

// commandIn returns the command that has made the step in argument i.
func (s *statement) commandIn(i int) string { return s.lab.CommandText(int(s.step(s.int(i)).Command)) }

// sinceStepIn reports whether the node in argument 0 has met a condition since the step in argument i.
func (s *statement) sinceStepIn(i int, holds func(*view.Node) bool) bool {
	return s.anyStep(s.int(i), s.at, func(x *view.Step) bool { return holds(x.View.Node(s.nodeID(0))) })
}

// knowNoMembers returns the check that the nodes in argument 0 have no configuration for a reason, and cannot campaign.
func knowNoMembers(reason func(*view.Node) bool) check {
	return prediction(func(s *statement) bool {
		return every(s.nodeIDs(0), func(id view.NodeID) bool {
			n, b := s.v.Node(id), s.branch()
			b.do("campaign %d", id)
			return len(votersOf(n.Config)) == 0 && reason(n) && b.happened(startsElection) == nil
		})
	})
}

func hasOnlyUncommittedChanges(n *view.Node) bool {
	for index := n.Log.First(); index <= n.Log.Last(); index++ {
		if n.Log.Entry(index).Type != raftpb.EntryNormal {
			return index > n.Commit
		}
	}
	return false
}

func troubleStartChecks() checks {
	return checks{
		"%v started in step %d, and has not followed a leader since": fact(func(s *statement) bool {
			return s.hasEventIn(1, view.Started) && !s.sinceStepIn(1, func(n *view.Node) bool { return n.Lead != 0 })
		}),
		"%v lost its files in step %d, and was restarted with its old ID": fact(func(s *statement) bool {
			return s.hasEventIn(1, view.Wiped) && s.sinceStepIn(1, func(n *view.Node) bool { return n.Up || n.Starting() })
		}),
		"%v was restarted alone in step %d: it began a second history, in which it removed the other members": fact(func(s *statement) bool {
			log := s.step(s.int(1)).View.Node(s.nodeID(0)).Log
			removes := strings.HasPrefix(view.DescribeData(log.Entry(log.Last())), "remove")
			return s.hasEventIn(1, view.Started) && strings.Contains(s.commandIn(1), "alone") && removes
		}),
		"%v stopped in step %d, after it had applied its own removal; the change of step %d uses its ID again, which is unsafe": general(
			"raft's doc.go: an ID is used only once", func(s *statement) bool {
				wasRemoved := s.hasEventIn(1, view.Stopped) && s.step(s.int(1)).View.Node(s.nodeID(0)).Removed
				addsAgain := strings.Contains(s.commandIn(2), fmt.Sprintf("add %d", s.nodeID(0))) && strings.Contains(s.commandIn(2), "again")
				return wasRemoved && addsAgain && !s.sinceStepIn(1, isUp)
			}),
		"%s cannot ask for votes: no members are known, because the commit index does not cover the ConfChange entries in the log": knowNoMembers(hasOnlyUncommittedChanges),

		"%s cannot ask for votes: no members are known until a leader fills the empty log": knowNoMembers(func(n *view.Node) bool { return n.Log.Last() == 0 }),
	}
}

func troubleHarmChecks() checks {
	return checks{
		"%v has the fault %v": fact(func(s *statement) bool {
			rules := s.args[1].(rule.Set)
			return rules != 0 && s.node(0).Broken.HasAll(rules)
		}),
		"%v serves no clients: its HTTP server starts only when newKVStore has received the nil that ends the replay": prediction(func(s *statement) bool {
			return s.refusesPut(s.nodeID(0))
		}),
		"%v does not know that leader %v has committed index %d": fact(func(s *statement) bool {
			return leads(s.node(1)) && s.node(1).Commit == s.number(2) && s.node(0).Commit < s.number(2)
		}),
	}
}

// answersSuffice reports whether the leader of the wait in argument 0 lacks exactly some acknowledgements for a quorum.
func answersSuffice(s *statement, answers int) bool {
	wait := s.part(0)
	l := wait.node(0)
	has := count(l.Config.Voters, func(id view.NodeID) bool { return progressOf(l, id).Match >= wait.number(3) })
	return len(l.Config.Outgoing) == 0 && has+answers == len(l.Config.Voters)/2+1
}

func whyWaitChecks() checks {
	return checks{
		"%s; one answer is enough":  fact(func(s *statement) bool { return answersSuffice(s, 1) }),
		"%s; %d answers are enough": fact(func(s *statement) bool { return answersSuffice(s, s.int(1)) }),
		"%v has not sent %d/%d yet: %s": fact(func(s *statement) bool {
			has := func(m *view.Message) bool {
				return m.Type == raftpb.MsgApp && hasPosition(m.Entries, s.number(1), s.number(2))
			}
			return !s.anyStep(0, s.at, func(x *view.Step) bool { return slices.ContainsFunc(s.rewound(x.Step).sentInStep(s.nodeID(0)), has) })
		}),
		"a new leader appends this no-op entry, so that it can commit the entries of older terms and serve reads": general("Raft 5.4.2 and 8", func(s *statement) bool {
			entry := s.subject().Log.Entry(s.index)
			return len(entry.Data) == 0 && s.anyStep(0, s.at, func(x *view.Step) bool {
				return slices.ContainsFunc(x.Nodes, func(n *view.Node) bool { return leads(n) && n.Term == entry.Term && n.Log.Last() == s.index }) && hasEvent(x, isElected)
			})
		}),
		"no node won term %d, because its votes were split between %s": fact(func(s *statement) bool {
			won, _ := s.lastEvent(func(e *view.Event) bool { return isElected(e) && e.Term == s.number(0) })
			votedForItself := func(id view.NodeID) bool {
				return s.anyStep(0, s.at, func(x *view.Step) bool {
					n := x.View.Node(id)
					return n != nil && n.Term == s.number(0) && n.Vote == id
				})
			}
			return won == nil && len(s.nodeIDs(1)) > 1 && every(s.nodeIDs(1), votedForItself)
		}),
	}
}

// dropsOutgoing reports whether a step applies the change at an index, after which an outgoing voter is no member.
func (s *statement) dropsOutgoing(step *view.Step, index uint64, id view.NodeID) bool {
	return hasEvent(step, func(e *view.Event) bool {
		applies := e.Kind == view.ConfigChanged && e.Entry().Index == index
		return applies && slices.Contains(s.before(step, e.Node).Config.Outgoing, id) && !step.View.Node(e.Node).Config.Has(id)
	})
}
