package interp

import (
	"go/token"
	"slices"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// In f(x, g()), Go does not define whether x is read before or after the call of g. go/ssa reads it before, and Go's compiler
// mostly after. Saved sessions depend on this choice: a variable that is used as it is gets read after the call, and a value
// that is computed from it, or that an assignment needs, before.
// Host.Strict refuses a statement at the moment when the order makes a difference.

// orderCheck returns the check that follows the instruction at index `at` of a block, nil for none.
func (c *compiler) orderCheck(block []ssa.Instruction, at int) instruction {
	call, ok := block[at].(*ssa.Call)
	if _, isMarker := markedPlace(block[at]); !ok || isMarker || !canWrite(call) {
		return nil
	}
	type read struct {
		then, now expression
		again     []instruction
	}
	var reads []read
	for _, in := range slices.Backward(block[:at]) {
		if _, isMarker := markedPlace(in); isMarker {
			break
		}
		if v, ok := in.(ssa.Value); ok && readsMemory(v) && isUsedIn(v, block[at+1:]) {
			reads = append(reads, read{c.operand(v), c.expression(v), c.readAgain(in, block[:at])})
		}
	}
	if reads == nil {
		return nil
	}
	return func(f *frame) {
		for _, r := range reads {
			if identical(r.then(f), r.now(f)) {
				continue
			}
			if f.Strict {
				f.refuse(say.Word("a statement that reads a variable and calls a function that changes it, because Go leaves their order open; write two statements"))
			}
			for _, do := range r.again {
				do(f)
			}
		}
	}
}

// readAgain returns the instructions that repeat a read of a variable, and those of `done` that have only copied its value.
func (c *compiler) readAgain(in ssa.Instruction, done []ssa.Instruction) (again []instruction) {
	if !slices.Contains(done, in) || !onlyCopies(in) || isAssigned(in) {
		return nil
	}
	again = append(again, c.instruction(in))
	if v, ok := in.(ssa.Value); ok {
		for _, user := range *v.Referrers() {
			again = append(again, c.readAgain(user, done)...)
		}
	}
	return again
}

// isAssigned reports whether an assignment uses a value as an index on its left, or stores it in an older variable.
func isAssigned(in ssa.Instruction) bool {
	v, ok := in.(ssa.Value)
	return ok && slices.ContainsFunc(*v.Referrers(), func(user ssa.Instruction) bool {
		switch user := user.(type) {
		case *ssa.IndexAddr:
			return user.Index == v
		case *ssa.Store:
			variable, isLocal := user.Addr.(*ssa.Alloc)
			isNewOrResult := isLocal && (variable.Pos() == user.Pos() || variable.Comment == "")
			return temporaryOf(user.Addr) == nil && !isNewOrResult
		}
		return false
	})
}

func onlyCopies(in ssa.Instruction) bool {
	switch in := in.(type) {
	case *ssa.UnOp:
		return in.Op == token.MUL
	case *ssa.Store:
		return temporaryOf(in.Addr) != nil
	}
	return is[*ssa.MakeInterface](in) || is[*ssa.ChangeInterface](in)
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
