package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file checks the facts that the narrator tells about elections, members and faults.

func narratorElectionChecks() checks {
	unheard := func(s *statement, l *view.Node) bool {
		return leads(l) && !s.leadsMajority(l) && every(s.v.Nodes, func(n *view.Node) bool { return n == l || !arrives(s.v, l.ID, n.ID) })
	}
	return checks{
		"Nobody leads. %s":      fact(func(s *statement) bool { return s.leader() == nil }),
		"Nobody leads, and %s.": fact(func(s *statement) bool { return s.leader() == nil && s.obstacleHolds(0) }),
		"%v is down, and the others wait for its heartbeat. %s": fact(func(s *statement) bool {
			return !s.node(0).Up && !noneUp(s) && every(s.v.Nodes, func(n *view.Node) bool { return !n.Up || n.Lead == s.nodeID(0) })
		}),
		"No node is up.": fact(noneUp),
		"No voter reaches a majority. An election needs one, and so does each commit.": fact(noVoterReachesMajority),
		"%s waits: no voter reaches a majority.": fact(func(s *statement) bool {
			return s.waitingPut(0) != nil && noVoterReachesMajority(s)
		}),
		"%v reaches no majority, and the others get no heartbeat from it. %s": fact(func(s *statement) bool { return unheard(s, s.node(0)) }),
		"%s waits: %v reaches no majority, so it cannot commit. The others get no heartbeat. %s": fact(func(s *statement) bool {
			return s.waitingPut(0).Node == s.nodeID(1) && unheard(s, s.node(1)) && !s.putWasCommitted(0)
		}),
		"%v leads, but cannot commit, because no majority answers it: %s. %s": fact(func(s *statement) bool {
			return leads(s.node(0)) && !s.leadsMajority(s.node(0)) && s.obstacleHolds(1)
		}),
		"%v wants to hand its leadership over to %v, and refuses puts meanwhile.": fact(func(s *statement) bool { return s.node(0).Transferee == s.nodeID(1) }),
		"%v leads, but not as usual: %s. %s":                                      fact(func(s *statement) bool { return leads(s.node(0)) }),
	}
}

