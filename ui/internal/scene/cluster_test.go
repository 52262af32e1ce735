package scene

import (
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/walkthrough"
)

// usual draws the frame at 120×36.
func usual(f *frame.Frame) string { return drawInto(f, 120, 36).Render(grid.Plain()) }

func lacks(t *testing.T, screen string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if strings.Contains(screen, text) {
			t.Errorf("the screen has %q:\n%s", text, screen)
		}
	}
}

// answering returns the step at which n2 has taken the Ready with a put. The answer of n1 is in flight.
func answering(t *testing.T) *frame.Frame {
	f := ledByN3(t, "put x 1", "next", "next", "next")
	frametest.Select(f, 2)
	return f
}

// marking adds a lesson whose text points at an item.
func marking(f *frame.Frame, m walkthrough.Mark) *frame.Frame {
	f.Lesson = &frame.Lesson{Step: &walkthrough.Step{}, Chosen: -1, Right: -1, Marks: []walkthrough.Mark{m}}
	return f
}

func TestTheClusterViewHasEachFactOnce(t *testing.T) {
	screen := usual(answering(t))
	for _, fact := range []string{"leader", "step 137", "Ready #5", "MsgAppResp ✓ up to 5", "saveWAL", "MustSync"} {
		if n := strings.Count(screen, fact); n != 1 {
			t.Errorf("the screen has %q %d times:\n%s", fact, n, screen)
		}
	}
	lacks(t, screen, "in flight", "next n2", "#15", "save-wal", "stage 1", "on disk", "events ─", "open the call")
}

func TestWithoutBoxesTheFootHasTheLeaderAndTheTerm(t *testing.T) {
	f := answering(t)
	f.Page = frame.EventsPage
	column(t, usual(f), "\n╰─.* leader ★ n3 +term 2")
}

func TestTheHeaderExplainsTwoLeaders(t *testing.T) {
	f := ledByN3(t, "isolate 3", "until leader != 3 && leader != 0")
	column(t, drawInto(f, 160, 24).Render(grid.Plain()), "├─.* leaders n., n3 in terms 3, 2: allowed")
	column(t, smallest(f), "├─.* leaders n. n3 ")
	f.Page = frame.EventsPage
	column(t, usual(f), "╰─.* leaders n., n3 in terms 3, 2: allowed")
}

func TestALargeScreenAddsTheTableAndTheDisks(t *testing.T) {
	for _, size := range [][2]int{{200, 50}, {120, 50}} {
		screen := drawInto(answering(t), size[0], size[1]).Render(grid.Plain())
		for _, pattern := range []string{"tick +Ready", "on disk +up to entry 4", `▸ +n\d #5 `, `▶ +saveWAL`} {
			column(t, screen, pattern)
		}
		lacks(t, screen, "‹ next")
	}
}

func TestABoxSaysWhichEntriesAreNotSaved(t *testing.T) {
	for commands, want := range map[string]string{
		"put x 1":                 "4  5 not saved",
		"put x 1;put y 2":         "index 5…6 not saved",
		"put x 1;stage 3;put y 2": "6 not saved",
		// The WAL of n3 has another entry 5.
		"isolate 3;put x 1;ready 3;until leader == 2;settle;heal;until entry(3, 5).term == 3": "4  5 not saved",
	} {
		column(t, usual(ledByN3(t, labtest.Lines(commands)...)), want)
	}
	for _, commands := range []string{"put x 1;stage 3", "put x 1;crash 3", "put x 1;settle;snapshot 3"} {
		lacks(t, usual(ledByN3(t, labtest.Lines(commands)...)), "not saved")
	}
}

func TestASelectedMessageExplainsItselfInTheCaption(t *testing.T) {
	f := answering(t)
	f.Cursors[frame.MessagesPane] = frame.Item{Kind: frame.Message, Number: 15, Step: f.At}
	f.Status = frame.Status{Note: "the caption", Explains: true}
	lacks(t, usual(f), "#15", "▸")
	f.Focus = frame.MessagesPane
	column(t, usual(f), "│ #15 MsgAppResp +term 2 +index 5: n1 reports that its log agrees")
	f.Status = frame.Status{Note: "a result"}
	column(t, usual(f), "a result")
}

func TestANarrowBoxNamesOnlyALeaderThatIsNotObvious(t *testing.T) {
	lacks(t, smallest(ledByN3(t)), "leader n3")
	column(t, smallest(ledByN3(t, "crash 3")), "vote n3 +leader n3")
}

func TestAPartitionIsNamedOnce(t *testing.T) {
	screen := usual(ledByN3(t, "partition 1 | 2,3"))
	column(t, screen, "│ +partition +│")
	lacks(t, screen, "n1 | n2 n3")
	column(t, usual(ledByN3(t, "partition 2 | 1,3")), `partition n2 \| n1 n3`) // two gaps look like three sides
	column(t, usual(ledByN3(t, "link 1->2 delay=3")), "n1→n2 delay 3")
}

