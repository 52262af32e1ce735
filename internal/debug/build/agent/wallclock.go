//go:build unix && go1.26

package agent

import (
	"sync/atomic"
	"time"
)

// A lab takes almost no real time, so a restarted node would apply its log at the time at which it has applied it before. So
// raftviz can move the clock that the user's files read. The build wraps their uses: time.Now becomes Now(time.Now).

// laterSeconds is wire.Command.LaterSeconds.
var laterSeconds atomic.Int64

func lead() time.Duration { return time.Duration(laterSeconds.Load()) * time.Second }

func programTime() time.Time { return time.Now().Add(lead()) }

// Now wraps time.Now.
func Now(func() time.Time) func() time.Time { return programTime }

// Since wraps time.Since.
func Since(func(time.Time) time.Duration) func(time.Time) time.Duration {
	return func(t time.Time) time.Duration { return programTime().Sub(t) }
}

// Until wraps time.Until.
func Until(func(time.Time) time.Duration) func(time.Time) time.Duration {
	return func(t time.Time) time.Duration { return t.Sub(programTime()) }
}

// ownTicks gets the time of each call of Tick, while timeTick waits for one.
var ownTicks = make(chan time.Time)

// NoteTick stands in for the program's call of Node.Tick.
func NoteTick() {
	select {
	case ownTicks <- time.Now():
	default:
	}
}

// timeTick returns the time between two of the program's calls of Tick, 0 if they do not come in time.
func timeTick() time.Duration {
	var at [2]time.Time
	for i := range at {
		select {
		case at[i] = <-ownTicks:
		case <-time.After(startPatience):
			return 0
		}
	}
	return at[1].Sub(at[0])
}
