// Package harmstory tells how a mistake has led to a harm, so that a learner can repeat it. A story has three parts:
//
//	promise  n2 told n1 that it had saved x=1, although it had not, and then crashed.
//	faults   n1 confirmed the put to the client, and then crashed; n2 restarted without x=1.
//	harm     n3 leads now, and x=1 is gone.
//
// It only reads the steps of a run. That run must be short, because each of its faults is told.
package harmstory

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Run is a run that ends with a harm.
type Run struct {
	// Steps has all steps from 0 on. The last one has the harm.
	Steps []*view.Step
	// Breaches has the breaches of the Ready contract in these steps, the oldest first.
	Breaches []*view.Breach
	// Requests has further requests that the story tells, by their step. It can be nil.
	Requests map[int]string
}

// Sentence is a sentence of a story. All that it tells has happened between the steps From and Step.
type Sentence struct {
	*say.Text
	From, Step int
}

// Tell returns a story of at most three sentences. cause is the breach that has led to the harm, or nil.
func (r Run) Tell(cause *view.Breach, harm *say.Text) (story []Sentence) {
	deeds, promise := r.deeds(), r.promise(cause)
	before := slices.IndexFunc(deeds, func(d deed) bool { return d.step >= promise.step })
	if before < 0 {
		before = len(deeds)
	}
	// The first sentence goes on while the node of the promise acts.
	first := before
	for promise.text != nil && first < len(deeds) && deeds[first].node == promise.node {
		first++
	}
	if promise.text != nil {
		deeds, first = slices.Insert(deeds, before, promise), first+1
	}
	if first == len(deeds) {
		first = before
	}
	for _, part := range [][]deed{deeds[:first], deeds[first:]} {
		if len(part) > 0 {
			story = append(story, Sentence{sayDeeds(part), part[0].step, part[len(part)-1].step})
		}
	}
	return append(story, Sentence{harm, r.end().Step, r.end().Step})
}

func (r Run) end() *view.Step { return r.Steps[len(r.Steps)-1] }

// EachEvent calls do for all events, the oldest first.
func (r Run) EachEvent(do func(*view.Step, *view.Event)) {
	for _, s := range r.Steps {
		for i := range s.Events {
			do(s, &s.Events[i])
		}
	}
}

// sayDeeds returns one sentence, with a clause for the consecutive deeds of each node.
func sayDeeds(deeds []deed) *say.Text {
	var clauses []*say.Text
	for len(deeds) > 0 {
		id, count := deeds[0].node, 1
		for id != 0 && count < len(deeds) && deeds[count].node == id {
			count++
		}
		clause := sayInOrder(say.Each(deeds[:count], func(d deed) *say.Text { return d.text }))
		if id != 0 {
			clause = say.New("%v %s", id, clause)
		}
		clauses, deeds = append(clauses, clause), deeds[count:]
	}
	return say.New("%s.", say.Join(clauses, "; "))
}

// sayInOrder returns "a", "a, and then b" or "a, b, and then c".
func sayInOrder(parts []*say.Text) *say.Text {
	all, last := parts[0], len(parts)-1
	if last == 0 {
		return all
	}
	for _, part := range parts[1:last] {
		all = say.New("%s, %s", all, part)
	}
	return say.New("%s, and then %s", all, parts[last])
}
