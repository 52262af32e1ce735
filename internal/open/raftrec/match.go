package raftrec

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// matches says which sent message each received message is. Messages have no numbers, so match compares their contents.
//
// Several messages can have the same content, for example heartbeats, and any of them can be lost. So match begins with
// the last received message, and chooses the last message with the same content that was sent early enough. Messages
// with a unique content show how long a message takes at least by the clocks of both hosts, which can differ.
type matches struct {
	// sent has the sent message for each received one, if it was recorded.
	sent map[*Message]*Message
	// received has the sent messages that were received.
	received map[*Message]bool
}

// messageKey is the content of a message.
type messageKey struct {
	link                                               view.Link
	kind                                               raftpb.MessageType
	reject                                             bool
	term, logTerm, index, commit, rejectHint, snapshot uint64
	entries                                            uint64
	context                                            string
}

func keyOf(m *Message) messageKey {
	key := messageKey{
		link: view.Link{From: m.From, To: m.To}, kind: m.Type, reject: m.Reject,
		term: m.Term, logTerm: m.LogTerm, index: m.Index, commit: m.Commit, rejectHint: m.RejectHint, context: m.Context,
	}
	if m.Snapshot != nil {
		key.snapshot = m.Snapshot.Index
	}
	for _, e := range m.Entries {
		key.context += string(e.Data)
	}
	for _, r := range m.Runs {
		key.entries += r.Count
	}
	return key
}

// timedMessage is a message with the time at which it was sent or received.
type timedMessage struct {
	*Message
	time int64
}

// tolerance is the time in nanoseconds by which a message can be faster than the fastest one with a unique content.
const tolerance = 1e6

func match(members []Member) matches {
	sent, received := map[messageKey][]timedMessage{}, map[messageKey][]timedMessage{}
	for _, m := range members {
		for i := range m.Records {
			r := &m.Records[i]
			if r.Ready != nil {
				for _, message := range r.Messages {
					key := keyOf(message)
					sent[key] = append(sent[key], timedMessage{message, r.Time})
				}
			}
			if r.Kind == Stepped {
				key := keyOf(r.Message)
				received[key] = append(received[key], timedMessage{r.Message, r.Time})
			}
		}
	}
	// delays has the shortest delay of each link, measured with the clocks of both hosts. It is negative if the clock
	// of the receiver is behind.
	delays := map[view.Link]int64{}
	for key, s := range sent {
		if r := received[key]; len(s) == 1 && len(r) == 1 {
			took := r[0].time - s[0].time
			if known, ok := delays[key.link]; !ok || took < known {
				delays[key.link] = took
			}
		}
	}
	found := matches{map[*Message]*Message{}, map[*Message]bool{}}
	for key, r := range received {
		s := sent[key]
		took, known := delays[key.link]
		for i := len(r) - 1; i >= 0 && len(s) > 0; i-- {
			last, latest := len(s)-1, r[i].time-took+tolerance
			if took >= 0 { // the receiver's clock is not behind, so nothing arrives before it is sent
				latest = min(latest, r[i].time)
			}
			for known && last > 0 && s[last].time > latest {
				last--
			}
			found.sent[r[i].Message], found.received[s[last].Message] = s[last].Message, true
			s = s[:last]
		}
	}
	return found
}
