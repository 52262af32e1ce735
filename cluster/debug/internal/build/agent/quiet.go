//go:build unix && go1.22

package agent

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// The stacks of all goroutines take half the time of a step. From Go 1.26 on, the scheduler's counters show the usual case
// without them: nothing else runs. They count a goroutine that waits for the garbage collector as waiting, so the collector
// runs between two commands.

// goroutines counts the goroutines that do not wait.
type goroutines struct{ running, runnable, outsideGo uint64 }

var (
	counters = []metrics.Sample{
		{Name: "/sched/goroutines/running:goroutines"},
		{Name: "/sched/goroutines/runnable:goroutines"},
		{Name: "/sched/goroutines/not-in-go:goroutines"},
	}
	// atRest has the counts with only the agent running. A program that waits for signals has one goroutine outside of Go.
	atRest = goroutines{running: 1}
)

// countGoroutines returns the zero value if this version of Go does not count them.
func countGoroutines() goroutines {
	metrics.Read(counters)
	if counters[0].Value.Kind() != metrics.KindUint64 {
		return goroutines{}
	}
	return goroutines{counters[0].Value.Uint64(), counters[1].Value.Uint64(), counters[2].Value.Uint64()}
}

// isQuiet reports whether all other goroutines wait. They can also do so if it returns false.
func isQuiet() bool {
	const maxYields = 3
	for range maxYields {
		if runtime.Gosched(); countGoroutines() == atRest {
			return true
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
