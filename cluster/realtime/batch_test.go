package realtime

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/labtest"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// batching is a cluster with concurrent clients. n1 leads it.
type batching struct {
	*testLive
	// answers has the answers to the puts of ask, by key.
	answers map[string][]Answer
}

var batchKeys = []string{"a", "b", "c"}

func startBatching(t *testing.T) *batching {
	t.Parallel()
	w := &batching{testLive: startLive(t, 3, allLocal), answers: map[string][]Answer{}}
	w.elect()
	return w
}

// whileBusy calls put(0), put(1) and so on in goroutines of their own, so that their puts arrive at node via in this
// order while the Lab is locked. It returns their results.
func (w *testLive) whileBusy(via view.NodeID, count int, put func(i int) error) []error {
	results := make([]error, count)
	var clients sync.WaitGroup
	w.Lock()
	for i := range count {
		clients.Go(func() { results[i] = put(i) })
		for w.Batched(via) <= i {
			runtime.Gosched()
		}
	}
	w.Unlock()
	clients.Wait()
	return results
}

// oneByOne is like whileBusy, but each put begins after the last one has returned.
func (w *testLive) oneByOne(_ view.NodeID, count int, put func(i int) error) (results []error) {
	for i := range count {
		results = append(results, put(i))
	}
	return results
}

// offer puts the keys in one batch.
func (w *batching) offer(via view.NodeID, keys ...string) {
	w.Helper()
	if err := errors.Join(w.whileBusy(via, len(keys), func(i int) error { return w.Offer(via, keys[i], "v") })...); err != nil {
		w.Fatal(err)
	}
}

// ask puts the batchKeys in one batch, for clients that wait for their answers.
func (w *batching) ask(via view.NodeID) {
	w.Helper()
	if err := errors.Join(w.whileBusy(via, len(batchKeys), func(i int) error {
		key := batchKeys[i]
		return w.Ask(view.PutRequest, via, key, "v", func(a Answer) { w.answers[key] = append(w.answers[key], a) })
	})...); err != nil {
		w.Fatal(err)
	}
}

// checkSteps checks how many requests each step with requests has.
func (w *batching) checkSteps(want ...int) {
	w.Helper()
	var got []int
	w.Kept().Walk(0, func(_ int, events []view.Event) bool {
		if n := len(slices.DeleteFunc(slices.Clone(events), func(e view.Event) bool { return e.Kind != view.Proposed })); n > 0 {
			got = append(got, n)
		}
		return true
	})
	if !slices.Equal(got, want) {
		w.Errorf("the steps have %v requests, want %v", got, want)
	}
}

// checkEach checks that each put of ask has one answer with a text in its error, and a trace with a text.
func (w *batching) checkEach(failure, traced string) {
	w.Helper()
	w.checkSteps(len(batchKeys))
	for _, key := range batchKeys {
		if a := w.answers[key]; len(a) != 1 || a[0].Request.Key != key || !strings.Contains(fmt.Sprint(a[0].Err), failure) {
			w.Errorf("%s has the answers %v, want one with the error %s", key, a, failure)
		}
		story, err := trace.Of(w.History, key, 0, w.Len()-1)
		if err != nil {
			w.Fatal(err)
		}
		if got := fmt.Sprint(story.Moments, story.Outcome); !strings.Contains(got, traced) {
			w.Errorf("the trace of %s lacks %q: %s", key, traced, got)
		}
		for _, e := range story.Entries {
			if got := kv.Describe(w.sim.Members.Node(1).Log.Entry(e.Index).Data); got != "put "+key+"=v" {
				w.Errorf("the trace of %s has the entry of %q", key, got)
			}
		}
	}
	w.do(func() error { return act.Check(w.sim) })
}

