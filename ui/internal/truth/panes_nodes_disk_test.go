package truth

import (
	"fmt"
	"regexp"

	"raftviz/cluster/view"
)

// This file has the checks of what a box says about the node's files.

// diskRows matches the row of the saved log, and that of the saved HardState below it.
var diskRows = regexp.MustCompile(`[│┃] ?(?:on )?disk (?:(?:up to entry )?\d+|empty)[^│┃]*[│┃](?: [│┃] ?commit [^│┃]*[│┃])?`)

// diskValue checks the value that follows a label in the rows of the disk.
func diskValue(pattern string, value func(n *view.Node) any) check {
	compiled := regexp.MustCompile(pattern)
	return fact(inBox(func(s *statement, n *view.Node) bool {
		return labelShows(diskRows.FindString(s.boxText(n)), compiled, value(n))
	}))
}

func boxDiskChecks() checks {
	last := diskValue(`disk (?:up to entry )?(\d+)`, func(n *view.Node) any { return n.Remains(false).Last })
	notSaved := prediction(inBox(func(s *statement, n *view.Node) bool { return s.text(0) == s.indexesLostInCrash(n) }))
	return checks{
		"on disk": last, "disk": last,
		"up to entry %d": prediction(inBox(func(s *statement, n *view.Node) bool {
			t := s.crashOf(n.ID, false)
			s.void, s.detail = t.damaged(), fmt.Sprint("\nafter a crash the log ends at ", t.after.Log.Last())
			return t.after.Log.Last() == s.number(0)
		})),
		"  snapshot ":  diskValue(`snapshot (\d+)`, func(n *view.Node) any { return n.Remains(false).Snapshot }),
		"  term ":      diskValue(`term (\d+)`, func(n *view.Node) any { return n.Remains(false).Term }),
		"  vote ":      diskValue(`vote (n\d|–)`, func(n *view.Node) any { return idOrDash(n.Remains(false).Vote) }),
		"%s not saved": notSaved, "index %s not saved": notSaved,
		"unsaved": prediction(inBox(func(s *statement, n *view.Node) bool { return s.indexesLostInCrash(n) != "" })),
	}
}

// indexesLostInCrash returns the entries that a node's log lacks after a crash: "5", "5…7", or "" for none.
func (m *moment) indexesLostInCrash(n *view.Node) string {
	var lost []uint64
	for i := n.Log.First(); i <= n.Log.Last(); i++ {
		if !m.crashOf(n.ID, false).keepsEntry(n.Log.Term(i), i) {
			lost = append(lost, i)
		}
	}
	switch {
	case len(lost) == 0:
		return ""
	case len(lost) == 1:
		return fmt.Sprint(lost[0])
	case int(lost[len(lost)-1]-lost[0]) == len(lost)-1:
		return fmt.Sprintf("%d…%d", lost[0], lost[len(lost)-1])
	}
	return fmt.Sprint(lost)
}
