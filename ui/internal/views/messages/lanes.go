package messages

import (
	"cmp"
	"slices"
	"sort"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/traffic"
)

// This file gives each arrow its row. As in a sequence diagram, a message stands below those that were sent before it.

// laneMemory is the least number of steps for which lanesAt looks back.
const laneMemory = 128

// maxPerLane is the most messages in flight that compete for each lane. It limits the time for a frame.
const maxPerLane = 3

// lane has the message of a row, or the zero Trip.
type lane struct {
	traffic.Trip
	// sentAt is the step that has sent the message.
	sentAt int
	// isCause is set if the message has caused the shown Ready.
	isCause bool
}

// isSpare reports whether the lane has nothing that the shown step is about.
func (l lane) isSpare(f *frame.Frame) bool { return !l.Exists() || l.IsPast(f) && !l.isCause }

// compareSending orders messages by the time of their sending.
func compareSending(a, b lane) int { return cmp.Or(a.sentAt-b.sentAt, a.ID-b.ID) }

type laneSet []lane

// countSpare returns the number of lanes that freeBottom can empty.
func (l laneSet) countSpare(f *frame.Frame) (count int) {
	for _, a := range l {
		if a.isSpare(f) {
			count++
		}
	}
	return count
}

// freeBottom empties some lanes at the bottom. The other arrows move up over the oldest spare ones.
func (l laneSet) freeBottom(f *frame.Frame, count int) {
	for l[len(l)-count].Exists() {
		oldest := slices.IndexFunc(l, func(a lane) bool { return a.isSpare(f) })
		copy(l[oldest:], l[oldest+1:])
		l[len(l)-1] = lane{}
	}
}

// isAtRest reports whether no message is in flight after a step, and no node has a Ready.
func isAtRest(s *view.Step) bool {
	works := func(n *view.Node) bool { return n.ReadyWaiting || n.Ready != nil }
	return len(s.Messages) == 0 && !slices.ContainsFunc(s.Nodes, works)
}

// startOfExchange returns the step with which the last exchange of messages has begun: the cluster was at rest then.
func startOfExchange(f *frame.Frame) int {
	// The limit is rounded, so that it does not move with every step in a cluster that never rests.
	first, limit := f.At, max((f.At/laneMemory-1)*laneMemory, f.Oldest)
	var ended []traffic.Trip
	for ; first > limit && len(f.Step(first).Messages)+len(ended) == 0; first-- {
		ended = traffic.EndedIn(ended, f.Step(first))
	}
	for first > limit && !isAtRest(f.Step(first)) {
		first--
	}
	return first
}

// readExchange returns some messages in flight, the last ones that the exchange has ended, and the cause of the shown Ready.
func readExchange(f *frame.Frame, flying []view.InFlight, maxEnded int) (all laneSet) {
	ended := endedSince(f, startOfExchange(f))
	ended = ended[max(len(ended)-maxEnded, 0):]
	for _, m := range flying {
		all = append(all, lane{Trip: traffic.Trip{InFlight: m, Fate: traffic.Flying}})
	}
	if cause := traffic.Cause(f); cause.Exists() {
		all = append(all, lane{Trip: cause, isCause: true})
		ended = slices.DeleteFunc(ended, func(t traffic.Trip) bool { return t.ID == cause.ID })
	}
	for _, t := range ended {
		all = append(all, lane{Trip: t})
	}
	for i := range all {
		all[i].sentAt = findSending(f, all[i].Trip)
	}
	return all
}

// endedSince returns the messages that have ended from a step on, and can still be drawn.
func endedSince(f *frame.Frame, first int) (ended []traffic.Trip) {
	if f.Tick != nil { // what has ended before a tick is no news of it
		first = max(first, f.Tick.Before.Step+1)
	}
	for i := first; i <= f.At; i++ {
		if i > first && f.Step(i).Links != f.Step(i-1).Links { // an old arrow must not pass a new wall
			ended = ended[:0]
		}
		ended = traffic.EndedIn(ended, f.Step(i))
	}
	return ended
}

// findSending returns the step from which a message was in flight, or the step of its end if it never was.
func findSending(f *frame.Frame, t traffic.Trip) int {
	last := cmp.Or(t.Ended, f.At)
	return f.Oldest + sort.Search(last-f.Oldest, func(i int) bool {
		_, flies := slices.BinarySearchFunc(f.Step(f.Oldest+i).Messages, t.ID, func(m view.InFlight, id int) int { return m.ID - id })
		return flies
	})
}

// These are the claims of messages to a lane, the strongest first.
const (
	causedByReader = iota // the newest message in flight, in a task
	travelling            // in flight, or until the shown step
	lostAtOnce            // in the shown step
	causeOfReady
	past
)

func (l lane) claim(f *frame.Frame) int {
	flights, isInTask := f.View().Messages, f.Lesson != nil && f.Lesson.Task.Allows != nil
	switch {
	case l.isSpare(f):
		return past
	case l.IsPast(f):
		return causeOfReady
	case l.Fate != traffic.Flying && l.sentAt == f.At:
		return lostAtOnce
	case isInTask && l.Fate == traffic.Flying && l.ID == flights[len(flights)-1].ID:
		return causedByReader
	}
	return travelling
}

// lanesAt returns the arrow in each of so many lanes. An arrow stays after its end until a new message needs a lane, and
// those below it then move up. hidden is the number of messages in flight without a lane.
func lanesAt(f *frame.Frame, count int) (lanes laneSet, hidden int) {
	flying := f.View().Messages
	hidden = max(len(flying)-maxPerLane*count, 0)
	all := readExchange(f, flying[:len(flying)-hidden], count+view.MaxNodes) // one step can lose a message to each node
	slices.SortFunc(all, func(a, b lane) int {
		if a.isSpare(f) && b.isSpare(f) {
			return cmp.Or(b.Ended-a.Ended, compareSending(b, a))
		}
		return cmp.Or(a.claim(f)-b.claim(f), compareSending(a, b))
	})
	lanes = make(laneSet, count)
	shown := copy(lanes, all)
	slices.SortFunc(lanes[:shown], compareSending)
	for _, a := range all[shown:] {
		if a.Fate == traffic.Flying {
			hidden++
		}
	}
	return lanes, hidden
}