func narratorVoteChecks() checks {
	firstCommitted := func(s *statement) bool {
		l := s.node(0)
		return leads(l) && l.Log.Term(max(min(s.highestCommit(), l.Log.Last()), l.Log.Compacted)) == l.Term
	}
	namesUnaware := fact(func(s *statement) bool {
		l := s.node(0)
		isUnaware := func(n *view.Node) bool { return n.Log.Term(n.Commit) < l.Term }
		unaware := slices.DeleteFunc(s.answerersOf(l), func(n *view.Node) bool { return !isUnaware(n) })
		namesAll := every(unaware, func(n *view.Node) bool { return slices.Contains(s.nodeIDs(1), n.ID) })
		return firstCommitted(s) && namesAll && s.eachNode(1, func(n *view.Node) bool { return n.Up && isUnaware(n) })
	})
	firstOpen := func(s *statement) bool { return leads(s.node(0)) && !firstCommitted(s) }
	return checks{
		"%v is a pre-candidate. It starts an election only if a majority would vote for it.": general("stepCandidate: VoteWon of a pre-candidate",
			func(s *statement) bool { return s.node(0).Up && s.node(0).Role == view.PreCandidate }),
		"%v has %d of the %d votes that it needs.":                fact(countsVotes),
		"%v has voted for %v, but its answer has not arrived. %s": fact(voteIsOnItsWay),
		"%v has heard from no leader for too long, and waits for the votes of the others.": fact(func(s *statement) bool {
			_, at := s.lastEvent(func(e *view.Event) bool { return e.Node == s.nodeID(0) && startsElection(e) })
			return s.node(0).Role == view.Candidate && s.step(at).Kind == view.KindTick
		}),
		"%v is the only voter. Its own vote counts when it has saved it.": general("raft.campaign of 3.7", func(s *statement) bool {
			n := s.node(0)
			return n.Role == view.Candidate && slices.Equal(votersOf(n.Config), []view.NodeID{n.ID}) && len(s.votesInRaftsLog(n.ID)) == 0
		}),
		"%v has started an election, and waits for the votes of the others.":                 fact(func(s *statement) bool { return s.node(0).Role == view.Candidate }),
		"%v has a majority of the votes, and leads. It has a no-op entry for the others.":    fact(firstOpen),
		"%v has a majority of the votes, and leads. Its first entry is not committed yet.":   fact(firstOpen),
		"%v leads, and its first entry is committed.":                                        fact(firstCommitted),
		"%v leads, and its first entry is committed. %v does not know that it is committed.": namesUnaware,
		"%v leads, and its first entry is committed. %s do not know that it is committed.":   namesUnaware,
		"%v leads term %d, and its first entry is committed. %v does not know that, and still leads term %d.": fact(func(s *statement) bool {
			return firstCommitted(s) && leadsTerm(s, 0) && leadsTerm(s, 2) && s.number(3) < s.number(1)
		}),
		"A majority has %s, but %v must not commit it yet, because it comes from an older term. First an entry of its own term must be on a majority.": general("section 5.4.2",
			func(s *statement) bool {
				l, e := s.node(1), s.narratedPut(0)
				return e.Term < l.Term && !s.isCommittedEntry(e) && holdsForMajority(l.Config, func(id view.NodeID) bool { return keepsEntry(s.v.Node(id), e) })
			}),
		// narratorStuckPredictions tries what the rest says about the future.
		"The voter whose election timeout ends first asks for votes.": general("raft.tickElection", func(s *statement) bool {
			return !slices.ContainsFunc(s.v.Nodes, s.leadsMajority) || s.leader() != nil && !s.leadsMajority(s.leader())
		}),
		"Its heartbeats still arrive, and each one resets an election timer.": general("stepFollower: MsgHeartbeat", func(s *statement) bool {
			return slices.ContainsFunc(s.v.Where(isUp), s.acceptsHeartbeats)
		}),
		"Nobody leads. The command :why leader shows who reaches whom, and whose log is new enough.": fact(func(s *statement) bool { return s.leader() == nil }),
		"No node leads a later term.": fact(func(s *statement) bool {
			return s.after("%v leads, but cannot commit, because no majority answers it: %s. %s", "%v leads, but not as usual: %s. %s").node(0).Term == s.leader().Term
		}),
	}
}

// obstacleHolds checks the text of a view.Obstacle in argument i.
func (s *statement) obstacleHolds(i int) bool {
	return obstacleChecks().and(threadStallChecks())[s.part(i).format].holds(s.part(i))
}

func noVoterReachesMajority(s *statement) bool { return !anyVoterReachesMajority(s.v) }

func anyVoterReachesMajority(v *view.View) bool {
	return slices.ContainsFunc(v.Nodes, func(n *view.Node) bool {
		return n.Up && isVoter(n) && holdsForMajority(n.Config, func(id view.NodeID) bool { return arrives(v, n.ID, id) && arrives(v, id, n.ID) })
	})
}

// firstVoteAnswer returns the first answer of a voter that a candidate has received in its term, nil for none.
func (s *statement) firstVoteAnswer(voter view.NodeID, c *view.Node) *view.Message {
	for at := range s.at + 1 {
		step := s.step(at)
		m, arrived := step.Message, hasEvent(step, func(e *view.Event) bool { return e.Kind == view.Delivered })
		if arrived && m.Type == raftpb.MsgVoteResp && m.From == voter && m.To == c.ID && m.Term == c.Term {
			return m
		}
	}
	return nil
}

// voteIsOnItsWay checks the arguments voter and candidate.
func voteIsOnItsWay(s *statement) bool {
	voter, c := s.node(0), s.node(1)
	return voter != c && voter.Vote == c.ID && voter.Term == c.Term && s.firstVoteAnswer(voter.ID, c) == nil
}

// countsVotes checks the arguments candidate, votes and quorum. A vote counts when its answer has arrived.
func countsVotes(s *statement) bool {
	c := s.node(0)
	votes := count(c.Config.Voters, func(id view.NodeID) bool {
		answer := s.firstVoteAnswer(id, c)
		return id == c.ID && slices.Contains(s.votesInRaftsLog(id), id) || answer != nil && !answer.Reject
	})
	return c.Role == view.Candidate && len(c.Config.Outgoing) == 0 && s.int(1) == votes && s.int(2) == len(c.Config.Voters)/2+1
}

