package differences

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// This file finds the steps in which a difference matters.

// moment is a step of one of the lab's own nodes.
type moment struct {
	step *view.Step
	// was and now are the node before and after the step.
	was, now *view.Node
	stepAt   func(int) *view.Step
	// catchUp is the setting of that name.
	catchUp uint64
}

// momentOf returns a step after the first one. ok is false unless the lab's own node id has made it.
func momentOf(stepAt func(int) *view.Step, at int, id view.NodeID, catchUp uint64) (m moment, ok bool) {
	s := stepAt(at)
	m = moment{s, stepAt(at - 1).View.Node(id), s.View.Node(id), stepAt, catchUp}
	isOwn := func(n *view.Node) bool { return n != nil && !n.Remote && n.Unknown == 0 && !n.IsRecorded() }
	return m, s.Node == id && isOwn(m.was) && isOwn(m.now)
}

// event returns the node's first event of a kind, nil for none.
func (m moment) event(kind view.EventKind) *view.Event {
	for i := range m.step.Events {
		if e := &m.step.Events[i]; e.Kind == kind && e.Node == m.now.ID {
			return e
		}
	}
	return nil
}

func (m moment) has(kind view.EventKind) bool { return m.event(kind) != nil }

// hasRead reports whether the node has an event of a kind about a read.
func (m moment) hasRead(kind view.EventKind) bool {
	return slices.ContainsFunc(m.step.Events, func(e view.Event) bool {
		r := e.Request()
		return r != nil && e.Kind == kind && e.Node == m.now.ID && r.Kind == view.ReadRequest
	})
}

// hasMessage reports whether the Ready in an event of a kind has a message that passes a test.
func (m moment) hasMessage(kind view.EventKind, test func(*view.Message) bool) bool {
	e := m.event(kind)
	return e != nil && slices.ContainsFunc(e.Ready().Messages, test)
}

func (m moment) refusesWithoutLeader() bool {
	return m.now.Up && m.now.Lead == 0 && !m.now.WaitsForNil && m.has(view.Refused)
}

// hasRemoved reports whether the node is known to have applied the removal of a member.
func (m moment) hasRemoved(id view.NodeID) bool {
	n, other := m.now, m.step.View.Node(id)
	if !n.Up || n.Config.Has(id) {
		return false
	}
	wasMember := other != nil && other.Up && other.Config.Has(id) && other.Applied < n.Applied
	return wasMember || removes(n.Log, n.Log.First(), n.Applied, id)
}

// removes reports whether one of the entries first..last removes a member.
func removes(log *view.Log, first, last uint64, id view.NodeID) bool {
	removal := raftpb.ConfChangeSingle{Type: raftpb.ConfChangeRemoveNode, NodeID: uint64(id)}
	for i := log.ConfChangeIn(first, last); i != 0; i = log.ConfChangeIn(i+1, last) {
		if change, err := view.DecodeConfChange(log.Entry(i)); err == nil && slices.Contains(change.AsV2().Changes, removal) {
			return true
		}
	}
	return false
}

func refusesProposal(m moment) bool {
	isForwarded := m.has(view.Delivered) && m.step.Message.Type == raftpb.MsgProp
	isPut := m.has(view.Proposed) && !m.hasRead(view.Proposed)
	return m.refusesWithoutLeader() && (isForwarded || isPut || m.has(view.ConfigProposed))
}

func endsRead(m moment) bool {
	return m.refusesWithoutLeader() && m.hasRead(view.Proposed) || m.now.Up && m.hasRead(view.Abandoned)
}

// proposesSecondChange looks only at saved entries, as the small node does.
func proposesSecondChange(m moment) bool {
	return m.has(view.ConfigProposed) && m.was.Log.ConfChangeIn(m.was.Applied+1, m.was.Saved()) != 0
}

func addsRemovedID(m moment) bool {
	e := m.event(view.ConfigProposed)
	if e == nil || e.ProposedChange() == nil {
		return false
	}
	c, isSingle := e.ProposedChange().AsV1()
	return isSingle && c.Type == raftpb.ConfChangeAddNode && m.hasRemoved(view.NodeID(c.NodeID))
}

