package session

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/disk"
	"raftviz/cluster/realtime"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// A command waits only for the first message on the wire. The others arrive after it has ended.
func TestALateMessageDoesNotEndTheHeartbeatsOfAnIdleLiveCluster(t *testing.T) {
	d, err := disk.Open("", disk.Contents{Nodes: 3})
	if err != nil {
		t.Fatal(err)
	}
	var l *cluster.Live
	var wire []raftpb.Message
	receiveOne := func() {
		m := wire[0]
		wire = wire[1:]
		if err := l.Received(m); err != nil {
			t.Error(err)
		}
	}
	l, err = cluster.NewLive(setting.Defaults(), d, &realtime.Outside{
		Local:       func(view.NodeID) bool { return true },
		Up:          func(view.NodeID, bool) error { return nil },
		Down:        func(view.NodeID) {},
		Send:        func(_ view.NodeID, m raftpb.Message) { wire = append(wire, m) },
		Wake:        func(view.NodeID) {},
		Configured:  func(view.NodeID, raftpb.ConfChangeV2, *view.Config) {},
		WaitForWire: receiveOne,
	})
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	s := Live(l)
	for _, line := range []string{"settle", "campaign 1", "settle", "next"} {
		if _, err := s.Do(line); err != nil {
			t.Fatal(line, err)
		}
	}
	late := 0
	for range 25 {
		before := l.View().Tick
		if _, err := s.Do("next", UnlessIdle, ThenHeartbeats); err != nil {
			t.Fatal(err)
		}
		if last := l.Step(l.Len() - 1); last.Kind != view.KindTake || last.Tick > before+1 {
			t.Fatalf("next goes from tick %d to a step %q in tick %d, want the next Ready", before, last.Kind, last.Tick)
		}
		for ; len(wire) > 0; late++ {
			receiveOne()
		}
	}
	if late == 0 {
		t.Error("no message has arrived late")
	}
}
