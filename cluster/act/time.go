package act

import (
	"cmp"
	"errors"

	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Tick ticks the raft of node id count times. The clock of the cluster does not move.
func Tick(c *sim.Cluster, id view.NodeID, count int) error {
	m, err := running(c, "tick", id)
	if err := cmp.Or(err, checkPaused(c, "tick")); err != nil {
		return err
	}
	if err := m.CheckNotInFsync("tick"); err != nil {
		return err
	}
	for range count {
		if m.Node == nil {
			return nil
		}
		if err := c.Host.Tick(m); err != nil {
			return err
		}
	}
	return nil
}

// TickAll advances the clock by count ticks. Each time it ticks every node that is up, in the order
// of their IDs.
func TickAll(c *sim.Cluster, count int) error {
	if err := cmp.Or(anyUp(c, "tick"), checkPaused(c, "tick")); err != nil {
		return err
	}
	if err := c.Schedule.FinishRound(); err != nil {
		return err
	}
	for range count {
		if err := c.Schedule.TickRound(); err != nil {
			return err
		}
	}
	return nil
}

// Settle processes Readies and delivers messages until nothing is pending. It does not tick. If ids
// are given, it processes only the Readies of these nodes, and delivers only messages to them.
func Settle(c *sim.Cluster, ids ...view.NodeID) error {
	if err := canSettle(c, ids); err != nil {
		return err
	}
	return c.Schedule.Settle(ids)
}

// SettleInRounds is Settle in the order of etcd raft's own tests.
func SettleInRounds(c *sim.Cluster, ids ...view.NodeID) error {
	if err := canSettle(c, ids); err != nil {
		return err
	}
	return c.Schedule.SettleInRounds(ids)
}

func canSettle(c *sim.Cluster, ids []view.NodeID) error {
	for _, id := range ids {
		if _, err := Local(c, "settle", id); err != nil {
			return err
		}
	}
	return checkPaused(c, "settle")
}

// Next makes the next count steps of the schedule.
func Next(c *sim.Cluster, count int) error {
	if err := checkPaused(c, "step"); err != nil {
		return err
	}
	for range count {
		if !c.Schedule.HasWork() {
			if err := anyUp(c, "step"); err != nil {
				return err
			}
		}
		if err := c.Schedule.Next(); err != nil {
			return err
		}
	}
	return nil
}

// Run runs the schedule for a number of ticks, and settles after each. If all nodes stop during the
// run, the clock still moves.
func Run(c *sim.Cluster, ticks int) error {
	if err := canRun(c, "run"); err != nil {
		return err
	}
	return c.Mode.Run(ticks)
}

// Until runs the schedule until holds returns true. It calls holds before the first step and after
// each one. within is a number of ticks. If they have passed and nothing is pending, or if no further
// step is possible, the error is a *view.Timeout.
func Until(c *sim.Cluster, holds func(*view.View) (bool, error), within int) error {
	if err := canRun(c, "until"); err != nil {
		return err
	}
	return c.Mode.Until(holds, within)
}

// errEnough ends the function that RunSteps calls.
var errEnough = errors.New("enough steps")

// RunSteps calls do, which runs a command, and ends that command after count steps. Then
// it returns nil. count must be at least 1. If do fails for another reason, for example with a
// *Violated at the last step, RunSteps returns that error. Calls can be nested.
func RunSteps(c *sim.Cluster, count int, do func() error) error {
	r := c.Log
	watch, end := r.Watch, r.Len()+count
	defer func() { r.Watch = watch }()
	r.Watch = func(step int) error {
		var err error
		if watch != nil {
			err = watch(step)
		}
		if err == nil && r.Len() == end {
			err = errEnough
		}
		return err
	}
	err := do()
	if errors.Is(err, errEnough) && r.Len() == end {
		return nil
	}
	return err
}
