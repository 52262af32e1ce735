package truth

import (
	"fmt"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// tracePutOutcomeChecks has the checks of the last line of the trace of a put.
func tracePutOutcomeChecks() checks {
	return checks{
		"%v is committed": fact(func(s *statement) bool {
			term, index := s.position(0)
			return hasPosition(s.committedPuts(), term, index) && len(s.committedPuts()) == 1
		}),
		"the leader counts %v as committed, but has not saved it yet": general("raft.appendEntry", countsBeforeSaving),
		"it is committed %d times, as %s; the application must skip repeated proposals itself": general("Raft section 8", func(s *statement) bool {
			return len(s.committedPuts()) == s.int(0)
		}),
		"%v is not committed, but it is in the log of %s": fact(func(s *statement) bool {
			return len(s.committedPuts()) == 0 && slices.Equal(s.nodeIDs(1), s.v.Where(func(n *view.Node) bool { return s.holds(n, 0) }))
		}),
		"%v is in no log, but the message #%d %v->%v MsgApp still has it": fact(func(s *statement) bool {
			term, index := s.position(0)
			has := func(m *view.Message) bool { return m.ID == s.int(1) && hasPosition(m.Entries, term, index) }
			return s.isInNoLog(0) && slices.ContainsFunc(s.messagesLeft(), has)
		}),
		"%v is in no log; %v has removed it, but has not saved this yet": fact(func(s *statement) bool { return s.isInNoLog(0) && hasNotSavedRemoval(s) }),
		"it is on its way to a leader": fact(func(s *statement) bool {
			return len(s.committedPuts()) == 0 && s.isOnItsWay()
		}),
		"%v can never be committed, because %d/%d is committed": prediction(func(s *statement) bool {
			term, index := s.position(0)
			commits := func(b *branch) bool {
				return b.happened(func(e *view.Event) bool {
					entry := e.Entry()
					return e.Kind == view.Applied && entry.Term == term && entry.Index == index && e.Index <= b.view().Node(e.Node).Commit
				}) != nil
			}
			return s.wasCommitted(s.number(1), s.number(2)) && !s.tracedWasCommitted(term, index) && !slices.ContainsFunc(s.futures(), commits)
		}),
		"no log has it any more": fact(func(s *statement) bool {
			return len(s.tracedEntries()) > 0 && len(s.committedPuts()) == 0 && every(s.v.Nodes, func(n *view.Node) bool { return s.tracedIndex(n) == 0 })
		}),
		"no leader has appended it to its log":    fact(func(s *statement) bool { return len(s.tracedEntries()) == 0 }),
		"%s; the client waits for %v to apply it": fact(waitsForApplication),
		"%s; the put will never be acknowledged":  prediction(isNeverAnswered),
		"%s; %v got it in a snapshot and never applies the entry, so the client gets no answer": prediction(func(s *statement) bool {
			return s.node(1).Log.Compacted >= s.committedPuts()[0].Index && isNeverAnswered(s)
		}),
		"%s; its commit would violate safety, because %d/%d is committed": general("Raft 5.4.3", func(s *statement) bool {
			first := s.tracedEntries()[0]
			return s.excludesEntry(s.number(1), s.number(2), first.Term, first.Index)
		}),
		"%v answered 204, and did not wait for the commit": fact(func(s *statement) bool {
			return s.has204(s.traced()) && s.traced().Step == s.at && s.nodeID(0) == s.id
		}),
		"a plain HTTP PUT, or put with nowait, would be answered 204, and lost": prediction(ofTraced((*statement).isLost)),
	}.and(after204Checks(ofTraced), wording("%s: %s"), elsewhere("%v is in no known log; the log of %s is not known"))
}

// committedPuts returns the committed entries of the traced put.
func (s *statement) committedPuts() []raftpb.Entry {
	return slices.DeleteFunc(s.tracedEntries(), func(e raftpb.Entry) bool { return !s.tracedWasCommitted(e.Term, e.Index) })
}

// isInNoLog reports whether the entry that is argument i is neither committed nor in a log.
func (s *statement) isInNoLog(i int) bool {
	return !s.tracedWasCommitted(s.position(i)) && every(s.v.Nodes, func(n *view.Node) bool { return !s.holds(n, i) })
}

// messagesLeft returns the messages in flight, and those of Readies that have the stage send left.
func (m *moment) messagesLeft() (all []*view.Message) {
	for _, f := range m.v.Messages {
		all = append(all, f.Message)
	}
	for _, n := range m.v.Nodes {
		all = append(all, m.unsentByProgram(n)...)
		if slices.Contains(n.StagesLeft(), view.Send) {
			all = append(all, n.Ready.Messages...)
		}
	}
	return all
}

// isOnItsWay reports whether a MsgProp, a MsgReadIndex or a MsgReadIndexResp has the traced request. raft shows its new
// messages only in a Ready, so a branch lets each node take the next one.
func (s *statement) isOnItsWay() bool {
	carries := func(m *view.Message) bool { return m.Type != raftpb.MsgApp && s.hasTraced(m) }
	if slices.ContainsFunc(s.messagesLeft(), carries) {
		return true
	}
	b := s.futures()[0]
	s.void = b.overtaken()
	return b.happened(func(e *view.Event) bool {
		return e.Kind == view.Took && slices.ContainsFunc(e.Ready().Messages, carries)
	}) != nil
}

// hasNotSavedRemoval checks that node 1 had the entry that is argument 0, and has made no fsynced write of entries at or
// before its index since.
func hasNotSavedRemoval(s *statement) bool {
	_, index := s.position(0)
	for step := s.at; !s.holds(s.step(step).View.Node(s.nodeID(1)), 0); step-- {
		e := s.rewound(step).inStep(view.SavedWAL, s.nodeID(1))
		if e == nil || !e.Synced || e.Count == 0 {
			continue
		}
		// A Ready from before the removal can still save the entry itself, or the ones before it.
		number := uint64(savingReady(s.rewound(step).former(e.Node)).Number)
		_, taken := s.rewound(step).lastEvent(func(took *view.Event) bool {
			return took.Kind == view.Took && took.Node == e.Node && took.Index == number
		})
		if e.Ready().Entries[0].Index <= index && !s.holds(s.step(taken).View.Node(e.Node), 0) {
			return false
		}
	}
	return s.node(1).Up
}

// waitsForApplication checks that the client waits, and that its node has not skipped each entry of the put with a
// snapshot.
func waitsForApplication(s *statement) bool {
	n := s.node(1)
	ahead := func(e raftpb.Entry) bool { return e.Index > n.Log.Compacted || !s.tracedWasCommitted(e.Term, e.Index) }
	applies := slices.Contains(n.StagesLeft(), view.Publish)
	return s.clientWaits() && n.ID == s.id && (applies || slices.ContainsFunc(s.tracedEntries(), ahead) || s.isOnItsWay())
}

func isNeverAnswered(s *statement) bool {
	return s.clientWaits() && every(s.futures(), func(b *branch) bool { return b.happened(s.isAbout(view.Acknowledged)) == nil })
}

// futures returns branches that give the traced request a chance. In the first one, the cluster is repaired. In each of the
// others, a node that has a put, or can get it back, is also helped to win an election.
func (s *statement) futures() []*branch {
	all := []*branch{remember(s.moment, "trace: repaired", func() *branch {
		b := s.branch()
		b.repairForTrace()
		return b
	})}
	if s.traced().Kind != view.PutRequest {
		return all
	}
	for _, n := range s.v.Nodes {
		receives := func(m *view.Message) bool { return m.To == n.ID && s.hasTraced(m) }
		hasInWAL := n.Up && n.Overwritten > 0
		if s.tracedIndex(n) != 0 || hasInWAL || slices.ContainsFunc(s.messagesLeft(), receives) {
			all = append(all, remember(s.moment, fmt.Sprint("trace: favours ", n.ID, s.id), func() *branch { return s.favouring(n) }))
		}
	}
	return all
}

// favouring returns a branch in which node n gets its messages and campaigns. The other nodes restart first, so that they
// forget their leader, except for that of the client.
func (s *statement) favouring(n *view.Node) *branch {
	b := s.branch()
	for _, other := range s.v.Nodes {
		if other.ID != s.id && (other.ID != n.ID || n.Overwritten > 0) {
			b.do("crash %d", other.ID)
			b.do("restart %d", other.ID)
		}
	}
	b.do("restart %d", n.ID)
	b.do("heal")
	for _, f := range s.v.Messages {
		if f.To == n.ID && s.hasTraced(f.Message) {
			b.do("deliver #%d", f.ID)
		}
	}
	b.do("ready %d", n.ID)
	for range 3 {
		b.do("campaign %d", n.ID)
		b.do("settle")
	}
	b.repairForTrace()
	return b
}

// repairForTrace ends the faults of links, nodes and loops, and runs until delayed messages and stalls have ended.
func (b *branch) repairForTrace() {
	const ticks = 45
	b.do("heal")
	b.do("loop all default")
	for _, id := range b.view().Where((*view.Node).Down) {
		b.do("restart %d", id)
	}
	b.until(ticks, func(*view.View) bool { return false })
}

// traceReadChecks has the checks of the steps of a read.
func traceReadChecks() checks {
	takes := func(applied func(s *statement, n *view.Node) bool) check {
		return fact(func(s *statement) bool {
			return s.nodeID(0) == s.id && s.hasReadState(s.inStep(view.Took, s.id), s.number(1)) && applied(s, s.node(0))
		})
	}
	return checks{
		"%v sent heartbeats for read request %s to %s": fact(func(s *statement) bool {
			return every(s.nodeIDs(2), func(to view.NodeID) bool {
				return slices.ContainsFunc(s.sentInStep(s.nodeID(0)), func(m *view.Message) bool {
					return m.Type == raftpb.MsgHeartbeat && m.To == to && s.readOf(m) == s.text(1)
				})
			})
		}),
		"%v received #%d, the answer of %v to a heartbeat for read request %s": fact(func(s *statement) bool {
			m := s.inStep(view.Delivered, s.nodeID(0)).Message()
			return m.ID == s.int(1) && m.Type == raftpb.MsgHeartbeatResp && m.From == s.nodeID(2) && s.readOf(m) == s.text(3)
		}),
		"%s; %v sent it in step %d, before the client asked": fact(func(s *statement) bool {
			arrived := s.step(s.at).Message
			same := func(m *view.Message) bool {
				return m.Type == arrived.Type && m.Context == arrived.Context && m.To == arrived.To
			}
			return s.int(2) < s.traced().Step && slices.ContainsFunc(s.rewound(s.int(2)).sentInStep(s.nodeID(1)), same)
		}),
		"lost: %v stepped down, and raft dropped its unconfirmed reads": general("raft.reset", func(s *statement) bool {
			was, n := s.former(s.nodeID(0)), s.node(0)
			return leads(was) && (!leads(n) || n.Term > was.Term) && s.isUnconfirmed(n.ID)
		}),
		"lost: %v went down before it confirmed the read": fact(func(s *statement) bool {
			return s.endsInStep(s.nodeID(0)) && s.isUnconfirmed(s.nodeID(0))
		}),
		"%v took a Ready with read index %d, and waits: it has applied only index %d": takes(func(s *statement, n *view.Node) bool {
			return n.Applied == s.number(2) && n.Applied < s.number(1) && s.clientWaits()
		}),
		"%v has applied index %d, so the wait ends": fact(func(s *statement) bool {
			return s.former(s.id).Applied < s.number(1) && s.node(0).Applied == s.number(1) && s.ofClient(view.Acknowledged) != nil
		}),
		"%v took a Ready with read index %d, which it has applied already": takes(func(s *statement, n *view.Node) bool { return n.Applied >= s.number(1) }),
	}
}

// traceLaterReadChecks has the checks of the heartbeats of a later read that count for the traced one.
func traceLaterReadChecks() checks {
	return checks{
		"read request %s reached %v later; a quorum for that read also confirms this one": general("raft: readOnly.advance", func(s *statement) bool {
			own := fmt.Sprint(s.traced().ID)
			return s.step(s.at).Message.Context == s.text(0) && s.lastQueued(s.nodeID(1), s.text(0)) >= s.lastQueued(s.nodeID(1), own)
		}),
		"read request %s reached %v later; an answer for that read also counts for this one": general("raft 3.7: readOnly.recvAck", func(s *statement) bool {
			m := s.received()
			own := slices.Index(s.queuedReads(m.To, m.Term), fmt.Sprint(s.traced().ID))
			return s.readOf(m) == s.text(0) && m.To == s.nodeID(1) && 0 <= own && own < readCount(m)
		}),
	}
}

// hasReadState reports whether an event takes a Ready with a read index for the traced read. Index 0 stands for any.
func (s *statement) hasReadState(e *view.Event, index uint64) bool {
	if e.Kind != view.Took {
		return false
	}
	for _, state := range e.Ready().ReadStates {
		if string(state.RequestCtx) == fmt.Sprint(s.traced().ID) && (index == 0 || state.Index == index) {
			return true
		}
	}
	return false
}

// lastRead returns a node's newest event of some kinds about a read, and its step. raftEventChecks judges these events.
func (m *moment) lastRead(id view.NodeID, context string, kinds ...view.EventKind) (*view.Event, int) {
	return m.lastEvent(func(e *view.Event) bool {
		return e.Node == id && slices.Contains(kinds, e.Kind) && e.ReadContext() == context
	})
}

// lastQueued returns the step in which a leader has last added a read to its queue.
func (m *moment) lastQueued(id view.NodeID, context string) int {
	_, step := m.lastRead(id, context, view.ReadIndexed)
	return step
}

// isUnconfirmed reports whether a node has got the traced read as a leader, and has not confirmed it since.
func (s *statement) isUnconfirmed(id view.NodeID) bool {
	e, _ := s.lastRead(id, fmt.Sprint(s.traced().ID), view.ReadPostponed, view.ReadIndexed, view.ReadConfirmed)
	if e != nil && e.Kind == view.ReadConfirmed && s.v.Node(id).Raft == view.Raft37 { // it queues each copy of a MsgReadIndex
		own := fmt.Sprint(s.traced().ID)
		queued := count(s.queuedReads(id, e.Term), func(read string) bool { return read == own })
		return queued > s.confirmations(&view.Node{ID: id, Term: e.Term}, own)
	}
	return e != nil && e.Kind != view.ReadConfirmed
}

// traceReadOutcomeChecks has the checks of the last line of the trace of a read.
func traceReadOutcomeChecks() checks {
	isAnswered := func(s *statement) bool {
		e, _ := s.lastEvent(s.isAbout(view.Acknowledged))
		return e != nil
	}
	return checks{
		"it was answered": fact(isAnswered),
		"it was answered, but the answer is stale: request %d had been acknowledged before, and has put another value": fact(func(s *statement) bool {
			read, _ := s.lastEvent(s.isAbout(view.Acknowledged))
			put, at := s.lastEvent(func(e *view.Event) bool {
				return e.Kind == view.Acknowledged && e.Request().ID == s.number(0)
			})
			asked, written := read.Request(), put.Request()
			return at < asked.Step && written.Key == asked.Key && written.Value != asked.Value
		}),
		"it was not answered, and will not be": prediction(func(s *statement) bool {
			return !isAnswered(s) && s.futures()[0].happened(s.isAbout(view.Acknowledged)) == nil
		}),
		"no node works on it any more, and raft does not repeat a read; it will never be answered": prediction(isNeverAnswered),
		"it is not answered yet: %s": fact((*statement).clientWaits),
		"%v has applied index %d, and waits for read index %d": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && s.hasReadState(e, s.number(2)) })
			return e != nil && s.node(0).Applied == s.number(1) && s.number(1) < s.number(2)
		}),
		"%v has applied read index %d, but its Ready loop has not reached answerReads": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Node == s.id && s.hasReadState(e, s.number(1)) })
			return e != nil && s.node(0).Applied >= s.number(1) && s.node(0).Stage != view.NoStage && !isAnswered(s)
		}),
		"the read index is in the next Ready of %v": prediction(func(s *statement) bool {
			b := s.futures()[0]
			s.void = b.overtaken()
			e := b.happened(func(e *view.Event) bool { return e.Kind == view.Took && e.Node == s.nodeID(0) })
			return e != nil && s.hasReadState(e, 0)
		}),
		"%v holds it back until a MsgAppResp lets it commit an entry as the leader": general("raft.releasePendingReadIndexMessages", func(s *statement) bool {
			e, _ := s.lastRead(s.nodeID(0), fmt.Sprint(s.traced().ID), view.ReadPostponed, view.ReadIndexed, view.ReadConfirmed)
			return s.node(0).Up && e.Kind == view.ReadPostponed
		}),
		"it is in %v, whose Ready loop waits for the disk": fact(func(s *statement) bool {
			isHeld := s.traced().Kind == view.ReadRequest && s.waitsForQuorum() || s.isOnItsWay()
			return s.isInFsync(s.nodeID(0)) && isHeld
		}),
		"a message with the read or its read index is on its way": fact((*statement).isOnItsWay),
		"%v waits for a quorum, and has no answer from %s": fact(func(s *statement) bool {
			return s.waitsForQuorum() && slices.Equal(s.nodeIDs(1), s.silentVoters())
		}),
		"%v waits for another answer to a heartbeat": general("raft.stepLeader: MsgHeartbeatResp", func(s *statement) bool {
			return s.waitsForQuorum() && len(s.silentVoters()) == 0
		}),
	}.and(elsewhere("it is not answered yet; the client waits for %v"))
}

func (s *statement) waitsForQuorum() bool { return leads(s.node(0)) && s.isUnconfirmed(s.nodeID(0)) }

// silentVoters returns the other voters of leader 0 that have not answered a heartbeat for the traced read.
func (s *statement) silentVoters() []view.NodeID {
	leader, context := s.node(0), fmt.Sprint(s.traced().ID)
	return slices.DeleteFunc(votersOf(leader.Config), func(id view.NodeID) bool {
		return s.hasAcknowledged(leader, id, context, s.confirmations(leader, context))
	})
}
