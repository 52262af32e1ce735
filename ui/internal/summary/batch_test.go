package summary

import (
	"errors"
	"runtime"
	"sync"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/realtime"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// startLive returns a live cluster that n1 leads, and a function that runs it until nothing is pending.
func startLive(t *testing.T) (l *cluster.Live, settle func()) {
	d, err := disk.Open("", disk.Contents{Nodes: 3})
	if err != nil {
		t.Fatal(err)
	}
	var wire []raftpb.Message
	l, err = cluster.NewLive(setting.Defaults(), d, &realtime.Outside{
		Local:      func(view.NodeID) bool { return true },
		Up:         func(view.NodeID, bool) error { return nil },
		Down:       func(view.NodeID) {},
		Send:       func(_ view.NodeID, m raftpb.Message) { wire = append(wire, m) },
		Wake:       func(view.NodeID) {},
		Configured: func(view.NodeID, raftpb.ConfChangeV2, *view.Config) {},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	settle = func() {
		for l.Turn(1) || l.Turn(2) || l.Turn(3) {
			_ = l.Received(wire...) // a receiver can be down
			wire = nil
		}
	}
	l.Lock()
	err = errors.Join(l.Settle(), l.Campaign(1), l.Resume())
	l.Unlock()
	if err != nil {
		t.Fatal(err)
	}
	settle()
	return l, settle
}

// offerBatch puts keys while the cluster is locked, so that they share a batch.
func offerBatch(l *cluster.Live, via view.NodeID, keys ...string) error {
	errs := make([]error, len(keys))
	var clients sync.WaitGroup
	l.Lock()
	for i, key := range keys {
		clients.Go(func() { errs[i] = l.Offer(via, key, "v") })
		for l.Batched(via) <= i {
			runtime.Gosched()
		}
	}
	l.Unlock()
	clients.Wait()
	return errors.Join(errs...)
}

func TestEachPutOfABatchHasItsOwnFate(t *testing.T) {
	none := func(*cluster.Live) error { return nil }
	for name, c := range map[string]struct {
		via   view.NodeID
		fault func(*cluster.Live) error
		want  Fate
	}{
		"appended":    {1, none, Acknowledged},
		"forwarded":   {2, none, Acknowledged},
		"lost":        {2, func(l *cluster.Live) error { return act.Isolate(l.Sim, 2) }, Lost},
		"overwritten": {1, func(l *cluster.Live) error { return errors.Join(act.Isolate(l.Sim, 1), l.Campaign(2)) }, Overwritten},
	} {
		t.Run(name, func(t *testing.T) {
			l, settle := startLive(t)
			if err := errors.Join(l.Offer(c.via, "first", "v"), offerBatch(l, c.via, "a", "b"), c.fault(l)); err != nil {
				t.Fatal(err)
			}
			l.Clock()
			settle()
			if err := errors.Join(l.Put("x", "v", 3), l.Put("y", "v", 3)); err != nil {
				t.Fatal(err)
			}
			settle()
			var s Summary
			s.Grow(l.Lab, l.Len())
			for i := 1; i <= 2; i++ {
				o := s.Operations[i]
				if at, ok := s.Find(s.Operations[1].Asked, o.ID); !ok || at != i || o.Fate != c.want {
					t.Fatalf("%v is %v and at %d (%v), want %v and %d", o.Request, o.Fate, at, ok, c.want, i)
				}
				if o.Fate == Acknowledged && (o.Committed == 0 || kv.Describe(l.Node(1).Log.Entry(o.Index).Data) != "put "+o.Key+"=v") {
					t.Errorf("%v was committed in step %d at index %d", o.Request, o.Committed, o.Index)
				}
			}
		})
	}
}
