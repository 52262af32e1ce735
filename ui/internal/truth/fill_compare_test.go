package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file has the checks of the texts that the commands "fill" and "compare" cause.

// hasEmptyEntries reports whether a log has only empty entries at the indexes first..last.
func hasEmptyEntries(l *view.Log, first, last uint64) bool {
	for i := first; i <= last; i++ {
		if e := l.Entry(i); e == nil || e.Type != raftpb.EntryNormal || len(e.Data) > 0 {
			return false
		}
	}
	return first < last
}

// isInRunOf reports whether the subject's entry is one of so many empty entries in a row.
func (s *statement) isInRunOf(count uint64) bool {
	for first := max(s.index+1, count) - count; first <= s.index; first++ {
		if hasEmptyEntries(s.subject().Log, first, first+count-1) {
			return true
		}
	}
	return false
}

// runCell returns the cell of "show log" for the indexes first..last. last is 0 for one index. No cell is right if the
// indexes differ.
func runCell(n *view.Node, first, last uint64) string {
	cell := entryCell(n, first)
	for i := first; i <= last; i++ {
		if entryCell(n, i) != cell {
			return ""
		}
	}
	if start, isEmpty := strings.CutSuffix(cell, " empty"); isEmpty && last > 0 {
		return fmt.Sprintf("%s %d empty entries", start, last-first+1)
	}
	return cell
}

func logRunChecks() checks {
	return checks{
		"(one of %s)": fact(func(s *statement) bool {
			var count uint64
			_, err := fmt.Sscanf(say.English(s.args[0].(say.Sayer)), "%d", &count)
			return err == nil && (s.id == 0 || s.isInRunOf(count))
		}),
	}
}

func captionRunChecks() checks {
	return checks{
		"The leader %v has appended the no-op entries %s.": aboutTaker(func(s *statement, n *view.Node) bool {
			es, named := s.captioned().Entries, indexesIn(s.text(1))
			isOfReady := es[0].Index <= named.First && es[len(es)-1].Index == named.Last
			return leads(n) && isOfReady && hasEmptyEntries(n.Log, named.First, named.Last)
		}),
	}
}

func inspectorRunChecks() checks {
	return checks{
		"It is one of %s.": fact(func(s *statement) bool {
			run := s.later[0]
			return hasEmptyEntries(s.subject().Log, run.number(1), run.number(3))
		}),
	}
}

// storesDifferIn reports whether a step up to the moment has found that the stores violate state-machine-safety.
func (s *statement) storesDifferIn(step int) bool {
	return step <= s.at && s.step(step).Timing.Compared != nil && slices.ContainsFunc(s.step(step).Events, func(e view.Event) bool {
		return e.Kind == view.Violated && e.Violation().Property == view.StateMachineSafety
	})
}

func disputeChecks() checks {
	return checks{
		"≠ differs":          fact(func(s *statement) bool { return s.v.Timing.Compared != nil && len(s.v.Violations) > 0 }),
		"; found in step %d": fact(func(s *statement) bool { return s.storesDifferIn(s.int(0)) }),
	}
}

// comparedProgramChecks has the texts about the answers of a program's stores.
func comparedProgramChecks() checks {
	lastComparison := func(s *statement) (*view.Event, int) {
		return s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Compared })
	}
	return checks{
		"there was no put, get or read up to this step": fact(func(s *statement) bool { return len(s.requestsUpTo(s.at)) == 0 }),
		"raftviz cannot see the store of this program. :compare asks each node for the keys that were used.": fact(func(s *statement) bool {
			e, _ := lastComparison(s)
			return e == nil
		}),
		"The comparison in step %d had no key or no node to ask. :compare asks again.": fact(func(s *statement) bool {
			e, step := lastComparison(s)
			return step == s.int(0) && (e.Node == 0 || len(s.requestsUpTo(step)) == 0)
		}),
		"asked in step %d, at index %d": fact(func(s *statement) bool {
			step := s.step(s.int(0))
			return s.int(0) <= s.at && step.Kind == view.KindRequest && step.View.Node(step.Node).Applied == s.number(1)
		}),
		// The small node stores each put.
		"≠ not the last put": fact(func(*statement) bool { return false }),
	}.and(wording("last put"))
}
