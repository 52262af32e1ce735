package cluster

import (
	"cmp"
	"errors"
	"strings"
	"syscall"

	"raftviz/cluster/disk"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Stage runs the next count stages of node id's start or Ready. It takes the next Ready if there is no
// current one.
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
		if m.now.Stage == view.NoStage {
			if err := l.take(m); err != nil {
				return err
			}
		}
		if m.now.Stage == view.NoStage {
			continue // the node's loop has no stage for this Ready
		}
		if err := l.runStage(m); err != nil {
			return err
		}
	}
	return nil
}

// Ready runs all remaining stages of node id's start or current Ready. If there is no current one, it
// takes the next Ready first.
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
		if m.now.Stage == view.NoStage { // also after a crash
			return nil
		}
	}
}

// noReady returns the error for a node that has no Ready. ran is the number of stages that the
// command has already run.
func noReady(command string, m *member, ran int) error {
	if m.now.Loop == view.EmptyLoop {
		return say.Errorf("%s: the Ready loop of %v is empty, so it never asks raft for a Ready; \"loop\" gives it stages", command, m.id)
	}
	if ran > 0 {
		return say.Errorf("%s: %v has no Ready after %d stages; \"tick\", \"deliver\" or \"put\" can produce one", command, m.id, ran)
	}
	return say.Errorf("%s: %v has no Ready; \"tick\", \"deliver\" or \"put\" can produce one", command, m.id)
}

// hasReady reports whether a member has a Ready or a stage of its start that it can process now.
func hasReady(m *member) bool {
	return m.process() != nil && (m.now.Stage != view.NoStage || m.now.ReadyWaiting) && m.stall.left == 0
}

// hasNews is like hasReady, but false for a Ready that raft only repeats. A schedule that takes such a Ready
// again and again would never end.
func hasNews(m *member) bool { return hasReady(m) && !m.process().Repeats() }

// work takes the next Ready of a node, or runs the next stage of its start or current Ready.
func (l *Lab) work(m *member) error {
	if m.now.Stage == view.NoStage {
		return l.take(m)
	}
	return l.runStage(m)
}

func (l *Lab) take(m *member) error {
	return l.done(m, m.node.Take(), view.Step{Kind: view.KindTake})
}

func (l *Lab) runStage(m *member) error {
	stage := m.now.Stage
	if m.crash.at == stage {
		power := m.crash.power
		m.crash = plannedCrash{}
		return l.crash(m, power)
	}
	if m.starting != nil {
		return l.runStartStage(m)
	}
	if m.failDisk == stage {
		m.failDisk = view.NoStage
		failNext(m.node.Files(), stage)
	}
	failure := m.node.RunStage()
	if m.node.Removed() && !m.retiring {
		m.retiring, m.stopAt = true, l.tick+l.settings.Linger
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
