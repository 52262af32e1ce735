package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/internal/caption/story"
)

// The narrator is cheap, and many of its sentences last only a few steps. So one speaker checks its facts at many steps,
// and a second one tries its predictions at a few. A sentence that has both has a check in both tables.
func init() {
	speakers = append(speakers, &speaker{
		name: "narrator", source: []string{"ui/internal/caption/story/", "ui/internal/caption/membernews/"}, steps: 60, speak: func(m *moment) { narrate(m); captionReady(m); tellEvents(m); tellSwitches(m) },
		checks: narratorElectionChecks().and(onlyOfPrograms(narratorProgramChecks()), wording("%s.", "%s %s"), narratorVoteChecks(), narratorPutChecks(), narratorPendingPutChecks(), narratorMemberChecks(),
			narratorFaultChecks(), narratorCrashChecks(), narratorHeadlineChecks(), narratorLinkChecks(), narratorHeartbeatChecks(), narratorSnapshotChecks(), narratorCatchUpChecks(), narratorThreadChecks(), captionChecks(),
			narratorSwitchChecks(), narratorReadChecks(), toldMessageChecks(), toldNodeChecks(), toldStepChecks()),
	}, &speaker{name: "narrator-future", steps: 3, speak: narrate, checks: narratorStuckPredictions().and(narratorCoursePredictions())})
}

func narrate(m *moment) {
	line := story.At(m.lab.Step, m.past, m.at)
	m.listen(topic{asked: "the narrator"}, func() {
		say.English(line.Event)
		say.English(line.Text)
		say.English(line.Heartbeats)
	})
}

// answerersOf returns the other members that answer a leader.
func (s *statement) answerersOf(l *view.Node) []*view.Node {
	return slices.DeleteFunc(slices.Clone(s.v.Nodes), func(n *view.Node) bool {
		return n == l || progressOf(l, n.ID) == nil || !answers(s.v, l.ID, n.ID)
	})
}

// holdsForMajority reports whether a condition holds for a majority of each half of a configuration.
func holdsForMajority(c *view.Config, holds func(view.NodeID) bool) bool {
	return isMajorityOf(c, slices.DeleteFunc(votersOf(c), func(id view.NodeID) bool { return !holds(id) }))
}

// leadsMajority reports whether a node leads, and a majority answers it.
func (s *statement) leadsMajority(l *view.Node) bool {
	return leads(l) && holdsForMajority(l.Config, func(id view.NodeID) bool { return answers(s.v, l.ID, id) })
}

// narratedLeader returns the leader that the narrator means if it names none: one that a majority answers.
func (s *statement) narratedLeader() *view.Node {
	return s.v.Nodes[slices.IndexFunc(s.v.Nodes, s.leadsMajority)]
}

// newestStep returns the newest step up to the moment for which a condition holds, nil for none.
func (s *statement) newestStep(holds func(*view.Step) bool) *view.Step {
	for step := s.at; step >= 0; step-- {
		if holds(s.step(step)) {
			return s.step(step)
		}
	}
	return nil
}

// highestCommit returns the highest index that was committed up to the moment.
func (s *statement) highestCommit() uint64 {
	return remember(s.moment, "highest commit", func() (index uint64) {
		for step := range s.at + 1 {
			for _, n := range s.step(step).Nodes {
				commit := min(n.Commit, n.Log.Last())
				if n.Role == view.Leader && n.Threads == nil { // it counts its own entry before it has saved it
					commit = min(commit, n.Saved())
				}
				index = max(index, commit)
			}
		}
		return index
	})
}

// isCommittedEntry reports whether an entry was committed up to the moment.
func (s *statement) isCommittedEntry(e *raftpb.Entry) bool {
	return e != nil && remember(s.moment, fmt.Sprint("is committed ", e.Term, e.Index), func() bool {
		return e.Index <= s.highestCommit() && s.wasCommitted(e.Term, e.Index)
	})
}

// keepsEntry reports whether a node has an entry in its log, or a snapshot in its place. n and e can be nil.
func keepsEntry(n *view.Node, e *raftpb.Entry) bool {
	return n != nil && e != nil && (n.Log.Term(e.Index) == e.Term || e.Index < n.Log.Compacted)
}

func savedEntry(n *view.Node, e *raftpb.Entry) bool { return keepsEntry(n, e) && n.Saved() >= e.Index }

