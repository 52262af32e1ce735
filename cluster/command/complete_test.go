package command

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// exampleView returns a view in which n1 leads, n3 is down, and three messages are in flight.
func exampleView() *view.View {
	message := func(id int, from, to view.NodeID, t raftpb.MessageType) view.InFlight {
		return view.InFlight{Message: &view.Message{ID: id, From: from, To: to, Type: t}}
	}
	return &view.View{
		Nodes: []*view.Node{{ID: 1, Up: true, Role: view.Leader}, {ID: 2, Up: true}, {ID: 3}},
		Messages: []view.InFlight{
			message(41, 1, 2, raftpb.MsgApp), message(42, 1, 3, raftpb.MsgApp), message(43, 1, 2, raftpb.MsgHeartbeat),
		},
	}
}

func TestCompleteListsOnlyWordsThatFit(t *testing.T) {
	for _, tt := range []struct{ line, want string }{
		{"t", "tick transfer timeout trace"},
		{"  set", "settle"},
		{"xyzzy ", ""},
		{"tick ", "all 1 2"},
		{"tick a", "all"},
		{"tick all ", ""},
		{"restart ", "3"},
		{"add ", "4 5 6 7 8 9"},
		{"add 4 ", "learner again"},
		{"add 4 learner ", "again"},
		{"crash 2 ", "at power"},
		{"crash 2 at s", "save-snapshot save-wal send start-node send-responses"},
		{"crash 2 at send ", "power"},
		{"put x ", ""},
		{"put x 1 ", "via nowait"},
		{"put 'a b' 'c' v", "via"},
		{"put 'a b", ""},
		{"put x 1 via ", "1 2"},
		{"deliver ", "all #41 #42 #43 1->2 1->3 MsgApp MsgHeartbeat"},
		{"deliver #", "#41 #42 #43"},
		{"deliver 1->2 ", "MsgApp MsgHeartbeat"},
		{"deliver 1->3 ", "MsgApp"},
		{"deliver #41 ", ""},
		{"link ", "all 1->2 1->3 2->1 2->3 3->1 3->2"},
		{"link all ", "delay= loss="},
		{"link all delay=3 ", "loss="},
		{"cut 1", "1->2 1->3"},
		{"partition ", "1 2 3"},
		{"partition 1 ", "|"},
		{"partition 1 | ", "2 3"},
		{"change ", "-1 -2 -3 +4 +5 +6 +7 +8 +9"},
		{"change +4 e", "explicit"},
		{"cluster ", strings.Join(say.Each(setting.Rows, func(r *setting.Row) string { return r.Key + "=" }), " ")},
		{"cluster nodes=3 se", "seed="},
		{"cluster prevote=", "prevote=true prevote=false"},
		{"show ", "cluster node ready messages log kv disk readies exact lines variables"},
		{"show node ", "1 2 3"},
		{"help cr", "crash"},
		{"expect ", "tick step leader leaders available term messages violations broken gotStale caughtUp answer node( entry( ready( readies("},
		{"breakpoint ready(2).s", "ready(2).softState ready(2).snapshot"},
		{"print ready(2).hardState.v", "ready(2).hardState.vote"},
		{"watch any(ready(2).entries, .d", ".data"},
		{"until any(readies(2), .mu", ".mustSync"},
		{"expect leader==1&&le", "leader==1&&leader leader==1&&leaders"},
		{"expect node(1).kv", "node(1).kv"},
		{"expect node(1).election", "node(1).electionElapsed node(1).electionTimeout"},
		{"expect entry(1, 5).", "5).term 5).index 5).type 5).data"},
		{"expect node(1).progress[2].re", "node(1).progress[2].recentActive"},
		{"expect all(messages, #.log", "#.logTerm"},
		{`expect node(1).role == "`, ""},
		{"until leader == 1 ", "within"},
		{"until leader == 1 within ", ""},
		{"note ", ""},
		{"first ", ""},
		{"first 3 sett", "settle"},
		{"first 3 crash 2 ", "at power"},
		{"first 3 crash 2 at sen", "send send-responses"},
		{"first 3 until lea", "leader leaders"},
		{"save", "save save!"},
	} {
		t.Run(tt.line, func(t *testing.T) {
			if got := strings.Join(Complete(tt.line, exampleView()), " "); got != tt.want {
				t.Errorf("got  %s\nwant %s", got, tt.want)
			}
		})
	}
}

func TestCompleteWithoutAViewOffersAllNodes(t *testing.T) {
	if got := strings.Join(Complete("stage ", nil), ""); got != "123456789" {
		t.Errorf("the words are %s, want all nodes 1 to 9", got)
	}
}
