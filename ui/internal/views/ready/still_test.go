package ready

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/say"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/ready/codepane"
	"raftviz/ui/lang"
)

// This file has the law of fixed places for the rows and columns inside the panes.

// eventful has elections, long values, reads, a membership change, a snapshot, and crashes within a Ready.
const eventful = "settle; campaign 1; settle; put x 1; put a-long-key a-value-that-is-much-longer-than-a-cell; settle; read x via 2; settle;" +
	"isolate 3; put y 2; put z 3; settle; snapshot 1; heal; run 2; add 4 learner; settle; put x 2; stage 1; crash 1; campaign 2; settle; restart 1; run 2"

// keepsPlaces draws a pane at each step. The first group of each pattern must always have the same row and column.
func keepsPlaces(t *testing.T, f *frame.Frame, w, h int, draw func(*frame.Frame, grid.Canvas), patterns ...string) {
	t.Helper()
	var screens []string
	for f.At = 0; f.At <= f.Newest; f.At++ {
		frametest.Select(f, max(f.Step(f.At).Node, 1))
		g := grid.New(w, h)
		draw(f, g.Canvas())
		screens = append(screens, g.Render(grid.Plain()))
	}
	for _, pattern := range patterns {
		find, first, firstScreen := regexp.MustCompile(pattern), "", ""
		for _, screen := range screens {
			at := find.FindStringSubmatchIndex(screen)
			if at == nil {
				continue
			}
			before := screen[:at[2]]
			place := fmt.Sprint(grid.Width(before[strings.LastIndex(before, "\n")+1:]), ",", strings.Count(before, "\n"))
			if first == "" {
				first, firstScreen = place, screen
			}
			if place != first {
				t.Fatalf("%dx%d: %s is at %s in\n%s\nand at %s in\n%s", w, h, pattern, first, firstScreen, place, screen)
			}
		}
		if first == "" {
			t.Errorf("%dx%d: no step shows %s", w, h, pattern)
		}
	}
}

func eventfulRun(t *testing.T, settings string) *frame.Frame {
	return frameOf(t, 1, labtest.Lines("cluster seed=5 catchup=0 "+settings+";"+eventful)...)
}

func TestAStepMovesNothingInTheBox(t *testing.T) {
	names := []string{`(save) +HardState`, `(save) +Entries`, `(send) +Messages`, `(apply) +CommittedEntries`, `(save\+apply) Snapshot`}
	ways := []string{
		`HardState +(term|commit|vote)`, `Messages +(Msg)`, `HardState.*([▶✗]) WAL`, ` Entries.*([▶✗]) WAL`, `([▶✗]) network`, `([▶✗]) file`,
		`CommittedEntries.*([▶✗]) (?:kv|Apply)`, `network +(\S)`, ` Entries.*WAL +([^ ·─━●\n])`, `─ (cause:|←|last cause:)`, `(it waits|✓ done|in progress|✗ not done)`,
	}
	f := eventfulRun(t, "")
	f.ShowsStages = true
	for _, size := range labtest.Sample([][2]int{{78, 6}, {78, 7}, {100, 8}, {118, 7}, {168, 10}}, 2) {
		keepsPlaces(t, f, size[0], size[1], Draw, append(names, ways...)...)
	}
	for _, size := range [][2]int{{78, 4}, {44, 12}} {
		keepsPlaces(t, f, size[0], size[1], Draw, names...)
	}
	keepsPlaces(t, f, 78, 7, Draw, `  (SoftState) `, ` (ReadStates) `, `(MustSync)`)
}

func TestAStepMovesNoFieldOfTheExactReady(t *testing.T) {
	fields := say.Each(strings.Fields("SoftState HardState ReadStates Entries Snapshot CommittedEntries Messages MustSync"), func(name string) string {
		return `\n.{3}(` + name + `) `
	})
	f := eventfulRun(t, "")
	for _, size := range labtest.Sample([][2]int{{78, 18}, {44, 18}, {118, 30}}, 2) {
		keepsPlaces(t, f, size[0], size[1], DrawExact, fields...)
	}
}

