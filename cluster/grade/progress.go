package grade

import (
	"math"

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
	// missing is the first check that has failed at the last step.
	missing command.Command
}

// check is a check of a Task.
type check struct {
	command.Command
	holds func(lab *cluster.Lab, step int) (bool, error)
	// heldAt is the step that a check such as "happened" has found.
	heldAt int
}

func newProgress(t *Task) *progress {
	prepare := func(c command.Command) check { return check{c, c.StepCheck(), never} }
	return &progress{checks: say.Each(t.Checks, prepare), always: say.Each(t.Always, prepare), ordered: t.Limits.ordered(), decidedAt: never}
}

func (p *progress) reached() bool { return p.decidedAt != never && p.broken == "" }

// forgetAfter forgets the steps that the student has taken back.
func (p *progress) forgetAfter(step int) {
	if p.decidedAt > step {
		p.decidedAt, p.broken = never, ""
	}
	for i := range p.checks {
		if p.checks[i].heldAt > step {
			p.checks[i].heldAt = never
		}
	}
}

// see judges a step, which replaces all steps from its number on.
func (p *progress) see(lab *cluster.Lab, step int) error {
	p.forgetAfter(step - 1)
	if p.decidedAt != never {
		return nil
	}
	for _, c := range p.always {
		if holds, err := c.holds(lab, step); !holds {
			p.decidedAt, p.broken = step, c.Condition().String()
			return err
		}
	}
	all := true
	for i := 0; i < len(p.checks) && (all || !p.ordered); i++ {
		holds, err := p.checks[i].see(lab, step)
		if err != nil {
			return err
		}
		if all && !holds {
			all, p.missing = false, p.checks[i].Command
		}
	}
	if all {
		p.decidedAt = step
	}
	return nil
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
