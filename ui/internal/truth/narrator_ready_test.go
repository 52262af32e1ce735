package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/story"
)

// This file checks the captions of Readies, and what "next" says if it finds none.

func init() {
	speakers = append(speakers, &speaker{name: "idle", source: []string{"cluster/act/idle.go"}, steps: 60, speak: sayIdle, checks: idleChecks()})
}

func sayIdle(m *moment) {
	text, _ := act.Idle(m.lab.Sim, m.at)
	m.listen(topic{asked: "next"}, func() { say.English(text) })
}

func idleChecks() checks {
	return checks{
		"no new Ready in %d ticks, but %s": fact(hadOnlyHeartbeats),
		"the cluster is idle: no new Ready in %d ticks": fact(func(s *statement) bool {
			return hadOnlyHeartbeats(s) && every(s.v.Messages, func(f view.InFlight) bool { return isBeat(f.Message) }) &&
				every(s.v.Nodes, func(n *view.Node) bool { return !n.Up || !n.ReadyWaiting && longestStall(n) == 0 })
		}),
		"a Ready waits at %v": fact(func(s *statement) bool { return s.node(0).ReadyWaiting }),
		"a %v is on its way to %v": fact(func(s *statement) bool {
			return slices.ContainsFunc(s.v.Messages, func(f view.InFlight) bool { return f.Type == s.args[0] && f.To == s.nodeID(1) })
		}),
	}
}

func isBeat(m *view.Message) bool { return strings.HasPrefix(m.Type.String(), "MsgHeartbeat") }

func hadOnlyHeartbeats(s *statement) bool {
	last := s.newestStep(func(step *view.Step) bool {
		rd := readyTakenIn(step)
		return rd != nil && (rd.Hard.Term > 0 || len(rd.Entries)+len(rd.CommittedEntries) > 0 || !every(rd.Messages, isBeat))
	})
	return last == nil || last.Tick+s.int(0) <= s.v.Tick
}

func readyTakenIn(step *view.Step) (rd *view.Ready) {
	if step.Kind == view.KindTake {
		rd = step.Events[0].Ready()
	}
	return rd
}

// captionReady tells the caption of the last Ready up to the moment, as it is in the step that has taken the Ready.
func captionReady(m *moment) {
	for at := m.at; at > 0; at-- {
		if text := story.ReadyAt(m.step, 0, at); text != nil {
			then := m.run.moment(at)
			then.heard = m.heard
			then.listen(topic{asked: "the caption of a Ready", id: m.step(at).Node}, func() {
				say.English(text)
				say.English(story.Duty(m.step(at)))
				say.English(story.StartsAt(takesOfTick(m, at)))
			})
			then.close()
			return
		}
	}
}

// takesOfTick returns the steps up to one that take a Ready in the same tick.
func takesOfTick(m *moment, last int) (takes []*view.Step) {
	for at := last; at > 0 && m.step(at).Tick == m.step(last).Tick; at-- {
		if m.step(at).Kind == view.KindTake {
			takes = slices.Insert(takes, 0, m.step(at))
		}
	}
	return takes
}

// hasBootstrapped reports whether a node has taken a Ready in this tick that saves and commits the first members.
func (s *statement) hasBootstrapped(id view.NodeID) bool {
	return slices.ContainsFunc(takesOfTick(s.moment, s.at), func(step *view.Step) bool {
		rd := readyTakenIn(step)
		isFirst := func(e raftpb.Entry) bool {
			return e.Type == raftpb.EntryConfChange && e.Term == 1 && e.Index <= rd.Hard.Commit
		}
		return step.Node == id && rd != nil && len(rd.Entries) > 0 && every(rd.Entries, isFirst)
	})
}

// captioned returns the Ready that a caption is about.
func (s *statement) captioned() *view.Ready { return readyTakenIn(s.step(s.at)) }

// outgoing returns the messages of that Ready for other nodes.
func (s *statement) outgoing() []*view.Message {
	all := slices.Concat(s.captioned().Messages, s.captioned().PeerResponses())
	return slices.DeleteFunc(all, func(m *view.Message) bool { return m.To == s.id })
}

// aboutTaker checks a fact whose first argument must be the node that has taken the Ready.
func aboutTaker(holds func(s *statement, n *view.Node) bool) check {
	return fact(func(s *statement) bool { return s.nodeID(0) == s.id && holds(s, s.subject()) })
}

