package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/membernews"
)

// This file judges what is said about a membership change that takes effect. It reads each node's configuration from raft's
// own log, and not from the view.

// tellSwitches tells the steps before the last change, snapshot and crash up to the moment, as a tick would.
func tellSwitches(m *moment) {
	const steps = 60
	for _, matches := range []func(*view.Event) bool{
		func(e *view.Event) bool { return e.Kind == view.ConfigChanged || e.Kind == view.ConfigRejected },
		func(e *view.Event) bool { return e.Kind == view.Delivered && e.Message().Snapshot != nil },
		func(e *view.Event) bool { return e.Kind == view.Crashed },
	} {
		if e, at := m.lastEvent(matches); e != nil {
			then := m.run.moment(at)
			then.heard = m.heard
			then.listen(topic{asked: "the members in a tick"}, func() { say.English(say.Join(membernews.InSteps(m.step, 0, max(at-steps, 0), at), " ")) })
			then.close()
		}
	}
}

var switchedLine = regexp.MustCompile(`switched to configuration voters=\(([\d ]*)\)(?:&&\(([\d ]*)\))?(.*)`)

// loggedConfig returns the quorum and the rest of the last configuration that a node's raft has logged up to a step.
func (m *moment) loggedConfig(id view.NodeID, upTo int) (quorum, rest string) {
	e, _ := m.rewound(upTo).lastEvent(func(e *view.Event) bool {
		return e.Kind == view.Raft && e.Node == id && switchedLine.MatchString(e.Reason.String())
	})
	if e == nil {
		return "", ""
	}
	parts := switchedLine.FindStringSubmatch(e.Reason.String())
	half := func(voters string) string {
		ids := strings.Fields(voters)
		return fmt.Sprintf("%d of n%s", len(ids)/2+1, strings.Join(ids, " n"))
	}
	if parts[2] != "" {
		return half(parts[2]) + " and " + half(parts[1]), parts[3]
	}
	return half(parts[1]), parts[3]
}

// lastApplied returns the last step in which a node has applied the change at the position in argument i, -1 for none.
func (s *statement) lastApplied(id view.NodeID, i int) int {
	term, index := s.position(i)
	e, at := s.lastEvent(func(e *view.Event) bool {
		return e.Kind == view.ConfigChanged && e.Node == id && e.Index == index && e.Entry().Term == term
	})
	if e == nil {
		return -1
	}
	return at
}

// haveSwitched checks that each node in argument 0 got the quorum in argument 2 from the change in argument 1.
func haveSwitched(holds func(before, after string) bool) check {
	return fact(func(s *statement) bool {
		return every(s.nodeIDs(0), func(id view.NodeID) bool {
			at := s.lastApplied(id, 1)
			if at < 0 {
				return false
			}
			before, _ := s.loggedConfig(id, at-1)
			after, _ := s.loggedConfig(id, at)
			return after == s.text(2) && holds(before, after)
		})
	})
}

// raftHasLogged checks that the raft of the node in argument 0 has logged a text for a snapshot.
func raftHasLogged(text string) check {
	return fact(func(s *statement) bool {
		return s.anyStep(1, s.at, func(x *view.Step) bool {
			isLine := func(e view.Event) bool { return e.Kind == view.Raft && strings.Contains(e.Reason.String(), text) }
			return x.Node == s.nodeID(0) && x.Message != nil && x.Message.Snapshot != nil && slices.ContainsFunc(x.Events, isLine)
		})
	})
}

