package truth

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
)

// This file has the checks of the captions of a tick. They read the steps of the tick, and never its summary.

func init() {
	speakers = append(speakers, &speaker{
		name: "ticks", source: []string{"ui/internal/caption/ticksummary/"}, steps: 30, speak: speakTick,
		checks: tickTimeoutChecks().and(tickElectionChecks(), tickLogChecks(), tickRoutineChecks(), tickWaitChecks(), tickRowChecks(), tickTimerChecks(), tickLeaderChecks(), tickLateChecks(),
			tickLifeChecks(), tickRefusalChecks(), tickQuorumChecks(), noCampaignChecks(), speedRowChecks(), speedCaptionChecks()),
	})
}

// A prediction is tried on a branch that runs the schedule, so it holds for work that only waits. A user who only ticks
// never sees that work happen. So a caption may use these verbs only where its check observes the deed, or where it names a
// condition.
func TestNoCaptionSaysThatWaitingWorkHappens(t *testing.T) {
	deed := regexp.MustCompile(`\b(sends|saves|asks|Watch)\b`)
	allowed := []string{
		"%v has compacted up to index %d, so it sends %v a new snapshot at index %d. raftexample would send the saved one at %d.",
		"%v sends %v its snapshot at index %d in a MsgSnap, in place of the entries up to there.",
		"%v needs index %d, but the log of %v now begins at %d. When the leader finds this out, it sends its snapshot.",
		"%v has applied the change, and sends %v no new entries. Other members still have to apply it.",
		"The voter whose election timeout ends first asks for votes.",
	}
	for _, sp := range speakers {
		for format := range sp.checks {
			if (sp.name == "narrator" || sp.name == "ticks") && deed.MatchString(format) && !slices.Contains(allowed, format) {
				t.Errorf("%q can be about work that only waits", format)
			}
		}
	}
}

// tickBegin is the topic of a sentence about a tick: the cluster before its first step.
type tickBegin struct{ *view.View }

func speakTick(m *moment) {
	tick := ticksummary.At(m.lab.Kept(), m.at)
	about := topic{asked: "the tick", more: tickBegin{tick.Before}}
	m.listen(about, func() {
		for _, news := range tick.News() {
			say.English(news.Text)
		}
		say.English(say.Join(append(tick.Routine(), ticksummary.Waiting(tick.After, 1)), " "))
	})
	for _, row := range tick.Rows {
		about.id = row.Now.ID
		m.listen(about, func() {
			for _, change := range tick.Changes(&row) {
				say.English(change.Text)
			}
			say.English(say.Join(tick.Comparisons(&row), " "))
		})
	}
}

// beforeTick returns the first state of a node in the tick.
func (s *statement) beforeTick(id view.NodeID) *view.Node {
	at := s.more.(tickBegin).Step
	for s.step(at).View.Node(id) == nil {
		at++
	}
	return s.step(at).View.Node(id)
}

// inTick reports whether the tick has a matching event. was is the node of the event's step, before that step.
func (s *statement) inTick(matches func(e *view.Event, was *view.Node) bool) bool {
	for at := s.more.(tickBegin).Step + 1; at <= s.at; at++ {
		was := s.step(at - 1).View.Node(s.step(at).Node)
		if hasEvent(s.step(at), func(e *view.Event) bool { return matches(e, was) }) {
			return true
		}
	}
	return false
}

func (s *statement) tickHas(id view.NodeID, kind view.EventKind) bool {
	return s.inTick(func(e *view.Event, _ *view.Node) bool { return e.Node == id && e.Kind == kind })
}

// tickDelivers reports whether the tick delivers a matching message to a node.
func (s *statement) tickDelivers(to view.NodeID, matches func(m *view.Message, was *view.Node) bool) bool {
	return s.inTick(func(e *view.Event, was *view.Node) bool {
		m := e.Message()
		return e.Kind == view.Delivered && m.To == to && matches(m, was)
	})
}