func appliedEntry(n *view.Node, e *raftpb.Entry) bool {
	return keepsEntry(n, e) && n.Up && n.Applied >= e.Index
}

func (s *statement) majoritySaved(l *view.Node, e *raftpb.Entry) bool {
	return holdsForMajority(l.Config, func(id view.NodeID) bool { return savedEntry(s.v.Node(id), e) })
}

func endsAlike(a, b *view.Node) bool {
	return a.Log.Last() == b.Log.Last() && a.Log.Term(a.Log.Last()) == b.Log.Term(b.Log.Last())
}

// entryOfPut returns the first entry of a log that writes "key=value", nil for none.
func entryOfPut(n *view.Node, put string) *raftpb.Entry {
	for i := n.Log.First(); i <= n.Log.Last(); i++ {
		if e := n.Log.Entry(i); writesPut(e, put) {
			return e
		}
	}
	return nil
}

func writesPut(e *raftpb.Entry, put string) bool {
	p, err := kv.Decode(e.Data)
	return err == nil && e.Type == raftpb.EntryNormal && namesPut(put, p.Key, p.Val)
}

// namesPut reports whether a text is "key=value", or the beginning of a long one with "…".
func namesPut(text, key, value string) bool {
	begin, clipped := strings.CutSuffix(text, "…")
	return text == key+"="+value || clipped && strings.HasPrefix(key+"="+value, begin)
}

// narratedEntries returns the entries that leaders have appended for the put in argument i, oldest first.
func (s *statement) narratedEntries(i int) []*raftpb.Entry {
	put := s.text(i)
	return remember(s.moment, "entries of "+put, func() (all []*raftpb.Entry) {
		for at := 1; at <= s.at; at++ {
			step := s.step(at)
			if n := step.View.Node(step.Node); leads(n) && (step.Kind == view.KindRequest || step.Kind == view.KindDeliver) {
				for index := s.before(step, n.ID).Log.Last() + 1; index <= n.Log.Last(); index++ {
					if e := n.Log.Entry(index); writesPut(e, put) {
						all = append(all, e)
					}
				}
			}
		}
		return all
	})
}

// narratedPut returns the leader's first entry with the put in argument i, nil for none. It can be compacted.
func (s *statement) narratedPut(i int) *raftpb.Entry {
	l := s.narratedLeader()
	for _, e := range s.narratedEntries(i) {
		if l.Log.Term(e.Index) == e.Term || e.Index < l.Log.Compacted && s.isCommittedEntry(e) {
			return e
		}
	}
	return nil
}

// waitingPut returns the unanswered request of the put in argument i, nil for none.
func (s *statement) waitingPut(i int) *view.Request {
	for _, r := range s.v.Requests {
		if r.Kind == view.PutRequest && namesPut(s.text(i), r.Key, r.Value) {
			return r
		}
	}
	return nil
}

// putWasCommitted reports whether any entry with the put in argument i was committed.
func (s *statement) putWasCommitted(i int) bool {
	return slices.ContainsFunc(s.narratedEntries(i), s.isCommittedEntry)
}

// sendsMessage reports whether an event is the stage send of a Ready that has a matching message.
func sendsMessage(e *view.Event, matches func(*view.Message) bool) bool {
	rd := e.Ready()
	return e.Kind == view.Sent && slices.ContainsFunc(rd.Messages, matches)
}

func acknowledgesEntry(from view.NodeID, e *raftpb.Entry) func(*view.Message) bool {
	return func(m *view.Message) bool {
		return m.From == from && m.Type == raftpb.MsgAppResp && !m.Reject && m.Index >= e.Index && m.Term >= e.Term
	}
}

