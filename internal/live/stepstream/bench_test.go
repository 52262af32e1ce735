package stepstream

import (
	"bytes"
	"fmt"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// leaderSteps returns the steps of a leader that processes many puts, as its process streams them.
func leaderSteps(b *testing.B) (list []*view.Step) {
	s := setting.Defaults()
	s.Snapshot, s.CatchUp = 10000, 5000
	l, err := cluster.New(s, b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	defer l.Close()
	for l.View().Leader() == 0 {
		if err := act.Run(l.Sim, 1); err != nil {
			b.Fatal(err)
		}
	}
	lead := l.View().Leader()
	for i := range 3000 {
		if err := l.Put(fmt.Sprintf("key%d", i%1000), "value", lead); err != nil {
			b.Fatal(err)
		}
		if err := l.Settle(); err != nil {
			b.Fatal(err)
		}
		if i%10 == 0 {
			if err := act.TickAll(l.Sim, 1); err != nil {
				b.Fatal(err)
			}
		}
	}
	for i := range l.Len() {
		if s := l.Step(i); s.Node == lead {
			local := *s
			local.View = view.View{Step: i, Tick: s.Tick, Nodes: make([]*view.Node, lead)}
			local.Nodes[lead-1] = s.Nodes[lead-1]
			list = append(list, &local)
		}
	}
	return list
}

// BenchmarkStream measures the time and the size of a step in the stream between processes.
func BenchmarkStream(b *testing.B) {
	list := leaderSteps(b)
	encode := func(b *testing.B) *bytes.Buffer {
		out := &bytes.Buffer{}
		var e *Encoder
		for i := range b.N {
			if i%len(list) == 0 {
				e = NewEncoder(out)
			}
			if err := e.Encode(list[i%len(list)]); err != nil {
				b.Fatal(err)
			}
		}
		return out
	}
	b.Run("encode", func(b *testing.B) {
		b.ReportMetric(float64(encode(b).Len())/float64(b.N), "B/step")
	})
	b.Run("decode", func(b *testing.B) {
		d := NewDecoder(encode(b))
		b.ResetTimer()
		for range b.N {
			if _, _, err := d.Decode(); err != nil {
				b.Fatal(err)
			}
		}
	})
}
