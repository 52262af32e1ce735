package ready

import (
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
)

// TestShownDurabilityIsWhatACrashLeaves runs a Ready stage by stage. Before each stage, the process of
// the node crashes in one copy of the cluster, and its machine loses power in another. The test
// compares the state that the node recovers with the durability that the view showed.
func TestShownDurabilityIsWhatACrashLeaves(t *testing.T) {
	snapshots := script([]string{"cluster seed=5 snapshot=1 catchup=0"}, led[1:]...)
	for name, test := range map[string]struct {
		id    view.NodeID
		lines []string
		rules []string // each of them is broken in a run of its own; "" is a run without broken rules
	}{
		"entries":                 {1, script(led, "put x 1"), []string{"", "no-fsync", "send-before-save"}},
		"commit":                  {1, committing, []string{"", "forget-hardstate"}},
		"vote":                    {2, script(led, "campaign 2"), []string{"", "no-fsync", "forget-hardstate"}},
		"commit and own snapshot": {1, script(snapshots, "put x 1", "ready 1", "settle 2", "deliver 2->1"), []string{"", "no-fsync"}},
		"entries of a follower":   {2, script(led, "put x 1", "ready 1", "deliver 1->2"), []string{""}},
		"snapshot": {3, behind[:len(behind)-1], []string{
			"", "no-fsync", "forget-hardstate", "save-hardstate-before-snapshot", "snapshot-record-before-file"}},
	} {
		for _, rule := range test.rules {
			t.Run(name+" "+rule, func(t *testing.T) {
				lines := test.lines
				if rule != "" {
					lines = script(lines, fmt.Sprintf("violate %s on %d", rule, test.id))
				}
				if name == "snapshot" {
					lines = script(lines, "until node(3).ready > 0 && node(3).first == 9 within 20")
				} else {
					lines = script(lines, fmt.Sprintf("first 1 stage %d", test.id))
				}
				crashAtEachStage(t, test.id, lines)
			})
		}
	}
}

// crashAtEachStage crashes node id before each stage of the Ready that it processes after the lines.
func crashAtEachStage(t *testing.T, id view.NodeID, lines []string) {
	t.Helper()
	rd := frameOf(t, id, lines...).View().Node(id).Ready
	if (rd.Snapshot != nil) != (id == 3) {
		t.Fatalf("the Ready of %v has the snapshot %v; only n3 must have one", id, rd.Snapshot)
	}
	stages := len(rd.Plan)
	for ran := range stages {
		untilCrash := lines
		if ran > 0 {
			untilCrash = script(lines, fmt.Sprintf("stage %d %d", id, ran))
		}
		for cause, need := range map[string]readystate.Durability{"": readystate.WithOS, "power": readystate.OnDisk} {
			crashed := frameOf(t, id, script(untilCrash, fmt.Sprintf("crash %d %s", id, cause))...)
			before := *crashed
			before.At--
			frametest.Select(&before, id)
			v, left := readystate.Of(&before), crashed.View().Node(id)
			where := strings.TrimSpace(fmt.Sprintf("before %v, crash %s", v.Owner.Stage, cause))
			compareWithCrashed(t, where, v, left, need)
			if after := readystate.Of(crashed); after.StoppedAt() != v.Owner.Stage {
				t.Errorf("%s: the view shows that the Ready stopped at %v", where, after.StoppedAt())
			}
		}
	}
}

// compareWithCrashed compares the view before a crash with the crashed node: each field that the view
// shows as durable must still be there, and no other field. need is the lowest level that survives the
// crash.
func compareWithCrashed(t *testing.T, where string, v *readystate.Shown, left *view.Node, need readystate.Durability) {
	t.Helper()
	rd := v.Value
	check := func(field view.ReadyPart, recovered bool) {
		if shown := v.DurabilityOf(field) >= need; shown != recovered {
			t.Errorf("%s: the view shows that %v survives: %v, but the crashed node still has it: %v", where, field, shown, recovered)
		}
	}
	if hs := rd.Hard; !raft.IsEmptyHardState(hs) {
		check("HardState", left.Term == hs.Term && uint64(left.Vote) == hs.Vote && left.Commit == hs.Commit)
	}
	if es := rd.Entries; len(es) > 0 {
		check("Entries", left.Log.Term(es[len(es)-1].Index) == es[len(es)-1].Term)
	}
	if s := rd.Snapshot; s != nil {
		check("Snapshot", left.Disk.Snapshot >= s.Index)
	}
	switch r := v.Owner.Remains(need == readystate.OnDisk); {
	case r.Damaged != (left.Failure != nil):
		t.Errorf("%s: the view has the files as damaged: %v, but the crashed node has the failure %v", where, r.Damaged, left.Failure)
	case !r.Damaged && r.Snapshot != left.Disk.Snapshot:
		t.Errorf("%s: the view has snapshot %d as saved, but the crashed node has %d", where, r.Snapshot, left.Disk.Snapshot)
	}
}

// TestACrashAfterTheReadyLosesTheBufferedCommitIndex crashes a follower that has processed a Ready with MustSync false.
func TestACrashAfterTheReadyLosesTheBufferedCommitIndex(t *testing.T) {
	v := explainerOf(frameOf(t, 2, script(led, "put x 1", "settle", "crash 2")...))
	if v.Value.MustSync {
		t.Fatal("the last Ready has MustSync true")
	}
	if words, _ := v.SayDurability("HardState"); words != "commit index is lost" {
		t.Errorf("the view shows the HardState as %q, want lost", words)
	}
}

func TestACrashLosesAnEntryThatIsInNoReadyYet(t *testing.T) {
	v := explainerOf(frameOf(t, 1, script(led, "tick 1", "stage 1", "put x 1")...))
	if got, want := v.crashNow(), "A crash now would lose entry 2/5 put x=1."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestACrashLeavesASnapshotUnusedUntilTheCommitIndexIsSaved(t *testing.T) {
	const unused = "A crash now would lose the commit index 5 (snapshot 2/5 stays on disk, but raft will not use it without that index)."
	v := explainerOf(frameOf(t, 3, "cluster nodes=3 catchup=0", "settle", "campaign 1", "settle", "crash 3", "put a 1", "settle",
		"snapshot 1", "restart 3", `until any(messages, .type == "MsgSnap")`, "ready 1", "deliver MsgSnap", "stage 3"))
	if got, want := v.crashNow(), unused+" The Messages would not be sent."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if words, safe := v.SayDurability("Snapshot"); safe || words != "not valid yet" {
		t.Errorf("the view shows the Snapshot as %q", words)
	}
}

func TestAPowerLossIsNamedIfItLosesMore(t *testing.T) {
	v := explainerOf(frameOf(t, 1, script(led, "violate no-fsync", "put x 1", "stage 1 3")...))
	if got, want := v.crashNow(), "A crash now would lose no data. A power loss would lose entry 2/5 put x=1."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestTheViewReadySaysWhatACrashWouldLose(t *testing.T) {
	for stages, want := range map[string]string{"first 1 stage 1": "A crash now would lose entry 2/5 put x=1.", "stage 1": "A crash now would lose no data."} {
		f := frametest.Of(t, frame.ReadyPage, "cluster", "settle", "campaign 1", "settle", "put x 1", stages)
		frametest.Select(f, 1)
		g := grid.New(80, 8)
		Draw(f, g.Canvas())
		if got := g.Render(grid.Plain()); !strings.Contains(got, want) || !strings.Contains(got, "MustSync") {
			t.Errorf("after %s, want %q and MustSync in\n%s", stages, want, got)
		}
	}
}
