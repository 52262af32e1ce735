package ringview

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ticksummary"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

func TestMain(m *testing.M) { labtest.MainInMemory(m) }

// ledByN1 returns the frame after n1 was elected and a script has run. It is about the node that has acted.
func ledByN1(t *testing.T, settings, script string) *frame.Frame {
	t.Helper()
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range labtest.Lines("cluster " + settings + "; settle; campaign 1; settle; " + script) {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	f := frametest.Showing(s, frame.ClusterPage)
	frametest.Select(f, max(frame.ActingNode(f.Step, 0, f.At), 1))
	if strings.HasSuffix(script, "settled") {
		f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
	}
	return f
}

func draw(f *frame.Frame, w, h int) *grid.Grid {
	g, spec := grid.New(w, h), Spec(f)
	spec.W, spec.H, spec.AllowsFlat = w, h, true
	f.HitAreas = nil
	Draw(f, g.Canvas(), spec)
	return g
}

func text(f *frame.Frame) string { return draw(f, 80, 12).Render(grid.Plain()) }

func TestPictures(t *testing.T) {
	for _, c := range []struct {
		name, settings, script string
		w, h                   int
	}{
		{"put", "nodes=3", "put x 1; next; next", 80, 12},
		{"large", "nodes=3", "put x 1; next; next", 70, 23},
		{"flat", "nodes=5", "put x 1; ready 1", 80, 10},
		{"election", "nodes=9", "campaign 4; ready 4", 70, 28},
		{"partition", "nodes=5", "partition 1,3 | 2,4,5; put x 1; ready 1", 80, 12},
		{"faults", "nodes=5", "crash 2; stall 3 5; cut 4->5; link 1->5 delay=3", 70, 21},
		{"joint", "nodes=3", "change +4 -2 explicit; run 2", 80, 12},
		{"members", "nodes=3", "add 4 learner; run 2; remove 2; ready 1", 80, 12},
		{"tick", "nodes=3", "put x 1; isolate 3; run 1 settled", 70, 23},
		{"crowded", "nodes=5", "link all delay=15; put x 1; run 7", 70, 21},
		{"ascii", "nodes=3", "put x 1; next; next", 80, 12},
		{"chinese", "nodes=3", "isolate 3; put x 1; ready 1", 80, 12},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.name == "chinese" {
				frametest.Speak(t, lang.Chinese)
			}
			g := draw(ledByN1(t, c.settings, c.script), c.w, c.h)
			if c.name == "ascii" {
				g.ASCII()
			}
			frametest.RequireEqual(t, g)
		})
	}
}

func TestWhatThePictureSays(t *testing.T) {
	const divided = "isolate 1; put a 1 via 1; put b 1 via 1; put c 1 via 1; settle; campaign 2; settle"
	for _, c := range []struct {
		name, script string
		has, lacks   []string
	}{
		{"the first conflict stands beside the newest entry", divided, []string{"▕2/5▏a=1▕2/7▏c=1"}, []string{"2/6"}},
		{"the entries of the founders are left out", "settle", []string{"▐2/4▌no-op"}, []string{"add n"}},
		{"a forgotten commit differs from a missing one", "crash 2; put x 1", []string{"▕2/4✓▏", "▕2/5▏x=1"}, nil},
		{"a candidate counts its votes", "campaign 2; ready 2", []string{"votes ■□"}, nil},
		{"a lost message stays with its Ready", "isolate 3; put x 1; ready 1", []string{"MsgApp lost"}, nil},
		{"it goes when the link is healed", "isolate 3; put x 1; ready 1; heal", nil, []string{"lost", "×"}},
		{"a cut has a direction", "cut 3->2", []string{"✗ cut n3→n2"}, []string{"cut off"}},
		{"the answer reaches the client", "put x 1; settle", []string{"client has its answer", "✓ put x=1"}, nil},
		{"a run of empty entries is one entry", "fill 50", []string{"×50"}, []string{"2/53"}},
		{"a tick names no content that it does not know", "put x 1; put y 2; run 1 settled", []string{"App, Heartbeat"}, []string{"App x"}},
	} {
		got := text(ledByN1(t, "nodes=3", c.script))
		has := func(part string) bool { return strings.Contains(got, part) }
		if slices.ContainsFunc(c.has, func(part string) bool { return !has(part) }) || slices.ContainsFunc(c.lacks, has) {
			t.Errorf("%s: want %q, and not %q:\n%s", c.name, c.has, c.lacks, got)
		}
	}
}

func TestAnOldReadySuggestsNoTraffic(t *testing.T) {
	for later, isDrawn := range map[string]bool{"settle": true, "crash 1": false, "stall 1 9; run 2": false} {
		f := ledByN1(t, "nodes=3", "run 1; settle; "+later)
		frametest.Select(f, 2)
		if got := text(f); strings.Contains(got, "Heartbeat") != isDrawn {
			t.Errorf("after %s, want the heartbeat: %v\n%s", later, isDrawn, got)
		}
	}
}

