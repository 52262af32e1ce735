package differences

import (
	"slices"

	"raftviz/cluster/view"
)

// This file finds the steps after which a run of raftexample would have another outcome. The caption tells of them.

// SurvivesRemoval reports whether a node has applied its own removal in a step, and runs on. at is not the oldest step.
func SurvivesRemoval(stepAt func(int) *view.Step, at int) bool {
	m, ok := momentOf(stepAt, at, stepAt(at).Node, 0)
	return ok && survivesRemoval(m)
}

// maxLookBack limits the steps that are read to find a node's last fsync.
const maxLookBack = 1000

// KeepsCommitOfSnapshot reports whether a node crashes in a step, and its last fsync was the one that only the lab calls
// for a received snapshot. raftexample would have lost that commit index. at is not the oldest step.
func KeepsCommitOfSnapshot(stepAt func(int) *view.Step, oldest, at int) bool {
	id := stepAt(at).Node
	crash, ok := momentOf(stepAt, at, id, 0)
	if !ok || !crash.has(view.Crashed) || !crash.was.Up || crash.was.Threads != nil {
		return false
	}
	for earlier := at - 1; earlier > max(oldest, at-maxLookBack); earlier-- {
		if stepAt(earlier).Node != id {
			continue
		}
		m, ok := momentOf(stepAt, earlier, id, 0)
		if !ok || !m.was.Up {
			return false
		}
		if slices.ContainsFunc(m.step.Events, func(e view.Event) bool { return e.Synced || e.Kind == view.TriggeredSnapshot }) {
			return syncsForSnapshot(m) && crash.now.Disk.Snapshot == m.event(view.SavedWAL).Ready().Snapshot.Index
		}
	}
	return false
}