// unappliedChange returns the entry that argument i describes, among those that a leader has not applied.
func (s *statement) unappliedChange(l *view.Node, i int) *raftpb.Entry {
	for index := l.Applied + 1; index <= l.Log.Last(); index++ {
		if e := l.Log.Entry(index); e != nil && e.Type != raftpb.EntryNormal {
			if spellChange(e) == s.text(i) {
				return e
			}
		}
	}
	return nil
}

// wasOnce reports whether a condition has held for the configuration of a leader in an earlier step.
func (s *statement) wasOnce(holds func(*view.Config) bool) bool {
	return s.newestStep(func(step *view.Step) bool {
		return slices.ContainsFunc(step.Nodes, func(n *view.Node) bool { return leads(n) && holds(n.Config) })
	}) != nil
}

func narratorMemberChecks() checks {
	config := func(s *statement) *view.Config { return s.narratedLeader().Config }
	leaves := func(s *statement) bool {
		return slices.Contains(config(s).Outgoing, s.nodeID(0)) && !slices.Contains(config(s).Voters, s.nodeID(0))
	}
	stillHave := func(s *statement, id view.NodeID) bool {
		return slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return n.Up && config(s).Has(n.ID) && n.Config.Has(id) })
	}
	return checks{
		"%v has the entry %q, and has not applied it yet.": fact(func(s *statement) bool { return s.unappliedChange(s.node(0), 1) != nil }),
		"%v has the entry %q, although that node is a voter already.": fact(func(s *statement) bool {
			isNamed := func(id view.NodeID) bool { return s.text(1) == "add "+id.String() }
			return s.unappliedChange(s.node(0), 1) != nil && slices.ContainsFunc(s.node(0).Config.Voters, isNamed)
		}),
		"%v has the entry %q. The change takes effect when the entry is committed and applied.": fact(func(s *statement) bool {
			e := s.unappliedChange(s.node(0), 1)
			return e != nil && !s.isCommittedEntry(e)
		}),
		"A majority has saved the entry %q, so it is committed. Each node changes its list of members when it applies the entry.": fact(func(s *statement) bool {
			e := s.unappliedChange(s.narratedLeader(), 0)
			return s.isCommittedEntry(e) && s.majoritySaved(s.narratedLeader(), e)
		}),
		"Until the joint configuration ends, each decision needs a majority of the old voters and one of the new voters.": general("quorum.JointConfig",
			func(s *statement) bool { return len(config(s).Outgoing) > 0 }),
		"%v is being made a learner. %s": fact(func(s *statement) bool { return leaves(s) && slices.Contains(config(s).LearnersNext, s.nodeID(0)) }),
		"%v is being removed. %s":        fact(func(s *statement) bool { return leaves(s) && !slices.Contains(config(s).LearnersNext, s.nodeID(0)) }),
		"%v is a learner now. The leader does not count it in a majority.": fact(func(s *statement) bool {
			votes := func(c *view.Config) bool { return slices.Contains(slices.Concat(c.Voters, c.Outgoing), s.nodeID(0)) }
			return slices.Contains(config(s).Learners, s.nodeID(0)) && s.wasOnce(votes)
		}),
		"%v is a voter now. The leader counts it in a majority.": fact(func(s *statement) bool {
			return slices.Contains(config(s).Voters, s.nodeID(0)) && s.wasOnce(func(c *view.Config) bool { return !slices.Contains(c.Voters, s.nodeID(0)) })
		}),
		"%v is no member any more. The others count their majority without it.": fact(func(s *statement) bool {
			return !stillHave(s, s.nodeID(0)) && s.wasOnce(func(c *view.Config) bool { return c.Has(s.nodeID(0)) })
		}),
		"%v has applied the change, and sends %v no new entries. Other members still have to apply it.": fact(func(s *statement) bool {
			return leads(s.node(0)) && progressOf(s.node(0), s.nodeID(1)) == nil && stillHave(s, s.nodeID(1))
		}),
	}.and(narratorNewMemberChecks(), narratorSkippedChangeChecks(), wording("%s"))
}

