package truth

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file has the checks of what why, trace and the narrator say about the storage threads.

// majoritySaves reports whether a majority answers a leader, and no stalled append thread holds these answers back.
func (s *statement) majoritySaves(l *view.Node) bool {
	return holdsForMajority(l.Config, func(id view.NodeID) bool { return acknowledges(s.v, l.ID, id) })
}

// savingReady returns the Ready that a node saves now or next.
func savingReady(n *view.Node) *view.Ready {
	if n.Threads != nil {
		return n.Threads.Append.Queue[0]
	}
	return n.Ready
}

// awaiting returns the Readies in a thread's queue for which it has yet to run a stage.
func awaiting(t *view.Thread, stage view.Stage) (readies []*view.Ready) {
	for i, rd := range t.Queue {
		at := slices.Index(rd.Plan, stage)
		if at >= 0 && (i > 0 || at >= slices.Index(rd.Plan, t.Stage)) {
			readies = append(readies, rd)
		}
	}
	return readies
}

// queuedResponses returns the responses that a node's append thread has yet to deliver.
func queuedResponses(n *view.Node) (all []*view.Message) {
	if n.Threads != nil {
		for _, rd := range awaiting(&n.Threads.Append, view.SendResponses) {
			all = append(all, rd.Append.Responses...)
		}
	}
	return all
}

// numbered returns the Ready whose number is argument i, nil if a list lacks it.
func (s *statement) numbered(readies []*view.Ready, i int) *view.Ready {
	if at := slices.IndexFunc(readies, func(rd *view.Ready) bool { return rd.Number == s.int(i) }); at >= 0 {
		return readies[at]
	}
	return nil
}

// threadOf returns the thread of a node that a text names, by its title or by the type of its messages.
func threadOf(n *view.Node, name string) *view.Thread {
	if name == "append thread" || name == "MsgStorageAppend" {
		return &n.Threads.Append
	}
	return &n.Threads.Apply
}

func whyThreadChecks() checks {
	return checks{
		"%v leads, but no quorum can save new entries: %s": prediction(func(s *statement) bool { return s.cannotCommit(s.node(0)) }),
		"%v refuses puts, because its unapplied entries fill MaxUncommittedEntriesSize: %s": prediction(func(s *statement) bool {
			return s.part(1).nodeID(0) == s.nodeID(0) && s.refusesPut(s.nodeID(0))
		}),
		"raft counts the leader's own copy when the append thread has saved it": general("raft.appendEntry of 3.7: msgsAfterAppend", func(s *statement) bool {
			l := s.leader()
			return s.member() == l.ID && l.Threads != nil && progressOf(l, l.ID).Match < l.Log.Last()
		}),
	}
}

// lastTakenHas reports whether a Ready that the subject has taken since its start has a content.
func (s *statement) lastTakenHas(has func(rd *view.Ready) bool) bool {
	e, _ := s.lastEvent(func(e *view.Event) bool {
		return e.Node == s.id && (e.Kind == view.Started || e.Kind == view.Took && has(e.Ready()))
	})
	return e.Kind == view.Took
}

// isUnqueued reports whether no thread of the subject has got a Ready with a content. raft's lane can have it.
func (s *statement) isUnqueued(has func(rd *view.Ready) bool) bool {
	return !s.lastTakenHas(func(rd *view.Ready) bool { return rd != s.subject().Ready && has(rd) })
}