// tickFinds reports whether the raft of a node has ticked in a matching state.
func (s *statement) tickFinds(id view.NodeID, matches func(was *view.Node) bool) bool {
	return s.inTick(func(e *view.Event, was *view.Node) bool {
		return e.Kind == view.Ticked && e.Node == id && !e.IsTickOf(view.StallTimer) && matches(was)
	})
}

func (s *statement) timerRanOut(id view.NodeID) bool {
	return s.tickFinds(id, func(was *view.Node) bool { return !leads(was) && was.ElectionElapsed+1 >= was.ElectionTimeout })
}

// lastTimeout returns the last step in which a tick has let the electionElapsed of a node begin again.
func (s *statement) lastTimeout(id view.NodeID) int {
	return s.lastStepUpTo(s.at, func(step *view.Step) bool {
		return isTickOf(step, id) && !isStalledTickOf(step, id) && isUp(step.View.Node(id)) && step.View.Node(id).ElectionElapsed == 0
	})
}

// eachNode reports whether a condition holds for each node of the list in argument i.
func (s *statement) eachNode(i int, holds func(n *view.Node) bool) bool {
	return len(s.nodeIDs(i)) > 0 && every(s.nodeIDs(i), func(id view.NodeID) bool { return holds(s.v.Node(id)) })
}

func tickTimeoutChecks() checks {
	ranOut := func(s *statement) bool { return s.timerRanOut(s.nodeID(0)) }
	return checks{
		"The election timer of %v ran out. %s":  fact(ranOut),
		"The election timers of %s ran out. %s": fact(func(s *statement) bool { return every(s.nodeIDs(0), s.timerRanOut) }),
		"The timer of %v ran out: it counted %d ticks without a heartbeat of %v. %s": fact(func(s *statement) bool {
			id, ranOutAt := s.nodeID(0), s.lastTimeout(s.nodeID(0))
			heard := s.lastAccepted(id, ranOutAt, func(m *view.Message) bool { return isHeartbeatOf(s.nodeID(2), m) })
			all, stalled := s.ticksBetween(id, heard, ranOutAt)
			was := s.step(ranOutAt - 1).View.Node(id)
			return ranOut(s) && was.Lead == s.nodeID(2) && int(was.ElectionElapsed)+1 == s.int(1) && all-stalled >= s.int(1)
		}),
		"The timer of %v ran out: a partition cut it off from %v for %d of its %d ticks. %s": fact(func(s *statement) bool {
			id, lead, ranOutAt := s.nodeID(0), s.nodeID(1), s.lastTimeout(s.nodeID(0))
			heard := s.lastAccepted(id, ranOutAt, func(m *view.Message) bool { return m.From == lead && replicates(m) })
			all, cut := 0, 0
			for at := ranOutAt; at > heard && all < s.int(3); at-- {
				if step := s.step(at); isTickOf(step, id) && !isStalledTickOf(step, id) && !step.MissesTick() {
					all++
					if step.Links.Between(lead, id) != nil {
						cut++
					}
				}
			}
			return ranOut(s) && all == s.int(3) && cut == s.int(2)
		}),
		"The election timer of %v ran out, but raft refused %s.":                                              fact(func(s *statement) bool { return ranOut(s) && s.tickHas(s.nodeID(0), view.Refused) }),
		"The election timer of %v ran out, but it is no voter in its configuration, so it does not campaign.": general("raft.promotable", func(s *statement) bool { return ranOut(s) && !isVoter(s.node(0)) }),
		"The election timer of %v ran out, but it must apply a snapshot before it campaigns.": general("raft.promotable", func(s *statement) bool {
			return ranOut(s) && s.node(0).Backlog.Snapshot
		}),
		"%v has stepped down: %s.":                fact(func(s *statement) bool { return s.tickHas(s.nodeID(0), view.SteppedDown) }),
		"%v has given up the transfer to %v: %s.": fact(func(s *statement) bool { return s.tickHas(s.nodeID(0), view.TransferAborted) }),
		"%v was removed, and has stopped.":        fact(func(s *statement) bool { return s.node(0).Removed && !s.node(0).Up }),
		"%v has gone down.":                       fact(func(s *statement) bool { return s.wentDownInTick(s.nodeID(0)) && !s.node(0).Up }),
	}.and(wording(" and ", ", ", "%s"))
}

