package messages

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/internal/pane/traffic"
)

func TestTimeRunsDownwardsAndNoMessageInFlightVanishes(t *testing.T) {
	for seed := range labtest.Size(2, 24) {
		script := fmt.Sprintf("cluster seed=%d nodes=%d raft=3.7 async=%t; settle; campaign 3; settle; crash 1; fill 9; settle; snapshot 3; "+
			"restart 1; run 2; link all delay=0..3 loss=15%%; put x 1 nowait; run 4; cut 3->2; run 3; isolate 3; run 22; heal; run 4",
			seed+1, 3+seed%3, seed%2 == 1)
		f := frametest.Of(t, frame.ClusterPage, strings.Split(script, "; ")...)
		sentIn := map[int]int{}
		for f.At = 1; f.At <= f.Newest; f.At++ {
			for _, e := range f.Step(f.At).Events {
				if e.Kind == view.Sent {
					for _, m := range e.Ready().Messages {
						sentIn[m.ID] = f.At
					}
				}
			}
			frametest.Select(f, cmp.Or(f.Step(f.At).Node, 1))
			for _, rows := range []int{2, 4, 9} {
				if fault := checkLanes(f, rows, sentIn); fault != "" {
					t.Fatalf("step %d with %d rows: %s\n%s", f.At, rows, fault, script)
				}
			}
		}
	}
}

// checkLanes compares the lanes with the steps whose events have sent the messages. It returns "" if they agree.
func checkLanes(f *frame.Frame, rows int, sentIn map[int]int) string {
	lanes, flying := lanesAt(f, rows)
	if hasCut := f.At%2 == 0; hasCut && lanes.countSpare(f) > 0 {
		lanes.freeBottom(f, 1)
		lanes = lanes[:rows-1]
	}
	above := 0
	for _, a := range lanes {
		if !a.Exists() {
			continue
		}
		if sentIn[a.ID] < sentIn[above] || a.ID == above {
			return fmt.Sprintf("#%d stands below #%d", a.ID, above)
		}
		above = a.ID
		if a.Fate == traffic.Flying {
			flying++
		}
	}
	if want := len(f.View().Messages); flying != want {
		return fmt.Sprintf("%d of %d messages in flight are drawn or counted", flying, want)
	}
	return ""
}