func stopsAfterRemoval(m moment) bool {
	e := m.event(view.Stopped)
	return e != nil && e.StopCause() == view.StoppedByRemoval
}

func survivesRemoval(m moment) bool {
	isAddedAgain := m.now.Up && m.now.Config.Has(m.now.ID) && len(m.now.Config.Outgoing) == 0
	return m.has(view.ConfigChanged) && !m.has(view.ConfigRejected) && isAddedAgain && removes(m.now.Log, m.was.Applied+1, m.now.Applied, m.now.ID)
}

func hearsRemoved(m moment) bool { return m.has(view.Delivered) && m.hasRemoved(m.step.Message.From) }

func sendsToRemoved(m moment) bool {
	return m.hasMessage(view.Sent, func(sent *view.Message) bool { return m.hasRemoved(sent.To) })
}

func skipsFsyncOfChange(m moment) bool { return buffersCommitOfChange(m) || forgetsCommitOfChange(m) }

// buffersCommitOfChange is true in the stages of a Ready that leave a commit index in the WAL's buffer, although the small node's
// send would fsync it. The usual loop reaches send also without messages. In another loop, only that stage itself counts.
func buffersCommitOfChange(m moment) bool {
	if m.step.Kind != view.KindStage || m.step.Stage.InStart() || !m.now.Up {
		return false
	}
	reachesSend := m.step.Stage == view.Send || !m.was.Loop.Own && m.step.Stage >= view.SaveWAL
	isBuffered := m.now.Remains(false).Commit < m.now.Disk.Commit
	return reachesSend && isBuffered && m.now.Log.ConfChangeIn(m.was.Applied+1, m.now.StorageLast()) != 0
}

// forgetsCommitOfChange is true if a crash loses a commit index that the small node fsyncs, because a change follows the saved one.
func forgetsCommitOfChange(m moment) bool {
	return m.has(view.Crashed) && m.now.Commit < m.was.Applied && m.now.Log.NextConfChange(m.now.Commit+1) != 0
}

func keepsStore(m moment) bool { return m.has(view.KeptStore) || m.has(view.SkippedApplied) }

func sendsNewSnapshot(m moment) bool {
	isNew := func(sent *view.Message) bool {
		return sent.Snapshot != nil && sent.Snapshot.Index > m.now.Disk.Snapshot
	}
	return m.hasMessage(view.Took, isNew) || m.hasMessage(view.Sent, isNew)
}

// syncsForSnapshot is false where wal.Save itself would fsync.
func syncsForSnapshot(m moment) bool {
	e := m.event(view.SavedWAL)
	if e == nil || !e.Synced || m.was.Disk.JustOpened || m.was.Disk.SegmentFull {
		return false
	}
	rd := e.Ready()
	return rd.Snapshot != nil && !rd.MustSync
}

func compactsLess(m moment) bool {
	e := m.event(view.TriggeredSnapshot)
	return e != nil && m.now.Up && e.Index-min(e.Index, m.catchUp) > m.now.Log.Compacted
}

func repeatsReady(m moment) bool {
	endsReady := m.step.Kind == view.KindStage && m.now.Up && m.now.Ready == nil && !m.step.Stage.InStart()
	return endsReady && !m.now.LoopAsCode && m.was.Ready != nil && !slices.Contains(m.was.Ready.Plan, view.Advance)
}

func stopsInAdvance(m moment) bool {
	return m.step.Stage == view.Advance && m.now.Failure != nil && m.was.Loop.Own && !m.was.LoopAsCode
}

func snapshotsUnapplied(m moment) bool {
	e := m.event(view.TriggeredSnapshot)
	return e != nil && e.Index > m.was.Applied
}

// timeoutTicks is the small node's requestTimeout.
const timeoutTicks = 50

func waitsTooLong(m moment) bool {
	for _, r := range m.step.Requests { // the oldest comes first
		if r.Node == m.now.ID && !r.NoWait {
			return m.step.Tick-m.stepAt(r.Step).Tick >= timeoutTicks
		}
	}
	return false
}