func narratorSkippedChangeChecks() checks {
	const skipped = "%v has skipped %q: %s."
	rejection := func(s *statement, holds func(*view.Event) bool) bool {
		e, _ := s.lastEvent(func(e *view.Event) bool {
			if e.Kind != view.ConfigRejected || e.Node != s.nodeID(0) {
				return false
			}
			return spellChange(e.Entry()) == s.text(1) && holds(e)
		})
		return e != nil
	}
	leavesNoVoter := general("confchange.Changer.apply", func(s *statement) bool {
		return rejection(s.after(skipped), func(e *view.Event) bool { return strings.Contains(e.Reason.String(), "removed all voters") })
	})
	return checks{
		skipped:                            fact(func(s *statement) bool { return rejection(s, func(*view.Event) bool { return true }) }),
		"the last voter cannot be removed": leavesNoVoter,
		"the last voter must stay a voter": leavesNoVoter,
	}
}

func narratorNewMemberChecks() checks {
	isNew := func(s *statement) bool {
		return s.narratedLeader().Config.Has(s.nodeID(0)) && s.wasOnce(func(c *view.Config) bool { return !c.Has(s.nodeID(0)) })
	}
	hasJoined := func(s *statement) bool { return isNew(s) && endsAlike(s.node(0), s.narratedLeader()) }
	return checks{
		"%v has joined, and has all entries.": fact(func(s *statement) bool { return hasJoined(s) && s.node(0).Log.First() == 1 }),
		"%v has joined: it has the snapshot at index %d, and no entries.": fact(func(s *statement) bool {
			n := s.node(0)
			return hasJoined(s) && n.Log.First() > n.Log.Last() && n.Log.Last() == s.number(1)
		}),
		"%v has joined: it has a snapshot, and the entries after index %d.": fact(func(s *statement) bool {
			n := s.node(0)
			return hasJoined(s) && n.Log.First() <= n.Log.Last() && n.Log.First() == s.number(1)+1 && s.number(1) > 0
		}),
		"%v is a member now. %v must send it the entries that it does not have.": fact(func(s *statement) bool {
			return isNew(s) && leads(s.node(1)) && answers(s.v, s.nodeID(1), s.nodeID(0))
		}),
	}
}

// lastRestart returns the step in which a node has started last, nil if that was its first start.
func (s *statement) lastRestart(id view.NodeID) *view.Step {
	e, at := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Started && e.Node == id })
	if e == nil || at == 0 || s.step(at-1).View.Node(id) == nil {
		return nil
	}
	return s.step(at)
}

// healed reports whether links were repaired, and all nodes that are up reach each other.
func healed(s *statement) bool {
	e, _ := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.LinksChanged && e.IsRepair() })
	return e != nil && every(s.v.Nodes, func(from *view.Node) bool {
		return every(s.v.Nodes, func(to *view.Node) bool { return !from.Up || !to.Up || arrives(s.v, from.ID, to.ID) })
	})
}

func allLogsAlike(s *statement) bool {
	return every(s.v.Nodes, func(n *view.Node) bool { return endsAlike(n, s.v.Nodes[0]) })
}

