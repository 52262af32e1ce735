package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This speaker has the events that say what raft has refused or ignored, what it has done with a read, and why a client
// gets no answer.
func init() {
	speakers = append(speakers, &speaker{
		name: "trace-events", steps: 1, speak: speakRaftEvents,
		source: []string{"cluster/node/ignore.go", "cluster/node/refuse.go", "cluster/node/transfer.go", "cluster/node/reads.go", "cluster/node/byhand.go"},
		checks: raftEventChecks().and(refusalChecks(), transferChecks(), configEventChecks(), abandonChecks(), wording("%s", ", "), checks{
			"%v received %s": fact(reportsWhatRaftLogs),
		}),
	})
}

// speakRaftEvents prints the events of all steps of a run.
func speakRaftEvents(m *moment) {
	kinds := []view.EventKind{
		view.Refused, view.Abandoned, view.Ignored, view.TransferAborted, view.ConfigUnapplied, view.LeaderNotVoter,
		view.ReadPostponed, view.ReadIndexed, view.ReadConfirmed,
	}
	m.lab.Kept().Walk(0, func(step int, events []view.Event) bool {
		logs := slices.ContainsFunc(events, func(e view.Event) bool { return e.Kind == view.Raft })
		for _, e := range events {
			if slices.Contains(kinds, e.Kind) || e.Kind == view.Delivered && logs {
				m.rewound(step).listen(topic{asked: "the event " + e.Kind.String(), id: e.Node}, func() { say.English(e) })
			}
		}
		return true
	})
}

// raftLogs reports whether a line of raft's log in the step of the moment contains a text.
func (m *moment) raftLogs(text string) bool {
	return slices.ContainsFunc(m.step(m.at).Events, func(e view.Event) bool { return e.Kind == view.Raft && strings.Contains(e.Reason.String(), text) })
}

// reportsWhatRaftLogs checks that a delivery has an Ignored event if raft logs that it has ignored the message.
func reportsWhatRaftLogs(s *statement) bool {
	if s.lacksRule() {
		return s.inStep(view.Ignored, s.id) == nil
	}
	lines := []string{"with lower term", "ignored snapshot", "dropping index reading", "dropping leader transfer", "unpromotable", "cannot campaign"}
	return s.inStep(view.Ignored, s.id) != nil || !slices.ContainsFunc(lines, s.raftLogs)
}

// received returns the message that was delivered in the step of the moment.
func (m *moment) received() *view.Message { return m.step(m.at).Message }

// hadNoEffect checks that raft has done nothing with a message, except that it has noted its term and its leader. An ignored
// snapshot can also advance the commit index.
func hadNoEffect(s *statement) bool {
	m, was, n := s.received(), s.former(s.nodeID(0)), s.node(0)
	if m.ID != s.int(1) || m.To != n.ID || m.Type.String() != s.text(2) || m.From != s.nodeID(3) {
		return false
	}
	if !n.Up {
		return true // raft has panicked after it has ignored the message
	}
	sameLog := n.Log.Last() == was.Log.Last() && n.Log.Compacted == was.Log.Compacted && n.Log.Term(n.Log.Last()) == was.Log.Term(was.Log.Last())
	sameCommit := n.Commit == was.Commit || s.raftLogs("fast-forwarded")
	sameRole := n.Role == was.Role && slices.Equal(n.Progress, was.Progress) || n.Role == view.Follower && m.Term >= was.Term
	return sameLog && sameCommit && sameRole && n.Term == max(was.Term, m.Term) && !s.passesReadOn(m)
}

// passesReadOn reports whether the next Ready of a receiver shows that it has accepted a MsgReadIndex or a MsgReadIndexResp.
func (s *statement) passesReadOn(m *view.Message) bool {
	if m.Type != raftpb.MsgReadIndex && m.Type != raftpb.MsgReadIndexResp {
		return false
	}
	return !s.former(m.To).ReadyWaiting && s.former(m.To).Ready == nil && m.Term <= s.former(m.To).Term && s.v.Node(m.To).ReadyWaiting
}