// aboutMessage checks a fact about a message of the Ready. The first two arguments are its sender and its receiver.
func aboutMessage(t raftpb.MessageType, holds func(s *statement, m *view.Message) bool) check {
	return aboutTaker(func(s *statement, _ *view.Node) bool {
		return slices.ContainsFunc(s.outgoing(), func(m *view.Message) bool { return m.Type == t && m.To == s.nodeID(1) && holds(s, m) })
	})
}

// gotFrom returns the last step that has given the subject a matching message of a node, nil for none.
func (s *statement) gotFrom(from view.NodeID, t raftpb.MessageType, matches func(*view.Message) bool) *view.Step {
	return s.newestStep(func(step *view.Step) bool {
		m := step.Message
		return step.Kind == view.KindDeliver && m.To == s.id && m.From == from && m.Type == t && matches(m)
	})
}

// lastNamed returns the last of some entries if argument 1 names it, else nil.
func (s *statement) lastNamed(entries []raftpb.Entry) *raftpb.Entry {
	e := &entries[len(entries)-1]
	if !strings.HasSuffix(s.text(1), nameOf(e)) {
		return nil
	}
	return e
}

// nameOf returns what the narrator must call an entry.
func nameOf(e *raftpb.Entry) string {
	if e.Type == raftpb.EntryNormal && len(e.Data) == 0 {
		return fmt.Sprintf("the no-op entry %d/%d", e.Term, e.Index)
	}
	return fmt.Sprintf("the entry %d/%d (%s)", e.Term, e.Index, say.English(say.Cut(say.New("%s", strings.TrimPrefix(spellChange(e), "put ")), 40)))
}

func captionChecks() checks {
	return captionRoleChecks().and(captionVoteChecks(), captionEntryChecks(), captionReplicationChecks(), captionRequestChecks(), captionLossChecks(), captionRunChecks(),
		wording("the log up to %s", " and ", ", "), captionChangeChecks(), elsewhere("the entry %s"))
}

func captionRoleChecks() checks {
	return checks{
		"%v has taken Ready #%d.": aboutTaker(func(s *statement, _ *view.Node) bool { return s.captioned().Number == s.int(1) }),
		"The nodes start: their first entries list the members, and count as committed.": fact(func(s *statement) bool {
			return every(s.v.Nodes, func(n *view.Node) bool { return s.hasBootstrapped(n.ID) })
		}),
		"%s start: their first entries list the members, and count as committed.": fact(func(s *statement) bool { return every(s.nodeIDs(0), s.hasBootstrapped) }),
		"%v starts: its first entries list the members, and count as committed.": aboutTaker(func(s *statement, n *view.Node) bool {
			return every(s.captioned().Entries, func(e raftpb.Entry) bool {
				return e.Type == raftpb.EntryConfChange && e.Term == 1 && e.Index <= n.Commit
			})
		}),
		"%v has won the election, and begins term %d with a no-op entry.": aboutTaker(func(s *statement, n *view.Node) bool {
			isFirst := func(e raftpb.Entry) bool { return e.Term == n.Term && len(e.Data) == 0 }
			return leads(n) && n.Term == s.number(1) && slices.ContainsFunc(s.captioned().Entries, isFirst)
		}),
		"%v now follows %v.":                     aboutTaker(func(s *statement, n *view.Node) bool { return n.Role == view.Follower && n.Lead == s.nodeID(1) }),
		"%v is a follower, and knows no leader.": aboutTaker(func(_ *statement, n *view.Node) bool { return n.Role == view.Follower && n.Lead == 0 }),
	}
}

func captionVoteChecks() checks {
	hasVoted := func(s *statement) bool {
		return s.newestStep(func(step *view.Step) bool {
			n := step.View.Node(s.id)
			return n != nil && n.Term == s.number(2) && n.Vote == s.nodeID(1)
		}) != nil
	}
	return checks{
		"%v has started an election for term %d, and votes for itself.": aboutTaker(func(s *statement, n *view.Node) bool {
			return n.Term == s.number(1) && n.Vote == n.ID
		}),
		"%v wants to know whether it would get the votes for term %d.": aboutTaker(func(s *statement, n *view.Node) bool {
			return n.Role == view.PreCandidate && n.Term+1 == s.number(1)
		}),
		"%v gives %v its vote for term %d.": aboutMessage(raftpb.MsgVoteResp, func(s *statement, m *view.Message) bool { return !m.Reject && hasVoted(s) }),
		"%v would vote for %v.":             aboutMessage(raftpb.MsgPreVoteResp, func(_ *statement, m *view.Message) bool { return !m.Reject }),
	}.and(elsewhere("%v refuses to vote for %v in term %d.", "%v would not vote for %v."))
}

