package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

const (
	startedFormat    = "%v started the last election in %s, to lead term %d"
	preStartedFormat = "%v started the last pre-vote in %s, to lead term %d"
	asksFormat       = "%v asks for votes at term %d; it needs %s"
	preAsksFormat    = "%v asks whether it could win term %d (PreVote); it needs %s"
	preWonFormat     = "a quorum granted its pre-vote by %s; then it asked for votes"
)

// request is the request for votes that an answer speaks of.
type request struct {
	from view.NodeID
	term uint64
	kind raftpb.MessageType
}

// heading returns the sentence that names the candidate. Only the cause of an election comes before it.
func (s *statement) heading() *statement {
	if heading := s.after(startedFormat, preStartedFormat, asksFormat, preAsksFormat, failedFormat, preFailedFormat); heading != nil {
		return heading
	}
	return s.later[slices.IndexFunc(s.later, func(other *statement) bool { return other.format == startedFormat || other.format == preStartedFormat })]
}

// request returns the request of the nearest heading.
func (s *statement) request() request {
	heading := s.heading()
	switch heading.format {
	case asksFormat:
		return request{heading.nodeID(0), heading.number(1), raftpb.MsgVote}
	case preAsksFormat:
		return request{heading.nodeID(0), heading.number(1), raftpb.MsgPreVote}
	}
	r := request{heading.nodeID(0), heading.number(2), raftpb.MsgVote}
	if heading.stepAt(1).View.Node(r.from).Role == view.PreCandidate && (heading.format == preFailedFormat || s.beside(preWonFormat) == nil) {
		r.kind = raftpb.MsgPreVote
	}
	return r
}

func (r request) is(m *view.Message) bool {
	return m != nil && m.From == r.from && m.Term == r.term && m.Type == r.kind
}

// rowNode returns the node whose row of a list has the statement.
func (s *statement) rowNode() view.NodeID {
	return s.within("  %v  %s", "%v %s", "  %v  %s (match %d, %s): %s").nodeID(0)
}

// receipts returns the steps up to a step in which a voter has received the request.
func (s *statement) receipts(voter view.NodeID, last int) (steps []*view.Step) {
	r := s.request()
	for i := range last + 1 {
		if step := s.step(i); step.Kind == view.KindDeliver && step.Events[0].Kind == view.Delivered && step.Node == voter && r.is(step.Message) {
			steps = append(steps, step)
		}
	}
	return steps
}

// casts reports whether raft has logged that it grants a vote or a pre-vote in a step.
func casts(step *view.Step) bool {
	return hasEvent(step, func(e *view.Event) bool {
		return e.Kind == view.Raft && strings.Contains(e.Reason.String(), " cast Msg")
	})
}

func declines(step *view.Step) bool { return !casts(step) }

// sendsRefusal reports whether raft has logged that it answers a request for a vote with a refusal.
func sendsRefusal(step *view.Step) bool {
	return hasEvent(step, func(e *view.Event) bool {
		return e.Kind == view.Raft && strings.Contains(e.Reason.String(), "] rejected Msg")
	})
}

// wasLost reports whether a matching message was lost or dropped for the reason in argument i.
func (s *statement) wasLost(i int, matches func(*view.Message) bool) bool {
	e, _ := s.lastEvent(func(e *view.Event) bool {
		m := e.Message()
		return m != nil && matches(m) && (e.Kind == view.Dropped && s.text(i) == "it was dropped" || e.Kind == view.Lost && pastTense.Replace(e.Reason.String()) == s.text(i))
	})
	return e != nil
}

// refuses returns the check of a reason for which the voter of a row has refused its vote.
func refuses(holds func(s *statement, voter *view.Node) bool) check {
	return general("raft.Step: inLease, canVote and isUpToDate", func(s *statement) bool {
		step := s.step(s.within("refused its vote in step %d: %s", "refused its pre-vote in step %d: %s", "gave no answer in step %d: %s").int(0))
		return holds(s, s.before(step, s.rowNode()))
	})
}

