package interp

import (
	"go/types"
	"reflect"
	"slices"
	"unsafe"

	"golang.org/x/tools/go/types/typeutil"

	"raftviz/cluster/say"
)

// layouts finds for each type of a file a type of package reflect with the same layout in memory. A type of the library
// is itself. A type of the file loses its name and its methods: see boxed. Each interface is any.
type layouts struct {
	library *Library
	known   typeutil.Map
}

var (
	anyType     = reflect.TypeFor[any]()
	pointerType = reflect.TypeFor[unsafe.Pointer]()
)

var basicTypes = func() map[types.BasicKind]reflect.Type {
	all := map[types.BasicKind]reflect.Type{types.UnsafePointer: pointerType}
	for _, zero := range []any{
		false, "", 0, int8(0), int16(0), int32(0), int64(0), uint(0), uint8(0), uint16(0), uint32(0), uint64(0), uintptr(0), float32(0), 0.0,
		complex64(0), 0i,
	} {
		t := reflect.TypeOf(zero)
		all[types.Universe.Lookup(t.Name()).Type().(*types.Basic).Kind()] = t
	}
	return all
}()

// of returns the layout of a type. It panics with an *Unsupported if there is none.
func (l *layouts) of(t types.Type) reflect.Type {
	t = types.Unalias(types.Default(t))
	if compiled := l.library.compiled[t]; compiled != nil {
		return compiled
	}
	if known, ok := l.known.At(t).(reflect.Type); ok {
		return known
	}
	layout := l.build(t)
	l.known.Set(t, layout)
	return layout
}

func (l *layouts) build(t types.Type) reflect.Type {
	switch t := t.(type) {
	case *types.Basic:
		if basic := basicTypes[t.Kind()]; basic != nil {
			return basic
		}
	case *types.Named:
		return l.of(t.Underlying())
	case *types.Interface:
		return anyType
	case *types.Pointer:
		return reflect.PointerTo(l.part(t.Elem()))
	case *types.Slice:
		return reflect.SliceOf(l.part(t.Elem()))
	case *types.Map:
		return reflect.MapOf(l.part(t.Key()), l.part(t.Elem()))
	case *types.Chan:
		return reflect.ChanOf(reflect.BothDir, l.part(t.Elem()))
	case *types.Array:
		element := l.part(t.Elem())
		if t.Len() > maxAllocated/int64(max(element.Size(), 1)) {
			panic(&Unsupported{tooMuchMemory(maxAllocated)})
		}
		return reflect.ArrayOf(int(t.Len()), element)
	case *types.Struct:
		return reflect.StructOf(say.Each(slices.Collect(t.Fields()), l.field))
	case *types.Signature:
		return reflect.FuncOf(say.Each(typesOf(t.Params()), l.part), say.Each(typesOf(t.Results()), l.part), false)
	}
	panic(&Unsupported{say.New("the type %s", t.String())})
}

func (l *layouts) field(v *types.Var) reflect.StructField {
	f := reflect.StructField{Name: v.Name(), Type: l.part(v.Type())}
	if !v.Exported() {
		f.PkgPath = "main"
	}
	return f
}

// part returns the layout of a type within another one. Package reflect cannot make a type that contains itself. So a
// reference that leads back to its own type is replaced by another reference of the same size.
func (l *layouts) part(t types.Type) reflect.Type {
	var reference reflect.Type
	switch t.Underlying().(type) {
	case *types.Pointer, *types.Map, *types.Chan, *types.Signature:
		reference = pointerType
	case *types.Slice:
		reference = reflect.SliceOf(pointerType)
	}
	if reference != nil && l.isRecursive(t) {
		return reference
	}
	return l.of(t)
}

func (l *layouts) isRecursive(t types.Type) bool {
	return l.contains(t, func(part types.Type) bool { return types.Identical(part, t) })
}

// contains reports whether a part of t matches, at any depth. It does not look into the types of the library.
func (l *layouts) contains(t types.Type, matches func(types.Type) bool) bool {
	var seen typeutil.Map
	for open := l.parts(t); len(open) > 0; open = open[1:] {
		switch part := open[0]; {
		case seen.Set(part, true) != nil:
		case matches(part):
			return true
		default:
			open = append(open, l.parts(part)...)
		}
	}
	return false
}

// parts returns the types from which t is made.
func (l *layouts) parts(t types.Type) []types.Type {
	if l.library.compiled[types.Unalias(t)] != nil {
		return nil
	}
	switch t := t.Underlying().(type) {
	case *types.Map:
		return []types.Type{t.Key(), t.Elem()}
	case interface{ Elem() types.Type }:
		return []types.Type{t.Elem()}
	case *types.Struct:
		return say.Each(slices.Collect(t.Fields()), (*types.Var).Type)
	case *types.Signature:
		return append(typesOf(t.Params()), typesOf(t.Results())...)
	}
	return nil
}

// isExact reports whether the layout of t is the type that compiled Go has.
func (l *layouts) isExact(t types.Type) bool {
	isOwn := func(t types.Type) bool {
		switch t := types.Unalias(t).(type) {
		case *types.Named:
			return l.library.compiled[t] == nil
		case *types.Interface:
			return !t.Empty()
		case *types.Struct, *types.Signature, *types.Chan:
			return true
		}
		return false
	}
	return !isOwn(t) && !l.contains(t, isOwn)
}

func typesOf(t *types.Tuple) []types.Type {
	return say.Each(slices.Collect(t.Variables()), (*types.Var).Type)
}
