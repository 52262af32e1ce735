package interp

import (
	"reflect"
	"slices"
	"time"
	"unsafe"

	"raftviz/cluster/userloop/internal/vclock"
)

// clock is the time of a file. It follows the ticks of the host. A turn takes no tick, so the clock also skips ahead if
// the turn needs that, as for a sleep.
type clock struct {
	elapsed time.Duration
	// ticks is the number of the host's ticks that elapsed has.
	ticks int
	// timers are those that have not fired, the earliest first.
	timers []*timer
	// usesTime is set once the file has read the clock or started a timer.
	usesTime bool
	// lateSkips is the number of timers that the end of this turn has waited for.
	lateSkips int
	// hurried is set once time has passed only because the scheduler has held a goroutine back.
	hurried bool
}

const (
	// tickTime is the length of a tick in raftexample.
	tickTime = 100 * time.Millisecond
	// sliceTime is the length of a time slice, so that a goroutine can poll the clock.
	sliceTime = 10 * time.Millisecond
	// maxTimerTime keeps the clock from overflowing.
	maxTimerTime = 365 * 24 * time.Hour
	// maxLateSkips limits the timers that the end of a turn waits for. A ticker always has another one.
	maxLateSkips = 100
)

// timer is a timer or a ticker. It sends the time to its channel, or else starts its function.
type timer struct {
	due, period time.Duration
	channel     reflect.Value
	function    func()
	// turn is the turn in which it was started, and past what happens before that.
	turn int
	past vclock.Clock
}

// timePackage returns the compiled part of package time. Nothing in it reads the clock of the machine.
func timePackage() Package {
	return Package{
		"Time": (*time.Time)(nil), "Duration": (*time.Duration)(nil), "Month": (*time.Month)(nil),
		"Nanosecond": time.Nanosecond, "Microsecond": time.Microsecond, "Millisecond": time.Millisecond,
		"Second": time.Second, "Minute": time.Minute, "Hour": time.Hour,
		"Now": (*Machine).now, "ParseDuration": time.ParseDuration,
		"Unix": func(seconds, nanoseconds int64) time.Time { return time.Unix(seconds, nanoseconds).UTC() },
	}
}

// now returns the time. Each call takes a microsecond, so that no measured duration is zero.
func (m *Machine) now() time.Time {
	m.usesTime = true
	m.elapsed += time.Microsecond
	return time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC).Add(m.elapsed)
}

// startTimer returns a new *timer. period is 0 unless it is a ticker.
func (m *Machine) startTimer(after, period time.Duration, channel any, function func()) any {
	t := &timer{
		due: m.elapsed + min(after, maxTimerTime), period: min(period, maxTimerTime),
		channel: reflect.ValueOf(Unboxed(channel)), function: function, turn: m.turn, past: m.Release(),
	}
	m.usesTime, m.current.synchronises = true, true
	m.keep(unsafe.Pointer(t), recordBytes, 0)
	m.addTimer(t)
	return t
}

func (m *Machine) addTimer(t *timer) {
	at := len(m.timers)
	for at > 0 && m.timers[at-1].due > t.due {
		at--
	}
	m.timers = slices.Insert(m.timers, at, t)
}

// stopTimer stops a *timer, and reports whether it was active. As from Go 1.23 on, it leaves no value in the channel.
func (m *Machine) stopTimer(handle any) (active bool) {
	t := handle.(*timer)
	if i := slices.Index(m.timers, t); i >= 0 {
		m.timers, active = slices.Delete(m.timers, i, i+1), true
	}
	_, unread := t.channel.TryRecv()
	return active || unread
}

// advance adds to the clock, and fires the timers that are due.
func (m *Machine) advance(by time.Duration) {
	m.elapsed += max(by, 0)
	var due []*timer
	for len(m.timers) > 0 && m.timers[0].due <= m.elapsed {
		t := m.timers[0]
		m.timers = m.timers[1:]
		m.changes++
		if t.period > 0 {
			t.due = m.elapsed + t.period - (m.elapsed-t.due)%t.period
			m.addTimer(t)
		}
		due = append(due, t)
	}
	for _, t := range due { // a function can start the next timer at once
		m.fire(t)
	}
}

func (m *Machine) fire(t *timer) {
	if t.function != nil {
		m.start(t.function, t.past)
	} else if t.channel.TrySend(reflect.ValueOf(m.now())) && m.races != nil {
		m.races.object(t.channel.UnsafePointer()).sends = []vclock.Clock{t.past}
	}
}

// followTicks adds the ticks of the host since the last turn.
func (m *Machine) followTicks() {
	passed := m.Ticks() - m.ticks
	m.ticks += passed
	m.advance(time.Duration(passed) * tickTime)
}

func anyTimer(*timer) bool { return true }

// isOfTurn reports whether the work of this turn can depend on a timer. One of an earlier turn is rather a limit for the
// whole run.
func (m *Machine) isOfTurn(t *timer) bool { return t.turn == m.turn && m.turn > 0 || t.period > 0 }

// skipToTimer advances the clock to the first wanted timer that has an effect. It reports whether there is one.
func (m *Machine) skipToTimer(wanted func(*timer) bool) bool {
	i := slices.IndexFunc(m.timers, func(t *timer) bool { return wanted(t) && (t.function != nil || m.isAwaited(t.channel)) })
	if i < 0 {
		return false
	}
	m.advance(m.timers[i].due - m.elapsed)
	return true
}

// isAwaited reports whether a goroutine waits for an empty channel.
func (m *Machine) isAwaited(channel reflect.Value) bool {
	return channel.Len() == 0 && slices.ContainsFunc(m.blocked, func(s *selection) bool { return s.indexOf(channel) >= 0 })
}
