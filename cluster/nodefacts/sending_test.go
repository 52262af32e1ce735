package nodefacts

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

func TestALeaderSendsAtItsHeartbeatOrWhenItGetsNews(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return NextSendIn(s.v, s.n1, 2) })
	entry, proposal := appended(raftpb.Entry{}), message(raftpb.MsgProp, 3, 1)
	answerOf := func(id view.NodeID) change { return flying(message(raftpb.MsgAppResp, id, 1), 1) }
	to := func(kind raftpb.MessageType, id view.NodeID) view.Waiting {
		return view.Waiting{Messages: view.MessageCounts{{Type: kind, To: id}}}
	}
	want(3)
	want(6, stall(1, 4), on(1, func(n *view.Node) { n.HeartbeatElapsed = 1 }))
	want(1, on(1, func(n *view.Node) { n.HeartbeatElapsed = 3 }))
	want(4, stall(1, 4), waiting(1))
	want(0, outline(1, to(raftpb.MsgApp, 2)))
	want(3, outline(1, to(raftpb.MsgApp, 3)), waiting(1))
	want(0, outline(1, to(raftpb.MsgApp, 3)), processing(1, view.Advance, view.Ready{}))

	want(3, answerOf(2), answerOf(3))
	want(1, entry, answerOf(2), paused(2))
	want(1, entry, answerOf(3))
	want(3, entry, answerOf(3), paused(2))
	want(3, entry, answerOf(3), on(1, func(n *view.Node) { n.Commit = 5 }))
	want(3, entry, answerOf(3), progress(3, func(p *view.Progress) { p.Match = 5 }))
	want(2, entry, waiting(2), stall(2, 1), slow(2, 1, 1))
	want(3, entry, waiting(2), cut(2, 1))

	want(1, flying(proposal, 1))
	want(2, flying(proposal, 1), stall(1, 2))
	want(3, flying(proposal, 1), on(1, func(n *view.Node) { n.Transferee = 3 }))
	want(3, flying(message(raftpb.MsgProp, 3, 2), 1))
	want(2, outline(3, to(raftpb.MsgProp, 1)), stall(3, 1), slow(3, 1, 1))
	want(3, outline(3, to(raftpb.MsgProp, 1)), cut(3, 1))
	want(0, processing(3, view.Send, view.Ready{Messages: []*view.Message{proposal}}))
}
