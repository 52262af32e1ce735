package why_test

import (
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	. "raftviz/cluster/explain/why"
	"raftviz/cluster/view"
)

// The test makes these states by hand, because a session would need many steps to reach them.
func TestWhyTheLeaderSendsNothing(t *testing.T) {
	for _, tt := range []struct {
		progress view.Progress
		want     string
	}{
		{
			view.Progress{ID: 2, State: view.StateSnapshot, PendingSnapshot: 7, Paused: true},
			"(match 0, snapshot): n1 waits for a report about its snapshot, and sends no entries until then",
		},
		{
			view.Progress{ID: 2, State: view.StateReplicate, Inflight: 256, Paused: true},
			"(match 0, replicate, paused): the window of 256 messages is full",
		},
		{
			view.Progress{ID: 2, State: view.StateProbe, Paused: true},
			"(match 0, probe, paused): the leader has paused its probe",
		},
		{
			view.Progress{ID: 2, State: view.StateReplicate},
			"(match 0, replicate): no message with the entry is in flight",
		},
	} {
		t.Run(tt.progress.State.String(), func(t *testing.T) {
			config := &view.Config{Voters: []view.NodeID{1, 2}}
			log := view.NewLog(0, 0).Append(raftpb.Entry{Term: 2, Index: 1})
			v := &view.View{Nodes: []*view.Node{
				{ID: 1, Up: true, Role: view.Leader, Term: 2, Log: log, Config: config, Progress: []view.Progress{{ID: 1, Match: 1, State: view.StateProbe}, tt.progress}},
				{ID: 2, Up: true, Term: 2, Log: view.NewLog(0, 0), Config: config},
			}}
			got := strings.ReplaceAll(fmt.Sprint(Entry(v, 1, 1)), "\n      ", " ")
			if want := "\n  n2  lacks it " + tt.want + "\n"; !strings.Contains(got, want) {
				t.Errorf("the answer is\n%s\nand lacks%s", got, want)
			}
		})
	}
}
