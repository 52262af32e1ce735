package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/why"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "why, the cause", source: []string{"cluster/explain/whycause/"}, steps: 3, speak: askForTrouble,
		checks: troubleFaultChecks().and(troubleMessageChecks(), troubleMemberChecks(), troubleChangeChecks(), troubleTermChecks(),
			troublePastChecks(), troubleClusterChecks(), troubleLeadChecks(), troubleConditionChecks(), troubleStartChecks(), troubleHarmChecks(),
			troubleReplayChecks(), wording("%s; %s", ", ", "; "),
			wording("%s", "because   %s", "but %s", "also      %s", "next      %s", thenFormat, "try       %s")), // the speaker "why" judges these rows
	})
}

const (
	lostInFormat      = "#%d %v->%v %v was lost in step %d: %s"
	timeoutWhenFormat = "%v had raised its term after its election timeout in step %d, when %s"
)

var pastTense = strings.NewReplacer(" is down", " was down", " is cut", " was cut", " are partitioned", " were partitioned", " loses ", " was losing ")

func askForTrouble(m *moment) {
	m.listen(topic{asked: "why leader"}, func() { say.English(why.Leader(m.lab.Kept(), m.at, m.lab.Settings())) }) // without its forecast
	m.askForMore(topic{asked: "why election"})
	m.askForMore(topic{asked: "why"})
	m.askAboutRequests()
	m.ask(topic{asked: "trace change"})
	if e, _ := m.lastEvent(func(e *view.Event) bool { return e.Kind == view.Proposed }); e != nil {
		r := e.Request()
		m.ask(topic{asked: fmt.Sprintf("trace %s %d", r.Key, r.ID)})
	}
	for _, n := range m.v.Nodes {
		m.listen(topic{asked: fmt.Sprintf("why %d", n.ID)}, func() { say.English(why.Node(m.lab.Kept(), m.at, m.lab.Settings(), n.ID)) })
		m.listen(topic{asked: fmt.Sprintf("why %d %d", n.ID, n.Commit+1)}, func() {
			say.English(why.EntryAt(m.lab.Kept(), m.at, m.lab.Settings(), n.ID, n.Commit+1))
		})
	}
}

// hasQuorumOf reports whether some voters are a majority of each half of a configuration.
func hasQuorumOf(c *view.Config, counts func(view.NodeID) bool) bool {
	return 2*count(c.Voters, counts) > len(c.Voters) && (len(c.Outgoing) == 0 || 2*count(c.Outgoing, counts) > len(c.Outgoing))
}

