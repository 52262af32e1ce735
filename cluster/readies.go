package cluster

import (
	"cmp"
	"errors"
	"strings"
	"syscall"

	"raftviz/cluster/disk"
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Stage runs the next count stages of node id's start or Ready. It takes the next Ready if there is no
// current one. A node with lanes goes on in the order of the schedule.
func (l *Lab) Stage(id view.NodeID, count int) error {
	m, err := l.working("stage", id)
	if err := cmp.Or(err, l.checkPaused("stage")); err != nil {
		return err
	}
	for i := range count {
		if m.process() == nil {
			return nil // it has crashed: see CrashAt
		}
		if !hasReady(m) {
			return noReady("stage", m, i)
		}
		if !isBusy(m) {
			if err := l.take(m); err != nil {
				return err
			}
		}
		if !isBusy(m) {
			continue // the node's loop has no stage for this Ready
		}
		if err := l.work(m); err != nil {
			return err
		}
	}
	return nil
}

// Ready runs all remaining stages of node id's start or current Ready. If there is no current one, it
// takes the next Ready first. A node with lanes runs all of them until they are idle or stalled.
func (l *Lab) Ready(id view.NodeID) error {
	m, err := l.working("ready", id)
	if err := cmp.Or(err, l.checkPaused("ready")); err != nil {
		return err
	}
	if !hasReady(m) {
		return noReady("ready", m, 0)
	}
	for {
		if err := l.work(m); err != nil {
			return err
		}
		if !isBusy(m) { // also after a crash
			return nil
		}
	}
}

// noReady returns the error for a node that has no Ready. ran is the number of stages that the
// command has already run.
func noReady(command string, m *member, ran int) error {
	if err := checkNotInFsync(command, m); err != nil {
		return err
	}
	if m.now.Loop == view.EmptyLoop {
		return say.Errorf("%s: the Ready loop of %v is empty, so it never asks raft for a Ready; \"loop\" gives it stages", command, m.id)
	}
	if halt := nodefacts.Halt(&m.now); halt != nil {
		return say.Errorf("%s: %s", command, halt)
	}
	for _, lane := range view.Lanes() {
		if rd, _ := m.now.Work(lane); rd != nil && m.now.StalledIn(lane) > 0 {
			return say.Errorf("%s: the %s of %v is stalled for %d more ticks, and its other lanes are idle", command, lane.Title(), m.id, m.now.StalledIn(lane))
		}
	}
	if ran > 0 {
		return say.Errorf("%s: %v has no Ready after %d stages; \"tick\", \"deliver\" or \"put\" can produce one", command, m.id, ran)
	}
	return say.Errorf("%s: %v has no Ready; \"tick\", \"deliver\" or \"put\" can produce one", command, m.id)
}

// hasReady reports whether a member has a Ready or a stage of its start that it can process now.
func hasReady(m *member) bool {
	return isBusy(m) || m.process() != nil && m.now.ReadyWaiting && m.stall.left == 0
}

// isBusy reports whether a member can go on with a start, or with a Ready that it has taken.
func isBusy(m *member) bool {
	return m.process() != nil && (m.now.BusyLane() != view.NoLane || m.now.HasResponses())
}

// hasNews is like hasReady, but false for a Ready that raft only repeats. A schedule that takes such a Ready
// again and again would never end.
func hasNews(m *member) bool { return hasReady(m) && !m.process().Repeats() }

// work runs the next stage of a node's start or of a Ready, or else gives raft responses, or else takes the next Ready.
func (l *Lab) work(m *member) error {
	if lane := m.now.BusyLane(); lane != view.NoLane {
		return l.runStageIn(m, lane)
	}
	if m.now.HasResponses() {
		return l.stepResponses(m)
	}
	return l.take(m)
}

func (l *Lab) take(m *member) error {
	if l.processes != nil {
		return l.processes.runLoop(m)
	}
	return l.done(m, m.node.Take(), view.Step{Kind: view.KindTake})
}

// runStage runs the next stage of a start or of the current Ready.
func (l *Lab) runStage(m *member) error { return l.runStageIn(m, view.RaftLane) }

func (l *Lab) runStageIn(m *member, lane view.Lane) error {
	if l.processes != nil {
		return l.processes.runLoop(m)
	}
	_, stage := m.now.Work(lane)
	if m.crash.at == stage {
		return l.crashAsPlanned(m)
	}
	if m.starting != nil {
		return l.runStartStage(m)
	}
	m.failIfPlanned(stage)
	if m.fsync.hasBegun && lane == l.savingLane() {
		m.fsync = fsyncWait{}
	}
	var failure error
	if lane == view.RaftLane {
		failure = m.node.RunStage()
	} else {
		failure = l.runThread(m, lane)
	}
	switch removed := m.node.Removed(); {
	case removed && !m.retiring:
		m.retiring, m.stopAt = true, l.tick+l.settings.Linger
	case !removed && m.retiring && l.settings.NoValidation: // an overlapping change has added it again
		m.retiring, m.removed = false, false
	}
	if err := l.done(m, failure, view.Step{Kind: view.KindStage, Stage: stage}); err != nil {
		return err // a retired node stops at the next tick
	}
	if m.retires(l.tick) {
		return l.stop(m)
	}
	return nil
}

// failNext makes the next write of a stage fail, as on a full disk.
func failNext(files *disk.Files, stage view.Stage) {
	if stage == view.SaveWAL {
		files.FailNext(errPlannedFull)
	} else {
		files.FailNextSnapshot(errPlannedFull)
	}
}

// retires reports whether a node must stop at a tick because it was removed. It is false while the
// node waits for the disk.
func (m *member) retires(tick int) bool {
	return m.node != nil && m.retiring && tick >= m.stopAt && !m.node.Writing()
}

// errPlannedFull is the error of a write after "fail-disk". It has only the text of a disk that is really full.
var errPlannedFull = errors.New(strings.ToLower(syscall.ENOSPC.Error())) // GOOS=js has a capital
