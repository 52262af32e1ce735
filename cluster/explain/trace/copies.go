package trace

import (
	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
)

// inLogs records what a node does with an entry of the put.
func (t *tracer) inLogs(step int, e *view.Event, entry *Entry) {
	if e.Node == 0 {
		return
	}
	onNode := entry.on(e.Node)
	if e.Node == entry.untakenBy && (e.Kind == view.Took || wentDown(e)) {
		entry.untakenBy = 0
	}
	switch e.Kind {
	case view.SavedWAL:
		t.saved(step, e, entry)
	case view.AppendedStorage:
		if e.EntryCount() > 0 && onNode.Appended == 0 && e.Index >= entry.Index && t.inReady(step, e.Node, entry) {
			onNode.Appended = step
		}
	case view.CommitAdvanced:
		if e.Index >= entry.Index && onNode.Committed == 0 && !onNode.superseded {
			t.commitCovers(step, onNode, entry)
		}
	case view.ConfigRejected:
		if entry.is(e.Entry()) {
			t.tell(step, "%s", e)
		}
	case view.Applied, view.ConfigChanged, view.Published, view.AppliedSnapshot:
		t.applied(step, e, entry)
	case view.Crashed, view.Stopped, view.Ended, view.Wiped, view.Started, view.Raft, view.Deviated, view.Advanced:
		// A log loses entries only in these steps: raft logs a line when it truncates or replaces a log, except in a deviation
		// and in an early Advance.
		t.logChanged(step, e, entry)
	}
	if e.Kind == view.Started {
		t.restarted(step, onNode, entry)
	}
}

// restarted tells what a node that starts no longer has of its work on the entry.
func (t *tracer) restarted(step int, onNode *Copy, entry *Entry) {
	n := t.node(step, onNode.Node)
	if n == nil || !n.Up || n.Unknown != 0 && !t.story.OfProgram {
		return
	}
	if onNode.Committed > 0 && n.Commit < entry.Index {
		t.tell(step, "%v restarted with commit index %d, so it no longer knows that %v is committed", n.ID, n.Commit, entry)
	}
	if !t.story.OfProgram && onNode.Applied > 0 && max(n.Applied, n.KV.Database().Applied) < entry.Index {
		onNode.isUndone = true
		t.tell(step, "%v restarted with applied index %d, so it has lost the effect of %v", n.ID, n.Applied, entry)
	}
}

// inReady reports whether the Ready on which a node works in a step has the entry.
func (t *tracer) inReady(step int, id view.NodeID, entry *Entry) bool {
	rd := t.node(step, id).Ready
	if before := t.node(step-1, id); before != nil && before.Threads != nil {
		rd, _ = before.Work(view.AppendLane)
	} else if rd == nil && before != nil {
		rd = before.Ready // the step has run its last stage
	}
	return rd != nil && entry.isOneOf(rd.Entries)
}

// saved handles a SavedWAL event.
func (t *tracer) saved(step int, e *view.Event, entry *Entry) {
	onNode, entries := entry.on(e.Node), e.Ready().Entries
	if e.EntryCount() > 0 && onNode.Saved == 0 && entry.isOneOf(entries) {
		onNode.Saved, onNode.Synced = step, e.Synced
	}
}

// commitCovers handles the step in which a node's commit index reaches the index of the entry.
func (t *tracer) commitCovers(step int, onNode *Copy, entry *Entry) {
	if onNode.superseded = !entry.inLogOf(t.node(step, onNode.Node)); !onNode.superseded {
		onNode.Committed = step
	}
}

// applied handles an event that takes a node's store to the index of the entry, or beyond it.
func (t *tracer) applied(step int, e *view.Event, entry *Entry) {
	onNode := entry.on(e.Node)
	if applied := e.Entry(); applied != nil && onNode.isUndone && entry.is(applied) {
		onNode.isUndone = false
		t.tell(step, "%v applied %v again", e.Node, entry)
	}
	if onNode.Applied != 0 || onNode.Snapshot != 0 || e.Index < entry.Index {
		return
	}
	switch e.Kind {
	case view.Applied, view.ConfigChanged:
		if entry.is(e.Entry()) {
			onNode.Applied = step
		}
	case view.Published:
		// A recording has no Applied events for the entries of other programs.
		if n := t.node(step, e.Node); n.Unknown != 0 && entry.inLogOf(n) {
			onNode.Applied = step
		}
	case view.AppliedSnapshot:
		if entry.committed(&t.h.Step(step).View) {
			onNode.Snapshot = step
		}
	}
}

// logChanged checks whether a step has removed the entry from a node's log, or has brought it back from its files.
func (t *tracer) logChanged(step int, e *view.Event, entry *Entry) {
	before, after := t.node(step-1, e.Node), t.node(step, e.Node)
	isUsualAdvance := e.Kind == view.Advanced && !nodefacts.HasDropped(&t.h.Step(step).View)
	if after == nil || after.Unobserved() || isUsualAdvance {
		return
	}
	onNode, had, has := entry.on(e.Node), entry.inLogOf(before), entry.inLogOf(after)
	switch {
	case has && !had && wentDown(e):
		t.tell(step, "%v went down with %v still in its WAL, so its log has it again", e.Node, entry)
	case has || !had || onNode.lostAt == step:
	case after.Log.Compacted >= entry.Index && entry.committed(&t.h.Step(step).View):
		// A snapshot has the put.
	default:
		t.tellLoss(step, e, after, entry)
		*onNode = Copy{Node: e.Node, lostAt: step}
	}
}

// tellLoss tells how a node has lost the entry. n is the node after the step.
func (t *tracer) tellLoss(step int, e *view.Event, n *view.Node, entry *Entry) {
	switch onNode, other := entry.on(n.ID), n.Log.Entry(entry.Index); {
	case e.Kind == view.Wiped:
		t.tell(step, "%v lost its disk, and %v with it", n.ID, entry)
	case nodefacts.IsEndedProcess(t.node(step-1, n.ID)):
		t.tell(step, "%v restarted without %v", n.ID, entry)
	case n.Up && other != nil:
		t.tell(step, "%v's %v was overwritten by %s", n.ID, entry, view.SayEntry(other))
	case n.Log.Compacted >= entry.Index:
		t.tell(step, "%v lost %v to a snapshot that does not have it", n.ID, entry)
	case n.Up:
		t.tell(step, "%v removed %v from its log, which ends with index %d now", n.ID, entry, n.Log.Last())
	case onNode.Synced, n.Remains(false).Ignores(entry.Index), n.Remains(false).Damaged:
		t.tell(step, "%v is down, and a restart would not read %v from its files", n.ID, entry)
	case onNode.Saved == 0:
		t.tell(step, "%v went down before it saved %v, and has lost it", n.ID, entry)
	default:
		t.tell(step, "%v went down before %v was fsynced, and has lost it", n.ID, entry)
	}
}
