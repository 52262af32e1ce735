package progress

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestPanesSayWhatIsTrueOfTheCluster(t *testing.T) {
	const elected = "settle; campaign 1; settle; "
	for name, tt := range map[string]struct {
		script string
		pane   frame.Pane
		want   string
	}{
		"a change that the other nodes have compacted is committed": {
			"cluster catchup=0; " + elected + "add 4 learner; ready 1; deliver 1->3; ready 3; isolate 3; run 2; snapshot 1; snapshot 2; snapshot 4",
			frame.ConfigPane, "■ pending 2/5 add learner n4 in the logs of n3, committed, not applied by n3, but by n1 n2 n4",
		},
		"the link of the answers is cut": {
			"cluster; " + elected + "cut 2->1; cut 3->1; put x 1; run 30",
			frame.ProgressPane, "link n2->n1 is cut",
		},
		"the missing old voters are not cut off": {
			"cluster; " + elected + "change +4 +5 ~2 -3 explicit; run 2; crash 2; crash 3; put x 1; settle",
			frame.ProgressPane, "old voters: acknowledged by n1, needs 1 more of n2 n3",
		},
		"the next entry of a deposed leader is lost": {
			"cluster; " + elected + "isolate 1; put x 1 via 1; settle; campaign 2; settle",
			frame.ProgressPane, "it is lost: 3/5 is committed instead",
		},
		"a stalled node starts no election": {
			"cluster; settle; stall 1 5",
			frame.ProgressPane, "but n1 is stalled for 5 more ticks.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := frametest.Of(t, frame.ProgressPage, labtest.Lines(tt.script)...)
			screen := frametest.Panes(f, 120, 40, frametest.Draw{tt.pane: draw[tt.pane]}).Render(grid.Plain())
			if !strings.Contains(strings.Join(strings.Fields(screen), " "), tt.want) {
				t.Errorf("the pane does not have %q:\n%s", tt.want, screen)
			}
		})
	}
}
