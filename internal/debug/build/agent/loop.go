//go:build unix && go1.26

package agent

import (
	"time"

	"raftviz/cluster/debuggee/wire"
)

var (
	// paused gets the line at which the loop has stopped, 0 for its select.
	paused = make(chan int, 1)
	resume = make(chan struct{})
	// isIdle is set while the loop has no Ready. Only the loop's goroutine uses it.
	isIdle bool
)

// Mark stands before each statement that processes a Ready. It returns when raftviz runs that statement.
func Mark(line int) {
	isIdle = false
	paused <- line
	<-resume
}

// Waits is a further case of the loop's select, so Go calls it whenever the loop gets there. The case is never chosen.
func Waits() <-chan struct{} {
	if !isIdle {
		isIdle = true
		rememberLoopGoroutine()
		paused <- 0
	}
	return nil
}

// awaitPause reports where the loop stops next. It reports nothing if the loop waits in Propose, or still runs after
// a time.
func awaitPause(limit time.Duration) {
	timer := time.NewTicker(limit)
	defer timer.Stop()
	if anyNaps() {
		announceNap()
	}
	for began := thisMoment(); ; {
		select {
		case line := <-paused:
			awaitRest()
			if !isHalted() {
				write(wire.Note{Kind: wire.Paused, Line: line})
			}
			return
		case <-halted:
			awaitRest()
			return
		case <-blocks:
			if awaitRest(); isLoopBlocked() && len(paused) == 0 {
				return
			}
		case <-napBegins:
			if awaitRest(); len(paused) == 0 { // the loop waits, perhaps for a goroutine that naps
				endNaps()
			}
		case <-timer.C:
			if !began.isHeldUp(survey(), limit) && len(paused) == 0 {
				reportStack()
				return
			}
		}
	}
}
