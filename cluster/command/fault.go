package command

import "slices"

// harm says whether a command is a fault. The goal of an exercise can limit the number of faults.
//
// A fault ends or stalls a node, harms its files, or disturbs the network. A command is no fault if it only chooses what
// happens next, or if the operator of a healthy cluster would use it. The RuleBreakers are no faults either, because a
// student needs a permission for them.
//
// The zero value is invalid, so each row of the table must decide.
type harm uint8

const (
	causesNoFault harm = iota + 1
	causesFault
)

// IsFault reports whether the command causes a fault, also behind "first". Unlike Spec.Fault, it considers the
// arguments: "restart 2 alone" is a fault, and "restart 2" is none.
func (c Command) IsFault() bool {
	c = c.Whole()
	if c.Spec == nil {
		return false
	}
	return c.Spec.Fault || c.faultyForm() != ""
}

// faultyForm names the command with the word that makes it a fault, as in "restart-alone". It returns "" if it has no such
// word.
func (c Command) faultyForm() string {
	for _, p := range c.Spec.Params {
		if value, isGiven := c.Args[p.key()]; p.fault && isGiven && value != p.fallback() {
			return c.Spec.Name + "-" + p.key()
		}
	}
	return ""
}

// isFaultyForm reports whether a name is the faultyForm of some command.
func isFaultyForm(name string) bool {
	return slices.ContainsFunc(specs, func(s *Spec) bool {
		return slices.ContainsFunc(s.Params, func(p Param) bool { return p.fault && s.Name+"-"+p.key() == name })
	})
}
