package realtime

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/pending"
	"raftviz/cluster/internal/steplog"
	"raftviz/cluster/labtest"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// keptPutBytes returns the size of the keys and values that clients have put in the kept steps.
func (w *testLive) keptPutBytes() (bytes int) {
	w.Kept().Walk(0, func(_ int, events []view.Event) bool {
		for _, e := range events {
			if e.Kind == view.Proposed {
				bytes += pending.Size(e.Request())
			}
		}
		return true
	})
	return bytes
}

func TestLargeValuesAreLimitedInStepsAndLogs(t *testing.T) {
	labtest.OnlyLong(t)
	w := startBatching(t)
	w.sim.Settings.Snapshot, w.sim.Settings.CatchUp = 10_000, 10_000
	for id := view.NodeID(1); id <= 3; id++ {
		w.do(func() error { return errors.Join(act.Stop(w.sim, id), act.Restart(w.sim, id)) })
	}
	w.elect()
	w.sim.Log.KeepLive(10_000)
	value := strings.Repeat("x", 1<<20)
	for range 2*setting.LiveLogBytes/len(value) + 2 {
		if err := w.Offer(2, "x", value); err != nil {
			t.Fatal(err)
		}
		w.exchange()
	}
	if got := w.keptPutBytes(); got == 0 || got > steplog.MinLiveBytes {
		t.Errorf("the kept steps have %d bytes of puts, want 1..%d", got, steplog.MinLiveBytes)
	}
	for _, n := range w.View().Nodes {
		got := 0
		for _, e := range n.Log.Slice(n.Log.First(), int(n.Log.Last()-n.Log.Compacted)) {
			got += len(e.Data)
		}
		if got < setting.LiveLogBytes/2 || got > 2*setting.LiveLogBytes {
			t.Errorf("the log of %v has %d bytes, want %d..%d", n.ID, got, setting.LiveLogBytes/2, 2*setting.LiveLogBytes)
		}
	}
	w.do(func() error { return act.Check(w.sim) })
}

func TestLocalNodesShareTheEntriesThatCameOverTheWire(t *testing.T) {
	w := startBatching(t)
	w.offer(1, "x")
	w.Turn(1)
	for i := range w.sent {
		data, err := w.sent[i].Marshal()
		w.sent[i] = raftpb.Message{}
		if err := errors.Join(err, w.sent[i].Unmarshal(data)); err != nil {
			t.Fatal(err)
		}
	}
	w.exchange()
	if log := w.sim.Members.Node(1).Log; !w.sim.Members.Node(2).Log.Holds(log.Entry(log.Last())) {
		t.Error("n2 has its own copy of the entry")
	}
}

func TestStepsWithManyEntriesAreDroppedEarlier(t *testing.T) {
	labtest.OnlyLong(t)
	w := startBatching(t)
	const keep, puts = 10_000, 256
	w.sim.Log.KeepLive(keep)
	for range steplog.MinLiveBytes / steplog.EntryBytes / puts / 2 { // three nodes apply each put
		w.offer(1, slices.Repeat([]string{"x"}, puts)...)
		w.exchange()
	}
	if w.Len() > keep || w.Oldest() < w.Len()/4 || w.Oldest() > w.Len()*3/4 {
		t.Errorf("the steps %d to %d are kept, want about half of them", w.Oldest(), w.Len())
	}
}

// The check of linearizability forgets a put without an answer, although it can still take effect.
func TestAForgottenPutThatCommitsIsNoViolation(t *testing.T) {
	w := startBatching(t)
	w.sim.Log.KeepLive(100)
	w.offer(2, "late")
	w.Turn(2)
	slow := w.sent
	w.sent = nil
	for range clientTicks + 1 {
		w.Clock()
		w.exchange()
	}
	if got := w.sim.Log.Safety.Operations(w.Len()); got != 0 {
		t.Errorf("the check has %d operations, want none", got)
	}
	w.sent = slow
	w.exchange()
	var read string
	if err := w.Ask(view.ReadRequest, 1, "late", "", func(a Answer) { read = a.Request.Value }); err != nil {
		t.Fatal(err)
	}
	w.exchange()
	if found := act.CheckLinearizable(w.sim, w.Len()-1); read != "v" || len(found) > 0 {
		t.Errorf("the read returns %q with the violations %v, want v and none", read, found)
	}
}
