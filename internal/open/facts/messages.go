package facts

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// Messages has the messages that the logs of the members mention.
//
// raft logs each request for a vote when it is sent and when it is received. It logs other messages only if they
// change the state of the receiver. So Sent has all requests for votes, but other messages only if they were
// received.
type Messages struct {
	// Sent and Received have the messages by the index of the line that mentions them.
	Sent     map[int][]*view.Message
	Received map[int]*view.Message
	// Delivered has the messages in Sent that were received.
	Delivered map[*view.Message]bool
	// Requests has all requests for votes, in the order in which they were sent.
	Requests []Request
}

// Request is a request for a vote: the line of the candidate, and the line of the voter or None. raft logs no other
// message on both sides, so only these show how long a message took.
type Request struct{ Sent, Read int }

// OnTime reports whether a request was read without a delay that matters.
func (f *Facts) OnTime(r Request) bool {
	return r.Read != None && f.Time(r.Read)-f.Latest(r.Sent) < f.Noticeable()/2
}

func (f *Facts) isVote(line int) bool { return f.Lines[line].Message == raftpb.MsgVote }

// messageKey identifies the messages of one type from one member to another.
type messageKey struct {
	from, to view.NodeID
	kind     raftpb.MessageType
}

// receiver is a line of a member that received a message. term is the term of the message, 0 if it is unknown.
type receiver struct {
	line int
	term uint64
}

// findMessages finds the messages between the members. It goes through the lines backwards, so that it matches
// each received message with the newest line that can have sent it. Messages with the same key arrive in the
// order in which they were sent.
func (f *Facts) findMessages() *Messages {
	lines := f.Lines
	p := &Messages{map[int][]*view.Message{}, map[int]*view.Message{}, map[*view.Message]bool{}, nil}
	followUps := followUps(lines)
	waiting := map[messageKey][]receiver{}
	for i := len(lines) - 1; i >= 0; i-- {
		l := &lines[i]
		for _, m := range sentMessages(l, f.Members) {
			key := messageKey{m.From, m.To, m.Type}
			found, read := f.findReceiver(waiting[key], m, i), None
			if found >= 0 {
				r := waiting[key][found]
				m.Term, read = max(m.Term, r.term), r.line
				p.Received[r.line], p.Delivered[m] = m, true
				waiting[key] = slices.Delete(waiting[key], found, found+1)
			}
			if l.Kind == evidence.SentVoteRequest {
				p.Requests = append(p.Requests, Request{i, read})
			}
			if found >= 0 || l.Kind == evidence.SentVoteRequest {
				p.Sent[i] = append(p.Sent[i], m)
			}
		}
		if m, ok := Received(l); ok && !followUps[i] {
			key := messageKey{m.From, m.To, m.Type}
			waiting[key] = append(waiting[key], receiver{i, m.Term})
		}
	}
	for _, receivers := range waiting { // no line says that these messages were sent
		for _, r := range receivers {
			m, _ := Received(&lines[r.line])
			p.Received[r.line] = &m
		}
	}
	id := 0
	for i := range lines {
		for _, m := range p.Sent[i] {
			id++
			m.ID = id
		}
		if m := p.Received[i]; m != nil && m.ID == 0 {
			id++
			m.ID = id
		}
	}
	slices.Reverse(p.Requests)
	return p
}

// findReceiver returns the index of the receiver of a message, -1 if there is none. The receivers are in reverse
// order: the last one received its message first.
func (f *Facts) findReceiver(receivers []receiver, m *view.Message, sent int) int {
	const maxWaiting = 64 // receivers without a sender stay in the list for ever
	found := -1
	for i := len(receivers) - 1; i >= max(len(receivers)-maxWaiting, 0); i-- {
		switch r := receivers[i]; {
		case r.term != 0 && m.Term != 0 && r.term != m.Term, f.LifeOf(r.line).History != f.LifeOf(sent).History:
		case m.Type == raftpb.MsgApp: // the logs mention only the first one, with which a member learns the leader
			return i
		case found < 0 || f.Time(r.line)-f.Time(receivers[found].line) < catchUp: // messages that have waited arrive together
			found = i
		}
	}
	return found
}

