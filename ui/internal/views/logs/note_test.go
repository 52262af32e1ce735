package logs

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// screenWithSelected selects an entry of a node and returns the screen, which explains the entry.
func screenWithSelected(f *frame.Frame, id view.NodeID, index uint64) string {
	frametest.Select(f, id)
	f.Cursors[frame.LogsPane] = frame.Item{Kind: frame.Entry, Node: id, Number: index}
	return frametest.Panes(f, 200, 60, panes).Render(grid.Plain())
}

// TestOverwritingEntryIsNotOnDiskYet has an entry that has just replaced a saved one. The files still
// have the old entry at this index.
func TestOverwritingEntryIsNotOnDiskYet(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, frametest.Divided("heal", "tick 2", `until entry(1, 6).term == 3 within 20`)...)
	n := f.View().Node(1)
	if n.Overwritten == 0 {
		t.Fatalf("no saved entry of n1 was overwritten; its log is saved up to %d", n.Saved())
	}
	if got := screenWithSelected(f, 1, n.Log.Last()); !strings.Contains(got, "not on disk yet") {
		t.Errorf("the screen does not say that entry %d is not on disk:\n%s", n.Log.Last(), got)
	}
}

// TestAppliedIsNotCalledCommitted has a node that breaks a rule and applies an entry that is not
// committed.
func TestAppliedIsNotCalledCommitted(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, "cluster nodes=3 seed=1", "settle", "campaign 1", "settle",
		"violate apply-before-commit on 1", "isolate 1", "put x lost via 1", "settle")
	n := f.View().Node(1)
	if n.Applied <= n.Commit {
		t.Fatalf("n1 has applied %d and committed %d, want more applied than committed", n.Applied, n.Commit)
	}
	got := screenWithSelected(f, 1, n.Applied)
	if strings.Contains(got, "is committed and applied") || !strings.Contains(got, "is applied, but the node does not know that it is committed") {
		t.Errorf("the screen says that entry %d is committed:\n%s", n.Applied, got)
	}
}

// TestDifferentEntriesOfATermAreInConflict has two leaders in one term. They append different entries
// with the same index and term. To raft these entries are equal, but the view compares their content.
func TestDifferentEntriesOfATermAreInConflict(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, "cluster nodes=3 seed=1", "settle", "cut 1->2", "cut 2->1", "violate send-before-save on 3",
		"campaign 1", "settle 1", "crash 3 at save-wal", "settle 3", "settle 1", "restart 3", "campaign 2", "settle",
		"obey send-before-save on 3", "settle", "put x blue via 1", "settle", "put x red via 2", "settle", "settle")
	v := f.View()
	if a, b := v.Node(1).Log.Entry(5), v.Node(2).Log.Entry(5); a == nil || b == nil || a.Term != b.Term {
		t.Fatalf("entry 5 is %v on n1 and %v on n2, want two entries of one term", a, b)
	}
	lead, other := v.Leader(), view.NodeID(1)
	if lead == 1 {
		other = 2
	}
	if got := screenWithSelected(f, other, 5); !strings.Contains(got, "This violates log-matching, and no MsgApp repairs it") {
		t.Errorf("%v leads, and entry 5 of %v is not shown as a violation:\n%s", lead, other, got)
	}
}

func TestNoteSaysWhatBecomesOfAnEntry(t *testing.T) {
	elected := []string{"cluster nodes=3", "settle", "campaign 1", "settle"}
	twoLeaders := append(slices.Clone(elected), "isolate 1", "put a 1 via 1", "settle", "campaign 2", "settle", "put a 2 via 2", "settle")
	for name, tt := range map[string]struct {
		lines []string
		id    view.NodeID
		want  string
	}{
		"the leader of an older term has lost its entry": {append(slices.Clone(twoLeaders), "crash 2"), 1,
			"✗ n1 2/5 a=1 is lost: 3/5 is committed instead. n1 leads an older term, so the nodes at term 3 ignore its MsgApps"},
		"the leader of an older term overwrites nothing": {append(slices.Clone(twoLeaders), "crash 2"), 3,
			"   n3 3/5 no-op is committed and applied"},
		"the leader does not reach the node": {twoLeaders, 1,
			"conflicts with n2's 3/5: it is overwritten when n2 replicates its log, but n2 and n1 are partitioned"},
		"a follower has not learned of the commit": {append(slices.Clone(elected), "put a 1", "until node(1).commit == 5"), 2,
			"n2 2/5 a=1 is committed, but the node does not know it"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := screenWithSelected(frametest.Of(t, frame.LogsPage, tt.lines...), tt.id, 5); !strings.Contains(got, tt.want) {
				t.Errorf("the screen does not have %q:\n%s", tt.want, got)
			}
		})
	}
}

// TestOneOfTwoCommittedEntriesIsNotCalledLost has a node that forgets the committed entry 2/5, and helps to commit 3/5.
func TestOneOfTwoCommittedEntriesIsNotCalledLost(t *testing.T) {
	f := frametest.Of(t, frame.LogsPage, "cluster nodes=3 seed=1", "settle", "campaign 1", "settle", "violate no-fsync on 3",
		"isolate 2", "put x 1", "settle", "crash 3 power", "heal", "isolate 1", "restart 3", "settle", "campaign 2",
		"settle", "tick 2", "until node(2).commit == 5 within 20")
	if got := screenWithSelected(f, 3, 5); !strings.Contains(got, "is committed on n2, but 2/5 was committed too") {
		t.Errorf("the screen does not say that both entries are committed:\n%s", got)
	}
}
