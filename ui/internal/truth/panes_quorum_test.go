package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// This file has the checks of the progress pane's texts about the quorum, and those of the configuration pane.

// halfOfLeader returns the first or the second set of voters of the selected leader. The old voters come first.
func (s *statement) halfOfLeader(i int) []view.NodeID {
	if c := s.subject().Config; i == 0 && len(c.Outgoing) > 0 {
		return c.Outgoing
	}
	return s.subject().Config.Voters
}

// highestMatchOf returns the highest index that a majority of some voters has acknowledged.
func highestMatchOf(leader *view.Node, voters []view.NodeID) uint64 {
	index := leader.Log.Last()
	for 2*len(matchingUpTo(leader, voters, index)) <= len(voters) {
		index--
	}
	return index
}

// firstOwnUncommitted returns the index of the first entry of a leader's term after its commit index.
func firstOwnUncommitted(leader *view.Node) uint64 {
	index := leader.Commit + 1
	for index <= leader.Log.Last() && leader.Log.Term(index) != leader.Term {
		index++
	}
	return index
}

var listedMatches = regexp.MustCompile(`((?:n\d )+)at (\d+)`)

func progressQuorumChecks() checks {
	const hasIndex, halfHasIndex, acknowledgedBy = "has index ", "a majority has index ", "acknowledged by "
	namesHighestMatch := fact(func(s *statement) bool {
		return s.pane().has("%s%d (", s, highestMatchOf(s.subject(), s.halfOfLeader(s.countEarlier(halfHasIndex))))
	})
	matchesAreRight := fact(func(s *statement) bool {
		return every(listedMatches.FindAllStringSubmatch(s.pane().all(), -1), func(match []string) bool {
			return every(strings.Fields(match[1]), func(name string) bool {
				return fmt.Sprint(progressOf(s.subject(), view.NodeID(name[1]-'0')).Match) == match[2]
			})
		})
	})
	// split returns the voters of a half that have acknowledged the next entry, and the others.
	split := func(s *statement, half int) (has, lacks []view.NodeID) {
		voters := s.halfOfLeader(half)
		has = matchingUpTo(s.subject(), voters, firstOwnUncommitted(s.subject()))
		return has, slices.DeleteFunc(slices.Clone(voters), func(id view.NodeID) bool { return slices.Contains(has, id) })
	}
	return checks{
		hasIndex: namesHighestMatch, halfHasIndex: namesHighestMatch,
		" at %d": matchesAreRight, " at %d,": matchesAreRight,
		"  both: index ": fact(func(s *statement) bool {
			return s.pane().has("both: index %d ", min(highestMatchOf(s.subject(), s.halfOfLeader(0)), highestMatchOf(s.subject(), s.halfOfLeader(1))))
		}),
		"all entries, up to %v": fact(func(s *statement) bool {
			return s.subject().Log.Last() == s.number(1) && s.wasCommitted(s.number(0), s.number(1))
		}),
		" from an earlier term: the leader commits it only together with %v (§5.4.2, figure 8)": general("raftLog.maybeCommit", func(s *statement) bool {
			n := s.subject()
			return s.number(0) == n.Term && s.number(1) == firstOwnUncommitted(n) && s.pane().has("held back %d/%d", n.Log.Term(n.Commit+1), n.Commit+1)
		}),
		acknowledgedBy: fact(func(s *statement) bool {
			has, _ := split(s, s.countEarlier(acknowledgedBy))
			return s.pane().has("acknowledged by %s,", spacedIDs(has))
		}),
		", needs %d more of ": fact(func(s *statement) bool {
			has, lacks := split(s, s.countEarlier(acknowledgedBy)-1)
			return len(has)+s.int(0) == (len(has)+len(lacks))/2+1 && s.pane().has("%s%s", s, spacedIDs(lacks))
		}),
		", a majority": fact(func(s *statement) bool {
			has, lacks := split(s, s.countEarlier(acknowledgedBy)-1)
			return len(has) > len(lacks)
		}),
		"; raft commits it the next time it counts acknowledgements": general("raft.maybeCommit", func(s *statement) bool {
			n := s.subject()
			return isMajorityOf(n.Config, matchingUpTo(n, votersOf(n.Config), firstOwnUncommitted(n)))
		}),
		"; it is committed, but %v does not know it": fact(func(s *statement) bool {
			return s.wasCommitted(s.node(0).Term, firstOwnUncommitted(s.node(0)))
		}),
		"; it is lost: %s": general("the paper, §5.4.3", func(s *statement) bool {
			return s.part(0).supersedes(s.subject().Term, firstOwnUncommitted(s.subject()))
		}),
	}
}

