package screen

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/frame"
	"raftviz/ui/screen/screentest"
)

var withoutSnapshots = []string{"cluster nodes=3 seed=1 snapshot=200000", "settle", "campaign 1", "settle"}

// listedEmptyEntry matches the position of an entry inside the fills of these tests, which have the indexes 6..10015.
var listedEmptyEntry = regexp.MustCompile(`\b2/([7-9]|1001[0-4])\b`)

func TestNoViewListsTheEntriesOfAFill(t *testing.T) {
	t.Parallel()
	s := open(t, 160, 50, withoutSnapshots...)
	s.Do("put a 1", "settle", "fill 10010")
	s.Shows("n1 is asked to propose 10010 no-op entries")
	s.Do("next")
	s.Shows("The leader n1 has appended the no-op entries 2/6…2/10015.")
	for _, line := range []string{"stage 1", "ready 1", "deliver all", "stage 2", "until node(1).commit == 10015", "stage 1 4"} {
		s.Do(line)
		for _, page := range slices.DeleteFunc(frame.ViewNames(), func(name string) bool { return name == "inside" }) {
			s.pressView(page)
			if listed := listedEmptyEntry.FindString(s.M.View()); listed != "" {
				t.Fatalf("after %q, view %s lists the entry %s:\n%s", line, page, listed, s.M.View())
			}
		}
	}
}

func TestThePutsAroundAFillAreVisibleTogether(t *testing.T) {
	t.Parallel()
	s := open(t, 80, 24, withoutSnapshots...)
	s.Do("put a 1", "fill 10010", "put b 2", "ready 1")
	s.Press("2")
	s.Shows("2/5", "2/10016")
	s.Do("settle")
	s.Press("1")
	s.Shows("▐2▐2▐2×10010▐2")
	s.Press("3")
	s.Shows(" a=1", "6…10015", "×10010", " b=2")
	s.Press("7", "end", "up", "up", "up", "up", "up", "up", "up", "up", "up") // the WAL has begun a new segment
	s.Shows("2/5 a=1", "2/6…2/10015 10010 no-ops", "2/10016 b=2")
}

func TestCommandsPrintAFillInOneRow(t *testing.T) {
	t.Parallel()
	s := open(t, 160, 50, withoutSnapshots...)
	s.Do("put a 1", "fill 10010", "put b 2", "stage 1 2")
	for _, line := range []string{"show ready 1", "show log", "show disk 1"} {
		s.Do(line)
		s.Shows("put a=1", "10010 no-op entries", "put b=2")
		s.Press("esc")
	}
	s.Do("diff 0")
	s.Shows("log 6…10015: · | 2 10010 no-op entries")
}

func TestTheEmptyEntriesOfAGivenLogAreNotFolded(t *testing.T) {
	t.Parallel()
	s := open(t, 160, 50, "cluster nodes=3", "given 1 log=1,1,1,1,1,1")
	s.Press("3")
	s.Lacks("no-op entries", "…6")
}

func TestAFrameAfterAFillDoesNotAllocateForEachEntry(t *testing.T) {
	labtest.OnlyLong(t)
	allocated := func(fill string) (bytes int) {
		s := open(t, 160, 50, withoutSnapshots...)
		s.Do(fill, "ready 1", "deliver all", "ready 2", "stage 3")
		for _, page := range "123456789" {
			s.Press(string(page))
			bytes += screentest.Allocated(func() { s.Press("down"); s.M.View() })
		}
		return bytes
	}
	if small, large := allocated("fill 1000"), allocated("fill 100000"); large > 2*small {
		t.Errorf("the frames allocate %d bytes after a large fill, and %d after a small one", large, small)
	}
}

func TestTheStatusHasTheResultOfAComparison(t *testing.T) {
	t.Parallel()
	s := open(t, 120, 36, withoutSnapshots...)
	s.Do("put a 1", "compare")
	s.Status("compare", "no difference was found in 1 key on n1, n2 and n3, at index 5")
}

func TestAWrongAnswerHasNoCheckMark(t *testing.T) {
	t.Parallel()
	s := open(t, 160, 50, withoutSnapshots...)
	s.Do("put a 1", "settle", "get a via 2", "violate reorder-apply on 2", "isolate 2", "put a 1", "put a 2", "settle", "heal")
	s.Enter("run 3", "run 3", "get a via 2", "get a via 3", "compare") // some fail with the violation
	s.Press("6")
	screen := s.M.View()
	if strings.Count(screen, "≠ differs: a=1") != 1 || !strings.Contains(screen, "✓ got: a=2") || strings.Count(screen, "✓ got: a=1") != 1 {
		t.Errorf("only the second get of n2 must be marked:\n%s", screen)
	}
}
