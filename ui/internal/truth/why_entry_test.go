package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// entryIndex returns the index of the entry that an answer speaks of. "why N" of a leader speaks of its next one to commit.
func (s *statement) entryIndex() uint64 {
	if s.asked == fmt.Sprintf("why %d", s.id) {
		return s.subject().Commit + 1
	}
	return s.index
}

// committedIn reports whether the entry at an index of a node's log has been committed.
func (s *statement) committedIn(n *view.Node, index uint64) bool {
	return index <= n.Log.Compacted || s.wasCommitted(n.Log.Term(index), index)
}

// isAsked reports whether argument i is the entry that the question is about.
func (s *statement) isAsked(i int) bool {
	_, index := s.position(i)
	return index == s.index && s.holdsEntry(s.subject(), i)
}

// leaderDiffers reports whether the leader in the arguments 0 and 1 is not known to have the entry of the question.
func leaderDiffers(s *statement) bool {
	return leadsTerm(s, 0) && s.node(0).Log.Term(s.index) != s.subject().Log.Term(s.index) && s.subject().Term <= s.number(1)
}

func whyEntryChecks() checks {
	beyondLeader := func(s *statement) bool { return leads(s.subject()) && s.index > s.subject().Log.Last() }
	return checks{
		"there is no entry 0: a log begins with entry 1": general("MemoryStorage.FirstIndex", func(s *statement) bool { return s.index == 0 }),
		"%v's log no longer has entry %d: it begins after %d/%d": fact(func(s *statement) bool {
			log := s.node(0).Log
			return log.Entry(s.number(1)) == nil && log.Compacted == s.number(3) && log.Term(log.Compacted) == s.number(2)
		}),
		"a snapshot has only committed entries, so the entry is committed": general("Raft 7", func(s *statement) bool { return s.index <= s.subject().Log.Compacted }),
		"%v has no entry %d: its log ends with %d/%d":                      fact(func(s *statement) bool { return s.endsWith(s.node(0).Log, 2) && s.number(1) > s.number(3) }),
		"it is the leader, so this entry does not exist yet":               fact(beyondLeader),
		"leader %v does not have it either: its log ends with index %d": fact(func(s *statement) bool {
			return leads(s.node(0)) && s.node(0).Log.Last() == s.number(1) && s.number(1) < s.index
		}),
		"leader %v has %s, which is %s": fact(func(s *statement) bool {
			return leads(s.node(0)) && s.holdsEntry(s.node(0), 1) && s.committedIn(s.node(0), s.index) == (s.text(2) == "committed")
		}),
	}
}

func whyVerdictChecks() checks {
	return checks{
		"%v's entry %s is committed":                         fact(func(s *statement) bool { return s.isAsked(1) && s.committedIn(s.node(0), s.index) }),
		"%v does not know whether its entry %s is committed": fact(func(s *statement) bool { return s.isAsked(1) && s.node(0).Commit < s.index }),
		"%v's entry %s is not committed":                     fact(func(s *statement) bool { return s.isAsked(1) && !s.committedIn(s.node(0), s.index) }),
		"%v's entry %s is committed, but %v does not know this (commit index %d)": fact(func(s *statement) bool {
			return s.isAsked(1) && s.committedIn(s.node(0), s.index) && s.node(0).Commit == s.number(3) && s.number(3) < s.index
		}),
		"%v has applied its entry %s, although it is not committed": fact(func(s *statement) bool {
			return s.isAsked(1) && s.node(0).Applied >= s.index && !s.committedIn(s.node(0), s.index)
		}),
		"it can never be committed, because it conflicts with a committed entry of another term":  prediction(neverCommits),
		"it conflicts with a committed entry of another term, so its commit would violate safety": general("Raft 5.4.3", isSuperseded),
		"%v's commit index is %d":       fact(func(s *statement) bool { return s.node(0).Up && s.node(0).Commit == s.number(1) }),
		"%v's disk has commit index %d": fact(func(s *statement) bool { return !s.node(0).Up && s.node(0).Disk.Commit == s.number(1) }),
		"%v's commit index is %d, but it has counted itself before it has saved the entry": general("raft.appendEntry", func(s *statement) bool {
			return s.node(0).Commit == s.number(1) && s.node(0).Saved() < s.index
		}),
		"%v is down; its disk has the entry and commit index %d": fact(func(s *statement) bool {
			n := s.node(0)
			return !n.Up && n.Disk.Last >= s.index && n.Disk.Commit == s.number(1)
		}),
	}
}

