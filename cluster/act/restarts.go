package act

import (
	"cmp"
	"slices"

	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/sim"
	"raftviz/cluster/view"
)

// Restart starts node id from its WAL and snapshots. A member that was never started joins the
// cluster with an empty log. If the node cannot start from its files, it stays down. The new step
// then says why, and Restart returns nil.
func Restart(c *sim.Cluster, id view.NodeID) error {
	if c.Members.Get(id) == nil && c.Members.IsInConfig(id) && c.Mode.Local(id) {
		return c.Starter.Join(id)
	}
	if rulesOf(c).HasStartedByItself(id) {
		return refuse(c, view.KindControl, id, say.New("%v has started from its files already", id))
	}
	m, err := startable(c, id)
	if err != nil {
		return err
	}
	return c.Starter.Restart(m, nil)
}

// RestartInStages begins the start of node id, which must be down, and runs only the first stage. Stage,
// Ready and the schedule run the others. The node is up after the last one.
func RestartInStages(c *sim.Cluster, id view.NodeID) error {
	m, err := startable(c, id)
	if err != nil {
		return err
	}
	return c.Starter.Begin(m, nil)
}

// startable returns node id, which must be down and have usable files.
func startable(c *sim.Cluster, id view.NodeID) (*sim.Member, error) {
	m, err := Local(c, "restart", id)
	switch {
	case err != nil:
		return nil, err
	case m.Process() != nil:
		return nil, say.Errorf("restart: %v is up; these nodes are down: %s", id, names(c, isDown))
	}
	return m, rulesOf(c).CannotStart(id)
}

// RestartWith starts node id with a version of raft, as in a rolling upgrade. The node keeps this version in later restarts.
// restart starts it, for example with Restart.
func RestartWith(c *sim.Cluster, version view.RaftVersion, id view.NodeID, restart func() error) error {
	if err := c.Settings.SupportedBy(version); err != nil {
		return say.Errorf("restart: %w", err)
	}
	before, steps := c.Members.Version(id), c.Log.Len()
	c.Members.Versions[id] = version
	err := restart()
	if c.Log.Len() == steps { // a mistake changes nothing
		c.Members.Versions[id] = before
		return err
	}
	return cmp.Or(c.Members.SaveVersions(), err)
}

// StartBehind starts a member for the first time, from a snapshot at index. index must be at most Settings.Index, where
// the other nodes have started. So the member lacks the entries between the two.
func StartBehind(c *sim.Cluster, id view.NodeID, index uint64) error {
	s := c.Settings
	isFirstMember := slices.Contains(s.Voters, id) || slices.Contains(s.Learners, id)
	if c.Members.Get(id) != nil || !isFirstMember {
		return say.Errorf("restart: index= is allowed only for a node in voters= or learners= that has never run")
	}
	if index < 1 || index > s.Index {
		return say.Errorf("restart: index=%d is out of range; 1-%d is allowed", index, s.Index)
	}
	if err := c.Starter.FromSnapshot(id, index); err != nil {
		return err
	}
	return c.Log.Record(view.Step{Kind: view.KindStart, Node: id})
}

// RestartAlone starts node id as the only member of a new cluster, as etcd's flag --force-new-cluster does:
// it drops the entries that the node does not know to be committed, and removes all other members (etcd's
// restartAsStandaloneNode).
//
// It also drops a snapshot above the commit index. The new history passes that index, so the next start would load it.
func RestartAlone(c *sim.Cluster, id view.NodeID, p pin.Pin) error {
	m, err := startable(c, id)
	if err != nil {
		return err
	}
	return c.Starter.RestartAlone(m, p.Release == "")
}

// StoreRestart has the options of RestartWithStore.
type StoreRestart struct {
	// Applied is the value of raft's Config.Applied, at most setting.MaxEntries. If it is nil, the node sets it to its store's index.
	Applied *uint64
	// InStages runs only the first stage of the start, like RestartInStages.
	InStages bool
}

// RestartWithStore is Restart for a node whose store is on disk. The node keeps the store, the applied index and the ConfState
// with which it went down, and skips the committed entries that the store has. If raft refuses Config.Applied, the node stays
// down, and the new step says why.
func RestartWithStore(c *sim.Cluster, id view.NodeID, r StoreRestart, p pin.Pin) error {
	if !hasOwnVirtualNodes(c) || c.Server.HasCopies() {
		return say.Errorf("restart: applied= works only with the lab's own nodes; restart without it")
	}
	m, err := startable(c, id)
	if err != nil {
		return err
	}
	kept := m.Store
	if kept == nil {
		return say.Errorf("restart: %v has no store that it could keep; restart it without applied=", id)
	}
	if p.Release == pin.Release13 {
		kept = kept.WithoutRemoval()
	}
	if r.Applied != nil {
		applied, d := *r.Applied, m.Now.Disk
		switch isWrong := breaksContract(applied, kept.Index(), d); {
		case isWrong && p.RefusesWrongApplied:
			return pin.ErrWrongApplied
		case isWrong && p.CorrectsWrongApplied && isOutOfRange(applied, d):
			return nil
		case isWrong && p.CorrectsWrongApplied:
			applied = 0
		}
		kept = kept.WithConfigApplied(applied)
	}
	if r.InStages {
		return c.Starter.Begin(m, kept)
	}
	return c.Starter.Restart(m, kept)
}

// breaksContract reports whether a Config.Applied makes raft skip entries or panic. The store's own index does not count,
// although raft panics for it if a crash has lost the commit index.
func breaksContract(applied, stored uint64, d *view.Disk) bool {
	stored = max(stored, d.Snapshot) // the node loads a newer snapshot
	if applied == 0 || applied == stored {
		return false
	}
	return applied > stored || isOutOfRange(applied, d)
}

// isOutOfRange reports whether raft panics for a Config.Applied above 0.
func isOutOfRange(applied uint64, d *view.Disk) bool {
	return applied > d.Commit || applied < d.Snapshot
}
