package scene

import (
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

func TestThePlacesOfEntriesAreAtMostOneKeyAway(t *testing.T) {
	const picture = "2/5 is not saved yet"
	for _, settings := range []string{"raft=3.5", "raft=3.7 async=true"} {
		f := frametest.Of(t, frame.ReadyPage, "cluster "+settings, "settle", "campaign 1", "settle", "put x 1", "first 1 stage 1")
		frametest.Select(f, 1)
		expect := func(w, h int, want string) {
			if got := drawInto(f, w, h).Render(grid.Plain()); !strings.Contains(got, want) {
				t.Errorf("%s: the screen of %dx%d lacks %q:\n%s", settings, w, h, want, got)
			}
		}
		expect(120, 40, picture)
		expect(200, 50, picture)
		for _, h := range []int{23, 24} {
			f.Zoom, f.ShowsCode = frame.NoPane, false
			expect(80, h, " 2 the loop")
			f.ShowsCode = true
			parts := []string{"CommittedEntries", "node.Advance()", picture}
			if f.Settings.Async { // its lanes need the whole width
				parts = []string{" z where entries are"}
			}
			for _, part := range parts {
				expect(80, h, part)
			}
			f.Zoom = f.Focus
			expect(80, h, picture)
		}
	}
}
