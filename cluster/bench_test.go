package cluster_test

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"testing"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// keys is the number of different keys in the puts.
const keys = 1000

func proposal(i int) (key, value string) { return fmt.Sprintf("key%d", i%keys), "value" }

// BenchmarkPuts proposes one put at a time, and waits until all three nodes have applied it. "bare" is raft alone. "lab"
// adds WAL files, stages and the recorded steps, and "checked" also the checks after each step. A put has the same number of steps
// on both versions of raft.
func BenchmarkPuts(b *testing.B) {
	for _, puts := range []int{10_000, 100_000} {
		var bare, lab, checked float64
		b.Run(fmt.Sprint(puts, "/bare"), func(b *testing.B) { bare = barePuts(b, puts) })
		b.Run(fmt.Sprint(puts, "/lab"), func(b *testing.B) {
			l := newLab(b)
			l.Sim.Log.Safety = nil
			if lab = labPuts(b, l, puts); bare > 0 {
				b.ReportMetric(lab/bare, "lab/bare")
			}
		})
		b.Run(fmt.Sprint(puts, "/checked"), func(b *testing.B) {
			if checked = labPuts(b, newLab(b), puts); lab > 0 {
				b.ReportMetric(checked/lab, "checked/lab")
			}
		})
		b.Run(fmt.Sprint(puts, "/checked-3.7"), func(b *testing.B) {
			if newer := labPuts(b, newLab(b, view.Raft37), puts); checked > 0 {
				b.ReportMetric(newer/checked, "3.7/3.5")
			}
		})
	}
}

// timePuts calls put for each put of each iteration. It reports and returns the microseconds for one.
func timePuts(b *testing.B, puts int, put func(i int)) float64 {
	for b.Loop() {
		for i := range puts {
			put(i)
		}
	}
	each := float64(b.Elapsed().Microseconds()) / float64(b.N*puts)
	b.ReportMetric(each, "µs/put")
	return each
}

func barePuts(b *testing.B, puts int) float64 {
	c := newBare(b)
	return timePuts(b, puts, func(i int) {
		key, value := proposal(i)
		if err := c.nodes[0].Propose(kv.Put{Key: key, Val: value, ID: uint64(i + 1)}.Encode()); err != nil {
			b.Fatal(err)
		}
		c.settle()
	})
}

// bare is the smallest correct loop: three RawNodes with MemoryStorage. It has no files, no store
// and no recorded steps.
type bare struct {
	nodes    []*raft.RawNode
	storages []*raft.MemoryStorage
	messages []raftpb.Message
}

func newBare(b *testing.B) *bare {
	c := &bare{}
	peers := []raft.Peer{{ID: 1}, {ID: 2}, {ID: 3}}
	for i := range peers {
		s := raft.NewMemoryStorage()
		n, err := raft.NewRawNode(&raft.Config{
			ID: peers[i].ID, ElectionTick: 10, HeartbeatTick: 1, Storage: s,
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, Logger: silent{},
		})
		if err != nil {
			b.Fatal(err)
		}
		if err := n.Bootstrap(peers); err != nil {
			b.Fatal(err)
		}
		c.nodes, c.storages = append(c.nodes, n), append(c.storages, s)
	}
	c.settle()
	if err := c.nodes[0].Campaign(); err != nil {
		b.Fatal(err)
	}
	c.settle()
	return c
}

func (c *bare) settle() {
	for {
		for i := range c.nodes {
			c.ready(i)
		}
		if len(c.messages) == 0 {
			return
		}
		m := c.messages[0]
		c.messages = c.messages[1:]
		_ = c.nodes[m.To-1].Step(m)
	}
}