func tickElectionChecks() checks {
	return checks{
		"%v has won the election, and leads term %d.": fact(func(s *statement) bool {
			return leadsTerm(s, 0) && s.inTick(func(e *view.Event, _ *view.Node) bool { return e.Node == s.nodeID(0) && isElected(e) })
		}),
		"%v has started an election for term %d.": fact(func(s *statement) bool {
			n := s.node(0)
			return n.Vote == n.ID && s.inTick(func(e *view.Event, _ *view.Node) bool {
				return e.Node == n.ID && e.Term == s.number(1) && (e.Became(view.Candidate) || e.Kind == view.TermChanged)
			})
		}),
		"%v has started a pre-vote.": fact(func(s *statement) bool { return s.node(0).Role == view.PreCandidate }),
		"The pre-vote of %v has failed: it got no majority, and stays in term %d.": prediction(func(s *statement) bool {
			n, b := s.node(0), s.branch()
			b.settle()
			goesOn := b.happened(func(e *view.Event) bool { return e.Node == n.ID && e.Became(view.Candidate) })
			if n.Role == view.Follower {
				end := s.endOfCampaign(n.ID).Message
				return n.Term == s.number(1) && end != nil && end.Type == raftpb.MsgPreVoteResp && end.Reject
			}
			return n.Term == s.number(1) && n.Role == view.PreCandidate && goesOn == nil
		}),
		"%s voted for %v.": fact(func(s *statement) bool {
			return s.eachNode(0, func(n *view.Node) bool { return n.Vote == s.nodeID(1) && s.tickHas(n.ID, view.Voted) })
		}),
		"%s refused to vote for %v.": fact(func(s *statement) bool {
			return s.eachNode(0, func(n *view.Node) bool {
				return s.tickDelivers(s.nodeID(1), func(m *view.Message, _ *view.Node) bool {
					return m.From == n.ID && m.Type == raftpb.MsgVoteResp && m.Reject
				})
			})
		}),
		"Split vote: %s voted for themselves in term %d, and none has a majority.": prediction(isSplitVote),
	}
}

// isSplitVote checks the votes, and tries that the term gets no leader.
func isSplitVote(s *statement) bool {
	term := s.number(1)
	winsTerm := func(e *view.Event) bool { return isElected(e) && e.Term == term }
	lacksMajority := func(rival *view.Node) bool {
		voters := s.v.Where(func(n *view.Node) bool { return n.Term == term && n.Vote == rival.ID })
		return slices.Contains(voters, rival.ID) && !isMajorityOf(rival.Config, voters)
	}
	won, _ := s.lastEvent(winsTerm)
	return len(s.nodeIDs(0)) > 1 && s.eachNode(0, lacksMajority) && won == nil && (!s.v.RunsRaft() || s.future().happened(winsTerm) == nil)
}

// hasLostInTick reports whether a matching step of the tick has taken the entry of argument 1 from the node of argument 0.
func (s *statement) hasLostInTick(matches func(now *view.Node, index uint64) bool) bool {
	first, _, _ := strings.Cut(s.text(1), " (")
	index := indexesIn(first).First
	return s.anyStepOfTick(s.nodeID(0), func(_ *view.Step, was, now *view.Node) bool {
		return isUp(was) && was.Log.Entry(index) != nil && now.Log.Term(index) != was.Log.Term(index) && matches(now, index)
	})
}

