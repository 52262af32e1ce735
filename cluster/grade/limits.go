package grade

import (
	"maps"
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
)

// Limits are the arguments of the command "student". They say what a student may do.
type Limits command.Args

// Faults returns the number of faults that a student may cause. limited is false if the goal names none.
func (l Limits) Faults() (count int, limited bool) {
	count = command.Args(l).Int("faults")
	return count, count < command.MaxFaults
}

// Allowed returns the settings and the commands that need a permission, and have it.
func (l Limits) Allowed() []string { return l["allow"].([]string) }

// Only returns the commands that a student may use besides those that run the schedule, nil for all.
func (l Limits) Only() []string { return l["only"].([]string) }

// Without returns the commands that a student may not use.
func (l Limits) Without() []string { return l["without"].([]string) }

func (l Limits) ordered() bool { return command.Args(l).Bool("ordered") }

func (l Limits) allows(name string) bool { return slices.Contains(l.Allowed(), name) }

// Admit returns an error if a student who has caused this number of faults may not run a command.
func (l Limits) Admit(c command.Command, faults int) error {
	spec := c.Whole().Spec
	if r, _ := c.Whole().Args["RULE"].(rule.Rule); spec.SetsBehaviour() && rule.Algorithm.Has(r) {
		return l.admitRule(spec, r)
	}
	if spec.SetsBehaviour() && !l.allows(spec.Name) || spec.Does(command.GivesState) {
		return say.Errorf("%s: the goal does not allow this command", spec.Name)
	}
	return command.Admit(command.Args(l), c, faults)
}

// admitRule is Admit for a command that breaks or obeys a rule of the algorithm. The goal must name the rule itself.
func (l Limits) admitRule(spec *command.Spec, r rule.Rule) error {
	switch {
	case slices.Contains(l.Without(), spec.Name):
		return say.Errorf("%s: the goal does not allow this command", spec.Name)
	case !l.allows(r.String()):
		return say.Errorf("%s: the goal does not allow the rule %v", spec.Name, r)
	}
	return nil
}

// wrongApplied is the word in "only" or "allow" that admits a Config.Applied which breaks raft's contract.
const wrongApplied = "restart-applied"

// restrict returns an admitted command as a student's cluster runs it. Only that cluster knows whether an index is wrong.
func (l Limits) restrict(c command.Command) command.Command {
	if !c.Whole().Spec.Does(command.Restarts) || l.allows(wrongApplied) || slices.Contains(l.Only(), wrongApplied) {
		return c
	}
	p := c.Pin()
	p.RefusesWrongApplied = true
	return c.WithPin(p)
}

// withoutWrongApplied returns the limits without that word. 0.13.0 admitted each index, so the word makes no other task.
func (l Limits) withoutWrongApplied() Limits {
	l = maps.Clone(l)
	for key, names := range map[string][]string{"only": l.Only(), "allow": l.Allowed()} {
		if slices.Contains(names, wrongApplied) {
			l[key] = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == wrongApplied })
		}
	}
	return l
}
