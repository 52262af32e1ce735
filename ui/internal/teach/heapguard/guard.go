// Package heapguard keeps the live heap of a server below a limit, by stopping the guests who have allocated most.
//
// It predicts nothing. Go counts the allocations only of the whole process, so the bytes of each moment are shared among the
// commands that run in it. They count towards the command's cluster until the garbage collector has freed that cluster. So a
// guest's count is about an upper bound of the memory that they keep.
package heapguard

import (
	"cmp"
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"sync"
	"time"
)

// checkInterval is the time between two looks at the heap.
const checkInterval = 20 * time.Millisecond

// Guard has the accounts of all guests. It is safe for concurrent use.
type Guard struct {
	// read and collect stand for Go's runtime. Only tests replace them.
	read    func() heap
	collect func()

	// mu is also held during the collection that decides, so that no command allocates meanwhile.
	mu       sync.Mutex
	accounts []*Account
	// running has the meters of the commands that have the processor.
	running map[*Meter]bool
	// last is the newest reading.
	last heap
}

// heap is a reading of Go's heap.
type heap struct {
	// allocatedBytes and collections count from the start of the process.
	allocatedBytes, collections int64
	// liveBytes is what the last collection has kept. usedBytes also has the garbage, and all newer objects.
	liveBytes, usedBytes int64
}

// New returns a guard that only counts, until Run is called.
func New() *Guard { return &Guard{read: readHeap, collect: runtime.GC, running: map[*Meter]bool{}} }

func readHeap() heap {
	samples := []metrics.Sample{
		{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/cycles/total:gc-cycles"},
		{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/objects:bytes"},
	}
	metrics.Read(samples)
	value := func(i int) int64 { return int64(samples[i].Value.Uint64()) }
	return heap{value(0), value(1), value(2), value(3)}
}

// Run keeps the live heap below the limit, until ctx ends.
func (g *Guard) Run(ctx context.Context, limitBytes int64) {
	ticker := time.NewTicker(checkInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		for _, a := range g.check(limitBytes) {
			go func() { // a slow step of one guest must not hold up the guard
				a.free()
				debug.FreeOSMemory()
			}()
		}
	}
}

// check stops guests if the live heap has passed the limit, and returns their accounts.
func (g *Guard) check(limitBytes int64) (stopped []*Account) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.update()
	if g.excessBytes(g.last.usedBytes, limitBytes) > limitBytes/2 { // Go itself would wait until the heap has doubled
		g.mu.Unlock()
		g.collect()
		g.mu.Lock()
		g.update()
	}
	if g.excessBytes(g.last.liveBytes, limitBytes) <= 0 {
		return nil
	}
	g.collect() // a collection beside running commands counts their garbage as live
	g.update()
	largestFirst := slices.SortedStableFunc(slices.Values(g.accounts), func(a, b *Account) int { return cmp.Compare(b.bytes(), a.bytes()) })
	for _, a := range largestFirst {
		if !a.Stopped() && g.excessBytes(g.last.liveBytes, limitBytes) > 0 {
			a.stopped.Store(true)
			stopped = append(stopped, a)
		}
	}
	return stopped
}

// excessBytes returns how far a heap of this size is above the limit, without the clusters that are about to be freed. It
// returns 0 if the guests have less than a quarter of the limit: the presenter is then the cause, and stopping them is no help.
func (g *Guard) excessBytes(heapBytes, limitBytes int64) int64 {
	if heapBytes <= limitBytes {
		return 0
	}
	var ofGuests, leaving int64
	for _, a := range g.accounts {
		if a.Stopped() {
			leaving += a.bytes()
		} else {
			ofGuests += a.bytes()
		}
	}
	if ofGuests < limitBytes/4 {
		return 0
	}
	return heapBytes - min(leaving, limitBytes) - limitBytes
}

// update reads the heap, and shares the bytes since the last reading among the running commands. The caller holds g.mu.
func (g *Guard) update() {
	now := g.read()
	if now.collections != g.last.collections {
		g.accounts = slices.DeleteFunc(g.accounts, func(a *Account) bool {
			a.trim(now.liveBytes)
			return a.Stopped() && len(a.clusters) == 0 && len(a.meters) == 0
		})
	}
	for m := range g.running {
		m.bytes += (now.allocatedBytes - g.last.allocatedBytes) / int64(len(g.running))
	}
	g.last = now
}
