package interp

import (
	"fmt"
	"go/token"
	"reflect"

	"raftviz/cluster/say"
)

// deferStack is the name of a built-in function of go/ssa: see isDeferStack.
const deferStack = "ssa:deferstack"

// builtins has the built-in functions that go/ssa does not turn into instructions. The result is invalid if there is none.
var builtins = map[string]func(m *Machine, args []reflect.Value) reflect.Value{
	"len":     length,
	"cap":     func(_ *Machine, args []reflect.Value) reflect.Value { return reflect.ValueOf(args[0].Cap()) },
	"min":     func(_ *Machine, args []reflect.Value) reflect.Value { return extreme(token.LSS, args) },
	"max":     func(_ *Machine, args []reflect.Value) reflect.Value { return extreme(token.GTR, args) },
	"append":  appendTo,
	"complex": makeComplex,
	"real":    func(_ *Machine, args []reflect.Value) reflect.Value { return partOf(args[0], real(args[0].Complex())) },
	"imag":    func(_ *Machine, args []reflect.Value) reflect.Value { return partOf(args[0], imag(args[0].Complex())) },
	"copy": func(m *Machine, args []reflect.Value) reflect.Value {
		m.noteElementsRead(args[1])
		copied := reflect.Copy(args[0], sliceOf(args[1], args[0].Type()))
		m.accessContent(args[0].Slice(0, copied), writing)
		return reflect.ValueOf(copied)
	},
	"delete": func(m *Machine, args []reflect.Value) (none reflect.Value) {
		m.accessContent(args[0], writing)
		args[0].SetMapIndex(as(args[1], args[0].Type().Key()), none)
		return none
	},
	"clear": func(m *Machine, args []reflect.Value) (none reflect.Value) {
		m.accessContent(args[0], writing)
		args[0].Clear()
		return none
	},
	"close": func(m *Machine, args []reflect.Value) (none reflect.Value) {
		m.scheduler.beforeSync()
		m.synchronise()
		m.releaseTo(args[0])
		args[0].Close()
		m.closes++
		return none
	},
	"print": printLine, "println": printLine,
	"ssa:wrapnilchk": func(m *Machine, args []reflect.Value) reflect.Value {
		m.pointee(args[0])
		return args[0]
	},
	deferStack: nil,
}

func builtin(name string) callee {
	f, ok := builtins[name]
	if !ok {
		panic(&Unsupported{name})
	}
	return func(m *Machine, args []reflect.Value) []reflect.Value { return []reflect.Value{f(m, args)} }
}

func appendTo(m *Machine, args []reflect.Value) reflect.Value {
	if len(args) == 1 {
		return args[0]
	}
	m.noteElementsRead(args[1])
	m.reserve((args[0].Len() + args[1].Len()) * int(args[0].Type().Elem().Size()))
	longer := reflect.AppendSlice(args[0], sliceOf(args[1], args[0].Type()))
	if longer.Cap() != args[0].Cap() {
		m.keepNew(longer)
	}
	m.accessContent(longer.Slice(args[0].Len(), longer.Len()), writing)
	return longer
}

// length is len. The length of a channel tells a goroutine what others have done.
func length(m *Machine, args []reflect.Value) reflect.Value {
	if args[0].Kind() == reflect.Chan {
		m.scheduler.beforeSync()
		m.acquireFrom(args[0])
	}
	return reflect.ValueOf(args[0].Len())
}

// makeComplex is the function complex.
func makeComplex(_ *Machine, args []reflect.Value) reflect.Value {
	number := complex(args[0].Float(), args[1].Float())
	if args[0].Kind() == reflect.Float32 {
		return reflect.ValueOf(complex64(number))
	}
	return reflect.ValueOf(number)
}

// partOf returns the real or imaginary part of a complex number in the type that fits the number.
func partOf(number reflect.Value, part float64) reflect.Value {
	if number.Kind() == reflect.Complex64 {
		return reflect.ValueOf(float32(part))
	}
	return reflect.ValueOf(part)
}

// sliceOf returns the second argument of append or copy as a slice of type t. It can be a string.
func sliceOf(v reflect.Value, t reflect.Type) reflect.Value {
	if v.Kind() == reflect.String {
		return v.Convert(t)
	}
	return as(v, t)
}

// extreme returns the minimum or the maximum.
func extreme(op token.Token, args []reflect.Value) reflect.Value {
	best := args[0]
	for _, v := range args[1:] {
		switch {
		case v.CanFloat() && op == token.LSS: // NaN and -0 have their own rules
			best = reflect.ValueOf(min(best.Float(), v.Float())).Convert(v.Type())
		case v.CanFloat():
			best = reflect.ValueOf(max(best.Float(), v.Float())).Convert(v.Type())
		case ordered(op, v, best):
			best = v
		}
	}
	return best
}

// printLine stands for print and println, whose format Go leaves open.
func printLine(m *Machine, args []reflect.Value) (none reflect.Value) {
	m.Print(fmt.Sprintln(say.Each(args, reflect.Value.Interface)...))
	return none
}