func narratorFaultChecks() checks {
	knowsNoLeader := func(s *statement) bool {
		return s.node(0).Up && s.node(0).Lead == 0 && s.lastRestart(s.nodeID(0)) != nil
	}
	return checks{
		"%v is down. The others are a majority, and %v still leads.":  fact(namesAllThatAreDown),
		"%s are down. The others are a majority, and %v still leads.": fact(namesAllThatAreDown),
		"%v has crashed before its stage %v. The others are a majority, and %v still leads.": fact(func(s *statement) bool {
			_, at := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Crashed && e.Node == s.nodeID(0) })
			return !s.node(0).Up && s.before(s.step(at), s.nodeID(0)).Stage == s.args[1] && s.leadsMajority(s.node(2))
		}),
		"%v had saved %s, but has crashed before it could send its answer. The others are a majority, and %v still leads.": fact(crashedBeforeAnswer),
		"%v has applied all committed entries, but %v does not know yet that it has them.": fact(func(s *statement) bool {
			return s.node(0).Applied >= s.highestCommit() && leads(s.node(1)) && progressOf(s.node(1), s.nodeID(0)).Match < s.highestCommit()
		}),
		"%v has read its log from its disk, up to %s. It does not know the leader until it gets a message.": fact(func(s *statement) bool {
			log := s.lastRestart(s.nodeID(0)).View.Node(s.nodeID(0)).Log
			return knowsNoLeader(s) && nameOf(log.Entry(log.Last())) == s.text(1)
		}),
		"The restart of %v hangs: raft runs, but newKVStore takes each nil as \"load the snapshot\", and never returns.": prediction(func(s *statement) bool {
			b := s.branch()
			b.do("run %d", 2*s.electionTicks())
			later := b.view().Node(s.nodeID(0))
			return s.node(0).Up && s.node(0).WaitsForNil && (later.WaitsForNil || !later.Up)
		}),
		"%v runs again. It does not know the leader until it gets a message.": fact(knowsNoLeader),
		"%v has heard from the leader. Now it learns which entries are committed, and applies them.": fact(func(s *statement) bool {
			n, l := s.node(0), s.narratedLeader()
			bringsEntries := func(f view.InFlight) bool { return f.To == n.ID && len(f.Entries) > 0 }
			canGetEntries := n.Log.Last()+1 >= l.Log.First() || slices.ContainsFunc(s.v.Messages, bringsEntries)
			return n.Lead == l.ID && n.Applied < s.highestCommit() && canGetEntries
		}),
		"%v has caught up: it has applied all committed entries.": fact(func(s *statement) bool { return s.node(0).Up && s.node(0).Applied >= s.highestCommit() }),
	}
}

// narratorCrashChecks are those of the sentences about a node that has just crashed.
func narratorCrashChecks() checks {
	return checks{
		"%v is down.": fact(func(s *statement) bool { return !s.node(0).Up }),
		"%v is down, and no voter reaches a majority.": fact(func(s *statement) bool { return !s.node(0).Up && noVoterReachesMajority(s) }),
		"%v is down, and the others wait for its heartbeat.": fact(func(s *statement) bool {
			return !s.node(0).Up && !noneUp(s) && every(s.v.Nodes, func(n *view.Node) bool { return !n.Up || n.Lead == s.nodeID(0) })
		}),
		"The log of %v is safe on its disk.": fact(keepsItsLog),
		"The log of %v is safe, but it has forgotten that index %d is committed.": fact(func(s *statement) bool {
			return keepsItsLog(s) && s.forgotCommit(s.node(0), s.number(1))
		}),
		"The disk of %v has its log up to index %d, and the entries after that are lost.": fact(func(s *statement) bool {
			was := s.whileUp(s.nodeID(0)).Log
			isGone := !isInFiles(s.realFiles(s.nodeID(0)), was.Term(was.Last()), was.Last())
			return !s.node(0).Up && s.node(0).Saved() == s.number(1) && was.Last() > s.number(1) && isGone
		}),
		"The log of %v is safe, but it returns to the old members until it learns again that index %d is committed.": prediction(func(s *statement) bool {
			isForgotten := savedCommit(s.realFiles(s.nodeID(0))) < s.number(1) && s.whileUp(s.nodeID(0)).Commit >= s.number(1)
			return keepsItsLog(s) && isForgotten && s.replaysToOtherMembers(s.nodeID(0))
		}),
		"The snapshot at index %d is still on the disk of %v, but raft will not use it: the saved commit index is lower.": fact(func(s *statement) bool {
			files, index := s.realFiles(s.nodeID(1)), s.number(0)
			return !s.node(1).Up && hasSnapshotFile(files, s.whileUp(s.nodeID(1)).Log.Term(index), index) && savedCommit(files) < index
		}),
	}
}

// narratorHeadlineChecks are those of the events that a caption always tells.
func narratorHeadlineChecks() checks {
	return checks{
		"%v has stepped down: %s.": fact(func(s *statement) bool { return leads(s.before(s.step(s.at), s.nodeID(0))) && !leads(s.node(0)) }),
		"%v has stepped down, and has voted for %v: %s.": fact(func(s *statement) bool {
			return leads(s.before(s.step(s.at), s.nodeID(0))) && !leads(s.node(0)) && s.node(0).Vote == s.nodeID(1)
		}),
		"%v is now a %v in term %d.": fact(func(s *statement) bool {
			n := s.node(0)
			return n.Up && n.Role == s.args[1] && n.Term == s.number(2) && s.before(s.step(s.at), n.ID).Role != n.Role
		}),
		"%v has committed its log up to index %d.": fact(func(s *statement) bool {
			was := s.before(s.step(s.at), s.nodeID(0))
			return leads(was) && was.Commit < s.number(1) && s.node(0).Commit == s.number(1)
		}),
	}
}