// ofKind returns a condition that also demands a kind of request.
func ofKind(kind raftpb.MessageType, holds func(s *statement) bool) func(s *statement) bool {
	return func(s *statement) bool { return s.request().kind == kind && holds(s) }
}

// hasAskedForVotes reports whether a node has been a candidate or the leader in the election that it began in a step.
func (s *statement) hasAskedForVotes(id view.NodeID, began int) bool {
	last := s.at
	end := s.endOfCandidacy(id, began)
	if end != nil && !s.hasFailed(id, began) {
		return true
	}
	if end != nil {
		last = end.Step - 1
	}
	return s.anyStep(began, last, func(step *view.Step) bool {
		role := step.View.Node(id).Role
		return role == view.Candidate || role == view.Leader
	})
}

func whyVoteChecks() checks {
	const vote, preVote = raftpb.MsgVote, raftpb.MsgPreVote
	needs := func(role view.Role, ahead uint64) check {
		return fact(func(s *statement) bool {
			n := s.node(0)
			return n.Up && n.Role == role && n.Term+ahead == s.number(1) && majorityOf(n.Config) == s.text(2)
		})
	}
	granted := func(kind raftpb.MessageType) check {
		return fact(func(s *statement) bool {
			return s.request().kind == kind && slices.ContainsFunc(s.receipts(s.rowNode(), s.at), casts)
		})
	}
	ownVote := func(kind raftpb.MessageType, isCounted bool) check {
		return general("raft.campaign", ofKind(kind, func(s *statement) bool {
			id := s.rowNode()
			return id == s.request().from && slices.Contains(s.votesInRaftsLog(id), id) == isCounted
		}))
	}
	declined := func(isAnswered bool) func(s *statement) bool {
		return func(s *statement) bool {
			step := s.step(s.int(0))
			return slices.Contains(s.receipts(s.rowNode(), s.at), step) && declines(step) && sendsRefusal(step) == isAnswered
		}
	}
	rejected := func(s *statement) bool {
		e, _ := s.lastEvent(func(e *view.Event) bool {
			m := e.Message()
			return e.Kind == view.Delivered && m.From == s.rowNode() && m.To == s.request().from && m.Reject
		})
		return e != nil
	}
	timesOut := func(s *statement) bool { return ticksToTimeout(s.v.Node(s.request().from)) == s.int(0) }
	return checks{
		asksFormat: needs(view.Candidate, 0), preAsksFormat: needs(view.PreCandidate, 1),
		"votes for itself": ownVote(vote, true), "votes for itself, but raft 3.7 counts this vote only in Advance, after the save": ownVote(vote, false),
		"votes for itself, but raft counts this vote only when the append thread has saved it": ownVote(vote, false),
		"voted for it": granted(raftpb.MsgVote), "granted its pre-vote": granted(raftpb.MsgPreVote),
		"grants itself a pre-vote": ownVote(preVote, true), "grants itself a pre-vote, but raft counts it only in Advance": ownVote(preVote, false),
		"grants itself a pre-vote, but raft counts it only when the append thread has responded": ownVote(preVote, false),
		"refused its vote in step %d: %s": fact(ofKind(vote, declined(true))), "refused its pre-vote in step %d: %s": fact(ofKind(preVote, declined(true))),
		"gave no answer in step %d: %s": fact(declined(false)),
		"did not vote for it":           fact(ofKind(vote, rejected)), "did not grant its pre-vote": fact(ofKind(preVote, rejected)),
		"did not get the request: %s": fact(func(s *statement) bool {
			return s.wasLost(0, func(m *view.Message) bool { return s.request().is(m) && m.To == s.rowNode() }) && s.unanswered(s.rowNode())
		}),
		"%s, but its answer was lost: %s": fact(func(s *statement) bool {
			return s.wasLost(1, func(m *view.Message) bool {
				return m.From == s.rowNode() && m.To == s.request().from && m.Term == s.request().term
			})
		}),
		"has not received the request":        fact(func(s *statement) bool { return s.unanswered(s.rowNode()) }),
		"was never started":                   fact(func(s *statement) bool { return s.v.Node(s.rowNode()) == nil }),
		"is still starting":                   fact(func(s *statement) bool { n := s.v.Node(s.rowNode()); return !n.Up && n.Stage != view.NoStage }),
		"is down":                             fact(func(s *statement) bool { return !s.v.Node(s.rowNode()).Up }),
		"is down: %s":                         fact(func(s *statement) bool { return s.v.Node(s.rowNode()).FailureText().String() == s.text(0) }),
		"was removed, and has stopped":        fact(func(s *statement) bool { n := s.v.Node(s.rowNode()); return n.Removed && !n.Up }),
		"this election times out in %d ticks": fact(ofKind(vote, timesOut)),
		"this pre-vote times out in %d ticks": fact(ofKind(preVote, timesOut)),
	}
}

