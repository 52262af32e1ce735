package examplestate

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// This file has the conditions under which calls run.

func not(holds func(occasion) bool) func(occasion) bool {
	return func(o occasion) bool { return !holds(o) }
}

// has reports whether the node has an event of a kind in the step.
func (o occasion) has(kind view.EventKind) bool {
	return slices.ContainsFunc(o.step.Events, func(e view.Event) bool { return e.Kind == kind && e.Node == o.node.ID })
}

// asks reports whether the event is about a client's request of a kind.
func (o occasion) asks(kind view.RequestKind) bool {
	r := o.event.Request()
	return r != nil && r.Kind == kind && !o.node.WaitsForNil
}

func inStage(s view.Stage) func(occasion) bool {
	return func(o occasion) bool { return o.step.Stage == s }
}

func isPut(o occasion) bool           { return o.asks(view.PutRequest) }
func isRead(o occasion) bool          { return o.asks(view.ReadRequest) }
func isRefused(o occasion) bool       { return o.has(view.Refused) }
func hasPuts(o occasion) bool         { return o.has(view.Applied) || o.has(view.Undecodable) }
func compacts(o occasion) bool        { return o.has(view.Compacted) }
func takesSnapshot(o occasion) bool   { return o.has(view.TriggeredSnapshot) }
func runsOld(o occasion) bool         { return isOld(o.node) }
func runs2020(o occasion) bool        { return o.node.Broken.HasAll(rule.Raftexample2020) }
func runsOldInPart(o occasion) bool   { return runsOld(o) && !runs2020(o) }
func hasEmptyReports(o occasion) bool { return o.node.Broken.Has(rule.NoReportSnapshot) }
func omitsReport(o occasion) bool     { return o.event.Rule() == rule.NoReportSnapshot }
func waitsForNil(o occasion) bool     { return o.node.WaitsForNil }
func findsPortClosed(o occasion) bool { return o.node.WaitsForNil && o.step.Kind == view.KindRequest }
func ticksRaft(o occasion) bool       { return !o.event.IsTickOf(view.StallTimer) }
func startsAtOnce(o occasion) bool    { return o.step.Stage == view.NoStage }
func losesPower(o occasion) bool      { return o.event.LostPower() }
func appendsEntries(o occasion) bool  { return o.event.EntryCount() > 0 }

// syncsForSnapshot reports whether the stage save-wal has fsynced a Ready with a snapshot, although raft has not asked for it.
func syncsForSnapshot(o occasion) bool {
	rd := o.event.Ready()
	return o.event.Synced && rd.Snapshot != nil && !rd.MustSync
}

// setsHardState reports whether the stage append-storage has had a HardState. Without one, it runs only for entries.
func setsHardState(o occasion) bool {
	return !appendsEntries(o) || o.node.Ready != nil && !raft.IsEmptyHardState(o.node.Ready.Hard)
}

// hasEntriesToReplay reports whether the WAL of a node that starts has entries after the snapshot.
func hasEntriesToReplay(n *view.Node) bool { return n.Disk.Last > n.Log.Compacted }

func setsLastIndex(o occasion) bool { return isOld(o.node) && hasEntriesToReplay(o.node) }
func getsNilAtOnce(o occasion) bool { return isOld(o.node) && !hasEntriesToReplay(o.node) }

// endsReplay reports whether the event says that the nil after the last replayed entry has loaded the snapshot.
func endsReplay(o occasion) bool {
	return o.event.Rule() == rule.WaitForNil && o.step.Stage == view.Publish
}

// method returns the method of the HTTP request that proposes the event's change. It returns "" for the changes that
// raftexample's API does not have: those with a learner, and joint ones.
func method(e *view.Event) string {
	switch {
	case e.ProposesChange(raftpb.ConfChangeAddNode):
		return "POST"
	case e.ProposesChange(raftpb.ConfChangeRemoveNode):
		return "DELETE"
	}
	return ""
}

func comesByHTTP(o occasion) bool { return !o.node.WaitsForNil && method(o.event) != "" }

func renewsConfState(o occasion) bool {
	rd := o.event.Ready()
	isSnapshot := func(m *view.Message) bool { return m.Type == raftpb.MsgSnap }
	return rd != nil && slices.ContainsFunc(rd.Messages, isSnapshot) && !o.node.Broken.Has(rule.SkipSnapshotConfState)
}

// A node that breaks snapshot-record-before-file writes the file of a received snapshot only in the stage apply-snapshot.

func writesRecordFirst(o occasion) bool {
	if o.event.Kind == view.SavedSnapshot {
		return !o.event.WroteSnapshotFile()
	}
	return o.node.Broken.Has(rule.SnapshotRecordBeforeFile)
}

func writesFile(o occasion) bool {
	return o.event.Kind != view.SavedSnapshot || o.event.WroteSnapshotFile()
}

func writesRecordLast(o occasion) bool {
	return !writesRecordFirst(o) && o.step.Stage != view.ApplySnapshot
}

func stoppedBy(cause view.StopCause) func(occasion) bool {
	return func(o occasion) bool { return o.event.StopCause() == cause }
}

// callsStartNode reports whether a start calls raft.StartNode, and not RestartNode. Up to etcd 3.4, a node that joins does so
// too, without peers.
func callsStartNode(o occasion) bool {
	if o.event.Kind == view.Recovered {
		return o.event.BootstrapPeerCount() > 0
	}
	hasBootstrapped := o.event.Index > max(o.node.Disk.Last, o.node.Log.Compacted)
	return hasBootstrapped || runsOld(o) && o.event.StartedAs(view.StartToJoin)
}
