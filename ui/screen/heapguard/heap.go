package heapguard

import (
	"runtime/metrics"
	"time"
)

// heap is a reading of Go's heap.
type heap struct {
	// allocatedBytes and collections count from the start of the process.
	allocatedBytes, collections int64
	// liveBytes is what the last collection has kept. usedBytes also has the garbage, and all newer objects.
	liveBytes, usedBytes int64
}

func readHeap() heap {
	samples := []metrics.Sample{
		{Name: "/gc/heap/allocs:bytes"}, {Name: "/gc/cycles/total:gc-cycles"},
		{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/objects:bytes"},
	}
	metrics.Read(samples)
	value := func(i int) int64 { return int64(samples[i].Value.Uint64()) }
	return heap{value(0), value(1), value(2), value(3)}
}

// sweepTime is how long collectWith waits for the sweep after a collection.
const sweepTime = 200 * time.Millisecond

// collectWith returns when a collection that began after the call has measured the live heap. gc is runtime.GC, which also
// waits for the sweep. That sweep yields after each span, and takes minutes while other goroutines use all processors. A
// second collection finishes it at once. The first one that ends can have begun before the call.
func collectWith(gc func()) {
	before, done := readHeap().collections, make(chan struct{})
	go func() {
		gc()
		close(done)
	}()
	ticker := time.NewTicker(sweepTime)
	defer ticker.Stop()
	for sweepTicks := 0; ; {
		select {
		case <-done:
			return
		case <-ticker.C:
		}
		ended := readHeap().collections - before
		if ended >= 2 {
			return
		}
		if ended == 1 {
			sweepTicks++
		}
		if sweepTicks == 2 { // a whole sweepTime has passed
			go gc()
		}
	}
}
