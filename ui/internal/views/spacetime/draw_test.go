package spacetime

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// check compares a diagram with its golden file.
func check(t *testing.T, f *frame.Frame, w, h int) {
	t.Helper()
	g := grid.New(w, h)
	Draw(f, g.Canvas())
	frametest.RequireEqual(t, g)
}

// sizes has the sizes of the pane on screens of 80x24, 120x40 and 200x60.
var sizes = [][2]int{{80, 19}, {120, 34}, {200, 54}}

// onePut puts one key.
var onePut = []string{"cluster seed=42 heartbeat=3", "until leader != 0", "run 4", "put x 1", "run 2"}

// lostMessage loses a message from n2 to n3.
var lostMessage = []string{"cluster seed=42 heartbeat=3", "until leader != 0", "run 3", "put x 1", "ready 2", "drop 2->3", "run 6"}

// scene has the commands for a diagram.
type scene struct {
	name  string
	lines []string
}

var scenes = []scene{
	{"election", []string{"cluster seed=42", "until leader != 0", "run 1"}},
	{"put", onePut},
	{"lost", lostMessage},
	{"delayed", []string{"cluster seed=42 heartbeat=3", "until leader != 0", "run 3", "put x 1", "ready 2", "delay 2->1 5", "put y 2", "run 8"}},
	{"partition", []string{"cluster nodes=5 seed=42 heartbeat=3", "until leader != 0", "run 4", "partition 1,2 | 3,4,5", "put y 2", "run 12"}},
	{"snapshot", []string{"cluster seed=42 snapshot=4 catchup=1 heartbeat=3", "until leader != 0", "run 2", "isolate 3", "put a 1", "put b 2", "run 2", "put c 3", "put d 4", "run 2", "put e 5", "put f 6", "run 2", "heal", "run 6"}},
	{"members", []string{"cluster seed=42 heartbeat=3", "until leader != 0", "run 3", "add 4 learner", "run 4"}},
	{"slow", []string{"cluster seed=42 delay=2 heartbeat=3", "until leader != 0", "put x 1", "run 7"}},
	{"readyInHand", []string{"cluster seed=42 heartbeat=3", "until leader != 0", "run 3", "put x 1", "stage 2", "stage 2"}},
	{"crash", []string{"cluster seed=42 heartbeat=3", "until leader != 0", "run 3", "crash 3", "put x 1", "run 3", "restart 3", "run 4"}},
}

func TestScenes(t *testing.T) {
	for _, s := range scenes {
		t.Run(s.name, func(t *testing.T) {
			frametest.EachSize(t, sizes, func(t *testing.T, w, h int) {
				check(t, frametest.Of(t, frame.SpaceTimePage, s.lines...), w, h)
			})
		})
	}
}

// TestNineLanes draws the largest cluster that the lab can have.
func TestNineLanes(t *testing.T) {
	frametest.EachSize(t, sizes, func(t *testing.T, w, h int) { check(t, busy(t), w, h) })
}

// TestOneNode draws a cluster without messages.
func TestOneNode(t *testing.T) {
	check(t, frametest.Of(t, frame.SpaceTimePage, "cluster nodes=1 seed=1", "until leader != 0", "put x 1", "run 2"), 80, 19)
}

// TestPast draws an older step. The later steps are below a line.
func TestPast(t *testing.T) {
	frametest.EachSize(t, sizes, func(t *testing.T, w, h int) {
		check(t, frametest.Of(t, frame.SpaceTimePage, append(slices.Clone(onePut), "back 40")...), w, h)
	})
}

// TestSelectedMessage selects a message in the middle of a long run.
func TestSelectedMessage(t *testing.T) {
	frametest.EachSize(t, sizes, func(t *testing.T, w, h int) {
		f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=42", "until leader != 0", "run 40", "put x 1", "run 40")
		f.Cursors[frame.SpaceTimePane] = frame.Item{Kind: frame.Moment, Step: f.Newest / 2}
		Draw(f, grid.New(w, h).Canvas())
		messages := frametest.Items(f, frame.Message)
		f.Cursors[frame.SpaceTimePane] = messages[len(messages)/2]
		f.HitAreas = nil
		check(t, f, w, h)
	})
}

// TestDrawReadsFewStepsOfAnIdleCluster draws a cluster that has been idle for more steps than a screen
// may read. The pane says at which step the diagram begins.
func TestDrawReadsFewStepsOfAnIdleCluster(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster nodes=1 seed=1", "until leader != 0", "run 3000")
	reads := map[int]bool{}
	read := f.Step
	f.Step = func(i int) *view.Step {
		reads[i] = true
		return read(i)
	}
	g := grid.New(80, 19)
	Draw(f, g.Canvas())
	got := g.Render(grid.Plain())
	if !strings.Contains(got, "Space-time from step ") || !strings.Contains(got, " ticks") {
		t.Errorf("the pane does not say at which step the diagram begins:\n%s", got)
	}
	if len(reads) > frame.LookBack {
		t.Errorf("%d steps were read, want at most %d", len(reads), frame.LookBack)
	}
}

// TestArrowKeysReachTheFirstStep presses the up key from the newest step on. Some steps have
// several rows: the partition has one below the current step, and a lost message one below the step
// that sent it.
func TestArrowKeysReachTheFirstStep(t *testing.T) {
	f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=42", "until leader != 0", "partition 1 | 2,3", "run 20", "heal", "run 20", "partition 1 | 2,3")
	selected, before := &f.Cursors[frame.SpaceTimePane], frame.Item{}
	for *selected = (frame.Item{Kind: frame.Moment, Step: f.At}); *selected != before; {
		f.HitAreas = nil
		Draw(f, grid.New(80, 19).Canvas())
		before, *selected = *selected, f.Next(frame.SpaceTimePane, *selected, -1)
	}
	if selected.Step != 0 {
		t.Errorf("the up key stops at %+v, want step 0", *selected)
	}
}

func TestTheStallOfALaneIsMarkedLikeThatOfANode(t *testing.T) {
	for stall, mark := range map[string]string{
		"stall 1 30":             "› is stalled for 30 ticks",
		"stall 1 30 lane=append": "› append thread stalls",
		"stall 1 30 lane=apply":  "› apply thread stalls",
	} {
		f := frametest.Of(t, frame.SpaceTimePage, "cluster seed=1 raft=3.7 async=true", "until leader != 0", "settle", stall, "put x 1")
		g := grid.New(200, 54)
		Draw(f, g.Canvas())
		if text := g.Render(grid.Plain()); !strings.Contains(text, mark) {
			t.Errorf("%s has no mark:\n%s", stall, text)
		}
	}
}

func TestTheHeadingsEndWithTheTermsOfTheShownStep(t *testing.T) {
	for script, want := range map[string]string{
		"cluster; settle; campaign 3; ready 3":                                                   `n1 term (\d→)?1 .*n3 term \d→2 `,
		"cluster; settle; campaign 3; ready 3; back 8":                                           `n3 term (\d→)?1 `,
		"cluster; settle; campaign 3; settle; put x 1; settle; put x 2; settle; put x 3; settle": `n1 term 2 .*n3 term 2 `,
	} {
		g := grid.New(80, 19)
		Draw(frametest.Of(t, frame.SpaceTimePage, strings.Split(script, "; ")...), g.Canvas())
		if got := g.Render(grid.Plain()); !regexp.MustCompile(want).MatchString(got) {
			t.Errorf("after %q, the headings do not match %q:\n%s", script, want, got)
		}
	}
}
