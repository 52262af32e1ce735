package session

import (
	"cmp"
	"errors"

	"raftviz/cluster/command"
	"raftviz/cluster/condition"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// errHeld ends the search of "happened".
var errHeld = errors.New("the condition held")

// happened runs the command "happened" on the shown step of a branch. Unlike the command's own Look, the user can stop
// it, and it makes the steps again that the cluster has dropped.
func (s *Session) happened(b *branch, c command.Command) error {
	cond := c.Args["COND"].(*condition.Condition).Fresh()
	at, oldest, done := b.at(), b.lab.Oldest(), 0
	var unknown error
	visit := func(step *view.Step) error {
		switch holds, err := cond.Holds(&step.View); {
		case holds:
			return errHeld
		case errors.Is(err, condition.ErrLimit):
			return command.NewUnmet("happened", err, cond)
		case errors.Is(err, condition.ErrUnknown):
			unknown = say.Errorf("cannot be decided: at step %d, %w", step.View.Step, err)
		}
		done++
		return s.reportProgress(done, at+1)
	}
	var err error
	for step := oldest; step <= at && err == nil; step++ {
		err = visit(b.lab.Step(step))
	}
	if err == nil && oldest > 0 {
		if b.lab.Recorded() || b.checkReplayable("happened") != nil {
			return command.NewUnmet("happened", say.New("did not hold from step %d on, and older steps are no longer kept", oldest), cond)
		}
		err = s.revisit(b, oldest, visit)
	}
	switch {
	case errors.Is(err, errHeld):
		return nil
	case err != nil:
		return err
	case unknown != nil:
		return command.NewUnmet("happened", unknown, cond)
	}
	return command.NewUnmet("happened", say.New("never held"), cond)
}

// keptOfRevisit is the number of steps that a replay keeps if it makes no branch. The branch itself still has its steps.
const keptOfRevisit = 10_000

// revisit makes the first steps of a branch again, and calls visit with each until it returns an error.
func (s *Session) revisit(from *branch, steps int, visit func(*view.Step) error) error {
	b := &branch{shown: -1}
	err := s.build(b, from.lab.StartAgain, steps, func() error {
		b.lab.Keep(keptOfRevisit)
		visited := visit(b.lab.Step(0))
		b.lab.Watch(func(step int) error {
			if visited == nil { // a violation in the same step takes the place of the error
				visited = visit(b.lab.Step(step))
			}
			return visited
		})
		err := b.repeatAll(from, steps)
		return cmp.Or(visited, err)
	})
	if err != nil {
		return err
	}
	return b.lab.Close()
}