// raftEventChecks has the checks of ignored messages and of reads. trace prints these events too.
func raftEventChecks() checks {
	isOld := func(s *statement) bool {
		return s.received().Term == s.number(0) && s.former(s.nodeID(1)).Term == s.number(2) && s.number(0) < s.number(2)
	}
	return checks{
		"%v ignored #%d %v of %v: %s":            fact(hadNoEffect),
		"its term %d is lower than %v's term %d": fact(func(s *statement) bool { return isOld(s) && s.raftLogs("with lower term") }),
		"its term %d is lower than %v's term %d; the answer has only the higher term": general("raft.Step: m.Term < r.Term", func(s *statement) bool {
			return isOld(s) && !s.raftLogs("with lower term") && (s.v.Timing.PreVote || s.v.Timing.CheckQuorum)
		}),
		"%v knows no leader at term %d": fact(knowsNoLeaderAtTerm),
		"%v is a %v, and only a follower accepts this message": general("raft.stepLeader, raft.stepCandidate", func(s *statement) bool {
			return s.node(0).Role != view.Follower && s.node(0).Role.String() == s.text(1)
		}),
		"%v leads term %d itself": fact(func(s *statement) bool { return leads(s.node(0)) && s.received().Term == s.number(1) }),
		"its entries follow index %d, which is below %v's commit index %d": general("raft.handleAppendEntries", func(s *statement) bool {
			return s.received().Index == s.number(0) && s.node(1).Commit == s.number(2) && s.number(0) < s.number(2)
		}),
		"the snapshot ends at index %d, and %v's commit index is %d already": fact(func(s *statement) bool {
			isOld := s.received().Snapshot.Index == s.number(0) && s.number(0) <= s.number(2)
			return isOld && s.former(s.nodeID(1)).Commit == s.number(2) && s.raftLogs("ignored snapshot")
		}),
		"the snapshot's ConfState %v lacks %v": fact(func(s *statement) bool {
			return s.raftLogs("not in the ConfState") && !slices.Contains(s.nodeIDs(0), s.nodeID(1))
		}),
		"%v has the snapshot's last entry %d/%d already, so it only advances its commit index": fact(func(s *statement) bool {
			return s.raftLogs("fast-forwarded") && s.node(0).Commit == s.number(2) && s.node(0).Log.Term(s.number(2)) == s.number(1)
		}),
	}.and(readEventChecks(), byHandChecks())
}

// byHandChecks has the refusals of send-snapshot and forget-leader. The first text is also a reason to ignore a message.
func byHandChecks() checks {
	return checks{
		"%v does not lead term %d": fact(func(s *statement) bool {
			if s.within("a snapshot for %v: %s") != nil {
				return !leads(s.node(0)) && s.node(0).Term == s.number(1)
			}
			return !leads(s.node(0)) && s.received().Term == s.number(1)
		}),
		"a snapshot for %v: %s":              fact(func(s *statement) bool { return s.inStep(view.SentByHand, s.id) == nil }),
		"%v has applied nothing":             fact(func(s *statement) bool { return s.node(0).Applied == 0 }),
		"a request to forget the leader: %s": fact(func(s *statement) bool { return s.subject().Lead == s.former(s.id).Lead }),
		"reads rely on the leader's lease (ReadOnlyLeaseBased)": general("raft.stepFollower: MsgForgetLeader", func(s *statement) bool {
			return s.lab.Settings().ReadOnly == "lease"
		}),
	}
}

