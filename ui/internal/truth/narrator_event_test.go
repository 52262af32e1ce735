package truth

import (
	"fmt"
	"regexp"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/story"
)

// toldEvent is the topic of a sentence of story.Event.
type toldEvent struct {
	*view.Event
	before, after *view.View
}

// tellEvents asks about the events of the last steps, because some kinds are rare.
func tellEvents(m *moment) {
	const steps = 8
	for at := max(m.at-steps, m.lab.Oldest()) + 1; at <= m.at; at++ {
		step := m.step(at)
		if text := story.Step(&m.step(at-1).View, step); text != nil {
			e := toldEvent{&step.Events[0], &m.step(at - 1).View, &step.View}
			m.listen(topic{asked: fmt.Sprintf("the caption of step %d", at), more: e}, func() { say.English(text) })
		}
		for i := range step.Events {
			e := toldEvent{&step.Events[i], &m.step(at - 1).View, &step.View}
			if text := story.Event(e.before, e.after, e.Event); text != nil {
				m.listen(topic{asked: fmt.Sprintf("the news of step %d", at), more: e}, func() { say.English(text) })
			}
		}
	}
}

// ofToldMessage checks a sentence about the message of an event.
func ofToldMessage(holds func(s *statement, m *view.Message) bool) check {
	return fact(func(s *statement) bool { return holds(s, s.more.(toldEvent).Message()) })
}

func toldMessageChecks() checks {
	went := func(s *statement, m *view.Message, kind view.EventKind, from, to int) bool {
		return s.more.(toldEvent).Kind == kind && m.From == s.nodeID(from) && m.To == s.nodeID(to)
	}
	answer := func(kind raftpb.MessageType, rejects bool) check {
		return ofToldMessage(func(s *statement, m *view.Message) bool {
			return went(s, m, view.Delivered, 1, 0) && m.Type == kind && m.Reject == rejects && (len(s.args) == 2 || m.Index == s.number(2))
		})
	}
	return checks{
		"%v hears that %v refuses its vote":                     answer(raftpb.MsgVoteResp, true),
		"%v hears that %v refuses its pre-vote":                 answer(raftpb.MsgPreVoteResp, true),
		"%v hears that the log of %v did not match at index %d": answer(raftpb.MsgAppResp, true),
		"%v hears that %v acknowledges index %d":                answer(raftpb.MsgAppResp, false),

		"%v received %s from %v":            ofToldMessage(func(s *statement, m *view.Message) bool { return went(s, m, view.Delivered, 2, 0) }),
		"the network lost %s from %v to %v": ofToldMessage(func(s *statement, m *view.Message) bool { return went(s, m, view.Dropped, 1, 2) }),
		"the network duplicated %s from %v to %v": ofToldMessage(func(s *statement, m *view.Message) bool {
			return went(s, m, view.Duplicated, 1, 2)
		}),
		"a %v message": ofToldMessage(func(s *statement, m *view.Message) bool { return s.text(0) == m.Type.String() }),
		"a MsgApp with %s": ofToldMessage(func(s *statement, m *view.Message) bool {
			return m.Type == raftpb.MsgApp && len(m.Entries) == 1 && nameOf(&m.Entries[0]) == s.text(0)
		}),
		"a MsgApp with the entries %s": ofToldMessage(func(s *statement, m *view.Message) bool {
			return m.Type == raftpb.MsgApp && indexesIn(s.text(0)) == view.Span{First: m.Index + 1, Last: m.Index + uint64(len(m.Entries))}
		}),
	}
}

// toldIndex returns the index of the entry that argument i names.
func (s *statement) toldIndex(i int) uint64 {
	return indexesIn(s.text(i)).First
}

var namedIndexes = regexp.MustCompile(`\d+/(\d+)(?:…\d+/(\d+))?`)

// indexesIn returns the indexes of the first "2/5" or "2/5…2/9" in a text.
func indexesIn(text string) view.Span {
	if found := namedIndexes.FindStringSubmatch(text); found != nil {
		return spanOf(found[1], found[2])
	}
	return view.Span{}
}

// ofToldNode checks a sentence whose first argument is a node. was and n are that node around the step.
func ofToldNode(holds func(s *statement, was, n *view.Node) bool) check {
	return fact(func(s *statement) bool {
		e := s.more.(toldEvent)
		return holds(s, e.before.Node(s.nodeID(0)), e.after.Node(s.nodeID(0)))
	})
}

