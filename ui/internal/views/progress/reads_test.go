package progress

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestWaitingReadsHaveTheirAcknowledgements(t *testing.T) {
	tests := map[string]string{
		"read x via 1": "read x via n1: postponed for the first commit of term 2",
		"settle;crash 3;crash 4;crash 5;read x via 2;settle": "read x via n2, index 6: acknowledged by n1 n2, needs 1 of n3 n4 n5",
		"settle;read a;read b;read c;read d;read e":          "read c via n1, index 6: acknowledged by n1, needs 2 of n2 n3 n4 n5; 2 more behind it",
	}
	for _, version := range []string{"3.5", "3.7"} {
		for commands, want := range tests {
			lines := labtest.Lines("cluster nodes=5 raft=" + version + ";settle;campaign 1;until leader == 1;" + commands)
			g := grid.New(120, 30)
			Draw(frametest.Of(t, frame.ProgressPage, lines...), g.Canvas())
			if got := g.Render(grid.Plain()); !strings.Contains(got, want) {
				t.Errorf("raft %s, %s: the pane lacks %q:\n%s", version, commands, want, got)
			}
		}
	}
}
