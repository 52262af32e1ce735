package ready

import (
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/readystate"
)

// TestTheFirstSaveAfterARestartFsyncs has a Ready with a HardState and without MustSync. It is not the first Ready.
func TestTheFirstSaveAfterARestartFsyncs(t *testing.T) {
	lines := script(led, "put x 1", "settle", "crash 2", "restart 2", "settle", "tick 1", "ready 1", "deliver 1->2", "first 1 stage 2")
	if got := explainerOf(frameOf(t, 2, lines...)).does(view.SaveWAL); !strings.Contains(got, "and fsyncs, although MustSync is false") {
		t.Errorf("the stage is explained as %q", got)
	}
	if v := explainerOf(frameOf(t, 2, script(lines, "stage 2")...)); !v.walSynced() || v.Value.MustSync {
		t.Errorf("Ready #%d has MustSync %v, want a fsync without MustSync", v.Value.Number, v.Value.MustSync)
	}
}

func TestAStalledNodeOffersNoKeyForAStage(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", "stall 1 5")...)
	f.Page = frame.ClusterPage
	if got, want := (titleMaker{readystate.Of(f)}).none(), "it waits, but n1 is stalled for 5 more ticks"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The WAL compares the size of its file with that of a segment before it flushes. So the save after the one that fills
// the segment ends it.
func TestTheSaveThatEndsASegmentFsyncs(t *testing.T) {
	labtest.RealFiles(t)
	const valueBytes = 1024
	fill := slices.Repeat([]string{"put x " + strings.Repeat("v", valueBytes)}, int(wal.SegmentSizeBytes)/valueBytes)
	lines := script(script(led, fill...), "ready 1", "settle 2", "deliver 2->1", takeReady)
	if got := explainerOf(frameOf(t, 1, lines...)).does(view.SaveWAL); !strings.Contains(got, "segment is full") {
		t.Errorf("the stage is explained as %q", got)
	}
	if v := explainerOf(frameOf(t, 1, script(lines, "stage 1")...)); !v.walSynced() || v.Value.MustSync {
		t.Errorf("Ready #%d has MustSync %v, want a fsync without MustSync", v.Value.Number, v.Value.MustSync)
	}
}

func TestALiveNodeAlsoCountsTheBytesOfItsEntries(t *testing.T) {
	f := frameOf(t, 1, script([]string{"cluster seed=5 snapshot=1"}, script(committing[1:], "stage 1")...)...)
	for _, f.Live = range []bool{false, true} {
		v := explainerOf(f)
		for _, text := range []string{v.whySkipped(view.TriggerSnapshot), v.does(view.TriggerSnapshot)} {
			if strings.Contains(text, "32 MiB") != f.Live {
				t.Errorf("with Live=%v, the pane says %q", f.Live, text)
			}
		}
	}
}

func TestAConfChangeGoesToApplyConfChange(t *testing.T) {
	published := []string{`until node(1).stage == "publish" within 5`, "stage 1"}
	together := []string{"ready 1", "settle 2", "deliver 2->1", "ready 1"}
	for want, lines := range map[string][]string{
		"▶ ApplyConfChange ✓ applied":      script([]string{"add 4 learner"}, published...),
		"▶ kv, ApplyConfChange ✓ applied":  script([]string{"put x 1", "add 4 learner"}, together...),
		"✗ ApplyConfChange skipped":        script([]string{"violate drop-confchange-apply on 1", "add 4 learner"}, published...),
		"▶ kv, ApplyConfChange incomplete": script([]string{"violate drop-confchange-apply on 1", "put x 1", "add 4 learner"}, together...),
	} {
		g := grid.New(100, 6)
		Draw(frameOf(t, 1, script(led, lines...)...), g.Canvas())
		if got := g.Render(grid.Plain()); !strings.Contains(got, want) {
			t.Errorf("%q is not shown:\n%s", want, got)
		}
	}
}

func TestAHardStateWithThreeNewValuesIsNotCut(t *testing.T) {
	f := frameOf(t, 1, "cluster nodes=1", "settle", "campaign 1")
	matches(t, fieldsPane(f, 80), "term 2 vote n1 commit 2 ·")
	matches(t, fieldsPane(f, 120), "term 1→2  vote none→n1  commit 1→2 ·")
}

func TestAStageNamesTheCallThatTheLabAdds(t *testing.T) {
	receives := []string{"isolate 2", "put x 1", "settle", "compact 1 5", "heal", "until ready(2).snapshot != nil"}
	for _, test := range []struct {
		lines []string
		stage view.Stage
		call  string
		want  bool
	}{
		{receives, view.SaveWAL, "The lab adds WAL.Sync", true},
		{script([]string{"stop 2", "restart 2", "settle"}, receives...), view.SaveWAL, "WAL.Sync", false}, // the first Save fsyncs
		{receives, view.AppendStorage, "The lab adds the call SetHardState", true},
		{[]string{"put x 1", "until node(2).last == 5", "stage 2"}, view.AppendStorage, "SetHardState", false},
	} {
		got := explainerOf(frameOf(t, 2, script(led, test.lines...)...)).does(test.stage)
		if strings.Contains(got, test.call) != test.want {
			t.Errorf("after %q, %v is explained as %q", test.lines, test.stage, got)
		}
	}
}

func explainerOf(f *frame.Frame) explainer { return explainer{readystate.Of(f)} }
