package cluster

import (
	"raftviz/cluster/node"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// StoreRestart has the options of Lab.RestartWithStore.
type StoreRestart struct {
	// Applied is the value of raft's Config.Applied, at most MaxEntries. If it is nil, the node sets it to its store's index.
	Applied *uint64
	// InStages runs only the first stage of the start, like RestartInStages.
	InStages bool
}

// RestartWithStore is Restart for a node whose store is on disk. The node keeps the store, the applied index and the ConfState
// with which it went down, and skips the committed entries that the store has. If raft refuses Config.Applied, the node stays
// down, and the new step says why.
func (l *Lab) RestartWithStore(id view.NodeID, r StoreRestart) error {
	kept, err := l.keptStore(id)
	if err != nil {
		return err
	}
	if r.Applied != nil {
		kept = kept.WithConfigApplied(*r.Applied)
	}
	if r.InStages {
		return l.beginStart(id, kept)
	}
	return l.restartAtOnce(id, kept)
}

// keptStore returns the store of node id, which must be down, and one of the lab's own nodes with the usual Ready loop.
func (l *Lab) keptStore(id view.NodeID) (*node.KeptStore, error) {
	if l.Live() != nil || l.Copied() || l.processes != nil {
		return nil, say.Errorf("restart: applied= works only with the lab's own nodes; restart without it")
	}
	m, err := l.startable(id)
	switch {
	case err != nil:
		return nil, err
	case m.loop != view.Loop{} || m.program != nil:
		return nil, say.Errorf(`restart: applied= needs the usual Ready loop; "loop %d default" restores it`, id)
	case m.broken&^rule.Algorithm != 0:
		return nil, say.Errorf(`restart: applied= needs the usual Ready loop, but %v has the fault %v; "obey" ends it`, id, m.broken&^rule.Algorithm)
	case m.store == nil:
		return nil, say.Errorf("restart: %v has no store that it could keep; restart it without applied=", id)
	}
	return m.store, nil
}
