package interp

import (
	"go/types"
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// callee is something that can be called. It owns args. A variadic function gets its last arguments as a slice.
type callee func(m *Machine, args []reflect.Value) []reflect.Value

func (c *compiler) call(v *ssa.Call) expression {
	target, args := c.target(&v.Call)
	if isDeferStack(v) {
		return func(f *frame) reflect.Value { return reflect.ValueOf(unsafe.Pointer(f)) }
	}
	several, isTuple := v.Type().(*types.Tuple)
	if !isTuple {
		t := c.of(v.Type())
		return func(f *frame) reflect.Value { return as(target(f.Machine, args(f))[0], t) }
	}
	results := say.Each(typesOf(several), c.of)
	return func(f *frame) reflect.Value {
		out := target(f.Machine, args(f))
		if len(results) == 0 {
			return reflect.Value{}
		}
		return tuple(allAs(out, slices.Values(results))...)
	}
}

// target returns what a call calls, and its arguments. A value that chooses the callee is the first argument.
func (c *compiler) target(call *ssa.CallCommon) (callee, func(*frame) []reflect.Value) {
	switch fn := call.Value.(type) {
	case *ssa.Builtin:
		return builtin(fn.Name()), c.operands(call.Args)
	case *ssa.Function:
		return c.static(fn), c.operands(call.Args)
	case *ssa.MakeClosure:
		return c.static(fn.Fn.(*ssa.Function)), c.operands(slices.Concat(call.Args, fn.Bindings))
	}
	args := c.operands(append([]ssa.Value{call.Value}, call.Args...))
	if call.IsInvoke() {
		return invoke(call.Method), args
	}
	return callValue, args
}

// static returns a function that is known before the run.
func (c *compiler) static(fn *ssa.Function) callee {
	if fn.Blocks != nil {
		return c.function(fn).call
	}
	compiled, ok := c.library.values[fn.String()]
	if receiver := fn.Signature.Recv(); receiver != nil {
		compiled, ok = compiledMethod(c.of(receiver.Type()), fn.Name())
	}
	if !ok {
		panic(&Unsupported{fn.String()})
	}
	return func(m *Machine, args []reflect.Value) []reflect.Value { return m.callCompiled(compiled, args) }
}

// callValue calls the function that is its first argument.
func callValue(m *Machine, args []reflect.Value) []reflect.Value {
	if args[0].IsNil() {
		m.panics(nilPointer)
	}
	return args[0].Call(allAs(args[1:], args[0].Type().Ins()))
}

// callCompiled calls a function of the library, or a method of the host.
func (m *Machine) callCompiled(fn reflect.Value, args []reflect.Value) (results []reflect.Value) {
	for _, arg := range args {
		m.noteElementsRead(arg)
	}
	t := fn.Type()
	if takesMachine(t) {
		args = slices.Insert(args, 0, reflect.ValueOf(m))
	}
	args = allAs(args, t.Ins())
	_, before := bufferIn(args)
	m.inLibrary = true
	if t.IsVariadic() {
		results = fn.CallSlice(args)
	} else {
		results = fn.Call(args)
	}
	m.inLibrary = false
	if m.err != nil { // the function has recovered from Fail
		panic(m.err)
	}
	buffer, size := bufferIn(args)
	m.keep(buffer, size-before, size)
	m.keepResults(args, results)
	return results
}

// allAs applies as to each value, in place.
func allAs(values []reflect.Value, types func(yield func(reflect.Type) bool)) []reflect.Value {
	i := 0
	for t := range types {
		values[i] = as(values[i], t)
		i++
	}
	return values
}

// compiledMethods has the results of compiledMethod, because reflect takes long to find a method.
var compiledMethods sync.Map

// compiledMethod returns a method as a function whose first parameter is the receiver.
func compiledMethod(t reflect.Type, name string) (fn reflect.Value, ok bool) {
	if name == "Grow" {
		return reflect.ValueOf((*Machine).grow), true
	}
	key := [2]any{t, name}
	if known, ok := compiledMethods.Load(key); ok {
		return known.(reflect.Value), true
	}
	method, ok := t.MethodByName(name)
	if ok {
		compiledMethods.Store(key, method.Func)
	}
	return method.Func, ok
}

// closure compiles a function as a value, with its free variables.
func (c *compiler) closure(fn *ssa.Function, bindings []ssa.Value) expression {
	target, free, t := c.static(fn), c.operands(bindings), c.of(fn.Signature)
	parameters := slices.Values(say.Each(typesOf(fn.Signature.Params()), c.of))
	return func(f *frame) reflect.Value {
		m, bound := f.Machine, free(f)
		return reflect.MakeFunc(t, func(args []reflect.Value) []reflect.Value {
			return allAs(target(m, append(allAs(args, parameters), bound...)), t.Outs())
		})
	}
}

// boundCall compiles the call of a go or defer statement. The function and the arguments are evaluated at once.
func (c *compiler) boundCall(call *ssa.CallCommon) func(*frame) func() {
	target, args := c.target(call)
	return func(f *frame) func() {
		m, values := f.Machine, args(f)
		if call.IsInvoke() && values[0].IsNil() {
			m.panics(nilPointer)
		}
		return func() { target(m, values) }
	}
}

// isDeferStack reports whether v asks for the list of the function's deferred calls. Its value is the *frame.
func isDeferStack(v *ssa.Call) bool {
	b, ok := v.Call.Value.(*ssa.Builtin)
	return ok && b.Name() == deferStack
}

// deferCall compiles a defer statement. In the body of a range over a function, the call belongs to an outer frame.
func (c *compiler) deferCall(in *ssa.Defer) instruction {
	bind, stack := c.boundCall(&in.Call), c.operand(in.DeferStack)
	return func(f *frame) {
		owner := f
		if stack != nil {
			owner = (*frame)(stack(f).UnsafePointer())
		}
		owner.deferred = append(owner.deferred, bind(f))
		f.keep(unsafe.Pointer(owner), recordBytes, len(owner.deferred)*recordBytes)
	}
}

func (f *frame) runDeferred() {
	for _, call := range slices.Backward(f.deferred) {
		call()
	}
	f.deferred = nil
}
