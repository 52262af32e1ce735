package scene

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/frametest"
	"raftviz/ui/grid"
)

// TestHeaderSaysThatNothingCanBeCommitted compares the first row of screens with 80, 120 and 200
// columns.
func TestHeaderSaysThatNothingCanBeCommitted(t *testing.T) {
	lead := []string{"cluster", "settle", "campaign 1", "settle"}
	noNewLeader := append(slices.Clone(lead), "isolate 5", "put x 1", "settle", "crash 1", "heal")
	noNewLeader[0] = "cluster nodes=5"
	for _, link := range []string{"2->3", "2->4", "3->4"} {
		noNewLeader = append(noNewLeader, "cut "+link)
	}
	var got strings.Builder
	for _, tt := range []struct {
		name  string
		lines []string
		live  bool
	}{
		{"all is well", lead, false},
		{"an election is on", []string{"cluster", "settle", "campaign 2"}, false},
		{"three of six voters were never started", []string{"cluster nodes=3 index=10 voters=1,2,3,4,5,6", "run 30"}, true},
		{"the leader is cut off from both followers", append(slices.Clone(lead), "isolate 1", "cut 2->3"), false},
		{"two nodes are down, and an older step is shown", append(slices.Clone(lead), "crash 2", "crash 3", "run 3", "back 1"), false},
		{"all nodes are down", append(slices.Clone(lead), "crash 1", "crash 2", "crash 3"), false},
		{"the leader is cut off, and n2 has a higher term", append(slices.Clone(lead), "isolate 1", "campaign 2", "campaign 2"), false},
		{"there are two leaders", frametest.Divided(), false},
		{"the only node that reaches a quorum has an older log", append(slices.Clone(noNewLeader), "run 39"), false},
		{"nobody has led for four election timeouts", append(slices.Clone(noNewLeader), "run 40"), false},
		{"only the links to the leader are cut", append(slices.Clone(lead), "cut 2->1", "cut 3->1", "put x 1", "run 30"), false},
		{"both followers are stalled", append(slices.Clone(lead), "stall 2 100", "stall 3 100"), false},
		{"the leader is stalled", append(slices.Clone(lead), "stall 1 5"), false},
		{"the leader hands over", append(slices.Clone(lead), "transfer 2"), false},
		{"the leader removes itself", append(slices.Clone(lead), "remove 1"), false},
	} {
		f := frametest.Of(t, frame.ClusterPage, tt.lines...)
		if tt.live {
			f.Live, f.Playing = true, true
		}
		got.WriteString("# " + tt.name + "\n")
		for _, columns := range []int{80, 120, 200} {
			got.WriteString(headerRow(f, columns) + "\n")
		}
	}
	golden.RequireEqual(t, got.String())
}

func TestTheHeaderOfAHealthyClusterDoesNotFlicker(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, "cluster delay=1 snapshot=3", "until leader != 0", "put x 1", "run 5", "add 4", "run 10",
		"put y 2 via 4", "run 5", "remove 4", "run 5", "add 5 learner", "run 8", "promote 5", "run 8", "crash 5", "put z 3", "run 3", "restart 5", "run 5")
	for f.At = range f.Newest + 1 {
		if _, texts := trouble(f); texts != nil {
			t.Fatalf("the header of step %d has %q", f.At, texts)
		}
	}
}

// headerRow returns the header of a screen with that many columns.
func headerRow(f *frame.Frame, columns int) string {
	rows := strings.Split(drawInto(f, columns, 24).Render(grid.Plain()), "\n")
	return strings.TrimRight(rows[Layout(f, columns, 24).Header.Y], " ")
}

func TestTheHeaderNamesAllLeadersBesideViolations(t *testing.T) {
	f := frametest.Of(t, frame.ClusterPage, frametest.Divided()...)
	f.Title, f.About = "lesson", "seed 1"
	f.View().Violations = []*view.Violation{{Property: view.StateMachineSafety}, {Property: view.ElectionSafety}}
	if row := headerRow(f, 120); !strings.Contains(row, "leaders n1 n2  ✗ state-machine-safety +1") {
		t.Errorf("the header is %s", row)
	}
}
