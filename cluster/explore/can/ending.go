package can

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// ending says what makes the condition true: a stale get, or else the weightiest event of that step. It is nil if that step
// has a violation, which violations returns.
func (r *replay) ending() *say.Text {
	s := r.steps[r.toGoal-1]
	if len(s.Violations) > len(r.before(r.toGoal-1).Violations) || len(s.Events) == 0 {
		return nil
	}
	if stale := r.staleGet(s); stale != nil {
		return stale
	}
	events := slices.DeleteFunc(slices.Clone(s.Events), func(e view.Event) bool { return e.Kind == view.Raft })
	slices.Reverse(events) // of equal events, the last one is the result
	e := slices.MaxFunc(events, func(a, b view.Event) int { return cmp.Compare(a.Kind.Weight(), b.Kind.Weight()) })
	return say.New("The condition comes true in step %d: %s.", s.Step, &e)
}

// violations returns the first violation of the script, and the one that makes the condition true if that is another.
func (r *replay) violations() []*view.Violation {
	all := r.steps[len(r.steps)-1].Violations[len(r.from.Violations):]
	told := slices.Clone(all[:min(len(all), 1)])
	inGoal := r.steps[r.toGoal-1].Violations[len(r.before(r.toGoal-1).Violations):]
	if len(inGoal) == 0 {
		return told
	}
	named := slices.IndexFunc(inGoal, func(v *view.Violation) bool { return r.clues.mentions(v.Property.String()) })
	return slices.Compact(append(told, inGoal[max(named, 0)]))
}

// staleGet tells the stale answer to a get in a step, nil for none.
func (r *replay) staleGet(s *view.Step) *say.Text {
	i := slices.IndexFunc(s.Events, func(e view.Event) bool { return e.Kind == view.Got })
	if i < 0 || s.Timing.StaleGet != s.Step {
		return nil
	}
	get := s.Events[i].Request()
	var puts []view.AcknowledgedPut
	r.history.Last(s.Step, func(step int, e *view.Event) bool {
		if put := e.Request(); e.Kind == view.Acknowledged && put.Kind == view.PutRequest {
			puts = append(puts, view.AcknowledgedPut{Put: put, Index: e.Index, Step: step})
		}
		return false
	})
	missed := get.MissedPut(s.View.Node(get.Node).Applied, slices.Values(puts))
	if missed == nil {
		return nil
	}
	since := puts[slices.IndexFunc(puts, func(p view.AcknowledgedPut) bool { return p.Put == missed })].Step
	if !get.Found {
		return say.New("%v answers that %s is not set, although the put %s=%s was acknowledged in step %d.", get.Node, get.Key, get.Key, missed.Value, since)
	}
	return say.New("%v answers with the old value %s=%s, although the put %s=%s was acknowledged in step %d.",
		get.Node, get.Key, get.Value, get.Key, missed.Value, since)
}
