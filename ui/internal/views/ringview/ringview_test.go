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
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/ringlayout"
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
	f.Level = ringlayout.WithoutNumbers
	frametest.Select(f, max(frame.ActingNode(f.Step, 0, f.At), 1))
	if strings.HasSuffix(script, "settled") {
		f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
	}
	return f
}

func draw(f *frame.Frame, w, h int) *grid.Grid {
	g := grid.New(w, h)
	f.HitAreas = nil
	Draw(f, g.Canvas(), Spec(f))
	return g
}

func text(f *frame.Frame) string { return draw(f, 80, 12).Render(grid.Plain()) }

func TestPictures(t *testing.T) {
	for _, c := range []struct {
		name, settings, script string
		w, h                   int
	}{
		{"put", "nodes=3", "put x 1; next; next", 80, 12},
		{"large", "nodes=3", "put x 1; next; next", 120, 15},
		{"flat", "nodes=9", "put x 1; ready 1", 80, 9},
		{"phone", "nodes=3", "put x 1; ready 1", 44, 20},
		{"wall", "nodes=5", "partition 1,2 | 3,4,5; put x 1; ready 1", 80, 12},
		{"election", "nodes=9", "campaign 4; ready 4", 120, 15},
		{"partition", "nodes=5", "partition 1,3 | 2,4,5; put x 1; ready 1", 80, 12},
		{"faults", "nodes=5", "crash 2; stall 3 5; cut 4->5; link 1->5 delay=3", 120, 15},
		{"joint", "nodes=3", "change +4 -2 explicit; run 2", 80, 12},
		{"members", "nodes=3", "add 4 learner; run 2; remove 2; ready 1", 80, 12},
		{"tick", "nodes=3", "put x 1; isolate 3; run 1 settled", 120, 15},
		{"crowded", "nodes=5", "link all delay=15; put x 1; run 7", 120, 15},
		{"ascii", "nodes=5", "isolate 2; put x 1; ready 1; deliver 1->3; ready 3", 80, 12},
		{"chinese", "nodes=3", "isolate 3; put x 1; ready 1", 80, 12},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.name == "chinese" {
				frametest.Speak(t, lang.Chinese)
			}
			f := ledByN1(t, c.settings, c.script)
			f.Signs.ASCII = c.name == "ascii"
			g := draw(f, c.w, c.h)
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
		{"the first conflict and the newest entry are not folded", divided + "; put d 1; put e 1; put f 1; put g 1; settle",
			[]string{"conflict", "[2/5", "▐3/9"}, nil},
		{"the entries of the founders are folded", "settle", []string{"▐…1/3▌▐2/4 no-op▌"}, []string{"add n"}},
		{"a forgotten commit differs from a missing one", "crash 2; put x 1", []string{"[2/4 no-op]", "[2/5 x=1]", "committed up to 4; not known to n2"}, nil},
		{"a candidate counts its votes", "campaign 2; ready 2", []string{"n2: votes ■□"}, nil},
		{"a leader counts answers", "put x 1; ready 1", []string{"entry 2/5 ■□ needs 1 more answer", "waits for x=1"}, nil},
		{"a lost message stays with its Ready", "isolate 3; put x 1; ready 1", []string{"x=1 · lost"}, nil},
		{"it goes when the link is healed", "isolate 3; put x 1; ready 1; heal", nil, []string{"lost", "╳"}},
		{"a cut has a direction", "cut 3->2", []string{"cut n3→n2", "╳"}, []string{"cut off"}},
		{"a node that cannot send is cut off", "cut 1->2; cut 1->3", []string{"cut off"}, nil},
		{"the answer reaches the client", "put x 1; settle", []string{"client ✓", "has its answer: ✓ put x=1"}, nil},
		{"a long store is cut before it goes", "put x 1; put y 2; settle; add 4; run 3", []string{" kv", " x=1"}, []string{" vote "}},
		{"lost puts are counted", divided, []string{"3 lost: a=1, b=1, c=1"}, []string{"needs", "waits"}},
		{"a lost put does not wait", divided + "; heal; run 2; isolate 1; put q 2 via 1", []string{"; 3 lost"}, []string{"waits for a"}},
		{"an empty list says so", "put x 1", []string{"nothing in flight"}, nil},
		{"a joint quorum has two meters", "change +4 -2 explicit; run 2; put x 1", []string{"2/6 old ■□, new ■□"}, nil},
		{"a run of no-op entries has one column", "fill 50", []string{"[2/5…2/54]"}, nil},
		{"a tick has each of its messages", "put x 1; put y 2; run 1 settled", []string{"MsgApp 2/5 x=1 · arrived", "MsgApp 2/6 y=2 · arrived", "10 more"}, nil},
		{"a MsgApp with a no-op is not empty", "campaign 2; until leader == 2; ready 2", []string{"MsgApp 3/5 no-op"}, []string{"no entries"}},
		{"sides that are no neighbours have letters", "add 4; run 2; partition 1,3", []string{"A  ★ leader", "B  follower"}, []string{"═", "║"}},
		{"the list has a message that has arrived", "put x 1; ready 1; deliver 1->2", []string{"n1 → n2    MsgApp 2/5 x=1 · arrived"}, nil},
		{"an early answer is no name of a client", "put x 1 nowait", []string{"client"}, []string{"client 204"}},
		{"a delayed message says when it is due", "link all delay=3; put x 1; ready 1", []string{"in 3 ticks"}, nil},
		{"a log that ends in a fold says where", "crash 3; put a 1; put b 1; put c 1; put d 1; put e 1; put f 1; settle", []string{"▐…1/3▌[2/4]"}, nil},
		{"the entry of the caption is not folded", "put a 1; put b 1; put c 1; put d 1; put e 1; put f 1; settle 1,3; first 1 deliver 1->2",
			[]string{"▌[2/5]"}, nil},
		{"a slow disk and a slow clock are named", "slow-disk 2 3; clock 3 50%", []string{"slow disk", "clock 50%"}, nil},
	} {
		f := ledByN1(t, "nodes=3", c.script)
		f.Lesson = &frame.Lesson{Step: &walkthrough.Step{}, Right: -1, Away: true} // it has raft's names without numbers
		got := text(f)
		has := func(part string) bool { return strings.Contains(got, part) }
		if slices.ContainsFunc(c.has, func(part string) bool { return !has(part) }) || slices.ContainsFunc(c.lacks, has) {
			t.Errorf("%s: want %q, and not %q:\n%s", c.name, c.has, c.lacks, got)
		}
	}
}