func whyRefusalChecks() checks {
	return checks{
		"%v leads and ignores other candidates, because CheckQuorum is on": refuses(func(s *statement, n *view.Node) bool {
			return leads(n) && s.lab.Settings().CheckQuorum
		}),
		"%v has heard from leader %v, and measures its lease with a clock at %d%%": refuses(func(s *statement, n *view.Node) bool {
			hadClock := slices.Contains(s.script(s.at), fmt.Sprintf("clock %d %d%%", n.ID, s.int(2)))
			return hadClock && n.Lead == s.nodeID(1) && int(n.ElectionElapsed) < s.electionTicks() && s.lab.Settings().CheckQuorum
		}),
		"%v has heard from leader %v, whose lease ends in %d ticks": refuses(func(s *statement, n *view.Node) bool {
			heard := s.lastAccepted(n.ID, s.at, func(m *view.Message) bool { return m.From == s.nodeID(1) && replicates(m) })
			return heard > 0 && n.Lead == s.nodeID(1) && int(n.ElectionElapsed)+s.int(2) == s.electionTicks() && s.lab.Settings().CheckQuorum
		}),
		"it is at term %d, and the request is for term %d": refuses(func(s *statement, n *view.Node) bool {
			return n.Term == s.number(0) && s.number(1) < n.Term
		}),
		"the request was ignored, because %s": refuses(func(s *statement, n *view.Node) bool { return s.request().term < n.Term }),
		"it has voted for itself in term %d":  refuses(func(s *statement, n *view.Node) bool { return n.Vote == n.ID && n.Term == s.number(0) }),
		"it has voted for %v in term %d":      refuses(func(s *statement, n *view.Node) bool { return n.Vote == s.nodeID(0) && n.Term == s.number(1) }),
		"it follows the leader %v in term %d": refuses(func(s *statement, n *view.Node) bool { return n.Lead == s.nodeID(0) && n.Term == s.number(1) }),
		"its log ends at %d/%d, and that of %v only at %d/%d": refuses(func(s *statement, n *view.Node) bool {
			return s.endsWith(n.Log, 0) && (s.number(0) > s.number(3) || s.number(0) == s.number(3) && s.number(1) > s.number(4))
		}),

		"%v does not know the members yet, so it cannot ask for votes": prediction(func(s *statement) bool {
			return len(s.node(0).Config.Voters) == 0 && cannotAsk(s)
		}),
		"%v is not a voter in the configuration that it has applied, so it cannot ask for votes": prediction(func(s *statement) bool {
			return !isVoter(s.node(0)) && cannotAsk(s)
		}),
		"%v cannot ask for votes, because it has not finished a Ready with a committed configuration change": prediction(cannotAsk),
		"%v cannot ask for votes, because it has not finished applying a snapshot":                           prediction(cannotAsk),
	}
}

func cannotAsk(s *statement) bool {
	b := s.branch()
	b.do("campaign %d", s.nodeID(0))
	return b.happened(startsElection) == nil
}