func readEventChecks() checks {
	return checks{
		"%v holds read request %s back: it has not committed an entry of term %d yet": general("raft.stepLeader: MsgReadIndex", func(s *statement) bool {
			n := s.node(0)
			return leads(n) && n.Term == s.number(2) && n.Log.Term(n.Commit) < n.Term && s.getsRead(n.ID, s.text(1)) == s.at
		}),
		"%v noted its commit index %d as the read index of read request %s": fact(func(s *statement) bool {
			asks := func(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat && s.readOf(m) == s.text(2) }
			rd := s.nextReady(s.nodeID(0))
			heartbeats := rd == nil || len(s.node(0).Progress) < 2 || slices.ContainsFunc(rd.Messages, asks)
			return leads(s.node(0)) && s.node(0).Commit == s.number(1) && s.getsRead(s.nodeID(0), s.text(2)) > 0 && heartbeats
		}),
		"%v confirmed read index %d of read request %s: %s": fact(func(s *statement) bool {
			rd := s.nextReady(s.nodeID(0))
			return leads(s.node(0)) && s.number(1) <= s.node(0).Commit && (rd == nil || givesReadIndex(rd, s.text(2), s.number(1)))
		}),
		"the voters %s are a quorum, and have acknowledged read request %s": fact(func(s *statement) bool {
			leader, listed := s.v.Node(s.received().To), s.nodeIDs(0)
			isMajority := func(voters []view.NodeID) bool {
				return len(voters) == 0 || 2*count(voters, func(id view.NodeID) bool { return slices.Contains(listed, id) }) > len(voters)
			}
			return isMajority(leader.Config.Voters) && isMajority(leader.Config.Outgoing) && every(listed, func(id view.NodeID) bool {
				return slices.Contains(votersOf(leader.Config), id) && s.hasAcknowledged(leader, id, s.text(1), s.confirmations(leader, s.text(1))-1)
			})
		}),
		"there is only one voter, so it asks no other node, although it is not this voter": fact(func(s *statement) bool {
			n := s.v.Node(s.step(s.at).Node)
			return len(votersOf(n.Config)) == 1 && votersOf(n.Config)[0] != n.ID
		}),
		"it is the only voter, so it asks no other node": fact(func(s *statement) bool {
			n := s.v.Node(s.step(s.at).Node)
			return slices.Equal(votersOf(n.Config), []view.NodeID{n.ID})
		}),
		"it trusts its lease (ReadOnlyLeaseBased), so it asks no other node": fact(func(s *statement) bool {
			return strings.Contains(s.lines[0].text, "readonly=lease")
		}),
	}
}

// getsRead returns the last step in which a node got a read from its client or in a MsgReadIndex, 0 for none.
func (m *moment) getsRead(id view.NodeID, context string) int {
	_, step := m.lastEvent(func(e *view.Event) bool {
		if r := e.Request(); r != nil {
			return e.Node == id && e.Kind == view.Proposed && fmt.Sprint(r.ID) == context
		}
		if message := e.Message(); message != nil {
			return e.Node == id && e.Kind == view.Delivered && message.Type == raftpb.MsgReadIndex && string(message.Entries[0].Data) == context
		}
		return false
	})
	return step
}

// nextReady returns the next Ready of a node in the run. It returns nil if the run or the node's process ends first.
func (m *moment) nextReady(id view.NodeID) *view.Ready {
	for step := m.at + 1; step < m.lab.Len() && m.step(step).View.Node(id).Up; step++ {
		if e := m.rewound(step).inStep(view.Took, id); e != nil {
			return e.Ready()
		}
	}
	return nil
}

// givesReadIndex reports whether a Ready has the read index of a read, in a ReadState or in a MsgReadIndexResp.
func givesReadIndex(rd *view.Ready, context string, index uint64) bool {
	for _, state := range rd.ReadStates {
		if string(state.RequestCtx) == context && state.Index == index {
			return true
		}
	}
	return slices.ContainsFunc(rd.Messages, func(m *view.Message) bool {
		return m.Type == raftpb.MsgReadIndexResp && string(m.Entries[0].Data) == context && m.Index == index
	})
}

