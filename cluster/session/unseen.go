package session

import (
	"cmp"
	"errors"

	"raftviz/cluster/command"
	"raftviz/cluster/condition"
)

// needsNoRun reports whether a command whose output nobody sees can be skipped: it would replay the branch only for its
// output. A command that fails without a replay still runs, so that it gives its usual error.
func (s *Session) needsNoRun(c command.Command) bool {
	switch b := s.current; {
	case c.Spec.Does(command.TriesSeeds):
		return s.checkSeeds(b, command.VariationOf(c.Args)) == nil
	case c.Spec.Does(command.TracesStep): // only the replay knows whether a frame exists
		return b.checkReplayable("") == nil && c.Args.Int("STEP") <= b.newest() && c.Args.Int("frame") <= 0
	case c.Spec.Does(command.SearchesFuture):
		wanted, before := command.Question(c.Args)
		return cmp.Or(b.checkReplayable(""), b.lab.CheckGiven()) == nil && b.canEvaluate(wanted) && b.canEvaluate(before)
	}
	return false
}

// canEvaluate reports whether a condition, which can be nil, stays within its limits at the shown step.
func (b *branch) canEvaluate(c *condition.Condition) bool {
	if c == nil {
		return true
	}
	_, err := c.Holds(&b.lab.Step(b.at()).View)
	return !errors.Is(err, condition.ErrLimit)
}
