//go:build unix && go1.22

package agent

import (
	"bytes"
	"context"
	"runtime/debug"
	"slices"
	"sync"
	"time"
)

// A request must not time out while the user looks at a step. So the timers that a handler starts count the node's ticks.
// The build wraps the user's calls: time.After(d) becomes After(time.After)(d).

// tickDuration is the one of raftexample.
const tickDuration = 100 * time.Millisecond

var (
	timersMu sync.Mutex
	timers   []*timer
)

type timer struct {
	left time.Duration
	fire func()
}

func startTimer(d time.Duration, fire func()) {
	timersMu.Lock()
	defer timersMu.Unlock()
	timers = append(timers, &timer{d, fire})
}

func advanceClock() {
	timersMu.Lock()
	defer timersMu.Unlock()
	for _, t := range timers {
		if t.left -= tickDuration; t.left <= 0 {
			t.fire()
		}
	}
	timers = slices.DeleteFunc(timers, func(t *timer) bool { return t.left <= 0 })
}

func inHandler() bool { return bytes.Contains(debug.Stack(), []byte(handlerFrame)) }

// After wraps time.After.
func After(after func(time.Duration) <-chan time.Time) func(time.Duration) <-chan time.Time {
	if !inHandler() {
		return after
	}
	return func(d time.Duration) <-chan time.Time {
		fired := make(chan time.Time, 1)
		startTimer(d, func() { fired <- time.Now() })
		return fired
	}
}

// Sleep wraps time.Sleep.
func Sleep(sleep func(time.Duration)) func(time.Duration) {
	if !inHandler() {
		return sleep
	}
	return func(d time.Duration) { <-After(time.After)(d) }
}

type timeoutFunc = func(context.Context, time.Duration) (context.Context, context.CancelFunc)

// WithTimeout wraps context.WithTimeout.
func WithTimeout(withTimeout timeoutFunc) timeoutFunc {
	if !inHandler() {
		return withTimeout
	}
	return func(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
		ctx, cancel := context.WithCancelCause(parent)
		startTimer(d, func() { cancel(context.DeadlineExceeded) })
		return timedContext{ctx}, func() { cancel(context.Canceled) }
	}
}

// timedContext has the error of a real timeout.
type timedContext struct{ context.Context }

func (c timedContext) Err() error { return context.Cause(c.Context) }
