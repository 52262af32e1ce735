package raftrec

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// findReported replaces the messages in the calls of Sent by those of the Readies. Of equal messages, a loop sends the
// newest one, and a storage thread the oldest one.
func (p *process) findReported() {
	waiting := map[messageKey][]*Message{}
	for _, r := range p.run {
		switch r.Kind {
		case Took:
			for _, x := range r.Messages {
				waiting[keyOf(x)] = append(waiting[keyOf(x)], x)
			}
		case didSend:
			var found []*Message
			for _, x := range r.done.Messages {
				key := keyOf(x)
				equal := waiting[key]
				switch last := len(equal) - 1; {
				case last < 0:
					continue
				case p.async:
					x, waiting[key] = equal[0], equal[1:]
				default:
					x, waiting[key] = equal[last], equal[:last]
				}
				x.reported, found = true, append(found, x)
			}
			r.done.Messages = found
		}
	}
}

// inferFromReceiver adds the step that sent a received message, if there is none yet.
func (p *player) inferFromReceiver(r *Record) {
	from, sent := p.member(r.From), p.matches.sent[r.Message]
	switch {
	case from == nil:
	case sent != nil && sent.ID > 0 && sent.reported:
		p.send(from, r, []*Message{sent}, false)
	case sent != nil:
		p.inferSent(from, r, func(x *Message) bool { return x == sent || x.ready == sent.ready && !from.async })
	case (r.Type == raftpb.MsgAppResp || r.Type == raftpb.MsgVoteResp) && from.now.Up && len(from.records) > 0 && from.records[0].Kind == Started:
		// The sender was killed before it wrote its last records. Its promise counts anyway.
		p.setID(r.Message)
		r.ready, p.matches.received[r.Message] = &Ready{}, true
		p.send(from, r, []*Message{r.Message}, false)
	}
}

// inferSent adds steps for the chosen messages that the program does not report. nil chooses all of them.
func (p *player) inferSent(m *member, r *Record, chosen func(*Message) bool) {
	var now []*Message
	m.unsent = slices.DeleteFunc(m.unsent, func(x *Message) bool {
		if chosen != nil && !chosen(x) {
			return false
		}
		now = append(now, x)
		return true
	})
	p.send(m, r, now, false)
}

// send adds a step for the messages of each Ready. Unless the program has reported them, only those that arrived are
// known to be sent.
func (p *player) send(m *member, r *Record, messages []*Message, reported bool) {
	for len(messages) > 0 {
		rd := messages[0].ready
		part := &view.Ready{Number: rd.Number, Foreign: true, Async: m.async}
		var lost, untracked []*view.Message
		for ; len(messages) > 0 && messages[0].ready == rd; messages = messages[1:] {
			x := messages[0]
			if x.shown {
				continue
			}
			if x.shown = true; reported || p.matches.received[x] {
				part.Messages = append(part.Messages, &x.Message)
			}
			switch to := p.member(x.To); {
			case p.matches.received[x]:
			case to != nil && len(to.records) > 0 && !to.records[0].Gap: // the receiver is recorded at this time
				lost = append(lost, &x.Message)
			default:
				untracked = append(untracked, &x.Message)
			}
		}
		if len(part.Messages) > 0 {
			e := view.Event{Kind: view.Sent, Node: m.now.ID, Count: int32(len(part.Messages))}.About(part)
			if !reported {
				e.Reason = say.New("inferred from the arrival; the time is unknown")
			}
			p.emit(e)
		}
		for _, x := range lost {
			p.emit(view.Event{Kind: view.Lost, Node: m.now.ID, Peer: x.To, Reason: say.New("%v never received it", x.To)}.About(x))
		}
		p.addStage(m, r, view.Send)
		for _, x := range untracked {
			p.recording.Forget(x)
		}
	}
}
