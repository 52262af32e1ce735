package raftrec

import "cmp"

// next returns the member that has the next record, nil if there are no more records. This is the record with the
// earliest time. But the record of a received message has to wait until the message was sent.
func (p *player) next() *member {
	// early waits for the report of a message that is in a Ready already, and blocked waits for the Ready.
	var first, early, blocked *member
	earlier := func(m, than *member) bool { return than == nil || m.records[0].Time < than.records[0].Time }
	for _, m := range p.members {
		if len(m.records) == 0 {
			continue
		}
		switch sent := p.awaited(m); {
		case sent == nil:
			if earlier(m, first) {
				first = m
			}
		case sent.ID > 0 && earlier(m, early):
			early = m
		case earlier(m, blocked):
			blocked = m
		}
	}
	if early != nil && earlier(early, first) && p.waitsForCycle(early) {
		return early
	}
	// If every member waits, one must go on anyway. This happens if a received message was matched with the wrong sent one.
	return cmp.Or(first, early, blocked)
}

// awaited returns the message whose sending must come before the next record of a member, nil if there is none.
func (p *player) awaited(m *member) *Message {
	if m == nil || len(m.records) == 0 || m.records[0].Kind != Stepped {
		return nil
	}
	sent := p.matches.sent[m.records[0].Message]
	if sent != nil && (sent.ID == 0 || sent.reported && !sent.shown) {
		return sent
	}
	return nil
}

// waitsForCycle reports whether a member waits for members that wait for each other. This happens if messages cross before
// their senders report them. No record of another member can end the wait.
func (p *player) waitsForCycle(m *member) bool {
	for range p.members {
		sent := p.awaited(m)
		if sent == nil {
			return false
		}
		m = p.member(sent.From)
	}
	return true
}
