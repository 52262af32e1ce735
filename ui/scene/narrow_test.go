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
		if arrows := regexp.MustCompile(`├.*MsgApp x=1 ●·*▷│`).FindAllString(screen, -1); len(arrows) != 4 {
			t.Errorf("the screen has %d arrows, want 4:\n%s", len(arrows), screen)
		}
	}
}

func TestAShortArrowHasItsLabelBesideIt(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster nodes=5", "settle", "campaign 1", "ready 1", "deliver 1->2", "ready 2")
	column(t, smallest(f), `│◁·+●─+┤ MsgVoteResp yes`)
}

func TestMessagesWithoutALaneAreCountedAndCanBeSelected(t *testing.T) {
	f := sending(t, 7)
	column(t, smallest(f), "in flight · 6, 2 not drawn")
	f.Focus = frame.MessagesPane
	column(t, smallest(f), "━▸ in flight · 1–4 of 6")
}

func TestATallNarrowWindowHasNodesMessagesAndTheReady(t *testing.T) {
	for _, nodes := range []int{3, 5, 7} {
		f := sending(t, nodes)
		for _, width := range []int{44, 50, 79} {
			column(t, Draw(f, width, 60).Render(grid.Plain()), fmt.Sprintf(`(?s)n%d .*commit.*client.*MsgApp.*▷.*HardState.*Snapshot.*── events`, nodes))
		}
	}
}

func TestANarrowWindowHasTheWholeExplanation(t *testing.T) {
	f := sending(t, 3)
	f.Status = frame.Status{Note: strings.Repeat("word ", 60) + "end", Explains: true}
	for f.Page = range frame.Pages {
		column(t, Draw(f, 44, 60).Render(grid.Plain()), "word end|▏ end|  end")
	}
}
