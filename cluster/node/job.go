package node

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node/internal/raw"
	"raftviz/cluster/view"
)

// job is a Ready, and how far a loop or a storage thread is with it.
type job struct {
	ready raft.Ready
	// readyView is the same Ready for views, nil if there is none.
	readyView *view.Ready
	// stageIndex is the index of the next stage in readyView.Plan.
	stageIndex int
	// toApply are the entries that the publish stage applies.
	toApply []raftpb.Entry
	// snapshotFileMissing is set while the WAL has a record of the Ready's snapshot, but the
	// snapshot file does not exist yet (rule.SnapshotRecordBeforeFile).
	snapshotFileMissing bool
	// asCode is set if the node processes the Ready as the small node would.
	asCode bool
	// responses is zero without AsyncStorageWrites.
	responses raw.StorageResponses
}

// stage returns the next stage, NoStage if there is no Ready or all its stages have run.
func (j *job) stage() view.Stage {
	if j.readyView == nil || j.stageIndex == len(j.readyView.Plan) {
		return view.NoStage
	}
	return j.readyView.Plan[j.stageIndex]
}

// lastToApply returns the index of the last entry that the publish stage applies, 0 for none.
func (j *job) lastToApply() uint64 {
	if len(j.toApply) == 0 {
		return 0
	}
	return j.toApply[len(j.toApply)-1].Index
}

// hasStorageAppend reports whether a Ready with AsyncStorageWrites has a MsgStorageAppend.
func (j *job) hasStorageAppend() bool {
	rd := &j.ready
	saves := len(rd.Entries) > 0 || !raft.IsEmptyHardState(rd.HardState) || !raft.IsEmptySnap(rd.Snapshot)
	return saves || j.responses.OfAppend()
}

// needsFsync reports whether the save must be fsynced even if MustSync is false.
//
// A restart uses a snapshot only up to the commit index in the WAL. So the HardState must be fsynced before the node
// acknowledges the snapshot (etcd issue 10219). raftexample does not do this.
//
// raft also requires it of each MsgStorageAppend with responses (Config.AsyncStorageWrites in raft.go).
func (j *job) needsFsync() bool {
	return !raft.IsEmptySnap(j.ready.Snapshot) || j.responses.OfAppend()
}