func captionEntryChecks() checks {
	return checks{
		"It must save its log before it answers.": general("figure 2 of the Raft paper", func(s *statement) bool {
			return len(s.captioned().Entries) > 0 && slices.ContainsFunc(s.outgoing(), func(m *view.Message) bool { return m.Type == raftpb.MsgAppResp })
		}),
		"It must save its vote before it answers.": general("figure 2 of the Raft paper", func(s *statement) bool {
			return s.captioned().Hard.Vote != 0 && slices.ContainsFunc(s.outgoing(), func(m *view.Message) bool { return m.Type == raftpb.MsgVoteResp })
		}),
		"%v has received a snapshot, which replaces its log up to index %d.": aboutTaker(func(s *statement, n *view.Node) bool {
			return s.captioned().Snapshot != nil && n.Log.Compacted == s.number(1)
		}),
		"The leader %v has appended %s to its log.": aboutTaker(func(s *statement, n *view.Node) bool {
			return leads(n) && s.lastNamed(s.captioned().Entries).Term == n.Term
		}),
		"%v has received %s from %v.": aboutTaker(func(s *statement, _ *view.Node) bool {
			last := s.lastNamed(s.captioned().Entries)
			isLast := func(e raftpb.Entry) bool { return e.Term == last.Term && e.Index == last.Index }
			return s.gotFrom(s.nodeID(2), raftpb.MsgApp, func(m *view.Message) bool { return slices.ContainsFunc(m.Entries, isLast) }) != nil
		}),
		"%v now knows that %s is committed.": aboutTaker(func(s *statement, n *view.Node) bool {
			return s.lastNamed(s.captioned().CommittedEntries).Index == n.Commit && s.learnsLastCommit()
		}),
		"%v knows that index %d is committed, but applies it only after its own append thread has saved it.": aboutTaker(func(s *statement, n *view.Node) bool {
			return n.Threads != nil && n.Commit == s.number(1) && n.Applied < n.Commit
		}),
		"%v now knows that its own removal is committed.": aboutTaker(func(s *statement, n *view.Node) bool {
			return slices.ContainsFunc(s.captioned().CommittedEntries, func(e raftpb.Entry) bool {
				return e.Index <= n.Commit && strings.Contains(view.DescribeData(&e), "remove "+n.ID.String())
			})
		}),
		"%v has committed %s: a majority has confirmed it.": aboutTaker(func(s *statement, n *view.Node) bool {
			index := s.lastNamed(s.captioned().CommittedEntries).Index
			confirms := func(m *view.Message) bool { return !m.Reject && m.Term == n.Term && m.Index >= index }
			return leads(n) && index <= n.Commit &&
				holdsForMajority(n.Config, func(id view.NodeID) bool { return id == n.ID || s.gotFrom(id, raftpb.MsgAppResp, confirms) != nil })
		}),
	}.and(captionReplayChecks())
}

func captionReplicationChecks() checks {
	return checks{
		"%v has a snapshot for %v, in place of entries that it has compacted.": aboutMessage(raftpb.MsgSnap, func(s *statement, _ *view.Message) bool {
			return s.subject().Log.Compacted > 0
		}),
		"%v offers %v its log from index %d on.": aboutMessage(raftpb.MsgApp, func(s *statement, m *view.Message) bool {
			return len(m.Entries) > 0 && m.Entries[0].Index == s.number(2)
		}),
		"%v tells %v that the commit index is %d.": aboutMessage(raftpb.MsgApp, func(s *statement, m *view.Message) bool { return m.Commit == s.number(2) }),
		"%v confirms that it has the log of %v up to index %d.": aboutMessage(raftpb.MsgAppResp, func(s *statement, m *view.Message) bool {
			return !m.Reject && m.Index == s.number(2)
		}),
		"%v rejects a MsgApp, because it lacks the entry that %v has at index %d.": aboutMessage(raftpb.MsgAppResp, func(s *statement, m *view.Message) bool {
			return m.Reject && m.Index == s.number(2) && s.newestStep(func(step *view.Step) bool {
				app := step.Message
				isProbe := step.Kind == view.KindDeliver && app.Type == raftpb.MsgApp && app.To == s.id && app.From == m.To && app.Index == m.Index
				return isProbe && step.View.Node(s.id).Log.Term(app.Index) != app.LogTerm
			}) != nil
		}),
	}
}

