package ready

import (
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/views/ready/readystate"
)

// This file says whether the stage save-wal fsyncs, and why. etcd's WAL does not get MustSync. It compares the HardState
// with the last one that it has saved itself: see disk.Files.Save.

// doesSaveWAL is the part of does for the stage save-wal.
func (v explainer) doesSaveWAL() string {
	rd, wal, hs := v.Value, v.Owner.Disk, v.Value.Hard
	if v.BreaksIn(view.SaveWAL, rule.ForgetHardState) {
		hs = raftpb.HardState{}
	}
	data := saved(hs, rd.Entries)
	switch {
	case raft.IsEmptyHardState(hs) && len(rd.Entries) == 0:
		return v.T("This stage saves nothing, because the node leaves out the HardState.")
	case wal.SegmentFull:
		return v.F("This stage calls WAL.Save with %s. The WAL's segment is full, so the WAL fsyncs it and begins a new one.", data)
	case v.syncsChange() && !rd.MustSync:
		return v.F("This stage calls WAL.Save with %s. A live node adds WAL.Sync, because a membership change is committed.", data)
	case rd.Snapshot == nil && !v.responsesWait() && !flushes(wal, hs, rd.Entries):
		if rd.MustSync {
			return v.F("This stage calls WAL.Save with %s. The data stays in the WAL's buffer, although MustSync is true: the WAL has this term and vote already.", data)
		}
		return v.F("This stage calls WAL.Save with %s. The data stays in the WAL's buffer. MustSync is false, because %s.", data, v.syncReason())
	case v.BreaksIn(view.SaveWAL, rule.NoFsync):
		return v.F("This stage calls WAL.Save with %s, but skips the fsync. The data stays in the OS cache.", data)
	case rd.MustSync:
		return v.F("This stage calls WAL.Save with %s and fsyncs. MustSync is true, because %s.", data, v.syncReason())
	case rd.Snapshot != nil && !flushes(wal, hs, rd.Entries):
		return v.F("This stage calls WAL.Save with %s, which only buffers it. The lab adds WAL.Sync, which raftexample lacks: a restart uses the snapshot only if the commit index is also on disk.", data)
	case v.responsesWait():
		return v.F("This stage calls WAL.Save with %s and fsyncs, although MustSync is false. raft requires this of a MsgStorageAppend with responses.", data)
	case wal.JustOpened:
		return v.F("This stage calls WAL.Save with %s and fsyncs, although MustSync is false. After a start, etcd's WAL does not know the saved HardState, and takes every HardState as new.", data)
	}
	return v.F("This stage calls WAL.Save with %s and fsyncs, although MustSync is false. The last HardState in the WAL has another term or vote.", data)
}

// syncsChange reports whether a live node of this process fsyncs the Ready's HardState for a change of the members.
func (v explainer) syncsChange() bool {
	savesCommit := !raft.IsEmptyHardState(v.Value.Hard) && !v.BreaksIn(view.SaveWAL, rule.ForgetHardState)
	canSync := v.Live && !v.Owner.Remote && !v.BreaksIn(view.SaveWAL, rule.NoFsync)
	return savesCommit && canSync && v.CommitsChange()
}

// responsesWait reports whether the Ready has a MsgStorageAppend with responses, which is always fsynced.
func (v explainer) responsesWait() bool { return slices.Contains(v.Value.Plan, view.SendResponses) }

// flushes reports whether WAL.Save writes its buffer to the file and fsyncs, if the segment is not full.
func flushes(wal *view.Disk, hs raftpb.HardState, entries []raftpb.Entry) bool {
	var known raftpb.HardState
	if !wal.JustOpened {
		known = raftpb.HardState{Term: wal.Term, Vote: uint64(wal.Vote)}
	}
	return raft.MustSync(hs, known, len(entries))
}

// whySynced explains the value of MustSync, or why the WAL has fsynced without it.
func (v explainer) whySynced() string {
	wal := v.DiskBefore()
	if saved := v.Ran[view.SaveWAL]; v.InLanes() && saved != nil {
		wal = v.NodeBefore(saved).Disk
	}
	switch {
	case v.Value.MustSync || v.Value.Foreign || !v.walSynced():
		return v.F("  because %s", v.syncReason())
	case v.responsesWait():
		return v.T("  but fsynced, because responses wait for the save")
	case v.syncsChange():
		return v.T("  but a live node fsyncs the commit of a change")
	case wal.JustOpened:
		return v.T("  but fsynced, because the WAL was just opened")
	case flushes(wal, v.Value.Hard, nil):
		return v.T("  but fsynced, because the WAL had another term or vote")
	case v.Value.Snapshot != nil:
		return v.T("  but the lab fsyncs after a snapshot")
	}
	return v.T("  but fsynced, because a segment was full")
}

// walSynced reports whether the stage save-wal has run and fsynced.
func (v explainer) walSynced() bool {
	e := readystate.EventOf(v.Ran[view.SaveWAL], view.SavedWAL)
	return e != nil && e.Synced
}

// syncReason returns why MustSync is true or false: see raft.MustSync in raft's node.go.
func (v explainer) syncReason() string {
	hs := v.Value.Hard
	switch {
	case len(v.Value.Entries) > 0:
		return v.T("there are Entries")
	case !v.Value.MustSync && v.Value.Snapshot != nil:
		return v.T("raft does not count a Snapshot")
	case !v.Value.MustSync && raft.IsEmptyHardState(hs):
		return v.T("there is nothing to save")
	case !v.Value.MustSync:
		return v.T("only the commit index is new")
	}
	switch term, vote := v.voteBefore(); {
	case term != hs.Term && uint64(vote) != hs.Vote:
		return v.T("term and vote are new")
	case term != hs.Term:
		return v.T("the term is new")
	case uint64(vote) != hs.Vote:
		return v.T("the vote is new")
	}
	return v.T("term or vote is new")
}

// voteBefore returns the term and the vote with which raft has compared those of the Ready. The node had them when it took
// the last Ready for which it has called Advance, or at its start. Only in a correct loop, they are those on its disk.
func (v explainer) voteBefore() (term uint64, vote view.NodeID) {
	if v.Taken != nil && v.Taken.Kind != view.RecordedProgram {
		advanced := v.Value.Async // raft then compares with the last Ready
		for i := v.Ready[0].Step - 1; i >= max(v.Oldest, v.At-frame.LookBack); i-- {
			s := v.Step(i)
			if s.Node != v.Owner.ID {
				continue
			}
			if advanced && s.Kind == view.KindTake || readystate.EventOf(s, view.Started) != nil {
				n := s.View.Node(s.Node)
				return n.Term, n.Vote
			}
			advanced = advanced || readystate.EventOf(s, view.Advanced) != nil
		}
	}
	return v.DiskBefore().Term, v.DiskBefore().Vote
}
