//go:build unix && go1.26

package agent

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync/atomic"
)

// The stacks of all goroutines take half the time of a step. The scheduler's counters show the usual case
// without them: nothing else runs. They count a goroutine that waits for the garbage collector as waiting, so the collector
// runs between two commands.

// goroutines has the scheduler's counters.
type goroutines struct {
	running, runnable, outsideGo uint64
	// ended counts those that have ended, without the ones of spawn.
	ended uint64
}

var (
	counters = []metrics.Sample{
		{Name: "/sched/goroutines/running:goroutines"},
		{Name: "/sched/goroutines/runnable:goroutines"},
		{Name: "/sched/goroutines/not-in-go:goroutines"},
		{Name: "/sched/goroutines-created:goroutines"},
		{Name: "/sched/goroutines:goroutines"},
	}
	// atRest has the counters of the last time that the stacks have shown a program at rest. A program that waits for signals
	// has one goroutine outside of Go.
	atRest goroutines
	// hasNewRequest is set until the stacks have shown that the last request has arrived.
	hasNewRequest bool
	spawnedEnded  atomic.Uint64
)

// spawn runs a part of a command in a goroutine, because the program's code can block.
func spawn(do func()) {
	go func() {
		defer spawnedEnded.Add(1)
		do()
	}()
}

func countGoroutines() goroutines {
	metrics.Read(counters)
	value := func(i int) uint64 { return counters[i].Value.Uint64() }
	return goroutines{running: value(0), runnable: value(1), outsideGo: value(2), ended: value(3) - value(4) - spawnedEnded.Load()}
}

// noteRest notes that the stacks have shown a program at rest. before are the counters from before that look.
func noteRest(before goroutines, a activity) {
	atRest, hasNewRequest = goroutines{running: 1, outsideGo: a.awaitingSignals, ended: before.ended}, false
}

// isQuiet reports whether the program is at rest. It can also be at rest if isQuiet returns false.
//
// An answer that is on its way to the client makes no goroutine runnable. But a goroutine of net/http ends with its handler.
func isQuiet() bool {
	const maxYields = 3
	for range maxYields {
		runtime.Gosched()
		now := countGoroutines()
		othersWait := now.running == 1 && now.runnable == 0 && now.outsideGo == atRest.outsideGo
		if othersWait {
			handlersGoOn := now.ended == atRest.ended && !hasNewRequest && !hasOtherServer
			return unanswered.Load() == 0 || handlersGoOn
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