func TestAStepMovesNoLineOfTheLoop(t *testing.T) {
	f := eventfulRun(t, "")
	for _, size := range labtest.Sample([][2]int{{56, 12}, {39, 7}, {67, 18}, {46, 14}}, 2) {
		keepsPlaces(t, f, size[0], size[1], codepane.DrawSource, `(saveWAL)\(`, `(send)\(`, `(publish)\(`, `(node.Advance)`)
	}
}

func TestAStepMovesNoUsualStageAndNoLane(t *testing.T) {
	withoutSnapshot := frameOf(t, 1, script(led, "put x 1", "settle", "run 2", "put y 2", "stage 1", "crash 1")...)
	keepsPlaces(t, withoutSnapshot, 78, 1, codepane.DrawLoop, `(save-wal)`, `(send)`, `(publish)`, `(advance)`)
	keepsPlaces(t, eventfulRun(t, "raft=3.7 async=true"), 60, 12, codepane.DrawLoop, `\n   (raft) `, `\n   (append) `, `\n   (apply) `)
}

func TestEachOutcomeFitsItsColumnInEachLanguage(t *testing.T) {
	words := []say.Word{"on disk", "in the buffer", "not valid yet", "sent", "answered", "incomplete", "after the save", "in the queue", "replaced since", "✗ too early", "did not run"}
	for long := range briefWords {
		words = append(words, long)
	}
	for _, in := range []lang.Language{lang.English, lang.Chinese} {
		for _, w := range words {
			isSafe := regexp.MustCompile(`^(on disk$|sent|answered|still|applied|partly)`).MatchString(string(w))
			for _, c := range []cell{wholeRow(minOutcomeWidth), wholeRow(minWordsWidth)} {
				got := outcome{words: w, isSafe: isSafe}.within(&frame.Frame{Language: in}, c.isBrief, c.end-c.outcome)
				if grid.Width(got.Text) <= 1 {
					t.Errorf("%q has no room in %d columns", in.Say(w), c.end-c.outcome)
				}
			}
		}
	}
}

func TestALowBoxNamesTheFieldsThatItLeavesOut(t *testing.T) {
	f := frameOf(t, 1, script(led[:2], "campaign 1", takeReady)...)
	for size, want := range map[[2]int]string{{78, 6}: `\+SoftState`, {78, 7}: `SoftState follower→candidate`, {60, 3}: `2 more rows`} {
		g := grid.New(size[0], size[1])
		Draw(f, g.Canvas())
		matches(t, g.Render(grid.Plain()), want)
	}
}

func TestALowLoopKeepsTheOrderOfItsCalls(t *testing.T) {
	calls := regexp.MustCompile(`node\.Tick|saveSnapshot|saveWAL|applySnapshot|storage\.Append|send\(|publish\(|answerReads|triggerSnapshot|node\.Advance`)
	order := strings.Fields("node.Tick saveSnapshot saveWAL applySnapshot storage.Append send( publish( answerReads triggerSnapshot node.Advance")
	f, seen := eventfulRun(t, ""), map[string]bool{}
	for f.At = 0; f.At <= f.Newest; f.At++ {
		frametest.Select(f, max(f.Step(f.At).Node, 1))
		g := grid.New(39, 7)
		codepane.DrawSource(f, g.Canvas())
		text := g.Render(grid.Plain())
		found := calls.FindAllString(text, -1)
		if !slices.IsSortedFunc(found, func(a, b string) int { return slices.Index(order, a) - slices.Index(order, b) }) {
			t.Fatalf("step %d:\n%s", f.At, text)
		}
		for _, call := range found {
			seen[call] = true
		}
	}
	if !seen["node.Tick"] || !seen["saveSnapshot"] || !seen["applySnapshot"] {
		t.Errorf("the run shows only %v", seen)
	}
}