// refusalChecks has the reasons for which raft drops a proposal, or starts no election. The subject is the node that refuses.
func refusalChecks() checks {
	isMember := func(n *view.Node, id view.NodeID) bool {
		return slices.Contains(slices.Concat(votersOf(n.Config), n.Config.Learners), id)
	}
	return checks{
		"raft ignored a response from a node that is not in its configuration": fact(func(s *statement) bool { return !isMember(s.subject(), s.received().From) }),
		"%v leads, but was removed from the configuration, so it takes no proposals": general("raft.stepLeader: MsgProp", func(s *statement) bool {
			return leads(s.node(0)) && !isMember(s.node(0), s.nodeID(0))
		}),
		"%v does not forward proposals to the leader %v (DisableProposalForwarding)": fact(func(s *statement) bool {
			return s.node(0).Lead == s.nodeID(1) && s.lab.Settings().NoForwarding
		}),
		"%v transfers its leadership to %v":                                  fact(func(s *statement) bool { return leads(s.node(0)) && s.node(0).Transferee == s.nodeID(1) }),
		"%s: raft counts %d bytes, the proposal has %d, and the limit is %d": fact(exceedsUncommittedBytes),
		"%v has too many entries that are not committed (MaxUncommittedEntriesSize)": fact(func(s *statement) bool {
			return leads(s.node(0)) && strings.Contains(s.lines[0].text, "uncommitted=") && s.node(0).Log.Last() > s.node(0).Commit
		}),
		"%v has too many committed entries for which it has not called Advance (MaxUncommittedEntriesSize)": general("raft.advance: reduceUncommittedSize", func(s *statement) bool {
			n := s.node(0)
			unfinished := n.Applied < n.Commit || n.Ready != nil || !n.Loop.Has(view.Advance)
			return leads(n) && strings.Contains(s.lines[0].text, "uncommitted=") && unfinished
		}),
		"%v has too many committed entries that its apply thread has not reported (MaxUncommittedEntriesSize)": general("raft.Step: MsgStorageApplyResp", func(s *statement) bool {
			n := s.node(0)
			return leads(n) && s.lab.Settings().Uncommitted > 0 && (n.Applied < n.Commit || len(n.Threads.Apply.Queue)+len(n.Threads.Responses) > 0)
		}),
		"%v is a learner":                                    fact(func(s *statement) bool { return slices.Contains(s.subject().Config.Learners, s.nodeID(0)) }),
		"%v is not in the configuration":                     fact(func(s *statement) bool { return !isMember(s.subject(), s.nodeID(0)) }),
		"%v is not in the configuration that it has applied": fact(func(s *statement) bool { return !isMember(s.node(0), s.nodeID(0)) }),
		"%v must apply a snapshot first": general("raft.promotable", func(s *statement) bool {
			n := s.node(0)
			return s.raftLogs("unpromotable") && (n.Log.Compacted > n.Applied || n.Ready != nil && n.Ready.Snapshot != nil || n.Loop.Own)
		}),
		"%v has applied a snapshot, but its append thread has not told raft yet": general("raft.promotable", waitsForReportOfSnapshot),
		"%v must apply configuration changes first": general("raft.hup", func(s *statement) bool {
			return s.raftLogs("pending configuration changes") || s.raftLogs("unpromotable") && firstUnapplied(s.node(0)) != nil
		}),
		"%s; it has not applied %s": fact(func(s *statement) bool { return s.isFirstUnapplied(1) }),
	}
}

// firstUnapplied returns the first configuration change that a node has not applied, nil for none.
func firstUnapplied(n *view.Node) *raftpb.Entry {
	for i := max(n.Applied+1, n.Log.First()); i <= n.Log.Last(); i++ {
		if e := n.Log.Entry(i); e.Type != raftpb.EntryNormal {
			return e
		}
	}
	return nil
}

// isFirstUnapplied reports whether argument i is the first configuration change that the subject has not applied.
func (s *statement) isFirstUnapplied(i int) bool {
	term, index := s.position(i)
	e := firstUnapplied(s.subject())
	return e != nil && e.Term == term && e.Index == index
}

