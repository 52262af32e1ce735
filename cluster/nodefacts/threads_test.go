package nodefacts

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

var appendStages = []view.Stage{view.SaveWAL, view.SendResponses}

// queued gives a node an append thread with one Ready, whose next stage is `next`.
func queued(id view.NodeID, next view.Stage, rd view.Ready) change {
	rd.Plan = appendStages
	return on(id, func(n *view.Node) {
		n.Threads = &view.Threads{Append: view.Thread{Queue: []*view.Ready{&rd}, Stage: next}}
	})
}

func TestEntriesAreStableOnceRaftHasTheResponse(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return LastStable(s.n2) })
	from := func(index uint64) view.Ready {
		return view.Ready{Entries: []raftpb.Entry{{Index: index}, {Index: index + 1}}}
	}
	responded := func(lane view.Lane) change {
		return on(2, func(n *view.Node) { n.Threads.Responses = []view.Responses{{Lane: lane, Ready: new(from(2))}} })
	}
	want(4)
	want(4, queued(2, view.SaveWAL, view.Ready{}))
	want(2, queued(2, view.SendResponses, from(3)))
	want(1, queued(2, view.SendResponses, from(3)), responded(view.AppendLane))
	want(4, threads(2, 0, 0), responded(view.ApplyLane))
	want(2, threads(2, 0, 0), processing(2, view.Send, from(3)))
}

func TestTheAppendThreadHasUnsentResponses(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return envelopes(UnsentMessages(s.n2)) })
	rd := view.Ready{Append: &view.StorageAppend{Responses: []*view.Message{message(raftpb.MsgAppResp, 2, 1), message(raftpb.MsgVoteResp, 2, 2)}}}
	want("[MsgAppResp n2->n1]", queued(2, view.SaveWAL, rd))
	want("[]", threads(2, 0, 0), on(2, func(n *view.Node) { n.Threads.Responses = []view.Responses{{Lane: view.AppendLane, Ready: &rd}} }))
}

func TestOnlyPromisesWaitForTheAppendThread(t *testing.T) {
	t.Parallel()
	for kind, ticks := range map[raftpb.MessageType]int{raftpb.MsgAppResp: 7, raftpb.MsgVoteResp: 7, raftpb.MsgPreVoteResp: 7, raftpb.MsgHeartbeatResp: 2} {
		asking(t, func(s scene) any { return SendsIn(s.n2, message(kind, 2, 1)) })(ticks, stall(2, 2), threads(2, 7, 9))
	}
}
