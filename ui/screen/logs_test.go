package screen

import (
	"testing"

	"raftviz/ui/frame"
)

// TestKeysSelectEntriesOfTheLogs selects entries by index and by node. The keys "," and "." go to
// places of interest, such as the commit index.
func TestKeysSelectEntriesOfTheLogs(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "settle", "campaign 1", "settle", "put x 1", "settle", "isolate 1", "put x lost via 1", "settle",
		"campaign 2", "settle")
	checkSelected := func(node, index int) {
		t.Helper()
		if got := s.M.Viewer.Cursor(frame.LogsPane); got.Kind != frame.Entry || int(got.Node) != node || int(got.Number) != index {
			t.Fatalf("%+v is selected, want entry %d of n%d", got, index, node)
		}
	}
	s.Press("3", "alt+1", "end", "k", ".")
	checkSelected(1, 6)
	s.Status("", "first conflict")
	s.Press(",")
	checkSelected(1, 5)
	s.Status("", "n1 2/5: commit index, applied")
	s.Press(".", ".")
	checkSelected(1, 6)
	if !s.M.Status.Current().Error {
		t.Error("at the last place, the key . shows no error")
	}
	s.Press("k", "k")
	checkSelected(1, 4)
	s.Press("l")
	checkSelected(2, 4)
	s.Press("j")
	checkSelected(2, 5)
	s.Press("home")
	checkSelected(2, 1)
	s.Press("end")
	checkSelected(2, 6)
	s.Shows("n2 3/6 no-op")
	s.M.Keys.remap(map[string][]string{"next-place": {"f1"}})
	s.Press("1", "f1")
	s.Status("", "f1 next place: this key works only in the logs; 3 shows them")
}

// TestKeysSelectMembersAndConfigurations uses the two panes of the progress view.
func TestKeysSelectMembersAndConfigurations(t *testing.T) {
	s := open(t, 120, 40, "cluster seed=1", "settle", "campaign 1", "settle")
	s.Press("5", "j", "j")
	if got, want := s.M.Viewer.Cursor(frame.ProgressPane), (frame.Item{Kind: frame.Member, Node: 1, Number: 2}); got != want {
		t.Errorf("%+v is selected, want %+v", got, want)
	}
	s.Press("w", "end")
	if got, want := s.M.Viewer.Cursor(frame.ConfigPane), (frame.Item{Kind: frame.Configuration, Node: 1}); got != want {
		t.Errorf("%+v is selected, want %+v", got, want)
	}
}

func TestAStoppedNodeHasNoAppliedIndex(t *testing.T) {
	s := open(t, 80, 24, "cluster seed=1", "until leader != 0", "settle", "remove 1", "run 30")
	s.Press("3")
	s.Shows("applied –")
	s.Lacks("applied 0")
}
