package nodefacts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// PendingMessages returns the messages that arrive within a number of ticks, as far as a view has them.
func PendingMessages(v *view.View, within int) []*view.Message {
	return Arrivals(v, 0, within, UnsentMessages)
}

// Arrivals returns the messages that arrive from one time up to another: those in flight in the order of their arrival,
// and then those that the nodes are about to send.
func Arrivals(v *view.View, from, upTo int, unsent func(*view.Node) []*view.Message) (all []*view.Message) {
	inTime := func(arrival int) bool { return from <= arrival && arrival <= upTo }
	byArrival := func(a, b view.InFlight) int { return DueIn(v, a) - DueIn(v, b) }
	inFlight := slices.Clone(v.Messages)
	slices.SortStableFunc(inFlight, byArrival)
	all = make([]*view.Message, 0, 2*len(inFlight)) // an outlook appends the answers
	for _, f := range inFlight {
		if inTime(DueIn(v, f)) && !isLateAnswer(v, f) {
			all = append(all, f.Message)
		}
	}
	for _, n := range v.Nodes {
		if !n.Up || n.IsRecorded() {
			continue
		}
		for _, m := range unsent(n) {
			delay, _ := v.Delays(n.ID, m.To)
			if !v.Obstacle(n.ID, m.To).Lasting() && inTime(SendsIn(n, m)+delay) {
				all = append(all, m)
			}
		}
	}
	return all
}

// isLateAnswer reports whether an answer on a slow link arrives only after its leader has stepped down.
func isLateAnswer(v *view.View, f view.InFlight) bool {
	l, arrival := v.Node(f.To), DueIn(v, f)
	isSlow := arrival > TimingOf(v).Delay
	answersLeader := l != nil && f.Type == raftpb.MsgAppResp && f.Term == l.Term
	return isSlow && answersLeader && arrival >= FailedCheckIn(v, l)
}

// UnsentMessages returns the messages of a node's Ready that it has not sent yet. A candidate that has not taken the Ready
// with its new term also has a MsgVote for each voter.
func UnsentMessages(n *view.Node) (all []*view.Message) {
	if slices.Contains(n.StagesLeft(), view.Send) {
		all = n.Ready.Messages
	}
	all = append(slices.Clip(all), unsentResponses(n)...)
	if n.Role == view.Candidate && hasUntakenTerm(n) {
		for _, id := range AllVoters(n.Config) {
			all = append(slices.Clip(all), &view.Message{Type: raftpb.MsgVote, From: n.ID, To: id, Term: n.Term})
		}
	}
	return all
}

// CollectedRequests returns the MsgProps, MsgPreVotes and MsgTimeoutNows of a waiting Ready. A MsgProp gets an empty entry,
// because its content is not known.
func CollectedRequests(n *view.Node) (all []*view.Message) {
	if n.Waiting == nil {
		return nil
	}
	for _, c := range n.Waiting.Messages {
		switch c.Type {
		case raftpb.MsgProp:
			all = append(all, &view.Message{Type: c.Type, From: n.ID, To: c.To, Entries: make([]raftpb.Entry, 1)})
		case raftpb.MsgPreVote:
			request := RequestOf(n, view.Timing{PreVote: true})
			request.To = c.To
			all = append(all, request)
		case raftpb.MsgTimeoutNow:
			all = append(all, &view.Message{Type: c.Type, From: n.ID, To: c.To, Term: n.Term})
		}
	}
	return all
}

// HasReadyAhead reports whether raft can have collected messages that the node has not taken yet.
func HasReadyAhead(n *view.Node) bool { return n.ReadyWaiting || n.Ready != nil }

// IsAboutToSend reports whether a leader may have an unsent message for a member. It is always true while the leader
// processes a Ready, because a view does not show the messages of the next one then.
func IsAboutToSend(l *view.Node, id view.NodeID) bool {
	if l.Ready != nil || l.Waiting == nil {
		return HasReadyAhead(l)
	}
	return slices.ContainsFunc(l.Waiting.Messages, func(c view.MessageCount) bool { return c.To == id })
}

// hasUntakenTerm reports whether a node's term is only in a Ready that it has not taken yet.
func hasUntakenTerm(n *view.Node) bool {
	if !HasReadyAhead(n) {
		return false
	}
	hasTerm := func(rd *view.Ready) bool { return rd != nil && rd.Hard.Term == n.Term }
	return n.Disk.Term < n.Term && !hasTerm(n.Ready) && !slices.ContainsFunc(UnreportedReadies(n, view.AppendLane), hasTerm)
}

// Acknowledges reports whether a message from a member to a leader acknowledges an index.
func Acknowledges(m *view.Message, member, leader view.NodeID, index uint64) bool {
	return m.From == member && m.To == leader && m.Type == raftpb.MsgAppResp && !m.Reject && m.Index >= index
}

// DueIn returns when a message in flight arrives.
func DueIn(v *view.View, f view.InFlight) int {
	if f.Due == view.OnWire {
		return 0
	}
	return max(int(f.Due)-v.Tick, 0)
}

// IsFromLeader reports whether only a leader sends such a message. It resets the election timer of a node that accepts it.
func IsFromLeader(m *view.Message) bool {
	return m.Type == raftpb.MsgApp || m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgSnap
}

// IsAnswerToLeader reports whether a message answers one for which IsFromLeader holds.
func IsAnswerToLeader(m *view.Message) bool {
	return m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgHeartbeatResp
}

// Carries reports whether a message has the entry of a leader at an index.
func Carries(m *view.Message, l *view.Node, index uint64) bool {
	inSnapshot := m.Snapshot != nil && m.Snapshot.Index >= index
	inEntries := m.Type == raftpb.MsgApp && m.Index < index && index <= m.Index+uint64(len(m.Entries))
	return m.From == l.ID && m.Term == l.Term && (inSnapshot || inEntries)
}
