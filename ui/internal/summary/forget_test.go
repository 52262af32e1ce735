package summary

import (
	"reflect"
	"slices"
	"testing"

	"raftviz/cluster/explain/moment"
	"raftviz/cluster/session"
)

// TestSummaryForgetsDroppedSteps compares summaries of a cluster that keeps 120 steps with the summary
// of a cluster that keeps all. They must be equal for the steps that both clusters have. One of the
// summaries grows after each command, and another one reads all steps late.
func TestSummaryForgetsDroppedSteps(t *testing.T) {
	all, few := run(t), session.New("")
	defer few.Close()
	few.Keep(120)
	var whole, grown Summary
	dropped := false
	for _, m := range moments {
		do(t, all, m.line)
		do(t, few, m.line)
		whole.Grow(all.Lab(), all.Lab().Len())
		grown.Grow(few.Lab(), few.Lab().Len())
		var late Summary
		late.Grow(few.Lab(), few.Lab().Len())
		oldest := few.Lab().Oldest()
		for name, c := range map[string]*Summary{"grown": &grown, "late": &late} {
			requireSameFrom(t, m.line+", "+name, oldest, few.Lab().Len(), c, &whole)
		}
		dropped = dropped || oldest > 0
	}
	if !dropped {
		t.Error("the cluster has dropped no steps")
	}
	oldest := few.Lab().Oldest()
	if first := grown.Operations[0]; first.Asked < oldest && first.Fate != Pending {
		t.Errorf("the summary still has an operation of step %d that is %v; the oldest step is %d", first.Asked, first.Fate, oldest)
	}
	if elections := grown.marks.steps[moment.Elected]; len(elections) > 0 {
		t.Errorf("the summary still has elections in the steps %v; the oldest step is %d", elections, oldest)
	}
}

// requireSameFrom compares two summaries from step oldest on.
func requireSameFrom(t *testing.T, name string, oldest, end int, c, whole *Summary) {
	t.Helper()
	for k := range moment.Kinds {
		if got, want := c.Count(k, oldest+1, end), whole.Count(k, oldest+1, end); got != want {
			t.Errorf("%s: from step %d on there are %d moments of kind %v, want %d", name, oldest+1, got, k, want)
		}
	}
	for step := oldest; step < end; step++ {
		if got, want := c.TermAt(step), whole.TermAt(step); got != want {
			t.Fatalf("%s: at step %d the term is %d, want %d", name, step, got, want)
		}
	}
	from := func(c *Summary) (list []Operation) {
		for _, o := range c.Operations {
			if o.Asked > oldest {
				o.Request = nil // each cluster has its own pointer
				list = append(list, o)
			}
		}
		return list
	}
	if got, want := from(c), from(whole); !slices.EqualFunc(got, want, func(a, b Operation) bool { return reflect.DeepEqual(a, b) }) {
		t.Errorf("%s: the operations are %+v, want %+v", name, got, want)
	}
}
