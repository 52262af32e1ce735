package cluster_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/labtest"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func start(t *testing.T, change func(*setting.Settings)) *cluster.Lab {
	t.Helper()
	s := setting.Defaults()
	if change != nil {
		change(&s)
	}
	l, err := cluster.New(s, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := l.Close(); err != nil {
			t.Error(err)
		}
	})
	return l
}

// withLeader returns a settled cluster with node 1 as the leader.
func withLeader(t *testing.T, change func(*setting.Settings)) *cluster.Lab {
	t.Helper()
	l := start(t, change)
	do(t, l.Settle())
	do(t, l.Campaign(1))
	do(t, l.Settle())
	if l.View().Leader() != 1 {
		t.Fatalf("n%d leads, want n1", l.View().Leader())
	}
	return l
}

func do(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// happened reports whether the text of an event since a step contains some words.
func happened(l *cluster.Lab, since int, words string) bool {
	for i := since; i < l.Len(); i++ {
		for _, e := range l.Step(i).Events {
			if strings.Contains(e.String(), words) {
				return true
			}
		}
	}
	return false
}

func value(l *cluster.Lab, id view.NodeID, key string) string {
	v, _ := l.View().Node(id).KV.Get(key)
	return v
}

// A node can crash or lose power before any stage of a Ready. After its restart all acknowledged
// puts exist, and the cluster accepts new ones.
func TestACrashBeforeAnyStageLosesNothingAcknowledged(t *testing.T) {
	labtest.RealFiles(t)
	for _, id := range labtest.Sample([]view.NodeID{1, 2}, 2) {
		for _, stage := range view.Stages() {
			for _, power := range []bool{false, true} {
				t.Run(fmt.Sprintf("%v at %v power=%v", id, stage, power), func(t *testing.T) {
					l := withLeader(t, func(s *setting.Settings) { s.Snapshot, s.CatchUp = 3, 1 })
					do(t, l.Put("before", "1", 0))
					do(t, l.Settle())
					if !happened(l, 0, "acknowledged") {
						t.Fatal("the first put was not acknowledged")
					}
					do(t, act.CrashAt(l.Sim, id, stage, power))
					for i := range 6 {
						do(t, l.Put("during", fmt.Sprint(i), 0))
						do(t, act.Run(l.Sim, 3))
					}
					reached := stage != view.SaveSnapshot && stage != view.ApplySnapshot // only a received snapshot has these stages
					if up := l.View().Node(id).Up; up == reached {
						t.Fatalf("%v is up: %v, want %v", id, up, !reached)
					}
					if !l.View().Node(id).Up {
						do(t, act.Restart(l.Sim, id))
					}
					do(t, act.Run(l.Sim, 60))
					do(t, l.Put("after", "1", 0))
					do(t, act.Run(l.Sim, 5))
					for n := view.NodeID(1); n <= 3; n++ {
						if value(l, n, "before") != "1" || value(l, n, "after") != "1" {
							t.Errorf("%v has the keys %v, want before=1 and after=1", n, l.View().Node(n).KV.Map())
						}
					}
				})
			}
		}
	}
}

func TestALaggingFollowerIsCaughtUpBySnapshot(t *testing.T) {
	for _, stage := range []view.Stage{view.NoStage, view.SaveSnapshot, view.SaveWAL, view.ApplySnapshot, view.AppendStorage} {
		t.Run("crash at "+stage.String(), func(t *testing.T) {
			l := withLeader(t, func(s *setting.Settings) { s.Snapshot, s.CatchUp = 5, 2 })
			do(t, l.Crash(3, false))
			for i := range 30 {
				do(t, l.Put("x", fmt.Sprint(i), 0))
				do(t, l.Settle())
			}
			do(t, act.Restart(l.Sim, 3))
			since := l.Len()
			if stage != view.NoStage {
				do(t, act.CrashAt(l.Sim, 3, stage, true))
			}
			do(t, act.Run(l.Sim, 30))
			if crashed := !l.View().Node(3).Up; crashed != (stage != view.NoStage) {
				t.Fatalf("n3 has crashed: %t", crashed)
			} else if crashed {
				do(t, act.Restart(l.Sim, 3))
				do(t, act.Run(l.Sim, 30))
			}
			if !happened(l, since, "MsgSnap") || !happened(l, since, "n1's raft was told that its snapshot to n3 arrived") {
				t.Error("no snapshot was sent")
			}
			if value(l, 3, "x") != "29" || l.View().Node(1).Progress[2].State != view.StateReplicate {
				t.Errorf("n3 has the keys %v, want x=29; the progress on n1 is %+v", l.View().Node(3).KV.Map(), l.View().Node(1).Progress)
			}
		})
	}
}

func TestASecondChangeWhileOneIsPendingIsRefused(t *testing.T) {
	l := withLeader(t, nil)
	since := l.Len()
	do(t, act.Add(l.Sim, 4, false))
	do(t, act.Add(l.Sim, 5, false))
	if !happened(l, since, "n1 refused: a configuration change: add n5 is not allowed until the change at index 5 is applied") {
		t.Error("no event reports that the second change was refused")
	}
	do(t, act.Run(l.Sim, 5))
	if got := l.View().Node(1).Config.String(); got != "voters=(n1 n2 n3 n4)" {
		t.Errorf("configuration is %s, want only n4 added", got)
	}
}

// A follower forwards the change, so the leader refuses it in another step.
func TestAForwardedChangeThatIsRefusedIsReported(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Cut(l.Sim, view.Link{From: 1, To: 2}))
	do(t, act.Cut(l.Sim, view.Link{From: 1, To: 3}))
	do(t, act.Add(l.Sim, 4, false))
	since := l.Len()
	do(t, act.Add(l.Sim, 5, true))
	do(t, l.Settle())
	if !happened(l, since, "refused: a configuration change") {
		t.Error("no event reports that the change was refused")
	}
}

