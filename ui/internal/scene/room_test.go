package scene

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// busyMoment returns the commands for so many nodes with a partition, messages in flight, two clients that wait, and a Ready in
// progress on n1.
func busyMoment(nodes int) []string {
	return []string{
		fmt.Sprintf("cluster nodes=%d seed=3 delay=1", nodes), "settle", "campaign 1", "run 6", "put alpha 1", "run 6",
		fmt.Sprint("isolate ", nodes), "put beta 22", "run 6", "put gamma 333", "run 1", "put delta 4444", "stage 1 2",
	}
}

// cutText matches the end of a text that was cut. The sign in a range, such as "log 1…9" or "7…▐2", is no cut.
var cutText = regexp.MustCompile(`…($|[^0-9▐▕░ ]| [^0-9])`)

// rowsOf returns the rows of a part of the screen.
func rowsOf(g *grid.Grid, r grid.Rect) []string {
	var rows []string
	for _, line := range strings.Split(g.Render(grid.Plain()), "\n")[r.Y:r.Bottom()] {
		var row strings.Builder
		x := 0
		for _, c := range line {
			if r.X <= x && x < r.X+r.W {
				row.WriteRune(c)
			}
			x += grid.Width(string(c))
		}
		rows = append(rows, strings.TrimRight(row.String(), " "))
	}
	return rows
}

func TestNoPaneCutsATextWhileItHasSpareRows(t *testing.T) {
	moments := map[string][]string{
		"3 nodes": busyMoment(3), "5 nodes": busyMoment(5), "7 nodes": busyMoment(7),
		"two leaders": frametest.Divided("heal", "tick 2", "ready 2"),
		"a snapshot":  append(frametest.SendingSnapshot(), "deliver MsgSnap", "stage 3 2"),
		"joint":       {"cluster", "settle", "campaign 1", "settle", "change +4 +5 ~2 -3 explicit", "run 2", "crash 2", "put x 1", "stage 1 3"},
		"an election": {"cluster nodes=5", "settle", "campaign 1", "ready 1", "deliver 1->2", "stage 2 2"},
	}
	for _, name := range labtest.Sample(slices.Sorted(maps.Keys(moments)), 7) {
		lines := moments[name]
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := frametest.Files(t, 1, lines...)
			for _, f.Language = range []lang.Language{lang.English, lang.Chinese} {
				for f.Page = range frame.InsidePage {
					f.Focus = f.Page.Main()
					for _, size := range labtest.Sample([][2]int{{50, 60}, {80, 24}, {120, 40}, {200, 60}}, 2) {
						checkRoom(t, f, size[0], size[1])
					}
				}
			}
		})
	}
}

// hasFootnote reports whether a row of a table begins with a number, and another row has the whole text for that number.
func hasFootnote(rows []string, row string) bool {
	footnote := regexp.MustCompile(`^   (#|\d+/)` + regexp.QuoteMeta(strings.Fields(row)[0]) + ` [^…]+$`)
	return slices.ContainsFunc(rows, footnote.MatchString)
}

// checkRoom reports each pane that has a cut text, although its last row is empty.
func checkRoom(t *testing.T, f *frame.Frame, w, h int) {
	t.Helper()
	g := drawInto(f, w, h)
	for p, r := range Layout(f, w, h).Panes {
		rows := rowsOf(g, r)
		if len(rows) == 0 || rows[len(rows)-1] != "" {
			continue
		}
		isCut := func(row string) bool { return cutText.MatchString(row) && !hasFootnote(rows, row) }
		if i := slices.IndexFunc(rows, isCut); i >= 0 {
			t.Errorf("the pane %v of the view %v at %dx%d has spare rows, but cuts %q", frame.Pane(p), f.Page, w, h, rows[i])
		}
	}
}

func TestBoxesOfDifferentWidthsShowTheSameFacts(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, busyMoment(7)...)
	f.Language = lang.Chinese
	if screen := drawInto(f, 200, 60).Render(grid.Plain()); strings.Count(screen, "到条目 10") != 5 {
		t.Errorf("not all of the five equal followers show their disks:\n%s", screen)
	}
}

func TestAPausedMemberKeepsItsIndexes(t *testing.T) {
	column(t, drawInto(frametest.Of(t, frame.ClusterPage, busyMoment(5)...), 200, 60).Render(grid.Plain()), "→ n5 +probe match 7 next 8 ▮▮")
}