func TestClientsAtOtherNodesAreCounted(t *testing.T) {
	column(t, usual(ledByN3(t, "put x 1 via 1", "put y 2 via 3")), "1 client waits at another node")
}

func TestAPinnedNodeSaysSoOnItsFrame(t *testing.T) {
	f := answering(t)
	f.Pinned = true
	column(t, usual(f), "━ pinned ┛")
}

func TestTheReadyOfAnotherNodeNamesNoKeyThatActsOnTheSelectedOne(t *testing.T) {
	f := ledByN3(t, "crash 2")
	frametest.Select(f, 2)
	f.Ready = nil
	column(t, usual(f), "R starts it again")
	f.Selected, f.Acting = 1, 2
	lacks(t, usual(f), "R starts it again")
}

func TestAnItemThatALessonMarksAppears(t *testing.T) {
	for _, tt := range []struct {
		f    *frame.Frame
		mark walkthrough.Mark
		w, h int
	}{
		{answering(t), walkthrough.Mark{Kind: "stage", Name: "save-wal"}, 200, 50},
		{answering(t), walkthrough.Mark{Kind: "field", Name: "MustSync"}, 120, 36},
		{answering(t), walkthrough.Mark{Kind: "field", Name: "SoftState"}, 120, 36},
		{frametest.Of(t, frame.ClusterPage, "cluster nodes=6", "settle", "campaign 1", "settle", "put x 1", "ready 1", "tick 1", "ready 1"),
			walkthrough.Mark{Kind: "message", Name: "MsgHeartbeat"}, 80, 24},
	} {
		f := marking(tt.f, tt.mark)
		if screen := drawInto(f, tt.w, tt.h).Render(grid.Plain()); len(f.AreasOf(tt.mark)) == 0 {
			t.Errorf("the screen lacks %v:\n%s", tt.mark, screen)
		}
	}
}

func TestThePromptLeavesTheCaptionVisible(t *testing.T) {
	f := answering(t)
	f.Status, f.Prompt = frame.Status{Note: "the caption", Explains: true}, &frame.Prompt{}
	column(t, usual(f), `(?s)the caption.*node.Advance\(\).*\n╰ : +╯\n`)
}

func TestWithAsyncTheLanesTakeThePlaceOfTheLoop(t *testing.T) {
	screen := usual(frametest.Of(t, frame.ClusterPage, "cluster raft=3.7 async=true", "stage 1"))
	column(t, screen, "save-wal")
	lacks(t, screen, "the Ready loop", "not run")
}

func TestTheNameOfAPartitionCoversNoArrow(t *testing.T) {
	screen := smallest(ledByN3(t, "put x 1", "ready 3", "duplicate 3->1", "isolate 1"))
	if n := strings.Count(screen, "MsgApp x=1"); n != 3 {
		t.Errorf("the screen has %d whole labels, want 3:\n%s", n, screen)
	}
	lacks(t, screen, "partition")
}

func TestTheZoomedMessagesExplainTheSelectedOneOnce(t *testing.T) {
	f := answering(t)
	f.Cursors[frame.MessagesPane] = frame.Item{Kind: frame.Message, Number: 15, Step: f.At}
	f.Focus, f.Zoom = frame.MessagesPane, frame.MessagesPane
	if screen := usual(f); strings.Count(screen, "n1 reports") != 1 {
		t.Errorf("the screen does not have one explanation:\n%s", screen)
	}
}

// edited returns a frame whose shown step has a changed copy of each node.
func edited(f *frame.Frame, change func(n *view.Node)) *frame.Frame {
	read, shown := f.Step, *f.Step(f.At)
	shown.Nodes = nil
	for _, n := range f.View().Nodes {
		copied := *n
		change(&copied)
		shown.Nodes = append(shown.Nodes, &copied)
	}
	f.Step = func(i int) *view.Step {
		if i == f.At {
			return &shown
		}
		return read(i)
	}
	return f
}

func TestASourceWithoutTheRemainsOfACrashCallsNothingUnsaved(t *testing.T) {
	lacks(t, usual(edited(answering(t), func(n *view.Node) {
		disk := *n.Disk
		disk.Killed, n.Disk = nil, &disk
	})), "not saved")
}

func TestTheHeaderNamesALeaderInAnotherProcess(t *testing.T) {
	f := edited(ledByN3(t), func(n *view.Node) {
		if n.ID == 3 {
			*n = view.Node{ID: 3, Remote: true, Role: view.Leader, Term: 2}
		}
	})
	column(t, usual(f), "├─.* leader ☆ n3")
}

func TestAnAnswerThatOnlyTellsTheTermConfirmsNothing(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster checkquorum=true", "settle", "campaign 1", "settle", "tick 1", "ready 1",
		"campaign 2", "ready 2", "deliver 1->2", "ready 2")
	column(t, usual(f), "● MsgAppResp term 3 ─")
}