func (c *bare) ready(i int) {
	for c.nodes[i].HasReady() {
		rd := c.nodes[i].Ready()
		if !raft.IsEmptyHardState(rd.HardState) {
			_ = c.storages[i].SetHardState(rd.HardState)
		}
		_ = c.storages[i].Append(rd.Entries)
		c.messages = append(c.messages, rd.Messages...)
		for _, e := range rd.CommittedEntries {
			if e.Type == raftpb.EntryConfChange {
				var cc raftpb.ConfChange
				_ = cc.Unmarshal(e.Data)
				c.nodes[i].ApplyConfChange(cc)
			}
		}
		c.nodes[i].Advance(rd)
	}
}

func labPuts(b *testing.B, l *cluster.Lab, puts int) float64 {
	debug.FreeOSMemory() // otherwise only the first run pays for new pages
	before, first := heap(), l.Len()
	each := timePuts(b, puts, func(i int) { put(b, l, i) })
	steps := float64(l.Len() - first)
	b.ReportMetric(steps/b.Elapsed().Seconds(), "steps/s")
	b.ReportMetric(float64(heap()-before)/steps, "B/step")
	runtime.KeepAlive(l)
	return each
}

// newLab returns a lab with a leader and the snapshot interval of raftexample.
func newLab(b testing.TB, versions ...view.RaftVersion) *cluster.Lab {
	s := setting.Defaults()
	s.Snapshot, s.CatchUp, s.Raft = 10_000, 10_000, versions
	l, err := cluster.New(s, "")
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { l.Close() })
	if err := act.Until(l.Sim, func(v *view.View) (bool, error) { return v.Leader() != 0, nil }, 100); err != nil {
		b.Fatal(err)
	}
	if err := l.Settle(); err != nil {
		b.Fatal(err)
	}
	return l
}

func put(b testing.TB, l *cluster.Lab, i int) {
	key, value := proposal(i)
	if err := l.Put(key, value, 0); err != nil {
		b.Fatal(err)
	}
	if err := l.Settle(); err != nil {
		b.Fatal(err)
	}
}

func heap() uint64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc
}

// silent is a raft.Logger that writes nothing.
type silent struct{}

func (silent) Debug(...any)            {}
func (silent) Debugf(string, ...any)   {}
func (silent) Error(...any)            {}
func (silent) Errorf(string, ...any)   {}
func (silent) Info(...any)             {}
func (silent) Infof(string, ...any)    {}
func (silent) Warning(...any)          {}
func (silent) Warningf(string, ...any) {}
func (silent) Fatal(v ...any)          { panic(fmt.Sprint(v...)) }
func (silent) Fatalf(f string, v ...any) {
	panic(fmt.Sprintf(f, v...))
}
func (silent) Panic(v ...any)            { panic(fmt.Sprint(v...)) }
func (silent) Panicf(f string, v ...any) { panic(fmt.Sprintf(f, v...)) }

// BenchmarkStart measures the start of a cluster, with files on disk, until it has a leader.
func BenchmarkStart(b *testing.B) {
	for b.Loop() {
		l, err := cluster.New(setting.Defaults(), "")
		if err != nil {
			b.Fatal(err)
		}
		if err := act.Until(l.Sim, func(v *view.View) (bool, error) { return v.Leader() != 0, nil }, 100); err != nil {
			b.Fatal(err)
		}
		b.StopTimer()
		if err := l.Close(); err != nil {
			b.Fatal(err)
		}
		b.StartTimer()
	}
}

// BenchmarkLook reads random steps of a history of 400,000.
func BenchmarkLook(b *testing.B) {
	l := newLab(b)
	for i := range 10_000 {
		put(b, l, i)
	}
	for i := 0; b.Loop(); i++ {
		if s := l.Step(i * 7919 % l.Len()); len(s.Nodes) != 3 {
			b.Fatal("a step without nodes")
		}
	}
}

// BenchmarkTrace traces the first put in a history of a million steps.
func BenchmarkTrace(b *testing.B) {
	l := newLab(b)
	for i := 0; l.Len() < 1_000_000; i++ {
		put(b, l, i)
	}
	key, _ := proposal(0)
	for b.Loop() {
		if _, err := trace.Of(l.History, key, 1, l.Len()-1); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(l.Len()), "ns/step")
}