func tickLogChecks() checks {
	return checks{
		"%v has overwritten %s, because the leader has an entry of term %d there.": fact(func(s *statement) bool {
			return s.hasLostInTick(func(now *view.Node, index uint64) bool { return now.Up && now.Log.Term(index) == s.number(2) })
		}),
		"%v has gone down, and has lost its unsaved copy of %s.": fact(func(s *statement) bool {
			return s.hasLostInTick(func(now *view.Node, index uint64) bool {
				isReadable := s.isOfProgram() || s.node(0).Up || s.realFiles(now.ID).Killed.Err == nil
				return !now.Up && now.Log.Last() < index && isReadable
			})
		}),
		"%v has rejected a MsgApp: its log did not match at index %d.": fact(func(s *statement) bool {
			return s.anyStep(1, s.at, func(step *view.Step) bool {
				return rejectsMsgApp(step, s.nodeID(0)) && step.Message.Index == s.number(1)
			})
		}),
		"%s and %d more": fact(func(s *statement) bool {
			first, _, _ := strings.Cut(s.text(0), " (")
			last := indexesIn(first).First + s.number(1)
			return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool {
				return s.anyStepOfTick(n.ID, func(_ *view.Step, was, now *view.Node) bool {
					return isUp(was) && was.Log.Last() == last && now.Log.Term(last) != was.Log.Term(last)
				})
			})
		}),
		"%v has committed its log up to %s.": fact(func(s *statement) bool {
			n := s.node(0)
			return leads(n) && n.Commit == indexesIn(s.text(1)).First && s.tickHas(n.ID, view.CommitAdvanced) && s.isCommittedEntry(n.Log.Entry(n.Commit))
		}),
		"%v has applied a snapshot at index %d.": fact(func(s *statement) bool {
			return s.snapshotEvent(view.AppliedSnapshot) && s.tickHas(s.nodeID(0), view.AppliedSnapshot)
		}),
		"The entries up to %d have reached %s.": fact(func(s *statement) bool {
			bringsLog := func(m *view.Message, _ *view.Node) bool { return len(m.Entries) > 0 || m.Snapshot != nil }
			return s.eachNode(1, func(n *view.Node) bool { return n.Log.Last() == s.number(0) && s.tickDelivers(n.ID, bringsLog) })
		}),
		"Term %d has reached %s.": fact(func(s *statement) bool {
			return s.eachNode(1, func(n *view.Node) bool {
				rises := func(_ *view.Step, was, now *view.Node) bool { return isUp(now) && (was == nil || was.Term < now.Term) }
				return n.Term == s.number(0) && s.anyStepOfTick(n.ID, rises)
			})
		}),
		"The commit index %d has reached %s.": fact(func(s *statement) bool {
			return s.eachNode(1, func(n *view.Node) bool { return n.Commit == s.number(0) && s.tickHas(n.ID, view.CommitAdvanced) })
		}),
	}
}

func isHeartbeatOf(id view.NodeID, m *view.Message) bool {
	return m != nil && m.Type == raftpb.MsgHeartbeat && m.From == id
}