// unanswered reports whether a voter has not received the request between its last start and the end of the election.
func (s *statement) unanswered(voter view.NodeID) bool {
	r := s.request()
	_, began := s.lastEvent(func(e *view.Event) bool { return e.Node == r.from && startsElection(e) })
	end := s.at
	if s.asked == "why election" {
		began = s.election().View.Step
		if step := s.endOfCandidacy(r.from, began); step != nil {
			end = step.View.Step
		}
	}
	return !slices.ContainsFunc(s.receipts(voter, end), func(step *view.Step) bool { return step.View.Step > began })
}

// election returns the step in which the election of "why election" began.
func (s *statement) election() *view.Step { return s.heading().stepAt(1) }

// starter returns the node that began the election, as it was just before.
func (s *statement) starter() *view.Node { return s.before(s.election(), s.request().from) }

// timedOut reports whether the election began with a timeout, and the timer had begun that many ticks before.
func (s *statement) timedOut(ticks int) bool {
	n, first := s.starter(), s.silenceBegan()
	began := s.lastStepUpTo(first-1, func(step *view.Step) bool { // the timer was 0 in the stalled ticks after it
		return isTickOf(step, n.ID) && !isStalledTickOf(step, n.ID) || step.Node == n.ID && hasEvent(step, resetsTimer)
	})
	all, _ := s.ticksBetween(n.ID, began, s.election().Step)
	return s.election().Kind == view.KindTick && n.ElectionElapsed+1 >= n.ElectionTimeout && all == ticks
}

// resetsTimer reports whether raft resets the election timer with an event.
func resetsTimer(e *view.Event) bool {
	m := e.Message()
	return e.Kind == view.Started || e.Kind == view.TermChanged || e.Kind == view.RoleChanged && !e.Became(view.PreCandidate) ||
		e.Kind == view.Delivered && replicates(m)
}

// lastLeaderBefore returns the node that was elected last before the election, 0 for none.
func (s *statement) lastLeaderBefore() (id view.NodeID) {
	for step := range s.election().View.Step {
		if hasEvent(s.step(step), isElected) {
			id = s.step(step).Node
		}
	}
	return id
}

// wasForced reports whether a voter was inside a lease when it got the request of the election, and that of a transfer.
func (s *statement) wasForced(id view.NodeID) bool {
	r := s.request()
	return s.lab.Settings().CheckQuorum && s.anyStep(s.election().Step, s.at, func(step *view.Step) bool {
		m, voter := step.Message, s.before(step, id)
		isRequest := step.Kind == view.KindDeliver && m.From == r.from && m.To == id && m.Term == r.term && m.Context == "CampaignTransfer"
		return isRequest && voter.Lead != 0 && int(voter.ElectionElapsed) < s.electionTicks()
	})
}

// whyStartChecks has the checks about an election without an earlier leader, and about one of a transfer.
func whyStartChecks() checks {
	return checks{
		"the election timeout of %v had ended after %d ticks, and no node had led before": fact(func(s *statement) bool {
			return s.starter().ID == s.nodeID(0) && s.timedOut(s.int(1)) && s.lastLeaderBefore() == 0 && every(s.step(0).Nodes, func(n *view.Node) bool { return n.Term <= 1 })
		}),
		"the election timeout of %v had ended after %d ticks, and it knew no leader": fact(func(s *statement) bool {
			return s.starter().ID == s.nodeID(0) && s.timedOut(s.int(1)) && s.starter().Lead == 0
		}),
		"%s; its timer had not counted %d ticks in which it was stalled": fact(func(s *statement) bool {
			id, last, timeout := s.starter().ID, s.election().Step, s.part(0)
			ticks := timeout.int(slices.IndexFunc(timeout.args, func(arg any) bool { _, isCount := arg.(int); return isCount }))
			before := s.lastStepUpTo(last, func(step *view.Step) bool {
				if isTickOf(step, id) {
					ticks--
				}
				return ticks < 0
			})
			_, stalled := s.ticksBetween(id, before, last)
			return stalled == s.int(1)
		}),
		"the MsgVote of a transfer overrides a lease; %s would have ignored any other candidate": general("raft.Step: force and inLease",
			func(s *statement) bool { return every(s.nodeIDs(0), s.wasForced) }),
	}
}

