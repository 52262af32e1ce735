//go:build unix && go1.26

package agent

import (
	"runtime"
	"slices"
	"strings"
	"time"
)

// This file finds the moment at which the program has done all that a command causes. A step ends there, so the work of
// other goroutines and the answers to clients belong to the same step in each run.

// handlerFrame is in the stack of each goroutine that serves an HTTP request.
const handlerFrame = "net/http.serverHandler.ServeHTTP("

// signalFrame is in the stack of the goroutine that waits for signals.
const signalFrame = "os/signal.signal_recv("

// waitingStates begin the states in which a goroutine waits for another one, for the network or for the clock.
var waitingStates = []string{"chan ", "select", "sync.", "IO wait", "sleep", "coroutine"}

var (
	// restless has the goroutines that have not come to rest in time. No later command waits for them.
	restless []string
	// hasOtherServer is set once a request has not been seen in a handler of net/http.
	hasOtherServer bool
	stacks         = make([]byte, 64<<10)
)

// activity says what the other goroutines do.
type activity struct {
	// busy has the names of those that do not wait.
	busy         []string
	inSystemCall bool
	handlers     int64
	// awaitingSignals is 1 if the program has called signal.Notify.
	awaitingSignals uint64
}

// awaitRest returns when all other goroutines wait, each request without an answer has reached its handler, and no bytes of
// a request or an answer are on their way to a goroutine.
func awaitRest() {
	if isQuiet() {
		return
	}
	var underWay, inCall awakeTime
	for began, receivedMiB := thisMoment(), currentTraffic().receivedMiB; ; {
		runtime.Gosched()
		requests, before := unanswered.Load(), currentTraffic()
		if before.receivedMiB > receivedMiB { // a long answer takes its time, and maxAnswerBytes ends it
			began, receivedMiB = thisMoment(), before.receivedMiB
			underWay, inCall = awakeTime{}, awakeTime{}
		}
		a := survey()
		lacksHandler := a.handlers < requests && !hasOtherServer
		isOnTheWay := lacksHandler || before.isInTransit || currentTraffic() != before
		isStuckInCall := a.inSystemCall && inCall.add() > patience
		switch {
		case a.busy == nil && !isOnTheWay:
			outsideGoAtRest, hasNewRequest = a.awaitingSignals, false
			return
		case a.busy == nil && underWay.add() > patience:
			hasOtherServer = hasOtherServer || lacksHandler
			abandonTraffic()
			return
		case isStuckInCall, a.busy != nil && time.Since(began.wall) > patience && !began.isHeldUp(a, patience):
			restless = append(restless, a.busy...)
			return
		case a.busy == nil || a.inSystemCall:
			time.Sleep(20 * time.Microsecond) // Go polls the network only while no goroutine can run
		}
	}
}

func survey() (a activity) {
	size := runtime.Stack(stacks, true)
	for ; size == len(stacks); size = runtime.Stack(stacks, true) {
		stacks = make([]byte, 2*len(stacks))
	}
	for _, stack := range strings.Split(string(stacks[:size]), "\n\n")[1:] { // the first one is the caller's
		if strings.Contains(stack, handlerFrame) {
			a.handlers++
		}
		if strings.Contains(stack, signalFrame) {
			a.awaitingSignals++
		}
		if name, state, _ := strings.Cut(stack, " ["); !isWaiting(state) && !slices.Contains(restless, name) {
			a.busy = append(a.busy, name)
			a.inSystemCall = a.inSystemCall || strings.HasPrefix(state, "syscall")
		}
	}
	return a
}

// isWaiting reads the state of a goroutine, which its frames follow.
func isWaiting(state string) bool {
	if strings.HasPrefix(state, "syscall") {
		return strings.Contains(state, signalFrame)
	}
	return slices.ContainsFunc(waitingStates, func(prefix string) bool { return strings.HasPrefix(state, prefix) })
}
