package scene

import (
	"regexp"
	"strings"
	"testing"

	"github.com/muesli/termenv"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/paint"
)

// This file has laws of the picture in view 1.

var sizesOfLaws = [][2]int{{80, 24}, {100, 30}, {100, 40}, {120, 35}, {160, 45}, {200, 60}, {50, 40}}

func ringAfter(t *testing.T, lines ...string) *frame.Frame {
	t.Helper()
	f := frametest.Of(t, frame.ClusterPage, lines...)
	f.Ring = true
	return f
}

func TestNoCaptionOfAStoryCoversATitle(t *testing.T) {
	f := ringAfter(t, "cluster", "settle", "campaign 1", "settle", "put x 1", "ready 1")
	f.HasLongCaptions = true
	for _, size := range sizesOfLaws[:6] {
		for rows := 1; rows <= 4; rows++ {
			f.Status = frame.Status{Explains: true, Note: strings.Repeat("word ", (rows*(size[0]-8)-10)/5) + "end."}
			got := drawInto(f, size[0], size[1]).Render(grid.Plain())
			hasTable := size[1] < 35 || regexp.MustCompile("── tick +Ready").MatchString(got)
			if !strings.Contains(got, "── Ready ") || !strings.Contains(got, "end.") || !hasTable {
				t.Errorf("%v: a caption of %d rows is cut, or covers a title:\n%s", size, rows, got)
			}
		}
	}
}

func TestTheTitleOfTheClusterMakesRoomForTheOtherLevel(t *testing.T) {
	f := ringAfter(t, "cluster nodes=4", "settle", "campaign 1", "settle")
	f.Level, f.About = ringlayout.WithNumbers, "seed 1"
	column(t, drawInto(f, 80, 24).Render(grid.Plain()), "Cluster · seed 1 ─* # simpler ─")
}

func TestTheTitleOrTheFootHasTheSettingsAndTheHeaderTheWarning(t *testing.T) {
	const many = "prevote=true checkquorum=true snapshot=3 catchup=2 inflight=3"
	for _, c := range []struct {
		settings, fault string
		columns         int
		want            string
	}{
		{"", "settle", 120, " lab · seed 1 · raft 3.5 "},
		{"prevote=true checkquorum=true", "settle", 120, " seed 1 · raft 3.5 · prevote checkquorum "},
		{"prevote=true checkquorum=true", "settle", 80, " lab · prevote checkquorum "},
		{many, "settle", 80, " seed 1 · 5 settings "},
		{many, "settle", 180, " seed 1 · prevote checkquorum snapshot=3 catchup=2 inflight=3"},
		{many, "settle", 200, " seed 1 · raft 3.5 · prevote checkquorum "},
		{many, "stall 1 5", 80, "! n1 is stalled"},
		{many + " nodes=2", "cut 2->1", 80, "✗ quorum lost"},
	} {
		f := ringAfter(t, "cluster "+c.settings, "settle", "campaign 1", "settle", c.fault)
		f.About, f.Title, f.Page = "seed 1", "lab", frame.LogsPage
		if got := drawInto(f, c.columns, 24).Render(grid.Plain()); !strings.Contains(got, c.want) {
			t.Errorf("the screen lacks %q:\n%s", c.want, got)
		}
	}
}

func TestOnlyTheActiveTabIsInverseWithoutColours(t *testing.T) {
	plain, _ := paint.Named(paint.NoColor)
	bar := drawInto(ringAfter(t, "cluster"), 80, 24).Rows(0, 1).Render(grid.NewPalette(plain.Look(true), termenv.Ascii))
	if inverse := regexp.MustCompile(`;7m([^\x1b]*)`).FindAllStringSubmatch(bar, -1); len(inverse) != 1 || inverse[0][1] != "1ring " {
		t.Errorf("the top bar is %q", bar)
	}
}
