package stoppoint

import (
	"maps"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// messageTarget stops when a node sends a message that matches. See also findArrivals.
type messageTarget interface{ matches(m *view.Message) bool }

// sentTypes are the messages that travel between nodes.
var sentTypes = []raftpb.MessageType{
	raftpb.MsgApp, raftpb.MsgAppResp, raftpb.MsgSnap, raftpb.MsgVote, raftpb.MsgVoteResp, raftpb.MsgPreVote, raftpb.MsgPreVoteResp,
	raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp, raftpb.MsgProp, raftpb.MsgReadIndex, raftpb.MsgReadIndexResp,
	raftpb.MsgTransferLeader, raftpb.MsgTimeoutNow,
}

// message matches each message of a type.
type message raftpb.MessageType

func (t message) String() string                        { return raftpb.MessageType(t).String() }
func (t message) matches(m *view.Message) bool          { return m.Type == raftpb.MessageType(t) }
func (t message) hits(s *view.Step, n *view.Node) []Hit { return findSent(s, n, t) }

// refusal matches the answers that refuse a request of this type.
type refusal raftpb.MessageType

// answers has the answer to each request that can be refused.
var answers = map[raftpb.MessageType]raftpb.MessageType{
	raftpb.MsgApp: raftpb.MsgAppResp, raftpb.MsgVote: raftpb.MsgVoteResp, raftpb.MsgPreVote: raftpb.MsgPreVoteResp,
}

func (t refusal) String() string { return "refused " + message(t).String() }

func (t refusal) matches(m *view.Message) bool {
	return m.Reject && m.Type == answers[raftpb.MessageType(t)]
}

func (t refusal) hits(s *view.Step, n *view.Node) []Hit { return findSent(s, n, t) }

// anyRefusal matches each answer that refuses a request.
type anyRefusal struct{}

func (anyRefusal) String() string               { return "refused" }
func (anyRefusal) matches(m *view.Message) bool { return m.Reject }

func (anyRefusal) hits(s *view.Step, n *view.Node) (hits []Hit) {
	for _, request := range slices.Sorted(maps.Keys(answers)) {
		hits = append(hits, refusal(request).hits(s, n)...)
	}
	return hits
}

// findSent returns one hit for all matching messages that a node sends in a step.
func findSent(s *view.Step, n *view.Node, t messageTarget) []Hit {
	var receivers []view.NodeID
	for i := range s.Events {
		for _, m := range sentIn(&s.Events[i]) {
			if m.From == n.ID && t.matches(m) && !slices.Contains(receivers, m.To) {
				receivers = append(receivers, m.To)
			}
		}
	}
	if receivers == nil {
		return nil
	}
	if request, isRefusal := t.(refusal); isRefusal {
		return []Hit{{Text: say.New("%v has refused a %s of %s", n.ID, message(request), say.Join(receivers, ", "))}}
	}
	return []Hit{{Text: say.New("%v has sent %s to %s", n.ID, t, say.Join(receivers, ", "))}}
}

func sentIn(e *view.Event) []*view.Message {
	switch e.Kind {
	case view.Sent:
		return e.Ready().Messages
	case view.SentByHand:
		return []*view.Message{e.Message()}
	}
	return nil
}

// findArrivals returns a hit if the point's node receives a matching message. For any node, a message has already stopped
// the run at its sender, unless the steps may lack that.
func (p *Point) findArrivals(s *view.Step, t messageTarget) (hits []Hit) {
	for _, e := range s.Events {
		m := e.Message()
		if e.Kind != view.Delivered || !t.matches(m) {
			continue
		}
		sender := s.View.Node(m.From)
		hidesSending := sender == nil || sender.Unobserved() || sender.Kind == view.NodeFromFiles
		if p.node == m.To || p.node == 0 && hidesSending {
			hits = append(hits, Hit{Text: say.New("%v has received %s from %v", m.To, m.Type.String(), m.From)})
		}
	}
	return hits
}
