package readytable

import (
	"os"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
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

const led = "cluster seed=11 heartbeat=3 delay=1; run 15 settled; "

// ticks has scripts that end with a tick.
var ticks = map[string]string{
	"election":  "cluster seed=11 delay=1; run 12 settled",
	"put":       led + "put x 1 nowait; run 1 settled",
	"too many":  "run 20 settled; put x 1 nowait; run 1 settled",
	"refusal":   led + "isolate 1; put x 1; run 3 settled; heal; campaign 1; run 1 settled",
	"snapshot":  "cluster catchup=0; run 20 settled; isolate 1; put x 1; settle; snapshot 3; heal; run 1 settled",
	"five idle": "cluster nodes=5; run 3 settled",
}

// frameOfTick returns the frame that shows the last tick of a script.
func frameOfTick(t *testing.T, script string) *frame.Frame {
	s := session.New("")
	t.Cleanup(func() { s.Close() })
	for _, line := range labtest.Lines(script) {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	f := frametest.Showing(s, frame.ClusterPage)
	f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
	f.TickRow = f.Tick.Highlight(1)
	return f
}

func TestTick(t *testing.T) {
	for name, script := range ticks {
		f := frameOfTick(t, script)
		t.Run(name, func(t *testing.T) {
			frametest.EachSize(t, [][2]int{{44, 5}, {78, 6}, {118, 8}}, func(t *testing.T, w, h int) {
				g, own := grid.New(w, h), *f
				own.Texts = frame.Texts{}
				DrawTick(&own, frame.FieldsPane, g.Canvas())
				frametest.RequireEqual(t, g)
			})
		})
	}
}

func TestATickIsDrawnIntoAPaneOfAnySize(t *testing.T) {
	for _, script := range ticks {
		f := frameOfTick(t, script)
		for width := 1; width <= 180; width++ {
			for height := 1; height <= 8; height++ {
				f.HitAreas = nil
				DrawTick(f, frame.FieldsPane, grid.New(width, height).Canvas())
			}
		}
	}
}

func TestEachLineOfATickIsShownFoldedOrCounted(t *testing.T) {
	for name, script := range ticks {
		f := frameOfTick(t, script)
		w := newWriter(f, 78, narrowTick)
		for f.TickRow = f.Tick.Before.Step; f.TickRow <= f.At; f.TickRow++ {
			lines := w.listTick()
			for height := range len(lines) + 2 {
				shown, count := fitLines(lines, height, f.TickRow%2 == 0)
				for _, l := range shown {
					count += max(len(l.folded), 1)
				}
				if len(shown) > height || count != len(lines) {
					t.Errorf("%s: %d rows have %d lines, which with the count stand for %d of %d", name, height, len(shown), count, len(lines))
				}
			}
		}
	}
}

func TestALongNumberLosesItsFirstDigits(t *testing.T) {
	for number, want := range map[string]string{"#12": "#12", "#999": "#999", "#1234": "…234"} {
		if got := cutFromLeft(number, 4); got != want {
			t.Errorf("%s: got %q, want %q", number, got, want)
		}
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
