package cluster

import (
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file takes the snapshots that a user asks for. They are outside the Ready loop, but meet the faults of its stage
// trigger-snapshot. In 0.16.0 they did not.

// Snapshot takes a snapshot on node id and compacts its log.
func (l *Lab) Snapshot(id view.NodeID, p pin.Pin) error {
	m, err := l.running("snapshot", id)
	if err != nil {
		return err
	}
	if p.Release == "" && m.node.CanSnapshot() {
		return l.snapshotWithFaults("snapshot", m, m.node.Snapshot)
	}
	return l.done(m, m.node.Snapshot(), view.Step{Kind: view.KindControl})
}

// Compact removes the log of node id up to index. It takes a snapshot first if a restart would need
// the removed entries.
func (l *Lab) Compact(id view.NodeID, index uint64, p pin.Pin) error {
	m, err := l.running("compact", id)
	if err != nil {
		return err
	}
	compact := func() error { return m.node.Compact(index) }
	if p.Release == "" && m.node.SnapshotsToCompact(index) {
		return l.snapshotWithFaults("compact", m, compact)
	}
	return l.done(m, compact(), view.Step{Kind: view.KindControl})
}

// snapshotWithFaults records a step in which m crashes, begins to wait for its slow disk, or calls save.
func (l *Lab) snapshotWithFaults(command string, m *member, save func() error) error {
	if m.crash.at == view.TriggerSnapshot {
		return l.crashAsPlanned(m)
	}
	if err := checkNotInFsync(command, m); err != nil {
		return err
	}
	ticks := int(m.speed.fsyncTicks) * m.node.SnapshotFsyncs()
	if ticks == 0 || l.settings.Async { // there, only the append thread waits for the disk
		return l.done(m, saveSnapshot(m, save), view.Step{Kind: view.KindControl})
	}
	if m.now.Ready != nil {
		return say.Errorf(`%s: %v has a slow disk, and must first finish its Ready; run "ready %s"`, command, m.id, l.View().Word(m.id))
	}
	m.fsync = fsyncWait{ticksLeft: uint8(ticks), snapshot: save}
	l.recorder.Emit(view.Event{Kind: view.FsyncBegan, Node: m.id, Count: int32(ticks), Subject: view.TriggerSnapshot})
	return l.done(m, nil, view.Step{Kind: view.KindControl})
}

// finishSnapshot saves the snapshot for which m has waited, if the wait has ended. It returns the error that stops the node.
func finishSnapshot(m *member) error {
	save := m.fsync.snapshot
	if save == nil || m.fsync.ticksLeft > 0 {
		return nil
	}
	m.fsync = fsyncWait{}
	return saveSnapshot(m, save)
}

func saveSnapshot(m *member, save func() error) error {
	m.failIfPlanned(view.TriggerSnapshot)
	return save()
}
