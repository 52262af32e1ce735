package node

import (
	"slices"

	"raftviz/cluster/view"
)

// SetLoopAsCode says whether the node runs its loop as the small node would with the same calls, from the next Ready on:
//   - As with raft.Node, it gets no Ready before it has called Advance for the last one.
//   - No stage checks whether an earlier stage has run.
//   - The stage trigger-snapshot knows only what the store has applied so far.
//
// Call it after Behave. If the loop has Advance again, a node that hangs makes the missing call.
func (n *Node) SetLoopAsCode(asCode bool) error {
	n.cfg.LoopAsCode = asCode
	return n.advanceLate()
}

// HasDropped reports whether raft has dropped entries or a snapshot in Advance that the storage lacked.
func (n *Node) HasDropped() bool { return n.hasDropped }

// runsAsCode is false while a broken rule changes the loop, because each rule has its documented effect.
func (n *Node) runsAsCode() bool { return n.cfg.LoopAsCode && n.loop == n.cfg.Loop }

// advanceLate calls Advance for the Ready after which the node hangs, if its loop has that stage now.
func (n *Node) advanceLate() error {
	if !n.hangs || !n.loop.Has(view.Advance) {
		return nil
	}
	n.hangs, n.owesAdvance = false, false
	return n.advance()
}

// snapshotIsDue is willSnapshot for a loop that runs as code. It follows the stages before trigger-snapshot.
func (n *Node) snapshotIsDue() bool {
	applied, snapshotted := n.applied, n.snapshotted
	stages, received := n.loop.Stages(), n.ready.Snapshot.Metadata.Index
	for _, s := range stages[:max(slices.Index(stages, view.TriggerSnapshot), 0)] {
		switch {
		case s == view.ApplySnapshot && received > 0:
			applied, snapshotted = received, received
		case s == view.Publish:
			applied = max(applied, n.lastToApply())
		}
	}
	return applied-snapshotted > n.cfg.SnapshotEntries
}

// snapshotAsCode takes a snapshot of the store, also while the Ready has a newer one.
func (n *Node) snapshotAsCode() (err error) {
	if n.applied <= n.snapshotted { // a user has taken it during this Ready
		return n.Snapshot()
	}
	defer n.observe(&err)
	return n.snapshot(n.applied)
}
