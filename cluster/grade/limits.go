package grade

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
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
	most, _ := l.Faults()
	switch {
	case spec.SetsBehaviour() && !l.allows(spec.Name), spec.Does(command.GivesState), slices.Contains(l.Without(), spec.Name):
		return say.Errorf("%s: the goal does not allow this command", spec.Name)
	case l.leavesOut(spec):
		return say.Errorf("%s: the goal does not allow this command; it allows %s, and running the cluster", spec.Name, strings.Join(l.Only(), ", "))
	case c.IsFault() && faults >= most:
		return say.Errorf("%s: this is fault %d; the goal allows %d", spec.Name, faults+1, most)
	}
	return nil
}

// leavesOut reports whether "only" forbids a command.
func (l Limits) leavesOut(spec *command.Spec) bool {
	isHarmless := spec.Run == nil || spec.OnlyRunsSchedule() || spec.Does(command.ChecksSafety, command.AddsNote)
	isNamed := slices.Contains(l.Only(), spec.Name) || l.allows(spec.Name)
	return l.Only() != nil && !isHarmless && !isNamed
}
