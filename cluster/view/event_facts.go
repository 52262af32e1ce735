package view

import (
	"fmt"
	"strings"
)

// SentMessages returns the messages that an event gives to the network, nil for none.
func (e *Event) SentMessages() []*Message {
	switch subject := e.Subject.(type) {
	case *Ready:
		if e.Kind == Sent {
			return subject.Messages
		}
	case *Message:
		if e.Kind == SentByHand {
			return []*Message{subject}
		}
	}
	return nil
}

// CountsOwnVote reports whether an event is the line with which raft counts its node's own vote or pre-vote (poll in
// raft.go). raft 3.5 does that at the start of an election, and raft 3.7 when the vote is saved.
func (e *Event) CountsOwnVote() bool {
	return e.Kind == Raft && strings.Contains(e.Reason.String(), fmt.Sprintf("VoteResp from %x at term", uint64(e.Node)))
}
