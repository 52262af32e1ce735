package examplestate

import (
	"slices"

	"raftviz/cluster/view"
)

// This file has the order of the calls in publishEntries. Up to etcd 3.4, it sends each put when it reaches its entry. Later
// versions apply all ConfChanges first, and then send the puts together.

func isAboutPut(e *view.Event) bool    { return e.Kind == view.Applied || e.Kind == view.Undecodable }
func isAboutChange(e *view.Event) bool { return e.Kind == view.ConfigChanged }

// beginsGroup reports whether the calls of an event repeat earlier ones, because puts and ConfChanges take turns. earlier has
// the calls of the step so far.
func (o occasion) beginsGroup(earlier []Call) bool {
	if !runsOld(o) || len(earlier) == 0 {
		return false
	}
	last := earlier[len(earlier)-1].event
	return isAboutPut(last) && isAboutChange(o.event) || isAboutChange(last) && isAboutPut(o.event)
}

// placeAmong returns the index at which a call of the event belongs among the earlier calls of the step.
func (o occasion) placeAmong(earlier []Call) int {
	if isAboutChange(o.event) && !runsOld(o) {
		if i := slices.IndexFunc(earlier, func(c Call) bool { return isAboutPut(c.event) }); i >= 0 {
			return i
		}
	}
	return len(earlier)
}

// group returns the events from this one on whose puts share its calls.
func (o occasion) group() []view.Event {
	events := o.step.Events
	for &events[0] != o.event {
		events = events[1:]
	}
	if runsOld(o) {
		for i := range events {
			if isAboutChange(&events[i]) {
				return events[:i]
			}
		}
	}
	return events
}
