package act

import (
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// NextReady runs the schedule until the nodes have taken count Readies with more than heartbeats. It ends early, and without
// an error, if two election timeouts pass without such a Ready: see Idle.
func NextReady(c *sim.Cluster, count int) error {
	if err := checkPaused(c, "next"); err != nil {
		return err
	}
	for end := c.Log.Tick + idleTicks(c); count > 0; {
		first := c.Log.Len()
		did, err := c.Schedule.NextUpTo(end)
		if err == nil && !did && c.Log.Tick < end {
			return anyUp(c, "next")
		}
		if err != nil || !did {
			return err
		}
		for i := first; i < c.Log.Len(); i++ { // watched processes can add steps
			if c.Log.History.Step(i).NewReady() != nil {
				count, end = count-1, c.Log.Tick+idleTicks(c)
			}
		}
	}
	return nil
}

// idleTicks is more than the longest election timeout that raft chooses.
func idleTicks(c *sim.Cluster) int { return 2 * c.Settings.Election }

// Idle returns a text if one command has run for two election timeouts up to step at, and no node has taken a Ready with
// more than heartbeats meanwhile. Otherwise the text is nil. idle is set if nothing waits either.
func Idle(c *sim.Cluster, at int) (text *say.Text, idle bool) {
	h := c.Log.History
	last, ticks := h.Step(at), idleTicks(c)
	for i := at; h.Step(i).Tick > last.Tick-ticks; i-- {
		if s := h.Step(i); i <= h.Oldest() || s.Command != last.Command || s.NewReady() != nil {
			return nil, false
		}
	}
	if waits := unfinished(&last.View); waits != nil {
		return say.New("no new Ready in %d ticks, but %s", ticks, waits), false
	}
	return say.New("the cluster is idle: no new Ready in %d ticks", ticks), true
}

// unfinished names a stall, a Ready or a message that is not over, nil if there is none.
func unfinished(v *view.View) say.Sayer {
	for _, n := range v.Nodes {
		switch {
		case !n.Up:
		case n.StalledLane() != view.NoLane:
			return n.SayStall(n.StalledLane())
		case n.FsyncLeft > 0:
			return n.SayDisk()
		case nodefacts.Halt(n) != nil:
			return nodefacts.Halt(n)
		case n.ReadyWaiting:
			return say.New("a Ready waits at %v", n.ID)
		}
	}
	for _, m := range v.Messages {
		if !m.IsPlainHeartbeat() {
			return say.New("a %v is on its way to %v", m.Type, m.To)
		}
	}
	return nil
}
