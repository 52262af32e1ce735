package truth

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// explains returns the check of a sentence about the selected message, which must have a type. want returns the
// arguments that the sentence must have, with nil for any. holds must have been true for the sender, in the term of the
// message, before it was sent.
func explains(kind raftpb.MessageType, want func(m *view.Message) []any, holds func(m *view.Message, sender *view.Node) bool) check {
	return fact(func(s *statement) bool {
		m := s.drawing().message
		for i, arg := range want(m) {
			if arg != nil && arg != s.args[i] {
				return false
			}
		}
		for step := s.sendingStep(m.ID); step >= 0 && m.Type == kind; step-- {
			if n := s.step(step).View.Node(m.From); isUp(n) && holds(m, n) {
				return true
			}
		}
		return false
	})
}

func fromAndTo(m *view.Message) []any { return []any{m.From, m.To} }

// ledItsTerm reports whether the sender leads the term of a message, and has committed the index that the message has.
func ledItsTerm(m *view.Message, n *view.Node) bool {
	return n.Role == view.Leader && n.Term == m.Term && n.Commit >= m.Commit
}

func isInItsTerm(m *view.Message, n *view.Node) bool { return n.Term == m.Term }

func messageMeaningChecks() checks {
	return checks{
		"%v asks %v to append %s after %s, if %v has that entry. The entries up to index %d are committed.": explains(raftpb.MsgApp,
			func(m *view.Message) []any { return []any{m.From, m.To, nil, nil, m.To, m.Commit} },
			func(m *view.Message, n *view.Node) bool {
				return ledItsTerm(m, n) && len(m.Entries) > 0 && n.Log.Term(m.Index) == m.LogTerm
			}),
		"%v asks %v to append %s at the beginning of its log. The entries up to index %d are committed.": explains(raftpb.MsgApp,
			func(m *view.Message) []any { return []any{m.From, m.To, nil, m.Commit} },
			func(m *view.Message, n *view.Node) bool { return ledItsTerm(m, n) && m.Entries[0].Index == 1 }),
		"%v sends %v no entries. It asks whether the receiver's log has %s, and announces that the entries up to index %d are committed.": explains(raftpb.MsgApp,
			func(m *view.Message) []any { return []any{m.From, m.To, nil, m.Commit} },
			func(m *view.Message, n *view.Node) bool { return ledItsTerm(m, n) && len(m.Entries) == 0 }),
		"%v reports that its log agrees with the log of %v up to index %d.": explains(raftpb.MsgAppResp,
			func(m *view.Message) []any { return []any{m.From, m.To, m.Index} },
			func(m *view.Message, n *view.Node) bool {
				return !m.Reject && isInItsTerm(m, n) && n.Log.Last() >= m.Index
			}),
		"%v acknowledges no entries, and reports its term %d. This makes a leader of a lower term step down.": explains(raftpb.MsgAppResp,
			func(m *view.Message) []any { return []any{m.From, m.Term} },
			func(m *view.Message, n *view.Node) bool { return m.Index == 0 && isInItsTerm(m, n) }),
		"%v announces that it leads term %d. At least the entries up to index %d are committed.": explains(raftpb.MsgHeartbeat,
			func(m *view.Message) []any { return []any{m.From, m.Term, m.Commit} }, ledItsTerm),
		"%v has received the heartbeat of %v. Such an answer makes a leader send the entries that the follower lacks.": explains(raftpb.MsgHeartbeatResp,
			fromAndTo, func(m *view.Message, n *view.Node) bool { return isInItsTerm(m, n) && n.Lead == m.To }),
		"%v sends %v the snapshot at %v, although raft has not asked for it. It has %d bytes.": fact(func(s *statement) bool {
			m := s.drawing().message
			isIt := slices.Equal(s.args, []any{m.From, m.To, m.Snapshot.Term, m.Snapshot.Index, len(m.Snapshot.Data)})
			e, _ := s.lastEvent(func(e *view.Event) bool {
				return e.Kind == view.SentByHand && e.Message().Snapshot == m.Snapshot
			})
			return isIt && e != nil
		}),
		"%v has compacted the entries that it would send to %v. The snapshot at %v replaces them. It has %d bytes.": explains(raftpb.MsgSnap,
			func(m *view.Message) []any {
				return []any{m.From, m.To, m.Snapshot.Term, m.Snapshot.Index, len(m.Snapshot.Data)}
			},
			func(m *view.Message, n *view.Node) bool {
				p := progressOf(n, m.To)
				if !ledItsTerm(m, n) || p == nil || p.State != view.StateSnapshot {
					return false
				}
				if n.Raft == view.Raft37 { // BecomeSnapshot has moved Next behind the snapshot
					return p.Match < n.Log.Compacted
				}
				return p.Next <= n.Log.Compacted+1
			}),
		"%v reports that it has no entry at index %d, or a different one than %v. The two logs may agree up to %v.": explains(raftpb.MsgAppResp,
			func(m *view.Message) []any { return []any{m.From, m.Index, m.To, m.LogTerm, m.RejectHint} },
			func(m *view.Message, _ *view.Node) bool { return m.Reject }),
	}
}

