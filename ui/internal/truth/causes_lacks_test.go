package truth

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
)

// This file checks the sentences on what a call has not added to a Ready, and on the call that has changed a value. The
// sentences read the leader's progress, so the checks count the delivered messages instead.

const (
	noReadyHeading     = "%s has led to no Ready on %v in step %d"
	addsNothingHeading = "%s has added nothing to a Ready of %v in step %d"
	moveHeading        = "step %d, %v: %s has set the next of %v to %d"
	causeOfStop        = "caused by %s on %v"
)

// askForLacks asks about each of the recent steps, because few steps lack something.
func askForLacks(m *moment) {
	for at := m.at; at > max(m.at-recentSteps, 0); at-- {
		then := m.rewound(at)
		then.heard = m.heard
		id, causes := m.step(at).Node, readycause.At(m.lab.Kept(), at)
		then.listen(topic{asked: fmt.Sprint("why ready ", id), id: id}, func() { printNotes(causes.NoReady(id)) })
		if n := then.v.Node(id); isUp(n) && n.ReadyWaiting && !m.mayDrop() {
			then.listen(topic{asked: fmt.Sprint("why ready ", id), id: id}, func() { printNotes(causes.Ready(id, nil, "")) })
		}
	}
	for _, n := range m.v.Nodes {
		for _, p := range n.Progress {
			m.listen(topic{asked: fmt.Sprintf("the next of %v on %v", p.ID, n.ID), id: n.ID}, func() { printNotes(readycause.At(m.lab.Kept(), m.at).LastMove(n.ID, p.ID)) })
		}
	}
	askForStops(m)
}

func printNotes(notes []readycause.Note) {
	for _, n := range notes {
		say.English(n.Heading)
		say.Each(n.Details, say.English)
	}
}

// askForStops lets a watch stop at each of the recent steps.
func askForStops(m *moment) {
	s := m.still()
	defer func() {
		_, _ = s.Do("clear")
		_, _ = s.Do(fmt.Sprint("goto ", m.at))
	}()
	_, _ = s.Do("watch step")
	for range recentSteps {
		_, err := s.Do("rewind")
		if stop, ok := errors.AsType[*session.Break](err); ok {
			m.listen(topic{asked: fmt.Sprint("a watch in step ", s.At()), more: s.At()}, func() { say.English(stop.Text) })
		}
	}
}

// changesNoReady reports whether a step has left all that a Ready reports as it was.
func (c calledIn) changesNoReady() bool {
	state := func(n *view.Node) [7]any {
		return [...]any{n.Term, n.Vote, n.Commit, n.Role, n.Lead, n.Log.Last(), n.Log.Term(n.Log.Last())}
	}
	return state(c.was) == state(c.now) && reflect.DeepEqual(c.was.Waiting, c.now.Waiting)
}

func noReadyChecks() checks {
	isLastOfNode := func(s *statement) bool {
		return s.lastStepUpTo(s.at, func(step *view.Step) bool { return step.Node == s.nodeID(1) }) == s.int(2)
	}
	ticked := func(c calledIn) *view.Event { return eventIn([]*view.Step{c.Step}, c.now.ID, view.Ticked) }
	return checks{
		noReadyHeading: fact(func(s *statement) bool {
			c := s.calledIn(s.int(2), s.nodeID(1))
			return isLastOfNode(s) && c.changesNoReady() && !c.now.ReadyWaiting && c.now.Ready == nil
		}),
		addsNothingHeading: fact(func(s *statement) bool {
			return isLastOfNode(s) && s.calledIn(s.int(2), s.nodeID(1)).changesNoReady()
		}),
		"the previous Ready of %v was #%d, in step %d; other calls had filled it:": fact(func(s *statement) bool {
			e, step := s.lastEventOn(view.Took)
			return s.nodeID(0) == s.id && e.Index == s.number(1) && step == s.int(2) && s.after(noReadyHeading) != nil
		}),
		"it has no entries to apply: its commit index is %d, and it has applied index %d": fact(func(s *statement) bool {
			n := s.subject()
			return n.Commit == s.number(0) && s.number(0) <= s.number(1) && (n.Waiting == nil || n.Waiting.Committed == 0)
		}),
		"its election timer is at %d, and runs out at %d": ofCall(func(s *statement, c calledIn) bool {
			return !leads(c.was) && isPromotable(c.was) && int(c.was.ElectionElapsed)+1 == s.int(0) && int(ticked(c).Bytes) == s.int(1)
		}),
		"raft ignores its election timer: it is no voter in its configuration, so it does not campaign": ofCall(func(_ *statement, c calledIn) bool {
			return !leads(c.was) && !isVoter(c.was)
		}),
		"raft ignores its election timer until it has applied its snapshot": ofCall(func(_ *statement, c calledIn) bool {
			return !leads(c.was) && isVoter(c.was) && !isPromotable(c.was)
		}),
		"its heartbeat timer is at %d, and runs out at %d": ofCall(func(s *statement, c calledIn) bool {
			return leads(c.was) && int(c.was.HeartbeatElapsed)+1 == s.int(0) && s.lab.Settings().Heartbeat == s.int(1)
		}),
		"raft logs: %s": ofCall(func(s *statement, c calledIn) bool {
			return hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == view.Raft && e.Reason.String() == s.text(0) })
		}),
	}
}

