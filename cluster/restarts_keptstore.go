package cluster

import (
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/node"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// StoreRestart has the options of Lab.RestartWithStore.
type StoreRestart struct {
	// Applied is the value of raft's Config.Applied, at most setting.MaxEntries. If it is nil, the node sets it to its store's index.
	Applied *uint64
	// InStages runs only the first stage of the start, like RestartInStages.
	InStages bool
}

// RestartWithStore is Restart for a node whose store is on disk. The node keeps the store, the applied index and the ConfState
// with which it went down, and skips the committed entries that the store has. If raft refuses Config.Applied, the node stays
// down, and the new step says why.
func (l *Lab) RestartWithStore(id view.NodeID, r StoreRestart) error {
	return l.RestartWithPinnedStore(id, r, pin.Pin{})
}

// RestartWithPinnedStore is RestartWithStore for a command with a pin.
func (l *Lab) RestartWithPinnedStore(id view.NodeID, r StoreRestart, p pin.Pin) error {
	kept, err := l.keptStore(id)
	if err != nil {
		return err
	}
	if p.Release == pin.Release13 {
		kept = kept.WithoutRemoval()
	}
	if r.Applied != nil {
		applied, d := *r.Applied, l.Node(id).Disk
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
		return l.beginStart(id, kept)
	}
	return l.restartAtOnce(id, kept)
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

// keptStore returns the store of node id, which must be down, and one of the lab's own nodes.
func (l *Lab) keptStore(id view.NodeID) (*node.KeptStore, error) {
	if l.Live() != nil || l.Copied() || l.processes != nil {
		return nil, say.Errorf("restart: applied= works only with the lab's own nodes; restart without it")
	}
	m, err := l.startable(id)
	switch {
	case err != nil:
		return nil, err
	case m.store == nil:
		return nil, say.Errorf("restart: %v has no store that it could keep; restart it without applied=", id)
	}
	return m.store, nil
}
