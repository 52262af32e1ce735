package truth

import (
	"fmt"
	"slices"

	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "why", steps: 3, speak: askWhy,
		source: []string{
			"cluster/explain/why/", "cluster/view/obstacle.go", "cluster/session/trial.go", "cluster/explain/forecast/",
			"cluster/nodefacts/", "cluster/explain/whycause/answer",
		},
		checks: unlessQuoted(obstacleChecks()).and(
			whyLeaderChecks(), whyThreatChecks(), whyProspectChecks(), whySupportChecks(), whyTroubleChecks(), forecastChecks(), trialChecks(),
			whyVoteChecks(), unlessQuoted(whyRefusalChecks()), whyElectionChecks(), whySilenceChecks(), whyUnsentChecks(), whyFailedChecks(), whyMissedVoteChecks(),
			whyNodeChecks(), whyRoleChecks(), whyReplicationChecks(), whyReasonChecks(), whyNoMessageChecks(), whyStartChecks(),
			whyEntryChecks(), whyVerdictChecks(), whyUncommittedChecks(), whyCommittedChecks(), whyApplicationChecks(),
			whyTallyChecks(), whyCommonChecks(), whyThreadChecks(), whyQueueChecks(), threadStallChecks(), whyObservedChecks(), whyGroundChecks(), whyMatchChecks(), whyWaitChecks(), whyDroppedChecks(),
			onlyOfPrograms(whyProgramChecks()), advanceChecks(), onlyOfPrograms(haltChecks()),
		),
	})
}

func askWhy(m *moment) {
	m.listen(topic{asked: "check"}, func() { say.English(why.Progress(m.lab.Kept(), m.at)) })
	if s := why.StandingOf(m.v); s.Obstacle != nil && !s.QuorumLost && m.v.RunsRaft() { // the header shows it
		m.listen(topic{asked: "check"}, func() { say.English(s.Obstacle) })
	}
	m.askForMore(topic{asked: "why leader"})
	m.askForMore(topic{asked: "why election"})
	m.askAboutRequests()
	for id := range view.NodeID(min(len(m.v.Nodes)+1, view.MaxNodes)) {
		m.askForMore(topic{asked: fmt.Sprintf("why %d", id+1), id: id + 1})
	}
	for _, n := range m.v.Nodes {
		indices := []uint64{uint64(m.at) % (n.Log.Last() + 1), n.Applied + 1, n.Commit, n.Commit + 1, n.Log.Last(), n.Log.Last() + 1}
		for _, index := range slices.Compact(slices.Sorted(slices.Values(indices))) {
			about := topic{asked: fmt.Sprintf("why %d %d", n.ID, index), id: n.ID, index: index}
			if index == n.Applied+1 || index == n.Log.Last() && index > 0 {
				m.askForMore(about)
			} else { // without replays, which take long
				m.listen(about, func() { say.English(why.EntryAt(m.lab.Kept(), m.at, m.lab.Settings(), n.ID, index)) })
			}
		}
	}
}

// askForMore judges the rows of an answer, and its further facts.
func (m *moment) askForMore(about topic) {
	output := m.outputOf(about.asked + " more")
	m.listen(about, func() { say.English(output) })
}

// outputOf returns the output of a command that only looks, which is empty if it is refused. The speakers share its replays.
func (m *moment) outputOf(question string) say.Sayer {
	return remember(m, "output of "+question, func() say.Sayer {
		output, err := m.still().Do(question)
		if err != nil {
			return &say.Lines{}
		}
		return output
	})
}

// quotations has the formats that repeat a text of an earlier step. Their checks compare it with that step.
var quotations = []string{
	"in %s: %s", "%s, since %s", "did not get the request: %s", "%s, but its answer was lost: %s", "%d messages from %v were lost: %s",
	"in step %d: %s", lostInFormat,
}

// unlessQuoted returns checks that leave a text inside a quotation to the check of the quotation.
func unlessQuoted(all checks) checks {
	for format, c := range all {
		holds := c.holds
		c.holds = func(s *statement) bool { return s.within(quotations...) != nil || holds(s) }
		all[format] = c
	}
	return all
}

// leader returns the leader that an answer speaks of: that of the highest term. If two nodes lead it, and the question is
// about one of them, it is that one.
func (s *statement) leader() (l *view.Node) {
	for _, n := range s.v.Nodes {
		if leads(n) && (l == nil || n.Term > l.Term || n.Term == l.Term && n.ID == s.id && s.asked == fmt.Sprintf("why %d", n.ID)) {
			l = n
		}
	}
	return l
}