func TestTheOthersContinueAfterTheLeaderIsRemoved(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Remove(l.Sim, 1))
	do(t, l.Settle())
	if n := l.View().Node(1); n.Up || !n.Removed {
		t.Errorf("n1 is up: %v, removed: %v; want a removed node that is down", n.Up, n.Removed)
	}
	do(t, act.Run(l.Sim, 40))
	do(t, l.Put("x", "1", 0))
	do(t, l.Settle())
	if value(l, 2, "x") != "1" || value(l, 3, "x") != "1" {
		t.Error("the other nodes have not applied the put")
	}
	do(t, act.Restart(l.Sim, 1)) // it applies its own removal again
	do(t, act.Run(l.Sim, 3))
	since := l.Len()
	do(t, act.Add(l.Sim, 1, false))
	if !happened(l, since, "n1 was removed, and a raft ID is never used twice") {
		t.Error("a removed node was added again")
	}
}

func TestAChangeThatLeavesNoVotersIsNotApplied(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.Nodes = 1 })
	since := l.Len()
	do(t, act.Remove(l.Sim, 1))
	do(t, l.Settle())
	if !happened(l, since, "did not apply") || !l.View().Node(1).Up {
		t.Error("the last voter was removed")
	}
	do(t, l.Put("x", "1", 0))
	do(t, l.Settle())
	if value(l, 1, "x") != "1" {
		t.Error("n1 has not applied the put")
	}
}

func TestJointConsensusNeedsBothHalves(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Change(l.Sim, 0, []raftpb.ConfChangeSingle{
		{Type: raftpb.ConfChangeAddNode, NodeID: 4},
		{Type: raftpb.ConfChangeRemoveNode, NodeID: 2},
		{Type: raftpb.ConfChangeRemoveNode, NodeID: 3},
	}, raftpb.ConfChangeTransitionJointExplicit))
	do(t, act.Run(l.Sim, 3))
	if got := l.View().Node(1).Config.String(); got != "voters=(n1 n4)&&(n1 n2 n3)" {
		t.Fatalf("configuration is %s", got)
	}
	do(t, act.Partition(l.Sim, [][]view.NodeID{{1, 4}, {2, 3}}))
	do(t, l.Put("x", "1", 0))
	do(t, act.Run(l.Sim, 2))
	if value(l, 1, "x") != "" {
		t.Error("committed without the outgoing half")
	}
	do(t, act.Heal(l.Sim))
	do(t, act.Run(l.Sim, 3))
	if value(l, 1, "x") != "1" {
		t.Error("not committed with both halves")
	}
	do(t, act.LeaveJoint(l.Sim, 0))
	do(t, act.Run(l.Sim, 3))
	if got := l.View().Node(1).Config.String(); got != "voters=(n1 n4)" {
		t.Errorf("configuration is %s", got)
	}
}

func TestReadIndexAnswersOnlyWithAQuorum(t *testing.T) {
	l := withLeader(t, nil)
	do(t, l.Put("x", "1", 0))
	do(t, l.Settle())
	since := l.Len()
	do(t, act.Read(l.Sim, "x", 2, pin.Pin{}))
	do(t, l.Settle())
	if !happened(l, since, "answered by n2: x=1") {
		t.Error("a follower's read was not answered")
	}
	do(t, act.Isolate(l.Sim, 1))
	since = l.Len()
	do(t, act.Read(l.Sim, "x", 1, pin.Pin{}))
	do(t, act.Get(l.Sim, "x", 1))
	do(t, l.Settle())
	if happened(l, since, "answered by n1") || !happened(l, since, "client gets x=1 from n1's own store") {
		t.Error("a leader without a quorum must answer get, but not read")
	}
}

