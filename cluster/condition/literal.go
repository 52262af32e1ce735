package condition

import (
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// literal returns a value in the syntax of expressions: 5, "leader", [1, 2] or {term: 2, index: 5}.
func (r *reader) literal(value any) string {
	var parts []string
	v := reflect.Indirect(reflect.ValueOf(value))
	switch v.Kind() {
	case reflect.Invalid:
		return "nil"
	case reflect.String:
		return strconv.Quote(v.String())
	case reflect.Func:
		return "func"
	case reflect.Slice, reflect.Array:
		for _, element := range v.Seq2() {
			parts = append(parts, r.literal(element.Interface()))
		}
		return "[" + strings.Join(parts, ", ") + "]"
	case reflect.Map:
		for key, element := range v.Seq2() {
			parts = append(parts, r.literal(key.Interface())+": "+r.literal(element.Interface()))
		}
		slices.Sort(parts)
		return "{" + strings.Join(parts, ", ") + "}"
	case reflect.Struct:
		for _, f := range fieldsOf(v.Type()) {
			text := "?"
			if r.unknownField(value, f.name) == nil {
				text = r.literal(v.FieldByIndex(f.index).Interface())
			}
			parts = append(parts, f.name+": "+text)
		}
		if parts != nil { // a date has no such fields
			return "{" + strings.Join(parts, ", ") + "}"
		}
	}
	if named, ok := value.(fmt.Stringer); ok {
		return named.String()
	}
	return fmt.Sprint(v)
}