func whyUncommittedChecks() checks {
	const appending = "raftLog.maybeAppend; Raft 5.3"
	return checks{
		"%v still leads term %d, but %v leads term %d; the nodes that know the newer term ignore %v": general("raft.Step: m.Term < r.Term", func(s *statement) bool {
			return leadsTerm(s, 0) && leadsTerm(s, 2) && s.number(1) < s.number(3)
		}),
		"%v still leads term %d, but %v is at term %d and ignores it": general("raft.Step: m.Term < r.Term", func(s *statement) bool {
			return leadsTerm(s, 0) && s.node(2).Term == s.number(3) && s.number(1) < s.number(3)
		}),
		"leader %v, term %d, has no entry %d; if it appends one and %v accepts it, that entry replaces this one": general(appending, func(s *statement) bool {
			return leaderDiffers(s) && s.node(0).Log.Last() < s.number(2) && s.number(2) <= s.index
		}),
		"leader %v, term %d, has compacted index %d; its snapshot replaces the log of %v when %v accepts it": general("raft.restore", func(s *statement) bool {
			return leaderDiffers(s) && s.node(0).Log.Compacted >= s.number(2) && (!s.committedIn(s.subject(), s.index) || len(s.v.Violations) > 0)
		}),
		"leader %v, term %d, has %s instead; %v loses its entries from index %d on when %v accepts the leader's entry": general(appending, func(s *statement) bool {
			return leaderDiffers(s) && s.holdsEntry(s.node(0), 2) && !s.holdsEntry(s.subject(), 2) && s.number(4) <= s.index
		}),
		"no node leads, and only a leader commits entries": general("raft.maybeCommit", func(s *statement) bool { return s.leader() == nil }),
		"it is in the logs of %s": fact(func(s *statement) bool {
			return slices.Equal(s.nodeIDs(0), s.v.Where(func(n *view.Node) bool { return n.Log.Term(s.index) == s.subject().Log.Term(s.index) }))
		}),
	}
}

func whyCommittedChecks() checks {
	return checks{
		"leader %v has committed the entries up to %d/%d, but %v knows only of those up to index %d": fact(func(s *statement) bool {
			l := s.node(0)
			return leads(l) && l.Commit == s.number(2) && l.Log.Term(l.Commit) == s.number(1) && s.node(3).Commit == s.number(4) && s.number(4) < l.Commit
		}),
		"it is part of the first configuration, which is committed from the start": general("RawNode.Bootstrap", func(s *statement) bool {
			return s.step(0).Nodes[0].Commit >= s.index
		}),
		"it is a configuration change, and was committed under the old configuration": general("raft applies a change after its commit", func(s *statement) bool {
			return s.subject().Log.Entry(s.index).Type != raftpb.EntryNormal
		}),
		"it was committed before the leader applied the configuration change %s": general("entries are applied in order", func(s *statement) bool {
			_, index := s.position(0)
			return s.index < index && index <= s.leader().Applied && s.holdsEntry(s.leader(), 0)
		}),
		"it was committed under an earlier configuration": fact(func(s *statement) bool {
			l := s.leader()
			return s.anyStep(0, s.at, func(x *view.Step) bool {
				n := x.View.Node(l.ID)
				return leads(n) && n.Commit < s.index && !slices.Equal(votersOf(n.Config), votersOf(l.Config)) || leads(n) && n.Config.Joint() != l.Config.Joint()
			})
		}),
	}
}

// neverCommits repairs all links and nodes, and checks that the entry is not committed then.
func neverCommits(s *statement) bool {
	term := s.subject().Log.Term(s.index)
	b := remember(s.moment, "repaired", func() *branch {
		b := s.branch()
		b.do("heal")
		for _, id := range s.v.Where(func(n *view.Node) bool { return !n.Up }) {
			b.do("restart %d", id)
		}
		b.run(4 * s.electionTicks())
		return b
	})
	committed := func(v *view.View) bool {
		return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool { return n.Commit >= s.index && n.Log.Term(s.index) == term })
	}
	s.void = len(b.view().Violations) > 0 && len(b.lab.History.Breaches(b.view().Step)) > 0
	return !s.committedIn(s.subject(), s.index) && !heldOn(b, committed)
}

