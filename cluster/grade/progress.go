package grade

import (
	"cmp"
	"math"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
)

// never is the step of something that has not happened.
const never = math.MaxInt

// progress applies the checks of a Task to each step of an attempt. It reads each step once, so the cluster can drop it.
type progress struct {
	checks, always []check
	ordered        bool
	// decidedAt is the step at which all checks held, or at which the condition `broken` did not.
	decidedAt int
	broken    string
	// isConfirmed is set once Attempt.confirmGoal has judged the moves up to decidedAt.
	isConfirmed bool
	// missing is the first check that has failed at the last step.
	missing command.Command
	// changes has each step at which other parts hold than before.
	changes []change
}

type change struct {
	step int
	held Held
}

// check is a check of a Task.
type check struct {
	command.Command
	holds func(lab *cluster.Lab, step int) (bool, error)
	// heldAt is the step that a check such as "happened" has found.
	heldAt int
}

// newProgress returns the progress of an attempt that begins now. start is the last step of the setup.
func newProgress(t *Task, start int) *progress {
	prepare := func(c command.Command) check { return check{c, stepCheckFrom(start, c), never} }
	return &progress{checks: say.Each(t.Checks, prepare), always: say.Each(t.Always, prepare), ordered: t.Limits.ordered(), decidedAt: never}
}

// stepCheckFrom is Command.StepCheck for an attempt. The state after the setup counts, but a get in its last step does not.
func stepCheckFrom(start int, c command.Command) func(*cluster.Lab, int) (bool, error) {
	holds := c.StepCheck()
	return func(lab *cluster.Lab, step int) (bool, error) {
		if step == start && c.Spec.Does(command.SearchesGets) {
			return false, nil
		}
		return holds(lab, step)
	}
}

func (p *progress) reached() bool { return p.decidedAt != never && p.broken == "" }

// stillHolds reports whether all checks hold at a step after the goal was reached.
func (p *progress) stillHolds(lab *cluster.Lab, step int) bool {
	return !slices.ContainsFunc(p.checks, func(c check) bool {
		holds, err := c.see(lab, step)
		return !holds || err != nil
	})
}

// forgetAfter forgets the steps that the student has taken back.
func (p *progress) forgetAfter(step int) {
	if p.decidedAt > step {
		p.decidedAt, p.broken, p.isConfirmed = never, "", false
	}
	for len(p.changes) > 0 && p.changes[len(p.changes)-1].step > step {
		p.changes = p.changes[:len(p.changes)-1]
	}
	for i := range p.checks {
		if p.checks[i].heldAt > step {
			p.checks[i].heldAt = never
		}
	}
}

// cloneAt returns a copy that has seen the steps up to this one.
func (p progress) cloneAt(step int) *progress {
	p.checks, p.changes = slices.Clone(p.checks), slices.Clone(p.changes)
	p.forgetAfter(step)
	return &p
}

// heldAt returns the parts that held at a step. Before the first step, no part of always is broken.
func (p *progress) heldAt(step int) Held {
	for _, c := range slices.Backward(p.changes) {
		if c.step <= step {
			return c.held
		}
	}
	return ^Held(0) << len(p.checks)
}

// see judges a step, which replaces all steps from its number on. It goes on after a broken condition, so that the student
// still sees which parts hold.
func (p *progress) see(lab *cluster.Lab, step int) error {
	p.forgetAfter(step - 1)
	if p.reached() {
		return nil
	}
	kept, err := p.seeAlways(lab, step)
	met, checkErr := p.seeChecks(lab, step)
	if held := kept | met; held != p.heldAt(step) {
		p.changes = append(p.changes, change{step, held})
	}
	return cmp.Or(err, checkErr)
}

// seeAlways returns the parts of always that have held up to the step.
func (p *progress) seeAlways(lab *cluster.Lab, step int) (kept Held, err error) {
	before := p.heldAt(step - 1)
	for i, c := range p.always {
		part := len(p.checks) + i
		if p.broken != "" && !before.Has(part) {
			continue
		}
		holds, failed := c.holds(lab, step)
		err = cmp.Or(err, failed)
		if holds {
			kept |= 1 << part
		} else if p.broken == "" {
			p.decidedAt, p.broken = step, c.Condition().String()
		}
	}
	return kept, err
}

// seeChecks returns the checks that hold at the step. In an ordered task, none counts after one that fails.
func (p *progress) seeChecks(lab *cluster.Lab, step int) (met Held, err error) {
	all := true
	for i := 0; i < len(p.checks) && (all || !p.ordered); i++ {
		switch holds, err := p.checks[i].see(lab, step); {
		case err != nil:
			return met, err
		case holds:
			met |= 1 << i
		case all:
			all, p.missing = false, p.checks[i].Command
		}
	}
	if all && p.broken == "" {
		p.decidedAt = step
	}
	return met, nil
}

// see reports whether the check holds at the next step.
func (c *check) see(lab *cluster.Lab, step int) (bool, error) {
	if c.heldAt != never {
		return true, nil
	}
	holds, err := c.holds(lab, step)
	if holds && c.Spec.Does(command.SearchesSteps, command.SearchesGets) {
		c.heldAt = step
	}
	return holds, err
}