func narratorPutChecks() checks {
	committed := func(s *statement) bool { return s.isCommittedEntry(s.narratedPut(0)) }
	appliesNext := func(s *statement) bool {
		l, e := s.node(1), s.narratedPut(0)
		return committed(s) && s.majoritySaved(l, e) && l.Commit >= e.Index && !appliedEntry(l, e)
	}
	return checks{
		"%s is committed, and all nodes have applied it.": fact(func(s *statement) bool {
			return committed(s) && every(s.v.Nodes, func(n *view.Node) bool { return appliedEntry(n, s.narratedPut(0)) })
		}),
		"%s is committed, and all nodes that %v reaches have applied it.": fact(func(s *statement) bool {
			return committed(s) && every(append(s.answerersOf(s.node(1)), s.node(1)), func(n *view.Node) bool { return appliedEntry(n, s.narratedPut(0)) })
		}),
		"%s is committed: a majority has saved it. %v has applied it. The others apply it when they learn that it is committed.": fact(func(s *statement) bool {
			l, e := s.node(1), s.narratedPut(0)
			awaitsCommit := func(n *view.Node) bool {
				return n == l || !n.Up || n.Log.Term(e.Index) == e.Term && n.Applied < e.Index
			}
			return committed(s) && s.majoritySaved(l, e) && appliedEntry(l, e) && every(s.v.Nodes, awaitsCommit)
		}),
		"%s is committed: a majority has saved it. %v has applied it.": fact(func(s *statement) bool {
			return committed(s) && s.majoritySaved(s.node(1), s.narratedPut(0)) && appliedEntry(s.node(1), s.narratedPut(0))
		}),
		"%s is committed, and %v has applied it.":         fact(func(s *statement) bool { return committed(s) && appliedEntry(s.node(1), s.narratedPut(0)) }),
		"%s is committed, but %v has not applied it yet.": fact(func(s *statement) bool { return committed(s) && !appliedEntry(s.node(1), s.narratedPut(0)) }),
		"A majority has saved %s, so it is committed. %v must apply it, and answer the client.": fact(func(s *statement) bool {
			return appliesNext(s) && s.waitingPut(0).Node == s.nodeID(1)
		}),
		"A majority has saved %s, so it is committed. %v must apply it.": fact(appliesNext),
	}
}

// namesFollowers checks that the nodes in one argument are at a stage with the uncommitted put in another one. A reader takes
// the others to be at another stage, so none of them may be at this one if nothing hinders any node.
func namesFollowers(nodes, put int, isAtStage func(s *statement, n *view.Node, e *raftpb.Entry) bool) check {
	return fact(func(s *statement) bool {
		l, e, named := s.narratedLeader(), s.narratedPut(put), s.nodeIDs(nodes)
		isCalm := s.lastStepUpTo(s.at, func(step *view.Step) bool {
			return step.Kind == view.KindNetwork || step.Kind == view.KindControl && step.Tick > 0
		}) <= 0
		isLeftOut := func(n *view.Node) bool { return !slices.Contains(named, n.ID) && n.Lead == l.ID && isAtStage(s, n, e) }
		if isCalm && !s.isGenerated && slices.ContainsFunc(s.answerersOf(l), isLeftOut) {
			return false
		}
		return !s.isCommittedEntry(e) && every(named, func(id view.NodeID) bool { return id != l.ID && isAtStage(s, s.v.Node(id), e) })
	})
}

func mustSave(_ *statement, n *view.Node, e *raftpb.Entry) bool {
	return keepsEntry(n, e) && !savedEntry(n, e)
}

// mayAnswer reports whether a node has saved an entry, and has an acknowledgement to send that is still news to the leader.
func mayAnswer(s *statement, n *view.Node, e *raftpb.Entry) bool {
	isNext := slices.Contains(n.StagesLeft(), view.Send) && slices.ContainsFunc(n.Ready.Messages, acknowledgesEntry(n.ID, e))
	isNext = isNext || slices.ContainsFunc(queuedResponses(n), acknowledgesEntry(n.ID, e))
	isNews := !s.answerFlies(n, e) && !s.answerHasArrived(n, e)
	return savedEntry(n, e) && arrives(s.v, n.ID, s.narratedLeader().ID) && isNext && isNews
}

func (s *statement) answerFlies(n *view.Node, e *raftpb.Entry) bool {
	term := s.narratedLeader().Term
	return slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return f.Term == term && acknowledgesEntry(n.ID, e)(f.Message) })
}

func (s *statement) answerHasArrived(n *view.Node, e *raftpb.Entry) bool {
	return s.acknowledgedBy(s.calledIn(s.at, s.narratedLeader().ID), n.ID) >= e.Index
}

