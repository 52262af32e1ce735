package noderow

import (
	"fmt"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/kv"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

// remote returns the frame of a process that runs only n2, which leads or follows n1. n3
// streams its steps from another process, and n4 was removed.
func remote(leads bool) *frame.Frame {
	log := view.NewLog(4, 1)
	for i := uint64(5); i <= 8; i++ {
		log = log.Append(raftpb.Entry{Term: 2, Index: i, Data: kv.Put{Key: "x", Val: fmt.Sprint(i)}.Encode()})
	}
	config := &view.Config{Voters: []view.NodeID{1, 2, 3}}
	local := &view.Node{
		ID: 2, Up: true, Term: 2, Vote: 1, Lead: 1, Commit: 8, Applied: 7, Log: log, KV: kv.NewState(map[string]string{"x": "7"}),
		Config: config, Disk: &view.Disk{Last: 8, Term: 2, Vote: 1, Commit: 7}, ElectionElapsed: 3, ElectionTimeout: 14,
	}
	unobserved := &view.Node{ID: 1, Remote: true, Term: 2, Role: view.Leader, Log: &view.Log{}, Config: &view.Config{}, Disk: &view.Disk{}}
	watched := *local
	watched.ID, watched.Remote, watched.Watched, watched.ReadyWaiting = 3, true, true, true
	removed := &view.Node{ID: 4, Remote: true, Removed: true, Term: 2, Log: &view.Log{}, Config: &view.Config{}, Disk: &view.Disk{}}
	if leads {
		local.Role, local.Vote, local.Lead, unobserved.Role = view.Leader, 2, 2, view.Follower
		watched.Vote, watched.Lead = 2, 2
		local.Progress = []view.Progress{
			{ID: 1, State: view.StateProbe, Match: 5, Next: 6, Paused: true},
			{ID: 2, State: view.StateReplicate, Match: 8, Next: 9, RecentActive: true},
			{ID: 3, State: view.StateReplicate, Match: 8, Next: 9, RecentActive: true, Inflight: 1},
		}
	}
	step := &view.Step{View: view.View{Tick: 9, Nodes: []*view.Node{unobserved, local, &watched, removed}, Links: &view.Links{}}}
	return &frame.Frame{
		Title: "live", Live: true, Step: func(int) *view.Step { return step }, Selected: 2, Page: frame.ClusterPage, Focus: frame.NodesPane,
		Address: func(id view.NodeID) string {
			return map[view.NodeID]string{1: "http://127.0.0.1:12379", 2: "http://127.0.0.1:22379"}[id]
		},
	}
}

func TestNodesOfOtherProcesses(t *testing.T) {
	for _, leads := range []bool{false, true} {
		f := remote(leads)
		for _, size := range frametest.Screens {
			t.Run(fmt.Sprintf("leads %v at %dx%d", leads, size[0], size[1]), func(t *testing.T) { check(t, f, size[0], size[1]) })
		}
	}
}
