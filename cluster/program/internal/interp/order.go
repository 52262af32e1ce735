package interp

import (
	"go/token"
	"slices"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// In f(x, g()), Go does not define whether x is read before or after the call of g. go/ssa reads it before, and Go's compiler
// mostly after. So a statement is refused at the moment when the order makes a difference.

// orderCheck returns the check that follows the instruction at index `at` of a block, nil for none.
func (c *compiler) orderCheck(block []ssa.Instruction, at int) instruction {
	call, ok := block[at].(*ssa.Call)
	if _, isMarker := markedLine(block[at]); !ok || isMarker || !canWrite(call) {
		return nil
	}
	type read struct{ then, now expression }
	var reads []read
	for _, in := range slices.Backward(block[:at]) {
		if _, isMarker := markedLine(in); isMarker {
			break
		}
		if v, ok := in.(ssa.Value); ok && readsMemory(v) && isUsedIn(v, block[at+1:]) {
			reads = append(reads, read{c.operand(v), c.expression(v)})
		}
	}
	if reads == nil {
		return nil
	}
	return func(f *frame) {
		for _, r := range reads {
			if !identical(r.then(f), r.now(f)) {
				f.refuse(say.Word("a statement that reads a variable and calls a function that changes it, because Go leaves their order open; write two statements"))
			}
		}
	}
}

func canWrite(call *ssa.Call) bool {
	b, ok := call.Call.Value.(*ssa.Builtin)
	return !ok || b.Name() == "append" || b.Name() == "copy"
}

func readsMemory(v ssa.Value) bool {
	switch v := v.(type) {
	case *ssa.UnOp:
		return v.Op == token.MUL
	case *ssa.Lookup:
		return !v.CommaOk
	}
	return false
}

// isUsedIn reports whether one of the instructions uses v, or something that is computed from v without a call.
func isUsedIn(v ssa.Value, later []ssa.Instruction) bool {
	return slices.ContainsFunc(*v.Referrers(), func(user ssa.Instruction) bool {
		if slices.Contains(later, user) {
			return true
		}
		if store, ok := user.(*ssa.Store); ok && store.Val == v { // a literal, or the last arguments of a variadic call
			whole := temporaryOf(store.Addr)
			return whole != nil && isUsedIn(whole, later)
		}
		result, ok := user.(ssa.Value)
		return ok && !is[*ssa.Call](user) && !is[*ssa.Phi](user) && isUsedIn(result, later)
	})
}

// temporaryOf returns the memory without a name that an address is a part of, nil for none.
func temporaryOf(address ssa.Value) ssa.Value {
	switch a := address.(type) {
	case *ssa.FieldAddr:
		return temporaryOf(a.X)
	case *ssa.IndexAddr:
		return temporaryOf(a.X)
	case *ssa.Alloc:
		if a.Comment == "complit" || a.Comment == "slicelit" || a.Comment == "varargs" {
			return a
		}
	}
	return nil
}
