package truth

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

func init() {
	speakers = append(speakers, &speaker{
		name: "reasons", source: []string{"cluster/view/rejection.go", "cluster/node/reasons.go"}, steps: 1, speak: sayAllReasons,
		checks: rejectedVoteChecks().and(rejectedAppendChecks(), stepDownChecks(), backtrackChecks(), leaseChecks(), wording(" and ")),
	})
}

// sayAllReasons says each reason up to the moment, because few steps have one.
func sayAllReasons(m *moment) {
	for at := 1; at <= m.at; at++ {
		if text := m.step(at).Backtrack(&m.step(at - 1).View); text != nil {
			m.listen(topic{asked: "the step after a rejection", id: m.step(at).Node, more: at}, func() { _ = text.String() })
		}
		for _, e := range m.step(at).Events {
			about := topic{asked: "the event " + e.Kind.String(), id: e.Node, more: at}
			switch e.Kind {
			case view.Rejected:
				m.listen(about, func() { _ = e.Rejection().Sentence().String() })
			case view.VoteIgnored:
				m.listen(about, func() { _ = e.String() })
			case view.SteppedDown:
				m.listen(about, func() { _ = e.Reason.String() })
			}
		}
	}
}

// ofReason checks a statement about the message of the event's step, and about its node before that step.
func ofReason(holds func(s *statement, m *view.Message, was *view.Node) bool) check {
	return fact(func(s *statement) bool {
		c := s.calledIn(s.more.(int), s.id)
		return holds(s, c.Message, c.was)
	})
}

func rejects(t raftpb.MessageType) check {
	return ofReason(func(s *statement, m *view.Message, _ *view.Node) bool {
		return slices.Equal([]any{m.Type, m.To, m.From}, []any{t, s.args[0], s.args[1]})
	})
}

func rejectedVoteChecks() checks {
	return checks{
		"%v refuses to vote for %v: %s.": rejects(raftpb.MsgVote),
		"%v would not vote for %v: %s.":  rejects(raftpb.MsgPreVote),
		"it is at term %d, and the request is for term %d": ofReason(func(s *statement, m *view.Message, n *view.Node) bool {
			return m.Term < n.Term && slices.Equal(s.args, []any{n.Term, m.Term})
		}),
		"it has voted for itself in term %d": ofReason(func(s *statement, _ *view.Message, n *view.Node) bool {
			return n.Vote == n.ID && n.Term == s.number(0)
		}),
		"it has voted for %v in term %d": ofReason(func(s *statement, m *view.Message, n *view.Node) bool {
			return n.Vote != m.From && slices.Equal(s.args, []any{n.Vote, n.Term})
		}),
		"it follows the leader %v in term %d": ofReason(func(s *statement, _ *view.Message, n *view.Node) bool {
			return n.Role == view.Follower && slices.Equal(s.args, []any{n.Lead, n.Term})
		}),
		"its log ends at index %d, and that of %v only at index %d": ofReason(func(s *statement, m *view.Message, n *view.Node) bool {
			return n.Log.Last() > m.Index && slices.Equal(s.args, []any{n.Log.Last(), m.From, m.Index})
		}),
		"its log ends at %d/%d, and that of %v only at %d/%d": ofReason(func(s *statement, m *view.Message, n *view.Node) bool {
			term, last := n.Log.Term(n.Log.Last()), n.Log.Last()
			return slices.Compare([]uint64{term, last}, []uint64{m.LogTerm, m.Index}) > 0 && slices.Equal(s.args, []any{term, last, m.From, m.LogTerm, m.Index})
		}),
	}
}

// hintFor returns the last index at which a log can agree with that of a MsgApp's sender.
func hintFor(m *view.Message, n *view.Node) uint64 {
	index := min(m.Index, n.Log.Last())
	for n.Log.Term(index) > m.LogTerm {
		index--
	}
	return index
}

