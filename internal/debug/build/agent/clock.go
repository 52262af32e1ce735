//go:build unix && go1.26

package agent

import (
	"bytes"
	"context"
	"reflect"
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
	// due is the time at which left would be over on the real clock. It moves between two commands.
	due  time.Time
	fire func()
}

func startTimer(d time.Duration, fire func()) *timer {
	timersMu.Lock()
	defer timersMu.Unlock()
	t := &timer{d, programTime().Add(d), fire}
	timers = append(timers, t)
	return t
}

// anchorDeadlines makes time.Until of each deadline the time that is left in ticks, however long the user has paused.
func anchorDeadlines() {
	timersMu.Lock()
	defer timersMu.Unlock()
	now := programTime()
	for _, t := range timers {
		t.due = now.Add(t.left)
	}
}

func advanceClock() {
	timersMu.Lock()
	defer timersMu.Unlock()
	for _, t := range timers {
		t.left, t.due = t.left-tickDuration, t.due.Add(-tickDuration)
		if t.left <= 0 {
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
		if d <= 0 {
			return after(d)
		}
		fired := make(chan time.Time, 1)
		startTimer(d, func() { fired <- programTime() })
		return fired
	}
}

// Sleep wraps time.Sleep.
func Sleep(func(time.Duration)) func(time.Duration) {
	if !inHandler() {
		return napOrSleep
	}
	return func(d time.Duration) { <-After(time.After)(d) }
}

type timeoutFunc = func(context.Context, time.Duration) (context.Context, context.CancelFunc)

// WithTimeout wraps context.WithTimeout.
func WithTimeout(withTimeout timeoutFunc) timeoutFunc {
	if !inHandler() {
		return withTimeout
	}
	return withTicks
}

func withTicks(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	if d <= 0 || parent == nil {
		return context.WithTimeout(parent, d)
	}
	const never = 100 * 365 * 24 * time.Hour
	ctx, cancel := context.WithTimeout(withoutDeadline{parent}, never)
	return timedContext{ctx, parent, startTimer(d, expiryOf(ctx))}, cancel
}

// expiryOf returns a function that lets the real timer of a context fire at once. Only that timer gives the context, and all
// that are derived from it, the error DeadlineExceeded. The package context has no other way to do that.
func expiryOf(ctx context.Context) func() {
	field := reflect.ValueOf(ctx).Elem().FieldByName("timer")
	if !field.IsValid() || field.Type() != reflect.TypeFor[*time.Timer]() {
		Refuse("the package context of this version of Go")
	}
	realTimer := (*time.Timer)(field.UnsafePointer())
	return func() {
		if ctx.Err() == nil { // else it has no timer
			realTimer.Reset(0)
			<-ctx.Done()
		}
	}
}

// withoutDeadline makes context.WithTimeout start a timer, which it does not do below an earlier deadline.
type withoutDeadline struct{ context.Context }

func (withoutDeadline) Deadline() (time.Time, bool) { return time.Time{}, false }

// timedContext is a context whose timeout counts ticks.
type timedContext struct {
	context.Context
	parent context.Context
	timer  *timer
}

func (c timedContext) Deadline() (time.Time, bool) {
	timersMu.Lock()
	own := c.timer.due
	timersMu.Unlock()
	if inherited, has := c.parent.Deadline(); has && inherited.Before(own) {
		return inherited, true
	}
	return own, true
}

// ticksKey is a key that only a timedContext has.
type ticksKey struct{}

func (c timedContext) Value(key any) any {
	if key == (ticksKey{}) {
		return true
	}
	return c.Context.Value(key)
}

func countsTicks(ctx context.Context) bool { return ctx.Value(ticksKey{}) != nil }