func TestAFullRingStaysClear(t *testing.T) {
	for _, c := range []struct {
		name, script, text string
		count              int
	}{
		{"a label names its receiver", "put x 1; ready 1", "App x=1 ↘n3", 1},
		{"equal losses share a label", "isolate 1; run 1 settled", "lost", 1},
		{"each loss has its sign", "isolate 1; run 1 settled", "✗", 4},
		{"heartbeats leave the labels to an entry", "link all delay=9; run 3; put x 1; run 1", "x=1 ", 5},
		{"the fate of a put is named", "isolate 1; put a 1 via 1; campaign 2; settle; heal; run 1", "put a=1 is overwritten", 1},
	} {
		if got := draw(ledByN1(t, "nodes=5", c.script), 70, 21).Render(grid.Plain()); strings.Count(got, c.text) < c.count || c.count == 1 && strings.Count(got, c.text) > 1 {
			t.Errorf("%s: want %q %d times:\n%s", c.name, c.text, c.count, got)
		}
	}
}

func TestTheLabelOfACutStaysOffTheTrailOfAnotherLink(t *testing.T) {
	got := text(ledByN1(t, "nodes=5", "campaign 5; run 1; cut 1->2; put x 1; run 1 settled"))
	row := got[strings.LastIndex(got[:strings.Index(got, "cut n1→n2")], "\n")+1:]
	if row, _, _ = strings.Cut(row, "\n"); strings.ContainsAny(row, "▀▄█") {
		t.Errorf("the label is on a trail:\n%s", got)
	}
}

// placeOf returns the place of the first message in flight to a node.
func placeOf(t *testing.T, f *frame.Frame, to view.NodeID) grid.Rect {
	t.Helper()
	text(f)
	m := f.View().Messages[slices.IndexFunc(f.View().Messages, func(m view.InFlight) bool { return m.To == to })]
	i := slices.IndexFunc(f.HitAreas, func(a frame.HitArea) bool { return a.Item.Kind == frame.Message && a.Item.Number == uint64(m.ID) })
	return f.HitAreas[i].Rect
}

func TestAMessageLeavesFromItsSenderAndMovesAlongItsLink(t *testing.T) {
	f := ledByN1(t, "nodes=3", "campaign 3; until len(messages) > 0")
	var columns []int
	for _, f.Motion = range []float64{0.9, 0.3, 0} {
		columns = append(columns, placeOf(t, f, 2).X)
	}
	const sendersEdge = 24
	if columns[0] > sendersEdge+2 || columns[0] >= columns[1] || columns[1] >= columns[2] {
		t.Errorf("the message from n3 is in the columns %v, want it to leave column %d to the right", columns, sendersEdge)
	}
}

func TestTheSelectedMessageOfACrowdHasALabel(t *testing.T) {
	f := ledByN1(t, "nodes=5", "link all delay=15; run 7")
	last := f.View().Messages[len(f.View().Messages)-1]
	f.Focus, f.Cursors[frame.MessagesPane] = frame.MessagesPane, frame.Item{Kind: frame.Message, Number: uint64(last.ID), Step: f.At}
	if got := text(f); strings.Count(got, "▸Heartbeat") != 1 {
		t.Errorf("no message is selected:\n%s", got)
	}
	if got := len(frametest.Items(f, frame.Message)); got != len(f.View().Messages) {
		t.Errorf("the keys reach %d of %d messages", got, len(f.View().Messages))
	}
}

func TestALessonCanPointAtANodeAndAtAMessage(t *testing.T) {
	f := ledByN1(t, "nodes=5", "link all delay=15; run 4; put x 1; ready 1; run 3")
	marks := []walkthrough.Mark{{Kind: "node", Number: 3}, {Kind: "message", Name: "MsgApp"}}
	f.Lesson = &frame.Lesson{Step: &walkthrough.Step{}, Right: -1, Marks: marks}
	got := text(f)
	if len(f.AreasOf(marks[0])) != 1 || len(f.AreasOf(marks[1])) != 4 || !strings.Contains(got, "App x=1") {
		t.Errorf("the marks have the areas %v and %v:\n%s", f.AreasOf(marks[0]), f.AreasOf(marks[1]), got)
	}
}

func TestAnOpenQuestionHidesWhatTheClusterKnows(t *testing.T) {
	f := ledByN1(t, "nodes=3", "crash 2; put x 1")
	f.HasOpenQuestion = true
	if got := text(f); strings.ContainsAny(got, "✓■") {
		t.Errorf("the picture has a commit or a quorum:\n%s", got)
	}
}

func TestAProgramThatRunsHasItsLogAlthoughItsFilesAreUnknown(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put x 1; settle; crash 2")
	for _, n := range f.View().Nodes {
		n.Kind, n.Unknown = view.SteppedProgram, view.FactDisk|view.FactStore
	}
	if got := text(f); strings.Count(got, "2/5▌x=1") != 2 || strings.Contains(got, "log empty") {
		t.Errorf("only n1 and n3 must have a log:\n%s", got)
	}
}
