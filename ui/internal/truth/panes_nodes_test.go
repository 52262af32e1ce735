package truth

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/views/noderow"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "pane of the nodes", source: []string{"ui/internal/views/noderow/", "ui/internal/pane/nodestate/"}, steps: paneSteps,
		speak: func(m *moment) {
			m.drawPane(topic{asked: "nodes"}, m.paneFrame(1), 240, 72, noderow.Draw)
			f := m.paneFrame(m.v.Nodes[m.at%len(m.v.Nodes)].ID)
			f.Pinned = m.at%2 == 0
			m.drawPane(topic{asked: "nodes"}, f, 80+m.at%3*20, 8+m.at%20, noderow.Draw)
			if members := nodestate.MembersOf(f); members.Matter() {
				m.drawPane(topic{asked: "members"}, f, 80+m.at%3*80, 1, func(_ *frame.Frame, c grid.Canvas) { members.Draw(c) })
			}
		},
		checks: boxValueChecks().and(boxStateChecks().and(speedNoticeChecks()), boxNoticeChecks(), boxGaugeChecks(), memberRowChecks(), boxSnapshotChecks(),
			boxDiskChecks(), boxTimerChecks(), onlyOfPrograms(boxProgramChecks()), wording("log", "store ", "voters"),
			elsewhere("at", "at least %s", "down, in another process", "follows ", "it", "its process does not run",
				"knows no leader", "not a member any more", "no answer", "watched")),
	})
}

// inBox checks a text in the box of a node. The first text of each box is its term.
func inBox(holds func(s *statement, n *view.Node) bool) func(*statement) bool {
	return func(s *statement) bool { return holds(s, s.v.Nodes[s.countEarlier("term %d")-1]) }
}

// boxText returns all that the box of a node shows.
func (s *statement) boxText(n *view.Node) string {
	i := slices.IndexFunc(s.pane().f.HitAreas, func(a frame.HitArea) bool { return a.Item.Node == n.ID })
	return s.pane().words(s.pane().f.HitAreas[i].Rect)
}

// boxValue checks the value that follows a label in a box, outside the rows of the disk.
func boxValue(pattern string, value func(n *view.Node) any) check {
	compiled := regexp.MustCompile(pattern)
	return fact(inBox(func(s *statement, n *view.Node) bool {
		return labelShows(diskRows.ReplaceAllString(s.boxText(n), "│"), compiled, value(n))
	}))
}

func idOrDash(id view.NodeID) any {
	if id == 0 {
		return "–"
	}
	return id
}

func boxValueChecks() checks {
	anyMember := func(holds func(view.Progress) bool) check {
		return fact(inBox(func(_ *statement, n *view.Node) bool { return slices.ContainsFunc(n.Progress, holds) }))
	}
	matching := func(s *statement, n *view.Node, index uint64) bool {
		return index == n.Log.Last() && s.int(0) == count(n.Progress, func(p view.Progress) bool { return p.Match == index })
	}
	someMatch := fact(inBox(func(s *statement, n *view.Node) bool {
		return s.int(1) == len(n.Progress) && matching(s, n, s.number(2))
	}))
	commitInMemory := boxValue(`[│┃] ?commit (\d+)`, func(n *view.Node) any { return n.Commit })
	commitOnDisk := diskValue(`commit (\d+)`, func(n *view.Node) any { return n.Remains(false).Commit })
	return checks{
		"%d of %d match index %d": someMatch, "%d of %d match %d": someMatch,

		"term %d":        fact(func(s *statement) bool { return s.v.Nodes[s.countEarlier("term %d")].Term == s.number(0) }),
		"commit":         fact(func(s *statement) bool { return commitInMemory.holds(s) && commitOnDisk.holds(s) }),
		"applied":        boxValue(`applied (\d+) `, func(n *view.Node) any { return n.Applied }),
		"applied up to ": boxValue(`applied up to (\d+) `, func(n *view.Node) any { return n.Applied }),
		"vote":           boxValue(`[│┃ ]vote (n\d|–)`, func(n *view.Node) any { return idOrDash(n.Vote) }),
		"leader":         boxValue(`vote \S+ leader (\S+) `, func(n *view.Node) any { return idOrDash(n.Lead) }),
		"  learner ":     boxValue(`voters [^│┃]*learner (n\d(?: n\d)*) `, func(n *view.Node) any { return spacedIDs(n.Config.Learners) }),
		"  joint":        fact(inBox(func(_ *statement, n *view.Node) bool { return len(n.Config.Outgoing) > 0 })),
		" inflight ":     anyMember(func(p view.Progress) bool { return p.Inflight > 0 }),
		" snapshot ":     anyMember(func(p view.Progress) bool { return p.State == view.StateSnapshot }),
		"empty": fact(inBox(func(s *statement, n *view.Node) bool {
			text := s.boxText(n)
			return (n.Log.Last() == 0 || !strings.Contains(text, "log empty")) && (n.KV.Len() == 0 || !strings.Contains(text, "kv empty"))
		})),
		"and %d more": fact(inBox(func(s *statement, n *view.Node) bool {
			return strings.Count(s.boxText(n), " = ")+s.int(0) == n.KV.Len()
		})),
	}
}

