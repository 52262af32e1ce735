package condition

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"hash"
	"reflect"
	"slices"
	"strconv"
	"unicode/utf8"
)

// excerpt writes a value in the syntax of expressions: 5, "leader", [1, 2] or {term: 2, index: 5}. It keeps only the first
// limit bytes, and a digest of the rest.
type excerpt struct {
	*reader
	limit int
	text  []byte
	// rest is nil while the text is complete. The bytes reach it through buffer.
	rest   hash.Hash
	buffer []byte
}

// digest identifies the part that the text does not have. It is "" if the text is complete.
func (x *excerpt) digest() string {
	if x.rest == nil {
		return ""
	}
	return string(x.rest.Sum(nil))
}

func (x *excerpt) write(s string) {
	fits := min(len(s), x.limit-len(x.text))
	x.text, s = append(x.text, s[:fits]...), s[fits:]
	for s != "" {
		if x.rest == nil {
			x.rest, x.buffer = sha256.New(), make([]byte, 4*sha256.BlockSize)
		}
		n := copy(x.buffer, s)
		x.rest.Write(x.buffer[:n])
		s = s[n:]
	}
}

func (x *excerpt) value(value any) {
	switch v := reflect.Indirect(reflect.ValueOf(value)); v.Kind() {
	case reflect.Invalid:
		x.write("nil")
	case reflect.String:
		x.quote(v.String())
	case reflect.Func:
		x.write("func")
	case reflect.Slice, reflect.Array:
		x.list("[", "]", v.Len(), func(i int) { x.value(v.Index(i).Interface()) })
	case reflect.Map:
		x.pairs(v)
	case reflect.Struct:
		x.fields(value, v)
	default:
		x.write(x.sprint(value))
	}
}

// quote escapes only the part of a text that can be kept.
func (x *excerpt) quote(s string) {
	end := min(len(s)-utf8.UTFMax, x.limit-len(x.text)) + utf8.UTFMax
	x.write(strconv.Quote(s[:end]))
	if end < len(s) {
		x.write(strconv.Itoa(len(s)) + ":")
		x.write(s[end:])
	}
}

// list calls item for each of count items, and writes commas between them.
func (x *excerpt) list(begin, end string, count int, item func(i int)) {
	x.write(begin)
	for i := range count {
		if i > 0 {
			x.write(", ")
		}
		item(i)
	}
	x.write(end)
}

// pairs writes the pairs of a map in the order of their texts.
func (x *excerpt) pairs(m reflect.Value) {
	type written struct {
		text   []byte
		digest string
		// later is the value, if the text has only the key.
		later reflect.Value
	}
	all := make([]written, 0, m.Len())
	for key, value := range m.Seq2() {
		part := excerpt{reader: x.reader, limit: x.limit - len(x.text)}
		part.value(key.Interface())
		part.write(": ")
		if _, isText := key.Interface().(string); !isText { // another key can look the same, and then the values decide
			part.value(value.Interface())
			value = reflect.Value{}
		}
		all = append(all, written{part.text, part.digest(), value})
	}
	slices.SortFunc(all, func(a, b written) int { return cmp.Or(bytes.Compare(a.text, b.text), cmp.Compare(a.digest, b.digest)) })
	x.list("{", "}", len(all), func(i int) {
		x.write(string(all[i].text))
		x.write(all[i].digest)
		if later := all[i].later; later.IsValid() {
			x.value(later.Interface())
		}
	})
}

// fields writes the struct v, which is value or what it points to.
func (x *excerpt) fields(value any, v reflect.Value) {
	fields := fieldsOf(v.Type())
	if fields == nil { // a date or a time zone
		x.write(x.sprint(value))
		return
	}
	x.list("{", "}", len(fields), func(i int) {
		x.write(fields[i].name + ": ")
		if x.unknownField(value, fields[i].name) != nil {
			x.write("?")
		} else {
			x.value(v.FieldByIndex(fields[i].index).Interface())
		}
	})
}
