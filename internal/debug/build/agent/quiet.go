//go:build unix && go1.26

package agent

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// The stacks of all goroutines take half the time of a step. The scheduler's counters show the usual case
// without them: nothing else runs. They count a goroutine that waits for the garbage collector as waiting, so the collector
// runs between two commands.

var (
	counters = []metrics.Sample{
		{Name: "/sched/goroutines/running:goroutines"},
		{Name: "/sched/goroutines/runnable:goroutines"},
		{Name: "/sched/goroutines/not-in-go:goroutines"},
	}
	// outsideGoAtRest counts the goroutines outside of Go when the stacks have last shown a program at rest. A program that
	// waits for signals has one.
	outsideGoAtRest uint64
	// hasNewRequest is set until the stacks have shown that the last request has reached its handler.
	hasNewRequest bool
)

// isQuiet reports whether the program is at rest. It can also be at rest if isQuiet returns false.
func isQuiet() bool {
	const maxYields = 3
	for range maxYields {
		runtime.Gosched()
		before := currentTraffic()
		metrics.Read(counters)
		running, runnable, outsideGo := counters[0].Value.Uint64(), counters[1].Value.Uint64(), counters[2].Value.Uint64()
		if running == 1 && runnable == 0 && outsideGo == outsideGoAtRest {
			mayLackHandler := hasNewRequest && unanswered.Load() > 0
			return !mayLackHandler && !before.isInTransit && currentTraffic() == before
		}
	}
	return false
}

const (
	// minGarbageBytes is the least growth of the heap between two collections.
	minGarbageBytes = 8 << 20
	// collectorLimitBytes is the memory at which Go collects within a command.
	collectorLimitBytes = maxMemoryBytes / 2
)

var heap = []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}, {Name: "/gc/heap/live:bytes"}}

func takeOverCollector() {
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(collectorLimitBytes)
}

// collectGarbage collects when the heap has doubled, as Go does.
func collectGarbage() {
	metrics.Read(heap)
	if size, live := heap[0].Value.Uint64(), heap[1].Value.Uint64(); size > live+max(live, minGarbageBytes) {
		runtime.GC()
	}
}
