package cluster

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

// SetFsyncTicks makes each later fsync of node id take a number of ticks, from 0 to 100. An id of 0 stands for all present
// nodes. A node can be down.
func (l *Lab) SetFsyncTicks(id view.NodeID, ticks int) error {
	if err := l.checkSpeed("slow-disk", ticks, setting.MaxFsyncTicks); err != nil {
		return err
	}
	if _, err := l.member("slow-disk", id); id != 0 && err != nil {
		return err
	}
	l.recorder.Emit(view.Event{Kind: view.DiskSet, Node: id, Count: int32(ticks)})
	for _, m := range l.members {
		if id == 0 || m.id == id {
			m.speed.fsyncTicks = uint8(ticks)
			l.publishSpeed(m)
		}
	}
	return l.record(view.Step{Kind: view.KindControl, Node: id})
}

// savingLane returns the lane that waits for a slow disk.
func (l *Lab) savingLane() view.Lane {
	if l.settings.Async {
		return view.AppendLane
	}
	return view.RaftLane
}

// followDisk begins the wait if a running member has reached an fsync. After the Ready, it makes the kept tick due. The
// select of a real loop can also take the next Ready first.
func (l *Lab) followDisk(m *member) {
	if m.ticker.isKept && m.now.Ready == nil && m.fsync.snapshot == nil {
		m.ticker.isKept, m.ticker.due = false, 1
	}
	lane := l.savingLane()
	_, stage := m.now.Work(lane)
	isStalled := m.stall.left > 0
	if lane == view.AppendLane {
		isStalled = m.now.StalledIn(lane) > 0
	}
	if m.fsync.hasBegun || isStalled || stage == m.crash.at {
		return
	}
	ticks := int(m.speed.fsyncTicks) * m.node.NextFsyncs()
	if ticks == 0 {
		return
	}
	m.fsync.hasBegun = true
	l.recorder.Emit(view.Event{Kind: view.FsyncBegan, Node: m.id, Count: int32(ticks), Subject: stage})
	if lane == view.RaftLane {
		m.fsync.ticksLeft = uint8(ticks)
		return
	}
	m.node.Threads().WaitForDisk(ticks)
	m.node.View(&m.now)
}

// checkNotInFsync returns an error if the Ready loop of a member waits for the disk.
func checkNotInFsync(command string, m *member) error {
	if m.fsync.ticksLeft == 0 {
		return nil
	}
	return say.Errorf(`%s: %s; it continues after "run %d"`, command, m.now.SayDisk(), int(m.fsync.ticksLeft))
}