func rejectedAppendChecks() checks {
	return checks{
		"%v rejects the MsgApp of %v: %s.": rejects(raftpb.MsgApp),
		"it lacks the previous entry %d/%d; its hint is to go back at least to index %d": ofReason(func(s *statement, m *view.Message, n *view.Node) bool {
			return n.Log.Last() < m.Index && slices.Equal(s.args, []any{m.LogTerm, m.Index, hintFor(m, n)})
		}),
		"it has %d/%d in place of the previous entry %d/%d; its hint is to go back at least to term %d and index %d": ofReason(func(s *statement, m *view.Message, n *view.Node) bool {
			own := n.Log.Term(m.Index)
			return own != m.LogTerm && slices.Equal(s.args, []any{own, m.Index, m.LogTerm, m.Index, n.Log.Term(hintFor(m, n)), hintFor(m, n)})
		}),
	}
}

func stepDownChecks() checks {
	return checks{
		"a %v of %v has the higher term %d": ofReason(func(s *statement, m *view.Message, n *view.Node) bool {
			return leads(n) && m.Term > n.Term && slices.Equal(s.args, []any{m.Type, m.From, m.Term})
		}),
		"it has no quorum without %s, which did not answer in time (CheckQuorum)": ofReason(func(s *statement, _ *view.Message, n *view.Node) bool {
			silent := s.nodeIDs(0)
			return every(silent, func(id view.NodeID) bool { return !s.hasAnswered(id, n.ID, s.more.(int)) }) &&
				!holdsForMajority(n.Config, func(id view.NodeID) bool { return !slices.Contains(silent, id) })
		}),
	}.and(elsewhere("it got a message with the higher term %d"))
}

func backtrackChecks() checks {
	goesBack := func(why func(s *statement, m *view.Message, was *view.Node, next uint64) bool) check {
		return ofReason(func(s *statement, m *view.Message, was *view.Node) bool {
			next := progressOf(s.step(s.more.(int)).View.Node(m.To), m.From).Next
			isLower := m.Reject && next < progressOf(was, m.From).Next
			return isLower && slices.Equal(s.args[:3], []any{m.To, next, m.From}) && why(s, m, was, next)
		})
	}
	replicates := func(m *view.Message, n *view.Node) bool { return progressOf(n, m.From).State == view.StateReplicate }
	return checks{
		"%v goes back to index %d for %v: in the state replicate, it ignores the hint and continues after match.": goesBack(
			func(_ *statement, m *view.Message, n *view.Node, next uint64) bool {
				return replicates(m, n) && next == progressOf(n, m.From).Match+1
			}),
		"%v goes back to index %d for %v, which is the first one after the hint.": goesBack(
			func(_ *statement, m *view.Message, n *view.Node, next uint64) bool {
				return !replicates(m, n) && next == m.RejectHint+1
			}),
		"%v goes back to index %d for %v: it skips its own entries with a term above the hint's term %d.": goesBack(
			func(s *statement, m *view.Message, n *view.Node, next uint64) bool {
				return !replicates(m, n) && s.number(3) == m.LogTerm && n.Log.Term(next) > m.LogTerm && n.Log.Term(m.RejectHint) > m.LogTerm
			}),
	}
}

// ofFate checks a statement about what became of the message that "why message" asks for.
func ofFate(holds func(s *statement, id int) bool) check {
	return fact(func(s *statement) bool { return holds(s, s.after("message #%d: %s").int(0)) })
}

// endsIn reports whether a step has an event of one of the kinds about the message with a number.
func (s *statement) endsIn(step, id int, kinds ...view.EventKind) bool {
	return hasEvent(s.step(step), func(e *view.Event) bool { return slices.Contains(kinds, e.Kind) && e.Message().ID == id })
}

func hasInFlight(v *view.View, id int) bool {
	return slices.ContainsFunc(v.Messages, func(f view.InFlight) bool { return f.ID == id })
}

// neverFlew reports whether the message with a number has not reached the network.
func (s *statement) neverFlew(id int) bool {
	return s.newestStep(func(step *view.Step) bool { return hasInFlight(&step.View, id) || s.endsIn(step.Step, id, view.Lost) }) == nil
}

const receivedHeading = "%v received it in step %d"

