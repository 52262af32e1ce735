package scene

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// TestNineNodesOnASmallScreen checks that the smallest screen shows the leader and the next step
// in every view, together with every status.
func TestNineNodesOnASmallScreen(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster nodes=9 seed=1", "until leader != 0", "settle", "put x 1", "step 5")
	lead := f.View().Leader()
	for name, status := range map[string]frame.Status{
		"empty":        {},
		"a command":    {Line: "until any(nodes, .role == \"leader\" && .commit > 100) within 500", Note: "5 steps"},
		"an error":     {Line: "deliver #99", Note: "deliver: no message #99 is in flight", Error: true},
		"three rows":   {Line: "step 256", Note: strings.Repeat("a property is violated ", 8), Error: true},
		"a breakpoint": {Line: "run 20", Note: `breakpoint 2 at step 214: any(messages, len(#.entries) > 0) && node(1).role == "leader"`, Paused: true},
	} {
		for page := range frame.Pages {
			f.Page, f.Status = page, status
			got := drawInto(f, 80, 24).Render(grid.Plain())
			wanted := []string{"leader ★ " + lead.String(), "next: " + f.Upcoming}
			if page == frame.ClusterPage { // its picture has both
				wanted = []string{lead.String() + " ★", "▶ "}
			}
			if page != frame.ClusterPage && (name == "three rows" || name == "a breakpoint") { // they leave no room for the next step
				wanted[1] = strings.TrimSpace(status.Note[len(status.Note)-7:])
			}
			for _, want := range wanted {
				if !strings.Contains(got, want) {
					t.Errorf("with the status %q, the view %v does not show %q:\n%s", name, page, want, got)
				}
			}
		}
	}
}

// TestSmallHeaderHasLeaderAndViolations checks the smallest screen at an older step of a long run.
func TestSmallHeaderHasLeaderAndViolations(t *testing.T) {
	f := sampleFrame(9)
	f.Page, f.Newest, f.Upcoming = frame.EventsPage, 1_000_000, ""
	f.View().Violations = []*view.Violation{{Property: view.StateMachineSafety}, {Property: view.ElectionSafety}}
	top, _, _ := strings.Cut(drawInto(f, 80, 24).Render(grid.Plain()), "\n")
	head := top + "\n" + belowPanes(f, 80, 24)
	for _, want := range []string{"◀", "step 214", "tick 37", "✗ state-machine-safety +", "★ n2"} {
		if !strings.Contains(head, want) {
			t.Errorf("the header does not show %q: %q", want, head)
		}
	}
}

// TestAnOlderStepShowsTheNextOne shows step 212 of 214.
func TestAnOlderStepShowsTheNextOne(t *testing.T) {
	f := sampleFrame(3)
	f.Page, f.At, f.Upcoming = frame.LogsPage, 212, ""
	if got := drawInto(f, 120, 40).Render(grid.Plain()); !strings.Contains(got, "next step 213: n2 took Ready #12") {
		t.Errorf("the screen does not say what step 213 does:\n%s", got)
	}
}
