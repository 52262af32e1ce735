package ringview

import (
	"regexp"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

const refusal = "isolate 2; put a 1; settle; transfer 3; run 1 settled; heal; until node(3).progress[2].next in [5, 7]; next"

func TestPicturesOfTheLevels(t *testing.T) {
	for name, level := range map[string]ringlayout.Level{"simple": ringlayout.WithoutNumbers, "numbers": ringlayout.WithNumbers} {
		for _, c := range []struct {
			name, nodes, script string
			w, h                int
		}{
			{"put", "3", "put x 1; next", 80, 12},
			{"five", "5", refusal, 120, 14},
			{"phone", "3", refusal, 44, 26},
			{"ascii", "3", "crash 1; run 7; put x 1 via 2", 80, 12},
			{"chinese", "3", refusal, 80, 12},
		} {
			t.Run(name+"-"+c.name, func(t *testing.T) {
				if c.name == "chinese" {
					frametest.Speak(t, lang.Chinese)
				}
				f := ledByN1(t, "nodes="+c.nodes, c.script)
				f.Level, f.Signs.ASCII = level, c.name == "ascii"
				g := draw(f, c.w, c.h)
				if f.Signs.ASCII {
					g.ASCII()
				}
				frametest.RequireEqual(t, g)
			})
		}
	}
}

func TestWhatTheLevelsSay(t *testing.T) {
	const simple, numbers = ringlayout.WithoutNumbers, ringlayout.WithNumbers
	const overwritten = "isolate 1; put a 1 via 1; campaign 2; settle; heal; run 13; link all delay=1..3; put b 1 via 2; put c 1 via 2; run 1"
	const differingVotes = "isolate 1; isolate 2; campaign 3; settle; heal; crash 3; restart 3; isolate 4; isolate 5; campaign 2; campaign 2; ready 2; " +
		"deliver 2->1; deliver 2->3; ready 1; ready 3"
	const lagging, snapshotSent = "crash 3; fill 9; settle; snapshot 1; settle; restart 3; ", `until any(messages, .type == "MsgSnap")`
	for _, c := range []struct {
		name          string
		level         ringlayout.Level
		nodes, script string
		has, lacks    string
	}{
		{"a tick has the commit, and no reset that looks like a timeout", numbers, "3", "crash 1; timeout 2 11; timeout 3 19; run 10; run 1 settled", `(?s)4→5.*◷ 0 of 11`, "11→0 of 11"},
		{"a change stays until its Ready has ended", numbers, "3", "put x 1; stage 1", `5→6`, ""},
		{"it goes with that Ready", numbers, "3", "put x 1; ready 1; deliver 1->2", "", `5→6`},
		{"the changes of other Readies do not stay", numbers, "3 committedsize=1", "put a 1; put b 1; until node(1).commit == 6; until node(1).applied == 6", `5→6`, `4→6|4→5`},
		{"a new leader's progress is no change", numbers, "3", "campaign 2; until leader == 2", `probe paused`, `→probe`},
		{"a lost message changes the state", numbers, "3", "isolate 2; put x 1; ready 1", `replicate→probe`, ""},
		{"a changed state has its row", numbers, "5", lagging + snapshotSent, `(?s)match +next.*progress  n3: probe→snapshot paused`, `replicate`},
		{"further notes are counted", numbers, "5", lagging + "put x 1 via 2; put y 2 via 4; put z 3 via 5; stall 2 9; stall 4 9; " + snapshotSent, `(?s)\+4 .*n1: snapshot → n3`, ""},
		{"short stores keep their column", simple, "5", lagging + snapshotSent, `(?s) kv.*2/7…2/10`, ""},
		{"four nodes have a row for the states", numbers, "4", "put x 1", `(?s)commit match +next.*2/\d x=1.*progress  n2 n3 n4: replicate`, ""},
		{"both halves of a joint quorum count", numbers, "3", "change +4 -2 explicit; run 3; put x 1; put y 2 via 3; ready 1", `old ■□, new ■□`, ""},
		{"a tag without a place is a note", numbers, "4", "isolate 1; campaign 2; settle", `n1: cut off`, ""},
		{"five nodes have the answers of a tick only in the list", simple, "5", "run 1 settled", `n2…n5 → n1 +✓ ok`, `(?s)✓.*✓`},
		{"the progress of two leaders names its owner", numbers, "4", "isolate 1; campaign 2; settle; put x 1 via 2; settle", `n2's progress`, ""},
		{"an even partition cuts no single node off", numbers, "4", "partition 1,2 | 3,4", `n1…n4: no quorum`, `cut off`},
		{"a cut link has one cross", numbers, "3", "cut 1->2; cut 2->1", `╳`, `(?s)╳.*╳`},
		{"also with a lost message", numbers, "3", "cut 1->2; cut 2->1; put x 1; ready 1", `╳`, `(?s)╳.*╳`},
		{"the offer of the other level is no label", numbers, "4", "settle", `leader`, `simpler`},
		{"of four nodes, one has its idle links", simple, "4", "settle", `(?s)leader.*╌.*╎`, `n5`},
		{"four nodes have a cut link", simple, "4", "cut 2->4", `[╌╎]`, ""},
		{"a full window does not displace match and next", numbers, "4 inflight=1", "put x 1; ready 1; first 1 deliver 1->2", `match +next`, ""},
		{"an election changes no column", numbers, "4", "campaign 2", `commit match next`, `vote +commit`},
		{"unsaved entries without room for the words get a note", simple, "3", "put x 1; put y 2", `n1: index 5-6 not saved`, ""},
		{"several unsaved entries are counted", simple, "3", "fill 2", `\[2/5…2/6\] +2 unsaved`, "index"},
		{"a tick has the order of time", simple, "3", "put x 1; run 1 settled", `(?s)save x=1 ·.*✓ ok ·.*x=1 is final ·`, `some`},
		{"the title counts the messages without a row", numbers, "5", "partition 1,2,3 | 4,5; put a 1; put b 2; ready 1; deliver all; ready 2; ready 3; step 1",
			`(?s) 3 more.*a=1 · lost`, ""},
		{"an old loss leaves", simple, "7", "partition 6,7 | 1,2,3,4,5; campaign 7; run 5; campaign 6; ready 6; deliver 6->7", `n6 → n7 +vote for me`, `lost`},
		{"an old lost put stands after the present", simple, "3", overwritten, `(?s)waits for b=1.*a=1 is overwritten`, ""},
		{"a timeout reads as words", numbers, "3", "crash 1; timeout 2 19; timeout 3 19; run 18; run 1 settled", `timed out`, `→0 of`},
		{"a narrow log says that its node is removed", numbers, "4", "remove 3; run 5", `n3 – removed`, ""},
		{"a replay does not unfold the founders", simple, "3", "crash 3; put x 1; settle; restart 3", `2/5 x=1`, `add n3`},
		{"a note names a change that is folded", simple, "7", "put a 1; ready 1; change ~6 ~7 implicit; put b 2; put c 3; deliver 1->2; stage 2", `learner n6 n7 is not committed`, ""},
		{"a joint configuration is named", numbers, "7", "change ~6 ~2 explicit; put y 1; until node(1).applied == 10", `joint|still a voter`, ""},
		{"a removal is half applied", simple, "3", "remove 3; until len(node(1).voters) == 2", `n3 is still a voter for n2 n3, not for n1`, ""},
		{"a learner is half applied", simple, "3", "add 4 learner; until len(node(1).learners) == 1", `n4 is a learner for n1, not yet for n2 n3`, ""},
		{"a lost heartbeat is no lost election", simple, "3", "crash 2; run 1 settled", `─ lost ─`, `lead lost`},
		{"the quorum check has its own word", numbers, "4 checkquorum=true", "run 4 settled", `check 4`, `◷.* of 10.*\n.*leader`},
		{"a narrow leader has its heartbeat timer", numbers, "5 heartbeat=3", "tick 1", `beat 1`, ""},
		{"six nodes have match and next", numbers, "6", "put x 1; ready 1; deliver 1->2; ready 2; deliver 2->1", `(?s)match +next.*7→8`, ""},
		{"no leader, no progress", numbers, "3", "crash 1", `n2   4       4     –    – –`, `replicate`},
		{"a stopped node's store is not lost", simple, "3", "put x 1; settle; crash 2", `n2 ✗.* down`, `lost`},
		{"a vote that is gone has no old one", numbers, "3", "isolate 3; campaign 2; settle; heal; until node(3).term == 3", `vote none`, `→none`},
		{"answers that differ have their signs", numbers, "5", differingVotes, `(?s)✓ +▲ +✗|✗ +▲ +✓`, ""},
		{"and both their words", simple, "5", differingVotes, `✓ yes  ✗ no|✗ no  ✓ yes`, ""},
		{"a lost message leaves its line to one in flight", numbers, "5", "partition 1,2; put x 1; ready 1", `(?s)▲.*╳.*╳ MsgApp 2/7 `, `2/7 lost`},
		{"a refusal keeps its hint in a narrow list", numbers, "3", refusal, `n2 . n3 +MsgAppResp ✗.* hint 2/4`, ""},
		{"a label leaves the corner of a wall", numbers, "4", "isolate 4; put x 1; settle; put y 2; ready 1", `═╗ MsgApp 2/7`, ""},
		{"the folds give way to the newest entry", numbers, "5", "fill 100; settle; put x 1; ready 1", `▐…▌\[2/107 x=1\]`, ""},
		{"the sides of a partition lose their word before a node", numbers, "7", "partition 1,3,5 | 2,4,6,7", `Network · A: n1 n3 n5 \| B: n2`, "partition"},
		{"a stale leader says so", simple, "3", "isolate 1; campaign 2; settle", `n1 stale`, `n2 stale`},
		{"a commit index is no heartbeat", simple, "3", "remove 3; ready 1; deliver 1->2; ready 2; deliver 2->1; ready 1", `(remove n3|2/5) (is )?final`, `I lead`},
		{"a change has no second verb", simple, "3", "add 4; ready 1", ` add n4 `, `save add`},
		{"each lane of four nodes has its label", simple, "4", "run 1 settled", `(?s)(I lead.*){4}`, ""},
		{"a short title counts what it hides", numbers, "3", "cut 2->1; campaign 2; campaign 3; run 1 settled", `cut n2→n1.* \d+ more`, ""},
		{"a store is cut between two keys", simple, "3", "put w 6; put x 7; put y 100; put z 2; settle", `w=6 …`, `y=10?…`},
		{"a note is cut between two words", numbers, "4", "change +5 -3 explicit; settle; put x 1; put y 2; leave-joint; ready 1", `leave-joint`, `[a-z]…`},
	} {
		f := ledByN1(t, "nodes="+c.nodes, c.script)
		f.Level = c.level
		if got := text(f); !regexp.MustCompile(c.has).MatchString(got) || c.lacks != "" && regexp.MustCompile(c.lacks).MatchString(got) {
			t.Errorf("%s: want %q, and not %q:\n%s", c.name, c.has, c.lacks, got)
		}
	}
}

// findStyle returns the style with which a text begins in a row.
func findStyle(t *testing.T, g *grid.Grid, y int, text string) (style grid.Style) {
	t.Helper()
	before, _, ok := strings.Cut(strings.Split(g.Render(grid.Plain()), "\n")[y], text)
	if !ok {
		t.Fatalf("row %d lacks %q:\n%s", y, text, g.Render(grid.Plain()))
	}
	for _, style = range g.Canvas().Sub(grid.Rect{X: grid.Width(before), Y: y, W: 1, H: 1}).Cells {
	}
	return style
}

func TestAStaleLeaderIsNotFilledUnlessAQuestionIsOpen(t *testing.T) {
	f := ledByN1(t, "nodes=3", "isolate 1; campaign 2; settle")
	f.Level = ringlayout.WithNumbers
	for _, f.HasOpenQuestion = range []bool{false, true} {
		g := draw(f, 80, 12)
		if looksAlike := findStyle(t, g, 1, "leader") == findStyle(t, g, 5, "leader"); looksAlike != f.HasOpenQuestion {
			t.Errorf("with an open question %t, the leaders look alike: %t", f.HasOpenQuestion, looksAlike)
		}
	}
}

func TestALaneCrossesTheWallAndLeavesMostOfIt(t *testing.T) {
	countWall := func(script string) int {
		return len(regexp.MustCompile(`[═║╔╗╚╝]`).FindAllString(text(ledByN1(t, "nodes=3", script)), -1))
	}
	const lanes = 2
	if idle, busy := countWall("isolate 1"), countWall("put x 1; ready 1; isolate 1"); idle == 0 || busy != idle-lanes {
		t.Errorf("the wall has %d cells, and %d with messages in flight", idle, busy)
	}
}

func TestTheLogsAreNotFoldedWhereAWindowEnds(t *testing.T) {
	f := ledByN1(t, "nodes=3 inflight=2", "link 1->2 delay=9; put a 1; run 1; put b 1; run 1; put c 1; run 1; put d 1; run 1")
	f.Level = ringlayout.WithNumbers
	for _, width := range []int{120, 200} {
		if got := draw(f, width, 15).Render(grid.Plain()); !strings.Contains(got, "▐2/7 c=1▌") {
			t.Errorf("n2's next is folded:\n%s", got)
		}
	}
}

func TestAWideScreenHasAWideStore(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put colour darkgreen; put shape triangle; settle")
	for _, f.Level = range []ringlayout.Level{ringlayout.WithoutNumbers, ringlayout.WithNumbers} {
		if got := draw(f, 250, 17).Render(grid.Plain()); strings.Count(got, "colour=darkgreen shape=triangle") != 3 {
			t.Errorf("a store is cut:\n%s", got)
		}
	}
}

func TestASourceHasNoColumnForWhatItDoesNotKnow(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put x 1; settle")
	f.Level, f.Report = ringlayout.WithNumbers, &frame.Report{Unknown: view.FactProgress | view.FactApplied | view.FactTimers | view.FactStore}
	if got := draw(f, 120, 14).Render(grid.Plain()); !strings.Contains(got, "vote n1") || !strings.Contains(got, "commit") || regexp.MustCompile(`applied|progress|match|kv`).MatchString(got) {
		t.Errorf("want only vote and commit:\n%s", got)
	}
}

func TestAFoldOfSeveralTermsHasTheColourOfNone(t *testing.T) {
	f := ledByN1(t, "nodes=3", "put a 1; put b 1; put c 1; settle")
	f.Level = ringlayout.WithoutNumbers
	g := draw(f, 80, 12)
	if grey, _ := paint.TermTile(0); findStyle(t, g, 1, "…2/5") != grey {
		t.Errorf("the fold is not grey:\n%s", g.Render(grid.Plain()))
	}
}

func TestTheGapBeforeACompactionHasAColumn(t *testing.T) {
	f := ledByN1(t, "nodes=3 catchup=1", "put a 1; put b 2; settle; isolate 3; put c 3; put d 4; put e 5; settle; snapshot 1; snapshot 2; settle")
	got := draw(f, 120, 15).Render(grid.Plain())
	if !regexp.MustCompile(`(?s)░▐2/9 e=5▌.*n3 .*2/6 b=2▌ *· +· `).MatchString(got) {
		t.Errorf("no column shows that nobody has the entries 7 and 8:\n%s", got)
	}
}
