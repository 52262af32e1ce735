package session

import (
	"cmp"
	"errors"
	"fmt"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// This file moves from one breakpoint to the next, in both directions.

// forwardTo shows the step `to`. If a breakpoint stops on the way, it shows that step and returns a *Break.
func (s *Session) forwardTo(to int) error {
	b, from := s.current, s.At()
	if len(s.breakpoints.set) > 0 {
		_ = s.breakpoints.hit(b.lab, from) // a condition that is already true must first become false
		for i := from + 1; i <= to; i++ {
			if err := s.reportProgress(i-from, to-from); err != nil {
				return err
			}
			if err := s.breakpoints.hit(b.lab, i); err != nil {
				b.show(i)
				return err
			}
		}
	}
	b.show(to)
	return nil
}

// backTo is forwardTo for an earlier step.
func (s *Session) backTo(to int) error {
	b, from := s.current, s.At()-1
	if len(s.breakpoints.set) > 0 && from > to {
		_ = s.breakpoints.hit(b.lab, from)
		for i := from; i > to; i-- {
			if err := s.reportProgress(from-i, from-to); err != nil {
				return err
			}
			if err := s.breakpoints.hitBackwards(b.lab, i); err != nil {
				b.show(i)
				return err
			}
		}
	}
	b.show(to)
	return nil
}

// continueTicks limits "continue" in a lab, unless the command has its own limit.
const continueTicks = 1000

// continueToStop runs the command "continue".
func (s *Session) continueToStop(a command.Args) (say.Sayer, error) {
	if err := s.forwardTo(s.current.newest()); err != nil {
		return s.where(), err
	}
	ticks := a.Int("within")
	switch {
	case s.live() && ticks == 0:
		return s.actOn("resume")
	case s.live():
		if _, err := s.actOn("pause"); err != nil { // a running cluster would run on after the ticks
			return nil, err
		}
	case s.recorded() || len(s.breakpoints.set) == 0:
		return s.missed(), nil
	}
	ticks = cmp.Or(ticks, continueTicks)
	output, err := s.actOn(settledRun(ticks))
	if err != nil {
		return output, err
	}
	missed := say.Line("%s; no breakpoint was hit within %d ticks", s.position(), ticks)
	return say.Join([]say.Sayer{output, missed}, ""), nil
}

// settledRun returns the line that goes on with the schedule. A plain "run" would tick before the pending work, so with a
// stop in each tick, no heartbeat would arrive.
func settledRun(ticks int) string { return fmt.Sprintf("run %d settled", ticks) }

// noteStop notes how a command that made steps has ended.
func (b *branch) noteStop(c command.Command, steps int, err error) {
	if endingOf(err) == stoppedEarly {
		b.lab.Amend(c.First(steps).String()) // a student who follows the screen can repeat these texts
	}
	b.runStoppedAt = 0
	if c.Spec.Does(command.RunsTicks) && errors.As(err, new(*Break)) {
		b.runStoppedAt = b.newest()
	}
}

// resumesRun reports whether c is a "run" at the step at which a breakpoint has stopped another one.
func (s *Session) resumesRun(c command.Command) bool {
	return c.Spec.Does(command.RunsTicks) && s.At() > 0 && s.At() == s.current.runStoppedAt
}

// runWatched runs a command on a branch, and calls watch with each step. Only the schedule can go on after a breakpoint.
// So any other command ends before its *Break is returned, or else "add" could start a node and not propose it.
func (b *branch) runWatched(c command.Command, continued bool, watch func(step int) error) (say.Sayer, error) {
	var postponed error
	defer b.lab.Watch(nil)
	b.lab.Watch(watch)
	if watch != nil && b.lab.Live() == nil && !c.Whole().Spec.OnlyRunsSchedule() {
		b.lab.Watch(func(step int) error {
			err := watch(step)
			if errors.As(err, new(*Break)) {
				postponed, err = cmp.Or(postponed, err), nil
			}
			return err
		})
	}
	output, err := b.run(c, continued)
	return output, cmp.Or(err, postponed)
}

// actOn runs a line that changes the cluster. The branch remembers that line, so a replay needs no breakpoints.
func (s *Session) actOn(line string, options ...Option) (say.Sayer, error) {
	c, err := command.Parse(line)
	if err != nil {
		return nil, err
	}
	return s.act(c, append(options, UntilFlood)) // no script has breakpoints or "continue"
}

// rewind runs the command "rewind".
func (s *Session) rewind(command.Args) (say.Sayer, error) {
	oldest, from := s.current.lab.Oldest(), s.At()
	if err := s.backTo(oldest); err != nil {
		return s.where(), err
	}
	if err := s.breakpoints.hitAtLines(s.current.lab, oldest); err != nil && from > oldest {
		return s.where(), err
	}
	if oldest > 0 {
		return say.Line("%s; no breakpoint was hit, and older steps are no longer kept", s.position()), nil
	}
	return s.missed(), nil
}

// missed says that no breakpoint has stopped a command on its way to the shown step.
func (s *Session) missed() say.Sayer {
	if len(s.breakpoints.set) == 0 {
		return say.Line(`%s; no breakpoint is set; "breakpoint" and "watch" set one`, s.position())
	}
	return say.Line("%s; no breakpoint was hit", s.position())
}

// reportProgress calls the function that was given to Progress. Its error must end the command.
func (s *Session) reportProgress(done, total int) error {
	if s.progress == nil {
		return nil
	}
	return s.progress(done, total)
}
