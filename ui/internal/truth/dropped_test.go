package truth

import (
	"slices"

	"raftviz/cluster/view"
)

// This file judges what raftviz says after raft has dropped entries that a node's storage lacked.

const droppedFormat = "%v has called Advance before its storage had all of a Ready, so raft may lack entries that the log shows"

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
		rd := took.Subject.(*view.Ready)
		before := rd.Plan
		if i := slices.Index(before, view.Advance); i >= 0 {
			before = before[:i]
		}
		stored := slices.Index(before, view.AppendStorage) > slices.Index(before, view.ApplySnapshot)
		return len(rd.Entries) > 0 && !stored || rd.Snapshot != nil && !slices.Contains(before, view.ApplySnapshot)
	})
}

func whyDroppedChecks() checks {
	return checks{droppedFormat: fact(advancedEarly)}.and(wording("%s; this answer says only what was observed or tried"))
}

func traceDroppedChecks() checks {
	return checks{"it is not known whether %v is committed: %s": fact(func(s *statement) bool { return advancedEarly(s.part(1)) })}
}
