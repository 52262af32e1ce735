package live

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"raftviz/cluster/view"
)

func TestConcurrentPutsAreAppliedOnceAndInTheOrderOfTheirClients(t *testing.T) {
	t.Parallel()
	const clients, puts = 8, 100
	f := startCluster(t, 1, func(c *Config) { c.Tick = time.Hour }) // the puts need no tick
	f.do("pause", "settle", "campaign 1", "settle", "resume")
	lab := f.cluster.Lab()
	first := lab.View().Node(1).Applied
	var all sync.WaitGroup
	for client := range clients {
		all.Go(func() {
			for i := range puts {
				put := lab.Offer
				if i%10 == client {
					put = f.put
				}
				if err := put(1, fmt.Sprint(client), fmt.Sprint(i)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	f.do("pause", "step", "resume")
	all.Wait()
	for end := time.Now().Add(time.Minute); lab.View().Node(1).Applied < first+clients*puts && time.Now().Before(end); {
		time.Sleep(time.Millisecond)
	}
	next, total := map[string]int{}, 0
	lab.Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			if r := e.Request(); e.Kind == view.Acknowledged {
				if r.Value != fmt.Sprint(next[r.Key]) {
					t.Fatalf("%v was applied in place of put %d", r, next[r.Key])
				}
				next[r.Key]++
				total++
			}
		}
		return true
	})
	if total != clients*puts {
		t.Errorf("%d puts were applied, want %d", total, clients*puts)
	}
	f.do("check")
}

// The leader's raft has a put when its client gets the answer. So the put is in the log before all later ones.
func TestAnAnsweredPutOfTheLeaderIsNotOvertaken(t *testing.T) {
	t.Parallel()
	f := startSteady(t, nil)
	f.do("resume")
	lab := f.cluster.Lab()
	for round := range 30 {
		key := fmt.Sprint("x", round)
		for _, value := range []string{"a", "b", "c", "d", "old"} {
			if err := lab.Offer(2, key, value); err != nil {
				t.Fatal(err)
			}
		}
		if err := errors.Join(f.put(1, key, "new"), f.put(2, "last", "v")); err != nil {
			t.Fatal(err)
		}
		if got, _, err := lab.Lookup(2, key); got != "new" {
			t.Fatalf("%s is %q, want new; the error is %v", key, got, err)
		}
	}
}
