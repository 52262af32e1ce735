package interp

import (
	"fmt"
	"go/types"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/tools/go/ssa"

	"raftviz/cluster/say"
)

// iterator returns the next key and value of a range over a string or a map. The key is invalid at the end.
type iterator func() (key, value reflect.Value)

func (m *Machine) iterate(x reflect.Value) iterator {
	if x.Kind() == reflect.Map {
		return m.iterateMap(x)
	}
	text, at := x.String(), 0
	return func() (key, value reflect.Value) {
		if at == len(text) {
			return key, value
		}
		r, size := utf8.DecodeRuneInString(text[at:])
		at += size
		return reflect.ValueOf(at - size), reflect.ValueOf(r)
	}
}

// iterateMap begins each range at another key, as Go does, so that a file which needs one order fails. But the orders are the
// same in each run, unless the keys are addresses.
func (m *Machine) iterateMap(x reflect.Value) iterator {
	type entry struct {
		key  reflect.Value
		text string
	}
	m.accessContent(x, reading)
	var all []entry
	for _, key := range x.MapKeys() {
		if !equal(key, key) {
			m.refuse(say.Word("a range over a map with the key NaN"))
		}
		all = append(all, entry{key, keyText(key.Interface())})
	}
	slices.SortFunc(all, func(a, b entry) int { return strings.Compare(a.text, b.text) })
	if len(all) > 1 {
		m.mapRanges++
		first := m.mapRanges % len(all)
		all = slices.Concat(all[first:], all[:first])
	}
	return func() (key, value reflect.Value) {
		for len(all) > 0 {
			e := all[0]
			all = all[1:]
			if now := x.MapIndex(e.key); now.IsValid() { // the body can change and delete entries
				return e.key, now
			}
		}
		return key, value
	}
}

// keyText returns a text by which keys can be sorted. It calls no method of the file.
func keyText(key any) string {
	if b, ok := key.(boxed); ok {
		return fmt.Sprintf("%s %#v", b.t.name, b.value)
	}
	return fmt.Sprintf("%T %#[1]v", key)
}

func (c *compiler) next(v *ssa.Next) expression {
	it := c.operand(v.Iter)
	keyType, valueType := reflect.TypeFor[int](), reflect.TypeFor[rune]()
	if m, ok := v.Iter.(*ssa.Range).X.Type().Underlying().(*types.Map); ok {
		keyType, valueType = c.of(m.Key()), c.of(m.Elem())
	}
	return func(f *frame) reflect.Value {
		key, value := it(f).Interface().(iterator)()
		if !key.IsValid() {
			return tuple(reflect.ValueOf(false), reflect.Zero(keyType), reflect.Zero(valueType))
		}
		return tuple(reflect.ValueOf(true), as(key, keyType), as(value, valueType))
	}
}