// answersUpTo returns the answers of a type that a node has got for a term, up to the step of a call.
func (s *statement) answersUpTo(c calledIn, t raftpb.MessageType, term uint64) (answers []*view.Message) {
	for at := c.View.Step; at > 0; at-- {
		step := s.step(at)
		isAccepted := eventIn([]*view.Step{step}, c.now.ID, view.Delivered) != nil && eventIn([]*view.Step{step}, c.now.ID, view.Refused) == nil
		if m := step.Message; isAccepted && m.Type == t && m.Term == term {
			answers = append(answers, m)
		}
	}
	return answers
}

// acknowledgedBy returns the highest index that a peer has acknowledged to the leader of a call.
func (s *statement) acknowledgedBy(c calledIn, peer view.NodeID) (index uint64) {
	if peer == c.now.ID {
		return progressOf(c.was, peer).Match
	}
	if absent := s.lastStepWithout(c, peer); absent > 0 { // raft forgets the answers of a member that it removes
		for at := absent + 1; at <= c.View.Step; at++ {
			m := s.step(at).Message
			isAnswer := s.step(at).Kind == view.KindDeliver && m.Type == raftpb.MsgAppResp && !m.Reject
			if isAnswer && m.From == peer && m.To == c.now.ID && m.Term == c.now.Term {
				index = max(index, m.Index)
			}
		}
		return index
	}
	for _, m := range s.answersUpTo(c, raftpb.MsgAppResp, c.now.Term) {
		if m.From == peer && !m.Reject {
			index = max(index, m.Index)
		}
	}
	return index
}

// lastStepWithout returns the last step of a leader's term up to a call in which a peer was no member for it, 0 for none.
func (s *statement) lastStepWithout(c calledIn, peer view.NodeID) int {
	for at := c.View.Step; at > 0; at-- {
		switch n := s.step(at).View.Node(c.now.ID); {
		case !leads(n) || n.Term != c.now.Term:
			return 0
		case !n.Config.Has(peer):
			return at
		}
	}
	return 0
}

// acknowledgesInVain reports whether a leader has got an acknowledgement, and has kept its commit index.
func (c calledIn) acknowledgesInVain() bool {
	isAnswer := c.Message.Type == raftpb.MsgAppResp && !c.Message.Reject
	return isAnswer && leads(c.now) && !hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == view.CommitAdvanced })
}

// lacksQuorum checks the entry and the voters in the first three arguments.
func lacksQuorum(s *statement, c calledIn) bool {
	voters := slices.DeleteFunc(votersOf(c.was.Config), func(id view.NodeID) bool { return s.acknowledgedBy(c, id) < s.number(1) })
	isEntry := c.Message.Index == s.number(1) && c.was.Log.Term(s.number(1)) == s.number(0)
	return c.acknowledgesInVain() && isEntry && slices.Equal(voters, s.nodeIDs(2)) && !isMajorityOf(c.was.Config, voters)
}

