package faultrow

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func TestTheRowShowsEachFault(t *testing.T) {
	for _, c := range []struct {
		faults string
		width  int
		want   string
	}{
		{"crash 2", 80, "n1 ★ leader n2 ✗ crashed n3 n4 n5"},
		{"partition 1,3 | 2,4,5", 80, "n1 ★ leader n3 ┃ partition ┃ n2 n4 n5"},
		{"isolate 1; crash 5", 40, "n1 ★ ┃ n2 n3 n4 n5 ✗"},
		{"cut 2->1", 80, "n1 ★ leader n2 n3 n4 n5 cut n2→n1"},
		{"cut 2->1; cut 1->2", 80, "n1 ★ leader n2 n3 n4 n5 cut n1↔n2"},
	} {
		f := frametest.Of(t, frame.LogsPage, labtest.Lines("cluster nodes=5; settle; campaign 1; settle; "+c.faults)...)
		g := grid.New(c.width, 1)
		Draw(f, g.Canvas())
		if got := strings.Join(strings.Fields(g.Render(grid.Plain())), " "); got != c.want {
			t.Errorf("%s gives %q, want %q", c.faults, got, c.want)
		}
	}
}