func boxStateChecks() checks {
	stalled := fact(inBox(func(s *statement, n *view.Node) bool {
		return s.stallOf(n.ID, view.RaftLane) == s.int(0)
	}))
	storeIsGone := fact(inBox(func(_ *statement, n *view.Node) bool { return !n.Up && n.KV.Len() == 0 }))
	return checks{
		"pinned":                    fact(inBox(func(s *statement, n *view.Node) bool { return s.pane().f.Pinned && s.pane().f.Selected == n.ID })),
		"stalled for %d more ticks": stalled, "stalled: %d": stalled,
		"was in memory": storeIsGone, "down": storeIsGone,
		"removed from the cluster": fact(inBox(func(s *statement, n *view.Node) bool { return s.hasAppliedRemoval(n.ID) })),
		"down; %s restarts it":     restartsByKey,
		"down; select it, then %s": restartsByKey,
		"starting; %s runs the next step": prediction(inBox(func(s *statement, n *view.Node) bool {
			b := s.afterStartKeys()
			s.void = b.overtaken()
			return !n.Up && b.view().Node(n.ID).Stage != n.Stage
		})),
		"○ a Ready waits": prediction(inBox(func(s *statement, n *view.Node) bool {
			b := s.untouchedRun()
			s.void = b.overtaken()
			return b.happened(func(e *view.Event) bool { return e.Kind == view.Took && e.Node == n.ID }) != nil
		})),
	}
}

// afterStartKeys returns a branch on which each node that is down was restarted, and each one that starts has run a stage.
func (m *moment) afterStartKeys() *branch {
	return remember(m, "start keys", func() *branch {
		b := m.branch()
		for _, n := range m.v.Nodes {
			if !n.Up && !b.do("restart %d", n.ID) {
				b.do("stage %d", n.ID)
			}
		}
		return b
	})
}

func boxNoticeChecks() checks {
	crashes := prediction(inBox(func(s *statement, n *view.Node) bool {
		return s.isPlanned(view.Armed, n) && !s.untouchedRun().runsStageWhileUp(n.ID, s.args[0].(view.Stage))
	}))
	diskFails := fact(inBox(func(s *statement, n *view.Node) bool { return s.isPlanned(view.DiskArmed, n) }))
	servesNobody := prediction(inBox(func(s *statement, n *view.Node) bool {
		b := s.branch()
		b.do("get x via %d", n.ID)
		return b.happened(func(e *view.Event) bool { return e.Kind == view.Got }) == nil
	}))
	transfers := fact(inBox(func(s *statement, n *view.Node) bool { return leads(n) && n.Transferee == s.nodeID(0) }))
	return checks{
		"✗ will crash before %s": crashes, "✗ crash at %s": crashes,
		"✗ its disk will fail in %s": diskFails, "✗ disk fails in %s": diskFails, "✗ disk: %s": diskFails,
		"✗ does not serve clients": servesNobody, "✗ does not serve": servesNobody,
		"→ transferring leadership to %s": transfers, "→ transfer to %s": transfers,
		"✗ fault: %s": fact(inBox(func(s *statement, n *view.Node) bool {
			return slices.Equal(s.args[0].(rule.Set).Rules(), s.rulesBrokenBy(n.ID))
		})),
		"✗ %d faults":    fact(inBox(func(s *statement, n *view.Node) bool { return len(s.rulesBrokenBy(n.ID)) == s.int(0) })),
		"Ready loop: %s": fact(inBox(func(s *statement, n *view.Node) bool { return s.loopSetFor(n.ID) == s.text(0) })),
		"own Ready loop": fact(inBox(func(s *statement, n *view.Node) bool { return s.loopSetFor(n.ID) != "default" })),
	}.and(laneBoxChecks())
}

// isPlanned reports whether the newest plan of a kind for a node is for the stage in argument 0.
func (s *statement) isPlanned(kind view.EventKind, n *view.Node) bool {
	e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == kind && e.Node == n.ID })
	return e.Stage() == s.args[0]
}

// runsStageWhileUp reports whether a node runs a stage on the branch before it crashes.
func (b *branch) runsStageWhileUp(id view.NodeID, stage view.Stage) bool {
	for i := b.from + 1; i < b.lab.Len(); i++ {
		switch step := b.lab.Step(i); {
		case step.Node != id:
		case step.Events[0].Kind == view.Crashed:
			return false
		case step.Kind == view.KindStage && step.Stage == stage:
			return true
		}
	}
	return false
}

func (m *moment) rulesBrokenBy(id view.NodeID) []rule.Rule {
	return slices.DeleteFunc(rule.Every.Rules(), func(r rule.Rule) bool {
		e, _ := m.lastEvent(func(e *view.Event) bool {
			return (e.Kind == view.RuleBroken || e.Kind == view.RuleObeyed) && e.Rule() == r && (e.Node == 0 || e.Node == id)
		})
		return e == nil || e.Kind == view.RuleObeyed
	})
}