func messageFateChecks() checks {
	return checks{
		"it is in flight to %v, %s":       ofFate(func(s *statement, id int) bool { return hasInFlight(s.v, id) }),
		receivedHeading:                   ofFate(func(s *statement, id int) bool { return s.endsIn(s.int(1), id, view.Delivered) }),
		"a command dropped it in step %d": ofFate(func(s *statement, id int) bool { return s.endsIn(s.int(0), id, view.Dropped) }),
		"it was lost in step %d: %s":      ofFate(func(s *statement, id int) bool { return s.endsIn(s.int(0), id, view.Lost) }),
		"it was lost in step %d, when %v went down": ofFate(func(s *statement, id int) bool {
			c := s.calledIn(s.int(0), s.nodeID(1))
			return s.neverFlew(id) && c.was.Up && !c.now.Up
		}),
		"%v gave it to its own raft in step %d": ofFate(func(s *statement, id int) bool {
			own := s.calledIn(s.int(1), s.nodeID(0)).was.Threads.Responses[0].Ready.OwnResponses()
			return slices.ContainsFunc(own, func(m *view.Message) bool { return m.ID == id })
		}),
		"%v ended Ready #%d in step %d, and did not send it": ofFate(func(s *statement, id int) bool {
			return s.neverFlew(id) && s.calledIn(s.int(2), s.nodeID(0)).now.Ready == nil
		}),
		"it still waits on %v, in Ready #%d": ofFate(func(s *statement, id int) bool {
			return s.neverFlew(id) && (s.node(0).Threads != nil || s.node(0).Ready.Number == s.int(1))
		}),
		"MsgApp #%d had index %d, but was lost in step %d": fact(func(s *statement) bool {
			return s.endsIn(s.int(2), s.int(0), view.Lost, view.Dropped)
		}),
		"MsgApp #%d had index %d, but was still in flight": ofCall(func(s *statement, c calledIn) bool { return hasInFlight(&c.View, s.int(0)) }),
		keptRequest: ofCall(func(s *statement, c calledIn) bool {
			keepsRead := hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == view.ReadPostponed || e.Kind == view.ReadIndexed })
			return c.View.Step < s.int(0) && (keepsRead || c.was.Transferee != c.now.Transferee)
		}),
	}.and(elsewhere("it is not known whether it arrived"))
}

func leaseChecks() checks {
	return checks{
		"%v ignored %s of %v for term %d: the leader's lease ends in %d ticks": general("raft.Step: inLease", func(s *statement) bool {
			c := s.calledIn(s.more.(int), s.id)
			return s.ignoresVote() && !leads(c.was) && int(c.was.ElectionElapsed)+s.int(4) == s.electionTicks() // a leader's timer begins again
		}),
		"%v ignored %s of %v for term %d: it leads, and CheckQuorum is on": fact(func(s *statement) bool {
			return s.ignoresVote() && leads(s.calledIn(s.more.(int), s.id).was) && s.lab.Settings().CheckQuorum
		}),
	}
}

// ignoresVote reports whether raft has ignored the request in the arguments because of a lease.
func (s *statement) ignoresVote() bool {
	step := s.step(s.more.(int))
	m := step.Message
	return m.To == s.nodeID(0) && m.Type.String() == s.text(1) && m.From == s.nodeID(2) && m.Term == s.number(3) && s.ignoresInLease(step)
}

// ignoresInLease reports whether raft has logged in a step that it ignores a request because of a lease. A broken rule can
// suppress that line. Then the condition of raft.Step must hold, and the node must have kept its term.
func (m *moment) ignoresInLease(step *view.Step) bool {
	isLine := func(e *view.Event) bool {
		return e.Kind == view.Raft && strings.Contains(e.Reason.String(), "lease is not expired")
	}
	request := step.Message
	if step.RunsRaft() || step.Kind != view.KindDeliver {
		return hasEvent(step, isLine)
	}
	was, settings := m.step(step.Step-1).View.Node(request.To), m.lab.Settings()
	isRequest := (request.Type == raftpb.MsgVote || request.Type == raftpb.MsgPreVote) && request.Term > was.Term
	inLease := settings.CheckQuorum && was.Lead != 0 && int(was.ElectionElapsed) < settings.Election
	return isRequest && inLease && step.View.Node(request.To).Term == was.Term
}