func toldStepChecks() checks {
	ran := func(s *statement, kind view.Kind, stage view.Stage) bool {
		step := s.step(s.more.(toldEvent).after.Step)
		return step.Kind == kind && step.Stage == stage && step.Node == s.nodeID(0)
	}
	ticked := func(s *statement) bool { return ran(s, view.KindTick, view.NoStage) }
	return checks{
		"%v has ticked, and its next heartbeats are due.": ofToldNode(func(s *statement, was, n *view.Node) bool {
			return ticked(s) && leads(n) && int(was.HeartbeatElapsed)+1 >= s.lab.Settings().Heartbeat
		}),
		"%v has ticked, and its election timeout has ended.": ofToldNode(func(s *statement, was, _ *view.Node) bool {
			return ticked(s) && was.ElectionElapsed+1 >= was.ElectionTimeout
		}),
		"%v has ticked, and its election timer is at %d of %d.": ofToldNode(func(s *statement, _, n *view.Node) bool {
			return ticked(s) && int(n.ElectionElapsed) == s.int(1) && int(n.ElectionTimeout) == s.int(2)
		}),
		"%v has taken a Ready that has only heartbeats or their answers.": fact(func(s *statement) bool {
			rd := s.more.(toldEvent).Ready()
			return ran(s, view.KindTake, view.NoStage) && every(rd.Messages, isBeat) && len(rd.Entries)+len(rd.CommittedEntries) == 0
		}),
		"%v has saved its log up to index %d in the WAL.": ofToldNode(func(s *statement, _, n *view.Node) bool {
			return ran(s, view.KindStage, view.SaveWAL) && n.Saved() == s.number(1)
		}),
		"%v has written its HardState to the WAL.": fact(func(s *statement) bool {
			return ran(s, view.KindStage, view.SaveWAL) && s.more.(toldEvent).Ready().Hard != raftpb.HardState{}
		}),
		"%v has appended up to index %d to MemoryStorage, where raft reads the log.": ofToldNode(func(s *statement, _, n *view.Node) bool {
			return ran(s, view.KindStage, view.AppendStorage) && (n.Threads != nil || n.Ready == nil || n.Ready.Entries[len(n.Ready.Entries)-1].Index == s.number(1))
		}),
		"%v has applied its log up to index %d.": ofToldNode(func(s *statement, _, n *view.Node) bool {
			return ran(s, view.KindStage, view.Publish) && n.Applied == s.number(1)
		}),
		"%v has called Advance, so raft can give it the next Ready.": fact(func(s *statement) bool { return ran(s, view.KindStage, view.Advance) }),
	}
}

func toldNodeChecks() checks {
	return checks{
		"%v campaigns again, at term %d": ofToldNode(func(s *statement, was, n *view.Node) bool {
			return was.Role == view.Candidate && n.Vote == n.ID && was.Term < n.Term && n.Term == s.number(1)
		}),
		"%v counted its own MsgVoteResp": ofToldNode(func(s *statement, _, n *view.Node) bool {
			// The response stays queued if a broken rule lets the node vote again. raft 3.5 counts it in the step of the vote.
			hasVoted := s.anyStep(0, s.at, func(x *view.Step) bool {
				then := x.View.Node(n.ID)
				return then != nil && then.Term == n.Term && then.Vote == n.ID
			})
			return hasVoted && n.Role != view.PreCandidate
		}),
		"%v overwrote its log from index %d on, and lost %s": ofToldNode(func(s *statement, was, n *view.Node) bool {
			from, index := s.number(1), s.toldIndex(2)
			return index == from && from == was.Log.Last() && s.hasLostFrom(from, was, n)
		}),
		"%v overwrote %s in its log, among them %s": ofToldNode(func(s *statement, was, n *view.Node) bool {
			from, last := s.toldIndex(1), was.Log.Last()
			coversAll := s.text(1) == fmt.Sprint(was.Log.Term(from), "/", from, "…", was.Log.Term(last), "/", last)
			return coversAll && s.hasLostFrom(from, was, n)
		}),
	}
}

// hasLostFrom reports whether a log differs from an index on, and has lost the entry that the third argument names.
func (s *statement) hasLostFrom(from uint64, was, n *view.Node) bool {
	index := s.toldIndex(2)
	isLost := nameOf(was.Log.Entry(index)) == s.text(2) && n.Log.Term(index) != was.Log.Term(index)
	return isLost && was.Log.Term(from) != n.Log.Term(from) && was.Log.Term(from-1) == n.Log.Term(from-1)
}
