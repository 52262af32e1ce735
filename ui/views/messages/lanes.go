package messages

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/traffic"
)

// This file gives each arrow its row.

// laneMemory is the least number of steps for which lanesAt looks back.
const laneMemory = 128

// maxPerLane is the most messages in flight for each lane. With more, the arrows would show too small a part of them.
const maxPerLane = 3

// lane has the last message that a row has got, and the zero Trip if it has got none.
type lane struct {
	traffic.Trip
	// isCause is set if the message has caused the shown Ready.
	isCause bool
}

// isSpare reports whether the lane has nothing that the shown step is about.
func (l lane) isSpare(f *frame.Frame) bool { return !l.Exists() || l.IsPast(f) && !l.isCause }

type laneSet []lane

func (l laneSet) find(id int) int {
	return slices.IndexFunc(l, func(a lane) bool { return a.Exists() && a.ID == id })
}

// put gives a message its own lane, or else the one that has been free for the longest time before a step. It returns -1 if
// none is free.
func (l laneSet) put(t traffic.Trip, step int) int {
	k := l.find(t.ID)
	if k < 0 {
		k = l.oldestBefore(step)
	}
	if k >= 0 {
		l[k] = lane{Trip: t}
	}
	return k
}

func (l laneSet) oldestBefore(step int) int {
	oldest := -1
	for k, a := range l {
		isFree := a.Fate != traffic.Flying && a.Ended < step
		if isFree && (oldest < 0 || a.Ended < l[oldest].Ended) {
			oldest = k
		}
	}
	return oldest
}

// advance changes the lanes to those of the next step, and returns the number of its messages in flight that get no lane.
// ended are the messages that the step has ended.
func (l laneSet) advance(s *view.Step, ended []traffic.Trip) (hidden int) {
	for k, a := range l {
		flies := func(m view.InFlight) bool { return m.ID == a.ID }
		if a.Fate == traffic.Flying && !slices.ContainsFunc(s.Messages, flies) {
			l[k] = lane{} // a recording does not always say how it has ended
			if i := slices.IndexFunc(ended, func(t traffic.Trip) bool { return t.ID == a.ID }); i >= 0 {
				l[k].Trip = ended[i]
			}
		}
	}
	for _, m := range s.Messages {
		if l.put(traffic.Trip{InFlight: m, Fate: traffic.Flying}, s.Step) < 0 {
			hidden++
		}
	}
	for _, t := range ended {
		l.put(t, s.Step)
	}
	return hidden
}

// forgetEnded frees the lanes of the messages that have ended.
func (l laneSet) forgetEnded() {
	for k := range l {
		if l[k].Fate != traffic.Flying {
			l[k] = lane{}
		}
	}
}

// showNewest gives the last lane to the newest message if it has none, because the reader's move has caused it.
func (l laneSet) showNewest(flights []view.InFlight) {
	if newest := flights[len(flights)-1]; l.find(newest.ID) < 0 {
		l[len(l)-1] = lane{Trip: traffic.Trip{InFlight: newest, Fate: traffic.Flying}}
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

// lanesAt returns the arrow in each of so many lanes. A message keeps its lane, also after its end, until a new message needs
// it. hidden is the number of messages that still wait for a lane. ok is false if too many are in flight.
func lanesAt(f *frame.Frame, count int) (lanes laneSet, hidden int, ok bool) {
	if len(f.View().Messages) > maxPerLane*count {
		return nil, 0, false
	}
	lanes = make(laneSet, count)
	var ended []traffic.Trip
	first := startOfExchange(f)
	for i := first; i <= f.At; i++ {
		s := f.Step(i)
		if i > first && s.Links != f.Step(i-1).Links { // an old arrow must not pass a new wall
			lanes.forgetEnded()
		}
		ended = traffic.EndedIn(ended[:0], s)
		hidden = lanes.advance(s, ended)
		if f.Tick != nil && i <= f.Tick.Before.Step { // what has ended before a tick is no news of it
			lanes.forgetEnded()
		}
	}
	if isInTask := f.Lesson != nil && f.Lesson.Task.Allows != nil; isInTask && hidden > 0 {
		lanes.showNewest(f.View().Messages)
	}
	if cause := traffic.Cause(f); cause.Exists() {
		if k := lanes.put(cause, f.At); k >= 0 {
			lanes[k].isCause = true
		}
	}
	return lanes, hidden, true
}
