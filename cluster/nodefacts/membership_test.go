package nodefacts

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"go.etcd.io/etcd/raft/v3/confchange"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/view"
)

func restoredByRaft(c *view.Config) (restored tracker.ProgressTracker, err error) {
	restored = tracker.MakeProgressTracker(1)
	restored.Config, restored.Progress, err = confchange.Restore(confchange.Changer{Tracker: restored}, ToConfState(c))
	return restored, err
}

func compareWithRaft(t *testing.T, c *view.Config) {
	t.Helper()
	got, err := trackerOf(c)
	want, wantErr := restoredByRaft(c)
	if (err == nil) != (wantErr == nil) || isValid(c) && err != nil {
		t.Fatalf("%+v: got the error %v, and raft has %v", c, err, wantErr)
	}
	if !reflect.DeepEqual(got.Config, want.Config) || !reflect.DeepEqual(learnerFlags(got), learnerFlags(want)) {
		t.Fatalf("%+v: got %v with %v, want %v with %v", c, got.Config, learnerFlags(got), want.Config, learnerFlags(want))
	}
}

func learnerFlags(t tracker.ProgressTracker) map[uint64]bool {
	flags := map[uint64]bool{}
	for id, p := range t.Progress {
		flags[id] = p.IsLearner
	}
	return flags
}

func randomChange(random *rand.Rand) raftpb.ConfChangeV2 {
	types := []raftpb.ConfChangeType{raftpb.ConfChangeAddNode, raftpb.ConfChangeRemoveNode, raftpb.ConfChangeAddLearnerNode}
	var change raftpb.ConfChangeV2
	for range random.IntN(4) {
		change.Changes = append(change.Changes, raftpb.ConfChangeSingle{Type: types[random.IntN(len(types))], NodeID: 1 + random.Uint64N(6)})
		change.Transition = raftpb.ConfChangeTransition(random.IntN(3))
	}
	return change
}

func TestTheTrackerOfAConfigurationIsTheOneThatRaftRestores(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	c, withLearnersNext := &view.Config{Voters: []view.NodeID{1}}, 0
	for range 2000 {
		next, err := Reconfigure(c, randomChange(random))
		if err != nil {
			continue
		}
		c = next
		if len(c.LearnersNext) > 0 {
			withLearnersNext++
		}
		if !isValid(c) {
			t.Fatalf("raft has made %+v, which counts as invalid", c)
		}
		compareWithRaft(t, c)
	}
	if withLearnersNext == 0 {
		t.Error("no change has demoted a voter in a joint configuration")
	}
}

// A damaged file can have any IDs in any list.
func TestTheTrackerOfAnInvalidConfigurationIsTheOneThatRaftRestores(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 2))
	ids := func(count int) (all []view.NodeID) {
		for range count {
			all = append(all, view.NodeID(random.IntN(7)))
		}
		return all
	}
	for range 5000 {
		compareWithRaft(t, &view.Config{
			Voters: ids(1 + random.IntN(3)), Outgoing: ids(random.IntN(3)),
			Learners: ids(random.IntN(3)), LearnersNext: ids(random.IntN(2)), AutoLeave: random.IntN(2) == 0,
		})
	}
}

func BenchmarkTracker(b *testing.B) {
	for _, voters := range []int{3, 30} {
		c := &view.Config{}
		for id := range voters {
			c.Voters = append(c.Voters, view.NodeID(id+1))
		}
		b.Run(fmt.Sprint(voters, "/trackerOf"), func(b *testing.B) {
			for b.Loop() {
				_, _ = trackerOf(c)
			}
		})
		b.Run(fmt.Sprint(voters, "/Restore"), func(b *testing.B) {
			for b.Loop() {
				_, _ = restoredByRaft(c)
			}
		})
	}
}
