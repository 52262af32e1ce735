package act

import (
	"cmp"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Stage runs the next count stages of node id's start or Ready. It takes the next Ready if there is no
// current one. A node with lanes goes on in the order of the schedule.
func Stage(c *sim.Cluster, id view.NodeID, count int) error {
	m, err := working(c, "stage", id)
	if err := cmp.Or(err, checkPaused(c, "stage")); err != nil {
		return err
	}
	for i := range count {
		if m.Process() == nil {
			return nil // it has crashed: see CrashAt
		}
		if !m.HasReady() {
			return noReady("stage", m, i)
		}
		if !m.IsBusy() {
			if err := c.Host.Work(m); err != nil { // it takes the Ready
				return err
			}
		}
		if !m.IsBusy() {
			continue // the node's loop has no stage for this Ready
		}
		if err := c.Host.Work(m); err != nil {
			return err
		}
	}
	return nil
}

// Ready runs all remaining stages of node id's start or current Ready. If there is no current one, it
// takes the next Ready first. A node with lanes runs all of them until they are idle or stalled.
func Ready(c *sim.Cluster, id view.NodeID) error {
	m, err := working(c, "ready", id)
	if err := cmp.Or(err, checkPaused(c, "ready")); err != nil {
		return err
	}
	if !m.HasReady() {
		return noReady("ready", m, 0)
	}
	return c.Host.Finish(m)
}

// noReady returns the error for a node that has no Ready. ran is the number of stages that the
// command has already run.
func noReady(command string, m *sim.Member, ran int) error {
	if err := m.CheckNotInFsync(command); err != nil {
		return err
	}
	if m.Now.Loop == view.EmptyLoop {
		return say.Errorf("%s: the Ready loop of %v is empty, so it never asks raft for a Ready; \"loop\" gives it stages", command, m.ID)
	}
	if halt := nodefacts.Halt(&m.Now); halt != nil {
		return say.Errorf("%s: %s", command, halt)
	}
	for _, lane := range view.Lanes() {
		if rd, _ := m.Now.Work(lane); rd != nil && m.Now.StalledIn(lane) > 0 {
			return say.Errorf("%s: the %s of %v is stalled for %d more ticks, and its other lanes are idle", command, lane.Title(), m.ID, m.Now.StalledIn(lane))
		}
	}
	if ran > 0 {
		return say.Errorf("%s: %v has no Ready after %d stages; \"tick\", \"deliver\" or \"put\" can produce one", command, m.ID, ran)
	}
	return say.Errorf("%s: %v has no Ready; \"tick\", \"deliver\" or \"put\" can produce one", command, m.ID)
}

// StageIn runs the next count stages of one lane of node id. Raft's lane takes the next Ready if it has none. If no Ready
// waits, it gives raft the oldest responses.
func StageIn(c *sim.Cluster, id view.NodeID, lane view.Lane, count int) error {
	for range count {
		m, err := workingLane(c, "stage", id, lane)
		if err != nil {
			return err
		}
		if err := c.Host.StageIn(m, lane); err != nil || m.Node == nil {
			return err
		}
	}
	return nil
}

// ReadyIn runs the remaining stages that one lane of node id has for its next Ready.
func ReadyIn(c *sim.Cluster, id view.NodeID, lane view.Lane) error {
	m, err := workingLane(c, "ready", id, lane)
	if err != nil {
		return err
	}
	return c.Host.ReadyIn(m, lane)
}

// withLanes returns node id, which must be up and have lanes.
func withLanes(c *sim.Cluster, command string, id view.NodeID) (*sim.Member, error) {
	if !c.Settings.Async {
		return nil, say.Errorf("%s: a node has lanes only with AsyncStorageWrites; \"cluster raft=3.7 async=true\" starts such a cluster", command)
	}
	return up(c, command, id)
}

// workingLane returns node id, whose lane must have work and must not be stalled.
func workingLane(c *sim.Cluster, command string, id view.NodeID, lane view.Lane) (*sim.Member, error) {
	m, err := withLanes(c, command, id)
	if err != nil {
		return nil, err
	}
	if left := m.Now.StalledIn(lane); left > 0 {
		return nil, say.Errorf("%s: the %s of %v is stalled for %d more ticks; it continues after \"run %d\"", command, lane.Title(), id, left, left)
	}
	rd, _ := m.Now.Work(lane)
	switch {
	case rd != nil:
	case lane != view.RaftLane:
		return nil, say.Errorf("%s: the %s of %v has no %s in its queue", command, lane.Title(), id, lane.Message())
	case !m.Now.ReadyWaiting && !m.Now.HasResponses():
		return nil, noReady(command, m, 0)
	}
	return m, nil
}
