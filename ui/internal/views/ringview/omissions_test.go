package ringview

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/paint"
)

// frameOfElection returns the tick in which the first leader has won.
func frameOfElection(t *testing.T, seed, nodes int) *frame.Frame {
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	for line := fmt.Sprintf("cluster seed=%d nodes=%d", seed, nodes); ; line = "run 1 settled" {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
		f := frametest.Showing(s, frame.ClusterPage)
		if leader := f.View().Leader(); leader != 0 {
			frametest.Select(f, leader)
			f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
			return f
		}
	}
}

// countWaysOfVotes counts the directions from and to the candidates, which have voted for themselves.
func countWaysOfVotes(f *frame.Frame) (ways int) {
	for _, from := range f.View().Nodes {
		for _, to := range f.View().Nodes {
			if from != to && (from.Vote == from.ID || to.Vote == to.ID) {
				ways++
			}
		}
	}
	return ways
}

// hasRemarkAtLabel reports whether a faint text is above or below the word or the head of a lane.
func (d drawing) hasRemarkAtLabel() bool {
	isOfLabel := func(at spot) bool { return d.isFollowed[at] && armsOf[d.signs[at]] == nil }
	for at, style := range d.styles {
		if style == paint.Faint && unicode.IsLetter(d.signs[at]) && (isOfLabel(at.plus(north)) || isOfLabel(at.plus(south))) {
			return true
		}
	}
	return false
}

// A ring that lacks one of these lanes in silence would say that a node has not voted.
func TestARingThatLacksAVoteSaysSo(t *testing.T) {
	incomplete := 0
	for seed := range 24 {
		nodes := 3 + seed%3
		f := frameOfElection(t, seed, nodes)
		for _, f.Level = range []ringlayout.Level{ringlayout.WithoutNumbers, ringlayout.WithNumbers} {
			for _, size := range [][2]int{{80, 12}, {120, 15}, {160, 20}} {
				spec := Spec(f)
				spec.W, spec.H = size[0], size[1]
				plan, _ := ringlayout.Fit(spec)
				g := draw(f, spec.W, spec.H)
				d := readDrawing(g, plan.Ring)
				_, heads := d.findTornLane(plan.Area, nil)
				text := g.Render(grid.Plain())
				lacksLane := heads < countWaysOfVotes(f)
				saysSo := strings.Contains(text, "some messages not drawn") || strings.Contains(text, "not all")
				if lacksLane != saysSo || d.hasRemarkAtLabel() {
					t.Errorf("seed %d: %d nodes have %d lanes:\n%s", seed, nodes, heads, text)
				}
				if lacksLane {
					incomplete++
				}
			}
		}
	}
	if incomplete == 0 {
		t.Error("no ring has lacked a lane")
	}
}

// All nodes vote for the new leader, and n1 then rejects its first MsgApp.
func TestARejectedAppendDoesNotPassForARefusedVote(t *testing.T) {
	s := session.New("")
	t.Cleanup(func() { _ = s.Close() })
	for _, line := range labtest.Lines("cluster nodes=5; run 11 settled; isolate 1; put a 1; run 1 settled; crash 5; heal; timeout 1 10; run 18 settled; run 1 settled") {
		if _, err := s.Do(line); err != nil {
			t.Fatal(err)
		}
	}
	f := frametest.Showing(s, frame.ClusterPage)
	frametest.Select(f, f.View().Leader())
	f.Tick = ticksummary.At(s.Lab().Kept(), f.At)
	named := regexp.MustCompile(`App(Resp)? ✗|✗ (something is )?missing`)
	drawn := 0
	for _, f.Level = range []ringlayout.Level{ringlayout.WithoutNumbers, ringlayout.WithNumbers} {
		for _, size := range [][2]int{{80, 12}, {100, 13}, {120, 15}, {160, 20}} {
			spec := Spec(f)
			spec.W, spec.H = size[0], size[1]
			plan, _ := ringlayout.Fit(spec)
			g := draw(f, spec.W, spec.H)
			labels := readDrawing(g, plan.Ring).text(plan.Area)
			drawn += len(named.FindAllString(labels, -1))
			if strings.Contains(named.ReplaceAllString(labels, ""), "✗") {
				t.Errorf("a rejection has no name:\n%s", g.Render(grid.Plain()))
			}
		}
	}
	if drawn == 0 {
		t.Error("no ring has the rejection")
	}
}

// text returns the rows of the ring without its boxes.
func (d drawing) text(area grid.Rect) string {
	var rows strings.Builder
	for y := range area.H {
		for x := range area.W {
			rows.WriteRune(cmp.Or(d.signs[spot{x, y}], ' '))
		}
		rows.WriteByte('\n')
	}
	return rows.String()
}
