package session

import (
	"cmp"
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// Rules decide what a student may do in an attempt: the branch on which they solve a task. Unlike other branches, an
// attempt gets no step from another one, and a command at an older step replaces the later steps.
type Rules struct {
	// Admit returns an error if a command may not follow the moves.
	Admit func(moves []Move, next command.Command) error
	// Restrict returns an admitted command with the pin that makes the cluster check it further. It can be nil.
	Restrict func(command.Command) command.Command
	// See is called with each new step. Its error ends the command.
	See func(lab *cluster.Lab, step int) error
	// Forget drops all steps that See has got. It can be nil. After Session.Shelve, See gets them again, from the first one.
	Forget func()
	// Solution has the commands of one way to the goal. "explore" leaves out the mistakes that its Ready loop has.
	Solution []command.Command
}

// Move is a command of an attempt that has made steps. Commands "step" in a row are one move.
type Move struct {
	command.Command
	// First is the number of its first step.
	First int
	// Script has the commands that make its steps again.
	Script []command.Command
}

// BeginAttempt starts an attempt at the shown step, and returns the name of its branch. It removes the attempt before it.
func (s *Session) BeginAttempt(r Rules) (name string, err error) {
	if i := slices.IndexFunc(s.branches, func(b *branch) bool { return b.rules != nil && b != s.current }); i >= 0 {
		s.forgetUndone(s.branches[i])
		if err := s.drop(s.branches[i]); err != nil {
			return "", err
		}
	}
	if err := s.fork(s.fresh("task")); err != nil {
		return "", err
	}
	s.current.rules, s.undone = &r, nil
	return s.current.name, nil
}

// Moves returns all moves of the current branch. ok is false if it is no attempt.
func (s *Session) Moves() (moves []Move, ok bool) {
	if !s.inAttempt() {
		return nil, false
	}
	return s.current.moves(s.current.newest()), true
}

// TryAt calls try with a copy of the cluster at a step of the current branch, and then discards the copy. see is called with
// each new step, as Rules.See is. If TryAt returns an error, try has not run or was cut short.
func (s *Session) TryAt(step int, see func(lab *cluster.Lab, step int) error, try func(*cluster.Lab)) error {
	check := s.replayCheck()
	lab, err := s.scratchLabAt(step, s.Lab().StartInMemory, check)
	if err != nil {
		return err
	}
	lab.Watch(func(step int) error {
		err = cmp.Or(err, check())
		return cmp.Or(err, see(lab, step))
	})
	try(lab)
	return errors.Join(err, lab.Close())
}

func (s *Session) inAttempt() bool { return s.current != nil && s.current.rules != nil }

// moves returns the moves that have begun up to a step.
func (b *branch) moves(last int) (moves []Move) {
	first := 1
	for _, d := range b.done {
		if first > b.fork && first <= last && d.end > first {
			if !d.continued {
				moves = append(moves, Move{Command: d.command, First: first})
			}
			m := &moves[len(moves)-1]
			m.Script = append(m.Script, d.again(first-1))
		}
		first = d.end
	}
	return moves
}

// isUntouched reports whether b is an attempt without a move.
func (b *branch) isUntouched() bool { return b.rules != nil && b.newest() == b.fork }

// move is act for an attempt.
func (s *Session) move(c command.Command, options []Option) (output say.Sayer, err error) {
	attempt, at := s.current, s.At()
	if at < attempt.fork {
		return nil, say.Errorf("%s: the task begins at step %d, and earlier steps cannot be changed", c.Spec.Name, attempt.fork)
	}
	moves := attempt.moves(at)
	if err := attempt.rules.Admit(moves, c); err != nil {
		return nil, err
	}
	if restrict := attempt.rules.Restrict; restrict != nil {
		c = restrict(c)
	}
	before := *attempt
	if s.past() {
		shorter := &branch{fork: attempt.fork, shown: -1}
		if err := s.replay(shorter, attempt, at+1); err != nil {
			return nil, err
		}
		attempt.lab, attempt.done, attempt.shown = shorter.lab, shorter.done, -1
	}
	lab := attempt.lab
	watch := s.watcher(lab, slices.Contains(options, redone))
	continued := len(moves) > 0 && IsOneMove(moves[len(moves)-1].Command, c)
	output, err = attempt.runWatched(c, continued, func(step int) error {
		if err := attempt.rules.See(lab, step); err != nil || watch == nil {
			return err
		}
		return watch(step)
	})
	if attempt.newest() > at {
		s.undone = nil
	}
	if lab == before.lab {
		return output, err
	}
	return output, errors.Join(err, s.keepChanged(before, at))
}

// keepChanged ends a move at an older step. The attempt is as before if the move has made no step.
func (s *Session) keepChanged(before branch, at int) error {
	attempt := s.current
	if unused := attempt.lab; attempt.newest() == at {
		*attempt = before
		return unused.Close()
	}
	s.limitForks(attempt, at)
	return before.lab.Close()
}

// IsOneMove reports whether two commands in a row count as one move.
func IsOneMove(first, second command.Command) bool {
	return first.Whole().Spec.Does(command.RunsSteps) && second.Whole().Spec.Does(command.RunsSteps)
}

func replacesCluster(c command.Command) bool {
	return c.Spec.StartsLab() || c.Spec.Does(command.GivesState)
}

// triesOwnLoop reports whether a command is "explore" in an attempt whose student may change the Ready loop. The run that it
// finds gets its own branch, and is no move.
func (s *Session) triesOwnLoop(c command.Command) bool {
	change, _ := command.Parse("loop all")
	return c.Spec.Does(command.Explores) && s.current.rules.Admit(nil, change) == nil
}
