package act

import (
	"raftviz/cluster/disk"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Campaign starts an election on node id.
func Campaign(c *sim.Cluster, id view.NodeID) error {
	m, err := running(c, "campaign", id)
	if err != nil {
		return err
	}
	c.Log.Emit(view.Event{Kind: view.Campaigned, Node: id})
	return c.Host.Done(m, m.Node.Campaign(), view.Step{Kind: view.KindControl})
}

// SetTimeout sets the election timeout of node id, until its term or role changes. ticks must be in
// raft's range, election..2*election-1.
func SetTimeout(c *sim.Cluster, id view.NodeID, ticks int) error {
	m, err := running(c, "timeout", id)
	if err != nil {
		return err
	}
	low, high := c.Settings.Election, 2*c.Settings.Election-1
	if ticks < low || ticks > high {
		return say.Errorf("timeout: %d ticks is out of range; with election=%d, %d-%d is allowed; \"cluster election=N\" starts a cluster with another range", ticks, low, low, high)
	}
	c.Log.Emit(view.Event{Kind: view.TimeoutSet, Node: id, Count: int32(ticks)})
	return c.Host.Done(m, m.Node.SetTimeout(ticks), view.Step{Kind: view.KindControl})
}

// ForgetLeader makes node id forget its leader, so that it can vote within the leader's lease.
func ForgetLeader(c *sim.Cluster, id view.NodeID) error {
	m, err := running(c, "forget-leader", id)
	if err != nil {
		return err
	}
	if !m.Node.CanForgetLeader() {
		return say.Errorf("forget-leader: %v runs raft %s, which has no ForgetLeader; it needs raft=%s", id, m.Now.Raft.String(), view.Raft37.String())
	}
	c.Log.Emit(view.Event{Kind: view.ToldToForget, Node: id})
	return c.Host.Done(m, m.Node.ForgetLeader(), view.Step{Kind: view.KindControl})
}

// Note records a text as a step.
func Note(c *sim.Cluster, text string) error {
	c.Log.Emit(view.Event{Kind: view.Noted, Reason: say.New("%s", text)})
	return c.Log.Record(view.Step{Kind: view.KindNote})
}

// Snapshot takes a snapshot on node id and compacts its log. That is outside the Ready loop, but meets the faults of its stage
// trigger-snapshot, unless p is of an earlier release.
func Snapshot(c *sim.Cluster, id view.NodeID, p pin.Pin) error {
	m, err := running(c, "snapshot", id)
	if err != nil {
		return err
	}
	if p.Release == "" && m.Node.CanSnapshot() {
		return c.Host.SaveSnapshot("snapshot", m, m.Node.Snapshot)
	}
	return c.Host.Done(m, m.Node.Snapshot(), view.Step{Kind: view.KindControl})
}

// Compact removes the log of node id up to index. It takes a snapshot first if a restart would need
// the removed entries.
func Compact(c *sim.Cluster, id view.NodeID, index uint64, p pin.Pin) error {
	m, err := running(c, "compact", id)
	if err != nil {
		return err
	}
	compact := func() error { return m.Node.Compact(index) }
	if p.Release == "" && m.Node.SnapshotsToCompact(index) {
		return c.Host.SaveSnapshot("compact", m, compact)
	}
	return c.Host.Done(m, compact(), view.Step{Kind: view.KindControl})
}

// TakeFiles reads the part of a node's files that can change, as it was after a kept step. After that, the List method of the
// result needs no lock. If the files cannot be known, the error is disk.ErrGone, here or in List.
func TakeFiles(c *sim.Cluster, id view.NodeID, step int) (*disk.Taken, error) {
	m, err := Local(c, "show", id)
	if err != nil {
		return nil, err
	}
	return serviceOf(c).TakeFiles(m, step)
}

// ListFiles lists the content of a node's files after a kept step, whether the node is up or down.
func ListFiles(c *sim.Cluster, id view.NodeID, step int) (*disk.Listing, error) {
	taken, err := TakeFiles(c, id, step)
	if err != nil {
		return nil, err
	}
	return taken.List()
}

// HasUserCodeFailed reports whether a node of the newest step is down because a user's program or loop has panicked or ended.
func HasUserCodeFailed(c *sim.Cluster, n *view.Node) bool {
	return n.Failure != nil && serviceOf(c).HasCodeFailed(n)
}
