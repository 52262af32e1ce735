package interp

import (
	"cmp"
	"fmt"
	"go/types"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"unsafe"

	"raftviz/cluster/say"
)

// The layout of a type of the file has no names and no methods, so fmt cannot print its parts. This file walks through them
// as fmt does, and leaves numbers, strings and the types of the library to fmt.

// shape is what a printer needs of a type.
type shape struct {
	layout reflect.Type
	// isLeaf is set if fmt can print the layout.
	isLeaf bool
	// parts has the types of the fields, of the key and the element, or of the element.
	parts []*boxType
}

func (c *compiler) shape(t types.Type) shape {
	s := shape{layout: c.of(t)}
	switch t.Underlying().(type) {
	case *types.Basic, *types.Signature, *types.Chan:
		s.isLeaf = true
	case *types.Interface:
	default:
		s.isLeaf = c.library.compiled[t.Underlying()] != nil || c.isExact(t) && !c.contains(t, types.IsInterface)
	}
	if !s.isLeaf {
		s.parts = say.Each(c.parts(t), c.boxType)
	}
	return s
}

var (
	alias = regexp.MustCompile(`\b(any|byte|rune)\b|interface\{\}`)
	// aliases has the names that %T prints for those of go/types.
	aliases = map[string]string{"any": "interface {}", "interface{}": "interface {}", "byte": "uint8", "rune": "int32"}
)

// typeName returns the name of a type for %T.
func typeName(t types.Type) string {
	name := types.TypeString(types.Unalias(t), (*types.Package).Name)
	return alias.ReplaceAllStringFunc(name, func(word string) string { return aliases[word] })
}

// printer prints a value, or a part of one, for a verb.
type printer struct {
	fmt.State
	m     *Machine
	verb  rune
	depth int
	// private is set within a private field, where fmt calls no methods.
	private bool
}

// asGo reports whether the verb is %#v.
func (p printer) asGo() bool { return p.verb == 'v' && p.Flag('#') }

// either writes the first text, or the second one for %#v.
func (p printer) either(plain, asGo string) {
	if p.asGo() {
		plain = asGo
	}
	fmt.Fprint(p, plain)
}

func (p printer) print(t *boxType, v reflect.Value) {
	if p.depth++; p.depth > maxDepth {
		p.m.refuse(say.Word("such a deep recursion"))
	}
	v = as(v, t.layout)
	switch {
	case p.byMethod(boxed{p.m, t, v.Interface()}):
	case t.isLeaf, isBytes(v) && strings.ContainsRune("sqxX", p.verb):
		p.leaf(v.Interface())
	case v.Kind() == reflect.Interface:
		p.content(t, v.Interface())
	case v.Kind() == reflect.Pointer:
		p.pointer(t, v)
	case v.Kind() == reflect.Struct:
		p.fields(t, v)
	case p.asGo() && v.Kind() != reflect.Array && v.IsNil():
		fmt.Fprintf(p, "%s(nil)", t.name)
	case v.Kind() == reflect.Map:
		p.entries(t, v)
	default:
		p.list(t, "[", "]", v.Len(), func(i int) { p.print(t.parts[0], v.Index(i)) })
	}
}

func isBytes(v reflect.Value) bool {
	return (v.Kind() == reflect.Slice || v.Kind() == reflect.Array) && v.Type().Elem().Kind() == reflect.Uint8
}

// byMethod prints a value with its method for the verb, and reports whether it has one.
func (p printer) byMethod(b boxed) bool {
	if p.private {
		return false
	}
	if p.asGo() {
		text, ok := b.callIfItHas("GoString", "[] [string]")
		if ok {
			fmt.Fprint(p, text)
		}
		return ok
	}
	text, ok := b.textFor(p.verb)
	if ok {
		fmt.Fprintf(p, fmt.FormatString(p, p.verb), text)
	}
	return ok
}

// leaf lets fmt print a value. fmt treats a part differently from a whole value, so a part is printed as a field.
func (p printer) leaf(value any) {
	format := fmt.FormatString(p, p.verb)
	if p.depth == 1 {
		fmt.Fprintf(p, format, value)
		return
	}
	var field any = struct{ X any }{value}
	if p.private {
		field = struct{ x any }{value}
	}
	before := "{"
	if p.namesFields() {
		before = ":"
	}
	_, text, _ := strings.Cut(fmt.Sprintf(format, field), before)
	fmt.Fprint(p, strings.TrimSuffix(text, "}"))
}

func (p printer) namesFields() bool { return p.asGo() || p.verb == 'v' && p.Flag('+') }

// content prints the content of an interface.
func (p printer) content(t *boxType, value any) {
	switch value := value.(type) {
	case nil:
		p.either("<nil>", t.name+"(nil)")
	case boxed:
		p.print(value.t, reflect.ValueOf(value.value))
	default:
		p.leaf(value)
	}
}

func (p printer) pointer(t *boxType, v reflect.Value) {
	composite := []reflect.Kind{reflect.Struct, reflect.Slice, reflect.Array, reflect.Map}
	switch {
	case v.IsNil() && p.verb == 'v':
		p.either("<nil>", "("+t.name+")(nil)")
	case p.depth == 1 && slices.Contains(composite, v.Elem().Kind()):
		fmt.Fprint(p, "&")
		p.print(t.parts[0], v.Elem())
	case p.asGo():
		fmt.Fprintf(p, "(%s)(%p)", t.name, v.UnsafePointer())
	default:
		p.leaf(v.UnsafePointer())
	}
}

// list prints count items between brackets.
func (p printer) list(t *boxType, begin, end string, count int, item func(i int)) {
	p.either(begin, t.name+"{")
	for i := range count {
		if i > 0 {
			p.either(" ", ", ")
		}
		item(i)
	}
	p.either(end, "}")
}

func (p printer) fields(t *boxType, v reflect.Value) {
	begin := addressOf(v)
	p.list(t, "{", "}", v.NumField(), func(i int) {
		f, inner := v.Type().Field(i), p
		if p.namesFields() {
			fmt.Fprint(p, f.Name, ":")
		}
		inner.private = p.private || !f.IsExported()
		inner.print(t.parts[i], reflect.NewAt(f.Type, unsafe.Add(begin, f.Offset)).Elem())
	})
}

func (p printer) entries(t *boxType, v reflect.Value) {
	var all [][2]reflect.Value
	for key, value := range v.Seq2() {
		all = append(all, [2]reflect.Value{key, value})
	}
	slices.SortFunc(all, func(a, b [2]reflect.Value) int { return compareKeys(a[0], b[0]) })
	p.list(t, "map[", "]", len(all), func(i int) {
		p.print(t.parts[0], all[i][0])
		fmt.Fprint(p, ":")
		p.print(t.parts[1], all[i][1])
	})
}

// compareKeys orders numbers, strings and their structs as fmt does, and other keys by their text.
func compareKeys(a, b reflect.Value) (order int) {
	switch {
	case a.Kind() == reflect.Struct:
		for i := range a.NumField() {
			order = cmp.Or(order, compareKeys(a.Field(i), b.Field(i)))
		}
		return order
	case a.CanInt():
		return cmp.Compare(a.Int(), b.Int())
	case a.CanUint():
		return cmp.Compare(a.Uint(), b.Uint())
	case a.CanFloat():
		return cmp.Compare(a.Float(), b.Float())
	}
	return strings.Compare(fmt.Sprint(a), fmt.Sprint(b))
}