func TestEachPutOfABatchIsAnsweredAndTraced(t *testing.T) {
	t.Parallel()
	for name, via := range map[string]view.NodeID{"appended": 1, "forwarded": 2} {
		t.Run(name, func(t *testing.T) {
			w := startBatching(t)
			w.ask(via)
			w.exchange()
			w.checkEach("<nil>", " is committed")
			w.checkEach("<nil>", fmt.Sprint(via, " ", name, " it"))
		})
	}
	for traced, fault := range map[string]func(*sim.Cluster) error{
		"lost: n1 transfers its leadership": func(c *sim.Cluster) error { return errors.Join(act.Crash(c, 3, false), act.Transfer(c, 3)) },
		"n2->n1 MsgProp: ":                  func(c *sim.Cluster) error { return act.Cut(c, view.Link{From: 2, To: 1}) },
	} {
		t.Run(traced, func(t *testing.T) {
			w := startBatching(t)
			w.do(func() error { return fault(w.sim) })
			w.ask(2)
			for range clientTicks + 1 {
				w.exchange()
				w.Clock()
			}
			w.checkEach("the client gave up", traced)
		})
	}
}

func TestRaftHasAPutWhenItsClientGetsTheAnswer(t *testing.T) {
	w := startBatching(t)
	first := w.View().Node(1).Log.Last() + 1
	if err := errors.Join(w.whileBusy(1, len(batchKeys), func(i int) error {
		err := w.Offer(1, batchKeys[i], "v")
		if e := w.View().Node(1).Log.Entry(first + uint64(i)); e == nil || kv.Describe(e.Data) != "put "+batchKeys[i]+"=v" {
			return fmt.Errorf("the put of %s has returned, and its place in the log has %v", batchKeys[i], e)
		}
		return err
	})...); err != nil {
		t.Error(err)
	}
}

// observed is all that clients can learn from a history.
type observed struct {
	// Results are those of Offer and Ask, and Answers those for the clients that wait, by request ID.
	Results []string
	Answers map[uint64]string
	Logs    [][]string
	Stores  []map[string]string
}

// messageNumber finds the number of a message in an error. Batches need fewer messages, so the numbers differ.
var messageNumber = regexp.MustCompile(`#\d+`)

// playHistory runs the clients and faults of a seed. arrive decides whether the puts of a round are concurrent. It also
// returns the number of steps.
func playHistory(t *testing.T, seed uint64, arrive func(*testLive, view.NodeID, int, func(int) error) []error) (observed, int) {
	w, r := startLive(t, 3, allLocal), rand.New(rand.NewPCG(seed, 0))
	// With a small limit, only n1 gets puts, and it stays the leader. A leader drops a forwarded MsgProp as a whole.
	limited := seed%3 == 0
	if limited {
		w.sim.Settings.Uncommitted = 1500
		w.do(func() error { return errors.Join(act.Stop(w.sim, 1), act.Restart(w.sim, 1)) })
	}
	w.elect()
	seen := observed{Answers: map[uint64]string{}}
	answer := func(a Answer) {
		seen.Answers[a.Request.ID] = messageNumber.ReplaceAllString(fmt.Sprint(a.Request.Value, a.Err), "#")
	}
	for round := range 25 {
		via, key, waits := view.NodeID(1+r.IntN(3)), fmt.Sprint("k", r.IntN(3)), r.Uint64()
		if limited {
			via = 1
		}
		for _, err := range arrive(w, via, 1+r.IntN(20), func(i int) error {
			value := fmt.Sprint(round, ".", i)
			if waits>>i&1 == 0 {
				return w.Offer(via, key, value)
			}
			return w.Ask(view.PutRequest, via, key, value, answer)
		}) {
			seen.Results = append(seen.Results, fmt.Sprint(err))
		}
		switch id := view.NodeID(1 + r.IntN(3)); r.IntN(4) {
		case 0:
			_ = w.Ask(view.ReadRequest, id, key, "", answer) // the node may know no leader
		case 1:
			if !limited {
				_ = w.try(func() error { return disturb(w.sim, id, r) }) // raft may refuse the command
			}
		default:
			w.Clock()
			w.exchange()
		}
	}
	w.do(func() error { return act.Heal(w.sim) })
	w.exchange()
	w.do(func() error { return act.Check(w.sim) })
	for _, n := range w.View().Nodes {
		var log []string
		for i := n.Log.First(); i <= n.Log.Last(); i++ {
			log = append(log, view.SayEntry(n.Log.Entry(i)).String())
		}
		seen.Logs, seen.Stores = append(seen.Logs, log), append(seen.Stores, n.KV.Map())
	}
	return seen, w.Len()
}

