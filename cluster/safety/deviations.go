package safety

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// deviations are the newest decisions in which a node has broken a safety rule of the algorithm, oldest first.
type deviations []deviation

// maxDeviations limits the memory of a long run.
const maxDeviations = 1000

type deviation struct {
	event view.Event
	step  int
}

func (d deviation) text() *say.Text {
	return say.New("%v in step %d: %s", d.event.Subject, d.step, d.event.Reason)
}

// concerns reports whether the decision was about the election or the entry of a violation.
func (d deviation) concerns(v *view.Violation) bool {
	e := &d.event
	if e.Term != 0 {
		return e.Term == v.Term
	}
	return e.Index <= v.Index && v.Index < e.Index+uint64(e.Count)
}

func (all *deviations) note(s *view.Step) {
	for _, e := range s.Events {
		if e.Kind == view.Deviated && e.Subject != rule.FixedTimeout {
			*all = append(*all, deviation{e, s.View.Step})
		}
	}
	*all = (*all)[max(len(*all)-maxDeviations, 0):]
}

// causeOf names the newest deviation that concerns a violation, or else a suspect.
func (all deviations) causeOf(v *view.Violation) *say.Text {
	for _, d := range slices.Backward(all) {
		if d.concerns(v) {
			return d.text()
		}
	}
	return all.suspect(v.Steps[1])
}

// suspect names the newest deviation up to a step, nil for none.
func (all deviations) suspect(step int) *say.Text {
	for _, d := range slices.Backward(all) {
		if d.step <= step {
			return say.New("possibly %s", d.text())
		}
	}
	return nil
}