func TestTransferMovesLeadership(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Transfer(l.Sim, 3))
	do(t, l.Settle())
	if l.View().Leader() != 3 {
		t.Errorf("n%d leads, want n3", l.View().Leader())
	}
}

func TestCheckQuorumMakesALeaderStepDown(t *testing.T) {
	for _, on := range []bool{false, true} {
		l := withLeader(t, func(s *setting.Settings) { s.CheckQuorum = on })
		do(t, act.Isolate(l.Sim, 1))
		do(t, act.Run(l.Sim, 25))
		if leads := l.View().Node(1).Role == view.Leader; leads == on {
			t.Errorf("checkquorum=%v: n1 leads: %v", on, leads)
		}
	}
}

func TestPreVoteKeepsTheTermOfAnIsolatedNode(t *testing.T) {
	for _, on := range []bool{false, true} {
		l := withLeader(t, func(s *setting.Settings) { s.PreVote = on })
		do(t, act.Isolate(l.Sim, 3))
		do(t, act.Run(l.Sim, 60))
		if grew := l.View().Node(3).Term > 2; grew == on {
			t.Errorf("prevote=%v: n3 is at term %d", on, l.View().Node(3).Term)
		}
	}
}

func TestARestartedClusterHasItsData(t *testing.T) {
	dir := t.TempDir() + "/data"
	s := setting.Defaults()
	s.Snapshot, s.CatchUp = 4, 1
	for run := range 3 {
		l, err := cluster.New(s, dir)
		do(t, err)
		do(t, act.Until(l.Sim, func(v *view.View) (bool, error) { return v.Leader() != 0, nil }, 100))
		do(t, act.Run(l.Sim, 3))
		if run > 0 && value(l, 2, "x") != fmt.Sprint(run-1) {
			t.Errorf("run %d starts with the keys %v", run, l.View().Node(2).KV.Map())
		}
		for range 5 {
			do(t, l.Put("x", fmt.Sprint(run), 0))
			do(t, l.Settle())
		}
		do(t, l.Close())
	}
}

// A run that ends before any node has saved its first Ready leaves empty files.
func TestAClusterThatNeverSavedBootstrapsAgain(t *testing.T) {
	dir := t.TempDir() + "/data"
	for range 2 {
		l, err := cluster.New(setting.Defaults(), dir)
		do(t, err)
		do(t, l.Close())
	}
	l, err := cluster.New(setting.Defaults(), dir)
	do(t, err)
	do(t, act.Until(l.Sim, func(v *view.View) (bool, error) { return v.Leader() != 0, nil }, 100))
	do(t, l.Close())
}

// The data, the index and the configuration in a MsgSnap must belong together. With a newer
// configuration the follower would apply some changes twice, and could end in a joint configuration
// that no other node has.
func TestACaughtUpFollowerHasTheLeadersJointConfiguration(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.Snapshot, s.CatchUp = 1000, 0 })
	do(t, l.Crash(3, false))
	for range 2 {
		do(t, l.Put("a", "1", 0))
		do(t, l.Settle())
	}
	do(t, act.Snapshot(l.Sim, 1, pin.Pin{}))
	explicit := raftpb.ConfChangeTransitionJointExplicit
	do(t, act.Change(l.Sim, 0, []raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeAddNode, NodeID: 4}}, explicit))
	do(t, act.Run(l.Sim, 2))
	do(t, act.LeaveJoint(l.Sim, 0))
	do(t, act.Run(l.Sim, 2))
	do(t, act.Change(l.Sim, 0, []raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeRemoveNode, NodeID: 2}}, explicit))
	do(t, act.Run(l.Sim, 2))
	do(t, act.Restart(l.Sim, 3))
	do(t, act.Run(l.Sim, 9))
	want := "voters=(n1 n3 n4)&&(n1 n2 n3 n4)"
	for id := view.NodeID(1); id <= 4; id++ {
		if got := l.View().Node(id).Config.String(); got != want {
			t.Errorf("configuration of %v is %s, want %s", id, got, want)
		}
	}
}