func transferChecks() checks {
	// askedFor returns the transferee of the request of the step.
	askedFor := func(s *statement) view.NodeID {
		if e := s.inStep(view.TransferStarted, s.id); e != nil {
			return e.Peer
		}
		return s.received().From
	}
	isOverdue := func(s *statement, ticks int) bool {
		return ticks == s.v.Timing.Election && s.step(s.at).Kind == view.KindTick && int(s.former(s.id).ElectionElapsed)+1 == ticks
	}
	return checks{
		"a transfer: %s":   fact(func(s *statement) bool { return !s.raftLogs("starts to transfer") && askedFor(s) != 0 }),
		"%v leads already": fact(func(s *statement) bool { return s.subject().Lead == s.nodeID(0) && askedFor(s) == s.nodeID(0) }),
		"the transfer to %v has not ended yet": fact(func(s *statement) bool {
			return s.subject().Transferee == s.nodeID(0) && s.raftLogs("ignores request to same node")
		}),
		"%v aborted the transfer of its leadership to %v: %s": fact(func(s *statement) bool {
			return leads(s.node(0)) && s.former(s.id).Transferee == s.nodeID(1) && s.node(0).Transferee != s.nodeID(1)
		}),
		"after %d ticks, %v has acknowledged the log only up to index %d of %d": fact(func(s *statement) bool {
			n := s.subject()
			return isOverdue(s, s.int(0)) && progressOf(n, s.nodeID(1)).Match == s.number(2) && s.number(2) < n.Log.Last() && n.Log.Last() == s.number(3)
		}),
		"no vote request of %v has ended the term within %d ticks": fact(func(s *statement) bool {
			return isOverdue(s, s.int(1)) && s.subject().Term == s.former(s.id).Term
		}),
		"a request for a transfer to %v has replaced it": fact(func(s *statement) bool { return askedFor(s) == s.nodeID(0) && s.raftLogs("abort previous") }),
		"%v is not a voter any more":                     fact(func(s *statement) bool { return !slices.Contains(votersOf(s.subject().Config), s.nodeID(0)) }),
	}
}

func configEventChecks() checks {
	isPending := func(s *statement) bool {
		return s.raftLogs(fmt.Sprintf("possible unapplied conf change at index %d (applied to %d)", s.number(1), s.number(2)))
	}
	return checks{
		"%v refused: a configuration change: %s; raft appended the %s entry %s in its place, and ProposeConfChange returns nil": fact(func(s *statement) bool {
			term, index := s.position(3)
			e := s.node(0).Log.Entry(index)
			isEmpty := e.Term == term && e.Type == raftpb.EntryNormal && len(e.Data) == 0
			hasError := count(s.step(s.at).Events, func(e view.Event) bool { return e.Kind == view.Refused }) > 1
			isNew := index == s.former(s.id).Log.Last()+1
			if s.v.Timing.Dropper != 0 { // the event can be about entries that raft has dropped
				isNew = index == s.node(0).Log.Last()
			}
			return isEmpty && isNew && !hasError
		}),
		"%s is not allowed until the new leader has applied its old entries up to index %d; raft's applied index is %d": fact(func(s *statement) bool {
			return isPending(s) && s.subject().Log.Term(s.number(1)) < s.subject().Term
		}),
		"%s is not allowed until the change at index %d is applied; raft's applied index is %d": fact(func(s *statement) bool {
			return isPending(s) && s.subject().Log.Entry(s.number(1)).Type != raftpb.EntryNormal
		}),
		"%s is not allowed until index %d is applied; raft's applied index is %d": fact(isPending),
		"%s is not allowed until a new entry has index %d: raft has dropped an earlier change, but still counts it as pending": fact(func(s *statement) bool {
			isPending := s.raftLogs(fmt.Sprintf("possible unapplied conf change at index %d ", s.number(1)))
			return isPending && s.subject().Log.Entry(s.number(1)).Type == raftpb.EntryNormal
		}),
		"%s is not allowed yet: %v has applied the change at index %d, but raft learns this only from %s": fact(func(s *statement) bool {
			n := s.node(1)
			isPending := s.raftLogs(fmt.Sprintf("possible unapplied conf change at index %d ", s.number(2)))
			return isPending && n.Applied >= s.number(2) && (n.Threads == nil) == (s.text(3) == "Advance")
		}),
		"%s is not allowed in a joint configuration":  fact(func(s *statement) bool { return s.raftLogs("must transition out of joint config") }),
		"%s is allowed only in a joint configuration": fact(func(s *statement) bool { return s.raftLogs("not in joint state") }),
		"%v starts an election, but has not applied %s: raft counts the votes in %s": general("raft.campaign: r.prs.Voters", func(s *statement) bool {
			return s.raftLogs("starting a new election") && s.isFirstUnapplied(1) && s.node(0).Config.String() == s.text(2)
		}),
		"%v is not a voter after %s, but raft does not make it step down": general("raft.switchToConfig", func(s *statement) bool {
			applied := s.inStep(view.ConfigChanged, s.id) != nil
			return applied && leads(s.node(0)) && (!isVoter(s.node(0)) || count(s.step(s.at).Events, func(e view.Event) bool { return e.Kind == view.ConfigChanged }) > 1)
		}),
	}
}

