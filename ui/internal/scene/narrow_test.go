package scene

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// sending returns the cluster view of so many nodes, whose leader n1 has just sent a put.
func sending(t *testing.T, nodes int) *frame.Frame {
	return frametest.Of(t, frame.ClusterPage, fmt.Sprintf("cluster nodes=%d", nodes), "settle", "campaign 1", "settle", "put x 1", "stage 1 3")
}

func TestEveryMessageOfFiveNodesTravelsAt80x24(t *testing.T) {
	f := sending(t, 5)
	for _, f.Language = range []lang.Language{lang.English, lang.Chinese} {
		screen := smallest(f)
		if arrows := regexp.MustCompile(`├.*MsgApp x=1 ●·*▶│`).FindAllString(screen, -1); len(arrows) != 4 {
			t.Errorf("the screen has %d arrows, want 4:\n%s", len(arrows), screen)
		}
	}
}

func TestAShortArrowHasItsLabelBesideIt(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster nodes=5", "settle", "campaign 1", "ready 1", "deliver 1->2", "ready 2")
	column(t, smallest(f), `│◀·+●─+┤ MsgVoteResp ✓`)
}

func TestMessagesWithoutALaneAreCountedAndCanBeSelected(t *testing.T) {
	f := sending(t, 7)
	column(t, smallest(f), "2 more in flight")
	f.Focus = frame.MessagesPane
	column(t, smallest(f), "── In flight · 1–4 of 6")
}

func TestATallNarrowWindowHasNodesMessagesAndTheReady(t *testing.T) {
	for _, nodes := range []int{3, 5, 7} {
		f := sending(t, nodes)
		for _, width := range []int{44, 50, 79} {
			column(t, drawInto(f, width, 60).Render(grid.Plain()), fmt.Sprintf(`(?s)n%d .*commit.*client.*MsgApp.*▶.*HardState.*Snapshot.*─ (tick Ready[ ─]+)?Hard`, nodes))
		}
	}
}

func TestANarrowWindowHasTheWholeExplanation(t *testing.T) {
	f := sending(t, 3)
	f.Status = frame.Status{Note: strings.Repeat("word ", 60) + "end", Explains: true}
	for f.Page = range frame.Pages {
		column(t, drawInto(f, 44, 60).Render(grid.Plain()), "word end|▏ end|  end")
	}
}

func TestANarrowWindowNamesTheNextStepOnlyIfItIsKnown(t *testing.T) {
	f := sending(t, 3)
	f.Page = frame.LogsPage
	column(t, drawInto(f, 44, 60).Render(grid.Plain()), `\n +next: \w`)
	f.Upcoming = ""
	if screen := drawInto(f, 44, 60).Render(grid.Plain()); regexp.MustCompile(`\n +next: *\n`).MatchString(screen) {
		t.Errorf("the screen has a label without a step:\n%s", screen)
	}
}

func TestATallNarrowWindowListsTheStages(t *testing.T) {
	f := sending(t, 3)
	f.Page, f.ShowsCode = frame.ReadyPage, true
	column(t, drawInto(f, 50, 60).Render(grid.Plain()), `(?s)MsgApp x=1.*\n +✓ +saveWAL.*\n +▶ +node\.Advance`)
}

func TestNarrowColumnsKeepNamesAndShortValues(t *testing.T) {
	f := frametest.Of(t, frame.KeyValuePage, "cluster nodes=7", "settle", "campaign 1", "settle", "put x blue", "settle")
	column(t, drawInto(f, 50, 60).Render(grid.Plain()), `x +(blue ){7}`)
	f.Page = frame.LogsPage
	column(t, drawInto(f, 50, 60).Render(grid.Plain()), `n1★t2 n2▪t2`)
}

func TestABoxShowsNoPartOfAJointConfiguration(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster", "settle", "campaign 1", "settle", "change +4 +5 -3 explicit", "run 2")
	if screen := drawInto(f, 120, 50).Render(grid.Plain()); !strings.Contains(screen, "━ joint ┛") {
		t.Errorf("the box of n1 does not say that its configuration is joint:\n%s", screen)
	}
}

func TestTwoRowsOfBoxesInALowWindowKeepTheArrowsAndTheClient(t *testing.T) {
	f := sending(t, 9)
	column(t, smallest(f), `n1 +n2 +n3 .* n9`)
	column(t, smallest(f), `├.*MsgApp x=1 ●·*▶│`)
	column(t, smallest(f), `╌+┤ client waits · put x=1`)
}

func TestMessagesTravelBelowALongLesson(t *testing.T) {
	f := sending(t, 3)
	l := frame.Compute(frame.Screen{W: 80, H: 24, Nodes: 3, Page: frame.ClusterPage, Lesson: 20})
	g := grid.New(80, 24)
	for _, p := range []frame.Pane{frame.NodesPane, frame.MessagesPane} {
		panes[p](f, g.Canvas().Sub(l.Panes[p]))
	}
	column(t, g.Render(grid.Plain()), `(?s)vote n1.*MsgApp x=1 ●·*▶│.*MsgApp x=1 ●·*▶│`)
}
