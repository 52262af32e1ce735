package nodefacts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file computes when a leader next sends a message.

// NextSendIn returns when a leader sends a member its next message, if no client makes a new request.
func NextSendIn(v *view.View, l *view.Node, id view.NodeID) int {
	if IsAboutToSend(l, id) {
		return int(l.StalledTicks)
	}
	next, p := heartbeatIn(v, l), l.ProgressOf(id)
	if p.Match < l.Log.Last() { // the leader replies to the member's answer with more entries or a new commit index
		next = min(next, answerAheadIn(v, l, id))
	}
	if !p.Paused {
		next = min(next, proposalIn(v, l), commitIn(v, l))
	}
	return max(next, int(l.StalledTicks))
}

// answerAheadIn returns when a leader gets a member's next answer, or Forever. Unlike AnswerUnderWay, it also counts an answer
// that is still in a Ready of the member.
func answerAheadIn(v *view.View, l *view.Node, id view.NodeID) int {
	next := AnswerUnderWay(v, l, id, 0)
	if n := v.Node(id); !v.Obstacle(id, l.ID).Lasting() && HasReadyAhead(n) {
		back, _ := v.Delays(id, l.ID)
		next = min(next, int(n.StalledTicks)+back)
	}
	return next
}

// commitIn returns when a leader gets the first answer that can commit an entry, or Forever.
func commitIn(v *view.View, l *view.Node) int {
	first := Forever
	for _, p := range l.Progress {
		if p.ID != l.ID && max(p.Match, l.Commit) < l.Log.Last() {
			first = min(first, answerAheadIn(v, l, p.ID))
		}
	}
	return first
}

// proposalIn returns when a leader gets the first MsgProp that is under way. It returns Forever if there is none, or during a
// transfer.
func proposalIn(v *view.View, l *view.Node) int {
	isProposal := func(m *view.Message) bool { return m.Type == raftpb.MsgProp && m.To == l.ID && l.Transferee == 0 }
	first := Forever
	for _, f := range v.Messages {
		if isProposal(f.Message) {
			first = min(first, DueIn(v, f))
		}
	}
	for _, n := range v.Nodes {
		if n.Unknown != 0 || v.Obstacle(n.ID, l.ID).Lasting() {
			continue
		}
		if slices.ContainsFunc(slices.Concat(UnsentMessages(n), CollectedRequests(n)), isProposal) {
			delay, _ := v.Delays(n.ID, l.ID)
			first = min(first, int(n.StalledTicks)+delay)
		}
	}
	return first
}
