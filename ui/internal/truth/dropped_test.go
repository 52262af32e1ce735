package truth

import (
	"slices"

	"raftviz/cluster/view"
)

// This file judges what raftviz says after raft has dropped entries that a node's storage lacked.

const droppedFormat = "%v has called Advance before its storage had all of a Ready, so raft may have dropped entries"

// advancedEarly checks that the node in argument 0 has had a Ready whose loop did not store its entries or its snapshot before
// Advance, and has called Advance since.
func advancedEarly(s *statement) bool {
	id := s.nodeID(0)
	_, advanced := s.lastEvent(func(e *view.Event) bool { return e.Kind == view.Advanced && e.Node == id })
	return s.anyStep(0, advanced, func(x *view.Step) bool {
		took := s.rewound(x.Step).inStep(view.Took, id)
		if took == nil {
			return false
		}
		rd := took.Ready()
		before := rd.Plan
		if i := slices.Index(before, view.Advance); i >= 0 {
			before = before[:i]
		}
		return len(rd.Entries) > 0 && !appendsLast(before) || rd.Snapshot != nil && !slices.Contains(before, view.ApplySnapshot)
	})
}

func whyDroppedChecks() checks {
	return checks{droppedFormat: fact(advancedEarly)}.and(wording("%s; this answer says only what was observed or tried"))
}

func traceDroppedChecks() checks {
	return checks{"it is not known whether %v is committed: %s": fact(func(s *statement) bool { return advancedEarly(s.part(1)) })}
}

// mayDrop reports whether a node has had a loop with which raft can drop entries.
func (m *moment) mayDrop() bool {
	drops := func(n *view.Node) bool {
		stages := n.Loop.Stages()
		before := stages[:max(slices.Index(stages, view.Advance), 0)]
		stores := slices.Contains(before, view.ApplySnapshot) && appendsLast(before)
		return n.LoopAsCode && !stores
	}
	return remember(m, "may drop", func() bool {
		return (&statement{moment: m}).anyStep(0, m.at, func(x *view.Step) bool { return slices.ContainsFunc(x.Nodes, drops) })
	})
}

// appendsLast reports whether some stages append the entries, and apply no snapshot after that.
func appendsLast(stages []view.Stage) bool {
	return slices.Index(stages, view.AppendStorage) > slices.Index(stages, view.ApplySnapshot)
}

// canJudge reports whether the checks of a speaker have evidence in a generated run. Some compare a sentence with the logs,
// which prove nothing about raft after it has dropped entries.
func (m *moment) canJudge(sp *speaker) bool {
	needsLogs := slices.Contains([]string{"causes", "reasons", "narrator", "trace-events", "pane of the stores"}, sp.name)
	return !m.isGenerated || !needsLogs || !m.mayDrop()
}