// configRowsWith checks each node that is named in a row of the configuration pane with some words.
func configRowsWith(words string, holds func(s *statement, n *view.Node, row string) bool) func(*statement) bool {
	return func(s *statement) bool {
		return s.pane().eachArea(frame.Configuration, func(_ frame.Item, row string) bool {
			return !strings.Contains(row, words) || every(s.nodesOfConfigRow(row), func(n *view.Node) bool { return holds(s, n, row) })
		})
	}
}

// nodesOfConfigRow returns the nodes that a row of the configuration pane is about.
func (s *statement) nodesOfConfigRow(row string) (nodes []*view.Node) {
	names, _, _ := strings.Cut(row, ":")
	if strings.Contains(names, "on all nodes") {
		return s.v.Nodes
	}
	for _, name := range regexp.MustCompile(`n\d`).FindAllString(names, -1) {
		nodes = append(nodes, s.v.Node(view.NodeID(name[1]-'0')))
	}
	return nodes
}

// listsMembers checks the nodes that follow a label in the configuration pane.
func listsMembers(label string, members func(c *view.Config) []view.NodeID) check {
	pattern := regexp.MustCompile(`(?:[:,]|differs) +` + label + ` (n\d(?: n\d)*)`)
	return fact(configRowsWith(label, func(_ *statement, n *view.Node, row string) bool {
		return n.Up && labelShows(row, pattern, spacedIDs(members(n.Config)))
	}))
}

func configPaneChecks() checks {
	return checks{
		"voters":          listsMembers("voters", func(c *view.Config) []view.NodeID { return c.Voters }),
		"new voters":      listsMembers("new voters", func(c *view.Config) []view.NodeID { return c.Voters }),
		"old voters":      listsMembers("old voters", func(c *view.Config) []view.NodeID { return c.Outgoing }),
		"learners":        listsMembers("learners", func(c *view.Config) []view.NodeID { return c.Learners }),
		"future learners": listsMembers("future learners", func(c *view.Config) []view.NodeID { return c.LearnersNext }),
		"  joint":         fact(configRowsWith("joint", func(_ *statement, n *view.Node, _ string) bool { return len(n.Config.Outgoing) > 0 })),
		"✗ differs  ": fact(configRowsWith("differs", func(s *statement, n *view.Node, _ string) bool {
			return fmt.Sprint(*n.Config) != fmt.Sprint(*newestLeader(s.v).Config)
		})),
		"removed from the cluster": fact(configRowsWith("removed", func(s *statement, n *view.Node, _ string) bool { return s.hasAppliedRemoval(n.ID) })),
		"no voters: it has applied no configuration yet": fact(configRowsWith("no voters", func(_ *statement, n *view.Node, _ string) bool {
			return n.Up && len(votersOf(n.Config)) == 0
		})),
		"starting: it has applied no configuration yet": fact(configRowsWith("starting:", func(_ *statement, n *view.Node, _ string) bool {
			return !n.Up && n.Stage != view.NoStage
		})),
		"down: its files have no committed configuration": fact(configRowsWith("down: its", func(_ *statement, n *view.Node, _ string) bool {
			return !n.Up && n.Disk.Commit == 0 && n.Disk.Snapshot == 0
		})),
		"down: it applies its configuration again after a restart": general("raft.newRaft restores the ConfState of the snapshot, and the committed entries follow",
			configRowsWith("down: it applies", func(_ *statement, n *view.Node, _ string) bool {
				return !n.Up && n.Stage == view.NoStage && n.Disk.Commit+n.Disk.Snapshot > 0
			})),
	}.and(jointChecks(), pendingChangeChecks(), refusedChangeChecks())
}

func jointChecks() checks {
	return checks{
		`, until it applies a "leave-joint"`: general("confchange.Changer.LeaveJoint", configRowsWith("until it", func(_ *statement, n *view.Node, _ string) bool {
			return !n.Config.AutoLeave
		})),
		", auto-leave: raft itself proposes to leave it": prediction(configRowsWith("raft itself", func(s *statement, n *view.Node, _ string) bool {
			return n.Config.AutoLeave && (n != newestLeader(s.v) || !s.restsInJoint(n))
		})),
		`, auto-leave, but leader %v has missed it; "leave-joint" leaves it`: prediction(func(s *statement) bool {
			n := s.node(0)
			end := s.untouchedRun().view().Node(n.ID)
			return n.Config.AutoLeave && (end.Term != n.Term || len(end.Config.Outgoing) > 0 || !end.Up)
		}),
	}
}

// restsInJoint reports whether a leader stays in its joint configuration on a branch, with nothing left to do.
func (m *moment) restsInJoint(leader *view.Node) bool {
	n := m.untouchedRun().view().Node(leader.ID)
	isIdle := n.Ready == nil && !n.ReadyWaiting && n.Applied == n.Log.Last()
	return leads(n) && n.Term == leader.Term && len(n.Config.Outgoing) > 0 && isIdle
}

