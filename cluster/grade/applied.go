package grade

import (
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/internal/pin"
)

// A "restart" with a Config.Applied that breaks raft's contract can harm a correct cluster. A student may try it, but it earns
// no point. So moves with such a restart run a second time without its harm, and the goal must be reached in that run too.

// WrongApplied is the word in "only" or "allow" that lets such a restart earn points. It is also Standing.Broken of an attempt
// that has reached its goal only through one.
const WrongApplied = "restart-applied"

func (l Limits) admitsWrongApplied() bool {
	return l.allows(WrongApplied) || slices.Contains(l.Only(), WrongApplied)
}

// mayBeWrongApplied reports whether a command can be such a restart. Only its cluster knows whether an index is wrong.
func mayBeWrongApplied(c command.Command) bool {
	return c.Whole().Spec.Does(command.Restarts) && c.IsFault()
}

func refusingWrongApplied(c command.Command) command.Command {
	p := c.Pin()
	p.RefusesWrongApplied = true
	return c.WithPin(p)
}

// runHarmlessly runs commands, and corrects each wrong Config.Applied. It reports whether there was one. A command that
// fails is left out, because the student has written it for the harmed cluster.
func runHarmlessly(commands []command.Command, run func(command.Command) error) (hasCorrected bool) {
	for _, c := range commands {
		if !mayBeWrongApplied(c) {
			_ = run(c)
			continue
		}
		if err := run(refusingWrongApplied(c)); errors.Is(err, pin.ErrWrongApplied) {
			p := c.Pin()
			p.RefusesWrongApplied, p.CorrectsWrongApplied = false, true
			_ = run(c.WithPin(p))
			hasCorrected = true
		}
	}
	return hasCorrected
}

// restrict returns the next move, as the cluster runs it. The cluster refuses a wrong Config.Applied that would reach the goal.
func (a *Attempt) restrict(next command.Command) command.Command {
	at, moves := a.on.At(), []command.Command{next}
	if !a.needsHarm(at, moves) {
		return next
	}
	if isReached, _ := a.replay(at, func(run func(command.Command) error) { _ = run(next) }); isReached {
		return refusingWrongApplied(next)
	}
	return next
}

// needsHarm reports whether the moves after a step can have a wrong Config.Applied that the task does not admit, and miss the
// goal without its harm. It is false if a replay fails.
func (a *Attempt) needsHarm(step int, moves []command.Command) bool {
	if a.task.Limits.admitsWrongApplied() || !slices.ContainsFunc(moves, mayBeWrongApplied) {
		return false
	}
	settle, _ := command.Parse("settle") // the corrected node can need more steps
	isReached, err := a.replay(step, func(run func(command.Command) error) {
		runHarmlessly(moves, run)
		_ = run(settle)
	})
	return err == nil && !isReached && !a.solutionHasWrongApplied()
}

func (a *Attempt) solutionHasWrongApplied() (hasOne bool) {
	if solution := a.task.acts(); slices.ContainsFunc(solution, mayBeWrongApplied) {
		_, _ = a.replay(a.standing.Start, func(run func(command.Command) error) { hasOne = runHarmlessly(solution, run) })
	}
	return hasOne
}

// replay lets play run commands on a copy of the cluster at a step of the attempt. It reports whether they reach the goal.
func (a *Attempt) replay(step int, play func(run func(command.Command) error)) (isReached bool, err error) {
	p := a.progress.cloneAt(step)
	err = a.on.TryAt(step, p.see, func(lab *cluster.Lab) {
		play(func(c command.Command) error {
			if p.decidedAt != never {
				return nil
			}
			lab.Begin(c.String())
			return c.Spec.Run(lab, c.Args)
		})
	})
	return p.reached(), err
}

// withdrawUnearned takes from a result the points that the student's commands miss without the harm of a wrong
// Config.Applied. harmless is the result of that second run.
func (r *Result) withdrawUnearned(harmless Result) {
	for _, m := range harmless.Missing {
		isKnown := slices.ContainsFunc(r.Missing, func(known Missing) bool { return known.Line == m.Line })
		if isKnown || m.Points == 0 {
			continue
		}
		m.Why = pin.ErrWrongApplied.Error()
		r.Missing = append(r.Missing, m)
		r.Reached, r.Points, r.Error = false, r.Points-m.Points, m.Why
	}
	slices.SortFunc(r.Missing, func(a, b Missing) int { return a.Line - b.Line })
}