func messageRequestChecks() checks {
	return checks{
		"%v transfers its leadership. It asks %v to start an election at once, without waiting for its timeout.": explains(raftpb.MsgTimeoutNow,
			fromAndTo, func(m *view.Message, n *view.Node) bool { return ledItsTerm(m, n) && n.Transferee == m.To }),
		"%v is asked to transfer its leadership to %v.": fact(func(s *statement) bool {
			m := s.drawing().message
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.TransferStarted && e.Peer == s.nodeID(1) })
			return m.Type == raftpb.MsgTransferLeader && m.To == s.nodeID(0) && e != nil
		}),
		"A follower forwards a proposal of %v to its leader %v: %s.": explains(raftpb.MsgProp, fromAndTo,
			func(_ *view.Message, n *view.Node) bool { return n.Role == view.Follower && n.Lead != 0 }),
		"Before a linearizable read, %v asks %v which index %v must have applied.": explains(raftpb.MsgReadIndex,
			func(m *view.Message) []any { return []any{m.From, m.To, m.From} },
			func(_ *view.Message, n *view.Node) bool { return n.Role == view.Follower && n.Lead != 0 }),
		"%v answers as the leader of term %d: the read on %v must wait until index %d is applied.": explains(raftpb.MsgReadIndexResp,
			func(m *view.Message) []any { return []any{m.From, m.Term, m.To, m.Index} },
			func(m *view.Message, n *view.Node) bool { return ledItsTerm(m, n) && n.Commit >= m.Index }),
	}.and(elsewhere("%v leads term %d. The logs do not say what is in the message.", "%v sends %v a snapshot."))
}

func messageVoteChecks() checks {
	withTerm := func(m *view.Message) []any { return []any{m.From, m.To, m.Term} }
	return checks{
		"%v asks %v for its vote in term %d.": explains(raftpb.MsgVote, withTerm,
			func(m *view.Message, n *view.Node) bool { return isInItsTerm(m, n) && n.Vote == n.ID }),
		"%v asks whether %v would vote for %v in term %d.": explains(raftpb.MsgPreVote,
			func(m *view.Message) []any { return []any{m.From, m.To, m.From, m.Term} },
			func(m *view.Message, n *view.Node) bool { return n.Role == view.PreCandidate && n.Term+1 == m.Term }),
		" %v reports that its log ends at %v. %v votes only if its own log is not more up to date.": general("raft.Step: raftLog.isUpToDate", func(s *statement) bool {
			return explains(s.drawing().message.Type,
				func(m *view.Message) []any { return []any{m.From, m.LogTerm, m.Index, m.To} },
				func(m *view.Message, n *view.Node) bool {
					return n.Log.Last() == m.Index && n.Log.Term(m.Index) == m.LogTerm
				}).holds(s)
		}),
		" The request belongs to a transfer, so it overrides a lease.": general("raft.Step: force", func(s *statement) bool {
			m := s.drawing().message
			return m.Type == raftpb.MsgVote && m.Context == "CampaignTransfer"
		}),
		"%v votes for %v in term %d.": explains(raftpb.MsgVoteResp, withTerm,
			func(m *view.Message, n *view.Node) bool { return !m.Reject && isInItsTerm(m, n) && n.Vote == m.To }),
		"%v would vote for %v in term %d.": explains(raftpb.MsgPreVoteResp, withTerm,
			func(m *view.Message, n *view.Node) bool { return !m.Reject && n.Term <= m.Term }),
	}.and(elsewhere("%v does not vote for %v in term %d.", "%v answers in term %d that it would not vote for %v."))
}

// ifDelivered returns the check of a prediction about the selected message. holds gets the step that delivers it.
func ifDelivered(holds func(s *statement, step *view.Step, before, after *view.Node) bool) check {
	return prediction(func(s *statement) bool {
		m, b := s.drawing().message, s.branch()
		if !b.do("deliver #%d", m.ID) || s.nodeID(0) != m.To {
			return false
		}
		s.void = b.overtaken()
		return holds(s, b.lab.Step(s.at+1), s.v.Node(m.To), b.view().Node(m.To))
	})
}

func messageOutlookChecks() checks {
	return checks{
		" %v was removed, so the message is lost if it arrives now.": ifDelivered(func(s *statement, step *view.Step, _, _ *view.Node) bool {
			return s.hasAppliedRemoval(s.nodeID(0)) && step.Events[0].Kind == view.Lost
		}),
		" %v is down, so the message is lost if it arrives now.": ifDelivered(func(_ *statement, step *view.Step, before, _ *view.Node) bool {
			return !isUp(before) && step.Events[0].Kind == view.Lost
		}),
		" %v is at the higher term %d, so it ignores the message.": prediction(func(s *statement) bool {
			if n := s.node(0); n.StalledTicks > 0 { // the message waits, but terms only rise
				return n.Term == s.number(1) && s.drawing().message.Term < n.Term
			}
			return ifDelivered(func(s *statement, step *view.Step, before, after *view.Node) bool {
				dropped := slices.ContainsFunc(step.Events, func(e view.Event) bool {
					return e.Kind == view.Refused || e.Kind == view.Ignored && strings.Contains(e.String(), "is lower than")
				})
				return dropped && before.Term == s.number(1) && after.ElectionElapsed == before.ElectionElapsed && after.Lead == before.Lead
			}).holds(s)
		}),
		" If it arrives now, %v restarts its election timer.": ifDelivered(func(s *statement, _ *view.Step, _, after *view.Node) bool {
			return after.Up && after.ElectionElapsed == 0 && after.Lead == s.drawing().message.From
		}),
	}
}
