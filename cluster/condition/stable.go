package condition

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"raftviz/cluster/say"
)

// This file removes the order of Go's maps and the addresses of values from all results, so that a replay has the same ones.

// listings has the builtins that list a map. Each function gets the sorted pairs, and returns the same type as expr does.
var listings = map[string]func([]pair) any{
	"keys":    func(ps []pair) any { return say.Each(ps, func(p pair) any { return p.key }) },
	"values":  func(ps []pair) any { return say.Each(ps, func(p pair) any { return p.value }) },
	"toPairs": func(ps []pair) any { return say.Each(ps, func(p pair) [2]any { return [2]any{p.key, p.value} }) },
}

// stabilizer replaces the builtins whose results differ between runs.
type stabilizer struct {
	*reader
	meter *meter
}

// Visit implements ast.Visitor.
func (s stabilizer) Visit(at *ast.Node) {
	n, ok := (*at).(*ast.BuiltinNode)
	if !ok {
		return
	}
	ast.Walk(&n.Map, s) // see meter.Visit
	switch list := listings[n.Name]; {
	case len(n.Arguments) != 1:
	case n.Name == "string":
		s.meter.replace(at, n.Arguments[0], func(args ...any) (any, error) { return s.sprint(indirect(args[0])), nil })
	case list != nil:
		s.meter.replace(at, n.Arguments[0], func(args ...any) (any, error) {
			if v := reflect.ValueOf(args[0]); v.Kind() == reflect.Map {
				return list(s.sorted(v)), nil
			}
			return builtinOf(n).Func(indirect(args[0])) // it has the error
		})
	}
}

// indirect returns what a pointer points to, and any other value unchanged.
func indirect(value any) any {
	if v := reflect.Indirect(reflect.ValueOf(value)); v.IsValid() {
		return v.Interface()
	}
	return nil
}

// pair is a key of a map with its value. number and text decide its place.
type pair struct {
	key, value any
	number     float64
	text       string
}

// sorted returns the pairs of a map: first numbers by size, then texts by bytes. Other keys are before them.
func (r *reader) sorted(m reflect.Value) []pair {
	pairs := make([]pair, 0, m.Len())
	for key, value := range m.Seq2() {
		p := pair{key: key.Interface(), value: value.Interface()}
		switch k := reflect.ValueOf(p.key); {
		case k.Kind() == reflect.String:
			p.number, p.text = math.Inf(1), k.String()
		case k.CanInt(), k.CanUint(), k.CanFloat() && !math.IsNaN(k.Float()):
			p.number, p.text = k.Convert(reflect.TypeFor[float64]()).Float(), fmt.Sprintf("%T %[1]v", p.key)
		default: // two such keys can look the same
			x := excerpt{reader: r, limit: maxLength}
			x.value([]any{p.key, p.value})
			p.number, p.text = math.NaN(), string(x.text)+x.digest()
		}
		pairs = append(pairs, p)
	}
	slices.SortFunc(pairs, func(a, b pair) int { return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(a.text, b.text)) })
	return pairs
}

// sprint is fmt.Sprint without addresses.
func (r *reader) sprint(value any) string {
	switch value := value.(type) {
	case string:
		return value
	case fmt.Stringer:
		return fmt.Sprint(value)
	}
	var parts []string
	switch v := reflect.ValueOf(value); v.Kind() {
	case reflect.Pointer:
		return r.sprint(indirect(value))
	case reflect.Struct: // a time zone has pointers, and only its address has the method String
		address := reflect.New(v.Type())
		address.Elem().Set(v)
		if named, ok := address.Interface().(fmt.Stringer); ok && v.Type().PkgPath() == "time" {
			return named.String()
		}
	case reflect.Func:
		return "func"
	case reflect.Slice, reflect.Array:
		parts = make([]string, v.Len())
		for i := range parts {
			parts[i] = r.sprint(v.Index(i).Interface())
		}
		return "[" + strings.Join(parts, " ") + "]"
	case reflect.Map:
		parts = say.Each(r.sorted(v), func(p pair) string { return r.sprint(p.key) + ":" + r.sprint(p.value) })
		return "map[" + strings.Join(parts, " ") + "]"
	}
	return fmt.Sprint(value)
}

// printsValue matches the errors in which expr has printed a list, a map or a pointer.
var printsValue = regexp.MustCompile(`^(invalid pair(?: length)?|cannot slice|cannot fetch) (?:map\[|[\[{&]|0x).*`)

// withoutAddresses returns an error message of expr without such a value.
func withoutAddresses(message string) string { return printsValue.ReplaceAllString(message, "$1 …") }
