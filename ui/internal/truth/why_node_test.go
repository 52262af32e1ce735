package truth

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func isMember(v *view.View, id view.NodeID) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Up && n.Config.Has(id) })
}

// follows checks the arguments node and role of a follower or learner.
func follows(s *statement, lead view.NodeID, term uint64) bool {
	n := s.node(0)
	return n.Up && n.Role == view.Follower && n.Lead == lead && n.Term == term && slices.Contains(n.Config.Learners, n.ID) == (s.text(1) == "learner")
}

func whyNodeChecks() checks {
	return checks{
		"%v is a member, but it was never started": fact(func(s *statement) bool { return s.node(0) == nil && isMember(s.v, s.id) }),
		"%v was never started, and it is not a member": fact(func(s *statement) bool {
			return s.node(0) == nil && !isMember(s.v, s.id)
		}),
		"%v is starting; the next stage of its start is %v": fact(func(s *statement) bool {
			return !s.node(0).Up && s.node(0).Stage == s.args[1]
		}),
		"%v was removed from the cluster, and still runs": fact(func(s *statement) bool { return s.node(0).Up && !s.node(0).Config.Has(s.id) }),
		"%v was removed from the cluster and has stopped; its ID cannot be used again": prediction(func(s *statement) bool {
			b := s.branch()
			return !s.node(0).Up && (!b.do("add %d", s.id) || b.lab.Step(s.at+1).Refusal() != nil)
		}),
		"%v stopped with the same error as %v": fact(func(s *statement) bool {
			return !s.node(0).Up && !s.node(1).Up && s.node(0).FailureText().String() == s.node(1).FailureText().String()
		}),
		"%v stopped by itself: %s": fact(func(s *statement) bool { return !s.node(0).Up && s.node(0).FailureText().String() == s.text(1) }),
		"its disk has the log up to index %d, and term %d": fact(func(s *statement) bool {
			return s.subject().Log.Last() == s.number(0) && s.subject().Term == s.number(1)
		}),
	}
}

func whyRoleChecks() checks {
	return checks{
		"%v leads term %d": fact(func(s *statement) bool { return leadsTerm(s, 0) }),
		"%v leads the newer term %d, and the nodes that know this term ignore %v": general("raft.Step: m.Term < r.Term", func(s *statement) bool {
			return leadsTerm(s, 0) && s.node(2).Term < s.number(1)
		}),
		"its log ends with %d/%d; the first entry after its commit index is %s": fact(func(s *statement) bool {
			_, index := s.position(2)
			return s.endsWith(s.subject().Log, 0) && index == s.subject().Commit+1
		}),
		"all entries of its log are committed, up to %d/%d": fact(func(s *statement) bool {
			return s.endsWith(s.subject().Log, 0) && s.subject().Commit == s.number(1)
		}),
		"%v is a %s at term %d, and knows no leader": fact(func(s *statement) bool { return follows(s, 0, s.number(2)) }),
		"%v is a %s of %v at term %d":                fact(func(s *statement) bool { return follows(s, s.nodeID(2), s.number(3)) }),
		"%v hears from no leader; its election timeout ends in %d ticks": fact(func(s *statement) bool {
			heard := func(l *view.Node) bool {
				return leads(l) && progressOf(l, s.id) != nil && arrives(s.v, l.ID, s.id) && l.Term >= s.subject().Term
			}
			return !slices.ContainsFunc(s.v.Nodes, heard) && isAboutSubject(s) && ticksToTimeout(s.subject()) == s.int(1)
		}),
		"it is processing Ready #%d; stages left: %s": fact(func(s *statement) bool {
			n := s.subject()
			left := n.Ready.Plan[slices.Index(n.Ready.Plan, n.Stage):]
			return n.Ready.Number == s.int(0) && s.text(1) == say.English(say.Join(left, ", "))
		}),
		"a Ready waits to be taken": fact(func(s *statement) bool { return s.subject().ReadyWaiting }),
		"reads that it has not answered: %d": fact(func(s *statement) bool {
			return count(s.v.Requests, func(r *view.Request) bool { return r.Node == s.id && r.Kind == view.ReadRequest }) == s.int(0)
		}),
		"read requests that wait for a quorum of heartbeat answers: %d": general("readOnly.recvAck", func(s *statement) bool {
			return leads(s.subject()) && int(s.subject().WaitingReads().Queued.Len) == s.int(0)
		}),
		"its configuration is still joint: raft should leave it by itself, but the log has no entry for that": fact(func(s *statement) bool {
			l := s.leader()
			return l.Config.AutoLeave && len(l.Config.Outgoing) > 0 && l.Log.NextConfChange(l.Applied+1) == 0
		}),
		"raft 3.7 drops its own proposal to leave during a transfer, and repeats it only when it applies the next entry": general(
			"raft.appliedTo of 3.7", func(s *statement) bool { return s.leader().Raft == view.Raft37 }),
		"it has applied entries up to index %d; its commit index is %d": fact(func(s *statement) bool {
			return s.subject().Applied == s.number(0) && s.subject().Commit == s.number(1)
		}),
	}
}