func (m *moment) loopSetFor(id view.NodeID) string {
	e, _ := m.lastEvent(func(e *view.Event) bool { return e.Kind == view.LoopChanged && (e.Node == 0 || e.Node == id) })
	return e.Reason.String()
}

func boxGaugeChecks() checks {
	lacks := func(s *statement, n *view.Node, missing int) bool {
		entry := s.after("votes", "entry %s")
		isOpen := entry.format == "votes" || indexesIn(entry.text(0)).First > n.Commit
		halves := strings.Split(squaresOf(n.Config, s.agreeingInGauge(n)), "→")
		isOfAHalf := slices.ContainsFunc(halves, func(squares string) bool { return strings.Count(squares, "□") == missing })
		return isOfAHalf && isOpen && !isMajorityOf(n.Config, s.agreeingInGauge(n)) && s.hasTrueSquares(n)
	}
	needs := fact(inBox(func(s *statement, n *view.Node) bool { return lacks(s, n, s.int(0)) }))
	return checks{
		"votes":     fact(inBox(func(_ *statement, n *view.Node) bool { return n.Up && n.Role != view.Follower })),
		"pre-votes": fact(inBox(func(_ *statement, n *view.Node) bool { return n.Up && n.Role == view.PreCandidate })),
		"acks":      fact(inBox(func(_ *statement, n *view.Node) bool { return leads(n) })),
		"entry %s": fact(inBox(func(s *statement, n *view.Node) bool {
			index := indexesIn(s.text(0)).First
			return n.Log.Term(index) == n.Term && s.text(0) == fmt.Sprint(n.Term, "/", index)
		})),
		"old voters": elsewhere("old voters")["old voters"], "new voters": elsewhere("new voters")["new voters"], // the ring has them
		"needs %d": needs, "needs %d more": needs, "needs %d more answers": needs,
		"needs 1 more answer": fact(inBox(func(s *statement, n *view.Node) bool { return lacks(s, n, 1) })),
		"quorum": fact(inBox(func(s *statement, n *view.Node) bool {
			return isMajorityOf(n.Config, s.agreeingInGauge(n)) && s.hasTrueSquares(n)
		})),
		"old %s, new %s": fact(inBox(func(s *statement, n *view.Node) bool { return n.Config.Joint() && s.hasTrueSquares(n) })),
	}
}

// gaugeSquares matches the squares of a gauge. Those of a joint configuration are two groups.
const gaugeSquares = `(?:old )?([■□]+)(?:(?:[^■□,\n]*, new |→)([■□]+))?`

var gaugeRow = regexp.MustCompile(`(?:votes|acks|entry \d+/\d+) +` + gaugeSquares)

// joinSquares returns the groups of gaugeSquares as squaresOf does.
func joinSquares(groups []string) string { return strings.TrimSuffix(groups[0]+"→"+groups[1], "→") }

func (s *statement) hasTrueSquares(n *view.Node) bool {
	return every(gaugeRow.FindAllStringSubmatch(s.boxText(n), -1), func(row []string) bool {
		return joinSquares(row[1:]) == squaresOf(n.Config, s.agreeingInGauge(n))
	})
}

// agreeingInGauge returns the nodes that have acknowledged the entry of a gauge, or whose votes raft has counted.
func (s *statement) agreeingInGauge(n *view.Node) []view.NodeID {
	if subject := s.after("votes", "entry %s"); subject.format != "votes" {
		return matchingUpTo(n, votersOf(n.Config), indexesIn(subject.text(0)).First)
	}
	return s.votesInRaftsLog(n.ID)
}

// raftVoteLine matches the line that raft.poll logs for each answer, also for the node's own vote.
var raftVoteLine = regexp.MustCompile(`^\d received Msg(?:Pre)?VoteResp (rejection )?from (\d) at term`)

// votesInRaftsLog returns the nodes whose first answer since a node last became a candidate or a pre-candidate was a vote.
func (m *moment) votesInRaftsLog(id view.NodeID) (granted []view.NodeID) {
	m.lastEvent(func(e *view.Event) bool {
		if e.Kind != view.Raft || e.Node != id {
			return false
		}
		if match := raftVoteLine.FindStringSubmatch(e.Reason.String()); match != nil {
			voter := view.NodeID(match[2][0] - '0')
			granted = slices.DeleteFunc(granted, func(id view.NodeID) bool { return id == voter })
			if match[1] == "" {
				granted = append(granted, voter)
			}
		}
		return strings.Contains(e.Reason.String(), "candidate at term")
	})
	return granted
}

var restartsByKey = prediction(inBox(func(s *statement, n *view.Node) bool {
	b := s.afterStartKeys()
	s.void = b.overtaken()
	return !n.Up && b.view().Node(n.ID).Up
}))
