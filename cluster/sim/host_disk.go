package sim

import (
	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// A stage with an fsync first waits, and then runs as usual. Meanwhile raft gets messages and proposals, because the select
// in node.run still reads recvc and propc before Advance. It gets no ticks, because the waiting loop is the caller of Tick.

// fsyncWait is the wait of a process for its slow disk.
type fsyncWait struct {
	// hasBegun is set from the beginning of the wait until its stage runs.
	hasBegun bool
	// ticksLeft is view.Node.FsyncLeft.
	ticksLeft uint8
	// snapshot saves the snapshot that a user has asked for, at the end of the wait. It is nil if a stage waits.
	snapshot func() error
}

func (w *fsyncWait) countTick() {
	if w.ticksLeft > 0 {
		w.ticksLeft--
	}
}

// savingLane returns the lane that waits for a slow disk.
func savingLane(s *setting.Settings) view.Lane {
	if s.Async {
		return view.AppendLane
	}
	return view.RaftLane
}

// followDisk begins the wait if a running member has reached an fsync. After the Ready, it makes the kept tick due. The
// select of a real loop can also take the next Ready first.
func (h *Host) followDisk(m *Member) {
	if m.ticker.isKept && m.Now.Ready == nil && m.fsync.snapshot == nil {
		m.ticker.isKept, m.ticker.due = false, 1
	}
	lane := savingLane(&h.Settings)
	_, stage := m.Now.Work(lane)
	isStalled := m.stall.left > 0
	if lane == view.AppendLane {
		isStalled = m.Now.StalledIn(lane) > 0
	}
	if m.fsync.hasBegun || isStalled || stage == m.crash.at {
		return
	}
	ticks := int(m.speed.fsyncTicks) * m.Node.NextFsyncs()
	if ticks == 0 {
		return
	}
	m.fsync.hasBegun = true
	h.log.Emit(view.Event{Kind: view.FsyncBegan, Node: m.ID, Count: int32(ticks)}.About(stage))
	if lane == view.RaftLane {
		m.fsync.ticksLeft = uint8(ticks)
		return
	}
	m.Node.Threads().WaitForDisk(ticks)
	m.Node.View(&m.Now)
}

// CheckNotInFsync returns an error if the Ready loop of a member waits for the disk.
func (m *Member) CheckNotInFsync(command string) error {
	if m.fsync.ticksLeft == 0 {
		return nil
	}
	return say.Errorf(`%s: %s; it continues after "run %d"`, command, m.Now.SayDisk(), int(m.fsync.ticksLeft))
}

// SaveSnapshot records a step in which m crashes, begins to wait for its slow disk, or calls save.
func (h *Host) SaveSnapshot(command string, m *Member, save func() error) error {
	if m.crash.at == view.TriggerSnapshot {
		return h.crashAsPlanned(m)
	}
	if err := m.CheckNotInFsync(command); err != nil {
		return err
	}
	ticks := int(m.speed.fsyncTicks) * m.Node.SnapshotFsyncs()
	if ticks == 0 || h.Settings.Async { // there, only the append thread waits for the disk
		return h.Done(m, saveSnapshot(m, save), view.Step{Kind: view.KindControl})
	}
	if m.Now.Ready != nil {
		return say.Errorf(`%s: %v has a slow disk, and must first finish its Ready; run "ready %s"`, command, m.ID, h.log.View().Word(m.ID))
	}
	m.fsync = fsyncWait{ticksLeft: uint8(ticks), snapshot: save}
	h.log.Emit(view.Event{Kind: view.FsyncBegan, Node: m.ID, Count: int32(ticks)}.About(view.TriggerSnapshot))
	return h.Done(m, nil, view.Step{Kind: view.KindControl})
}

// finishSnapshot saves the snapshot for which m has waited, if the wait has ended. It returns the error that stops the node.
func finishSnapshot(m *Member) error {
	save := m.fsync.snapshot
	if save == nil || m.fsync.ticksLeft > 0 {
		return nil
	}
	m.fsync = fsyncWait{}
	return saveSnapshot(m, save)
}

func saveSnapshot(m *Member, save func() error) error {
	m.failIfPlanned(view.TriggerSnapshot)
	return save()
}
