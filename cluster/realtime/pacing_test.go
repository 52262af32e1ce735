package realtime

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/view"
)

// resting is a cluster whose timers the test runs.
type resting struct {
	*batching
	millis []int
	timers []func()
}

func startResting(t *testing.T) *resting {
	w := &resting{batching: startBatching(t)}
	w.outside.Later = func(millis int, f func()) { w.millis, w.timers = append(w.millis, millis), append(w.timers, f) }
	return w
}

func TestARestGrowsWithThePuts(t *testing.T) {
	for puts, want := range map[int][]int{1: nil, 2: {2}, 7: {7}, 30: {maxRestMillis}} {
		t.Run(fmt.Sprint(puts), func(t *testing.T) {
			w := startResting(t)
			w.offer(1, slices.Repeat([]string{"x"}, puts)...)
			w.exchange()
			if !slices.Equal(w.millis, want) {
				t.Errorf("the rests last %v ms, want %v", w.millis, want)
			}
		})
	}
}

func TestWhatEndsARest(t *testing.T) {
	ask := func(kind view.RequestKind) func(*resting) {
		return func(w *resting) {
			if err := w.Ask(kind, 2, "y", "v", func(Answer) {}); err != nil {
				w.Fatal(err)
			}
		}
	}
	for name, end := range map[string]func(*resting){
		"its timer":           func(w *resting) { w.timers[0]() },
		"a tick":              func(w *resting) { w.Clock() },
		"a put that waits":    ask(view.PutRequest),
		"a linearizable read": ask(view.ReadRequest),
	} {
		t.Run(name, func(t *testing.T) {
			w := startResting(t)
			w.offer(1, batchKeys...)
			w.exchange()
			leader := w.View().Node(1)
			if leader.Commit != leader.Log.Last() || leader.Applied == leader.Commit {
				t.Fatalf("the resting leader has committed %d and applied %d of %d entries", leader.Commit, leader.Applied, leader.Log.Last())
			}
			var woken []view.NodeID
			w.outside.Wake = func(id view.NodeID) { woken = append(woken, id) }
			end(w)
			if !slices.Contains(woken, 1) {
				t.Errorf("%v were woken, want n1", woken)
			}
			w.exchange()
			if got := w.View().Node(1).Applied; got < leader.Commit {
				t.Errorf("the leader has applied %d, want %d", got, leader.Commit)
			}
		})
	}
}

func TestRestsGiveTheSameResultsWithFewerReadies(t *testing.T) {
	t.Parallel()
	play := func(later func(int, func())) (stores []map[string]string, readies int) {
		w := &batching{testLive: startLive(t, 3, allLocal)}
		w.elect()
		w.outside.Later = later
		for round := range 20 {
			w.offer(view.NodeID(1+round%3), fmt.Sprint("a", round), fmt.Sprint("b", round))
			w.exchange()
		}
		for range 3 {
			w.Clock()
			w.exchange()
		}
		w.do(func() error { return act.Check(w.sim) })
		for _, n := range w.View().Nodes {
			stores = append(stores, n.KV.Map())
		}
		w.Kept().Walk(0, func(_ int, events []view.Event) bool {
			readies += len(slices.DeleteFunc(slices.Clone(events), func(e view.Event) bool { return e.Kind != view.Took }))
			return true
		})
		return stores, readies
	}
	want, plainReadies := play(nil)
	got, readies := play(func(int, func()) {})
	if len(want[0]) != 40 || !reflect.DeepEqual(got, want) {
		t.Errorf("with rests, the stores are\n%v\nand without\n%v", got, want)
	}
	if readies >= plainReadies {
		t.Errorf("there are %d Readies with rests and %d without, want fewer", readies, plainReadies)
	}
}

func TestAChangeOfTheMembersEndsARest(t *testing.T) {
	w := startResting(t)
	w.offer(1, batchKeys...)
	w.exchange()
	var woken []view.NodeID
	w.outside.Wake = func(id view.NodeID) { woken = append(woken, id) }
	if err := w.Reconfigure(1, raftpb.ConfChange{Type: raftpb.ConfChangeRemoveNode, NodeID: 3}, func(error) {}); err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(woken, 1) || !w.Turn(1) {
		t.Errorf("n1 still rests; %v were woken", woken)
	}
}
