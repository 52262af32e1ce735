package nodefacts

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

func TestALeaderStepsDownAtTheFirstCheckWithoutAQuorum(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { down(3)(s); return StepDownIn(s.v, s.n1) })
	want(10, down(2))
	want(9, down(2), elapsed(1, 4), stall(1, 3))
	want(20, down(2), active(2))
	want(14, elapsed(1, 6)) // the heartbeat in 3 ticks comes before the check
	want(3, elapsed(1, 7))
	want(4, elapsed(1, 6), slow(2, 1, 1))
	want(20, down(2), flying(message(raftpb.MsgAppResp, 2, 1), 9))
	want(10, down(2), flying(message(raftpb.MsgAppResp, 2, 1), 10))
}

func TestAnswersThatComeTooLateFailACheck(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { down(3)(s); return FailedCheckIn(s.v, s.n1) })
	want(Forever, checkQuorum)
	want(Forever, slow(1, 2, 30))
	want(Forever, checkQuorum, slow(1, 2, 30), role(1, view.Follower))
	want(Forever, checkQuorum, down(2)) // it reaches no quorum
	want(10, checkQuorum, slow(1, 2, 30))
	want(10, checkQuorum, slow(1, 2, 10))
	want(Forever, checkQuorum, slow(1, 2, 9))
	want(2, checkQuorum, elapsed(1, 8), paused(2))
	want(Forever, checkQuorum, elapsed(1, 8)) // a new entry would get an answer
	want(Forever, checkQuorum, elapsed(1, 8), paused(2), waiting(2))
	want(Forever, checkQuorum, elapsed(1, 8), paused(2), flying(message(raftpb.MsgVote, 2, 1), 0))
	want(3, checkQuorum, elapsed(1, 7), paused(2))
	want(10, checkQuorum, stall(2, 25))
	want(20, checkQuorum, stall(2, 25), active(2))
	want(20, checkQuorum, stall(2, 20), active(2))
	want(Forever, checkQuorum, stall(2, 19), active(2))
	want(30, checkQuorum, stall(2, 35), active(2), flying(message(raftpb.MsgAppResp, 2, 1), 10))
}

func TestAnAnswerUnderWayArrivesAfterAllDelays(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { return AnswerUnderWay(s.v, s.n1, 2, 2) })
	answer, heartbeat, entries := message(raftpb.MsgHeartbeatResp, 2, 1), message(raftpb.MsgHeartbeat, 1, 2), message(raftpb.MsgApp, 1, 2)
	want(Forever, flying(answer, 1))
	want(2, flying(answer, 2), flying(answer, 5), cut(2, 1))
	want(6, flying(answer, 1), stall(1, 6))
	want(Forever, flying(answer, 2), term(1, 3))
	want(Forever, flying(message(raftpb.MsgAppResp, 3, 1), 2), flying(message(raftpb.MsgProp, 2, 1), 2))
	want(Forever, flying(message(raftpb.MsgApp, 1, 3), 2), flying(message(raftpb.MsgTimeoutNow, 1, 2), 2))
	want(7, flying(message(raftpb.MsgSnap, 1, 2), 3), slow(2, 1, 4), cut(1, 2))
	want(Forever, flying(heartbeat, 3), cut(2, 1))
	want(Forever, flying(heartbeat, 3), term(2, 3))
	want(5, flying(heartbeat, 3), stall(2, 5), threads(2, 8, 0))
	want(8, flying(entries, 3), stall(2, 5), threads(2, 8, 0))
}

func TestTheNextAnswerCanBeOneToANewHeartbeat(t *testing.T) {
	t.Parallel()
	want := asking(t, func(s scene) any { slow(1, 2, 4)(s); return NextAnswerIn(s.v, s.n1, 2, 2) })
	want(4)
	want(9, slow(2, 1, 2), stall(1, 3))
	want(9, slow(2, 1, 2), stall(2, 7))
	want(2, slow(2, 1, 2), waiting(2))
	want(5, slow(2, 1, 1), waiting(2)) // the answer in that Ready comes before the time 2
	want(Forever, cut(1, 2))
}
