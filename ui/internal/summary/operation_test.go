package summary

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// described returns an operation as one line, without its steps.
func described(o *Operation) string {
	words := fmt.Sprintf("%s, %v, %v", o.Asks(), o.Node, o.FateAt(math.MaxInt))
	if o.Index > 0 {
		words += fmt.Sprintf(" at %d/%d", o.Term, o.Index)
	}
	for _, more := range []string{o.Reason(math.MaxInt).String(), o.Stale.String()} {
		if more != "" {
			words += ", " + more
		}
	}
	if o.Fate == Acknowledged && o.Index == 0 {
		words += ", " + o.Answer().String()
	}
	return words
}

func TestOperationsHaveTheirFates(t *testing.T) {
	for name, tt := range map[string]struct {
		lines []string
		want  []string
	}{
		"a put, acknowledged": {
			[]string{"cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle"},
			[]string{"put x=1, n1, acknowledged at 2/5"},
		},
		"a put, lost with its node": {
			[]string{"cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "crash 1"},
			[]string{"put x=1, n1, lost, n1 went down; the client cannot know if it commits"},
		},
		"a put whose client gets no answer, although it is committed": {
			[]string{"cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "until node(1).commit == 5", "crash 1"},
			[]string{"put x=1, n1, lost at 2/5, the put is committed"},
		},
		"a sole voter commits a put, and crashes before it has saved it": {
			[]string{"cluster nodes=1", "settle", "campaign 1", "settle", "put x 1", "crash 1", "restart 1", "settle", "campaign 1", "settle"},
			[]string{"put x=1, n1, overwritten at 3/3, n1 went down; the client cannot know if it commits"},
		},
		"a put is not overwritten while a duplicate is on its way": {
			[]string{
				"cluster seed=1", "settle", "campaign 1", "settle", "put x 1 via 3", "ready 3", "duplicate 3->1", "isolate 1", "first 1 deliver 3->1",
				"delay 3->1 5", "settle", "campaign 2", "settle", "heal", "run 8",
			},
			[]string{"put x=1, n3, acknowledged at 3/6"},
		},
		"refused: no leader": {
			[]string{"cluster seed=1", "put x 1 via 2", "read x via 3"},
			[]string{
				"put x=1, n2, refused, n2 knows no leader at term 1",
				"read x, n3, refused, n3 knows no leader at term 1",
			},
		},
		"a read, answered": {
			[]string{"cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle", "read x via 2", "settle", "read y", "settle"},
			[]string{"put x=1, n1, acknowledged at 2/5", "read x, n2, acknowledged, x=1", "read y, n1, acknowledged, no y"},
		},
		"pending": {
			[]string{"cluster seed=1", "settle", "campaign 1", "settle", "isolate 1", "put x 1", "settle"},
			[]string{"put x=1, n1, pending"},
		},
		"a put that a new leader overwrites": {
			append(slices.Clone(overwriting), "heal", "tick 2", "settle"),
			[]string{"put x=1, n1, overwritten at 3/5"},
		},
		"overwritten after its client has lost its node": {
			append([]string{"cluster seed=1", "settle", "campaign 1", "settle", "isolate 1", "put x 1", "settle", "crash 1"}, "campaign 2", "settle"),
			[]string{"put x=1, n1, overwritten at 3/5, n1 went down; the client cannot know if it commits"},
		},
		"a forwarded put that a new leader overwrites": {
			[]string{
				"cluster seed=1", "settle", "campaign 1", "settle", "put x 1 via 2", "until len(messages) > 0", "deliver 2->1", "isolate 1",
				"campaign 2", "settle",
			},
			[]string{"put x=1, n2, overwritten at 3/5"},
		},
		"a forwarded put that is lost": {
			[]string{"cluster seed=1", "settle", "campaign 1", "settle", "isolate 1", "put x 1 via 2", "settle"},
			[]string{"put x=1, n2, lost, #13 n2->n1 MsgProp: n2 and n1 are partitioned"},
		},
		"gets, one of them stale": {
			[]string{"cluster seed=1", "settle", "campaign 1", "settle", "isolate 3", "put x 1", "settle", "get x", "get x via 3"},
			[]string{"put x=1, n1, acknowledged at 2/5", "get x, n1, acknowledged, x=1", "get x, n3, acknowledged, n1 had x=1, no x"},
		},
		"refused changes are no operations": {
			[]string{"cluster seed=1", "put x 1 via 2", "add 4"},
			[]string{"put x=1, n2, refused, n2 knows no leader at term 1"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			lab := run(t, tt.lines...).Lab()
			var past Summary
			past.Grow(lab, lab.Len())
			var got []string
			for i := range past.Operations {
				got = append(got, described(&past.Operations[i]))
			}
			if !slices.Equal(got, tt.want) {
				t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(tt.want, "\n"))
			}
		})
	}
}

// overwriting has commands after which n1 still has a put in its log that can no longer commit.
var overwriting = []string{"cluster seed=1", "settle", "campaign 1", "settle", "isolate 1", "put x 1", "settle", "campaign 2", "settle"}

// TestAPutIsPendingUntilAnotherEntryIsCommittedInItsPlace reads the steps before and after the commit.
func TestAPutIsPendingUntilAnotherEntryIsCommittedInItsPlace(t *testing.T) {
	lab := run(t, overwriting...).Lab()
	var past Summary
	past.Grow(lab, lab.Len())
	o := &past.Operations[0]
	for step, want := range map[int]Fate{o.Asked: Pending, o.End - 1: Pending, o.End: Overwritten, lab.Len() - 1: Overwritten} {
		if got := o.FateAt(step); got != want {
			t.Errorf("at step %d the put is %v, want %v", step, got, want)
		}
	}
	if committed := lab.Step(o.End).View.CommittedTerm(5); committed != 3 || lab.Step(o.End-1).View.CommittedTerm(5) != 0 {
		t.Errorf("the put is overwritten at step %d, when the committed entry 5 is from term %d", o.End, committed)
	}
}

// A leader that breaks the rule apply-before-commit acknowledges such a put.
func TestAnAcknowledgedPutCanBeOverwritten(t *testing.T) {
	o := Operation{Fate: Acknowledged, End: 2, Overwritten: 3, Term: 3, Index: 5}
	if got := fmt.Sprint(o.Outcome(2), "; ", o.Outcome(3)); got != "acknowledged; acknowledged, but 3/5 is committed instead" {
		t.Errorf("the outcome is %s", got)
	}
}

func TestAnOperationTakesTime(t *testing.T) {
	lab := run(t, "cluster seed=1", "settle", "campaign 1", "settle", "partition 1 | 2,3", "put x 1", "tick 1 2", "tick 2 5", "heal", "tick 1", "settle").Lab()
	var past Summary
	past.Grow(lab, lab.Len())
	o := &past.Operations[0]
	if o.Fate != Acknowledged || o.End <= o.Asked {
		t.Errorf("the put of step %d is %v at step %d, want acknowledged in a later step", o.Asked, o.Fate, o.End)
	}
	for step, want := range map[int]Fate{o.Asked: Pending, o.End - 1: Pending, o.End: Acknowledged, o.End + 9: Acknowledged} {
		if got := o.FateAt(step); got != want {
			t.Errorf("at step %d the put is %v, want %v", step, got, want)
		}
	}
	if n := len(past.OperationsUpTo(o.Asked - 1)); n != 0 {
		t.Errorf("before the first operation there are %d, want 0", n)
	}
	if n := len(past.OperationsUpTo(o.Asked)); n != 1 {
		t.Errorf("at the step of the first operation there are %d, want 1", n)
	}
}

func TestOperationsGrowInPieces(t *testing.T) {
	lab := run(t, "cluster seed=1", "settle", "put a 0", "campaign 1", "settle", "put x 1", "settle", "read x via 2", "settle",
		"get x via 3", "tick all 3", "put y 1 via 3", "crash 3", "put z 1", "tick all 2").Lab()
	var whole, pieces Summary
	whole.Grow(lab, lab.Len())
	for steps := 0; steps <= lab.Len(); steps += 3 {
		pieces.Grow(lab, steps)
	}
	pieces.Grow(lab, lab.Len())
	if len(whole.Operations) != 6 || !reflect.DeepEqual(whole.Operations, pieces.Operations) {
		t.Errorf("read at once, the operations are\n%+v\nin pieces\n%+v\nwant 6 equal ones", whole.Operations, pieces.Operations)
	}
}