// disturb runs a random command that changes the leader, a node or the network.
func disturb(c *sim.Cluster, id view.NodeID, r *rand.Rand) error {
	switch r.IntN(5) {
	case 0:
		return act.Transfer(c, id)
	case 1:
		return act.Campaign(c, id)
	case 2:
		return act.Isolate(c, id)
	case 3:
		return act.Heal(c)
	}
	return errors.Join(act.Crash(c, id, false), act.Restart(c, id))
}

func TestBatchesGiveTheSameResultsAsSinglePuts(t *testing.T) {
	t.Parallel()
	for seed := range uint64(labtest.Size(1, 6)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			want, plainSteps := playHistory(t, seed, (*testLive).oneByOne)
			got, steps := playHistory(t, seed, (*testLive).whileBusy)
			if !reflect.DeepEqual(got, want) {
				t.Errorf("with batches, clients see\n%v\nand without\n%v", got, want)
			}
			if steps >= plainSteps {
				t.Errorf("there are %d steps with batches and %d without, want fewer", steps, plainSteps)
			}
		})
	}
}

func TestAPutThatRaftDropsIsRefusedAtOnce(t *testing.T) {
	t.Parallel()
	for reason, fault := range map[string]func(*batching){
		"transfers its leadership": func(w *batching) { w.do(func() error { return act.Transfer(w.sim, 2) }) },
		"MaxUncommittedEntriesSize": func(w *batching) {
			w.sim.Settings.Uncommitted = 1000
			w.do(func() error { return errors.Join(act.Stop(w.sim, 1), act.Restart(w.sim, 1)) })
			w.elect()
		},
	} {
		t.Run(reason, func(t *testing.T) {
			w := startBatching(t)
			fault(w)
			want, refused := w.sim.Members.Node(1).Log.Last(), 0
			for _, err := range w.whileBusy(1, 50, func(int) error { return w.Offer(1, "x", "v") }) {
				if err == nil {
					want++
				} else if refused++; !strings.Contains(err.Error(), reason) {
					t.Fatal(err)
				}
			}
			if got := w.sim.Members.Node(1).Log.Last(); got != want || refused == 0 {
				t.Errorf("%d puts were refused, and the log ends at %d; want some, and %d", refused, got, want)
			}
		})
	}
}

func TestAPausedClusterHasAStepForEachPut(t *testing.T) {
	w := startBatching(t)
	w.do(w.Pause)
	w.ask(1)
	w.checkSteps(1, 1, 1)
}

func TestABatchHasALimitedSize(t *testing.T) {
	w := startBatching(t)
	third, text := strings.Repeat("x", maxBatchBytes/3), strings.Repeat("x", maxBatchBytes)
	w.offer(1, third, third, third, "a", text, "b")
	w.checkSteps(2, 2, 1, 1)
	if got := len(kv.Put{Key: text, Val: text, ID: math.MaxUint64}.Encode()) - 2*len(text); got > putOverheadBytes {
		t.Errorf("a put has an overhead of %d bytes", got)
	}
}

func TestANodeRefusesPutsWhileTooManyWait(t *testing.T) {
	labtest.OnlyLong(t)
	w := startBatching(t)
	w.do(func() error { return act.Cut(w.sim, view.Link{From: 2, To: 1}) })
	w.offer(2, slices.Repeat([]string{strings.Repeat("x", maxWaitingBytes/16)}, 16)...)
	if err := w.Offer(2, "x", "v"); err == nil || !strings.Contains(err.Error(), "of requests without an answer") {
		t.Errorf("the error is %v, want that too many requests wait", err)
	}
	w.offer(1, "another node")
	for range clientTicks + 1 {
		w.exchange()
		w.Clock()
	}
	w.offer(2, "after the timeout")
}

func TestAPutThroughAnUnknownNodeIsRefused(t *testing.T) {
	w := startBatching(t)
	for _, via := range []view.NodeID{0, 4, view.MaxNodes + 1} {
		if err := w.Offer(via, "x", "v"); err == nil {
			t.Errorf("%v takes a put", via)
		}
	}
}
