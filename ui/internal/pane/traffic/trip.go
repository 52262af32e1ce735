// Package traffic says what travels in a step: the messages and how far they have come, the client, and the faults of the
// network. The row and the ring both draw these facts.
package traffic

import (
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// Trip is a message, and what has become of it. The zero Trip has no message.
type Trip struct {
	view.InFlight
	Fate Fate
	// Ended is the step in which the message has got its fate, 0 while it is in flight.
	Ended int
}

// Fate is the state of a message.
type Fate uint8

// The fates.
const (
	Flying Fate = iota + 1
	Delivered
	Dropped
	Lost
)

// fates has the events that end a message.
var fates = map[view.EventKind]Fate{view.Delivered: Delivered, view.Dropped: Dropped, view.Lost: Lost}

var fateWords = [...]say.Word{Dropped: "dropped", Lost: "lost"}

// Word returns the word for a message that does not arrive, and "" for any other.
func (f Fate) Word() say.Word { return fateWords[f] }

// Exists reports whether the trip has a message.
func (t Trip) Exists() bool { return t.Message != nil }

// IsPast reports whether the message has ended before the shown step.
func (t Trip) IsPast(f *frame.Frame) bool { return t.Fate != Flying && t.Ended < f.At }

// FoundReceiverDown reports whether the message was lost on an open link, because its receiver was down.
func (t Trip) FoundReceiverDown(f *frame.Frame) bool {
	then := &f.Step(t.Ended).View
	to := then.Node(t.To)
	return t.Fate == Lost && to != nil && to.Down() && IsOpen(then.Links, t.From, t.To)
}

// Item returns the item of a message in flight.
func (t Trip) Item(f *frame.Frame) frame.Item {
	return frame.Item{Kind: frame.Message, Number: uint64(t.ID), Step: f.At}
}

// EndedIn appends the messages that a step has ended.
func EndedIn(trips []Trip, s *view.Step) []Trip {
	for i := range s.Events {
		if m := s.Events[i].Message(); m != nil && fates[s.Events[i].Kind] != 0 {
			trips = append(trips, Trip{view.InFlight{Message: m}, fates[s.Events[i].Kind], s.Step})
		}
	}
	return trips
}

// Cause returns the last message that has added to the shown Ready. It is the zero Trip if there is none, if the source
// does not know it, if it is stale, or if the screen shows a whole tick.
func Cause(f *frame.Frame) Trip {
	n := f.ReadyOwner()
	if n == nil || !n.Up || f.Tick != nil || !f.LessonDetail.HasReady() {
		return Trip{}
	}
	rd := f.ShownReady()
	switch showsWaiting := n.ReadyWaiting && !f.InProgress(); {
	case showsWaiting:
		rd = nil
	case rd == nil || rd.IsStart():
		return Trip{}
	}
	m, step := f.Causes.At(max(f.ReadyAt(), f.Oldest)).LastMessage(n.ID, rd, frame.LookBack)
	if m == nil {
		return Trip{}
	}
	if isCutSince := IsOpen(f.Step(step).Links, m.From, m.To) && !IsOpen(f.View().Links, m.From, m.To); isCutSince {
		return Trip{} // it would seem to cross the cut
	}
	if t := (Trip{view.InFlight{Message: m}, Delivered, step}); !t.IsStale(f) {
		return t
	}
	return Trip{}
}

// IsReadyCurrent reports whether the shown Ready waits, is in progress, or has ended in the shown step. It must have an owner.
func IsReadyCurrent(f *frame.Frame) bool {
	hasJustEnded := len(f.Ready) > 0 && f.Ready[len(f.Ready)-1].Step == f.At
	return f.InProgress() || f.ReadyOwner().ReadyWaiting || hasJustEnded
}

// IsStale reports whether an ended message of the shown Ready would suggest traffic that has stopped. That Ready is then
// old, and the message's tick is over or its sender is down.
func (t Trip) IsStale(f *frame.Frame) bool {
	sender := f.View().Node(t.From)
	hasStopped := f.Step(t.Ended).Tick < f.View().Tick || sender != nil && sender.Down()
	return hasStopped && !IsReadyCurrent(f)
}

// Progress returns the part of its way that a message has behind it at a tick: done of all. This is half of the way, unless
// the message takes some ticks.
func Progress(m view.InFlight, tick int) (done, all int) {
	passed, ticks := 0, 0
	if m.Due != view.OnWire && m.Due > m.Sent {
		ticks = int(m.Due - m.Sent)
		passed = min(max(tick-int(m.Sent), 0), ticks)
	}
	return passed + 1, ticks + 2
}

// Start returns the Progress of a message before the shown step. done is 0 if it was not in flight then.
func (t Trip) Start(f *frame.Frame) (done, all int) {
	if before := f.Before(); before != nil {
		for _, m := range before.Messages {
			if m.ID == t.ID {
				return Progress(m, before.Tick)
			}
		}
	}
	return 0, 1
}