// stepAt returns the step that argument i names: "step 34 (tick 0)".
func (s *statement) stepAt(i int) *view.Step { return s.step(s.part(i).int(0)) }

// before returns a node as it was before a step, nil if there was none.
func (s *statement) before(step *view.Step, id view.NodeID) *view.Node {
	return s.step(max(step.View.Step-1, 0)).View.Node(id)
}

// position returns the term and the index of the entry that argument i names. The term of a compacted entry is 0.
func (s *statement) position(i int) (term, index uint64) {
	if _, err := fmt.Sscanf(s.text(i), "%d/%d", &term, &index); err != nil {
		_, _ = fmt.Sscanf(s.text(i), "entry %d", &index)
		return 0, index
	}
	return term, index
}

// holdsEntry reports whether a node's log has the entry that argument i names, or has compacted its index.
func (s *statement) holdsEntry(n *view.Node, i int) bool {
	term, index := s.position(i)
	if term == 0 {
		return index <= n.Log.Compacted
	}
	return n.Log.Term(index) == term
}

// endsWith reports whether a log ends with the position in the arguments i and i+1.
func (s *statement) endsWith(log *view.Log, i int) bool {
	return log.Last() == s.number(i+1) && log.Term(log.Last()) == s.number(i)
}

func hasEvent(step *view.Step, matches func(e *view.Event) bool) bool {
	return slices.ContainsFunc(step.Events, func(e view.Event) bool { return matches(&e) })
}

// anyStep reports whether a condition holds for a step from one number to another.
func (s *statement) anyStep(from, to int, holds func(*view.Step) bool) bool {
	for step := from; step <= to; step++ {
		if holds(s.step(step)) {
			return true
		}
	}
	return false
}

// majorityOf returns the text that says how many voters a configuration needs.
func majorityOf(c *view.Config) string {
	in, out := len(c.Voters), len(c.Outgoing)
	if out > 0 {
		return say.New("%d of %d voters, and %d of %d outgoing voters", in/2+1, in, out/2+1, out).String()
	}
	return say.New("%d of %d voters", in/2+1, in).String()
}

// countsRight reports whether a text such as "2 of 3 voters and needs 2" has the numbers of the voters that are reached, and
// whether these are a quorum.
func countsRight(text *statement, c *view.Config, reaches func(view.NodeID) bool) (right, quorum bool) {
	in, out := count(c.Voters, reaches), count(c.Outgoing, reaches)
	want := []any{in, len(c.Voters), len(c.Voters)/2 + 1}
	if len(c.Outgoing) > 0 {
		want = append(want, out, len(c.Outgoing), len(c.Outgoing)/2+1)
	}
	return slices.Equal(text.args, want), in > len(c.Voters)/2 && (len(c.Outgoing) == 0 || out > len(c.Outgoing)/2)
}

func lacksAdvanceOn37(n *view.Node) bool {
	return n.Raft == view.Raft37 && !slices.Contains(n.Loop.Stages(), view.Advance)
}

