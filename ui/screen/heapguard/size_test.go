package heapguard

import (
	"runtime"
	"strings"
	"sync"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

func measureLiveBytes() int64 {
	runtime.GC()
	runtime.GC() // pools need two collections
	return readHeap().liveBytes
}

// This test measures the heap, so it is not parallel.
func TestSizeIsWhatTheHeapLosesWithASession(t *testing.T) {
	labtest.RealFiles(t)
	cases := []struct{ name, script string }{
		{"waiting proposals", "crash 1; fill 110000"},
		{"lost messages", "crash 1; fill 110000; settle"},
		{"messages in flight", "fill 20000; step 4; delay all 50; run 2"},
		{"a slow disk", "slow-disk all 100; put a 1; run 1; fill 110000"},
		{"a log from the WAL", "isolate 1; fill 30000; settle; crash 1; restart 1"},
		{"stores and snapshots", "fill 5000; settle"},
		{"large values", strings.Repeat("put x "+strings.Repeat("v", 900)+"; settle; ", 100) + "run 1"},
		{"forgotten steps", "run 400"},
		{"branches and undo", "crash 1; fill 30000; fork; fill 30000; fork; undo"},
		{"raft 3.7", "cluster raft=3.7; until leader != 0; isolate leader; fill 30000; settle"},
	}
	for _, c := range labtest.Sample(cases, 2) {
		s := session.ForGuest(session.Limits{Steps: 50_000, Kept: 4000, Branches: 8, Line: 1000})
		for _, line := range labtest.Lines("settle; campaign 1; settle; " + c.script) {
			if _, err := s.Do(line); err != nil {
				t.Fatal(c.name, err)
			}
		}
		size, with := Size(s), measureLiveBytes()
		shelf := s.Shelve(1 << 20)
		freed := with - measureLiveBytes()
		t.Logf("%s: Size is %d KiB, and the heap loses %d KiB", c.name, size>>10, freed>>10)
		if ratio := float64(size) / float64(freed); ratio < 0.75 || ratio > 1.15 {
			t.Errorf("%s: the ratio is %.2f", c.name, ratio)
		}
		runtime.KeepAlive(shelf)
	}
}

func BenchmarkSize(b *testing.B) {
	s := session.New("")
	defer s.Close()
	for _, line := range labtest.Lines("until leader != 0; run 300; slow-disk all 100; put a 1; run 1" + strings.Repeat("; fill 110000", 4)) {
		if _, err := s.Do(line); err != nil {
			b.Fatal(err)
		}
	}
	for b.Loop() {
		b.SetBytes(Size(s))
	}
}

func TestSizeFindsMemoryBehindEachKindOfValueOnce(t *testing.T) {
	t.Parallel()
	type link struct {
		next *link
		data []byte
	}
	const mib = 1 << 20
	data := make([]byte, mib)
	ring := &link{data: data}
	ring.next = &link{next: ring}
	links := []link{{data: data[: mib/2 : mib/2]}, {}, {data: data[mib/2:]}}
	for name, root := range map[string]any{
		"the capacity":          data[:1],
		"overlapping slices":    [][]byte{data[1001:], data[:5000:5000], data},
		"a string":              string(data),
		"a cycle":               ring.next,
		"a value of a map":      map[int]link{1: {data: data}},
		"a key of a map":        map[*link]bool{ring: true},
		"an array":              &[3]*link{2: ring},
		"a small struct":        struct{ l *link }{ring},
		"around a seen element": []any{&links[1], links},
	} {
		if size := Size(root); size < mib || size > mib+1000 {
			t.Errorf("%s: %d bytes", name, size)
		}
	}
}

func TestSizeLocksWhatOthersChange(t *testing.T) {
	t.Parallel()
	shared := &struct {
		mu    sync.Mutex
		cache *map[int]string
	}{cache: &map[int]string{}}
	var writer sync.WaitGroup
	writer.Go(func() {
		for i := range 20_000 {
			shared.mu.Lock()
			(*shared.cache)[i%100] = "x"
			shared.mu.Unlock()
		}
	})
	for range 100 {
		Size(shared) // without the lock, the runtime or the race detector ends the test
	}
	writer.Wait()
}