func narratorPendingPutChecks() checks {
	// open checks that the node in one argument has the put in another one, which is not committed.
	open := func(s *statement, node, put int) bool {
		return keepsEntry(s.node(node), s.narratedPut(put)) && !s.isCommittedEntry(s.narratedPut(put))
	}
	return checks{
		"%s is in the log of %v, but the leader %v does not have it.": fact(func(s *statement) bool {
			return entryOfPut(s.node(1), s.text(0)) != nil && leads(s.node(2)) && s.narratedPut(0) == nil
		}),
		"%s waits at %v until the leader has it.": fact(func(s *statement) bool {
			return s.waitingPut(0).Node == s.nodeID(1) && s.narratedPut(0) == nil && !s.putWasCommitted(0)
		}),
		"%v has saved %s, so it may answer the leader.":              namesFollowers(0, 1, mayAnswer),
		"%s have saved %s, so they may answer the leader.":           namesFollowers(0, 1, mayAnswer),
		"%v has received %s. It must save it before it answers.":     namesFollowers(0, 1, mustSave),
		"%s have received %s. They must save it before they answer.": namesFollowers(0, 1, mustSave),
		"%s is not committed yet: the answer of %s is on its way to the leader.": namesFollowers(1, 0, func(s *statement, n *view.Node, e *raftpb.Entry) bool {
			return len(s.nodeIDs(1)) == 1 && savedEntry(n, e) && s.answerFlies(n, e) && !s.answerHasArrived(n, e)
		}),
		"%s is not committed yet: the answers of %s are on their way to the leader.": namesFollowers(1, 0, func(s *statement, n *view.Node, e *raftpb.Entry) bool {
			return savedEntry(n, e) && s.answerFlies(n, e) && !s.answerHasArrived(n, e)
		}),
		"%s is not committed yet: the leader has an answer only from %s.": namesFollowers(1, 0, (*statement).answerHasArrived),
		"raft counts %s as committed, but %v has not saved it yet.": fact(func(s *statement) bool {
			n, e := s.node(1), s.narratedPut(0)
			return open(s, 1, 0) && n.Commit >= e.Index && !savedEntry(n, e)
		}),
		"%s is in the log of %v, and is not committed yet.": fact(func(s *statement) bool { return open(s, 1, 0) }),
		"%v has saved %s. The others still wait for it.":    fact(func(s *statement) bool { return open(s, 0, 1) && savedEntry(s.node(0), s.narratedPut(1)) }),
		"%s waits at %v to be saved and committed.": fact(func(s *statement) bool {
			return open(s, 1, 0) && leads(s.node(1)) && !savedEntry(s.node(1), s.narratedPut(0))
		}),
	}
}

func snapshotIsInFlight(v *view.View, from, to view.NodeID, index uint64) bool {
	return slices.ContainsFunc(v.Messages, func(m view.InFlight) bool {
		return m.Type == raftpb.MsgSnap && m.From == from && m.To == to && m.Snapshot.Index == index
	})
}

func narratorSnapshotChecks() checks {
	needsCompacted := fact(func(s *statement) bool {
		return s.node(0).Log.Last()+1 == s.number(1) && leads(s.node(2)) && s.node(2).Log.First() == s.number(3) && s.number(1) < s.number(3)
	})
	took := func(s *statement) bool {
		return s.node(0).Disk.Snapshot >= s.number(1) && hasEvent(s.step(s.at), func(e *view.Event) bool {
			return e.Kind == view.TriggeredSnapshot && e.Node == s.nodeID(0) && e.Index == s.number(1)
		})
	}
	return checks{
		"%v has taken a snapshot at index %d. Its log has no entries up to there any more.": fact(func(s *statement) bool {
			return took(s) && s.node(0).Log.First() > s.number(1)
		}),
		"%v has taken a snapshot at index %d. Its log keeps %s up to there. A follower gets the snapshot only if it needs older ones.": general("raft.maybeSendAppend",
			func(s *statement) bool { return took(s) && keepsUpTo(s.node(0), s.number(1), s.text(2)) }),
		"%v has taken a snapshot at index %d. Its log keeps %s up to there, because raft can read them until Advance.": general("raft.Storage",
			func(s *statement) bool { return took(s) && keepsEntriesOfReady(s) }),
		"%v has compacted up to index %d, so it sends %v a new snapshot at index %d. raftexample would send the saved one at %d.": fact(func(s *statement) bool {
			lead := s.node(0)
			isSent := snapshotIsInFlight(s.v, lead.ID, s.nodeID(2), s.number(3))
			return isSent && lead.Log.First() == s.number(1)+1 && lead.Disk.Snapshot == s.number(4) && s.number(4) < s.number(3)
		}),
		"%v sends %v its snapshot at index %d in a MsgSnap, in place of the entries up to there.": fact(func(s *statement) bool {
			return snapshotIsInFlight(s.v, s.nodeID(0), s.nodeID(1), s.number(2))
		}),
		"%v gets entries, not the snapshot: %v has kept %s up to its snapshot, and no older one is missing.": fact(func(s *statement) bool {
			return needsOnlyKept(s.node(0), s.node(1), s.text(2)) && slices.ContainsFunc(s.v.Messages, func(m view.InFlight) bool {
				return m.From == s.nodeID(1) && m.To == s.nodeID(0) && m.Type == raftpb.MsgApp && len(m.Entries) > 0
			})
		}),
		"%v needs index %d, but the log of %v now begins at %d. When the leader finds this out, it sends its snapshot.": fact(func(s *statement) bool {
			return needsCompacted.holds(s) && progressOf(s.node(2), s.nodeID(0)).PendingSnapshot == 0
		}),
		"%v needs index %d, but the log of %v now begins at %d. So only a snapshot lets it catch up.": needsCompacted,
	}
}

