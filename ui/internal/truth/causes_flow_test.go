package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/ticksummary"
)

// This file checks why a leader sends what it sends. The sentences read the calls and the changes of a progress, so the checks
// read the messages of the next Ready, the reports and the settings.

// reasonsAfter is the topic of the reasons of the steps after one. Each must hold for each of its nodes.
type reasonsAfter int

// askForReasons asks about each recent step alone, and about longer ways, whose reasons must still be true at their end.
func askForReasons(m *moment) {
	ask := func(at, steps int) {
		then, from := m.rewound(at), max(at-steps, 0)
		then.heard = m.heard
		then.listen(topic{asked: fmt.Sprint("the reasons after step ", from), more: reasonsAfter(from)}, func() {
			for _, r := range readycause.At(m.lab.Kept(), at).Reasons(from) {
				say.English(r.Text)
			}
		})
	}
	for at := m.at; at > max(m.at-10*recentSteps, 0) && !m.mayDrop(); at-- {
		ask(at, 1)
		if tick := ticksummary.At(m.lab.Kept(), at); at == m.at && tick != nil && tick.Phase == ticksummary.Ended {
			ask(at, at-tick.Before.Step)
		}
		if at%recentSteps == 0 {
			ask(at, 3*recentSteps)
		}
	}
}

// flowStep is a step of a leader, with its progress for one peer before that step.
type flowStep struct {
	calledIn
	peer view.NodeID
	old  *view.Progress
}

// inSomeStep reports whether a condition holds for a node in one of the steps that the statement can be about.
func (s *statement) inSomeStep(id view.NodeID, holds func(c calledIn) bool) bool {
	from, isOfWay := s.more.(reasonsAfter)
	if !isOfWay {
		return ofCall(func(_ *statement, c calledIn) bool { return c.now.ID == id && holds(c) }).holds(s)
	}
	return s.anyStep(int(from)+1, s.at, func(step *view.Step) bool {
		c := s.calledIn(step.Step, id)
		return isUp(c.was) && isUp(c.now) && holds(c)
	})
}

// ofFlow checks a statement about the leader and the peers in two arguments.
func ofFlow(leader, peers int, holds func(s *statement, f flowStep) bool) check {
	return fact(func(s *statement) bool {
		return every(s.nodeIDs(peers), func(peer view.NodeID) bool {
			return s.inSomeStep(s.nodeID(leader), func(c calledIn) bool {
				old := progressOf(c.was, peer)
				return leads(c.was) && old != nil && holds(s, flowStep{c, peer, old})
			})
		})
	})
}

// hasQueued reports whether the step has queued a matching message for the peer. If the node never takes its next Ready,
// only the type is known.
func (s *statement) hasQueued(f flowStep, t raftpb.MessageType, matches func(*view.Message) bool) bool {
	for at := f.View.Step + 1; at < s.lab.Len() && !s.isOfProgram() && isUp(s.step(at).View.Node(f.now.ID)); at++ {
		if rd := readyTakenIn(s.step(at)); rd != nil && s.step(at).Node == f.now.ID {
			return slices.ContainsFunc(rd.Messages, func(m *view.Message) bool { return m.Type == t && m.To == f.peer && matches(m) })
		}
	}
	return f.queues(t, f.peer)
}

func (f flowStep) delivers(t raftpb.MessageType) bool {
	return f.Kind == view.KindDeliver && f.Message.Type == t && f.Message.From == f.peer && f.Message.To == f.now.ID
}

func (f flowStep) reports(kind view.EventKind, how string) bool {
	return hasEvent(f.Step, func(e *view.Event) bool {
		return e.Kind == kind && e.Node == f.now.ID && e.Peer == f.peer && (how == "" || e.Reason.String() == how)
	})
}

// atEnd returns the progress of the peer at the shown step.
func (s *statement) atEnd(f flowStep) *view.Progress { return progressOf(s.v.Node(f.now.ID), f.peer) }

func (s *statement) fillsWindow(p *view.Progress) bool {
	limits := s.lab.Settings()
	return p.State == view.StateReplicate && (int(p.Inflight) == limits.Inflight || limits.InflightBytes > 0 && p.Paused)
}