func TestASnapshotCommandDoesNoHarmWhileANewerSnapshotIsPending(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.Snapshot, s.CatchUp = 100, 0 })
	do(t, act.Isolate(l.Sim, 3))
	for range 2 {
		do(t, l.Put("a", "1", 0))
		do(t, l.Settle())
	}
	do(t, act.Snapshot(l.Sim, 1, pin.Pin{}))
	do(t, act.Heal(l.Sim))
	do(t, act.Tick(l.Sim, 1, 1))
	do(t, act.Ready(l.Sim, 1))
	do(t, act.Until(l.Sim, func(v *view.View) (bool, error) { return v.Node(3).Stage == view.SaveSnapshot, nil }, 20))
	for range 2 {
		do(t, act.Snapshot(l.Sim, 3, pin.Pin{}))
		do(t, act.Stage(l.Sim, 3, 1))
	}
	do(t, l.Crash(3, false))
	do(t, act.Restart(l.Sim, 3))
	do(t, act.Run(l.Sim, 5))
	if n := l.View().Node(3); !n.Up || value(l, 3, "a") != "1" {
		t.Errorf("n3 is up: %v, and has %v; %s", n.Up, n.KV.Map(), n.Failure)
	}
}

// An uncommitted entry of an earlier run can commit in a later one. It must not acknowledge a
// request of the later run.
func TestAnOldProposalDoesNotAcknowledgeANewRequest(t *testing.T) {
	dir := t.TempDir() + "/data"
	l, err := cluster.New(setting.Defaults(), dir)
	do(t, err)
	do(t, l.Settle())
	do(t, l.Campaign(1))
	do(t, l.Settle())
	do(t, act.Isolate(l.Sim, 1))
	do(t, l.Put("x", "OLD", 0))
	do(t, act.Ready(l.Sim, 1))
	do(t, l.Close())

	l, err = cluster.New(setting.Defaults(), dir)
	do(t, err)
	defer l.Close()
	do(t, l.Settle())
	do(t, l.Campaign(1))
	do(t, l.Settle())
	since := l.Len()
	do(t, l.Put("y", "NEW", 1))
	do(t, l.Settle())
	for i := since; i < l.Len(); i++ {
		for _, e := range l.Step(i).Events {
			if e.Kind == view.Acknowledged && e.Index != l.View().Node(1).Log.Last() {
				t.Errorf("%v", e)
			}
		}
	}
	if value(l, 1, "x") != "OLD" || value(l, 1, "y") != "NEW" {
		t.Errorf("n1 has %v", l.View().Node(1).KV.Map())
	}
}

func TestANodeWithLostFilesDoesNotStartEmpty(t *testing.T) {
	for name, lose := range map[string]func(t *testing.T, dir string){
		"emptied WAL": func(t *testing.T, dir string) {
			segments, err := filepath.Glob(dir + "/n2/wal/*.wal")
			if err != nil || len(segments) != 1 {
				t.Fatal(segments, err)
			}
			do(t, os.Truncate(segments[0], 0))
		},
		"no directory": func(t *testing.T, dir string) { do(t, os.RemoveAll(dir+"/n2")) },
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir() + "/data"
			l, err := cluster.New(setting.Defaults(), dir)
			do(t, err)
			do(t, l.Settle())
			do(t, l.Close())
			lose(t, dir)
			if _, err := cluster.New(setting.Defaults(), dir); err == nil || !strings.Contains(err.Error(), "n2") {
				t.Errorf("error is %v", err)
			}
		})
	}
}

func TestAFullDiskStopsTheNode(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.FailDisk(l.Sim, 1, view.SaveWAL))
	since := l.Len()
	do(t, l.Put("x", "1", 0))
	do(t, l.Settle())
	if n := l.View().Node(1); n.Up || !strings.Contains(n.Failure.String(), "no space left on device") {
		t.Errorf("n1 is up: %v, failure: %q", n.Up, n.Failure)
	}
	if happened(l, since, "acknowledged") || happened(l, since, "n1 sent") {
		t.Error("n1 acknowledged or sent an entry that it had not saved")
	}
	do(t, act.Restart(l.Sim, 1))
	do(t, act.Run(l.Sim, 40))
	if !l.View().Node(1).Up {
		t.Error("n1 does not restart")
	}
	if err := act.FailDisk(l.Sim, 1, view.Send); err == nil || !strings.Contains(err.Error(), "does not write to the disk") {
		t.Errorf("error is %v", err)
	}
}

func TestANewNodeReachesTheNodesThatAreNotIsolated(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Isolate(l.Sim, 3))
	do(t, act.Add(l.Sim, 4, false))
	do(t, act.Run(l.Sim, 10))
	if l.View().Node(4).Log.Last() == 0 {
		t.Error("n4 has received no entries")
	}
}