// abandonChecks has the reasons for which a client gets no answer.
func abandonChecks() checks {
	return checks{
		"client's %s gets no answer: %s": fact(func(s *statement) bool {
			is := func(r *view.Request) bool { return r.ID == s.args[0].(*view.Request).ID }
			return !slices.ContainsFunc(s.v.Requests, is)
		}),
		"client's %s was answered 204, but not acknowledged: %s": fact(func(s *statement) bool {
			r := s.args[0].(*view.Request)
			e, _ := s.endOfRequest(r, view.Acknowledged)
			return s.has204(r) && e == nil
		}),
		"%v went down": fact(func(s *statement) bool { return s.endsInStep(s.nodeID(0)) }),
		"%s; the client cannot know if it commits": general("Raft section 8", func(s *statement) bool { return s.earlier[0].args[0].(*view.Request).Kind == view.PutRequest }),
		"%v went from term %d to term %d": fact(func(s *statement) bool {
			return s.former(s.nodeID(0)).Term == s.number(1) && s.node(0).Term == s.number(2) && s.number(1) < s.number(2)
		}),
		"%v no longer leads term %d": fact(func(s *statement) bool {
			was, n := s.former(s.nodeID(0)), s.node(0)
			return leads(was) && was.Term == s.number(1) && (!leads(n) || n.Term > was.Term)
		}),
		"#%d %v->%v %v was lost: %s": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.step(s.at).Events, func(e view.Event) bool {
				ends := e.Kind == view.Lost || e.Kind == view.Dropped || e.Kind == view.Ignored
				return ends && e.Message().ID == s.int(0)
			}) || (s.refusesStranger() || s.dropsReadSilently()) && s.received().ID == s.int(0)
		}),
		"%v ignored it": fact(func(s *statement) bool {
			return s.inStep(view.Ignored, s.nodeID(0)) != nil || s.refusesStranger() || s.dropsReadSilently()
		}),
	}
}

// dropsReadSilently reports whether the message of the step has no effect on a read, in a lab without Ignored events.
func (s *statement) dropsReadSilently() bool {
	return s.lacksRule() && s.received() != nil && !s.passesReadOn(s.received())
}

// refusesStranger reports whether raft has refused the message of the step, whose sender is not a member. raft 3.7 does that
// with a MsgReadIndexResp too.
func (m *moment) refusesStranger() bool {
	x := m.received()
	return x != nil && m.inStep(view.Refused, x.To) != nil && !m.former(x.To).Config.Has(x.From)
}

// waitsForReportOfSnapshot checks that raft refuses an election of the node in argument 0, which has applied its snapshot,
// while its append thread still has work or responses.
func waitsForReportOfSnapshot(s *statement) bool {
	n := s.node(0)
	isUnreported := len(n.Threads.Append.Queue)+len(n.Threads.Responses) > 0
	return s.raftLogs("unpromotable") && n.Applied >= n.Log.Compacted && isUnreported
}

func exceedsUncommittedBytes(s *statement) bool {
	counted, limit := s.number(1), uint64(s.lab.Settings().Uncommitted)
	return counted == s.subject().Backlog.UncommittedBytes && s.number(3) == limit && counted+uint64(s.int(2)) > limit
}

// knowsNoLeaderAtTerm checks the arguments node and term.
func knowsNoLeaderAtTerm(s *statement) bool {
	n := s.node(0)
	if s.inStep(view.Refused, n.ID) != nil && s.inStep(view.Deviated, n.ID) != nil { // minority-elect elects it after the refusal
		n = s.former(n.ID)
	}
	return n.Up && n.Lead == 0 && n.Term == s.number(1)
}
