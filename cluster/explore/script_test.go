package explore_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/explore"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/view"
)

func play(t *testing.T, commands string) *explore.Finding {
	t.Helper()
	f, err := explore.Play(labtest.Lines(commands))
	if err != nil || f == nil {
		t.Fatalf("the commands find %v with the error %v", f, err)
	}
	return f
}

// The golden files are what a student reads: a violation, a node that cannot start, a symptom with its harm, and a member
// that does not recover.
func TestScriptsTellTheirStory(t *testing.T) {
	rules := []rule.Rule{rule.ForgetVoteOnRestart, rule.SaveHardStateBeforeSnapshot, rule.ReorderApply, rule.SkipSnapshotConfState}
	for _, r := range labtest.Sample(rules, 4) {
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			f := minimise(t, find(t, breaking(r)))
			checkFails(t, f)
			golden.RequireEqual(t, f.Script("a test"))
		})
	}
}

// A run with `step`, a planned crash and a link that loses messages has no line that names an action.
func TestMinimiseNamesEachActionOfAPlainRun(t *testing.T) {
	t.Parallel()
	f := minimise(t, play(t, "cluster nodes=2 election=5; violate send-before-save; link all loss=10%; step 150; put x 1; "+
		"crash 1 at save-wal; crash 2 at save-wal; first 3 settle; step 9; restart 1; restart 2; step 100; "+
		"crash 2 at save-wal power; put x 2 via 1; step 20; restart 2; step 300"))
	checkFails(t, f)
	checkReadable(t, f)
}

func TestARuleThatTheScriptDoesNotNeedIsNotBlamed(t *testing.T) {
	t.Parallel()
	f := minimise(t, play(t, "cluster index=5; violate no-fsync; campaign 1; settle; put x 1 via 2; ready 2; duplicate MsgProp; "+
		"first 1 deliver MsgProp; delay MsgProp 100; settle; put x 2; settle; deliver MsgProp; settle; read x; settle; check"))
	if script := f.Script(""); strings.Contains(script, "no-fsync") || !strings.Contains(f.Blame, "raft itself is the cause") {
		t.Errorf("the script is\n%s", script)
	}
	checkFails(t, f)
}

func TestReplayFindsTheStaleReadOnlyInRaft35(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	o := options()
	o.Faults, o.Seeds = explore.Replay, 30
	f := minimise(t, find(t, o))
	if !strings.Contains(f.Text, "a duplicated MsgReadIndex") || !strings.Contains(f.Blame, "raft itself is the cause") {
		t.Errorf("the script is\n%s", f.Script(""))
	}
	checkFails(t, f)
	o.Raft = view.Versions{view.Raft37}
	if f := search(t, o).Finding; f != nil {
		t.Errorf("raft 3.7 has this finding:\n%s", f.Script(""))
	}
}

// Raft 3.7.0 has a bug with AsyncStorageWrites, which the search finds too. So this test only asks for the broken rule.
func TestEachRuleThatAppliesIsFoundWithAsyncStorageWrites(t *testing.T) {
	labtest.OnlyLong(t)
	for _, r := range labtest.Sample(rule.All(), 4) {
		if !r.Applies(true) {
			continue
		}
		t.Run(r.String(), func(t *testing.T) {
			t.Parallel()
			o := breaking(r)
			o.Async = true
			f := minimise(t, find(t, o))
			if !strings.Contains(f.Lines[0], "async=true") || !strings.HasPrefix(f.Blame, "The cause is `violate "+r.String()) {
				t.Errorf("the script is\n%s", f.Script(""))
			}
			checkFails(t, f)
			checkReadable(t, f)
		})
	}
}

func TestMinimiseHasAScriptWheneverItIsStopped(t *testing.T) {
	t.Parallel()
	found := find(t, breaking(rule.LoadSnapshotLate))
	for _, attempts := range labtest.Sample([]int{1, 2, 5, 12}, 2) {
		ctx, stop := context.WithCancel(t.Context())
		f, err := explore.Minimise(ctx, found, func(int) {
			if attempts--; attempts == 0 {
				stop()
			}
		})
		if stop(); err != nil || f.Kind() != found.Kind() {
			t.Fatal(f, err)
		}
		checkFails(t, f)
	}
}

func TestTheNumberOfNodesStaysUnlessFewerAreAllowed(t *testing.T) {
	t.Parallel()
	o := breaking(rule.SkipAdvance)
	for fewer, want := range map[bool]string{true: "nodes=1", false: "nodes=3"} {
		o.FewerNodes = fewer
		if f := minimise(t, find(t, o)); !slices.Contains(strings.Fields(f.Lines[0]), want) {
			t.Errorf("with FewerNodes=%v the script begins with %q, want %s", fewer, f.Lines[0], want)
		}
	}
}
