//go:build unix && go1.26

package agent

import (
	"sync"
	"sync/atomic"
	"time"
)

// A nap is a short call of time.Sleep beside the Ready loop and the handlers. It stands for slow work, as of a goroutine that
// applies entries. On the real clock it would end in another step in each run. So it lasts until the node gets a tick or a
// request, or until the loop waits.

var (
	// holdsNaps is set between the start of the program and its removal.
	holdsNaps atomic.Bool

	napsMu sync.Mutex
	// naps has a channel for each goroutine that naps, oldest first. Closing it ends the nap.
	naps []chan struct{}
	// napBegins gets a value when a nap begins.
	napBegins = make(chan struct{}, 1)
)

// napOrSleep is time.Sleep outside of a handler.
func napOrSleep(d time.Duration) {
	if d <= 0 || d > tickDuration || !holdsNaps.Load() || isLoopGoroutine() {
		time.Sleep(d)
		return
	}
	ends := make(chan struct{})
	napsMu.Lock()
	naps = append(naps, ends)
	napsMu.Unlock()
	announceNap()
	<-ends
}

func announceNap() {
	select {
	case napBegins <- struct{}{}:
	default:
	}
}

func takeNaps() (all []chan struct{}) {
	napsMu.Lock()
	defer napsMu.Unlock()
	all, naps = naps, nil
	return all
}

func anyNaps() bool {
	napsMu.Lock()
	defer napsMu.Unlock()
	return len(naps) > 0
}

// endNaps ends the naps, and those that follow them. A goroutine that polls never stops napping, so it gives up after some.
func endNaps() {
	const maxRounds = 10
	for round := 0; round < maxRounds && anyNaps(); round++ {
		for _, ends := range takeNaps() {
			close(ends)
			awaitRest()
		}
	}
}
