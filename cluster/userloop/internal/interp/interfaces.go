package interp

import (
	"fmt"
	"go/types"
	"reflect"
	"slices"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// boxed is a value in an interface whose layout does not tell its type. Other values are in an interface as they are.
type boxed struct {
	m     *Machine
	t     *boxType
	value any
}

// boxType is the type of a boxed value. There is one for each type, so == compares boxed values as Go does.
type boxType struct {
	name string
	// methods has the methods by their Id.
	methods map[string]method
	shape
}

type method struct {
	signature *types.Signature
	call      callee
}

func (c *compiler) boxType(t types.Type) *boxType {
	if known, ok := c.boxes.At(t).(*boxType); ok {
		return known
	}
	b := &boxType{name: typeName(t), methods: map[string]method{}}
	c.boxes.Set(t, b)
	b.shape = c.shape(t)
	if c.isExact(t) || types.IsInterface(t) { // it is only a part of a boxed value
		return b
	}
	for s := range c.program.MethodSets.MethodSet(t).Methods() {
		if signature := s.Type().(*types.Signature); signature.TypeParams().Len() == 0 { // no interface has a generic method
			b.methods[s.Obj().Id()] = method{signature, c.static(c.program.MethodValue(s))}
		}
	}
	return b
}

func (c *compiler) makeInterface(v *ssa.MakeInterface) expression {
	x, t := c.operand(v.X), types.Default(v.X.Type())
	if layout := c.of(t); c.isExact(t) {
		return func(f *frame) reflect.Value { return as(as(x(f), layout), anyType) }
	}
	box := c.boxType(t)
	return func(f *frame) reflect.Value {
		return as(reflect.ValueOf(boxed{f.Machine, box, x(f).Interface()}), anyType)
	}
}

// invoke returns a call of a method of the interface that is the first argument.
func invoke(method *types.Func) callee {
	id, name := method.Id(), method.Name()
	return func(m *Machine, args []reflect.Value) []reflect.Value {
		if args[0].IsNil() {
			m.panics(nilPointer)
		}
		if b, ok := args[0].Interface().(boxed); ok {
			args[0] = reflect.ValueOf(b.value)
			return b.t.methods[id].call(m, args)
		}
		args[0] = args[0].Elem()
		fn, _ := compiledMethod(args[0].Type(), name)
		return m.callCompiled(fn, args)
	}
}

func (c *compiler) typeAssert(v *ssa.TypeAssert) expression {
	x, t, holds := c.operand(v.X), c.of(v.AssertedType), c.hasType(v.AssertedType)
	name := types.TypeString(v.AssertedType, (*types.Package).Name)
	return func(f *frame) reflect.Value {
		dynamic, value := x(f).Interface(), x(f)
		ok := dynamic != nil && holds(dynamic)
		switch {
		case !ok && !v.CommaOk:
			f.panics("interface conversion: the value is no " + name)
		case !ok:
			value = reflect.Zero(t)
		case t != anyType:
			value = as(reflect.ValueOf(Unboxed(dynamic)), t)
		}
		if v.CommaOk {
			return tuple(value, reflect.ValueOf(ok))
		}
		return value
	}
}

// hasType returns a test for the content of an interface, which is not nil.
func (c *compiler) hasType(t types.Type) func(any) bool {
	if wanted, ok := t.Underlying().(*types.Interface); ok {
		methods := slices.Collect(wanted.Methods())
		return func(v any) bool {
			return !slices.ContainsFunc(methods, func(m *types.Func) bool { return !c.library.hasMethod(v, m) })
		}
	}
	if layout := c.of(t); c.isExact(t) {
		return func(v any) bool { return reflect.TypeOf(v) == layout }
	}
	box := c.boxType(t)
	return func(v any) bool {
		b, ok := v.(boxed)
		return ok && b.t == box
	}
}

func (l *Library) hasMethod(v any, wanted *types.Func) bool {
	var signature *types.Signature
	if b, ok := v.(boxed); ok {
		signature = b.t.methods[wanted.Id()].signature
	} else if fn, ok := compiledMethod(reflect.TypeOf(v), wanted.Name()); ok {
		signature = l.signature(nil, fn.Type(), 1)
	}
	return signature != nil && types.Identical(signature, wanted.Signature())
}

// Unboxed returns the content of an interface that a compiled function has got from a file. A value with a type of the file
// has no name and no methods then.
func Unboxed(v any) any {
	if b, ok := v.(boxed); ok {
		return b.value
	}
	return v
}

// callIfItHas calls a method with these types of parameters and this type of result. ok is false if the value has none.
func (b boxed) callIfItHas(name, signature string, args ...any) (result any, ok bool) {
	method, ok := b.t.methods[name]
	if !ok || typesText(method.signature) != signature {
		return nil, false
	}
	values := append([]reflect.Value{reflect.ValueOf(b.value)}, say.Each(args, func(a any) reflect.Value { return as(reflect.ValueOf(a), anyType) })...)
	return method.call(b.m, values)[0].Interface(), true
}

// typesText returns the types of the parameters and results, as in "[error] [bool]".
func typesText(s *types.Signature) string {
	return fmt.Sprint(typesOf(s.Params()), typesOf(s.Results()))
}