// pendingRowsWith checks each change whose row has some words.
func pendingRowsWith(words string, holds func(s *statement, e *raftpb.Entry, row string) bool) func(*statement) bool {
	return func(s *statement) bool {
		return s.pane().eachArea(frame.Entry, func(item frame.Item, row string) bool {
			return !strings.Contains(row, words) || holds(s, s.v.Node(item.Node).Log.Entry(item.Number), row)
		})
	}
}

func pendingChangeChecks() checks {
	isPending := func(s *statement, e *raftpb.Entry) bool {
		hasNotApplied := func(id view.NodeID) bool { return s.v.Node(id).Applied < e.Index }
		return e.Type != raftpb.EntryNormal && slices.ContainsFunc(holdersOf(s.v, e.Term, e.Index), hasNotApplied)
	}
	return checks{
		"□ pending ": fact(pendingRowsWith("□", func(s *statement, e *raftpb.Entry, _ string) bool {
			return isPending(s, e) && !s.wasCommitted(e.Term, e.Index)
		})),
		"■ pending ": fact(pendingRowsWith("■", func(s *statement, e *raftpb.Entry, _ string) bool {
			return isPending(s, e) && s.wasCommitted(e.Term, e.Index)
		})),
		" in the logs of ": fact(pendingRowsWith("", func(s *statement, e *raftpb.Entry, row string) bool {
			hasOther := func(id view.NodeID) bool { return s.v.Node(id).Log.Entry(e.Index).String() != e.String() }
			return strings.Contains(row, "in the logs of "+spacedIDs(slices.DeleteFunc(holdersOf(s.v, e.Term, e.Index), hasOther))+",")
		})),
		", not committed": fact(pendingRowsWith("not committed", func(s *statement, e *raftpb.Entry, _ string) bool { return !s.wasCommitted(e.Term, e.Index) })),
		", committed, not applied by %s": fact(pendingRowsWith("not applied by", func(s *statement, e *raftpb.Entry, row string) bool {
			waiting := s.v.Where(func(n *view.Node) bool {
				return n.Up && n.Applied < e.Index && n.Log.Entry(e.Index).String() == e.String()
			})
			_, named, _ := strings.Cut(row, "not applied by ")
			named, _, hasAppliers := strings.Cut(named, ",")
			isApplied := slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return s.hasAppliedChange(n, e) })
			return s.wasCommitted(e.Term, e.Index) && strings.TrimSpace(named) == spacedIDs(waiting) && hasAppliers == isApplied
		})),
		", but by %s": fact(pendingRowsWith("but by", func(s *statement, e *raftpb.Entry, row string) bool {
			applied := s.v.Where(func(n *view.Node) bool { return s.hasAppliedChange(n, e) })
			return strings.HasSuffix(row, "but by "+spacedIDs(applied)+" ")
		})),
		", lost: %s": general("the paper, §5.4.3", pendingRowsWith("lost:", func(s *statement, e *raftpb.Entry, row string) bool {
			return !strings.Contains(row, s.String()) || s.part(0).supersedes(e.Term, e.Index)
		})),
	}
}

// hasAppliedChange reports whether a node has applied a committed change, as an entry or in a snapshot.
func (m *moment) hasAppliedChange(n *view.Node, change *raftpb.Entry) bool {
	rejected, _ := m.lastEvent(func(e *view.Event) bool { return e.Kind == view.ConfigRejected && e.Index == change.Index })
	hasIt := n.Log.Compacted >= change.Index || n.Log.Term(change.Index) == change.Term
	return n.Applied >= change.Index && hasIt && rejected == nil
}

func refusedChangeChecks() checks {
	const by = " by %v at step %d: %s"
	stepHas := func(s *statement, holds func(e view.Event) bool) bool {
		if s.format != by {
			s = s.later[slices.IndexFunc(s.later, func(other *statement) bool { return other.format == by })]
		}
		return slices.ContainsFunc(s.step(s.int(1)).Events, func(e view.Event) bool { return e.Node == s.nodeID(0) && holds(e) })
	}
	isRefusal := func(e view.Event) bool { return e.Kind == view.Refused || e.Kind == view.ConfigRejected }
	isRefused := fact(func(s *statement) bool { return stepHas(s, isRefusal) })
	return checks{
		"✗ refused ": isRefused,
		by: fact(func(s *statement) bool {
			return stepHas(s, func(e view.Event) bool { return isRefusal(e) && e.Reason.String() == s.text(2) })
		}),
	}
}
