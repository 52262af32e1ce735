package truth

import (
	"fmt"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/story"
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
	return fact(func(s *statement) bool { return holds(s, s.more.(toldEvent).Subject.(*view.Message)) })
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
		"a %v message":                      ofToldMessage(func(s *statement, m *view.Message) bool { return s.text(0) == m.Type.String() }),
		"a MsgApp with %s": ofToldMessage(func(s *statement, m *view.Message) bool {
			term, index := s.toldPosition(0)
			return m.Type == raftpb.MsgApp && len(m.Entries) == 1 && m.Entries[0].Term == term && m.Index+1 == index
		}),
		"a MsgApp with the entries %d to %d": ofToldMessage(func(s *statement, m *view.Message) bool {
			return m.Type == raftpb.MsgApp && s.number(0) == m.Index+1 && s.number(1) == m.Index+uint64(len(m.Entries))
		}),
	}
}

// toldPosition returns the position with which argument i begins, or zeros.
func (s *statement) toldPosition(i int) (term, index uint64) {
	_, _ = fmt.Sscanf(s.text(i), "%d/%d", &term, &index)
	return term, index
}

func toldNodeChecks() checks {
	ofNode := func(holds func(s *statement, was, n *view.Node) bool) check {
		return fact(func(s *statement) bool {
			e := s.more.(toldEvent)
			return holds(s, e.before.Node(s.nodeID(0)), e.after.Node(s.nodeID(0)))
		})
	}
	return checks{
		"%v campaigns again, at term %d": ofNode(func(s *statement, was, n *view.Node) bool {
			return was.Role == view.Candidate && n.Vote == n.ID && was.Term < n.Term && n.Term == s.number(1)
		}),
		"%v counted its own MsgVoteResp": ofNode(func(s *statement, was, n *view.Node) bool {
			return was.Vote == n.ID && n.Role != view.PreCandidate
		}),
		"%v overwrote its log from index %d on, and lost %s": ofNode(func(s *statement, was, n *view.Node) bool {
			term, index := s.toldPosition(2)
			from := s.number(1)
			isLost := was.Log.Term(index) == term && n.Log.Term(index) != term
			return isLost && was.Log.Term(from) != n.Log.Term(from) && was.Log.Term(from-1) == n.Log.Term(from-1)
		}),
	}
}
