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

// withoutWrongApplied returns the limits without the word WrongApplied. 0.13.0 admitted each index, so the word makes no other task.
func (l Limits) withoutWrongApplied() Limits {
	l = maps.Clone(l)
	for key, names := range map[string][]string{"only": l.Only(), "allow": l.Allowed()} {
		if slices.Contains(names, WrongApplied) {
			l[key] = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return name == WrongApplied })
		}
	}
	return l
}
