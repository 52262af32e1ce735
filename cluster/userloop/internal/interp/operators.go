package interp

import (
	"cmp"
	"go/token"
	"go/types"
	"reflect"

	"golang.org/x/tools/go/ssa"
)

// Numbers are computed with 64 bits. Setting the result drops the bits that its type lacks, as an overflow does.

func (c *compiler) binary(v *ssa.BinOp) expression {
	right := v.Y
	if right.Type() == types.Typ[types.UntypedNil] { // case nil
		right = ssa.NewConst(nil, v.X.Type())
	}
	x, y, t := c.operand(v.X), c.operand(right), c.of(v.Type())
	switch v.Op {
	case token.EQL, token.NEQ:
		return func(f *frame) reflect.Value { return as(reflect.ValueOf(equal(x(f), y(f)) == (v.Op == token.EQL)), t) }
	case token.LSS, token.LEQ, token.GTR, token.GEQ:
		return func(f *frame) reflect.Value { return as(reflect.ValueOf(ordered(v.Op, x(f), y(f))), t) }
	case token.SHL, token.SHR:
		return func(f *frame) reflect.Value { return f.shift(v.Op, x(f), y(f)) }
	}
	return func(f *frame) reflect.Value { return f.compute(v.Op, x(f), y(f), t) }
}

func equal(x, y reflect.Value) bool {
	switch x.Kind() {
	case reflect.Slice, reflect.Map, reflect.Func: // one of them is the constant nil
		return x.IsNil() == y.IsNil()
	}
	return x.Interface() == as(y, x.Type()).Interface()
}

func ordered(op token.Token, x, y reflect.Value) bool {
	switch {
	case x.CanInt():
		return compare(op, x.Int(), y.Int())
	case x.CanUint():
		return compare(op, x.Uint(), y.Uint())
	case x.CanFloat():
		return compare(op, x.Float(), y.Float())
	}
	return compare(op, x.String(), y.String())
}

func compare[T cmp.Ordered](op token.Token, x, y T) bool {
	switch op {
	case token.LSS:
		return x < y
	case token.LEQ:
		return x <= y
	case token.GTR:
		return x > y
	}
	return x >= y
}

func (m *Machine) compute(op token.Token, x, y reflect.Value, t reflect.Type) reflect.Value {
	out := reflect.New(t).Elem()
	switch {
	case x.CanInt():
		out.SetInt(integerResult(op, x.Int(), y.Int()))
	case x.CanUint():
		out.SetUint(integerResult(op, x.Uint(), y.Uint()))
	case x.CanFloat():
		out.SetFloat(numberResult(op, x.Float(), y.Float()))
	case x.CanComplex():
		out.SetComplex(numberResult(op, x.Complex(), y.Complex()))
	default:
		if m.allocate(y.Len(), 1); x.Len() > maxAllocated { // x is often the result so far
			m.refuse(tooMuchMemory(maxAllocated))
		}
		out.SetString(x.String() + y.String())
		m.keepNew(out)
	}
	return out
}

func integerResult[T int64 | uint64](op token.Token, x, y T) T {
	switch op {
	case token.REM:
		return x % y
	case token.AND:
		return x & y
	case token.OR:
		return x | y
	case token.XOR:
		return x ^ y
	case token.AND_NOT:
		return x &^ y
	}
	return numberResult(op, x, y)
}

func numberResult[T int64 | uint64 | float64 | complex128](op token.Token, x, y T) T {
	switch op {
	case token.ADD:
		return x + y
	case token.SUB:
		return x - y
	case token.MUL:
		return x * y
	}
	return x / y
}

func (m *Machine) shift(op token.Token, x, y reflect.Value) reflect.Value {
	if y.CanInt() && y.Int() < 0 {
		m.panics("negative shift amount")
	}
	count, out := uint(integer(y)), reflect.New(x.Type()).Elem()
	switch {
	case x.CanInt() && op == token.SHL:
		out.SetInt(x.Int() << count)
	case x.CanInt():
		out.SetInt(x.Int() >> count)
	case op == token.SHL:
		out.SetUint(x.Uint() << count)
	default:
		out.SetUint(x.Uint() >> count)
	}
	return out
}

// negate computes !x, -x and ^x.
func negate(op token.Token, x reflect.Value, t reflect.Type) reflect.Value {
	out := reflect.New(t).Elem()
	switch {
	case op == token.NOT:
		out.SetBool(!x.Bool())
	case x.CanFloat():
		out.SetFloat(-x.Float())
	case x.CanComplex():
		out.SetComplex(-x.Complex())
	case x.CanInt() && op == token.SUB:
		out.SetInt(-x.Int())
	case x.CanInt():
		out.SetInt(^x.Int())
	case op == token.SUB:
		out.SetUint(-x.Uint())
	default:
		out.SetUint(^x.Uint())
	}
	return out
}
