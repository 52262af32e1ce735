package node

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

func restoredByRaft(t testing.TB, c *view.Config) tracker.ProgressTracker {
	restored := tracker.MakeProgressTracker(1)
	var err error
	restored.Config, restored.Progress, err = confchange.Restore(confchange.Changer{Tracker: restored}, ToConfState(c))
	if err != nil {
		t.Fatal(err)
	}
	return restored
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
		got, want := trackerOf(c), restoredByRaft(t, c)
		if !reflect.DeepEqual(got.Config, want.Config) || !reflect.DeepEqual(learnerFlags(got), learnerFlags(want)) {
			t.Fatalf("got %v with %v, want %v with %v", got.Config, learnerFlags(got), want.Config, learnerFlags(want))
		}
	}
	if withLearnersNext == 0 {
		t.Error("no change has demoted a voter in a joint configuration")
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
				trackerOf(c)
			}
		})
		b.Run(fmt.Sprint(voters, "/Restore"), func(b *testing.B) {
			for b.Loop() {
				restoredByRaft(b, c)
			}
		})
	}
}