// probedSince reports whether the leader has probed the node of the question in each step from one on.
func (s *statement) probedSince(step *view.Step) bool {
	l := s.leader()
	return !s.anyStep(step.View.Step, s.at, func(x *view.Step) bool {
		p := progressOf(x.View.Node(l.ID), s.id)
		return p == nil || p.State != view.StateProbe
	})
}

// choseSnapshotEarly checks that a member's progress was in the state snapshot before its match got to argument 2.
func choseSnapshotEarly(s *statement) bool {
	knewLess := s.anyStep(0, s.at, func(x *view.Step) bool {
		l := x.View.Node(s.nodeID(0))
		if l == nil {
			return false
		}
		p := progressOf(l, s.id)
		return p != nil && p.State == view.StateSnapshot && p.Match < s.number(2)
	})
	p := progressOf(s.leader(), s.id)
	return p.State == view.StateSnapshot && p.Match == s.number(2) && knewLess
}

func whyReplicationChecks() checks {
	progress := func(s *statement) *view.Progress { return progressOf(s.leader(), s.id) }
	// began checks the step in argument i, in which a probe began with an event of the leader.
	began := func(i int, matches func(s *statement, e *view.Event) bool) check {
		return fact(func(s *statement) bool {
			return s.probedSince(s.stepAt(i)) && hasEvent(s.stepAt(i), func(e *view.Event) bool { return e.Node == s.leader().ID && matches(s, e) })
		})
	}
	needsSnapshot := func(s *statement, i int) bool {
		return progress(s).State == view.StateSnapshot && s.leader().Log.Entry(s.number(i)) == nil && s.number(i) == progress(s).Match+1
	}
	return checks{
		"it is not in the configuration of leader %v, which sends it nothing": general("raft.bcastAppend", func(s *statement) bool { return progressOf(s.node(0), s.id) == nil }),
		"it has acknowledged entries up to index %d, but the log of %v ends with %d/%d": fact(func(s *statement) bool {
			return progress(s).Match == s.number(0) && s.endsWith(s.node(1).Log, 2) && s.number(0) < s.number(3)
		}),
		"its log ends with %d/%d, and it has acknowledged nothing to leader %v in term %d": fact(hasAcknowledgedNothing),
		"it has all entries of the leader, up to %d/%d": fact(func(s *statement) bool {
			return s.endsWith(s.leader().Log, 0) && s.hasOfLeader(s.subject(), s.number(1))
		}),
		"%v sends it the snapshot at %d, because the leader's log no longer has entry %d; until there is a report about the snapshot, " +
			"the leader sends no entries": general("Progress.IsPaused", func(s *statement) bool {
			isIt := func(m *view.Message) bool {
				return m.To == s.id && m.Snapshot != nil && m.Snapshot.Index == s.number(1)
			}
			rd := s.leader().Ready
			inFlight := slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return isIt(f.Message) })
			return needsSnapshot(s, 2) && (inFlight || rd != nil && slices.ContainsFunc(rd.Messages, isIt))
		}),
		"it needs a snapshot, because the log of %v no longer has entry %d; until there is a report about the snapshot, the leader sends no entries": general(
			"Progress.IsPaused", func(s *statement) bool { return needsSnapshot(s, 1) }),
		"%v chose a snapshot before it knew that %v has the entries up to index %d; until there is a report about the snapshot, " +
			"the leader sends no entries": fact(choseSnapshotEarly),
		"its window is full: %v has sent %d MsgApps, and waits for an answer before it sends more": general("Inflights.Full", func(s *statement) bool {
			return s.int(1) == s.lab.Settings().Inflight && int(progress(s).Inflight) == s.int(1)
		}),
		"its window of %d bytes is full: %v waits for an answer before it sends more entries": general("Inflights.Full", func(s *statement) bool {
			return s.fillsBytes(s.node(1), progress(s), 0)
		}),
		"it does so because it was elected in %s, and %v has not acknowledged anything since": began(0, func(s *statement, e *view.Event) bool {
			return isElected(e) && progress(s).Match == 0
		}),
		"it does so because %v became a member in %s, and has not acknowledged anything since": began(1, func(s *statement, e *view.Event) bool {
			return e.Kind == view.ConfigChanged && progress(s).Match == 0
		}),
		"it does so because %v was reported as unreachable in %s": began(1, func(s *statement, e *view.Event) bool {
			return e.Kind == view.Unreachable && e.Peer == s.id
		}),
		"it does so because it got the report about its snapshot to %v in %s": began(1, func(s *statement, e *view.Event) bool {
			return e.Kind == view.SnapshotReported && e.Peer == s.id
		}),
		"%v rejected a MsgApp in %s: %s": began(1, func(s *statement, e *view.Event) bool {
			return e.Kind == view.Delivered && e.Peer == s.id && e.Message().Reject
		}),
	}.and(whyProbeChecks())
}