func lackChecks() checks {
	logs := func(c calledIn, text string) bool {
		return hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == view.Raft && strings.Contains(e.Reason.String(), text) })
	}
	const counted = "vote rejections"
	return checks{
		"it appends nothing, because %v has the entries up to index %d already": ofCall(func(s *statement, c calledIn) bool {
			m := c.Message
			keepsLog := c.was.Log.Last() == c.now.Log.Last() && c.was.Log.Term(s.number(1)) == c.now.Log.Term(s.number(1))
			return m.Type == raftpb.MsgApp && m.Index+uint64(len(m.Entries)) == s.number(1) && keepsLog && s.number(1) <= c.now.Log.Last()
		}),
		"%v is a %v, and counts no %v": ofCall(func(s *statement, c calledIn) bool {
			return c.Message.Type == s.args[2] && c.now.Role.String() == s.text(1) && !logs(c, counted)
		}),
		"the election is not decided yet: %v needs the votes of a majority of %v": ofCall(func(s *statement, c calledIn) bool {
			return c.Message.To == s.nodeID(0) && c.was.Config.String() == s.text(1) && !logs(c, "became")
		}),
		"%v has lost the election: too many voters have refused for a majority": ofCall(func(_ *statement, c calledIn) bool {
			return logs(c, counted) && logs(c, "became follower")
		}),
	}
}

func commitChecks() checks {
	return checks{
		"it commits nothing: it acknowledges index %d, and the commit index is %d already": ofCall(func(s *statement, c calledIn) bool {
			return c.acknowledgesInVain() && c.Message.Index == s.number(0) && s.number(0) <= s.number(1) && c.was.Commit == s.number(1)
		}),
		"it commits nothing, because %v is a learner": ofCall(func(s *statement, c calledIn) bool {
			return c.acknowledgesInVain() && c.Message.From == s.nodeID(0) && slices.Contains(c.was.Config.Learners, s.nodeID(0))
		}),
		"it commits nothing: %d/%d is from an earlier term, and raft counts nodes only for entries of term %d (Raft 5.4.2)": ofCall(
			func(s *statement, c calledIn) bool {
				isEntry := c.Message.Index == s.number(1) && c.was.Log.Term(s.number(1)) == s.number(0)
				return c.acknowledgesInVain() && isEntry && s.number(0) < c.Message.Term && c.Message.Term == s.number(2)
			}),
		"it commits nothing: %d/%d is acknowledged only by %s, and needs %d of %d voters": ofCall(func(s *statement, c calledIn) bool {
			voters := votersOf(c.was.Config)
			isLeast := isMajorityOf(c.was.Config, voters[:s.int(3)]) && !isMajorityOf(c.was.Config, voters[:s.int(3)-1])
			return lacksQuorum(s, c) && len(voters) == s.int(4) && isLeast
		}),
		"it commits nothing: %d/%d is acknowledged only by %s, and needs a majority of each half of %v": ofCall(func(s *statement, c calledIn) bool {
			return lacksQuorum(s, c) && len(c.was.Config.Outgoing) > 0
		}),
		"it rejects index %d, but %v keeps match %d and next %d for %v": ofCall(func(s *statement, c calledIn) bool {
			isRejection := c.Message.Reject && c.Message.Index == s.number(0) && c.Message.From == s.nodeID(4)
			return isRejection && s.acknowledgedBy(c, s.nodeID(4)) == s.number(2) && progressOf(c.was, s.nodeID(4)).Next == s.number(3)
		}),
		"the heartbeat for %v has the commit index %d and not %d, because it may not exceed the match of %[1]v": ofCall(hasLowCommit),
	}
}

// hasLowCommit compares the sentence with the heartbeat that the step has delivered, or else with the answers to its sender.
func hasLowCommit(s *statement, c calledIn) bool {
	if c.now.ID != s.nodeID(0) {
		return s.acknowledgedBy(c, s.nodeID(0)) == s.number(1) && s.number(1) < s.number(2) && c.now.Commit == s.number(2)
	}
	m := c.Message
	hadCommit := s.anyStep(0, c.View.Step, func(step *view.Step) bool {
		n := step.View.Node(m.From)
		return leads(n) && n.Term == m.Term && n.Commit == s.number(2)
	})
	return m.Type == raftpb.MsgHeartbeat && m.Commit == s.number(1) && s.number(1) < s.number(2) && hadCommit
}