// isSuperseded reports whether a node has committed another entry at the index, or one of a later term before it.
func isSuperseded(s *statement) bool {
	term := s.subject().Log.Term(s.index)
	contradicts := func(n *view.Node) bool {
		if n.Commit < s.index {
			return n.Log.Term(n.Commit) > term
		}
		return n.Log.Term(s.index) != 0 && n.Log.Term(s.index) != term
	}
	return s.anyStep(0, s.at, func(step *view.Step) bool { return slices.ContainsFunc(step.Nodes, contradicts) })
}

// inReady reports whether the current Ready has the entry in the part that argument i names.
func (s *statement) inReady(i int) bool {
	rd, part := s.subject().Ready, s.part(i)
	if strings.HasPrefix(part.format, "in snapshot") {
		return rd.Snapshot.Index == part.number(1) && s.index <= rd.Snapshot.Index && rd.Number == part.int(2)
	}
	return rd.Number == part.int(0) && slices.ContainsFunc(rd.CommittedEntries, func(e raftpb.Entry) bool { return e.Index == s.index })
}

// isCommittedLimit reports whether argument i names the setting that limits the committed entries of a Ready.
func (s *statement) isCommittedLimit(i int) bool {
	first := s.lines[0].text
	return strings.Contains(first, " "+s.text(i)+"=") && (s.text(i) == "committedsize" || !strings.Contains(first, "committedsize="))
}

// nextReadyOf returns the Ready that a node without a current one takes next, nil if it has none or fails.
func (s *statement) nextReadyOf(n *view.Node) *view.Ready {
	return remember(s.moment, fmt.Sprint("takes next ", n.ID), func() *view.Ready {
		b := s.branch()
		if n.StalledTicks > 0 {
			b.run(int(n.StalledTicks))
		}
		b.do("ready %d", n.ID)
		if e := b.happened(func(e *view.Event) bool { return e.Kind == view.Took && e.Node == n.ID }); e != nil {
			return e.Ready()
		}
		return nil
	})
}

func (s *statement) nextTakesOnlySnapshot(n *view.Node) bool {
	rd := s.nextReadyOf(n)
	return rd == nil || rd.Snapshot != nil && len(rd.CommittedEntries) == 0
}

// comesAfterRemoval checks that argument 0 is an earlier entry that a node has not applied, and that it removes the node or ends
// a joint configuration.
func comesAfterRemoval(s *statement, n *view.Node) bool {
	_, index := s.position(0)
	cc, err := view.DecodeConfChange(n.Log.Entry(index))
	removes := cc.AsV2().LeaveJoint() || slices.ContainsFunc(cc.AsV2().Changes, func(c raftpb.ConfChangeSingle) bool {
		return c.Type == raftpb.ConfChangeRemoveNode && view.NodeID(c.NodeID) == n.ID
	})
	return err == nil && removes && s.holdsEntry(n, 0) && n.Applied < index && index < s.index
}

// isInNoReady checks that a node has no current Ready, and that none with the entry waits.
func isInNoReady(s *statement, n *view.Node) bool {
	if n.Ready != nil || !n.ReadyWaiting {
		return n.Ready == nil
	}
	rd := s.nextReadyOf(n)
	return rd == nil || !slices.ContainsFunc(rd.CommittedEntries, func(e raftpb.Entry) bool { return e.Index == s.index })
}

// isSkippedForGood checks that the Ready in argument 1 had the entry in its CommittedEntries, and that no later one has.
func isSkippedForGood(s *statement, n *view.Node) bool {
	takesIt := func(e *view.Event) bool {
		return e.Kind == view.Took && e.Node == n.ID &&
			slices.ContainsFunc(e.Ready().CommittedEntries, func(entry raftpb.Entry) bool { return entry.Index == s.index })
	}
	last, _ := s.lastEvent(takesIt)
	return last != nil && last.Ready().Number == s.int(1) && s.future().happened(takesIt) == nil
}