// followUps returns the lines about a message that an earlier line has mentioned already. If a message has a
// higher term, raft writes several lines about it: the member receives the message, becomes a follower, and then
// answers the message or learns the leader from it.
func followUps(lines []evidence.Line) map[int]bool {
	found := map[int]bool{}
	from := map[view.NodeID]view.NodeID{}
	for i := range lines {
		switch l := &lines[i]; l.Kind {
		case evidence.HigherTerm:
			from[l.Member] = l.Peer
		case evidence.BecameFollower:
		case evidence.GrantedVote, evidence.RejectedVote, evidence.ElectedLeader, evidence.ChangedLeader:
			found[i] = from[l.Member] != 0 && from[l.Member] == l.Peer
			delete(from, l.Member)
		default:
			delete(from, l.Member)
		}
	}
	return found
}

// sentMessages returns the messages that a member sent when it wrote a line.
func sentMessages(l *evidence.Line, members []*evidence.Member) (all []*view.Message) {
	m, ok := Sent(l)
	for i := 0; ok && i < len(members); i++ {
		if to := members[i].ID; to == m.To || m.To == 0 && to != m.From {
			one := m
			one.To = to
			all = append(all, &one)
		}
	}
	return all
}

// Sent returns the message that a member sent when it wrote a line, if there is one. To is 0 for the first message of
// a leader, which goes to all members.
func Sent(l *evidence.Line) (view.Message, bool) {
	m := view.Message{From: l.Member, To: l.Peer, Type: l.Message, Term: l.Term, Partial: true}
	switch l.Kind {
	case evidence.SentVoteRequest:
		m.LogTerm, m.Index, m.Partial = l.LogTerm, l.Index, false
		if m.Type == raftpb.MsgPreVote {
			m.Term++
		}
	case evidence.GrantedVote, evidence.RejectedVote:
		m.Type, m.Reject = responseTo(l.Message), l.Kind == evidence.RejectedVote
		if m.Type == raftpb.MsgPreVoteResp && !m.Reject {
			m.Term = 0 // the term of the request; the line has the member's own term
		}
	case evidence.TransferBegan:
		m.Type = raftpb.MsgTimeoutNow
	case evidence.BecameLeader:
		m.Type = raftpb.MsgApp
	default:
		return m, false
	}
	return m, true
}

// Received returns the message that a member received before it wrote a line, if there is one. Its Term is 0
// if the line does not have it.
func Received(l *evidence.Line) (view.Message, bool) {
	m := view.Message{From: l.Peer, To: l.Member, Type: l.Message, Term: l.Term, Partial: true}
	switch l.Kind {
	case evidence.GrantedVote, evidence.RejectedVote:
		if m.Type == raftpb.MsgPreVote {
			m.Term = 0 // the line has the member's own term
		}
	case evidence.IgnoredVote:
		m.Term = 0
	case evidence.ReceivedVote, evidence.ReceivedNoVote:
		m.Reject = l.Kind == evidence.ReceivedNoVote
		switch {
		case m.Type != raftpb.MsgPreVoteResp:
		case m.Reject:
			m.Term = 0 // the term of the other member
		default:
			m.Term++
		}
	case evidence.HigherTerm, evidence.LowerTerm:
		m.Term = l.LogTerm
		if m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgSnap {
			m.Type = raftpb.MsgApp
		}
	case evidence.ElectedLeader, evidence.ChangedLeader:
		m.Type = raftpb.MsgApp
	case evidence.TransferAsked:
		m.Type = raftpb.MsgTimeoutNow
	default:
		return m, false
	}
	return m, l.Peer != 0 && l.Peer != l.Member
}

func responseTo(t raftpb.MessageType) raftpb.MessageType {
	if t == raftpb.MsgPreVote {
		return raftpb.MsgPreVoteResp
	}
	return raftpb.MsgVoteResp
}
