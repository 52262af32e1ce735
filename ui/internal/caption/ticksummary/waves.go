package ticksummary

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Wave has the messages of one kind between one node and its peers, such as a leader's heartbeats, or the answers to them.
type Wave struct {
	// First is the first message. The others have the same Type and Reject.
	First *view.Message
	Fate  Fate
	// Hub sends the messages. If IsAnswer is set, it is their receiver.
	Hub      view.NodeID
	IsAnswer bool
	// Peers are the nodes at the other ends, by ID.
	Peers []view.NodeID
	// Count is the number of messages.
	Count int
	// News has the messages of each peer that are neither heartbeats nor repeats.
	News map[view.NodeID][]*view.Message
}

// Fate is what has become of a message.
type Fate uint8

// The fates.
const (
	Delivered Fate = iota + 1
	Lost
	InFlight
)

// fates has the events that end a message.
var fates = map[view.EventKind]Fate{view.Delivered: Delivered, view.Dropped: Lost, view.Lost: Lost}

var answerTypes = []raftpb.MessageType{raftpb.MsgAppResp, raftpb.MsgHeartbeatResp, raftpb.MsgVoteResp, raftpb.MsgPreVoteResp}

// addMessage adds a message to its wave. v is the cluster before the message has ended.
func (s *Summary) addMessage(v *view.View, m *view.Message, fate Fate) {
	hub, peer, isAnswer := m.From, m.To, slices.Contains(answerTypes, m.Type)
	if isAnswer {
		hub, peer = peer, hub
	}
	i := slices.IndexFunc(s.Waves, func(w Wave) bool {
		return w.Hub == hub && w.Fate == fate && w.First.Type == m.Type && w.First.Reject == m.Reject
	})
	if i < 0 {
		i, s.Waves = len(s.Waves), append(s.Waves, Wave{First: m, Fate: fate, Hub: hub, IsAnswer: isAnswer, News: map[view.NodeID][]*view.Message{}})
	}
	w := &s.Waves[i]
	w.Count++
	if !m.IsPlainHeartbeat() && !IsRepeat(v, m) {
		w.News[peer] = append(w.News[peer], m)
	}
	if at, isKnown := slices.BinarySearch(w.Peers, peer); !isKnown {
		w.Peers = slices.Insert(w.Peers, at, peer)
	}
}

// IsRepeat reports whether the receiver of a MsgApp or of an acknowledgement knows all that the message says.
func IsRepeat(v *view.View, m *view.Message) bool {
	to := v.Node(m.To)
	isInSameTerm := to != nil && to.Up && to.Term == m.Term
	switch {
	case !isInSameTerm || m.Partial || m.Reject:
	case m.Type == raftpb.MsgAppResp:
		return m.Index <= to.ProgressOf(m.From).Match
	case m.Type == raftpb.MsgApp:
		term, last := m.LogTerm, m.Index+uint64(len(m.Entries))
		if len(m.Entries) > 0 {
			term = m.Entries[len(m.Entries)-1].Term
		}
		return to.Log.Term(last) == term && m.Commit <= to.Commit
	}
	return false
}

// hasWave reports whether a node is the hub of a wave of one of the types.
func (s *Summary) hasWave(hub view.NodeID, types ...raftpb.MessageType) bool {
	return slices.ContainsFunc(s.Waves, func(w Wave) bool { return w.Hub == hub && slices.Contains(types, w.First.Type) })
}