// The commands step and until can end within a round of ticks. The commands tick all and run finish
// this round first.
func TestTickAllFinishesTheCurrentRoundFirst(t *testing.T) {
	l := start(t, nil)
	do(t, l.Settle())
	do(t, act.Until(l.Sim, func(v *view.View) (bool, error) { return v.Node(1).ElectionElapsed == 3, nil }, 20))
	do(t, act.TickAll(l.Sim, 2))
	for id := view.NodeID(1); id <= 3; id++ {
		if got := l.View().Node(id).ElectionElapsed; got != 5 {
			t.Errorf("electionElapsed of %v is %d, want 5", id, got)
		}
	}
}

func TestNodesThatAreNotLearnersAreVoters(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.Index, s.Learners = 10, []view.NodeID{3} })
	if c := l.View().Node(1).Config; fmt.Sprint(c.Voters, c.Learners) != "[n1 n2] [n3]" {
		t.Errorf("the configuration is %v", c)
	}
}

func TestUpcomingSaysThatARemovedNodeStops(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.Linger = 2 })
	do(t, act.Remove(l.Sim, 1))
	next := ""
	for l.View().Node(1).Up {
		next = l.Upcoming().String()
		do(t, act.Next(l.Sim, 1))
	}
	if next != "n1 stops, because it was removed" {
		t.Errorf("before n1 stopped, the upcoming step was %q", next)
	}
}

func TestTheClusterContinuesAfterItsOnlyNodeCrashed(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.Nodes = 1 })
	do(t, l.Put("x", "1", 0))
	do(t, act.CrashAt(l.Sim, 1, view.Publish, false))
	do(t, act.Run(l.Sim, 20))
	do(t, act.Restart(l.Sim, 1))
	do(t, act.Run(l.Sim, 40))
	if value(l, 1, "x") != "1" {
		t.Errorf("n1 has %v", l.View().Node(1).KV.Map())
	}
	do(t, act.CrashAt(l.Sim, 1, view.Send, false))
	if err := act.Until(l.Sim, func(v *view.View) (bool, error) { return false, nil }, 30); !errors.As(err, new(*view.Timeout)) {
		t.Errorf("error is %v", err)
	}
	if err := act.Run(l.Sim, 1); l.View().Node(1).Up == (err != nil) {
		t.Errorf("n1 is up: %v, error is %v", l.View().Node(1).Up, err)
	}
}

func TestErrorsSayWhatIsAllowed(t *testing.T) {
	l := start(t, nil)
	do(t, l.Crash(3, false))
	for want, err := range map[string]error{
		"tick: unknown node 7; nodes are 1, 2, 3":    act.Tick(l.Sim, 7, 1),
		"tick: n3 is down; these nodes are up: 1, 2": act.Tick(l.Sim, 3, 1),
		"restart: n1 is up; these nodes are down: 3": act.Restart(l.Sim, 1),
		"timeout: 25 ticks is out of range; with election=10, 10-19 is allowed; \"cluster election=N\" starts a cluster with another range": act.SetTimeout(l.Sim, 1, 25),
		`deliver: no message in flight matches "#9"; in flight: none`:                                                                       act.Deliver(l.Sim, act.Which{ID: 9}),
		"partition: n1 is in two groups; each node is in one":                                                                               act.Partition(l.Sim, [][]view.NodeID{{1}, {1, 2}}),
		"cut: a node has no link to itself; give two different nodes":                                                                       act.Cut(l.Sim, view.Link{From: 1, To: 1}),
		"add: node 12 is out of range; 1-9 is allowed":                                                                                      act.Add(l.Sim, 12, false),
		"link: loss=101% is out of range; 0%-100% is allowed":                                                                               act.SetLink(l.Sim, view.LinkRule{LossPercent: 101}),
		"link: delay=3..2 is out of range; 0-1000 is allowed, the smaller one first":                                                        act.SetLink(l.Sim, view.LinkRule{MinDelay: 3, MaxDelay: 2}),
		`change: no node is given; give +N, ~N or -N, or use "leave-joint"`:                                                                 act.Change(l.Sim, 0, nil, 0),
		"cluster: nodes=10 is out of range; 1-9 is allowed":                                                                                 setting.Settings{Nodes: 10}.Validate(),
		"cluster: voters= and learners= need index=: they are the configuration of a snapshot at that index":                                withVoters().Validate(),
	} {
		if err == nil || err.Error() != want {
			t.Errorf("error is\n%v, want\n%s", err, want)
		}
	}
}

func withVoters() setting.Settings {
	s := setting.Defaults()
	s.Voters = []view.NodeID{1}
	return s
}
