package safety

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"pgregory.net/rapid"

	"raftviz/cluster/view"
	"raftviz/kv"
)

// testOperation is a put or a read of the key x.
type testOperation struct {
	read bool
	// value is the value of a put, or the answer of a read, "" if the key is not set.
	value string
	// asked is the step of the request, and answered the step of the answer, 0 for none.
	asked, answered int
}

func put(value string, asked, answered int) testOperation {
	return testOperation{false, value, asked, answered}
}

func read(value string, asked, answered int) testOperation {
	return testOperation{true, value, asked, answered}
}

// stepWith returns a step with events and without nodes.
func stepWith(step int, events ...view.Event) *view.Step {
	return &view.Step{View: view.View{Step: step}, Events: events}
}

// violations passes the requests and answers of the operations to a Checker, and returns the violations that it
// finds. The first operation has request number 1 and node n1, the second has 2 and n2, and so on.
func violations(start *view.Step, operations []testOperation) []string {
	c := New()
	c.Check(start)
	last := 0
	for _, o := range operations {
		last = max(last, o.asked, o.answered)
	}
	for step := 1; step <= last; step++ {
		s := stepWith(step)
		var answers []*view.Request
		for i, o := range operations {
			r := view.Request{ID: uint64(i + 1), Node: view.NodeID(i%view.MaxNodes + 1), Key: "x", Value: o.value, Step: o.asked}
			if o.read {
				r.Kind, r.Value = view.ReadRequest, ""
			}
			if o.asked == step {
				s.Events = append(s.Events, view.Event{Kind: view.Proposed}.About(&r))
			}
			if o.answered == step {
				answered := r
				if o.read {
					answered.Value, answered.Found = o.value, o.value != ""
				}
				answers = append(answers, &answered)
			}
		}
		c.Check(s)
		for _, r := range answers {
			c.clients.answered(step, 0, r) // 0, because no node has applied an entry
		}
	}
	var found []string
	for _, v := range c.Linearizable(last) {
		found = append(found, v.String())
	}
	return found
}

func TestLinearizability(t *testing.T) {
	stale := "linearizability is violated: read x (request %d) was answered %s by n%d, but no order of the puts and reads of x explains this answer%s (steps %d and %d)"
	for name, c := range map[string]struct {
		operations []testOperation
		want       string
	}{
		"no operations":                     {},
		"a put, then its value":             {[]testOperation{put("1", 1, 2), read("1", 3, 4)}, ""},
		"a read before all puts":            {[]testOperation{read("", 1, 2)}, ""},
		"the old value during a put":        {[]testOperation{put("1", 1, 2), put("2", 3, 9), read("1", 4, 5)}, ""},
		"a put without answer that is seen": {[]testOperation{put("1", 1, 2), put("2", 3, 0), read("1", 4, 5), read("2", 6, 7)}, ""},
		"a put without answer, never seen":  {[]testOperation{put("1", 1, 2), put("2", 3, 0), read("1", 4, 5)}, ""},
		"a read without answer":             {[]testOperation{put("1", 1, 2), read("", 3, 0)}, ""},
		"a read in the step of the answer":  {[]testOperation{put("1", 1, 5), read("", 5, 6)}, ""},
		"the old value after a put": {
			[]testOperation{put("1", 1, 2), put("2", 3, 4), read("1", 5, 6)},
			fmt.Sprintf(stale, 3, "x=1", 3, ": put x=2 (request 2) had been acknowledged", 4, 6),
		},
		"no value after a put": {
			[]testOperation{put("1", 1, 2), read("", 3, 4)},
			fmt.Sprintf(stale, 2, "no x", 2, ": put x=1 (request 1) had been acknowledged", 2, 4),
		},
		"the new value, then the old value, during a put without answer": {
			[]testOperation{put("1", 1, 2), put("2", 3, 0), read("2", 4, 5), read("1", 6, 7)},
			fmt.Sprintf(stale, 4, "x=1", 4, ": read x (request 3) had been answered x=2", 5, 7),
		},
		"a value that nobody put": {
			[]testOperation{read("1", 1, 2)},
			fmt.Sprintf(stale, 1, "x=1", 1, "", 1, 2),
		},
		"two wrong reads, and only the one with the first answer is reported": {
			[]testOperation{put("1", 1, 2), put("2", 3, 4), read("1", 5, 9), read("1", 6, 7)},
			fmt.Sprintf(stale, 4, "x=1", 4, ": put x=2 (request 2) had been acknowledged", 4, 7),
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := strings.Join(violations(&view.Step{}, c.operations), "\n"); got != c.want {
				t.Errorf("found\n\t%s\nwant\n\t%s", got, c.want)
			}
		})
	}
}

// A cluster can start with the files of an earlier run. Reads return the values of its stores. Puts in its logs that
// were not applied can take effect at any time.
func TestLinearizabilityAfterAnEarlierRun(t *testing.T) {
	n := holding(follower(1, 2, logBehind(4, 2, "2 x=2", "2 x=3")), 4, "1")
	start := stepWith(0)
	start.Nodes = []*view.Node{n, follower(2, 2, logOf("2 x=0", "2 x=1"))}
	if got := violations(start, []testOperation{read("1", 1, 2), read("2", 3, 4), read("3", 5, 6)}); got != nil {
		t.Errorf("the values of the store and the log are violations: %v", got)
	}
	if got := violations(start, []testOperation{read("2", 1, 2), read("1", 3, 4)}); len(got) != 1 {
		t.Errorf("a read of 2, then of 1: violations %v, want one", got)
	}
	if got := violations(start, []testOperation{read("0", 1, 2)}); len(got) != 1 {
		t.Errorf("a read of an overwritten value: violations %v, want one", got)
	}
}