// stillWaits reports whether the leader has got no acknowledgement of a new index from the peer since the step. The reasons of one
// call are about its own step.
func (s *statement) stillWaits(f flowStep) bool {
	_, isOfWay := s.more.(reasonsAfter)
	return !isOfWay || !s.anyStep(f.View.Step+1, s.at, func(step *view.Step) bool {
		m := step.Message
		isAnswer := step.Kind == view.KindDeliver && m.Type == raftpb.MsgAppResp && m.From == f.peer && m.To == f.now.ID && m.Term == f.now.Term
		return isAnswer && !m.Reject && m.Index > f.old.Match
	})
}

func isAnyMessage(*view.Message) bool { return true }

func isEmptyAppend(m *view.Message) bool { return len(m.Entries) == 0 }

func windowReasonChecks() checks {
	answersInFullWindow := func(s *statement, f flowStep) bool {
		return f.delivers(raftpb.MsgHeartbeatResp) && s.fillsWindow(f.old)
	}
	return checks{
		"The window of %v for %s is full (inflights: %d), so new entries wait.": ofFlow(0, 1, func(s *statement, f flowStep) bool {
			return s.fillsWindow(s.atEnd(f)) && int(s.atEnd(f).Inflight) == s.int(2) && progressOf(f.now, f.peer).Next <= f.now.Log.Last()
		}),
		"The window of %v for %s is full (inflights: %d), so a new entry would wait.": ofFlow(0, 1, func(s *statement, f flowStep) bool {
			return s.fillsWindow(s.atEnd(f)) && int(s.atEnd(f).Inflight) == s.int(2)
		}),
		"An acknowledgement of %s has freed a slot of the full window, so %v has queued entries that waited.": ofFlow(1, 0, func(s *statement, f flowStep) bool {
			hasWaited := func(m *view.Message) bool { return len(m.Entries) > 0 && m.Index < f.was.Log.Last() }
			return f.delivers(raftpb.MsgAppResp) && !f.Message.Reject && s.fillsWindow(f.old) && s.hasQueued(f, raftpb.MsgApp, hasWaited)
		}),
		"In raft 3.5, a heartbeat's answer frees a slot of a full window. %v has queued a MsgApp for %s.": ofFlow(0, 1,
			func(s *statement, f flowStep) bool {
				return f.now.Raft == view.Raft35 && answersInFullWindow(s, f) && s.hasQueued(f, raftpb.MsgApp, isAnyMessage)
			}),
		"Unlike in raft 3.5, a heartbeat's answer frees no slot, so %v has queued an empty MsgApp for %s.": ofFlow(0, 1,
			func(s *statement, f flowStep) bool {
				return f.now.Raft != view.Raft35 && answersInFullWindow(s, f) && s.hasQueued(f, raftpb.MsgApp, isEmptyAppend)
			}),
		"%v still lacks the answer of %s for index %d, so it has queued an empty MsgApp to ask again.": ofFlow(0, 1,
			func(s *statement, f flowStep) bool {
				isMissing := s.acknowledgedBy(f.calledIn, f.peer) < s.number(2) && s.number(2) == f.was.Log.Last()
				return f.delivers(raftpb.MsgHeartbeatResp) && isMissing && s.stillWaits(f) && s.hasQueued(f, raftpb.MsgApp, isEmptyAppend)
			}),
	}
}

func probeReasonChecks() checks {
	probes := func(s *statement, f flowStep, matches func(*view.Message) bool) bool {
		return progressOf(f.now, f.peer).State == view.StateProbe && s.stillWaits(f) && s.hasQueued(f, raftpb.MsgApp, matches)
	}
	return checks{
		"%v has queued a probe for %s: one MsgApp from index %d on, filled up to MaxSizePerMsg. raft sends more only after an answer.": ofFlow(0, 1,
			func(s *statement, f flowStep) bool {
				return probes(s, f, func(m *view.Message) bool { return len(m.Entries) > 0 && m.Entries[0].Index == s.number(2) })
			}),
		"%v has queued a probe for %s: an empty MsgApp, which checks the entry at index %d.": ofFlow(0, 1, func(s *statement, f flowStep) bool {
			return probes(s, f, func(m *view.Message) bool { return isEmptyAppend(m) && m.Index == s.number(2) })
		}),
		"ReportUnreachable has told %v of a failed send to %s, so it probes again after the match.": ofFlow(0, 1, func(s *statement, f flowStep) bool {
			isAfterMatch := progressOf(f.now, f.peer).Next == f.old.Match+1
			return f.reports(view.Unreachable, "") && isAfterMatch && s.atEnd(f).State == view.StateProbe
		}),
		"An acknowledgement of %s has ended the state %v, so %v sends entries without waiting for each answer.": ofFlow(2, 0, func(s *statement, f flowStep) bool {
			return f.delivers(raftpb.MsgAppResp) && !f.Message.Reject && f.old.State == s.args[1] && s.atEnd(f).State == view.StateReplicate
		}),
	}
}