func troubleFaultChecks() checks {
	return checks{
		"%s is committed, but leader %v has not applied it": fact(func(s *statement) bool {
			l := s.node(1)
			_, index := s.position(0)
			return leads(l) && s.holdsEntry(l, 0) && l.Applied < index && index <= l.Commit && longestStall(l) > 0
		}),
		"%v lost its files in step %d, so it must not return with its old ID": general("Raft §5.2: a vote is persistent", func(s *statement) bool {
			return !s.node(0).Up && hasEvent(s.step(s.int(1)), func(e *view.Event) bool { return e.Kind == view.Wiped && e.Node == s.nodeID(0) })
		}),
		"%v is set to crash before its next stage %v":         fact(func(s *statement) bool { return s.node(0).CrashAt == s.args[1] }),
		"the next write of %v in the stage %v is set to fail": fact(func(s *statement) bool { return s.node(0).FailDiskAt == s.args[1] }),
		"%v gets no new messages from %v: %s": fact(func(s *statement) bool {
			return !arrives(s.v, s.nodeID(1), s.nodeID(0)) || s.node(1).StalledTicks > 0
		}),
		"the answers of %v do not reach %v: %s":          fact(func(s *statement) bool { return !arrives(s.v, s.nodeID(0), s.nodeID(1)) }),
		"%v has no quorum without %s: %s":                fact(needsHinderedVoters),
		"%v has no quorum without %s":                    fact(needsNamedVoters),
		"%v still waits for a quorum, because of %s":     fact(needsNamedVoters),
		"the joint configuration of %v needs %s":         fact(namesJointMajority),
		"%v still waits for a quorum, because of %s: %s": fact(needsHinderedVoters),
		"link %v->%v loses %d%% of its messages": fact(func(s *statement) bool {
			isQuoted := s.within("in %s: %s", "lost: #%d %v->%v %v: %s", "the client gets no answer: %s") != nil
			return isQuoted || lossOf(s.v, s.nodeID(0), s.nodeID(1)) == s.int(2)
		}),
		"no leader has %d/%d in its log, and only a leader commits entries": fact(func(s *statement) bool {
			return every(s.v.Nodes, func(n *view.Node) bool { return !leads(n) || n.Log.Term(s.number(1)) != s.number(0) })
		}),
		"leader %v sends %v no entries, because it has not called ReportSnapshot (%v)": general("Progress.IsPaused", func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool {
				return e.Node == s.nodeID(0) && e.Peer == s.nodeID(1) && (e.Kind == view.SnapshotReported || e.Rule() == rule.NoReportSnapshot)
			})
			return e.Kind == view.Omitted && progressOf(s.node(0), s.nodeID(1)).State == view.StateSnapshot
		}),
		"%v ignores the snapshot of leader %v, because its ConfState %v lacks %v (%v)": prediction(func(s *statement) bool {
			b, id := s.branch(), s.nodeID(0)
			b.do("report-snapshot %d->%d failed", s.nodeID(1), id)
			b.run(s.electionTicks())
			restored := b.happened(func(e *view.Event) bool {
				return e.Kind == view.AppliedSnapshot && e.Node == id && e.Index == s.node(1).Disk.Snapshot
			})
			return restored == nil && !slices.Contains(s.nodeIDs(2), id) && s.node(1).Broken.Has(rule.SkipSnapshotConfState)
		}),
		"%v crashed in step %d, which left its log without the snapshot": fact(func(s *statement) bool {
			then, id := s.rewound(s.int(1)), s.nodeID(0)
			return then.endsInStep(id) && then.v.Node(id).Log.Compacted < then.former(id).Log.Compacted
		}),
	}
}

func troubleMessageChecks() checks {
	names := func(s *statement, m *view.Message) bool {
		return m.ID == s.int(0) && m.From == s.nodeID(1) && m.To == s.nodeID(2) && m.Type == s.args[3]
	}
	ended := func(kind view.EventKind) check {
		return fact(func(s *statement) bool {
			return hasEvent(s.step(s.int(4)), func(e *view.Event) bool { return e.Kind == kind && names(s, e.Message()) })
		})
	}
	return checks{
		"#%d %v->%v %v was dropped in step %d": ended(view.Dropped), lostInFormat: ended(view.Lost),
		"#%d %v->%v %v has not arrived: %s": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return names(s, f.Message) && !answers(s.v, f.To, f.To) })
		}),
		"#%d %v->%v %v is delayed for %d more ticks": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return names(s, f.Message) && int(f.Due) == s.v.Tick+s.int(4) })
		}),
	}
}

func troubleMemberChecks() checks { return troubleRemovalChecks().and(outdatedConfigChecks()) }

func troubleRemovalChecks() checks {
	isExplicit := func(n *view.Node) bool { return n.Up && len(n.Config.Outgoing) > 0 && !n.Config.AutoLeave }
	return checks{
		"%v was removed by %s, but has not applied its removal": fact(func(s *statement) bool {
			id := s.nodeID(0)
			removes := strings.Contains(s.text(1), "remove "+id.String()) || strings.Contains(s.text(1), "-"+id.String())
			if _, index := s.position(1); strings.Contains(s.text(1), "leave-joint") {
				removes = s.anyStep(1, s.at, func(x *view.Step) bool { return s.dropsOutgoing(x, index, id) })
			}
			return removes && s.wasCommitted(s.position(1)) && !s.node(0).Removed
		}),
		"%s; leave it down, because a removed node can disrupt the members": general("Raft §6: removed servers", func(s *statement) bool {
			n := s.part(0).node(0)
			return !n.Up && (s.leader() == nil || progressOf(s.leader(), n.ID) == nil)
		}),
		"the change was explicit, so %v stays a voter until leave-joint is applied": general("ConfChangeTransitionJointExplicit", func(s *statement) bool {
			c := s.node(0).Config
			return isExplicit(s.node(0)) && slices.Contains(c.Outgoing, s.nodeID(0)) && !slices.Contains(c.Voters, s.nodeID(0))
		}),
		"the change was explicit, so the configuration stays joint until leave-joint is applied": general("ConfChangeTransitionJointExplicit",
			func(s *statement) bool { return slices.ContainsFunc(s.v.Nodes, isExplicit) }),
	}
}