func whyElectionChecks() checks {
	unanswered := fact(func(s *statement) bool { return s.unanswered(s.nodeID(0)) })
	endedAs := func(ended func(n *view.Node) bool) check {
		return fact(func(s *statement) bool {
			id, end := s.nodeID(0), s.stepAt(1)
			interrupted := s.anyStep(s.election().View.Step, end.View.Step-1, func(x *view.Step) bool { return !isCandidate(x.View.Node(id)) })
			return !interrupted && ended(end.View.Node(id))
		})
	}
	return checks{
		"no node has asked for votes in the steps that are kept": fact(func(s *statement) bool { e, _ := s.lastEvent(startsElection); return e == nil }),
		"  %v  had not answered when the pre-vote ended":         unanswered,
		`the command "campaign %d" was the cause`: fact(func(s *statement) bool {
			return strings.HasSuffix(s.lab.CommandText(int(s.election().Command)), fmt.Sprintf("campaign %d", s.nodeID(0)))
		}),
		"leader %v was transferring its leadership": fact(func(s *statement) bool {
			m := s.election().Message
			return m.Type == raftpb.MsgTimeoutNow && m.From == s.nodeID(0) && leads(s.nodeAtElection(0)) && s.nodeAtElection(0).Transferee == m.To
		}),
		"a late MsgTimeoutNow was the cause: #%d arrived after the transfer from %v had ended": fact(func(s *statement) bool {
			m, sender := s.election().Message, s.nodeAtElection(1)
			return m.Type == raftpb.MsgTimeoutNow && m.ID == s.int(0) && m.From == sender.ID && (!leads(sender) || sender.Transferee != m.To)
		}),
		"the election timeout of %v had ended after %d ticks, and it knew no leader; the last leader was %v": fact(func(s *statement) bool {
			return s.starter().ID == s.nodeID(0) && s.timedOut(s.int(1)) && s.starter().Lead == 0 && s.lastLeaderBefore() == s.nodeID(2)
		}),
		"the election timeout of %v had ended: it had heard nothing from leader %v for %d ticks": fact(func(s *statement) bool {
			n, last := s.starter(), s.election().Step
			heard := s.lastAccepted(n.ID, last, func(m *view.Message) bool { return m.From == s.nodeID(1) && replicates(m) })
			all, _ := s.ticksBetween(n.ID, heard, last)
			return n.ID == s.nodeID(0) && s.election().Kind == view.KindTick && n.Lead == s.nodeID(1) && all == s.int(2)
		}),
		preWonFormat: fact(func(s *statement) bool {
			id, step := s.request().from, s.stepAt(0)
			return s.before(step, id).Role == view.PreCandidate && step.View.Node(id).Role == view.Candidate
		}),
		"  %v  had not answered when it won": unanswered, "  %v  had not answered when the election ended": unanswered, "  %v  has not answered": unanswered,
		"%v won in %s": endedAs(leads),
		"%v did not win: it became a follower again in %s": endedAs(func(n *view.Node) bool { return n.Up && n.Role == view.Follower }),
		"%v did not win: it went down in %s":               endedAs(func(n *view.Node) bool { return !n.Up }),
		"%v has not won yet; it needs %s":                  fact(func(s *statement) bool { return isCandidate(s.node(0)) && majorityOf(s.node(0).Config) == s.text(1) }),
		"%v has led term %d since %s; try: why election %d": prediction(func(s *statement) bool {
			output, _ := s.still().Do(fmt.Sprint("why election ", s.int(3)))
			return ledSince(s) && strings.Contains(strings.Join(strings.Fields(fmt.Sprint(output)), " "), fmt.Sprintf("%v won in step %d ", s.nodeID(0), s.int(3)))
		}),
	}.and(whyPreVoteOfTransferChecks(), whyKindOfCampaignChecks())
}

