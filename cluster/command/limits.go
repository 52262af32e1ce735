package command

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// Admit returns an error if the arguments "without", "only" or "faults" forbid a command after this number of faults.
// limits are the arguments of "student" or "can".
func Admit(limits Args, c Command, faults int) error {
	spec, form := c.Whole().Spec, c.Whole().faultyForm()
	most, isLimited := limits["faults"].(int)
	equivalent := findForbiddenEquivalent(limits, c.Whole())
	switch {
	case slices.Contains(limits.names("without"), spec.Name):
		return say.Errorf("%s: the goal does not allow this command", spec.Name)
	case slices.Contains(limits.names("without"), form):
		return say.Errorf("%s: the goal does not allow this command", form)
	case equivalent != "":
		return say.Errorf("%s: this counts as %s, which the goal does not allow", spec.Name, equivalent)
	case leavesOut(limits, spec) && !namesForm(limits, form):
		return say.Errorf("%s: the goal does not allow this command; it allows %s, and running the cluster", spec.Name, strings.Join(limits.names("only"), ", "))
	case isLimited && c.IsFault() && faults >= most:
		return say.Errorf("%s: this is fault %d; the goal allows %d", spec.Name, faults+1, most)
	}
	return nil
}

// findForbiddenEquivalent returns a command in "without" whose effect c has, "" for none.
func findForbiddenEquivalent(limits Args, c Command) string {
	if c.Spec.actsAs == nil {
		return ""
	}
	for name := range strings.FieldsSeq(c.Spec.actsAs(c.Args)) {
		if slices.Contains(limits.names("without"), name) {
			return name
		}
	}
	return ""
}

// leavesOut reports whether "only" forbids a command.
func leavesOut(limits Args, spec *Spec) bool {
	only := limits.names("only")
	isHarmless := spec.Run == nil || spec.OnlyRunsSchedule() || spec.Does(ChecksSafety, AddsNote)
	isNamed := slices.Contains(only, spec.Name) || slices.Contains(limits.names("allow"), spec.Name)
	return only != nil && !isHarmless && !isNamed
}

// namesForm reports whether "only" or "allow" names the faultyForm of a command.
func namesForm(limits Args, form string) bool {
	return slices.Contains(limits.names("only"), form) || slices.Contains(limits.names("allow"), form)
}

// names returns an argument that is a list of names, nil if the command has no such argument.
func (a Args) names(key string) []string {
	names, _ := a[key].([]string)
	return names
}
