package usercode

// Callee returns the first result of Callees.
//
// Deprecated: use Callees.
func (p *Program) Callee(line int) (f Part, found bool) {
	if callees := p.Callees(line); len(callees) > 0 {
		return callees[0], true
	}
	return f, false
}
