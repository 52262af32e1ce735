package interp

import (
	"reflect"
	"unsafe"

	"raftviz/cluster/userloop/internal/vclock"
)

// This file follows "happens before" of Go's memory model. Without Host.Shuffle, all clocks are empty.

// syncObject is a channel, a lock, a wait group or an atomic value.
type syncObject struct {
	// released has all operations on it so far.
	released vclock.Clock
	// sends belong to the last values in the buffer of a channel, and receives to its last free places.
	sends, receives []vclock.Clock
	// used is the time of its last use.
	used int
}

// Now returns the place of the current goroutine in the order "happens before".
func (m *Machine) Now() vclock.Moment { return m.current.now }

// Release returns a clock with all that the current goroutine has done.
func (m *Machine) Release() vclock.Clock { return m.release(m.current) }

// Acquire says that a clock happens before all that the current goroutine does from now on.
func (m *Machine) Acquire(c vclock.Clock) { m.acquire(m.current, c) }

func (m *Machine) release(g *goroutine) vclock.Clock {
	if m.races == nil {
		return nil
	}
	done := g.now.Past.Join(vclock.Clock{m.races.nextEpoch(g.now.Goroutine)}, m.races.oldFrom)
	g.now.Epoch = m.races.nextEpoch(g.now.Goroutine)
	return done
}

func (m *Machine) acquire(g *goroutine, c vclock.Clock) {
	if m.races != nil {
		g.now = vclock.Moment{Epoch: m.races.nextEpoch(g.now.Goroutine), Past: g.now.Past.Join(c, m.races.oldFrom)}
	}
}

func (r *races) object(address unsafe.Pointer) *syncObject {
	if r.objects[address] == nil {
		r.objects[address] = &syncObject{}
	}
	o := r.objects[address]
	o.used = r.time + 1 // the time of a release that follows
	return o
}

// releaseTo adds the work of the current goroutine to a channel, or to the object behind a pointer. It returns this work.
func (m *Machine) releaseTo(object reflect.Value) vclock.Clock {
	if m.races == nil {
		return nil
	}
	o, done := m.races.object(object.UnsafePointer()), m.Release()
	o.released = o.released.Join(done, m.races.oldFrom)
	return done
}

// acquireFrom orders the current goroutine after all operations on an object so far.
func (m *Machine) acquireFrom(object reflect.Value) {
	if m.races != nil {
		m.Acquire(m.races.object(object.UnsafePointer()).released)
	}
}

// sentTo orders a send into a buffer after the receive that has freed its place.
func (m *Machine) sentTo(channel reflect.Value) {
	if m.races == nil {
		return
	}
	o := m.races.object(channel.UnsafePointer())
	if len(o.receives) > channel.Cap()-channel.Len() {
		m.Acquire(o.receives[0])
		o.receives = o.receives[1:]
	}
	o.sends = append(o.sends, m.releaseTo(channel))
}

// receivedFrom orders a receive from a buffer after its send, or after the close.
func (m *Machine) receivedFrom(channel reflect.Value, open bool) {
	if m.races == nil || !open {
		m.acquireFrom(channel)
		return
	}
	o := m.races.object(channel.UnsafePointer())
	if len(o.sends) > channel.Len() {
		m.Acquire(o.sends[0])
		o.sends = o.sends[1:]
	}
	o.receives = append(o.receives, m.releaseTo(channel))
	o.receives = o.receives[max(0, len(o.receives)-channel.Cap()):] // a timer sends without sentTo
}

// met orders the current goroutine and another one after each other, at a channel without a buffer.
func (m *Machine) met(other *goroutine) {
	own, theirs := m.Release(), m.release(other)
	m.Acquire(theirs)
	m.acquire(other, own)
}