func tickRoutineChecks() checks {
	return checks{
		"The clock is at tick %d.": fact(func(s *statement) bool { return s.v.Tick == s.int(0) }),
		"Nobody leads. %s":         fact(func(s *statement) bool { return !slices.ContainsFunc(s.v.Nodes, leads) }),
		"A heartbeat of %v has reset the election timer of %s.": fact(func(s *statement) bool {
			resets := func(m *view.Message, was *view.Node) bool { return isHeartbeatOf(s.nodeID(0), m) && m.Term >= was.Term }
			return s.eachNode(1, func(n *view.Node) bool { return s.tickDelivers(n.ID, resets) })
		}),
		"%v no longer reaches %s, but a heartbeat from before the cut has still arrived.": fact(func(s *statement) bool {
			isBeat := func(m *view.Message, _ *view.Node) bool { return isHeartbeatOf(s.nodeID(0), m) }
			return s.eachNode(1, func(n *view.Node) bool {
				return s.tickDelivers(n.ID, isBeat) && s.v.Exchange(s.nodeID(0), n.ID).Exists()
			})
		}),
		"Heartbeats of %v are still in flight.": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Messages, func(m view.InFlight) bool { return isHeartbeatOf(s.nodeID(0), m.Message) })
		}),
		"The heartbeats of %v to %s were lost.": fact(func(s *statement) bool {
			return every(s.nodeIDs(1), func(to view.NodeID) bool {
				return s.inTick(func(e *view.Event, _ *view.Node) bool {
					m := e.Message()
					return (e.Kind == view.Lost || e.Kind == view.Dropped) && isHeartbeatOf(s.nodeID(0), m) && m.To == to
				})
			})
		}),
		"The heartbeat timer of %v is at %d of %d.": fact(func(s *statement) bool {
			return int(s.node(0).HeartbeatElapsed) == s.int(1) && s.lab.Settings().Heartbeat == s.int(2)
		}),
		"The election timer of %s is at %d of %d.": prediction(func(s *statement) bool {
			return s.eachNode(0, func(n *view.Node) bool {
				ticks, _ := s.ticksUntilTimeout(n)
				return !leads(n) && ticks == max(s.int(2)-s.int(1), 1) && int(n.ElectionElapsed) == s.int(1)
			})
		}),
		"Nobody leads, so the nodes wait for an election timeout. The timer of %s is nearest: %d of %d.": prediction(func(s *statement) bool {
			left := max(s.int(2)-s.int(1), 1)
			isNoNearer := func(n *view.Node) bool {
				if !n.Up || !isPromotable(n) {
					return !leads(n)
				}
				ticks, _ := s.ticksUntilTimeout(n)
				return n.Role == view.Follower && ticks >= left
			}
			return every(s.v.Nodes, isNoNearer) && s.eachNode(0, func(n *view.Node) bool {
				ticks, _ := s.ticksUntilTimeout(n)
				return ticks == left && int(n.ElectionElapsed) == s.int(1)
			})
		}),
		"%v has got an acknowledgement from %s.": fact(func(s *statement) bool { return s.acknowledgesInTick(s.nodeIDs(1), s.nodeID(0)) }),
		"%v still leads the older term %d.":      fact(func(s *statement) bool { return leadsTerm(s, 0) && s.number(1) < s.leader().Term }),
	}
}

// tickLateChecks has the sentences about messages and leaders that are out of date, and about lost elections.
func tickLateChecks() checks {
	return checks{
		"The election timer of %v ran out, while a heartbeat of %v is still in flight. %s": fact(func(s *statement) bool {
			isLate := func(m view.InFlight) bool { return isHeartbeatOf(s.nodeID(1), m.Message) && m.To == s.nodeID(0) }
			return s.timerRanOut(s.nodeID(0)) && slices.ContainsFunc(s.v.Messages, isLate)
		}),
		"%v has ignored a heartbeat of the older term %d.": fact(func(s *statement) bool {
			return s.tickDelivers(s.nodeID(0), func(m *view.Message, was *view.Node) bool {
				return isHeartbeatOf(m.From, m) && m.Term == s.number(1) && m.Term < was.Term
			})
		}),
		"%v still leads the older term %d, and CheckQuorum is off.": fact(func(s *statement) bool {
			return leadsTerm(s, 0) && s.number(1) < s.leader().Term && !s.lab.Settings().CheckQuorum
		}),
		"Each has started an election for term %d.": fact(func(s *statement) bool {
			return s.within("The election timers of %s ran out. %s").eachNode(0, func(n *view.Node) bool { return n.Term == s.number(0) && n.Vote == n.ID })
		}),
		"outvoted": fact(func(s *statement) bool {
			refuses := func(m *view.Message, was *view.Node) bool {
				return m.Type == raftpb.MsgVoteResp && m.Reject && was.Role == view.Candidate
			}
			return s.subject().Role == view.Follower && s.tickDelivers(s.id, refuses)
		}),
	}
}

// waitsToSend reports whether the Ready that waits at a node has a message of one of the types.
func waitsToSend(n *view.Node, types ...raftpb.MessageType) bool {
	return slices.ContainsFunc(n.Waiting.Messages, func(c view.MessageCount) bool { return slices.Contains(types, c.Type) })
}