// keepsEntriesOfReady reports whether the kept entries begin with one that the node's Ready in progress has applied.
func keepsEntriesOfReady(s *statement) bool {
	n := s.node(0)
	isOfReady := slices.ContainsFunc(n.Ready.CommittedEntries, func(e raftpb.Entry) bool { return e.Index == n.Log.First() })
	return keepsUpTo(n, s.number(1), s.text(2)) && (isOfReady || n.Broken != 0 || n.Loop.Own)
}

func narratorCatchUpChecks() checks {
	return checks{
		"%v has received the snapshot at index %d. raft hands it over in a Ready, to be saved and applied.": general("raft.restore and newReady", func(s *statement) bool {
			return s.snapshotEvent(view.Delivered) && s.node(0).Applied < s.number(1)
		}),
		"%v has saved the snapshot at index %d on its disk. Its store does not have it yet.": fact(func(s *statement) bool {
			return (s.snapshotEvent(view.SavedSnapshot) || s.snapshotEvent(view.TriggeredSnapshot)) && s.node(0).Applied < s.number(1)
		}),
		"%v has applied the snapshot at index %d: it has replaced the content of its store and of MemoryStorage.": fact(func(s *statement) bool {
			return s.snapshotEvent(view.AppliedSnapshot) && s.node(0).Applied >= s.number(1)
		}),
		"%v has caught up with the snapshot at index %d.": fact(func(s *statement) bool {
			return s.snapshotEvent(view.AppliedSnapshot) && s.node(0).Applied >= s.number(1)
		}),
		"%v has caught up without a snapshot: %v had kept %s up to its snapshot, and no older one was missing.": fact(caughtUpWithoutSnapshot),
	}
}

// keepsUpTo reports whether a text such as "5 entries" counts the entries of a node's log up to an index.
func keepsUpTo(n *view.Node, index uint64, kept string) bool {
	entries := 0
	for n.Log.Entry(index-uint64(entries)) != nil {
		entries++
	}
	return kept == view.Entries(entries).String()
}

// needsOnlyKept reports whether a node lacks entries of a leader's snapshot, and the leader's log has all of them.
func needsOnlyKept(n, l *view.Node, kept string) bool {
	return n != nil && leads(l) && n.Log.Last() < l.Disk.Snapshot && l.Log.Entry(n.Log.Last()+1) != nil && keepsUpTo(l, l.Disk.Snapshot, kept)
}

func caughtUpWithoutSnapshot(s *statement) bool {
	id, l := s.nodeID(0), s.nodeID(1)
	behind := s.newestStep(func(step *view.Step) bool { return needsOnlyKept(step.View.Node(id), step.View.Node(l), s.text(2)) })
	applied, at := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.AppliedSnapshot && e.Node == id })
	return (applied == nil || at <= behind.View.Step) && s.node(0).Applied >= behind.View.Node(l).Disk.Snapshot
}

// snapshotEvent reports whether the node in argument 0 has had an event about the snapshot whose index is argument 1.
func (s *statement) snapshotEvent(kind view.EventKind) bool {
	e, _ := s.lastEvent(func(e *view.Event) bool {
		index := e.Index
		if m := e.Message(); m != nil && m.Snapshot != nil {
			return kind == e.Kind && m.To == s.nodeID(0) && m.Snapshot.Index == s.number(1)
		}
		return kind == e.Kind && kind != view.Delivered && e.Node == s.nodeID(0) && index == s.number(1)
	})
	return e != nil
}