// namesAllThatAreDown checks the nodes in argument 0, and the leader in argument 1.
func namesAllThatAreDown(s *statement) bool {
	l := s.node(1)
	namesAll := every(s.v.Nodes, func(n *view.Node) bool { return n.Up || !l.Config.Has(n.ID) || slices.Contains(s.nodeIDs(0), n.ID) })
	return namesAll && s.eachNode(0, func(n *view.Node) bool { return !n.Up }) && s.leadsMajority(l)
}

// namesAllSilent checks that argument 1 has exactly the members that do not answer the leader in argument 0, among some nodes.
func namesAllSilent(s *statement, counts func(*view.Node) bool) bool {
	l := s.node(0)
	isSilent := func(n *view.Node) bool { return counts(n) && l.Config.Has(n.ID) && !answers(s.v, l.ID, n.ID) }
	return slices.Equal(s.v.Where(isSilent), s.nodeIDs(1))
}

// whileUp returns a node as it was in the newest step in which it was up.
func (s *statement) whileUp(id view.NodeID) *view.Node {
	return s.newestStep(func(step *view.Step) bool { return step.View.Node(id).Up }).View.Node(id)
}

// keepsItsLog checks that the node in argument 0 is down, and that its disk has the last entry that it had.
func keepsItsLog(s *statement) bool {
	was := s.whileUp(s.nodeID(0))
	last := was.Log.Last()
	isKept := savedEntry(s.node(0), &raftpb.Entry{Term: was.Log.Term(last), Index: last}) && isInFiles(s.realFiles(was.ID), was.Log.Term(last), last)
	return !s.node(0).Up && (last == 0 || isKept)
}

// replaysToOtherMembers restarts a node on a branch, and delivers no message. It reports whether the node then has other
// members than before it went down. The statement is void if the node does not finish its replay.
func (s *statement) replaysToOtherMembers(id view.NodeID) bool {
	const maxReadies = 100
	n := remember(s.moment, fmt.Sprint("replayed ", id), func() *view.Node {
		b := s.replay()
		b.do("restart %d", id)
		for i := 0; i < maxReadies && b.view().Node(id).Applied < b.view().Node(id).Commit; i++ {
			b.do("ready %d", id)
		}
		return b.view().Node(id)
	})
	s.void = !n.Up || n.Applied < n.Commit
	return !s.void && fmt.Sprint(*n.Config) != fmt.Sprint(*s.whileUp(id).Config)
}

// forgotCommit checks that a node is down and still has a committed entry, but knew only before that it is committed.
// If that changes its members, the caption must say so instead.
func (s *statement) forgotCommit(n *view.Node, last uint64) bool {
	was := s.whileUp(n.ID)
	e := &raftpb.Entry{Term: was.Log.Term(last), Index: last}
	isForgotten := savedCommit(s.realFiles(n.ID)) < last && was.Commit == last
	return !n.Up && isForgotten && savedEntry(n, e) && s.isCommittedEntry(e) && !s.replaysToOtherMembers(n.ID)
}

// crashedBeforeAnswer checks that a node is down with an entry on its disk, and has not acknowledged it since it got it.
func crashedBeforeAnswer(s *statement) bool {
	id := s.nodeID(0)
	_, at := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Crashed && e.Node == id })
	before := s.before(s.step(at), id)
	e := &before.Ready.Entries[len(before.Ready.Entries)-1]
	got := s.newestStep(func(step *view.Step) bool { return step.View.Step < at && !keepsEntry(step.View.Node(id), e) })
	_, answered := s.lastEvent(func(event *view.Event) bool { return sendsMessage(event, acknowledgesEntry(id, e)) })
	isSaved := nameOf(e) == s.text(1) && savedEntry(s.node(0), e)
	return !s.node(0).Up && isSaved && answered <= got.View.Step && s.leadsMajority(s.node(2))
}

