package cluster

import (
	"errors"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Paused reports whether the cluster is paused. halt is the violation or breakpoint that has paused
// it, nil if it was a command.
func (l *Live) Paused() (paused bool, halt error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.paused, l.halt
}

func (l *Live) runsByItself() bool { return !l.paused }

// Pause stops the clock and the Ready loops, after the stages that run now. Messages that arrive
// wait to be delivered.
func (l *Live) Pause() error {
	if !l.paused {
		l.setPaused(true, nil)
	}
	return nil
}

// Resume ends a pause, and delivers the reports and messages that arrived meanwhile.
func (l *Live) Resume() error {
	l.setPaused(false, nil)
	for len(l.reports) > 0 {
		r := l.reports[0]
		l.reports = l.reports[1:]
		if err := l.report(r); err != nil {
			return err
		}
	}
	if err := l.deliverDue(); err != nil {
		return err
	}
	l.release()
	return nil
}

// deliverDue delivers the messages that had to wait for the end of a pause, a stall or a delay, and
// are due now.
func (l *Live) deliverDue() error {
	for i := l.pendingMessage(nil); i >= 0; i = l.pendingMessage(nil) {
		if err := l.deliver(i); err != nil {
			return err
		}
	}
	return nil
}

func (l *Live) setPaused(paused bool, halt error) {
	l.paused, l.halt = paused, halt
	l.pauseChanged.Broadcast()
}

// errAwaited is the error that pauses the cluster when the condition that a command waits for
// holds.
var errAwaited = errors.New("the condition holds")

// await lets the cluster run until done returns true after a step, or until something else pauses
// the cluster. Then the cluster is paused. If done returns true at once, await changes nothing. The
// Lab is unlocked while the cluster runs.
func (l *Live) await(done func() (bool, error)) error {
	if ok, err := done(); ok || err != nil {
		return err
	}
	l.awaited = done
	err := l.Resume()
	l.stages.Unlock()
	for err == nil && !l.paused {
		l.pauseChanged.Wait()
	}
	l.mu.Unlock()
	l.Lock()
	l.awaited = nil
	if err == nil {
		err = l.halt
	}
	l.setPaused(true, nil)
	if errors.Is(err, errAwaited) {
		return nil
	}
	return err
}

// checkAwaited returns an error if the waiting command must end. The error is errAwaited if the
// condition of the command holds.
func (l *Live) checkAwaited() error {
	if l.awaited == nil || l.paused {
		return nil
	}
	ok, err := l.awaited()
	switch {
	case err != nil:
		return err
	case ok:
		return errAwaited
	case l.allDown(): // no step follows
		return say.Errorf("no node is up any more; restart one")
	}
	return nil
}

// run waits for a number of ticks. After that the cluster is paused again if it was paused before.
func (l *Live) run(ticks int) error {
	paused, end := l.paused, l.tick+ticks
	err := l.await(func() (bool, error) { return l.tick > end || l.tick == end && l.round == 0, nil })
	if err == nil && !paused {
		err = l.Resume()
	}
	return err
}

func (l *Live) until(holds func(*view.View) (bool, error), within int) error {
	end := l.tick + within
	return l.await(func() (bool, error) {
		ok, err := holds(l.View())
		if !ok && err == nil && l.tick >= end {
			err = timeout(within)
		}
		return ok, err
	})
}

func (l *Live) waitForWire() bool {
	if !slices.ContainsFunc(l.net.InFlight(), func(f view.InFlight) bool { return f.Due == view.OnWire }) {
		return false
	}
	l.Unlock()
	l.outside.WaitForWire()
	l.Lock()
	return true
}
