package cluster_test

import (
	"fmt"
	"slices"
	"testing"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/disk"
	"raftviz/cluster/explain/trace"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// The raft IDs of three members of a real cluster. etcd's IDs are random numbers of 64 bits.
const (
	gamma view.NodeID = 0x4fa144323b14869d
	alpha view.NodeID = 0x8e9e05c52164694d
	beta  view.NodeID = 0xf05ee5a8bd3d4d2e
)

// newWithIDs returns a cluster with these members and their files in dir.
func newWithIDs(t *testing.T, dir string, members view.Names) *cluster.Lab {
	t.Helper()
	d, err := disk.Open(dir, disk.Contents{})
	if err != nil {
		t.Fatal(err)
	}
	l, err := cluster.NewWithIDs(setting.Defaults(), d, members)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	for _, err := range errs {
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestMembersWithRealIDsCanBeReplacedAndRestarted(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	l := newWithIDs(t, dir, view.Names{alpha: "alpha", beta: "beta", gamma: "gamma"})
	must(t, l.Settle(), l.Campaign(gamma), l.Settle(), l.Put("x", "1", 0), l.Settle())
	must(t, l.Crash(alpha, false), l.Put("y", "2", 0), l.Settle(), act.Restart(l.Sim, alpha), act.Run(l.Sim, 5))
	must(t, act.Remove(l.Sim, gamma), act.Run(l.Sim, 50), act.Add(l.Sim, 4, false), act.Run(l.Sim, 50), l.Put("z", "3", 0), l.Settle())
	v := l.View()
	if leader := v.Leader(); leader != alpha && leader != beta {
		t.Errorf("%v leads, want alpha or beta", leader)
	}
	for _, id := range []view.NodeID{4, alpha, beta} {
		if value, _ := v.Node(id).KV.Get("z"); value != "3" {
			t.Errorf("z is %q on %v", value, id)
		}
		if l.Counts(id).Received == (view.Counts{}).Received {
			t.Errorf("no message to %v was counted", id)
		}
	}
	if len(v.Violations) > 0 {
		t.Errorf("violations: %v", v.Violations)
	}
	story, err := trace.Of(l.History, "x", 0, l.Len()-1)
	if err != nil || len(story.Entries) != 1 || len(story.Entries[0].Copies) != 4 {
		t.Errorf("the story of x is %+v, %v; want an entry on four nodes", story, err)
	}
	must(t, l.Close())

	l = newWithIDs(t, dir, view.Names{alpha: "alpha", beta: "beta"})
	defer l.Close()
	must(t, act.Run(l.Sim, 50))
	if up := l.View().Where(func(n *view.Node) bool { return n.Up }); !l.Resumed() || !slices.Equal(up, []view.NodeID{4, alpha, beta}) {
		t.Errorf("after a restart of the cluster, %v are up", up)
	}
}

func TestAClusterCanHaveMoreThanNineMembers(t *testing.T) {
	t.Parallel()
	members := view.Names{}
	for i := range view.NodeID(12) {
		members[1<<40+i] = fmt.Sprintf("m%d", i)
	}
	l := newWithIDs(t, "", members)
	defer l.Close()
	must(t, l.Settle(), l.Campaign(1<<40+11), l.Settle(), l.Put("x", "1", 0), act.Run(l.Sim, 3))
	for _, n := range l.View().Nodes {
		if n.Lead != 1<<40+11 || n.KV.Len() != 1 {
			t.Errorf("%v follows %v and has %d keys", n.ID, n.Lead, n.KV.Len())
		}
	}
}
