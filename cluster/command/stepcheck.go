package command

import (
	"errors"

	"raftviz/cluster"
	"raftviz/cluster/condition"
	"raftviz/cluster/say"
)

// Condition returns the condition of a check such as "expect", nil for none.
func (c Command) Condition() *condition.Condition {
	cond, _ := c.Args["COND"].(*condition.Condition)
	return cond
}

// StepCheck returns a check that only looks as a function that is fast enough for each step. A check that searches the steps
// tests only the given one. The only error is that of a condition which needs too much work. The function is not safe for
// concurrent use.
func (c Command) StepCheck() func(l *cluster.Lab, step int) (holds bool, err error) {
	switch {
	case c.Spec.Does(SearchesGets):
		return func(l *cluster.Lab, step int) (bool, error) { return getsStale(l, step), nil }
	case c.Condition() == nil:
		return func(l *cluster.Lab, step int) (bool, error) {
			_, err := c.Spec.Look(l, step, c.Args)
			return err == nil, nil
		}
	}
	cond := c.Condition().Fresh()
	return func(l *cluster.Lab, step int) (bool, error) {
		holds, err := cond.Holds(&l.Step(step).View)
		if errors.Is(err, condition.ErrLimit) {
			return false, NewUnmet(c.Spec.Name, err, cond)
		}
		return holds, nil
	}
}

// Mistake returns the error of Condition.Mistake for the conditions of a command. Parse accepts such a command, so that stored
// sessions replay. Each place that reads what a user has written must refuse it.
func (c Command) Mistake() (err error) {
	if c.Spec == nil {
		return nil
	}
	c = c.Whole()
	for _, arg := range c.Args { // only one argument has conditions
		switch arg := arg.(type) {
		case question:
			err = firstMistake(arg.wanted, arg.before)
		case Stop:
			err = firstMistake(arg.Condition)
		case interface{ Mistake() error }:
			err = arg.Mistake()
		}
	}
	if err != nil {
		return say.Errorf("%s: %w", c.Spec.Name, err)
	}
	return nil
}

func firstMistake(conditions ...*condition.Condition) error {
	for _, c := range conditions {
		if c != nil && c.Mistake() != nil {
			return c.Mistake()
		}
	}
	return nil
}
