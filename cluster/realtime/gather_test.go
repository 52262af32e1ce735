package realtime

import (
	"slices"
	"sync"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/view"
)

func TestOnlyAPutAfterACrowdedBatchWaitsForOthers(t *testing.T) {
	for name, c := range map[string]struct {
		earlier   []int
		wantWaits bool
	}{
		"the first put":                  {nil, false},
		"after a few puts":               {[]int{gatheredPuts - 1}, false},
		"after many puts":                {[]int{gatheredPuts}, true},
		"after a put that nobody joined": {[]int{gatheredPuts, 1}, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := startBatching(t)
			for _, puts := range c.earlier {
				w.offer(1, slices.Repeat([]string{"x"}, puts)...)
			}
			waits := false
			w.outside.WaitForPuts = func(<-chan struct{}) { waits = true }
			w.offer(1, "y")
			if waits != c.wantWaits {
				t.Errorf("the put waits: %t, want %t", waits, c.wantWaits)
			}
		})
	}
}

func TestAPutOnAnIdleClusterDoesNotWait(t *testing.T) {
	for name, becomeIdle := range map[string]func(*batching){
		"the puts are applied": func(w *batching) {
			w.offer(1, slices.Repeat([]string{"x"}, gatheredPuts)...)
			w.exchange()
		},
		"raft has dropped the puts": func(w *batching) {
			w.do(func() error { return act.Transfer(w.sim, 2) })
			w.whileBusy(1, gatheredPuts, func(int) error { return w.Offer(1, "x", "v") })
			w.Clock()
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := startBatching(t)
			becomeIdle(w)
			w.outside.WaitForPuts = func(<-chan struct{}) { t.Error("the put waits") }
			_ = w.Offer(1, "y", "v") // raft can drop it too
		})
	}
}

func TestAPutWaitsWhileTheCrowdIsNotApplied(t *testing.T) {
	w := startBatching(t)
	w.offer(1, slices.Repeat([]string{"x"}, gatheredPuts)...)
	w.Turn(1)
	w.Clock()
	waits := false
	w.outside.WaitForPuts = func(<-chan struct{}) { waits = true }
	if w.offer(1, "y"); !waits {
		t.Error("the put does not wait")
	}
}

func TestWhatEndsTheWaitForPuts(t *testing.T) {
	offered, committed := &clientPut{noWait: true}, &clientPut{}
	for name, c := range map[string]struct {
		later    []*clientPut
		wantEnds bool
	}{
		"too few puts":                  {slices.Repeat([]*clientPut{offered}, gatheredPuts-2), false},
		"enough puts":                   {slices.Repeat([]*clientPut{offered}, gatheredPuts-1), true},
		"more than enough puts":         {slices.Repeat([]*clientPut{offered}, gatheredPuts+1), true},
		"a put that waits for a commit": {[]*clientPut{committed}, true},
	} {
		b := &batch{crowded: true}
		b.add(offered)
		gathered := b.gathering()
		for _, p := range c.later {
			b.add(p)
		}
		ends := false
		select {
		case <-gathered:
			ends = true
		default:
		}
		if ends != c.wantEnds {
			t.Errorf("%s: the wait ends: %t, want %t", name, ends, c.wantEnds)
		}
	}
}

func TestAPutThatWaitsForItsCommitDoesNotWaitForOthers(t *testing.T) {
	w := startBatching(t)
	w.offer(1, slices.Repeat([]string{"x"}, gatheredPuts)...)
	w.outside.WaitForPuts = func(<-chan struct{}) { t.Error("the put waits") }
	if err := w.Ask(view.PutRequest, 1, "y", "v", func(Answer) {}); err != nil {
		t.Fatal(err)
	}
}

func TestGatheredPutsShareAStep(t *testing.T) {
	w := startBatching(t)
	w.offer(1, slices.Repeat([]string{"x"}, gatheredPuts)...)
	w.outside.WaitForPuts = func(gathered <-chan struct{}) { <-gathered }
	var clients sync.WaitGroup
	for range gatheredPuts {
		clients.Go(func() {
			if err := w.Offer(1, "y", "v"); err != nil {
				t.Error(err)
			}
		})
	}
	clients.Wait()
	w.checkSteps(gatheredPuts, gatheredPuts)
}