func tickWaitChecks() checks {
	return checks{
		"The vote requests of %v wait in its Ready.":     fact(func(s *statement) bool { return waitsToSend(s.node(0), raftpb.MsgVote, raftpb.MsgPreVote) }),
		"The heartbeats of %v wait unsent in its Ready.": fact(func(s *statement) bool { return waitsToSend(s.node(0), raftpb.MsgHeartbeat) }),
		"Entry %d (%s) waits in the Ready of %v.": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.node(2).Outline().Entries, func(e raftpb.Entry) bool { return e.Index == s.number(0) })
		}),
		"A Ready waits at %v.": fact(func(s *statement) bool { return readyCell(s.node(0)) != "-" || len(s.node(0).Threads.Responses) > 0 }),
		"A %v waits for its delivery to %v.": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Messages, func(m view.InFlight) bool { return m.Type == s.args[0] && m.To == s.nodeID(1) })
		}),
	}
}

// ofTickRow checks the words in the row of a node.
func ofTickRow(holds func(s *statement, was, n *view.Node) bool) check {
	return fact(func(s *statement) bool { return holds(s, s.beforeTick(s.id), s.subject()) })
}

// acknowledgesInTick reports whether the tick has delivered an acknowledgement of each follower to a leader.
func (s *statement) acknowledgesInTick(followers []view.NodeID, leader view.NodeID) bool {
	return len(followers) > 0 && every(followers, func(id view.NodeID) bool {
		return s.tickDelivers(leader, func(m *view.Message, was *view.Node) bool {
			return leads(was) && m.From == id && m.Type == raftpb.MsgAppResp && !m.Reject
		})
	})
}

// rejectsMsgApp reports whether a step delivers a MsgApp that a node rejects.
func rejectsMsgApp(step *view.Step, id view.NodeID) bool {
	if m := step.Message; step.Kind != view.KindDeliver || m.Type != raftpb.MsgApp || m.To != id {
		return false
	}
	hasNoReason := step.Timing.Dropper == id // the node derives that event from a log with the dropped entries
	return hasNoReason || hasEvent(step, func(e *view.Event) bool { return e.Kind == view.Rejected })
}

func tickRowChecks() checks {
	return checks{
		"appended %s (%s)": fact(func(s *statement) bool {
			index := indexesIn(s.text(0)).First
			return s.subject().Log.Last() == index && s.anyStepOfTick(s.id, func(_ *view.Step, was, now *view.Node) bool {
				return isUp(was) && was.Log.Term(index) != now.Log.Term(index)
			})
		}),
		"rejected a MsgApp": fact(func(s *statement) bool {
			return s.anyStep(1, s.at, func(step *view.Step) bool { return rejectsMsgApp(step, s.id) })
		}),
		"acknowledged by %s": fact(func(s *statement) bool { return s.acknowledgesInTick(s.nodeIDs(0), s.id) }),
		"voted for %v":       ofTickRow(func(s *statement, _, n *view.Node) bool { return n.Vote == s.nodeID(0) && s.tickHas(n.ID, view.Voted) }),
		"voted for itself":   ofTickRow(func(_ *statement, was, n *view.Node) bool { return n.Vote == n.ID && n.Term > was.Term }),
		"term %d→%d":         ofTickRow(func(s *statement, was, n *view.Node) bool { return was.Term == s.number(0) && n.Term == s.number(1) }),
		"commit %d→%d": ofTickRow(func(s *statement, was, n *view.Node) bool {
			return was.Commit == s.number(0) && n.Commit == s.number(1)
		}),
		"stalled":          fact(func(s *statement) bool { return s.subject().StalledTicks > 0 }),
		"campaign refused": fact(func(s *statement) bool { return s.timerRanOut(s.id) && s.tickHas(s.id, view.Refused) }),
		"timeout":          fact(func(s *statement) bool { return s.timerRanOut(s.id) }),
		"%s %d < %s %d":    fact(func(s *statement) bool { return s.int(1) < s.int(3) && s.isRaftsComparison() }),
		"%s %d ≥ %s %d":    fact(func(s *statement) bool { return s.int(1) >= s.int(3) && s.isRaftsComparison() }),
	}.and(wording("→"))
}