// snapshotEnds returns the steps up to one in which a MsgSnap of a leader's term has reached a peer or was lost, oldest first.
func (s *statement) snapshotEnds(leader *view.Node, peer view.NodeID, upTo int) (steps []*view.Step, ends []view.Event) {
	for at := 1; at <= upTo; at++ {
		for _, e := range s.step(at).Events {
			m := e.Message()
			isSnapshot := m != nil && m.Type == raftpb.MsgSnap && m.From == leader.ID && m.To == peer && m.Term == leader.Term
			if isSnapshot && slices.Contains([]view.EventKind{view.Delivered, view.Lost, view.Dropped}, e.Kind) {
				steps, ends = append(steps, s.step(at)), append(ends, e)
			}
		}
	}
	return steps, ends
}

// countOutdated counts the different snapshots up to a step that reached a peer when the leader's log lacked their next entry.
// last is the index of the newest one.
func (s *statement) countOutdated(leader *view.Node, peer view.NodeID, upTo int) (count int, last uint64) {
	steps, ends := s.snapshotEnds(leader, peer, upTo)
	for i, e := range ends {
		index, log := e.Message().Snapshot.Index, steps[i].View.Node(leader.ID).Log
		if e.Kind == view.Delivered && index < log.Last() && log.Entry(index+1) == nil {
			count, last = count+1, index
		}
	}
	return count, last
}

func snapshotReasonChecks() checks {
	queues := func(s *statement, f flowStep) bool { return s.hasQueued(f, raftpb.MsgSnap, isAnyMessage) }
	waitsAfter := func(how string) check {
		return ofFlow(0, 1, func(s *statement, f flowStep) bool {
			return f.reports(view.SnapshotReported, how) && s.atEnd(f).State == view.StateProbe && s.atEnd(f).Paused
		})
	}
	return checks{
		"%v had compacted the next entry for %s, so it has queued a snapshot. Its log began at index %d.": ofFlow(0, 1, func(s *statement, f flowStep) bool {
			return queues(s, f) && f.was.Log.First() == s.number(2) && s.acknowledgedBy(f.calledIn, f.peer)+1 < s.number(2)
		}),
		"%v has queued a snapshot for %s again: the last one was lost, and the next entry is still compacted.": ofFlow(0, 1, func(s *statement, f flowStep) bool {
			_, ends := s.snapshotEnds(f.now, f.peer, f.View.Step)
			return queues(s, f) && len(ends) > 0 && ends[len(ends)-1].Kind != view.Delivered
		}),
		"%v has queued another snapshot for %s: it compacted entry %d while the one at index %d was on its way. A larger catchup avoids that.": ofFlow(0, 1,
			func(s *statement, f flowStep) bool {
				_, last := s.countOutdated(f.now, f.peer, f.View.Step)
				return queues(s, f) && last == s.number(3) && last+1 == s.number(2)
			}),
		"ReportSnapshot has told %v that its snapshot for %s was lost. raft tries again after the next answer to a heartbeat.": waitsAfter("failed"),
		"ReportSnapshot has told %v that its snapshot has reached %s. raft waits for an answer.":                               waitsAfter("arrived"),
	}
}

func transferReasonChecks() checks {
	ofEach := func(holds func(s *statement, c calledIn) bool) check {
		return fact(func(s *statement) bool {
			return every(s.nodeIDs(0), func(id view.NodeID) bool {
				return s.inSomeStep(id, func(c calledIn) bool { return c.Kind == view.KindDeliver && c.Node == id && holds(s, c) })
			})
		})
	}
	logs := func(c calledIn, text string) bool {
		return hasEvent(c.Step, func(e *view.Event) bool { return e.Kind == view.Raft && strings.Contains(e.Reason.String(), text) })
	}
	return checks{
		"A transfer has let %s skip the pre-vote.": ofEach(func(s *statement, c calledIn) bool {
			return s.lab.Settings().PreVote && c.Message.Type == raftpb.MsgTimeoutNow && !logs(c, "became pre-candidate") && c.now.Term > c.was.Term
		}),
		"The MsgVote of a transfer has overridden the lease on %s.": ofEach(func(s *statement, c calledIn) bool {
			hasLease := s.lab.Settings().CheckQuorum && c.was.Lead != 0 && int(c.was.ElectionElapsed) < s.electionTicks()
			return hasLease && c.Message.Type == raftpb.MsgVote && c.now.Term == c.Message.Term && c.was.Term < c.now.Term
		}),
	}
}