// fillsBytes reports whether argument i is MaxInflightBytes, and the entries that a paused member has not acknowledged reach it.
// The leader's log of an earlier step has those that it has compacted since.
func (s *statement) fillsBytes(l *view.Node, p *view.Progress, i int) bool {
	var bytes uint64
	for index := s.firstInWindow(l.ID, p); index < p.Next; index++ {
		step := s.at
		for s.step(step).View.Node(l.ID).Log.Entry(index) == nil {
			step--
		}
		bytes += uint64(len(s.step(step).View.Node(l.ID).Log.Entry(index).Data))
	}
	return p.Paused && s.number(i) == s.lab.Settings().InflightBytes && bytes >= s.number(i)
}

// firstInWindow returns the first index that a member's window can count. raft frees only whole MsgApps, and one that was
// sent after a probe can begin with entries that an older MsgApp has delivered.
func (m *moment) firstInWindow(leader view.NodeID, p *view.Progress) uint64 {
	first := p.Match + 1
	for step := m.at; step >= 0; step-- {
		all := m.step(step).View.Node(leader).Progress
		i := slices.IndexFunc(all, func(then view.Progress) bool { return then.ID == p.ID })
		if i < 0 || all[i].State != view.StateReplicate {
			break
		}
		if all[i].Next <= p.Match+1 { // a MsgApp has begun here
			return all[i].Next
		}
		first = all[i].Match + 1
	}
	return first
}

const unacknowledgedFormat = "for %v, %s"

// member returns the node for which a reason says why it has not acknowledged an entry.
func (s *statement) member() view.NodeID {
	if row := s.within("  %v  %s (match %d, %s): %s", unacknowledgedFormat); row != nil {
		return row.nodeID(0)
	}
	return s.id
}

// inFlight returns the message in flight that the arguments number, sender, receiver and type name, nil for none.
func (s *statement) inFlight() *view.Message {
	for _, f := range s.v.Messages {
		if f.ID == s.int(0) && f.From == s.nodeID(1) && f.To == s.nodeID(2) && f.Type == s.args[3] && hasContent(f.Message, s.text(4)) {
			return f.Message
		}
	}
	return nil
}

// hasContent reports whether a message is of the kind that some words name.
func hasContent(m *view.Message, words string) bool {
	switch {
	case strings.HasSuffix(words, "acknowledgement"):
		return m.Type == raftpb.MsgAppResp && !m.Reject
	case strings.HasSuffix(words, "rejection of a MsgApp"):
		return m.Type == raftpb.MsgAppResp && m.Reject
	case strings.HasSuffix(words, "the entry"), words == "the MsgApp":
		return len(m.Entries) > 0 || m.Snapshot != nil
	case strings.HasSuffix(words, "commit index"):
		return m.Commit > 0
	case words == "the request":
		return m.Type == raftpb.MsgVote || m.Type == raftpb.MsgPreVote
	case words == "its answer":
		return m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp
	}
	return words == ""
}

