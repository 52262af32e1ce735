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
	hasFaultFlag := slices.ContainsFunc(c.Spec.Params, func(p Param) bool { return p.fault && c.Args.Bool(p.key()) })
	return c.Spec.Fault || hasFaultFlag
}
