package main

import (
	"context"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"raftviz/cluster/endpoint"
)

const (
	// maxGCPercent is Go's GOGC for a small heap. Recorded steps live long. With the usual value of 100, the garbage
	// collector takes a tenth of the time of a busy cluster.
	maxGCPercent = 200
	// garbageBytes is the most garbage that a heap may have before it is collected.
	garbageBytes = 256 << 20
	// minGCPercent keeps the collector from running all the time if a large store or --keep needs a large heap.
	minGCPercent = 50
	// paceTime is the time between two looks at the heap.
	paceTime = 100 * time.Millisecond
)

// paceGC adapts GOGC and the soft memory limit to the size of the heap until ctx ends.
func paceGC(ctx context.Context) {
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	last := 0
	given := debug.SetMemoryLimit(-1) // by GOMEMLIMIT
	defer debug.SetMemoryLimit(given)
	lastLimit := given
	for range endpoint.Every(ctx, paceTime) {
		metrics.Read(heap)
		if percent := gcPercent(heap[0].Value.Uint64()); percent != last {
			debug.SetGCPercent(percent)
			last = percent
		}
		if limit := min(given, softLimit(heap[0].Value.Uint64())); limit != lastLimit {
			debug.SetMemoryLimit(limit)
			lastLimit = limit
		}
	}
}

// gcPercent returns GOGC for a heap whose live objects have this size.
func gcPercent(liveBytes uint64) int {
	return int(min(max(100*garbageBytes/max(liveBytes, 1), minGCPercent), maxGCPercent))
}

// softLimit returns the memory above which Go collects garbage at once, and returns free pages to the system. Without it,
// the large buffers of snapshots leave gaps that the process keeps.
func softLimit(liveBytes uint64) int64 {
	return max(maxMemory, int64(liveBytes+liveBytes*minGCPercent/100))
}