// Linearizable and Operations ignore all that happened after the given step.
func TestLinearizabilityUpToAStep(t *testing.T) {
	c := New()
	c.Check(stepWith(0))
	r := view.Request{ID: 1, Kind: view.ReadRequest, Node: 1, Key: "x", Step: 1}
	answered := r
	answered.Value, answered.Found = "1", true
	c.Check(stepWith(1, view.Event{Kind: view.Proposed}.About(&r)))
	c.Check(stepWith(2, view.Event{Kind: view.Acknowledged}.About(&answered)))
	for at, want := range []int{0, 0, 1} {
		if got := len(c.Linearizable(at)); got != want {
			t.Errorf("%d violations up to step %d, want %d", got, at, want)
		}
		if got := c.Operations(at); got != min(at, 1) {
			t.Errorf("%d operations up to step %d, want %d", got, at, min(at, 1))
		}
	}
}

// The checker removes or shortens puts without an answer, and splits the history into parts. Its result must be that
// of porcupine for the whole history.
func TestLinearizabilityAgreesWithPorcupine(t *testing.T) {
	results := map[bool]int{}
	rapid.Check(t, func(t *rapid.T) {
		var operations []testOperation
		step := 0
		for range rapid.IntRange(1, 12).Draw(t, "operations") {
			o := testOperation{rapid.Bool().Draw(t, "read"), rapid.SampledFrom([]string{"1", "2", "3", ""}).Draw(t, "value"), step, 0}
			o.asked += rapid.IntRange(1, 3).Draw(t, "asked")
			if rapid.IntRange(0, 3).Draw(t, "open") > 0 {
				o.answered = o.asked + rapid.IntRange(0, 6).Draw(t, "answered")
			}
			if !o.read && o.value == "" {
				o.value = "4"
			}
			operations = append(operations, o)
			step = o.asked
		}
		want := porcupine.CheckOperations(kv.Model(nil), porcupineOperations(operations))
		results[want]++
		if got := violations(&view.Step{}, operations) == nil; got != want {
			t.Fatalf("linearizable is %v by the checker and %v by porcupine: %+v", got, want, operations)
		}
	})
	if results[true] == 0 || results[false] == 0 {
		t.Errorf("%d histories are linearizable and %d are not; the test needs both", results[true], results[false])
	}
}

// porcupineOperations converts operations for porcupine. A put without an answer never returns, and a read without an
// answer is left out.
func porcupineOperations(operations []testOperation) []porcupine.Operation {
	var list []porcupine.Operation
	for _, o := range operations {
		p := porcupine.Operation{Input: kv.Put{Key: "x", Val: o.value}, Call: int64(o.asked), Return: int64(o.answered)}
		if o.answered == 0 {
			p.Return = math.MaxInt64
		}
		if o.read {
			p.Input, p.Output = kv.Get{Key: "x"}, kv.Answer{Value: o.value, Found: o.value != ""}
		}
		if !o.read || o.answered > 0 {
			list = append(list, p)
		}
	}
	return list
}

// All puts and reads overlap, and each value is put twice, so zones cannot decide. The order of the log explains all answers,
// so the check needs no search. The test sees a search by its allocations, of which porcupine makes several for each call.
func TestLogOrderExplainsOverlappingPuts(t *testing.T) {
	c := New()
	c.Check(stepWith(0))
	const puts = 8 // so few that a search would end
	for i := 1; i <= 2*puts; i++ {
		r := view.Request{ID: uint64(i), Node: 1, Key: "x", Value: fmt.Sprint(i % (puts / 2)), Step: i}
		if i > puts {
			r.Kind, r.Found = view.ReadRequest, true
		}
		c.Check(stepWith(i, view.Event{Kind: view.Proposed}.About(&r)))
		c.clients.answered(2*puts+i, uint64((i-1)%puts+1), &r)
	}
	r := c.clients.registers(4*puts, nil)[0]
	allocations := testing.AllocsPerRun(1, func() {
		if wrong := r.check(); wrong != nil {
			t.Errorf("the checker found a violation: %v", wrong.violation)
		}
	})
	if int(allocations) >= len(r.calls) {
		t.Errorf("the check of %d calls made %v allocations, so it has searched", len(r.calls), allocations)
	}
}

func TestHistoryIsCutOnlyAfterACallThatOverlapsNoOther(t *testing.T) {
	newCall := func(asked, answered int) call { return call{asked: asked, answered: answered} }
	// A new call begins every 4 steps.
	long := func(steps int) []call {
		var calls []call
		for i := range 3 * partLen {
			calls = append(calls, newCall(4*i, 4*i+steps))
		}
		return calls
	}
	for name, c := range map[string]struct {
		calls []call
		want  []int
	}{
		"too few to be cut":      {long(1)[:partLen-1], []int{partLen - 1}},
		"no calls overlap":       {long(1), []int{partLen, partLen, partLen}},
		"calls share one step":   {long(4), []int{3 * partLen}},
		"all calls overlap":      {long(5), []int{3 * partLen}},
		"one call has no answer": {slices.Concat([]call{newCall(-1, never)}, long(1)), []int{3*partLen + 1}},
	} {
		t.Run(name, func(t *testing.T) {
			var got []int
			for rest := c.calls; len(rest) > 0; {
				var part []call
				part, rest = cut(rest)
				got = append(got, len(part))
			}
			if !slices.Equal(got, c.want) {
				t.Errorf("the parts have %v calls, want %v", got, c.want)
			}
		})
	}
}
