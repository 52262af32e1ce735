package spacetime

import (
	"reflect"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/summary"
)

func TestHeartbeatsDoNotPushTheElectionOut(t *testing.T) {
	var reads [2]int
	for i, run := range []string{"run 100", "run 1000"} {
		f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=1", "settle", "campaign 1", "settle", run, "put a 1", "settle", run)
		read := f.Step
		f.Step = func(step int) *view.Step { reads[i]++; return read(step) }
		if got := drawn(f, 200, 50); !strings.Contains(got, "Vote") || !strings.Contains(got, "99 rounds") {
			t.Errorf("after %q the diagram is\n%s", run, got)
		}
	}
	if reads[1] > reads[0] {
		t.Errorf("the diagram reads %d steps of the short run, and %d of the long one", reads[0], reads[1])
	}
}

func TestJumpsDoNotChangeTheDiagram(t *testing.T) {
	for _, settings := range []string{"", "delay=2", "nodes=5 heartbeat=3 delay=1", "raft=3.7 async=true"} {
		for _, fault := range []string{"get a", "crash 3", "isolate 1", "cut 2->1"} {
			f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=1 "+settings, "settle", "campaign 1", "run 40", "put a 1", fault, "run 70")
			if len(jumpsIn(f, 0, f.Newest)) < 2 {
				t.Errorf("%q, %q: an idle range has no jump", settings, fault)
			}
			for ; f.At > 0; f.At -= 97 {
				plain := *f
				plain.Summary = &summary.Summary{}
				if !reflect.DeepEqual(build(f, 0, f.Newest, 100), build(&plain, 0, f.Newest, 100)) {
					t.Errorf("%q, %q: the diagrams differ at step %d", settings, fault, f.At)
				}
			}
		}
	}
}
