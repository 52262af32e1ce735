package live

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/realtime"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// A violation pauses a cluster, so that the user can examine it. An unattended cluster has no user who
// could resume it, so it continues.
func TestAnUnattendedClusterContinuesAfterAViolation(t *testing.T) {
	t.Parallel()
	for _, unattended := range []bool{false, true} {
		peer := "http://127.0.0.1:0"
		c, err := Start(Config{Settings: Defaults(2), Peers: []string{peer, peer}, Node: 2, DataDir: t.TempDir(), Unattended: unattended})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		if err := c.Run(); err != nil {
			t.Fatal(err)
		}
		feed := c.Lab().RemoteFeed()
		applies := func(index uint64) view.Event {
			return view.Event{Kind: view.Applied, Node: 1, Index: index}.About(&raftpb.Entry{Term: 1, Index: index})
		}
		lab, err := cluster.New(setting.Defaults(), "")
		if err != nil {
			t.Fatal(err)
		}
		defer lab.Close()
		n1 := []*view.Node{lab.View().Node(1)}
		for _, step := range []*realtime.RemoteStep{
			{Whole: true, Nodes: n1},
			{Kind: view.KindNetwork, Node: 1, Nodes: n1, Events: []view.Event{applies(5), applies(4)}}, // in the wrong order
		} {
			if err := feed.Take(step); err != nil {
				t.Fatal(err)
			}
		}
		if len(c.Lab().View().Violations) == 0 {
			t.Fatal("n1 applies entries in the wrong order, but no violation is found")
		}
		if paused, _ := c.Lab().Paused(); paused == unattended {
			t.Errorf("with Unattended=%v the cluster is paused: %v, want %v", unattended, paused, !unattended)
		}
	}
}
