package readytable

import (
	"os"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestMain(m *testing.M) { os.Exit(labtest.MainInMemory(m)) }

func TestTable(t *testing.T) {
	story := []string{
		"settle", "campaign 3", "settle", "put x 1", "settle", "run 3 settled", "crash 1 at save-wal", "put y 2", "settle",
		"snapshot 3", "partition 1,3 | 2", "restart 1", "run 2 settled",
	}
	for name, settings := range map[string]string{"usual": "", "async": " raft=3.7 async=true"} {
		f := frametest.Of(t, frame.ReadyPage, append([]string{"cluster seed=1 catchup=0" + settings}, story...)...)
		t.Run(name, func(t *testing.T) {
			frametest.EachSize(t, [][2]int{{44, 12}, {80, 36}, {120, 24}}, func(t *testing.T, w, h int) {
				g, own := grid.New(w, h), *f
				own.Texts = frame.Texts{}
				Draw(&own, g.Canvas())
				frametest.RequireEqual(t, g)
			})
		})
	}
}

func TestAFrameReadsOnlyTheStepsOfItsRows(t *testing.T) {
	countReadSteps := func(idle string) int {
		f := frametest.Of(t, frame.ReadyPage, "cluster", "settle", "campaign 1", "settle", "put x 1", idle)
		read, step := map[int]bool{}, f.Step
		f.Step = func(i int) *view.Step { read[i] = true; return step(i) }
		Draw(f, grid.New(120, 8).Canvas())
		return len(read)
	}
	if few, many := countReadSteps("run 3 settled"), countReadSteps("run 300 settled"); few != many {
		t.Errorf("a frame reads %d steps after 3 idle ticks, and %d after 300", few, many)
	}
}
