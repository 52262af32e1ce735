package story

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

func TestTheStoryOfAReadIsNotAboutAnEarlierPut(t *testing.T) {
	for lines, want := range map[string]string{
		"read x via 2;settle":           "■ n2 has answered the read with x=1.",
		"read y;settle":                 "■ n1 has answered the read: y has no value.",
		"read x via 2;ready 2;drop all": "■ The read of x gets no answer from n2.",
		"read x via 2":                  "The read of x waits until n2",
		"isolate 2;read x via 2":        "■ The read of x waits until n2",
	} {
		_, text, _ := strings.Cut(told(t, labtest.Lines("cluster;settle;campaign 1;settle;put x 1;settle;"+lines)...), "> read")
		if !strings.Contains(text, want) || strings.Contains(text, "committed") {
			t.Errorf("after %s, want %q and no put in:%s", lines, want, text)
		}
	}
}

func TestARecordedReadyWithReadsIsNews(t *testing.T) {
	for _, messages := range [][]*view.Message{nil, {{Type: raftpb.MsgHeartbeat, To: 2}}} {
		rd := &view.Ready{Foreign: true, RecordedReads: 2, Messages: messages}
		s := &view.Step{Kind: view.KindTake, Node: 1, Events: []view.Event{view.Event{Kind: view.Took, Node: 1}.About(rd)}}
		s.Nodes = []*view.Node{{ID: 1, Log: &view.Log{}}}
		if caption := Ready(s).String(); !strings.Contains(caption, "confirms reads") {
			t.Errorf("the caption is %q", caption)
		}
		if event := s.Events[0].String(); !strings.Contains(event, "ReadStates 2") {
			t.Errorf("the event is %q", event)
		}
	}
}