// whyKindOfCampaignChecks has the checks that tell an election from a pre-vote.
func whyKindOfCampaignChecks() checks {
	return checks{
		startedFormat:    fact(func(s *statement) bool { return startedLast(s) && s.hasAskedForVotes(s.nodeID(0), s.stepAt(1).Step) }),
		preStartedFormat: fact(func(s *statement) bool { return startedLast(s) && !s.hasAskedForVotes(s.nodeID(0), s.stepAt(1).Step) }),
		"%v has not won its pre-vote yet; it needs %s": fact(func(s *statement) bool {
			return s.node(0).Role == view.PreCandidate && majorityOf(s.node(0).Config) == s.text(1)
		}),
	}
}

// startedLast checks the first sentence of "why election". Elections that ran beside the one that was won do not count.
func startedLast(s *statement) bool {
	id, step := s.nodeID(0), s.stepAt(1)
	n := step.View.Node(id)
	term := n.Term
	if n.Role == view.PreCandidate {
		term++
	}
	_, won := s.lastEvent(func(e *view.Event) bool { return isElected(e) && e.Node == id })
	later := s.anyStep(max(step.View.Step, won)+1, s.at, func(x *view.Step) bool { return hasEvent(x, startsElection) })
	return hasEvent(step, startsElection) && step.Node == id && term == s.number(2) && !later
}

// silenceBegan returns the step of the first tick of the timer that has started the election.
func (s *statement) silenceBegan() int {
	n := s.starter()
	step, ticks := s.election().View.Step, 0
	for ; ticks < int(n.ElectionElapsed) && step > 0; step-- {
		if before := s.step(step - 1); before.Kind == view.KindTick && !before.MissesTick() && before.Node == n.ID && !before.Events[0].IsTickOf(view.StallTimer) {
			ticks++
		}
	}
	return step
}

// duringSilence counts the matching events of a leader's heartbeats, entries and snapshots to the node, while its timer ran.
func (s *statement) duringSilence(lead view.NodeID, matches func(e *view.Event, m *view.Message) bool) (n int) {
	return s.countBetween(s.silenceBegan(), lead, matches)
}

func (s *statement) countBetween(from int, lead view.NodeID, matches func(e *view.Event, m *view.Message) bool) (n int) {
	for step := from; step < s.election().View.Step; step++ {
		n += count(s.step(step).Events, func(e view.Event) bool {
			m := e.Message()
			return m != nil && m.From == lead && m.To == s.request().from && replicates(m) && matches(&e, m)
		})
	}
	return n
}

// replicates reports whether a message is one with which a leader leads.
func replicates(m *view.Message) bool {
	return m.Type == raftpb.MsgApp || m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgSnap
}

// isSilenceCount checks a number of a leader's messages. The timer was reset at some time before its first tick.
func (s *statement) isSilenceCount(n int, lead view.NodeID, matches func(e *view.Event, m *view.Message) bool) bool {
	return n > 0 && s.duringSilence(lead, matches) <= n && n <= s.countBetween(0, lead, matches)
}

func whySilenceChecks() checks {
	return checks{
		"%v had been down since %s": fact(func(s *statement) bool {
			id, step := s.nodeID(0), s.stepAt(1)
			return isUp(s.before(step, id)) && !s.anyStep(step.View.Step, s.election().View.Step, func(x *view.Step) bool { return isUp(x.View.Node(id)) })
		}),
		"%v was not in the configuration of %v, which sends heartbeats only to its members": general("raft.bcastHeartbeat", func(s *statement) bool {
			return leads(s.nodeAtElection(1)) && progressOf(s.nodeAtElection(1), s.nodeID(0)) == nil
		}),
		"%d messages from %v arrived, but %v ignored them, because their term %d was lower than its own": general("raft.Step: m.Term < r.Term", func(s *statement) bool {
			return s.isSilenceCount(s.int(0), s.nodeID(1), func(e *view.Event, m *view.Message) bool {
				return e.Kind == view.Delivered && m.Term < s.starter().Term
			})
		}),
		"%d messages from %v were lost: %s": fact(func(s *statement) bool {
			lost := func(e *view.Event, _ *view.Message) bool { return e.Kind == view.Lost || e.Kind == view.Dropped }
			return s.isSilenceCount(s.int(0), s.nodeID(1), lost) && s.wasLost(2, replicates)
		}),
		"%s, since %s": fact(func(s *statement) bool {
			from, to, step := s.part(0).nodeID(0), s.part(0).nodeID(1), s.stepAt(1).View.Step
			mended := s.anyStep(step, s.election().View.Step, func(x *view.Step) bool { return !isCut(&x.View, from, to) })
			return to == s.request().from && !isCut(&s.step(step-1).View, from, to) && !mended
		}),
	}
}