func whyApplicationChecks() checks {
	unapplied := func(holds func(s *statement, n *view.Node) bool) func(*statement) bool {
		return func(s *statement) bool { return s.subject().Applied < s.index && holds(s, s.subject()) }
	}
	lacks := func(n *view.Node, stage any) bool { return !slices.Contains(n.Loop.Stages(), stage.(view.Stage)) }
	return checks{
		"it has changed nothing: %s": fact(func(s *statement) bool {
			e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.ConfigRejected && e.Node == s.id && e.Index == s.index })
			return e != nil
		}),
		"it is applied: %v's applied index is %d": fact(func(s *statement) bool { return s.node(0).Applied == s.number(1) && s.index <= s.number(1) }),
		"it is not applied: %v has started with Config.Applied %d, although its store was at index %d": fact(func(s *statement) bool {
			lastRun := s.newestStep(func(step *view.Step) bool {
				n := step.View.Node(s.nodeID(0))
				return isUp(n) && n.Applied < s.index
			})
			return s.number(2) < s.index && s.index <= s.number(1) && lastRun != nil
		}),
		"it is not applied: %v is down":                                      fact(func(s *statement) bool { return !s.node(0).Up }),
		"it is not applied: the Ready loop of %v does not have the stage %v": fact(unapplied(func(s *statement, n *view.Node) bool { return lacks(n, s.args[1]) })),
		"it is not applied, and comes after %s, which removes %v":            fact(unapplied(comesAfterRemoval)),
		"it is not applied; %v is stalled, and is about to stop, because it was removed": prediction(unapplied(func(s *statement, n *view.Node) bool {
			return longestStall(n) > 0 && n.Removed && s.retires(n.ID)
		})),
		"it is not applied, and no Ready contains it": prediction(unapplied(isInNoReady)),
		"it is not applied: %v applies Entries instead of CommittedEntries, and has saved this entry before": fact(
			unapplied(func(s *statement, n *view.Node) bool {
				return n.Broken.Has(rule.ApplyUncommittedEntries) && n.Disk.Last >= s.index
			})),
		"it is not applied: %v has skipped it in CommittedEntries of Ready #%d, and raft does not return it again": prediction(unapplied(isSkippedForGood)),
		"it is not applied: it is in a Ready that waits to be taken": prediction(unapplied(func(s *statement, n *view.Node) bool {
			return n.ReadyWaiting && (s.nextReadyOf(n) == nil || s.nextReadyOf(n).Snapshot != nil || !isInNoReady(s, n))
		})),
		"it is not applied: it comes in one of the next Readies, because %s limits their committed entries": prediction(
			unapplied(func(s *statement, n *view.Node) bool {
				return n.ReadyWaiting && s.isCommittedLimit(0)
			})),
		"it is not applied: raft 3.7 returns it only after the Ready with the snapshot": prediction(
			unapplied(func(s *statement, n *view.Node) bool { return s.nextTakesOnlySnapshot(n) })),
		"it is not applied: %s limits the committed entries that raft returns before Advance, and %v never calls Advance": general(
			"raftLog.nextEnts", unapplied(func(s *statement, n *view.Node) bool { return s.isCommittedLimit(0) && lacks(n, view.Advance) })),
		"it is not applied: it comes in a Ready after the current Ready #%d": prediction(unapplied(func(s *statement, n *view.Node) bool {
			isAsked := func(e raftpb.Entry) bool { return e.Index == s.index }
			return n.Ready.Number == s.int(0) && !slices.ContainsFunc(n.Ready.CommittedEntries, isAsked)
		})),
		"it is not applied: it is %s, and stage %v applies it; %s": prediction(unapplied(func(s *statement, n *view.Node) bool {
			next := s.args[1]
			if part := s.part(2); len(part.args) > 0 {
				next = part.args[0]
			}
			return s.inReady(0) && n.Stage == next
		})),
		"it is not applied: it is %s, but the node does not run the stage %v for it": fact(unapplied(func(s *statement, n *view.Node) bool {
			return s.inReady(0) && slices.Index(n.Ready.Plan, s.args[1].(view.Stage)) < slices.Index(n.Ready.Plan, n.Stage)
		})),
	}
}

// target returns the index whose acknowledgements commit the entry: the entry itself, or the first one of the leader's term.
func (s *statement) target() uint64 {
	l, index := s.leader(), s.entryIndex()
	for l.Commit < index && index < l.Log.Last() && l.Log.Term(index) != l.Term {
		index++
	}
	return index
}

// hasOfLeader reports whether a node has the leader's entry at an index, or a snapshot with it. n can be nil.
func (s *statement) hasOfLeader(n *view.Node, index uint64) bool {
	if n != nil && index < s.leader().Log.Compacted {
		return index <= n.Log.Last() && s.committedIn(n, index)
	}
	return n != nil && (index <= n.Log.Compacted || n.Log.Term(index) == s.leader().Log.Term(index))
}

// votersNeeded returns the fewest further voters whose acknowledgements would commit the entry. It tries all sets.
func (s *statement) votersNeeded() int {
	l := s.leader()
	voters := votersOf(l.Config)
	fewest := len(voters)
	for set := range 1 << len(voters) {
		added := func(id view.NodeID) bool { return set>>slices.Index(voters, id)&1 == 1 }
		if l.Config.Majority(func(id view.NodeID) bool { return added(id) || progressOf(l, id).Match >= s.target() }) {
			fewest = min(fewest, count(voters, added))
		}
	}
	return fewest
}