func flowChecks() checks {
	isStale := func(c calledIn) bool {
		old, now := progressOf(c.was, c.Message.From), progressOf(c.now, c.Message.From)
		return c.Message.Reject && old.Next == now.Next && old.State == now.State
	}
	return checks{
		"the rejection is stale: %v has acknowledged index %d": ofCall(func(s *statement, c calledIn) bool {
			return isStale(c) && s.acknowledgedBy(c, s.nodeID(0)) == s.number(1) && c.Message.Index <= s.number(1)
		}),
		"the rejection is stale: in the state %v, raft accepts only one for next-1, which is %d": ofCall(func(s *statement, c calledIn) bool {
			p := progressOf(c.now, c.Message.From)
			return isStale(c) && p.State == s.args[0] && p.Next == s.number(1)+1 && c.Message.Index != s.number(1)
		}),
		"it has nothing to replay: its snapshot at index %d covers all entries that it knows as committed": fact(func(s *statement) bool {
			n := s.subject()
			return n.Commit == s.number(0) && n.Applied >= n.Commit && n.Disk.Snapshot == n.Commit && (n.Waiting == nil || n.Waiting.Committed == 0)
		}),
		"these calls wait for the next Ready, which raft gives only after the Advance of #%d:": general("RawNode.Advance", func(s *statement) bool {
			e, taken := s.lastEventOn(view.Took)
			isNewer := every(s.later, func(other *statement) bool { return other.format != callHeading || other.int(0) > taken })
			return e.Index == s.number(0) && s.subject().Threads == nil && s.subject().Ready != nil && isNewer
		}),
	}.and(windowReasonChecks(), probeReasonChecks(), snapshotReasonChecks(), transferReasonChecks())
}

func whyProbeChecks() checks {
	progress := func(s *statement) *view.Progress { return progressOf(s.leader(), s.id) }
	return checks{
		"%v probes it: the leader sends no further MsgApp until it gets an answer": general("Progress.IsPaused", func(s *statement) bool {
			return progress(s).State == view.StateProbe && progress(s).Paused
		}),
		"%v probes it: the leader tries again after the next answer to a heartbeat": general("stepLeader: MsgHeartbeatResp", func(s *statement) bool {
			lacksEntries := s.acknowledgedBy(s.calledIn(s.at, s.nodeID(0)), s.id) < s.node(0).Log.Last()
			return progress(s).State == view.StateProbe && (lacksEntries || s.node(0).Raft != view.Raft35)
		}),
		"%v keeps it in the state probe, but waits for nothing: after a heartbeat, raft 3.5 sends a MsgApp only to a follower that lacks entries": general(
			"stepLeader of 3.5: MsgHeartbeatResp", func(s *statement) bool {
				hasAll := s.acknowledgedBy(s.calledIn(s.at, s.nodeID(0)), s.id) >= s.node(0).Log.Last()
				return progress(s).State == view.StateProbe && hasAll && s.node(0).Raft == view.Raft35
			}),
		"%v needs snapshot number %d in a row: %v compacted entry %d while the last one was on its way; a larger catchup, " +
			"or no compaction during a send, ends that": fact(func(s *statement) bool {
			count, last := s.countOutdated(s.node(2), s.id, s.at)
			return progress(s).PendingSnapshot > last && last+1 == s.number(3) && 1 < s.int(1) && s.int(1) <= count+1
		}),
	}
}

func whyPreVoteOfTransferChecks() checks {
	return checks{
		"PreVote is on, but a campaign for a transfer never begins with a pre-vote": general("raft.hup(campaignTransfer)", func(s *statement) bool {
			return s.lab.Settings().PreVote && s.election().Message.Type == raftpb.MsgTimeoutNow
		}),
	}
}
