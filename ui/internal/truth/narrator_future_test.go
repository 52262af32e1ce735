package truth

import (
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file tries the predictions of the narrator.

// narratorStuckPredictions has the checks of the sentences about a cluster that cannot commit.
func narratorStuckPredictions() checks {
	return checks{
		"The voter whose election timeout ends first asks for votes.": prediction(func(s *statement) bool {
			return s.is(trial{s.future().happened(startsElection) != nil, s.future()}, true)
		}),
		"%s waits: %v reaches no majority, so it cannot commit. The others get no heartbeat. %s": prediction(func(s *statement) bool { return s.cannotCommit(s.node(1)) }),
		"%v leads, but cannot commit, because no majority answers it: %s. %s":                    prediction(func(s *statement) bool { return s.cannotCommit(s.node(0)) }),
		"%v wants to hand its leadership over to %v, and refuses puts meanwhile.":                prediction(func(s *statement) bool { return s.refusesPut(s.nodeID(0)) }),
		"%v leads, but not as usual: %s. %s": prediction(func(s *statement) bool {
			cause := s.part(1)
			holds := whyLeaderChecks().and(whyThreatChecks(), obstacleChecks(), whyThreadChecks(), whyCommonChecks(), advanceChecks())[cause.format].holds(cause)
			s.void = cause.void
			return holds
		}),
	}
}

// cannotCommit checks that no majority acknowledges a leader's entries, and that it commits no new entry while that is so.
func (s *statement) cannotCommit(l *view.Node) bool {
	unchanged := func(v *view.View) bool {
		return v.Node(l.ID).Config == l.Config && !holdsForMajority(l.Config, func(id view.NodeID) bool { return acknowledges(v, l.ID, id) })
	}
	t := remember(s.moment, fmt.Sprint("cannot commit ", l.ID), func() trial { return s.commitsWhile(l.ID, unchanged) })
	return unchanged(s.v) && s.is(t, false)
}

// leaderGetsTo tries whether the work of a leader with a quorum leads to a state. Like commitsAtOnce, it runs the schedule.
// If an election timeout ends first, or a message is lost by chance, it tries again. Then only the leader gets
// ticks, and the nodes that need them to end the stall of a thread.
func (s *statement) leaderGetsTo(state func(v *view.View) bool) bool {
	b, l := s.branch(), s.narratedLeader()
	reached := b.until(s.quietAfter()+4*s.electionTicks(), state)
	if !reached && (b.happened(startsElection) != nil || b.lostByChance()) {
		b = s.branch()
		for round := 0; round < 40 && !reached; round++ {
			b.hurry(func(m *view.Message) bool { return m.Term == l.Term && m.Type != raftpb.MsgTimeoutNow })
			for _, id := range b.view().Where(func(n *view.Node) bool { return n.ID == l.ID || hasStalledThread(n) }) {
				b.do("tick %d", id)
			}
			reached = heldOn(b, state)
		}
	}
	return s.is(trial{reached, b}, true)
}

func hasStalledThread(n *view.Node) bool {
	_, appending, applying := stallsOf(n)
	return appending > 0 || applying > 0
}

// othersGet tries whether an entry gets to the members that answer the leader, unless they are removed first.
func (s *statement) othersGet(e *raftpb.Entry) bool {
	l := s.narratedLeader()
	others := s.answerersOf(l)
	return len(others) > 0 && s.leaderGetsTo(func(v *view.View) bool {
		return every(others, func(n *view.Node) bool { return keepsEntry(v.Node(n.ID), e) || !v.Node(l.ID).Config.Has(n.ID) })
	})
}

// lastEntryOf returns the position of a node's last entry.
func lastEntryOf(n *view.Node) *raftpb.Entry {
	return &raftpb.Entry{Term: n.Log.Term(n.Log.Last()), Index: n.Log.Last()}
}

// catchesUp tries whether a member applies the entries that are committed now, unless it is removed first.
func catchesUp(s *statement) bool {
	id, l, committed := s.nodeID(0), s.narratedLeader().ID, s.highestCommit()
	return s.leaderGetsTo(func(v *view.View) bool { return v.Node(id).Applied >= committed || !v.Node(l).Config.Has(id) })
}

// changesMembers tries whether the leader's configuration changes when it applies the change in argument i.
func (s *statement) changesMembers(i int) bool {
	l := s.narratedLeader()
	e := s.unappliedChange(l, i)
	rejected := s.future().happened(func(event *view.Event) bool { return event.Kind == view.ConfigRejected && event.Index == e.Index })
	return rejected == nil && s.leaderGetsTo(func(v *view.View) bool { return v.Node(l.ID).Applied >= e.Index && v.Node(l.ID).Config != l.Config })
}

// narratorCoursePredictions has the checks of the sentences about what the nodes do next while a leader can commit.
func narratorCoursePredictions() checks {
	savesAndSends := prediction(func(s *statement) bool {
		e := s.narratedPut(1)
		return s.othersGet(e) && s.leaderGetsTo(func(v *view.View) bool { return savedEntry(v.Node(s.nodeID(0)), e) })
	})
	applies := func(s *statement) bool {
		return s.leaderGetsTo(func(v *view.View) bool { return v.Node(s.nodeID(1)).Applied >= s.narratedPut(0).Index })
	}
	return checks{
		"%v has a majority of the votes, and leads. It has a no-op entry for the others.": prediction(func(s *statement) bool {
			l := s.node(0)
			first := l.Log.Last()
			for l.Log.Term(first-1) == l.Term {
				first--
			}
			return len(l.Log.Entry(first).Data) == 0 && s.othersGet(l.Log.Entry(first))
		}),
		"%s waits at %v to be saved and committed.": prediction(func(s *statement) bool {
			e := s.narratedPut(0)
			return s.othersGet(e) && s.leaderGetsTo(func(v *view.View) bool {
				return v.Node(s.nodeID(1)).Commit >= e.Index && savedEntry(v.Node(s.nodeID(1)), e)
			})
		}),
		"%v has saved %s. The others still wait for it.":                 savesAndSends,
		"%v has received %s. It must save it before it answers.":         prediction(savesBeforeAnswer),
		"%s have received %s. They must save it before they answer.":     prediction(savesBeforeAnswer),
		"A majority has saved %s, so it is committed. %v must apply it.": prediction(applies),
		"%s is committed: a majority has saved it, although %v has not. The leader applies it after its own save.": prediction(func(s *statement) bool {
			id, e := s.nodeID(1), s.narratedPut(0)
			early := heldOn(s.future(), func(v *view.View) bool {
				return appliedEntry(v.Node(id), e) && !savedEntry(v.Node(id), e) && v.Node(id).Log.Compacted < e.Index
			})
			return applies(s) && !early
		}),
		"A majority has saved %s, so it is committed. %v must apply it, and answer the client.": prediction(func(s *statement) bool {
			id := s.waitingPut(0).ID
			answered := s.future().happened(func(e *view.Event) bool { return e.Kind == view.Acknowledged && e.Request().ID == id })
			return s.is(trial{answered != nil, s.future()}, true)
		}),
		"%s is committed: a majority has saved it. %v has applied it. The others apply it when they learn that it is committed.": prediction(func(s *statement) bool {
			b, index := s.future(), s.narratedPut(0).Index
			b.do("settle")
			return s.is(trial{every(b.view().Nodes, func(n *view.Node) bool { return !n.Up || n.Commit < index || n.Applied >= index }), b}, true)
		}),
		"%v has the entry %q. The change takes effect when the entry is committed and applied.": prediction(func(s *statement) bool { return s.changesMembers(1) }),
		"A majority has saved the entry %q, so it is committed. Each node changes its list of members when it applies the entry.": prediction(func(s *statement) bool {
			return s.changesMembers(0)
		}),
		"%v is a member now. %v must send it the entries that it does not have.":                     prediction(catchesUp),
		"%v has heard from the leader. Now it learns which entries are committed, and applies them.": prediction(catchesUp),
		"The nodes can reach one another again. %v must send the others the entries that they do not have.": prediction(func(s *statement) bool {
			return s.othersGet(lastEntryOf(s.node(0)))
		}),
		"The nodes can reach one another again. One has asked for votes meanwhile, and has a higher term than %v. So there will be an election.": prediction(
			func(s *statement) bool {
				return s.is(trial{s.future().happened(startsElection) != nil, s.future()}, true)
			}),
		"%v needs index %d, but the log of %v now begins at %d. When the leader finds this out, it sends its snapshot.": prediction(func(s *statement) bool {
			id, l := s.nodeID(0), s.nodeID(2)
			return s.leaderGetsTo(func(v *view.View) bool { return v.Node(id).Log.Compacted >= s.number(1) || !v.Node(l).Config.Has(id) })
		}),
	}
}

// savesBeforeAnswer tries whether each follower has saved a put when it first acknowledges it.
func savesBeforeAnswer(s *statement) bool { return every(s.nodeIDs(0), s.savesFirst) }

func (s *statement) savesFirst(id view.NodeID) bool {
	b, e := s.future(), s.narratedPut(1)
	for at := b.from + 1; at < b.lab.Len(); at++ {
		step := b.lab.Step(at)
		if hasEvent(step, func(event *view.Event) bool { return sendsMessage(event, acknowledgesEntry(id, e)) }) {
			return savedEntry(step.View.Node(id), e)
		}
	}
	return s.is(trial{false, b}, true) // it has not answered
}
