package trace

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file measures a request in ticks, because steps are no measure of time.

// duration returns the value for Story.Duration.
func (t *tracer) duration() *say.Text {
	asked := t.h.Step(t.story.Request.Step)
	ticksUntil := func(step int) int { return t.h.Step(step).Tick - asked.Tick }
	switch committed := t.firstCommit(); {
	case !t.story.HasTicks || t.node(asked.Step, t.story.Request.Node).Remote: // its step can be recorded after its effects
		return nil
	case t.acknowledged > 0 && ticksUntil(t.acknowledged) == 0:
		return say.New("the client got its answer in the same tick")
	case t.acknowledged > 0:
		return t.withStalls(t.acknowledged, say.New("the client got its answer after %d ticks", ticksUntil(t.acknowledged)))
	case t.waits() && ticksUntil(t.last) > 0:
		return t.withStalls(t.last, say.New("the client has waited for %d ticks", ticksUntil(t.last)))
	case committed > 0 && ticksUntil(committed) == 0:
		return say.New("the put was committed in the same tick")
	case committed > 0:
		return t.withStalls(committed, say.New("the put was committed after %d ticks", ticksUntil(committed)))
	}
	return nil
}

// firstCommit returns the first step in which a node has committed the put, 0 unless the put is committed.
func (t *tracer) firstCommit() (first int) {
	if t.story.Fate != Committed {
		return 0
	}
	for _, e := range t.story.Entries {
		for _, c := range e.Copies {
			if c.Committed > 0 && (first == 0 || c.Committed < first) {
				first = c.Committed
			}
		}
	}
	return first
}

// withStalls adds to a text how long the client's node and the leader were stalled between the request and a later step.
func (t *tracer) withStalls(last int, text *say.Text) *say.Text {
	r, stalled := t.story.Request, map[view.NodeID]int{}
	t.h.Walk(r.Step, func(step int, events []view.Event) bool {
		for i := range events {
			if e := &events[i]; e.IsTickOf(view.StallTimer) {
				stalled[e.Node]++
			}
		}
		return step < last
	})
	for _, id := range slices.Compact([]view.NodeID{r.Node, t.h.Step(r.Step).Leader()}) {
		if stalled[id] > 0 {
			text = say.New("%s; %v was stalled for %d ticks of this time", text, id, stalled[id])
		}
	}
	return text
}
