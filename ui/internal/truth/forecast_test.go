package truth

import (
	"cmp"
	"slices"

	"raftviz/cluster/view"
)

// This file judges the events in the row "next", and how its replay ends. hints_test.go judges the goals.

const (
	goesDownFormat = "%v goes down"
	electedFormat  = "%v is elected"
)

// happensInTime checks that the event or the goal in argument 0 first occurs in the tick that the statement names.
func happensInTime(s *statement) bool {
	what, b := s.part(0), s.untouched(s.courseTicks())
	switch what.format {
	case goesDownFormat:
		return heldOn(b, func(v *view.View) bool { return v.Tick == s.v.Tick+s.courseTicks() && !v.Node(what.nodeID(0)).Up })
	case electedFormat:
		for at := b.from + 1; at < b.lab.Len(); at++ {
			if step := b.lab.Step(at); hasEvent(step, isElected) {
				return step.Node == what.nodeID(0) && step.Tick == s.v.Tick+s.courseTicks()
			}
		}
		return false
	}
	return what.reachedOn(b).Tick == s.v.Tick+s.courseTicks()
}

// putCommits reports whether a put is committed that the leader gets after the ticks in argument 0.
func putCommits(s *statement) bool {
	b := s.branch()
	b.do("settle")
	b.do("run %d", s.int(0))
	return b.commitsPut(s.lastingTicks())
}

// noLeaderLasts checks that no leader with a quorum begins to last within the ticks in argument 0.
func noLeaderLasts(s *statement) bool {
	b, held, g := s.branch(), 0, s.asLeadership()
	b.do("settle")
	for range s.int(0) + s.int(1) {
		if held++; !g.goal().holds(g, b.lab.Step(b.lab.Len()-1)) {
			held = 0
		}
		if held > s.int(1) || !b.do("run 1") {
			break
		}
	}
	return held <= s.int(1)
}

// violatesSafety checks that a replay with or without a put violates a property.
func violatesSafety(s *statement) bool {
	const longest = 1000
	isViolated := func(b *branch) bool {
		return b.happened(func(e *view.Event) bool { return e.Kind == view.Violated }) != nil
	}
	b, g, held := s.branch(), s.aim(), 0
	b.do("settle")
	for tick := 0; tick < longest && held <= s.lastingTicks() && !isViolated(b); tick++ {
		if held++; !g.goal().holds(g, b.lab.Step(b.lab.Len()-1)) {
			held = 0
		}
		if held <= s.lastingTicks() {
			b.do("run 1")
		}
	}
	if !isViolated(b) {
		b.commitsPut(s.lastingTicks())
	}
	return isViolated(b) || isViolated(s.untouched(longest))
}

// aim returns the statement that names the goal of an answer. If the leader has its quorum already, the answer names none.
func (s *statement) aim() *statement {
	namesGoal := func(other *statement) bool {
		return slices.ContainsFunc(goals, func(g goal) bool { return other.format == g.reached || other.format == g.missed })
	}
	all := slices.Concat(s.earlier, s.later)
	if i := slices.IndexFunc(all, namesGoal); i >= 0 {
		return all[i]
	}
	return s.asLeadership()
}

func (s *statement) asLeadership() *statement {
	return &statement{moment: s.moment, topic: s.topic, format: leadershipFormat}
}

func forecastChecks() checks {
	return checks{
		inTickFormat: prediction(happensInTime), afterTicksFormat: prediction(happensInTime),
		"for %d ticks, %s":                     prediction(func(s *statement) bool { return s.part(1).reachedOn(s.untouched(s.int(0))) == nil }),
		"a put after %d ticks commits":         prediction(putCommits),
		"a put after %d ticks does not commit": prediction(func(s *statement) bool { return !putCommits(s) }),
		"in %d ticks, no leader lasts for %d":  prediction(noLeaderLasts),
		"then a safety property is violated":   prediction(violatesSafety),
		"a safety property is violated before %s": prediction(func(s *statement) bool {
			const longest = 1000
			b := s.untouched(longest)
			first := cmp.Or(s.part(0).reachedOn(b), b.lab.Step(b.lab.Len()-1))
			return len(first.Violations) > len(s.v.Violations) || hasEvent(first, func(e *view.Event) bool { return e.Kind == view.Violated })
		}),
		"%v has its own Ready loop": fact(func(s *statement) bool { return s.node(0).Loop.Own }),
		"the links have other settings than at the start": fact(func(s *statement) bool {
			return len(s.v.Links.Rules)+len(s.v.Links.Groups) > 0
		}),
	}.and(
		wording(goesDownFormat, electedFormat), // happensInTime reads them
		wording("because   %s", "next      %s", "…", "in a replay, %s", "unknown: %s", "there is no forecast: %s"),
		wording("only a new lab can be replayed", "replays are switched off now", "a program is not replayed", "there is no replay after step %d"),
	)
}
