package node

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

// snapshotFsyncs counts the fsyncs of a snapshot: one for its file, and one for its record in the WAL.
const snapshotFsyncs = 2

// NextFsyncs returns the number of fsyncs in the next stage of the Ready loop, or of the append thread if the node has one.
func (n *Node) NextFsyncs() int {
	j := &n.job
	if n.threads != nil && len(n.threads.appending.jobs) > 0 {
		j = n.threads.appending.jobs[0]
	}
	switch stage := j.stage(); {
	case n.breaks(rule.NoFsync):
	case stage == view.SaveSnapshot, stage == view.TriggerSnapshot:
		return snapshotFsyncs
	case stage == view.SaveWAL && n.syncsWAL(j):
		return 1
	}
	return 0
}

// syncsWAL reports whether saveWAL will call fsync.
func (n *Node) syncsWAL(j *job) bool {
	rd := n.part(j)
	hs := rd.Hard
	if n.breaks(rule.ForgetHardState) {
		hs = raftpb.HardState{}
	}
	return j.needsFsync() || n.files.SaveSyncs(hs, len(rd.Entries))
}