func whyTallyChecks() checks {
	match := func(s *statement, id view.NodeID) uint64 { return progressOf(s.leader(), id).Match }
	row := func(holds func(s *statement, n *view.Node, match uint64) bool) check {
		return fact(func(s *statement) bool { return holds(s, s.v.Node(s.rowNode()), match(s, s.rowNode())) })
	}
	return checks{
		"it is from term %d, but %v leads term %d. raft counts nodes only for entries of the leader's own term (Raft 5.4.2, figure 8), " +
			"so the leader's commit index passes this entry together with %s": general("raftLog.maybeCommit", func(s *statement) bool {
			term, index := s.position(3)
			return leadsTerm(s, 1) && s.node(1).Log.Term(s.entryIndex()) == s.number(0) && term == s.number(2) && index == s.target()
		}),
		"leader %v, term %d; it needs %d of %d voters%s:": fact(func(s *statement) bool {
			voters := s.node(0).Config.Voters
			if strings.Contains(s.text(4), "outgoing") {
				voters = s.node(0).Config.Outgoing
			}
			return leadsTerm(s, 0) && s.int(3) == len(voters) && s.int(2) == len(voters)/2+1
		}),
		"  %v  has it (match %d)": fact(func(s *statement) bool {
			return match(s, s.nodeID(0)) == s.number(1) && s.number(1) >= s.target() && s.hasOfLeader(s.node(0), s.entryIndex())
		}),
		"  %v  has acknowledged it, and has lost it since (match %d)": fact(func(s *statement) bool {
			return match(s, s.nodeID(0)) >= s.entryIndex() && !s.hasOfLeader(s.node(0), s.entryIndex())
		}),
		"  %v  %s (match %d, %s): %s": fact(func(s *statement) bool {
			p := progressOf(s.leader(), s.nodeID(0))
			return p.Match == s.number(2) && p.Match < s.target() && strings.HasPrefix(s.text(3), p.State.String())
		}),
		"lacks it":               row(func(s *statement, n *view.Node, _ uint64) bool { return !s.hasOfLeader(n, s.entryIndex()) }),
		"has it, unacknowledged": row(func(s *statement, n *view.Node, _ uint64) bool { return s.hasOfLeader(n, s.target()) }),
		"has it, but lacks %d/%d": row(func(s *statement, n *view.Node, _ uint64) bool {
			return s.hasOfLeader(n, s.entryIndex()) && !s.hasOfLeader(n, s.number(1))
		}),
		"has it, but has not acknowledged it in this term": row(func(s *statement, n *view.Node, match uint64) bool {
			return s.hasOfLeader(n, s.entryIndex()) && match < s.entryIndex()
		}),
		"  %v  is a learner, so it does not count": general("ProgressTracker.Committed", func(s *statement) bool { return progressOf(s.leader(), s.nodeID(0)).Learner }),
		"voters still needed: %d":                  fact(func(s *statement) bool { return s.votersNeeded() == s.int(0) }),
		"a quorum has it; the leader commits it when it counts the acknowledgements again": general("raft.maybeCommit", func(s *statement) bool {
			return s.votersNeeded() == 0 && s.leader().Commit < s.entryIndex()
		}),
	}
}

func whyMatchChecks() checks {
	return checks{
		"a heartbeat of %v has no commit index above the match of %v, which is %d": general("raft.sendHeartbeat", func(s *statement) bool {
			l, id := s.node(0), s.nodeID(1)
			isAbove := func(m *view.Message) bool {
				return isHeartbeatOf(l.ID, m) && m.To == id && m.Term == l.Term && m.Commit > s.number(2)
			}
			added := s.lastStepUpTo(s.at, func(step *view.Step) bool {
				return !leads(step.View.Node(l.ID)) || progressOf(step.View.Node(l.ID), id) == nil
			})
			hasSentMore := s.anyStep(added+1, s.at, func(step *view.Step) bool {
				return step.Node == l.ID && readyTakenIn(step) != nil && slices.ContainsFunc(readyTakenIn(step).Messages, isAbove)
			})
			return leads(l) && progressOf(l, id).Match == s.number(2) && s.number(2) < s.index && !hasSentMore
		}),
	}
}
