package realtime

import (
	"hash/crc32"
	"maps"
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// messageMatcher gives a message the same number in the process that sends it and in the one that
// receives it. Either half can be recorded first, because the steps of other processes arrive late.
//
// Messages on the wire have no numbers, so it compares their content. Equal messages match in the order
// in which they were sent. If one of them is lost, the delay of the next one appears too long.
type messageMatcher struct {
	// open has the halves without a counterpart, in their order. It is nil before the first
	// RemoteFeed, because only one half of each message is known then.
	open map[halfKey][]half
}

// messageKey identifies the content of a message.
type messageKey struct {
	from, to                                           view.NodeID
	kind                                               int32
	reject                                             bool
	entries                                            int
	term, logTerm, index, commit, rejectHint, snapshot uint64
	context                                            string
	// checksum covers the first entry if the entries have no position in a log.
	checksum uint32
}

func keyOf(m *view.Message) messageKey {
	key := messageKey{
		from: m.From, to: m.To, kind: int32(m.Type), reject: m.Reject, entries: len(m.Entries),
		term: m.Term, logTerm: m.LogTerm, index: m.Index, commit: m.Commit, rejectHint: m.RejectHint, context: m.Context,
	}
	if m.Snapshot != nil {
		key.snapshot = m.Snapshot.Index
	}
	if m.Type != raftpb.MsgApp && len(m.Entries) > 0 {
		key.checksum = crc32.ChecksumIEEE(m.Entries[0].Data)
	}
	return key
}

// halfKey identifies the sending or the receiving of a content.
type halfKey struct {
	messageKey
	sent bool
}

// peer returns the node whose steps have the other half.
func (k halfKey) peer() view.NodeID {
	if k.sent {
		return k.to
	}
	return k.from
}

// half is the sending or the receiving of message number id.
type half struct{ id, waitedTicks int }

// watch is called when the steps of a node begin to arrive, or continue after a gap. It removes the halves
// that wait for earlier steps. They would match later messages with the same content.
func (p *messageMatcher) watch(id view.NodeID) {
	if p.open == nil {
		p.open = map[halfKey][]half{}
	}
	maps.DeleteFunc(p.open, func(k halfKey, _ []half) bool { return k.peer() == id })
}

// match returns the number of a message that was sent or received: that of its other half, or a new
// one.
func (p *messageMatcher) match(m *view.Message, sent bool, newNumber func() int) int {
	other := halfKey{keyOf(m), !sent}
	if halves := p.open[other]; len(halves) > 0 {
		p.open[other] = halves[1:]
		return halves[0].id
	}
	id := newNumber()
	p.add(m, sent, id)
	return id
}

// add adds a half without a counterpart.
func (p *messageMatcher) add(m *view.Message, sent bool, id int) {
	if p.open != nil {
		key := halfKey{keyOf(m), sent}
		p.open[key] = append(p.open[key], half{id: id})
	}
}

// sim removes the sent half of a message that will not arrive.
func (p *messageMatcher) lost(m *view.Message) {
	key := halfKey{keyOf(m), true}
	if halves, ok := p.open[key]; ok {
		p.open[key] = slices.DeleteFunc(halves, func(h half) bool { return h.id == m.ID })
	}
}

// tick removes the halves that have waited for more than maxWireTicks. The tick does not count for a half
// whose counterpart may only be late. If more than maxRemembered halves are late, tick removes all halves.
func (p *messageMatcher) tick(late func(halfKey) bool) {
	lateHalves := 0
	for key, halves := range p.open {
		if late(key) {
			lateHalves += len(halves)
		} else {
			for i := range halves {
				halves[i].waitedTicks++
			}
		}
		p.open[key] = slices.DeleteFunc(halves, func(h half) bool { return h.waitedTicks > maxWireTicks })
		if len(p.open[key]) == 0 {
			delete(p.open, key)
		}
	}
	if lateHalves > maxRemembered {
		clear(p.open)
	}
}

// late reports whether the counterpart of a half may be in steps that a feed has not received yet. A received
// message was certainly sent. A sent one can be lost, so it is late only while no steps of its receiver arrive.
func (d *Driver) late(k halfKey) bool {
	f := d.feedOf(k.peer())
	return f != nil && (!k.sent || f.lastTick < d.sim.Log.Tick-1)
}