// unsent checks a statement that the peer in argument 0 gets no message. holds gets its progress before the step.
func unsent(holds func(s *statement, c calledIn, p *view.Progress) bool) check {
	return ofCall(func(s *statement, c calledIn) bool {
		peer, isCounted := s.nodeID(0), c.was.Ready == nil && c.now.Ready == nil
		if isCounted && (c.queues(raftpb.MsgApp, peer) || c.queues(raftpb.MsgSnap, peer)) {
			return false
		}
		return holds(s, c, progressOf(c.was, peer))
	})
}

func unsentChecks() checks {
	return checks{
		"%v needs no MsgApp: it has acknowledged the whole log, up to index %d": unsent(func(s *statement, c calledIn, p *view.Progress) bool {
			return s.acknowledgedBy(c, p.ID) == s.number(1) && s.number(1) >= c.was.Log.Last()
		}),
		"%v gets no MsgApp: its progress is paused for the snapshot of index %d, until it has caught up or the program calls ReportSnapshot": unsent(func(s *statement, _ calledIn, p *view.Progress) bool {
			return p.Paused && p.PendingSnapshot == s.number(1)
		}),
		"%v gets no MsgApp: its progress is paused in the state probe, until it answers": unsent(func(_ *statement, _ calledIn, p *view.Progress) bool {
			return p.Paused && p.State == view.StateProbe
		}),
		"%v gets no MsgApp: its progress is paused, because its inflights are full (%d)": unsent(func(s *statement, _ calledIn, p *view.Progress) bool {
			return p.Paused && p.State == view.StateReplicate && int(p.Inflight) == s.int(1)
		}),
		"%v gets no message: it needs a snapshot, and raft sends one only to a peer that is recently active": unsent(
			func(_ *statement, c calledIn, p *view.Progress) bool {
				return !p.RecentActive && c.was.Log.Entry(p.Next) == nil
			}),
		"%v gets no MsgApp; its progress has the state %v, match %d and next %d": unsent(func(s *statement, c calledIn, _ *view.Progress) bool {
			p := progressOf(c.now, s.nodeID(0))
			return s.acknowledgedBy(c, p.ID) == s.number(2) && p.State == s.args[1] && p.Next == s.number(3)
		}),
	}
}

func moveChecks() checks {
	return checks{
		moveHeading: fact(func(s *statement) bool {
			hasNext := func(step *view.Step) bool {
				p := progressOf(step.View.Node(s.nodeID(1)), s.nodeID(3))
				return p != nil && p.Next == s.number(4)
			}
			return !hasNext(s.step(s.int(0)-1)) && !s.anyStep(s.int(0), s.at, func(step *view.Step) bool { return !hasNext(step) })
		}),
		"%v was reported as unreachable, so raft probes it again after its match %d": ofCall(func(s *statement, c calledIn) bool {
			isReport := func(e *view.Event) bool {
				return e.Kind == view.Unreachable && e.Node == c.now.ID && e.Peer == s.nodeID(0)
			}
			return hasEvent(c.Step, isReport) && s.acknowledgedBy(c, s.nodeID(0)) == s.number(1)
		}),
		"raft has queued the entries up to index %d for %v, and in the state replicate it awaits no answer": ofCall(func(s *statement, c calledIn) bool {
			return c.queues(raftpb.MsgApp, s.nodeID(1)) && s.acknowledgedBy(c, s.nodeID(1)) < s.number(0) && s.number(0) <= c.now.Log.Last()
		}),
		causeOfStop: fact(func(s *statement) bool {
			return hasEvent(s.step(s.more.(int)), func(e *view.Event) bool { return e.Node == s.nodeID(1) }) || s.step(s.more.(int)).Node == s.nodeID(1)
		}),
		"in this step, %s": fact(func(s *statement) bool {
			quoted := func(e *view.Event) bool { return strings.HasPrefix(e.String(), strings.TrimSuffix(s.text(0), "…")) }
			return hasEvent(s.step(s.more.(int)), quoted)
		}),
		"the stage %v":                      ofCall(func(s *statement, c calledIn) bool { return c.Node == c.now.ID && c.Stage == s.args[0] }),
		"the responses of a storage thread": ofCall(func(_ *statement, c calledIn) bool { return c.Kind == view.KindResponses }),
	}
}
