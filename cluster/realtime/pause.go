package realtime

import (
	"errors"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Paused reports whether the cluster is paused. halt is the violation or breakpoint that has paused
// it, nil if it was a command.
func (d *Driver) Paused() (paused bool, halt error) {
	d.locks.State.Lock()
	defer d.locks.State.Unlock()
	return d.paused, d.halt
}

func (d mode) RunsByItself() bool { return !d.paused }

// Pause stops the clock and the Ready loops, after the stages that run now. Messages that arrive
// wait to be delivered.
func (d *Driver) Pause() error {
	if !d.paused {
		d.setPaused(true, nil)
	}
	return nil
}

// Resume ends a pause, and delivers the reports and messages that arrived meanwhile.
func (d *Driver) Resume() error {
	d.setPaused(false, nil)
	for len(d.reports) > 0 {
		r := d.reports[0]
		d.reports = d.reports[1:]
		if err := d.report(r); err != nil {
			return err
		}
	}
	if err := d.deliverDue(); err != nil {
		return err
	}
	d.release()
	return nil
}

// deliverDue delivers the messages that had to wait for the end of a pause, a stall or a delay, and
// are due now.
func (d *Driver) deliverDue() error {
	for i := d.sim.Wire.NextDue(nil); i >= 0; i = d.sim.Wire.NextDue(nil) {
		if err := d.sim.Mode.Deliver(i); err != nil {
			return err
		}
	}
	return nil
}

func (d *Driver) setPaused(paused bool, halt error) {
	d.paused, d.halt = paused, halt
	d.pauseChanged.Broadcast()
}

// errAwaited is the error that pauses the cluster when the condition that a command waits for
// holds.
var errAwaited = errors.New("the condition holds")

// await lets the cluster run until done returns true after a step, or until something else pauses
// the cluster. Then the cluster is paused. If done returns true at once, await changes nothing. The
// lock is released while the cluster runs.
func (d *Driver) await(done func() (bool, error)) error {
	if ok, err := done(); ok || err != nil {
		return err
	}
	d.awaited = done
	err := d.Resume()
	d.locks.stages.Unlock()
	for err == nil && !d.paused {
		d.pauseChanged.Wait()
	}
	d.locks.State.Unlock()
	d.locks.Lock()
	d.awaited = nil
	if err == nil {
		err = d.halt
	}
	d.setPaused(true, nil)
	if errors.Is(err, errAwaited) {
		return nil
	}
	return err
}

// checkAwaited returns an error if the waiting command must end. The error is errAwaited if the
// condition of the command holds.
func (d *Driver) checkAwaited() error {
	if d.awaited == nil || d.paused {
		return nil
	}
	ok, err := d.awaited()
	switch {
	case err != nil:
		return err
	case ok:
		return errAwaited
	case d.sim.Members.AllDown(): // no step follows
		return say.Errorf("no node is up any more; restart one")
	}
	return nil
}

// Run waits for a number of ticks. After that the cluster is paused again if it was paused before.
func (d mode) Run(ticks int) error {
	paused, end := d.paused, d.sim.Log.Tick+ticks
	err := d.await(func() (bool, error) {
		return d.sim.Log.Tick > end || d.sim.Log.Tick == end && d.sim.Log.Round == 0, nil
	})
	if err == nil && !paused {
		err = d.Resume()
	}
	return err
}

func (d mode) Until(holds func(*view.View) (bool, error), within int) error {
	end := d.sim.Log.Tick + within
	return d.await(func() (bool, error) {
		ok, err := holds(d.sim.Log.View())
		if !ok && err == nil && d.sim.Log.Tick >= end {
			err = view.TimeoutAfter(within)
		}
		return ok, err
	})
}

func (d mode) WaitForWire() bool {
	if !slices.ContainsFunc(d.sim.Net.InFlight(), func(f view.InFlight) bool { return f.Due == view.OnWire }) {
		return false
	}
	d.locks.Unlock()
	d.outside.WaitForWire()
	d.locks.Lock()
	return true
}