// isRaftsComparison reports whether a tick of the subject has seen both named values.
func (s *statement) isRaftsComparison() bool {
	return s.tickFinds(s.id, func(was *view.Node) bool {
		values := map[string]int{"electionElapsed": int(was.ElectionElapsed) + 1, "randomizedElectionTimeout": int(was.ElectionTimeout)}
		if settings := s.lab.Settings(); leads(was) {
			values = map[string]int{
				"electionElapsed": int(was.ElectionElapsed) + 1, "electionTimeout": settings.Election,
				"heartbeatElapsed": int(was.HeartbeatElapsed) + 1, "heartbeatTimeout": settings.Heartbeat,
			}
		}
		return (leads(was) || isPromotable(was)) && values[s.text(0)] == s.int(1) && values[s.text(2)] == s.int(3)
	})
}

func tickTimerChecks() checks {
	resetBy := func(s *statement, kind any) bool {
		return s.subject().ElectionElapsed == 0 && s.tickDelivers(s.id, func(m *view.Message, was *view.Node) bool {
			return int(was.ElectionElapsed) == s.int(0) && (kind == nil || m.Type == kind && int(s.subject().ElectionTimeout) == s.int(1))
		})
	}
	isAt := func(s *statement, i int) bool {
		return isPromotable(s.subject()) && int(s.subject().ElectionElapsed) == s.int(i) && int(s.subject().ElectionTimeout) == s.int(i+1)
	}
	return checks{
		"timer %d→0": fact(func(s *statement) bool { return resetBy(s, nil) }),
		"timer %d→0 of %d: a heartbeat has reset it": fact(func(s *statement) bool { return resetBy(s, raftpb.MsgHeartbeat) }),
		"timer %d→0 of %d: a %v has reset it":        fact(func(s *statement) bool { return resetBy(s, s.args[2]) }),
		"timer %d of %d":                             fact(func(s *statement) bool { return isAt(s, 0) }),
		"timer %d→%d of %d": ofTickRow(func(s *statement, was, _ *view.Node) bool {
			return int(was.ElectionElapsed) == s.int(0) && isAt(s, 1) && !s.tickHas(s.id, view.Started)
		}),
	}
}

func tickLeaderChecks() checks {
	isAt := func(s *statement) bool {
		return int(s.subject().ElectionElapsed) == s.int(0) && s.lab.Settings().Election == s.int(1)
	}
	return checks{
		"heartbeats wait": fact(func(s *statement) bool { return waitsToSend(s.subject(), raftpb.MsgHeartbeat) }),
		"sent heartbeats": fact(func(s *statement) bool {
			return s.inTick(func(e *view.Event, _ *view.Node) bool {
				return slices.ContainsFunc(sentIn(e), func(m *view.Message) bool { return isHeartbeatOf(s.id, m) })
			})
		}),
		"heartbeat timer %d of %d": fact(func(s *statement) bool {
			return int(s.subject().HeartbeatElapsed) == s.int(0) && s.lab.Settings().Heartbeat == s.int(1)
		}),
		"gave up its transfer":    fact(func(s *statement) bool { return s.tickHas(s.id, view.TransferAborted) }),
		"transfer timer %d of %d": fact(func(s *statement) bool { return s.subject().Transferee != 0 && isAt(s) }),
		"quorum check %d of %d":   fact(func(s *statement) bool { return s.lab.Settings().CheckQuorum && isAt(s) }),
		"passed its quorum check": fact(func(s *statement) bool { return s.passedCheck(s.id) }),
	}
}

// passedCheck reports whether a leader has had a quorum check in the tick, and has not stepped down.
func (s *statement) passedCheck(id view.NodeID) bool {
	checks := func(was *view.Node) bool {
		return leads(was) && int(was.ElectionElapsed)+1 >= s.lab.Settings().Election
	}
	return s.lab.Settings().CheckQuorum && s.tickFinds(id, checks) && !s.tickHas(id, view.SteppedDown)
}
