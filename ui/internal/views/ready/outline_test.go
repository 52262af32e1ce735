package ready

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/lang"
)

// fieldsPane returns the pane of the fields, with a row for each part and one more.
func fieldsPane(f *frame.Frame, width int) string {
	g := grid.New(width, 1+parts+1)
	Draw(f, g.Canvas())
	return g.Render(grid.Plain())
}

func TestAWaitingReadyFillsUp(t *testing.T) {
	for _, test := range []struct{ lines, want []string }{
		{script(led, "put x 1"), []string{"2/5 x=1 ···", "MsgApp → n2 n3 with entries ···"}},
		{script(led, "put x 1", "put y 2"), []string{"2/5 x=1, 2/6 y=2 ···", "MsgApp ×4 → n2 n3 ···"}},
		{committing, []string{"commit 4→5 ···", "CommittedEntries 2/5 x=1 ···"}},
	} {
		got := fieldsPane(frameOf(t, 1, test.lines...), 100)
		for _, want := range test.want {
			if !strings.Contains(got, want) {
				t.Errorf("%q is not shown:\n%s", want, got)
			}
		}
	}
}

// The steps of another release say only that a Ready waits.
func TestAnUnknownOutlineIsNotEmpty(t *testing.T) {
	f := frameOf(t, 1, script(led, "put x 1")...)
	step, node := *f.Step(f.At), *f.View().Node(1)
	node.Waiting, step.Nodes = nil, []*view.Node{&node}
	f.Page, f.Step = frame.ClusterPage, func(int) *view.Step { return &step }
	if got := fieldsPane(f, 100); strings.Count(got, "? not known") != parts {
		t.Errorf("want %d unknown parts:\n%s", parts, got)
	}
}

func TestInTheNarrowestPane(t *testing.T) {
	const width = 44
	five := []string{"cluster nodes=5 seed=5", "settle", "campaign 1"}
	for name, lines := range map[string][]string{
		"election":   five,
		"heartbeats": script(five, "settle", "tick 1", takeReady),
		"puts":       script(led, "put x 1", "put y 2", "stage 1"),
		"commit":     script(committing, "stage 1 4"),
		"change":     script(led, "add 4 learner", `until node(1).stage == "publish" within 5`),
		"crash":      script(led, "put x 1", "stage 1", "crash 1"),
		"idle":       {"cluster seed=5", "settle", "crash 1", "restart 1", "settle"},
	} {
		t.Run(name, func(t *testing.T) {
			f := frameOf(t, 1, lines...)
			f.Page = frame.ClusterPage
			g := grid.New(width, 2*(2+parts))
			for i, in := range []lang.Language{lang.English, lang.Chinese} {
				f.Language = in
				Draw(f, g.Canvas().Sub(grid.Rect{Y: i * (2 + parts), W: width, H: 2 + parts}))
			}
			frametest.RequireEqual(t, g)
		})
	}
}