// changeEntries returns the entries that leaders have appended for the change in argument 0 since the step in argument 1.
func (s *statement) changeEntries() (all []*raftpb.Entry) {
	for at := s.int(1); at <= s.at; at++ {
		step := s.step(at)
		n := step.View.Node(step.Node)
		isProposal := at == s.int(1) || step.Kind == view.KindDeliver && step.Message.Type == raftpb.MsgProp
		if !isProposal || !leads(n) || n.Log.Last() == s.before(step, n.ID).Log.Last() {
			continue
		}
		if e := n.Log.Entry(n.Log.Last()); say.English(view.SayData(e)) == s.text(0) {
			all = append(all, e)
		}
	}
	return all
}

func troubleChangeChecks() checks {
	proposed := func(s *statement) bool {
		return hasEvent(s.step(s.int(1)), func(e *view.Event) bool { return e.Kind == view.ConfigProposed && e.Reason.String() == s.text(0) })
	}
	uncommitted := func(s *statement, v *view.View) bool {
		return every(s.changeEntries(), func(e *raftpb.Entry) bool {
			return every(v.Nodes, func(n *view.Node) bool { return min(n.Commit, n.Saved()) < e.Index || !n.Log.Holds(e) })
		})
	}
	return checks{
		`the change "%s" of step %d is not committed yet`: fact(func(s *statement) bool { return proposed(s) && uncommitted(s, s.v) }),
		`the change "%s" of step %d has failed, and raft does not repeat it; %s`: prediction(func(s *statement) bool {
			isForwarded := slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool {
				return f.Type == raftpb.MsgProp && say.English(view.SayData(&f.Entries[0])) == s.text(0)
			})
			return proposed(s) && !isForwarded && uncommitted(s, s.v) && uncommitted(s, s.future().view())
		}),
		"in step %d: %s": fact(func(s *statement) bool {
			step, named := s.step(s.int(0)), s.nodeIDs(1)
			isQuoted := func(e *view.Event) bool { return e.Reason != nil && s.text(1) == "lost: "+e.Reason.String() }
			return s.int(0) <= s.at && hasEvent(step, func(e *view.Event) bool { return slices.Contains(named, e.Node) || isQuoted(e) })
		}),
	}
}

func troubleTermChecks() checks {
	// raised checks that node 0 has started an election in the step in argument 1, and has had a higher term since.
	raised := func(how func(s *statement, step *view.Step) bool) check {
		return fact(func(s *statement) bool {
			id, step := s.nodeID(0), s.step(s.int(1))
			rose := s.anyStep(s.int(1), s.at, func(x *view.Step) bool { return x.View.Node(id).Term > s.before(step, id).Term })
			return step.Node == id && hasEvent(step, startsElection) && rose && how(s, step)
		})
	}
	timedOut := raised(func(_ *statement, step *view.Step) bool { return step.Kind == view.KindTick })
	return checks{
		"%v deposed %v in step %d: its %v #%d had term %d": fact(func(s *statement) bool {
			id, step := s.nodeID(1), s.step(s.int(2))
			m := step.Message
			isNamed := m.From == s.nodeID(0) && m.Type == s.args[3] && m.ID == s.int(4) && m.Term == s.number(5)
			return isNamed && leads(s.before(step, id)) && !leads(step.View.Node(id)) && s.before(step, id).Term < m.Term
		}),
		"%v had raised its term after its election timeout in step %d": timedOut, timeoutWhenFormat: timedOut,
		`%v had raised its term after the command "campaign" in step %d`: raised(func(s *statement, step *view.Step) bool {
			return strings.Contains(s.lab.CommandText(int(step.Command)), "campaign")
		}),
		"%v had raised its term in step %d, because %v had begun to transfer its leadership": raised(func(s *statement, step *view.Step) bool {
			return step.Message.Type == raftpb.MsgTimeoutNow && step.Message.From == s.nodeID(2)
		}),
		"%s; PreVote prevents this for a node that reaches no quorum": general("raft.becomePreCandidate", func(s *statement) bool {
			id, v := s.part(0).nodeID(0), &s.step(s.part(0).int(1)).View
			reaches := func(other view.NodeID) bool { return arrives(v, id, other) && arrives(v, other, id) }
			return !s.lab.Settings().PreVote && !hasQuorumOf(v.Node(id).Config, reaches)
		}),
	}
}

