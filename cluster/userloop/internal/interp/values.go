package interp

import (
	"bytes"
	"reflect"
	"unsafe"
)

// A value in a register never changes. Memory is what a pointer, a slice or a map refers to, and reading it makes a copy.

// as returns v as a value of type t. t is an interface, or has the same layout in memory as the type of v: see layouts.
func as(v reflect.Value, t reflect.Type) reflect.Value {
	switch {
	case v.Type() == t:
		return v
	case t.Kind() == reflect.Interface:
		out := reflect.New(t).Elem()
		if v.Kind() == reflect.Interface {
			v = v.Elem()
		}
		if v.IsValid() {
			out.Set(v)
		}
		return out
	case v.Type().Size() != t.Size():
		panic("the layouts differ")
	}
	return reflect.NewAt(t, addressOf(v)).Elem()
}

// clone returns a copy of v at a new address.
func clone(v reflect.Value) reflect.Value {
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

// addressOf returns the address of v, or of a copy if it has none.
func addressOf(v reflect.Value) unsafe.Pointer {
	if !v.CanAddr() {
		v = clone(v)
	}
	return v.Addr().UnsafePointer()
}

// identical reports whether two values of one type have the same bits.
func identical(a, b reflect.Value) bool {
	size := a.Type().Size()
	return bytes.Equal(unsafe.Slice((*byte)(addressOf(a)), size), unsafe.Slice((*byte)(addressOf(b)), size))
}

// tuple returns several values as one, for a register.
func tuple(values ...reflect.Value) reflect.Value { return reflect.ValueOf(values) }

// integer returns an index, a length or a count of any integer type. One that is too large for an int is negative.
func integer(v reflect.Value) int {
	if v.CanInt() {
		return int(v.Int())
	}
	return int(v.Uint())
}

// pointee returns the memory that a pointer refers to.
func (m *Machine) pointee(pointer reflect.Value) reflect.Value {
	if pointer.IsNil() {
		m.panics(nilPointer)
	}
	return pointer.Elem()
}

// element returns an element of a slice, an array or a string.
func (m *Machine) element(of, index reflect.Value) reflect.Value {
	i := integer(index)
	if i < 0 || i >= of.Len() {
		m.Fail(errOutOfRange)
	}
	return of.Index(i)
}