func whyUnsentChecks() checks {
	sentNone := func(s *statement) bool {
		return !s.anyStep(s.silenceBegan(), s.election().View.Step, func(x *view.Step) bool {
			return x.Node == s.nodeID(0) && hasEvent(x, func(e *view.Event) bool {
				return e.Kind == view.Sent && slices.ContainsFunc(e.Ready().Messages, func(m *view.Message) bool {
					return m.To == s.request().from && m.Type == raftpb.MsgHeartbeat
				})
			})
		})
	}
	return checks{
		"the clock of %v ran at %d%% of the usual speed": fact(func(s *statement) bool {
			return s.run.moment(s.election().Step).clockOf(s.nodeID(0)) == s.int(1)
		}),
		"the election of %v ended in step %d, while it waited for the slow disk of %s": fact(endedInFsyncAs(view.Candidate)),
		"the pre-vote of %v ended in step %d, while it waited for the slow disk of %s": fact(endedInFsyncAs(view.PreCandidate)),
		"%s; with its clock and disk, that took %d ticks of the cluster":               fact(tookClusterTicks),
		"%v had spent %d ticks of it in the fsyncs of trigger-snapshot":                fact(spentInSnapshot),
		"%v had missed %d ticks of the election timeout: %s": fact(func(s *statement) bool {
			missed, id := 0, s.nodeID(0)
			heard := s.lastAccepted(s.starter().ID, s.election().Step, func(m *view.Message) bool { return m.From == id && replicates(m) })
			for at := heard; at < s.election().Step; at++ {
				isTurn := s.step(at).Kind == view.KindTick && s.step(at).Node == id
				if isTurn && s.step(at).View.Node(id).ElectionElapsed == s.before(s.step(at), id).ElectionElapsed {
					missed++
				}
			}
			return missed == s.int(1)
		}),
		"%v had been stalled for %d ticks of the election timeout, and had sent nothing in them": fact(func(s *statement) bool {
			stalled := func(from int) (ticks int) {
				for step := from; step < s.election().View.Step; step++ {
					ticks += count(s.step(step).Events, func(e view.Event) bool { return e.Node == s.nodeID(0) && e.IsTickOf(view.StallTimer) })
				}
				return ticks
			}
			return stalled(s.silenceBegan()) <= s.int(1) && s.int(1) <= stalled(0)
		}),
		"#%d, a %v from %v, was still in flight": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.election().Messages, func(f view.InFlight) bool {
				return f.ID == s.int(0) && f.Type == s.args[1] && f.From == s.nodeID(2) && f.To == s.request().from
			})
		}),
		"the Ready loop of %v did not send its heartbeats":                               fact(func(s *statement) bool { return !sends(s.nodeAtElection(0)) }),
		"%v had not ticked often enough during the election timeout to send a heartbeat": fact(sentNone),
		"%v had not finished its Ready, so its messages had not been sent": fact(func(s *statement) bool {
			return (s.nodeAtElection(0).Ready != nil || s.nodeAtElection(0).ReadyWaiting) && sentNone(s)
		}),
		"%v had sent the candidate no heartbeat during the election timeout": fact(sentNone),
	}
}

// nodeAtElection returns the node in argument i as it was when the election began.
func (s *statement) nodeAtElection(i int) *view.Node { return s.election().View.Node(s.nodeID(i)) }
