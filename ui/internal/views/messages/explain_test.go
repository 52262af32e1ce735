package messages

import (
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

func TestAHeartbeatOfAnOldTermIsExplainedAsIgnored(t *testing.T) {
	v := frametest.Of(t, frame.ClusterPage, "cluster nodes=3", "settle", "campaign 1", "settle", "isolate 1", "campaign 2", "settle",
		"heal", "tick 1", "ready 1").View()
	want := "n1 announces that it leads term 2. At least the entries up to index 4 are committed. n2 is at the higher term 3, so it ignores the message."
	if got := fmt.Sprint(ExplainIn(v, v.Messages[0].Message)); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestExplainResponses checks responses whose fields have a special meaning.
func TestExplainResponses(t *testing.T) {
	for _, tt := range []struct {
		m    view.Message
		want string
	}{
		{view.Message{Type: raftpb.MsgAppResp, Term: 3, Index: 7}, "n2 reports that its log agrees with the log of n1 up to index 7"},
		{view.Message{Type: raftpb.MsgAppResp, Term: 3}, "n2 acknowledges no entries, and reports its term 3"},
		{view.Message{Type: raftpb.MsgPreVoteResp, Term: 4}, "n2 would vote for n1 in term 4"},
		{view.Message{Type: raftpb.MsgPreVoteResp, Term: 3, Reject: true}, "n2 answers in term 3 that it would not vote for n1"},
		{view.Message{Type: raftpb.MsgVoteResp, Term: 4, Reject: true}, "n2 does not vote for n1 in term 4"},
	} {
		tt.m.From, tt.m.To = 2, 1
		if got := fmt.Sprint(Explain(&tt.m)); !strings.Contains(got, tt.want) {
			t.Errorf("%v is explained as %q, want %q", tt.m.Type, got, tt.want)
		}
	}
}