func whyReasonChecks() checks {
	progress := func(s *statement) *view.Progress { return progressOf(s.leader(), s.member()) }
	windowFull := general("Inflights.Full", func(s *statement) bool {
		return int(progress(s).Inflight) == s.int(0) && s.int(0) == s.lab.Settings().Inflight
	})
	return checks{
		"%v is not in the configuration of leader %v, which sends it nothing": general("raft.bcastAppend", func(s *statement) bool {
			return leads(s.node(1)) && progressOf(s.node(1), s.nodeID(0)) == nil
		}),
		"%v has lost entries: its log ends with index %d, but it has acknowledged index %d, so raft panics on it at each " +
			"heartbeat of %v": general("raftLog.commitTo", func(s *statement) bool {
			l := s.node(3)
			return s.node(0).Log.Last() == s.number(1) && progressOf(l, s.nodeID(0)).Match == s.number(2) && min(s.number(2), l.Commit) > s.number(1)
		}),
		"only a new member with an unused ID can replace %v": general("Raft §5.2: a vote is persistent", func(s *statement) bool {
			return !s.keepsAcknowledged(s.nodeID(0)) && hasQuorumOf(s.leader().Config, s.keepsAcknowledged)
		}),
		"the quorum of %v is gone, so it cannot add a member": general("stepLeader: a change is an entry", func(s *statement) bool {
			return leads(s.node(0)) && !hasQuorumOf(s.node(0).Config, s.keepsAcknowledged)
		}),
		"%v waits for %s to acknowledge %d/%d": fact(func(s *statement) bool {
			l := s.node(0)
			isAwaited := func(id view.NodeID) bool { return progressOf(l, id).Match < s.number(3) }
			return leads(l) && l.Log.Term(s.number(3)) == s.number(2) && l.Commit < s.number(3) && every(s.nodeIDs(1), isAwaited)
		}),
		"#%d %v->%v %v%s is in flight": fact(func(s *statement) bool { return s.inFlight() != nil }),
		"#%d %v->%v %v%s waits: %v is stalled for %d more ticks": fact(func(s *statement) bool {
			return s.inFlight().To == s.nodeID(5) && int(s.node(5).StalledTicks) == s.int(6)
		}),
		"%s is in %v's Ready #%d; the next stage is %v": fact(func(s *statement) bool {
			n := s.node(1)
			unsent := slices.Index(n.Ready.Plan, n.Stage) <= slices.Index(n.Ready.Plan, view.Send)
			has := slices.ContainsFunc(n.Ready.Messages, func(m *view.Message) bool { return hasContent(m, s.text(0)) })
			return n.Ready.Number == s.int(2) && n.Stage == s.args[3] && unsent && has
		}),
		"%v has not finished Ready #%d; the next stage is %v": fact(func(s *statement) bool { return s.node(0).Ready.Number == s.int(1) && s.node(0).Stage == s.args[2] }),
		"a Ready of %v waits to be taken":                     fact(func(s *statement) bool { return s.node(0).ReadyWaiting }),
		"the window of %d messages is full":                   windowFull,
		"the window of %d bytes is full":                      general("Inflights.Full", func(s *statement) bool { return s.fillsBytes(s.leader(), progress(s), 0) }),
		"raft 3.7 counts the leader's own copy in Advance, after the save": general("raft.appendEntry of 3.7", func(s *statement) bool {
			l := s.leader()
			return s.member() == l.ID && l.Raft == view.Raft37 && progress(s).Match < l.Log.Last()
		}),
		"the leader has paused its probe":            fact(func(s *statement) bool { return progress(s).State == view.StateProbe && progress(s).Paused }),
		"the Ready that waits on %v has a %v for %v": fact(hasInWaitingReady),
		"%v waits for a report about its snapshot, and sends no entries until then": general("Progress.IsPaused", func(s *statement) bool {
			return progress(s).State == view.StateSnapshot
		}),
	}
}

func whyNoMessageChecks() checks {
	noneInFlight := func(matches func(s *statement, m *view.Message, l *view.Node) bool) check {
		return fact(func(s *statement) bool {
			return !slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return matches(s, f.Message, s.leader()) })
		})
	}
	return checks{
		"no message with the entry is in flight": noneInFlight(func(s *statement, m *view.Message, l *view.Node) bool {
			hasWholeRest := m.Type == raftpb.MsgApp && m.Index <= progressOf(l, s.member()).Match && m.Index+uint64(len(m.Entries)) == l.Log.Last()
			return m.From == l.ID && m.To == s.member() && m.Term == l.Term && hasWholeRest
		}),
		"raft 3.5 appends %s in Advance, and does not broadcast it": general("raft.advance", func(s *statement) bool {
			_, index := s.position(0)
			l := s.leader()
			at := s.at
			for s.step(at-1).View.Node(l.ID).Log.Last() >= index {
				at--
			}
			return l.Raft == view.Raft35 && hasEvent(s.step(at), func(e *view.Event) bool { return e.Kind == view.Advanced })
		}),
		unacknowledgedFormat: fact(func(s *statement) bool { return progressOf(s.leader(), s.nodeID(0)).Match < s.leader().Log.Last() }),
		"no acknowledgement of it is in flight": noneInFlight(func(s *statement, m *view.Message, l *view.Node) bool {
			return m.From == s.member() && m.Type == raftpb.MsgAppResp && !m.Reject && m.Term == l.Term && m.Index >= l.Log.Last()
		}),
		"no message with the commit index is in flight": noneInFlight(func(s *statement, m *view.Message, l *view.Node) bool {
			return m.From == l.ID && m.To == s.id && replicates(m) && m.Commit >= l.Commit
		}),
	}
}

// keepsAcknowledged reports whether a member has the committed entries that it has acknowledged to the leader.
func (s *statement) keepsAcknowledged(id view.NodeID) bool {
	l, n := s.leader(), s.v.Node(id)
	return n == nil || n.Log.Last() >= min(progressOf(l, id).Match, l.Commit)
}

// hasAcknowledgedNothing checks the end of the subject's log, the leader and its term.
func hasAcknowledgedNothing(s *statement) bool {
	return s.endsWith(s.subject().Log, 0) && leadsTerm(s, 2) && progressOf(s.node(2), s.id).Match == 0
}
