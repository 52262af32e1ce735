package examplestate

import (
	"cmp"
	"iter"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// This file finds the values of the program that a view does not have. It reads them from the last steps of the node.

// eventsBack returns the events of the node up to the step, newest first, each with the node after its step. It
// searches at most frame.LookBack steps.
func (p *Process) eventsBack() iter.Seq2[*view.Event, *view.Node] {
	return func(yield func(*view.Event, *view.Node) bool) {
		for i := p.at; i >= max(p.f.Oldest, p.at-frame.LookBack); i-- {
			s := p.f.Step(i)
			for k := len(s.Events) - 1; k >= 0; k-- {
				if e := &s.Events[k]; e.Node == p.ID && !yield(e, s.View.Node(p.ID)) {
					return
				}
			}
		}
	}
}

// snapshotIndex returns raftexample's variable of that name: the index of the last snapshot that the node has made,
// applied or started from. The files can have a newer snapshot, which the node has only saved.
func (p *Process) snapshotIndex() uint64 {
	saved := p.Disk.Snapshot
	if p.Log.Compacted <= saved && saved <= p.Applied { // the node has saved and applied the same snapshot
		return saved
	}
	for e, then := range p.eventsBack() {
		if e.Kind == view.TriggeredSnapshot || e.Kind == view.AppliedSnapshot {
			return e.Index
		}
		if saved = then.Disk.Snapshot; e.Kind == view.Started {
			break
		}
	}
	return saved
}

// storedRange returns the indexes of the first and the last entry in MemoryStorage. raft's log differs from it from the
// moment when raft gets entries or a snapshot, until the stages append-storage and apply-snapshot have run.
func (p *Process) storedRange() (first, last uint64) {
	if places, ok := p.Places(); ok {
		return places.StorageFirst, places.StorageLast
	}
	return p.Log.First(), p.Disk.Last // the node is starting
}

// lastIndex returns the variable of that name in raftexample up to etcd 3.4: the index of the last entry that the WAL had at
// the start, 0 for none. known is false if the start was too long ago.
func (p *Process) lastIndex() (index uint64, known bool) {
	atStart := p.Node
	if !p.Starting() {
		atStart = nil
		for e, then := range p.eventsBack() {
			if e.Kind == view.Started {
				atStart = then
				break
			}
		}
	}
	if atStart == nil || !hasEntriesToReplay(atStart) {
		return 0, atStart != nil
	}
	return atStart.Disk.Last, true
}

// publishedConfig returns the configuration that the program knows, nil if it got it too long ago. raft takes the
// configuration of a snapshot when the message arrives, but the program only in publishSnapshot.
func (p *Process) publishedConfig() *view.Config {
	hasAppliedSnapshot := func(n *view.Node) bool { return n.Log.Compacted <= n.Applied }
	if hasAppliedSnapshot(p.Node) {
		return cmp.Or(p.Config, &view.Config{})
	}
	for e, then := range p.eventsBack() {
		switch {
		case hasAppliedSnapshot(then), e.Kind == view.ConfigChanged, e.Kind == view.Started:
			return then.Config
		case e.Kind == view.AppliedSnapshot && then.Ready != nil && then.Ready.Snapshot != nil: // raft has a newer one already
			return &then.Ready.Snapshot.Config
		}
	}
	return nil
}
