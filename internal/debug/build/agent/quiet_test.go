//go:build unix && go1.26

package agent

import (
	"os"
	"runtime"
	"runtime/debug"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// alone lets the test run as a program does, and waits until it is at rest.
func alone(t *testing.T) {
	threads, percent := runtime.GOMAXPROCS(1), debug.SetGCPercent(-1)
	t.Cleanup(func() {
		runtime.GOMAXPROCS(threads)
		debug.SetGCPercent(percent)
	})
	patience, hasNewRequest = time.Minute, false
	for awaitRest(); !isQuiet(); awaitRest() { // Go's own goroutines can still have work
	}
}

func TestTheCountersShowNoRestWhileTheStacksShowWork(t *testing.T) {
	for name, work := range map[string]func(stop *atomic.Bool, pipe int){
		"it computes": func(stop *atomic.Bool, _ int) {
			for !stop.Load() {
				runtime.Gosched()
			}
		},
		"it is in a system call": func(_ *atomic.Bool, pipe int) { _, _ = syscall.Read(pipe, make([]byte, 1)) },
	} {
		t.Run(name, func(t *testing.T) {
			from, to, err := os.Pipe()
			if err != nil {
				t.Fatal(err)
			}
			defer from.Close()
			alone(t)
			var stop atomic.Bool
			ended := make(chan struct{})
			go func() {
				defer close(ended)
				work(&stop, int(from.Fd()))
			}()
			for range 20 {
				if isQuiet() || survey().busy == nil {
					t.Errorf("isQuiet is %v, and the stacks show %v", isQuiet(), survey().busy)
				}
			}
			stop.Store(true)
			to.Close()
			<-ended
		})
	}
}

func TestOnlyANewRequestNeedsTheStacks(t *testing.T) {
	alone(t)
	unanswered.Add(1)
	defer unanswered.Add(-1)
	if !isQuiet() {
		t.Error("a request that waits in its handler needs the stacks")
	}
	hasNewRequest = true
	if isQuiet() {
		t.Error("a new request counts as arrived")
	}
}

func TestANapLastsUntilItIsEnded(t *testing.T) {
	reset()
	alone(t)
	holdsNaps.Store(true)
	defer holdsNaps.Store(false)
	var done atomic.Int64
	go func() {
		for range 3 {
			napOrSleep(time.Nanosecond)
			done.Add(1)
		}
	}()
	time.Sleep(time.Millisecond) // much longer than the naps ask for
	if awaitRest(); done.Load() != 0 {
		t.Fatal("a nap has ended by itself")
	}
	if endNaps(); done.Load() != 3 {
		t.Errorf("%d of 3 naps have ended", done.Load())
	}
}