func whyQueueChecks() checks {
	hasIndex := func(s *statement, entries []raftpb.Entry) bool {
		return slices.ContainsFunc(entries, func(e raftpb.Entry) bool { return e.Index == s.index })
	}
	return checks{
		"the next stage of the %s of %v is %v, for Ready #%d": fact(func(s *statement) bool {
			t := threadOf(s.node(1), s.text(0))
			return t.Stage == s.args[2] && t.Queue[0].Number == s.int(3)
		}),
		"responses of the %s of %v wait for raft": fact(func(s *statement) bool {
			return s.node(1).Threads.Responses[0].Lane.String()+" thread" == s.text(0)
		}),
		"%s is in the append queue of %v, with Ready #%d": fact(func(s *statement) bool {
			rd := s.numbered(awaiting(&s.node(1).Threads.Append, view.SendResponses), 2)
			return slices.ContainsFunc(rd.Append.Responses, func(m *view.Message) bool { return m.To != m.From && hasContent(m, s.text(0)) })
		}),
		"%ss in its queue: %d; %s": fact(func(s *statement) bool { return len(threadOf(s.subject(), s.text(0)).Queue) == s.int(1) }),
		"it is not applied: %s":    fact(func(s *statement) bool { return s.subject().Applied < s.index }),
		"it is in the append queue, in snapshot %d/%d of Ready #%d": fact(func(s *statement) bool {
			snapshot := s.numbered(awaiting(&s.subject().Threads.Append, view.ApplySnapshot), 2).Snapshot
			return snapshot.Term == s.number(0) && snapshot.Index == s.number(1) && s.index <= snapshot.Index
		}),
		"it is in a snapshot that raft has yet to give to the append thread": fact(func(s *statement) bool {
			return s.index <= s.subject().Log.Compacted && s.isUnqueued(func(rd *view.Ready) bool { return rd.Snapshot != nil && rd.Snapshot.Index >= s.index })
		}),
		"it is in the apply queue, in CommittedEntries of Ready #%d": fact(func(s *statement) bool {
			return hasIndex(s, s.numbered(awaiting(&s.subject().Threads.Apply, view.Publish), 0).CommittedEntries)
		}),
		"it is in the append queue, in Entries of Ready #%d, and raft returns only saved entries as committed": general("raftLog.maxAppliableIndex",
			func(s *statement) bool { return hasIndex(s, s.numbered(s.subject().Threads.Append.Queue, 0).Entries) }),
		"raft has yet to give it to the apply thread": fact(func(s *statement) bool {
			return s.isUnqueued(func(rd *view.Ready) bool { return hasIndex(s, rd.CommittedEntries) })
		}),
	}
}

func traceQueueChecks() checks {
	lists := func(lane view.Lane, stage view.Stage, entries func(*view.Ready) []raftpb.Entry) check {
		return fact(func(s *statement) bool {
			hasPut := func(rd *view.Ready) bool { return s.hasTraced(&view.Message{Entries: entries(rd)}) }
			return slices.Equal(s.nodeIDs(1), s.v.Where(func(n *view.Node) bool {
				return n.Threads != nil && slices.ContainsFunc(awaiting(n.Threads.Thread(lane), stage), hasPut)
			}))
		})
	}
	return checks{
		"%s; it is in the append queue of %s": lists(view.AppendLane, view.SaveWAL, func(rd *view.Ready) []raftpb.Entry { return rd.Entries }),
		"%s; it is in the apply queue of %s":  lists(view.ApplyLane, view.Publish, func(rd *view.Ready) []raftpb.Entry { return rd.CommittedEntries }),
	}
}

func narratorThreadChecks() checks {
	return checks{
		"%s is committed: a majority has saved it, although %v has not. The leader applies it after its own save.": fact(func(s *statement) bool {
			l, e := s.node(1), s.narratedPut(0)
			return s.isCommittedEntry(e) && s.majoritySaved(l, e) && !savedEntry(l, e)
		}),
		"%s is committed, but it waits: %s.": fact(func(s *statement) bool {
			e := s.narratedPut(0)
			return s.isCommittedEntry(e) && s.obstacleHolds(1) && !appliedEntry(s.part(1).node(0), e)
		}),
		"%v still leads, and a majority can save its entries, although %s.": fact(func(s *statement) bool {
			return leads(s.node(0)) && s.majoritySaves(s.node(0)) && s.obstacleHolds(1)
		}),
	}
}