func narratorSwitchChecks() checks {
	return checks{
		"%s applied entry %s; the quorum is still %s.":        haveSwitched(func(before, after string) bool { return before == after }),
		"%s applied entry %s; the quorum there is joint: %s.": haveSwitched(func(_, after string) bool { return strings.Contains(after, "and") }),
		"%s applied entry %s; the quorum there is now %s.":    haveSwitched(func(before, after string) bool { return before != after && !strings.Contains(after, "and") }),
		"%v has the members of a snapshot, and counts %s.":    fact(hasMembersOfSnapshot),
		"%v has applied entry %s, which removes it.": fact(func(s *statement) bool {
			quorum, rest := s.loggedConfig(s.nodeID(0), s.lastApplied(s.nodeID(0), 1))
			return !strings.Contains(quorum, s.text(0)) && !strings.Contains(rest, s.text(0)[1:])
		}),
		"All members have switched.": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return n.Up && s.isConfigOfAllMembers(n) })
		}),
		"%v has committed %s with the old quorum: %s.": fact(hasCommittedWithOldQuorum),
		"raft itself has appended %s on %v.": fact(func(s *statement) bool {
			return s.anyStep(1, s.at, func(x *view.Step) bool { return x.Node == s.nodeID(1) && s.appendsAutoLeave(x, s.text(0)) })
		}),
		"The configuration was joint.":                                                            fact(func(s *statement) bool { return s.wasOnce((*view.Config).Joint) }),
		"%v has ignored a snapshot of the older term %d.":                                         raftHasLogged("message with lower term"),
		"%v has ignored the snapshot at index %d, because it has committed that index.":           raftHasLogged("ignored snapshot"),
		"%v has ignored the snapshot, because its ConfState %v lacks %v.":                         raftHasLogged("not in the ConfState"),
		"%v has ignored the snapshot at index %d, because it has that entry. It only commits it.": raftHasLogged("fast-forwarded commit"),
	}.and(narratorReusedIDChecks(), wording("%d of %s", "%s and %s", " ")) // the checks above read the quorums
}

func hasMembersOfSnapshot(s *statement) bool {
	return s.anyStep(1, s.at, func(x *view.Step) bool {
		if x.Node != s.nodeID(0) || x.Message == nil || x.Message.Snapshot == nil {
			return false
		}
		quorum, _ := s.loggedConfig(x.Node, x.Step)
		return quorum == s.text(1)
	})
}

// isConfigOfAllMembers reports whether each member of a node's configuration runs, and has logged the same one.
func (s *statement) isConfigOfAllMembers(n *view.Node) bool {
	quorum, rest := s.loggedConfig(n.ID, s.at)
	return every(slices.Concat(votersOf(n.Config), n.Config.Learners), func(id view.NodeID) bool {
		otherQuorum, otherRest := s.loggedConfig(id, s.at)
		return s.v.Node(id) != nil && s.v.Node(id).Up && otherQuorum == quorum && otherRest == rest
	})
}

func hasCommittedWithOldQuorum(s *statement) bool {
	return s.anyStep(1, s.at, func(x *view.Step) bool {
		l := x.View.Node(s.nodeID(0))
		if x.Node != s.nodeID(0) || !leads(l) {
			return false
		}
		for i := l.Log.ConfChangeIn(l.Applied+1, l.Commit); i != 0; i = l.Log.ConfChangeIn(i+1, l.Commit) {
			if quorum, _ := s.loggedConfig(l.ID, x.Step); nameOf(l.Log.Entry(i)) == s.text(1) && quorum == s.text(2) {
				return true
			}
		}
		return false
	})
}

// appendsAutoLeave reports whether raft has logged in a step that it leaves a joint configuration, and has appended an entry.
func (s *statement) appendsAutoLeave(x *view.Step, entry string) bool {
	n, was := x.View.Node(x.Node), s.step(x.Step-1).View.Node(x.Node)
	isLine := func(e view.Event) bool {
		return e.Kind == view.Raft && strings.Contains(e.Reason.String(), "initiating automatic transition")
	}
	return slices.ContainsFunc(x.Events, isLine) && n.Log.Last() > was.Log.Last() && nameOf(n.Log.Entry(n.Log.Last())) == entry
}

// hasAppliedOwnRemoval reports whether the node in argument 0 has applied its removal in a step that it has survived.
func hasAppliedOwnRemoval(s *statement) bool {
	id := s.nodeID(0)
	return s.anyStep(1, s.at, func(x *view.Step) bool {
		removes := func(e view.Event) bool {
			return e.Kind == view.ConfigChanged && e.Node == id && view.DescribeData(e.Entry()) == "remove "+id.String()
		}
		return slices.ContainsFunc(x.Events, removes) && x.View.Node(id).Up && !x.View.Node(id).Removed
	})
}

