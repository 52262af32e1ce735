package ready

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
)

// TestTheFirstSaveAfterARestartFsyncs has a Ready with a HardState and without MustSync. It is not the first Ready.
func TestTheFirstSaveAfterARestartFsyncs(t *testing.T) {
	lines := script(led, "put x 1", "settle", "crash 2", "restart 2", "settle", "tick 1", "ready 1", "deliver 1->2", "first 1 stage 2")
	if got := newReadyView(frameOf(t, 2, lines...)).does(view.SaveWAL); !strings.Contains(got, "and fsyncs, although MustSync is false") {
		t.Errorf("the stage is explained as %q", got)
	}
	if v := newReadyView(frameOf(t, 2, script(lines, "stage 2")...)); !v.walSynced() || v.rd.MustSync {
		t.Errorf("Ready #%d has MustSync %v, want a fsync without MustSync", v.rd.Number, v.rd.MustSync)
	}
}

func TestAStalledNodeOffersNoKeyForAStage(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1", "stall 1 5")...)
	f.Page = frame.ClusterPage
	if got, want := newReadyView(f).none(), "a Ready waits, but n1 is stalled for 5 more ticks"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
