package truth

import (
	"raftviz/cluster/view"
)

// This file checks the ticks in a trace.

// endOfTraced returns the step up to which a trace measures: that of the answer or of the first commit, or the moment.
func (s *statement) endOfTraced(format string) int {
	switch format {
	case answeredAtOnce, answeredAfter:
		_, step := s.lastEvent(s.isAbout(view.Acknowledged))
		return step
	case committedAtOnce, committedAfter:
		for at := s.traced().Step; at <= s.at; at++ {
			if s.commitsTraced(at) {
				return at
			}
		}
		return 0
	}
	return s.at
}

// commitsTraced reports whether the commit index of a node passes the traced put in a step.
func (s *statement) commitsTraced(at int) bool {
	n, was := s.step(at).View.Node(s.step(at).Node), s.step(at-1).View.Node(s.step(at).Node)
	if n == nil || was == nil {
		return false
	}
	for index := was.Commit + 1; index <= n.Commit; index++ {
		if s.isTracedPut(n.Log.Entry(index)) {
			return true
		}
	}
	return false
}

const (
	answeredAtOnce  = "the client got its answer in the same tick"
	answeredAfter   = "the client got its answer after %d ticks"
	committedAtOnce = "the put was committed in the same tick"
	committedAfter  = "the put was committed after %d ticks"
	waitedFor       = "the client has waited for %d ticks"
)

func traceTimeChecks() checks {
	takes := func(s *statement, ticks int) bool {
		end := s.endOfTraced(s.format)
		return end > 0 && s.step(end).Tick-s.step(s.traced().Step).Tick == ticks
	}
	atOnce, after := fact(func(s *statement) bool { return takes(s, 0) }), fact(func(s *statement) bool { return takes(s, s.int(0)) })
	return checks{
		answeredAtOnce: atOnce, committedAtOnce: atOnce, answeredAfter: after, committedAfter: after,
		waitedFor:              fact(func(s *statement) bool { return s.clientWaits() && takes(s, s.int(0)) }),
		"step %-5d tick %-4d ": fact(func(s *statement) bool { return s.step(s.int(0)).Tick == s.int(1) }),
		"%s; %v was stalled for %d ticks of this time": fact(func(s *statement) bool {
			measure := s.part(0)
			if measure.format == s.format {
				measure = measure.part(0)
			}
			_, stalled := s.ticksBetween(s.nodeID(1), s.traced().Step, s.endOfTraced(measure.format))
			return stalled == s.int(2)
		}),
	}
}