func narratorReusedIDChecks() checks {
	const publishEntries = "raftexample's publishEntries"
	return checks{
		"%v has applied its own removal, and runs on because the same Ready adds it again. raftexample would end here.": general(publishEntries, hasAppliedOwnRemoval),
		"%v has joined with a removed ID, which is unsafe. raftexample would end when it applies %s.": general(publishEntries, func(s *statement) bool {
			return s.node(0).Up && strings.Contains(s.text(1), "remove "+s.text(0))
		}),
		"%v keeps the snapshot that it has received, because the lab has fsynced its commit index. raftexample would lose it.": general(
			"wal.Save and wal.ValidSnapshotEntries", func(s *statement) bool {
				return s.anyStep(1, s.at, func(x *view.Step) bool {
					isCrash := slices.ContainsFunc(x.Events, func(e view.Event) bool { return e.Kind == view.Crashed && e.Node == s.nodeID(0) })
					return isCrash && s.rewound(x.Step).lastSyncIsForSnapshot(s.nodeID(0))
				})
			}),
		"%v still leads, because it has not applied entry %s, which removes it.": fact(func(s *statement) bool {
			l := s.node(0)
			term, index := s.position(1)
			change := view.DescribeData(l.Log.Entry(index))
			namesIt := change == "remove "+l.ID.String() || change == "leave-joint" && !slices.Contains(l.Config.Voters, l.ID)
			return leads(l) && l.Applied < index && l.Log.Term(index) == term && namesIt
		}),
	}
}

// lastSyncIsForSnapshot reports whether a node's last fsync of its WAL was for a Ready with a Snapshot that raft did not
// want synced, and whether its disk has that snapshot.
func (m *moment) lastSyncIsForSnapshot(id view.NodeID) bool {
	e, _ := m.lastEvent(func(e *view.Event) bool { return e.Kind == view.SavedWAL && e.Node == id && e.Synced })
	if e == nil {
		return false
	}
	rd := e.Ready()
	return rd.Snapshot != nil && !rd.MustSync && m.v.Node(id).Disk.Snapshot == rd.Snapshot.Index
}

// outdatedConfigChecks are for the causes of "why".
func outdatedConfigChecks() checks {
	// after returns the configuration of a node that has applied the committed change in argument i.
	after := func(s *statement, i int) *view.Config {
		for _, n := range s.v.Nodes {
			if at := s.lastApplied(n.ID, i); at >= 0 && s.wasCommitted(s.position(i)) && s.step(at).View.Node(n.ID).Up {
				return s.step(at).View.Node(n.ID).Config
			}
		}
		return &view.Config{}
	}
	lacks := func(s *statement, n *view.Node, i int) bool {
		_, index := s.position(i)
		return n.Up && n.Applied < index
	}
	return checks{
		"%v is a learner since %s, but has not applied it, so it still counts itself as a voter": fact(func(s *statement) bool {
			quorum, _ := s.loggedConfig(s.nodeID(0), s.at)
			return lacks(s, s.node(0), 1) && slices.Contains(after(s, 1).Learners, s.nodeID(0)) && strings.Contains(quorum, s.text(0))
		}),
		"%s is committed, but not applied on %s; only the configuration after it would give a quorum": fact(func(s *statement) bool {
			return every(s.nodeIDs(1), func(id view.NodeID) bool {
				isReached := func(other view.NodeID) bool { return other == id || answers(s.v, id, other) }
				return lacks(s, s.v.Node(id), 0) && holdsForMajority(after(s, 0), isReached) && !holdsForMajority(s.v.Node(id).Config, isReached)
			})
		}),
		"%v has a reused ID: it applied %s in step %d, and runs on only because the same Ready added it again; raftexample would have ended": general(
			"raftexample's publishEntries", func(s *statement) bool { return s.lastApplied(s.nodeID(0), 1) == s.int(2) && hasAppliedOwnRemoval(s) }),
	}
}