func TestAMessageThatHasArrivedStaysOnlyWithItsReady(t *testing.T) {
	for later, isDrawn := range map[string]bool{"deliver 1->2": true, "settle; crash 1": false, "settle; stall 1 9; run 2": false} {
		f := ledByN1(t, "nodes=3", "put x 1; ready 1; "+later)
		frametest.Select(f, 2)
		if got := text(f); strings.Contains(got, "arrived") != isDrawn {
			t.Errorf("after %s, want the message: %v\n%s", later, isDrawn, got)
		}
	}
}

func TestWithinATickTheRingShowsTheStep(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put x 1; ready 1; deliver 1->2")
	want := text(f)
	f.Tick = &ticksummary.Summary{Phase: ticksummary.Open, Before: &f.Step(0).View, After: f.View()}
	if got := text(f); got != want || f.Tick == nil {
		t.Errorf("the picture is\n%s\nwant\n%s", got, want)
	}
}

func TestNeitherASnapshotNorTheHeavyFrameHidesATimer(t *testing.T) {
	f := ledByN1(t, "nodes=3", "snapshot 2; crash 1; run 3")
	frametest.Select(f, 2)
	if got := draw(f, 160, 15).Render(grid.Plain()); strings.Count(got, "election timer") != 2 || !strings.Contains(got, "snap") {
		t.Errorf("want two timers and a snapshot:\n%s", got)
	}
}

func TestAFullRingStaysClear(t *testing.T) {
	for _, c := range []struct {
		name, script, text string
		count              int
	}{
		{"equal messages share a row", "put x 1; ready 1", "n1 → n2…n5", 1},
		{"each way through the wall has a cross", "isolate 1; run 1 settled", "╳", 2},
		{"heartbeats leave the labels to an entry", "link all delay=9; run 3; put x 1; run 1", "save x=1", 4 + 1},
		{"a ring with messages has no idle link", "put x 1; ready 1", "╌", 0},
		{"the fate of a put is named", "isolate 1; put a 1 via 1; campaign 2; settle; heal; run 1", "a=1 is overwritten", 1},
		{"leaders that disagree have their own voters", "isolate 1; campaign 2; settle; remove 5; settle", ", quorum 3 of ", 2},
	} {
		if got := draw(ledByN1(t, "nodes=5", c.script), 200, 20).Render(grid.Plain()); strings.Count(got, c.text) != c.count {
			t.Errorf("%s: want %q %d times:\n%s", c.name, c.text, c.count, got)
		}
	}
}

func TestAMessageMovesAlongItsLaneAndItsLabelStays(t *testing.T) {
	f := ledByN1(t, "nodes=3", "campaign 3; until len(messages) > 0")
	var dots, labels []int
	for _, f.Motion = range []float64{0.95, 0.8} {
		for row := range strings.SplitSeq(draw(f, 160, 20).Render(grid.Plain()), "\n") {
			beforeLabel, _, hasLabel := strings.Cut(row, "─ vote for me?")
			if beforeDot, _, hasDot := strings.Cut(row, "●"); hasLabel && hasDot {
				dots, labels = append(dots, grid.Width(beforeDot)), append(labels, grid.Width(beforeLabel))
			}
		}
	}
	if len(dots) != 2 || dots[0] >= dots[1] || labels[0] != labels[1] {
		t.Errorf("the message from n3 is in the columns %v, and its label in %v", dots, labels)
	}
}

