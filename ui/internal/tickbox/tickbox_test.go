package tickbox

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/ticks"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

func TestBox(t *testing.T) {
	const crash = "cluster nodes=5; run 14 settled; crash 5; stall 1 4; run 12"
	for _, c := range []struct {
		name, script string
		w, h         int
	}{
		{"crash", crash, 80, 7},
		{"ascii", crash, 80, 7},
		{"narrow", crash, 44, 3},
		{"heartbeats", "cluster heartbeat=5 delay=1; run 50 settled", 120, 8},
		{"split", "cluster delay=1; violate fixed-timeout; run 34 settled", 100, 5},
		{"prevote", "cluster prevote=true; run 15 settled", 80, 5},
		{"joins", "run 20 settled; add 4; run 3 settled; tick all", 80, 6},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := session.New("")
			defer s.Close()
			for line := range strings.SplitSeq(c.script, ";") {
				if _, err := s.Do(line); err != nil {
					t.Fatal(err)
				}
			}
			f, g := frametest.Showing(s, frame.ClusterPage), grid.New(c.w, c.h)
			f.Tick, f.Selected = ticks.At(s.Lab().Kept(), f.At), 3
			Draw(f, g.Canvas())
			if c.name == "ascii" {
				g.ASCII()
			}
			frametest.RequireEqual(t, g)
		})
	}
}