func whyCommonChecks() checks {
	return checks{
		"step %d (tick %d)": fact(func(s *statement) bool { return s.int(0) <= s.at && s.step(s.int(0)).Tick == s.int(1) }),
		"in %s: %s": fact(func(s *statement) bool {
			return hasEvent(s.stepAt(0), func(e *view.Event) bool { return e.String() == s.text(1) })
		}),
		"%d of %d voters": general("quorum.MajorityConfig.VoteResult", func(s *statement) bool { return s.int(0) == s.int(1)/2+1 }),
		"%d of %d voters, and %d of %d outgoing voters": general("quorum.JointConfig.VoteResult", func(s *statement) bool {
			return s.int(0) == s.int(1)/2+1 && s.int(2) == s.int(3)/2+1
		}),
		"%d of %d voters and needs %d": general("quorum.MajorityConfig.VoteResult", func(s *statement) bool {
			return s.int(0) <= s.int(1) && s.int(2) == s.int(1)/2+1
		}),
		"%d of %d incoming voters (it needs %d) and %d of %d outgoing ones (it needs %d)": general("quorum.JointConfig.VoteResult",
			func(s *statement) bool { return s.int(2) == s.int(1)/2+1 && s.int(5) == s.int(4)/2+1 }),
		"its Ready loop is empty: it never asks raft for a Ready, so it saves, sends and applies nothing": prediction(func(s *statement) bool {
			return s.future().happened(func(e *view.Event) bool { return e.Node == s.id && e.Kind == view.Took }) == nil
		}),
		"it never calls Advance, so raft.Node gives it no further Ready": general(
			"node.run: advancec", func(s *statement) bool {
				return s.subject().LoopAsCode && !slices.Contains(s.subject().Loop.Stages(), view.Advance)
			}),
		"it never calls Advance: raft 3.5's RawNode then returns the same Ready again, and raft.Node would return no further Ready": general(
			"RawNode.HasReady; node.run", func(s *statement) bool { return !slices.Contains(s.subject().Loop.Stages(), view.Advance) }),
		"it never calls Advance: raft 3.7 then counts neither its own vote nor its own entries, and panics at the next Ready if work still waits for Advance": general(
			"RawNode.acceptReady of 3.7", func(s *statement) bool { return lacksAdvanceOn37(s.subject()) }),
		"%v does not call Advance, so raft 3.7 does not count it in its own quorum": general("RawNode.Advance of 3.7: stepsOnAdvance",
			func(s *statement) bool { return lacksAdvanceOn37(s.node(0)) }),
		"%v has this fault on purpose: %v": fact(func(s *statement) bool { return s.node(0).Broken == s.args[1] }),
		"its Ready loop has only these stages, in this order: %s": fact(func(s *statement) bool {
			return s.text(0) == say.English(say.Join(s.subject().Loop.Stages(), ", "))
		}),
	}.and(
		// The checks of the texts around these use them.
		wording("%s", "%s; %s", "  %v  %s", "%v %s", " and ", " or ", ", ", "; ", "%s, paused", "follower", "learner", "committed", "not committed",
			"entry %d, compacted", "it was dropped", " of the incoming configuration", " of the outgoing configuration",
			" with its rejection of a MsgApp", "its rejection of a MsgApp",
			" with its acknowledgement", " with the commit index", " with the entry", "its acknowledgement", "its answer", "the MsgApp",
			"the request", "the message with the commit index", "in CommittedEntries of Ready #%d", "in snapshot %d/%d of Ready #%d",
			"the next stage is %v", "this stage is next"),
		// The runs of the judge keep all their steps.
		elsewhere("no node has led in the steps that are kept", "the reason is in a step that is no longer kept",
			"%s or earlier", "quorum lost since step %d or earlier: no voter reaches a majority"),
		elsewhere("%v does not answer: its process does not run, or it is cut off", "does not answer",
			"%v is a %s of %v, which runs in another process; its election timer has counted %d ticks",
			"%v is down; it belongs to another process", "runs in another process, so its vote is not known here",
			"%v leads term %d in another process, and only that process knows which nodes have the entry",
			"%v leads term %d in another process; it is not known here which nodes it reaches",
			"%v runs in another process, so it is not known here whether it was down or cut off",
			"%v runs in another process, so its log is not known here", "%v runs in another process, which does not send its steps to this one",
			"%v runs in another process; leader %v knows that it has the entries up to index %d",
			"leader %v knows that it has the entries up to index %d; its progress is in state %s",
			"no node is known to lead", "not known, because it depends on nodes in other processes", "the voters run in other processes, and their state is not known here"),
		elsewhere("leader %v had begun to transfer its leadership", "%v rejected a MsgApp in %s, because its log lacked the entry before the new ones"),
		elsewhere("%v leads, but its voters are not known", "step %d", "step %d (%s)", "%v has %s", "asks for votes", "follows %v", "knows no leader", "no member says that it leads",
			"  %v  does not have it", "  %v  has another entry there: %s", "  %v  has it, and does not know that it is committed",
			"  %v  has it, and knows that it is committed", "  %v  its log is unknown", "%v has no entry %d, or the files do not have it any more",
			"is not known to run: there are no lines of it at this time", "it stopped by itself: %s",
			"it has not finished Ready #%d; its stages are unknown", "it is %s; the recording does not show that it is applied",
			"its election timeout had ended without a leader; the last leader was %v", "its election timeout had ended, and no member had led before",
			"its election timeout had ended: it had heard nothing from leader %v, which ran and believed that it led",
			"its log ends with %d/%d, and it knows that the entries up to %d are committed", "the program had told %v to campaign",
			"the program stopped %v", "still leads term %d, because it does not know a later one"),
	)
}
