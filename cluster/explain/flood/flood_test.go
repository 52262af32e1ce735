package flood

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

func TestOnlyRepeatedAnswersAreAFlood(t *testing.T) {
	for name, c := range map[string]struct {
		indexes uint64
		floods  bool
	}{"one message": {1, true}, "alternating messages": {2, true}, "progress": {100, false}} {
		var d Detector
		for i := range uint64(100) {
			d.See(transfer(&view.Message{Type: raftpb.MsgApp, From: 1, To: 2, Index: i % c.indexes}))
			d.See(transfer(&view.Message{Type: raftpb.MsgAppResp, From: 2, To: 1, Index: i % c.indexes}))
		}
		if floods := d.Found != nil; floods != c.floods || floods && !strings.HasPrefix(d.Found.String(), "n1 and n2") {
			t.Errorf("%s: found %v", name, d.Found)
		}
	}
}

// transfer returns a step that sends and delivers a message.
func transfer(m *view.Message) *view.Step {
	return &view.Step{Kind: view.KindDeliver, Events: []view.Event{
		view.Event{Kind: view.Sent}.About(&view.Ready{Messages: []*view.Message{m}}),
		view.Event{Kind: view.Delivered}.About(m),
	}}
}