func troublePastChecks() checks {
	// then checks a fault in the step that the sentence around it names. The checks of "why" find the step of the others.
	then := func(holds func(s *statement, v *view.View) bool) check {
		return fact(func(s *statement) bool {
			for format, i := range map[string]int{timeoutWhenFormat: 1, lostInFormat: 4, "in step %d: %s": 0} {
				if around := s.within(format); around != nil {
					return holds(s, &s.step(around.int(i)).View)
				}
			}
			return s.anyStep(0, s.at, func(x *view.Step) bool { return holds(s, &x.View) })
		})
	}
	cut := then(func(s *statement, v *view.View) bool { return isCut(v, s.nodeID(0), s.nodeID(1)) })
	return checks{
		"%v and %v were partitioned": cut, "link %v->%v was cut": cut,
		"%v was down":    then(func(s *statement, v *view.View) bool { return !isUp(v.Node(s.nodeID(0))) }),
		"%v was stalled": then(func(s *statement, v *view.View) bool { return v.Node(s.nodeID(0)).StalledTicks > 0 }),
		"link %v->%v was losing %d%% of its messages": then(func(s *statement, v *view.View) bool {
			return lossOf(v, s.nodeID(0), s.nodeID(1)) == s.int(2)
		}),
		"%v was not in the configuration of %v": then(func(s *statement, v *view.View) bool {
			return progressOf(v.Node(s.nodeID(1)), s.nodeID(0)) == nil
		}),
	}
}

// needsHinderedVoters reports whether a statement names a fault for each of its voters, and the other voters are no quorum.
func needsHinderedVoters(s *statement) bool {
	hasFault := func(id view.NodeID) bool { return slices.Contains(s.nodeIDs(2), id) || !sends(s.node(0)) }
	isOther := func(id view.NodeID) bool { return !slices.Contains(s.nodeIDs(1), id) }
	c := s.node(0).Config
	isNeededIn := func(half []view.NodeID, id view.NodeID) bool {
		return slices.Contains(half, id) && count(half, isOther) <= len(half)/2
	}
	isNeeded := func(id view.NodeID) bool { return isNeededIn(c.Voters, id) || isNeededIn(c.Outgoing, id) }
	return every(s.nodeIDs(1), hasFault) && every(s.nodeIDs(1), isNeeded) && !hasQuorumOf(c, isOther)
}

// needsNamedVoters is needsHinderedVoters for a sentence whose faults have their own lines in the answer.
func needsNamedVoters(s *statement) bool {
	isOther := func(other *statement) bool { return !strings.Contains(other.String(), s.String()) }
	var others []string
	for _, other := range slices.Concat(s.earlier, s.later) {
		if isOther(other) {
			others = append(others, other.String())
		}
	}
	whole := *s
	whole.args = []any{s.args[0], s.args[1], strings.Join(others, "; ")}
	return needsHinderedVoters(&whole)
}

func namesJointMajority(s *statement) bool {
	c := s.node(0).Config
	return len(c.Outgoing) > 0 && majorityOf(c) == s.text(1)
}
