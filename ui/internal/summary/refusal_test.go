package summary_test

import (
	"fmt"
	"testing"

	"raftviz/ui/frame"
	"raftviz/ui/frametest"
)

// TestRefusedChangesAreListed has a refused leadership transfer, which is not listed because it is not a
// configuration change. One of the refused changes adds a node with the ID of a removed one.
func TestRefusedChangesAreListed(t *testing.T) {
	f := frametest.Of(t, frame.ProgressPage, "cluster nodes=4 seed=7", "settle", "transfer 2", "campaign 1", "settle",
		"remove 4", "settle", "add 4", "change +5 explicit", "settle", "run 2", "change +6 -2", "settle", "first 1 change +7", "settle")
	var got []string
	for _, r := range f.Summary.Refusals {
		got = append(got, fmt.Sprintf("%v, %q: %s", r.Node, r.Change, r.Why))
	}
	want := []string{
		`n1, "add n4": n4 was removed, and a raft ID is never used twice; unused IDs: 5, 6, 7, 8, 9`,
		`n1, "change +n6 -n2": change +n6 -n2 is not allowed in a joint configuration`,
		`n1, "change +n7": change +n7 is not allowed in a joint configuration`,
	}
	if fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("the refused changes are %q\nwant %q", got, want)
	}
	first := f.Summary.Refusals[0].Step
	if n := len(f.Summary.RefusalsUpTo(first - 1)); n != 0 {
		t.Errorf("before step %[2]d there are %[1]d refusals, want 0", n, first)
	}
	if n := len(f.Summary.RefusalsUpTo(first)); n != 1 {
		t.Errorf("up to step %[2]d there are %[1]d refusals, want 1", n, first)
	}
}
