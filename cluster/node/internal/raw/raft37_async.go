package raw

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	pb "go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// AsyncReady takes MsgStorageAppend and MsgStorageApply out of the Messages, because 3.5 has no such types. They have the
// same data as the other fields of the Ready (newStorageAppendMsg and newStorageApplyMsg in raft's rawnode.go).
func (r *raft37) AsyncReady() (raft.Ready, StorageResponses) {
	rd := r.ready()
	all := rd.Messages
	rd.Messages = nil
	responses := StorageResponses{Appended: func() error { return nil }}
	for _, m := range all {
		switch m.GetType() {
		case pb.MsgStorageAppend:
			r.convertResponses(&responses, m.Responses)
		case pb.MsgStorageApply:
			responses.Applied = func() error { return r.step(raftcalls.StorageApplyResp, m.Responses[0]) }
		default:
			rd.Messages = append(rd.Messages, m)
		}
	}
	return readyFrom37(rd, r.log()), responses
}

// convertResponses adds the responses of a MsgStorageAppend to out.
func (r *raft37) convertResponses(out *StorageResponses, responses []*pb.Message) {
	for _, m := range responses {
		if m.GetType() == pb.MsgStorageAppendResp {
			out.Stable = &view.StorageAppendResp{Term: m.GetTerm(), LogTerm: m.GetLogTerm(), Index: m.GetIndex()}
			out.Appended = func() error { return r.step(raftcalls.StorageAppendResp, m) }
			continue
		}
		var converted raftpb.Message
		messageFrom37(&converted, m, nil)
		out.Messages = append(out.Messages, converted)
	}
}