func captionRequestChecks() checks {
	requests := []raftpb.MessageType{raftpb.MsgProp, raftpb.MsgTransferLeader}
	return checks{
		"%v may answer a read when it has applied index %d.": aboutTaker(func(s *statement, _ *view.Node) bool {
			return s.captioned().ReadStates[0].Index == s.number(1)
		}),
		"%v forwards a request to %v.": aboutTaker(func(s *statement, _ *view.Node) bool {
			return slices.ContainsFunc(s.outgoing(), func(m *view.Message) bool { return m.To == s.nodeID(1) && slices.Contains(requests, m.Type) })
		}),
		"%v still has no quorum for a read, so each heartbeat repeats the question.": aboutTaker(func(s *statement, n *view.Node) bool {
			return leads(n) && slices.ContainsFunc(s.outgoing(), func(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat && m.Context != "" })
		}),
		"%v checks for a read that it still leads.": aboutTaker(func(s *statement, n *view.Node) bool {
			return leads(n) && slices.ContainsFunc(s.outgoing(), func(m *view.Message) bool { return m.Type == raftpb.MsgHeartbeat && m.Context != "" })
		}),
		"%v needs the index of a read from %v.":      aboutMessage(raftpb.MsgReadIndex, func(*statement, *view.Message) bool { return true }),
		"%v wants %v to start an election at once.":  aboutMessage(raftpb.MsgTimeoutNow, func(*statement, *view.Message) bool { return true }),
		"%v gives %v the index %d for its read.":     aboutMessage(raftpb.MsgReadIndexResp, func(s *statement, m *view.Message) bool { return m.Index == s.number(2) }),
		"%v confirms for a read that it follows %v.": aboutMessage(raftpb.MsgHeartbeatResp, func(_ *statement, m *view.Message) bool { return m.Context != "" }),
	}
}

const (
	overwritesOne  = "%v overwrites %s, because the leader has an entry of term %d there."
	overwritesMore = "%v overwrites %s and %d more, because the leader has an entry of term %d there."
)

// beforeChange returns the subject before the first step since its previous Ready that has changed it in some way.
func (s *statement) beforeChange(changed func(was, now *view.Node) bool) (before *view.Node) {
	for at := s.at - 1; at > 0 && (s.step(at).Kind != view.KindTake || s.step(at).Node != s.id); at-- {
		if c := s.calledIn(at, s.id); isUp(c.was) && c.now.Up && changed(c.was, c.now) {
			before = c.was
		}
	}
	return before
}

func (s *statement) beforeOverwrite(index uint64) *view.Node {
	return s.beforeChange(func(was, now *view.Node) bool {
		return was.Log.Entry(index) != nil && was.Log.Term(index) != now.Log.Term(index)
	})
}

func captionLossChecks() checks {
	overwrites := func(s *statement, more, term uint64) bool {
		index := s.toldIndex(1)
		old := s.beforeOverwrite(index).Log
		isReplaced := s.beforeChange(func(was, now *view.Node) bool { return was.Log.Term(index) != term && now.Log.Term(index) == term }) != nil
		return s.lastNamed(old.Slice(index, 1)) != nil && old.Last() == index+more && isReplaced
	}
	return checks{
		overwritesOne:  aboutTaker(func(s *statement, _ *view.Node) bool { return overwrites(s, 0, s.number(2)) }),
		overwritesMore: aboutTaker(func(s *statement, _ *view.Node) bool { return overwrites(s, s.number(2), s.number(3)) }),
		"%v steps down: %s. %s": aboutTaker(func(s *statement, _ *view.Node) bool {
			return s.beforeChange(func(was, now *view.Node) bool { return leads(was) && !leads(now) }) != nil
		}),
	}
}

// captionChangeChecks returns the checks of the sentences about Readies with several entries.
func captionChangeChecks() checks {
	hasChange := func(s *statement, entries []raftpb.Entry, arg int) bool {
		return slices.ContainsFunc(entries, func(e raftpb.Entry) bool { return isConfChange(e) && nameOf(&e) == s.text(arg) })
	}
	endsWith := func(s *statement, entries []raftpb.Entry, arg int) bool {
		return strings.HasSuffix(s.text(arg), nameOf(&entries[len(entries)-1]))
	}
	return checks{
		"the log with %s up to %s": fact(func(s *statement) bool {
			return hasChange(s, s.captioned().Entries, 0) || hasChange(s, s.captioned().CommittedEntries, 0)
		}),
		"The leader %v has appended %d entries, among them %s.": aboutTaker(func(s *statement, n *view.Node) bool {
			return leads(n) && len(s.captioned().Entries) == s.int(1) && hasChange(s, s.captioned().Entries, 2)
		}),
		"%v knows that the log up to index %d is committed. This Ready applies %s.": aboutTaker(func(s *statement, n *view.Node) bool {
			return n.Commit == s.number(1) && endsWith(s, s.captioned().CommittedEntries, 2)
		}),
	}
}
