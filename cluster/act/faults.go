package act

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Crash kills the process of node id, so that the data in the WAL's buffer is lost. If power is
// set, its machine loses power, and all data without an fsync is lost too.
func Crash(c *sim.Cluster, id view.NodeID, power bool) error {
	if why := rulesOf(c).StaysDown(id); why != nil {
		return refuse(c, view.KindControl, id, why)
	}
	m, err := withProcess(c, "crash", id)
	if err != nil {
		return err
	}
	serviceOf(c).BeforeCrash(m)
	return c.Host.Crash(m, power)
}

// CrashAt makes node id crash when it next reaches stage `at`, before that stage runs. It replaces
// an earlier plan. power has the same meaning as in Crash. The node can be down if `at` is a stage of its
// start.
func CrashAt(c *sim.Cluster, id view.NodeID, at view.Stage, power bool) error {
	find := withProcess
	if at.InStart() {
		find = Local
	}
	m, err := find(c, "crash", id)
	if err := cmp.Or(err, checkStage(c.Settings, "crash", at)); err != nil {
		return err
	}
	m.PlanCrash(at, power)
	c.Log.Change(&m.Now)
	c.Log.Emit(view.Event{Kind: view.Armed, Node: id}.About(at))
	return c.Host.Done(m, nil, view.Step{Kind: view.KindControl})
}

// checkStage returns an error if the nodes never run a stage.
func checkStage(s setting.Settings, command string, stage view.Stage) error {
	switch {
	case s.Async && stage == view.Advance:
		return say.Errorf("%s: with AsyncStorageWrites there is no stage advance; the threads end with send-responses and report-applied", command)
	case !s.Async && stage.Responds():
		return say.Errorf("%s: the stage %v needs \"cluster raft=3.7 async=true\"", command, stage)
	}
	return nil
}

// WritingStages returns the stages that write to the disk. The caller owns the slice.
func WritingStages() []view.Stage {
	return []view.Stage{view.SaveSnapshot, view.SaveWAL, view.TriggerSnapshot}
}

// FailDisk makes the next write of node id in stage `at` fail, as on a full disk. The node stops
// then, and does not acknowledge anything that is not saved.
func FailDisk(c *sim.Cluster, id view.NodeID, at view.Stage) error {
	m, err := up(c, "fail-disk", id)
	if err != nil {
		return err
	}
	if !slices.Contains(WritingStages(), at) {
		return say.Errorf("fail-disk: stage %v does not write to the disk; allowed are %s", at, say.Join(WritingStages(), ", "))
	}
	m.PlanFullDisk(at)
	c.Log.Emit(view.Event{Kind: view.DiskArmed, Node: id}.About(at))
	return c.Host.Done(m, nil, view.Step{Kind: view.KindControl})
}

// Stop ends the process of node id in the orderly way: it closes the files first, so no data is lost.
func Stop(c *sim.Cluster, id view.NodeID) error {
	if why := rulesOf(c).StaysDown(id); why != nil {
		return refuse(c, view.KindControl, id, why)
	}
	m, err := withProcess(c, "stop", id)
	if err != nil {
		return err
	}
	return c.Host.Stop(m, view.StoppedByUser)
}

// Wipe removes all files of node id, which must be down. After a restart the node has lost its log
// and its vote. Raft does not allow that, and the cluster can lose data.
func Wipe(c *sim.Cluster, id view.NodeID) error {
	m, err := Local(c, "wipe", id)
	if err != nil {
		return err
	}
	if m.Process() != nil {
		return say.Errorf("wipe: %v is up; use \"crash %d\" first", id, id)
	}
	if err := c.Dir.Wipe(id); err != nil {
		return say.Errorf("wipe: %w", err)
	}
	m.Wipe()
	rulesOf(c).Wiped(id)
	c.Log.Emit(view.Event{Kind: view.Wiped, Node: id, Index: m.Now.Log.Last()})
	c.Host.Down(m, nil)
	return c.Log.Record(view.Step{Kind: view.KindControl, Node: id})
}

// Stall pauses the process of node id for a number of ticks. Then it continues with its old state, and receives the messages
// that have waited. Unless lane is NoLane, only this lane stalls.
func Stall(c *sim.Cluster, id view.NodeID, lane view.Lane, ticks int) error {
	find, e := running, view.Event{Kind: view.Stalled, Node: id, Count: int32(ticks)}
	if lane != view.NoLane {
		find, e.Kind = withLanes, view.LaneStalled
		e.SetSubject(lane)
	}
	m, err := find(c, "stall", id)
	if err != nil {
		return err
	}
	m.Stall(lane, ticks)
	c.Log.Emit(e)
	return c.Host.Done(m, nil, view.Step{Kind: view.KindControl})
}

// SetClock makes the clock of node id run at a percentage of the cluster's clock, from 0 to 1000. The node can be down.
func SetClock(c *sim.Cluster, id view.NodeID, percent int) error {
	m, err := Local(c, "clock", id)
	if err := cmp.Or(checkSpeed(c, "clock", percent, setting.MaxClockPercent), err); err != nil {
		return err
	}
	c.Log.Emit(view.Event{Kind: view.ClockSet, Node: id, Count: int32(percent)})
	c.Host.SetSpeed(m, percent, int(m.Now.FsyncTicks))
	return c.Log.Record(view.Step{Kind: view.KindControl, Node: id})
}

// SetFsyncTicks makes each later fsync of node id take a number of ticks, from 0 to 100. An id of 0 stands for all present
// nodes. A node can be down.
func SetFsyncTicks(c *sim.Cluster, id view.NodeID, ticks int) error {
	if err := checkSpeed(c, "slow-disk", ticks, setting.MaxFsyncTicks); err != nil {
		return err
	}
	if _, err := Local(c, "slow-disk", id); id != 0 && err != nil {
		return err
	}
	c.Log.Emit(view.Event{Kind: view.DiskSet, Node: id, Count: int32(ticks)})
	for _, m := range c.Members.All {
		if id == 0 || m.ID == id {
			c.Host.SetSpeed(m, m.Now.ClockPercent(), ticks)
		}
	}
	return c.Log.Record(view.Step{Kind: view.KindControl, Node: id})
}

// checkSpeed returns an error if a command cannot set a speed of the nodes to a value.
func checkSpeed(c *sim.Cluster, command string, value, highest int) error {
	switch {
	case !hasOwnVirtualNodes(c):
		return say.Errorf(`%s: this needs raftviz's own nodes in virtual time; "stall" also works here`, command)
	case value < 0 || value > highest:
		return say.Errorf("%s: %d is out of range; 0-%d is allowed", command, value, highest)
	}
	return nil
}
