package programsearch

import (
	"maps"
	"slices"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/explain/harmstory"
	"raftviz/cluster/explore/internal/engine"
	"raftviz/cluster/internal/agreement"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// tally counts what the runs of a user's program have had.
type tally struct {
	crashes, linkFaults, elections, snapshots, changes, comparisons int
	requests                                                        []RequestCount
	// warnings are by a key that is equal for those of the same request.
	warnings map[string]*say.Text
}

// Notes says what the runs have shown besides their findings.
type Notes struct {
	Requests []RequestCount
	// Sentences has one for each of the Requests, and then the warnings.
	Sentences []*say.Text
}

// RequestCount says how often the runs have sent one of the user's requests, and how often it has got a status 2xx. Each GET of
// a comparison counts too.
type RequestCount struct {
	Request         string
	Sent, Succeeded int
	given           ownRequest
}

func (c *RequestCount) add(answers ...view.Answer) {
	for _, a := range answers {
		if c.Sent++; a.HasValue() {
			c.Succeeded++
		}
	}
}

// list sets the requests that are counted, also if no run sends them.
func (t *tally) list(requests []ownRequest) {
	t.requests = say.Each(requests, func(r ownRequest) RequestCount { return RequestCount{Request: r.String(), given: r} })
}

// add counts the events of a run.
func (t *tally) add(r *programRun) {
	for i, count := range t.requests {
		t.requests[i].add(say.Each(r.calls[count.given], (*debuggee.Call).Answer)...)
	}
	t.addRepeats(r)
	r.lab.Kept().Walk(0, func(step int, events []view.Event) bool {
		if c := r.lab.Step(step).Timing.Compared; c != nil && c.Step == step {
			t.addComparison(r, c)
		}
		for i := range events {
			t.count(&events[i])
		}
		return true
	})
}

func (t *tally) count(e *view.Event) {
	switch {
	case e.Kind == view.Crashed:
		t.crashes++
	case e.Kind == view.Dropped, e.Kind == view.LinksChanged && !e.IsRepair():
		t.linkFaults++
	case e.Became(view.Leader):
		t.elections++
	case harmstory.TakesSnapshot(e):
		t.snapshots++
	case e.Kind == view.ConfigProposed:
		t.changes++
	case e.Kind == view.Compared && e.Index > 0:
		t.comparisons++
	}
}

func (t *tally) addComparison(r *programRun, c *view.Comparison) {
	for _, row := range c.Rows {
		if row.Varies {
			t.warn(engine.WithoutNumbers(row.Request), agreement.SayVaries(row.Request), r.seed)
		}
		for i, count := range t.requests {
			if r.hasSent(count.given, row.Request) {
				t.requests[i].add(row.Answers...)
			}
		}
	}
}

func (t *tally) addRepeats(r *programRun) {
	for _, repeat := range r.lab.Processes().Debuggee.Repeats(r.lab.Len()) {
		if repeat.Call.Request != nil { // one warning stands for all puts
			t.warn(keysOfPuts, repeat.Say(), r.seed)
		} else {
			t.warn(withoutNumbers(repeat.Say()), repeat.Say(), r.seed)
		}
	}
}

func (t *tally) warn(key string, text *say.Text, seed uint64) {
	if t.warnings[key] == nil {
		t.warnings[key] = say.New("Warning: %s (seed %d).", text, seed)
	}
}

func (t *tally) notes() *Notes {
	n := &Notes{Requests: t.requests}
	for _, c := range t.requests {
		n.Sentences = append(n.Sentences, say.New("%s: %d sent, %d succeeded.", c.Request, c.Sent, c.Succeeded))
	}
	for _, key := range slices.Sorted(maps.Keys(t.warnings)) {
		n.Sentences = append(n.Sentences, t.warnings[key])
	}
	return n
}

func (t *tally) say() *say.Text {
	return say.New("%d crashes, %d faults of the network, %d elections, %d snapshots for followers, %d membership changes, and %d comparisons of the stores",
		t.crashes, t.linkFaults, t.elections, t.snapshots, t.changes, t.comparisons)
}