// sendsHeartbeats reports whether a node leads, and has sent heartbeats in its term.
func sendsHeartbeats(s *statement) bool {
	l := s.node(0)
	isHeartbeat := func(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat && m.From == l.ID && m.Term == l.Term }
	sent, _ := s.lastEvent(func(e *view.Event) bool { return sendsMessage(e, isHeartbeat) })
	return s.leadsMajority(l) && sent != nil
}

func narratorHeartbeatChecks() checks {
	anyNode := func(*view.Node) bool { return true }
	return checks{
		"%v has sent heartbeats to show that it still leads. Each one restarts the receiver's election timeout.": general("stepFollower: MsgHeartbeat", sendsHeartbeats),
		"%v has sent heartbeats to show that it still leads. It gets no answer from %v: %s.": fact(func(s *statement) bool {
			return sendsHeartbeats(s) && namesAllSilent(s, anyNode) && s.obstacleHolds(2)
		}),
		"%v has sent heartbeats to show that it still leads. It gets no answer from %s.": fact(func(s *statement) bool {
			return sendsHeartbeats(s) && namesAllSilent(s, anyNode)
		}),
	}
}

func narratorLinkChecks() checks {
	return checks{
		"%v and %v cannot reach each other. %v still reaches a majority, and leads.": fact(func(s *statement) bool {
			return !arrives(s.v, s.nodeID(0), s.nodeID(1)) && !arrives(s.v, s.nodeID(1), s.nodeID(0)) && namesAllSilent(s, isUp) && s.leadsMajority(s.node(2))
		}),
		"%v gets no answer from %v: %s. %v still reaches a majority, and leads.": fact(func(s *statement) bool {
			return namesAllSilent(s, isUp) && s.obstacleHolds(2) && s.leadsMajority(s.node(3))
		}),
		"%v gets no answer from %s. It still reaches a majority, and leads.": fact(func(s *statement) bool {
			return namesAllSilent(s, isUp) && s.leadsMajority(s.node(0))
		}),
		"The nodes can reach one another again. One has asked for votes meanwhile, and has a higher term than %v. So there will be an election.": fact(func(s *statement) bool {
			asks := func(n *view.Node) bool { return n.Vote == n.ID && n.Term > s.node(0).Term }
			asked := s.newestStep(func(step *view.Step) bool { return slices.ContainsFunc(step.Nodes, asks) })
			return healed(s) && asked != nil && slices.ContainsFunc(s.v.Nodes, func(n *view.Node) bool { return n.Up && n.Term > s.node(0).Term })
		}),
		"The nodes can reach one another again. The leader with the lower term steps down when it gets a message from %v.": general("raft.Step: m.Term > r.Term",
			func(s *statement) bool {
				return healed(s) && slices.ContainsFunc(s.answerersOf(s.node(0)), func(n *view.Node) bool { return leads(n) && n.Term < s.node(0).Term })
			}),
		"The nodes can reach one another again. %v must send the others the entries that they do not have.": fact(func(s *statement) bool {
			return healed(s) && leads(s.node(0)) && !allLogsAlike(s)
		}),
		"The nodes can reach one another again, but their logs differ.":     fact(func(s *statement) bool { return healed(s) && !allLogsAlike(s) }),
		"The nodes can reach one another again, and all logs are the same.": fact(func(s *statement) bool { return healed(s) && allLogsAlike(s) }),
		"The nodes can reach one another again, and all members that answer %v have the same log.": fact(func(s *statement) bool {
			return healed(s) && every(s.answerersOf(s.node(0)), func(n *view.Node) bool { return endsAlike(n, s.node(0)) })
		}),
		"All logs are the same again. %s is gone: it was never committed.": fact(narratedPutIsGone),
		"All logs are the same again. %s is gone: it was never committed, and the entry of %v has taken its place.": fact(func(s *statement) bool {
			replaced := func(e *raftpb.Entry) bool {
				return s.node(1).Log.Term(e.Index) == s.node(1).Term && s.termExcludesEntry(s.node(1).Term, e.Term, e.Index)
			}
			return narratedPutIsGone(s) && slices.ContainsFunc(s.narratedEntries(0), replaced)
		}),
	}
}
