package scene

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestEachWidthHasTheNamesOfAllViewsBesideTheClock(t *testing.T) {
	tab := regexp.MustCompile(`\b([1-9]) ?([a-z-]+)`)
	for _, ring := range []bool{false, true} {
		f := frametest.Of(t, frame.LogsPage, "cluster")
		f.Ring = ring
		for w := frame.FullWidth; w <= 130; w++ {
			row, _, _ := strings.Cut(Draw(f, w, 24).Render(grid.Plain()), "\n")
			tabs, clock, _ := strings.Cut(row, " tick ")
			names := tab.FindAllStringSubmatch(tabs, -1)
			if len(names) != int(frame.Pages) || !strings.Contains(clock, " step ") || strings.Contains(row, "…") {
				t.Fatalf("%d columns have the top bar %q", w, row)
			}
			for i, name := range names {
				if p, ok := frame.ParsePage(name[2]); !ok || int(p) != i {
					t.Errorf("with %d columns, %q is not the name of view %s", w, name[2], name[1])
				}
			}
		}
	}
}

func TestACutCaptionKeepsItsAdviceAndOffersTheRest(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster")
	f.Advice = "按 R 重启。Then go on."
	f.Status = frame.Status{Note: strings.Repeat("A long text. ", 20) + f.Advice, Explains: true}
	screen := Draw(f, 80, 24).Render(grid.Plain())
	for _, want := range []string{"A long text.", "…", "Then go on.", `press " for the rest`} {
		if !strings.Contains(screen, want) {
			t.Errorf("the screen lacks %q:\n%s", want, screen)
		}
	}
}