func TestTheSelectedMessageOfACrowdHasAWordAndARow(t *testing.T) {
	f := ledByN1(t, "nodes=5", "link all delay=15; run 7")
	last := f.View().Messages[len(f.View().Messages)-1]
	f.Focus, f.Cursors[frame.MessagesPane] = frame.MessagesPane, frame.Item{Kind: frame.Message, Number: uint64(last.ID), Step: f.At}
	if got := text(f); !strings.Contains(got, "▸I lead") || !strings.Contains(got, "▸n1 → n5") {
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
	const boxAndLog, wordsAndRow = 2, 2 // the lanes share a label
	texts := map[grid.Rect]bool{}
	for _, area := range f.AreasOf(marks[1]) {
		if area.W > 1 { // the others are cells of a lane
			texts[area] = true
		}
	}
	if len(f.AreasOf(marks[0])) != boxAndLog || len(texts) != wordsAndRow || !strings.Contains(got, "MsgApp 2/7") {
		t.Errorf("the marks have the areas %v and %v:\n%s", f.AreasOf(marks[0]), f.AreasOf(marks[1]), got)
	}
}

func TestAMarkGetsItsColumn(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put a 1; put b 1; put c 1; put d 1; put e 1; put f 1; settle")
	for _, mark := range []walkthrough.Mark{{Kind: "entry", Number: 2}, {Kind: "key", Name: "c"}, {Kind: "progress", Number: 2}} {
		f.Lesson = &frame.Lesson{Step: &walkthrough.Step{}, Right: -1, Marks: []walkthrough.Mark{mark}}
		if got := text(f); f.AreasOf(mark) == nil {
			t.Errorf("%v is not visible:\n%s", mark, got)
		}
	}
}

func TestAMessageOfAnEarlierTickNamesIt(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put x 1; ready 1; deliver 1->2; tick all")
	frametest.Select(f, 2)
	if got := draw(f, 120, 15).Render(grid.Plain()); !strings.Contains(got, "· arrived in tick 0") {
		t.Errorf("the cause of n2's Ready looks current:\n%s", got)
	}
}

func TestTheTwoStatesDifferInASCII(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put x 1")
	f.Signs.ASCII = true
	g := draw(f, 80, 12)
	g.ASCII()
	if got := g.Render(grid.Plain()); !strings.Contains(got, "2/4](2/5 x=1)") {
		t.Errorf("the states look alike:\n%s", got)
	}
}

func TestAnOpenQuestionHidesWhatTheClusterKnows(t *testing.T) {
	f := ledByN1(t, "nodes=3", "crash 2; put x 1")
	f.HasOpenQuestion = true
	if got := text(f); strings.ContainsAny(got, "✓■") || strings.Contains(got, "committed up to") {
		t.Errorf("the picture has a commit or a quorum:\n%s", got)
	}
}

func TestOnlyAProgramThatHasEndedByItselfLacksItsLog(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put x 1; settle; crash 2")
	for _, n := range f.View().Nodes {
		n.Kind, n.Unknown = view.SteppedProgram, view.FactDisk|view.FactStore
	}
	if got := text(f); strings.Count(got, "2/5 x=1") != 3 {
		t.Errorf("n2 must have the log that its files had at the kill:\n%s", got)
	}
	f.View().Node(2).Unknown |= view.FactTerm // it has ended by itself
	if got := text(f); strings.Count(got, "2/5 x=1") != 2 || !strings.Contains(got, "n2 ✗  ?") {
		t.Errorf("only n1 and n3 must have a log:\n%s", got)
	}
}

func TestACommittedEntryInAConflictStaysFilled(t *testing.T) {
	got := text(frametest.Of(t, frame.ClusterPage, "cluster", "settle", "campaign 1", "settle", "violate vote-for-any-log",
		"isolate 3", "put x 1", "settle", "heal", "campaign 3", "until leader == 3"))
	if strings.Count(got, "▐2/5 x=1  ▌   conflict") != 2 {
		t.Errorf("n1 and n2 have committed x=1, which the leader lacks:\n%s", got)
	}
}

func TestAnOpenQuestionHidesTheVotersDuringAChange(t *testing.T) {
	f := ledByN1(t, "nodes=3", "add 4; ready 1")
	for _, f.HasOpenQuestion = range []bool{false, true} {
		if got := text(f); strings.Contains(got, "voters n1 n2 n3") == f.HasOpenQuestion {
			t.Errorf("open question: %v\n%s", f.HasOpenQuestion, got)
		}
	}
}
