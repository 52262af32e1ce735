package command

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command/show"
	"raftviz/cluster/view"
	"raftviz/kv"
)

func TestDiffListsOnlyDifferentMessages(t *testing.T) {
	message := func(id int, kind raftpb.MessageType) view.InFlight {
		return view.InFlight{Message: &view.Message{ID: id, Type: kind, From: 1, To: 2}}
	}
	both := message(1, raftpb.MsgApp)
	a := &view.View{Messages: []view.InFlight{both}}
	b := &view.View{Messages: []view.InFlight{both, message(2, raftpb.MsgHeartbeat)}}
	want := "messages:\n    ·\n  | #2  n1->n2 MsgHeartbeat Term:0 Log:0/0  sent at tick 0, due at tick 0\n"
	if got := fmt.Sprint(show.Diff(a, b)); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestLogsAndStoresOfUnobservedNodesAreUnknown(t *testing.T) {
	local := &view.Node{ID: 1, Log: view.NewLog(4, 1).Append(raftpb.Entry{Term: 2, Index: 5}), KV: kv.NewState(map[string]string{"x": "1"})}
	v := &view.View{Nodes: []*view.Node{local, {ID: 2, Remote: true, Log: &view.Log{}}}}
	want := "term and content; ● committed, ○ not, · missing\nindex  n1         n2\n5      ○ 2 empty  ?\n"
	if got := fmt.Sprint(show.Log(v)); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	want = "key  n1  n2\nx    1   ?\n"
	if got := fmt.Sprint(show.KV(v)); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
