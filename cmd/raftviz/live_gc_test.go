package main

import (
	"context"
	"fmt"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/disk"
	"raftviz/cluster/endpoint"
	"raftviz/cluster/labtest"
	"raftviz/cluster/realtime"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/internal/live"
)

func TestGarbageIsLimitedInBytes(t *testing.T) {
	for liveBytes, want := range map[uint64]int{0: 200, 100 << 20: 200, 256 << 20: 100, 400 << 20: 64, 8 << 30: 50} {
		if got := gcPercent(liveBytes); got != want {
			t.Errorf("GOGC is %d for %d bytes, want %d", got, liveBytes, want)
		}
	}
}

func TestTheMemoryLimitGrowsWithALargeHeap(t *testing.T) {
	for liveBytes, want := range map[uint64]int64{0: 800 << 20, 500 << 20: 800 << 20, 2 << 30: 3 << 30} {
		if got := softLimit(liveBytes); got != want {
			t.Errorf("the limit is %d for %d bytes, want %d", got, liveBytes, want)
		}
	}
}

// BenchmarkLiveMemory reports the most memory that Go holds for three live nodes with the defaults of raftviz live. It
// must stay below 1,000 MB.
func BenchmarkLiveMemory(b *testing.B) {
	for _, c := range []struct{ puts, valueBytes int }{{58_500, 4 << 10}, {585_000, 4 << 10}} {
		b.Run(fmt.Sprintf("puts=%dx%dKB", c.puts, c.valueBytes>>10), func(b *testing.B) {
			measureMemory(b, 0, func(lab *cluster.Live) {
				putConcurrently(b, c.puts, c.valueBytes, func(i int, key, value string) error {
					if i*c.valueBytes%(64<<10) == 0 { // so the clients are not much faster than the disk
						return putAndWait(lab, 1, key, value)
					}
					return lab.Offer(view.NodeID(1+i%3), key, value)
				})
			})
		})
	}
	for _, puts := range []int{700, 7_000} {
		b.Run(fmt.Sprintf("puts=%dx1MB", puts), func(b *testing.B) { putLargeValues(b, puts, "x") })
		b.Run(fmt.Sprintf("zeros=%dx1MB", puts), func(b *testing.B) { putLargeValues(b, puts, "\x00") }) // six bytes each in a snapshot
	}
	for _, c := range []struct{ waiting, commits int }{{40_000, 1_500}, {400_000, 15_000}} {
		b.Run(fmt.Sprintf("waiting=%d", c.waiting), func(b *testing.B) {
			measureMemory(b, time.Hour, func(lab *cluster.Live) { // without ticks, no client gives up
				doLive(b, lab, "cut 2->1")
				putConcurrently(b, c.waiting, 8, func(_ int, key, value string) error { return lab.Offer(2, key, value) })
				for range c.commits {
					if err := putAndWait(lab, 1, "x", "v"); err != nil {
						b.Fatal(err)
					}
				}
				if got := lab.Counts(2).Waiting; got != c.waiting {
					b.Fatalf("%d puts wait, want %d", got, c.waiting)
				}
			})
		})
	}
}

// putLargeValues measures puts of 1 MiB to 12 keys. The clients use all nodes, and do not wait for commits.
func putLargeValues(b *testing.B, puts int, filler string) {
	measureMemory(b, 0, func(lab *cluster.Live) {
		putConcurrently(b, puts, 8, func(i int, _, number string) error {
			return lab.Offer(view.NodeID(1+i%3), fmt.Sprint("/key", i%12), number+strings.Repeat(filler, 1<<20-len(number)))
		})
	})
}

// measureMemory starts a cluster that n1 leads, gives it to load, and reports the peak of the memory.
func measureMemory(b *testing.B, tick time.Duration, load func(*cluster.Live)) {
	disk.SetSegmentBytes(live.SegmentBytes)
	for b.Loop() {
		debug.FreeOSMemory()
		ctx, stop := context.WithCancel(b.Context())
		var background sync.WaitGroup
		var peak uint64
		background.Go(func() { paceGC(ctx) })
		background.Go(func() { peak = peakBytes(ctx) })

		config := live.Config{Settings: live.Defaults(3), DataDir: b.TempDir(), Keep: defaultKeep, Tick: tick}
		config.Peers = []string{"http://127.0.0.1:0", "http://127.0.0.1:0", "http://127.0.0.1:0"}
		config.Settings.Election = labtest.LongestElection // a busy machine must not change the leader
		c, err := live.Start(config)
		if err != nil {
			b.Fatal(err)
		}
		doLive(b, c.Lab(), "settle", "campaign 1", "until all(1..3, node(#).lead == 1)", "resume")
		load(c.Lab())
		stop()
		background.Wait()
		b.ReportMetric(float64(peak)/1e6, "peak-MB")
		if err := c.Close(); err != nil {
			b.Fatal(err)
		}
	}
}

// peakBytes returns the most memory that Go has held from the system until ctx ends.
func peakBytes(ctx context.Context) (peak uint64) {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	for range endpoint.Every(ctx, 10*time.Millisecond) {
		metrics.Read(samples)
		peak = max(peak, samples[0].Value.Uint64()-samples[1].Value.Uint64())
	}
	return peak
}

func doLive(b *testing.B, lab *cluster.Live, lines ...string) {
	s := session.Live(lab)
	for _, line := range lines {
		if _, err := s.Do(line); err != nil {
			b.Fatalf("%s: %v", line, err)
		}
	}
}

// putConcurrently makes 16 clients call put for 50 keys in turn. Each value has its own memory, like that of a request.
func putConcurrently(b *testing.B, count, valueBytes int, put func(i int, key, value string) error) {
	var next atomic.Int64
	var clients sync.WaitGroup
	for range 16 {
		clients.Go(func() {
			for i := int(next.Add(1)); i <= count; i = int(next.Add(1)) {
				if err := put(i, fmt.Sprint("/key", i%50), strings.Repeat(fmt.Sprintf("%08d", i), valueBytes/8)); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	clients.Wait()
}

func putAndWait(lab *cluster.Live, via view.NodeID, key, value string) error {
	answer := make(chan error, 1)
	if err := lab.Ask(view.PutRequest, via, key, value, func(a realtime.Answer) { answer <- a.Err }); err != nil {
		return err
	}
	return <-answer
}
