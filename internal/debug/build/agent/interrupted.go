//go:build unix && go1.22

package agent

import (
	"runtime"
	"runtime/metrics"
	"sync/atomic"
	"time"
)

// This file finds out whether it is safe to read a map. The program has one thread, so a goroutine is only in the middle of a
// write if Go has interrupted it. It then counts as runnable.

// uninterrupted is half of the time after which Go interrupts a goroutine: forcePreemptNS in its runtime.
const uninterrupted = 5 * time.Millisecond

var (
	// yielding is 1 while the agent lets the program run.
	yielding atomic.Uint64
	// linesMu guards runnable and restedAt. That is the beginning of the last command at which all goroutines have waited.
	runnable = []metrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}}
	restedAt time.Time
)

func yield() {
	yielding.Store(1)
	runtime.Gosched()
	yielding.Store(0)
}

// noteCommand is called at the beginning of a command.
func noteCommand() {
	linesMu.Lock()
	defer linesMu.Unlock()
	if restedAt = (time.Time{}); !canBeInterrupted() {
		restedAt = time.Now()
	}
}

// canBeInterrupted reports whether Go can have interrupted another goroutine. It is true if Go does not count them.
func canBeInterrupted() bool {
	if time.Since(restedAt) < uninterrupted {
		return false
	}
	metrics.Read(runnable)
	return !countsRunnable() || runnable[0].Value.Uint64() > yielding.Load()
}

func countsRunnable() bool { return runnable[0].Value.Kind() == metrics.KindUint64 }
