//go:build unix && go1.26

package agent

import (
	"reflect"
	"slices"
	"unsafe"

	"raftviz/cluster/debuggee/wire"
)

// This file finds the receiver of a send. A channel keeps the order of its values, so a receive has got the oldest offer. But
// if several goroutines use one end at a time, only Go knows their order. Such offers get no receiver.

// offer is a send that has begun, and whose receive has not been seen.
type offer struct {
	// run is the number of the sender's run, 0 if it is unknown. index is the position in the Channels of its site.
	run, index int
	// isDone is set once the sender has gone on.
	isDone bool
}

type queue struct {
	channel reflect.Value
	offers  []*offer
	// isUnsure is set after a receive that can have been skipped, until the length of the channel shows what is left.
	isUnsure bool
}

// queues has the channels with offers.
var queues = map[unsafe.Pointer]*queue{}

// channelEnd is a channel at which a call can wait. id is nil if it is not known. offer is nil for a receive.
type channelEnd struct {
	id    unsafe.Pointer
	offer *offer
}

// beginChannels notes the sends and receives of the present site.
func (f *Frame) beginChannels(r *reader) {
	if isBackFromTick := f.isAfterTick && f.offeredAt == f.site; len(f.site.Channels) > 0 && !isBackFromTick {
		f.offered, f.offeredAt = f.listed, f.site
	}
	for i, c := range f.site.Channels {
		var end channelEnd
		if channel := r.channelAt(c.Path, f.site, f.addresses); channel.IsValid() {
			f.site.hasChannel, end.id = true, channel.UnsafePointer()
			if c.IsSend && end.id != nil {
				end.offer = &offer{run: f.offered, index: i}
				addOffer(channel, end.offer)
			} else if q := queues[end.id]; q != nil && !f.hasRival(q) && q.offers[len(q.offers)-1].isDone {
				q.forgetLostOffers()
			}
		}
		f.ends = append(f.ends, end)
	}
}

func addOffer(channel reflect.Value, o *offer) {
	q := queues[channel.UnsafePointer()]
	if q == nil {
		q = &queue{channel: channel}
		queues[channel.UnsafePointer()] = q
	}
	for len(q.offers) < channel.Len() { // a library has sent these values
		q.offers = append(q.offers, &offer{isDone: true})
	}
	// Only the newest offers can be unfinished, and a hot loop must not read a long queue.
	for i := len(q.offers) - 1; i >= 0 && !q.offers[i].isDone; i-- {
		q.offers[i].run, o.run = 0, 0
	}
	q.offers = append(q.offers, o)
}

// endChannels ends the sends and receives of the last site. chosen is Site.Case of the next one.
func (f *Frame) endChannels(chosen int) (received []wire.Receipt) {
	for i, end := range f.ends {
		q, hasHappened := queues[end.id], !f.site.IsSelect || chosen == i+1
		switch {
		case q == nil:
			continue
		case end.offer != nil && hasHappened:
			end.offer.isDone = true
		case end.offer != nil:
			q.offers = slices.DeleteFunc(q.offers, func(o *offer) bool { return o == end.offer })
		case hasHappened && (q.isUnsure || f.site.Channels[i].IsOptional):
			q.isUnsure = true
		case hasHappened:
			if o := f.takeOffer(q); o.run != 0 {
				received = append(received, wire.Receipt{Sender: o.run, Sent: o.index, At: f.site.Number, Into: i})
			}
		}
		if len(q.offers) == 0 {
			delete(queues, end.id)
		}
	}
	f.ends = f.ends[:0]
	return received
}

// hasRival reports whether another call is at a receive from a channel.
func (f *Frame) hasRival(q *queue) bool {
	isReceive := func(end channelEnd) bool { return end.id == q.channel.UnsafePointer() && end.offer == nil }
	return slices.ContainsFunc(frames, func(other *Frame) bool { return other != f && slices.ContainsFunc(other.ends, isReceive) })
}

func (f *Frame) takeOffer(q *queue) *offer {
	if f.hasRival(q) { // also with one offer, because this call can have woken for a close
		for _, o := range q.offers {
			o.run = 0
		}
	}
	oldest := q.offers[0]
	q.offers = q.offers[1:]
	return oldest
}

// forgetLostOffers is called at rest.
func forgetLostOffers() {
	const maxQueues = 1000 // a program can drop a channel that still has a value
	if len(queues) > maxQueues {
		clear(queues)
	}
	for _, q := range queues {
		q.forgetLostOffers()
	}
}

// forgetLostOffers drops the offers whose receive was not seen. If no receive is under way, a finished send is in the buffer.
func (q *queue) forgetLostOffers() {
	for len(q.offers) > q.channel.Len() && q.offers[q.channel.Len()].isDone {
		q.offers = q.offers[1:]
	}
	if q.isUnsure = false; len(q.offers) == 0 {
		delete(queues, q.channel.UnsafePointer())
	}
}
