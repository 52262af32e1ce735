package interp

import (
	"fmt"
	"go/types"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// The packages fmt and errors ask a value for its methods. A boxed value has them all, and passes each call on to the file.

// text returns the result of the method Error or String.
func (b boxed) text() (text string, ok bool) {
	for _, name := range []string{"Error", "String"} {
		if result, ok := b.callIfItHas(name, "[] [string]"); ok {
			return result.(string), true
		}
	}
	return "", false
}

func (b boxed) Error() string {
	text, _ := b.text()
	return text
}

func (b boxed) Unwrap() error {
	result, _ := b.callIfItHas("Unwrap", "[] [error]")
	err, _ := result.(error)
	return err
}

func (b boxed) Is(target error) bool {
	result, _ := b.callIfItHas("Is", "[error] [bool]", target)
	return result == true
}

func (b boxed) Format(s fmt.State, verb rune) {
	if verb == 'v' && s.Flag('#') {
		b.m.refuse(say.New("%s for the type %s", "%#v", b.t.name))
	}
	var value any
	if text, ok := b.textFor(verb); ok {
		value = text
	} else if value = b.value; !b.t.prints {
		b.m.refuse(say.New("printing a value of the type %s; print its parts", b.t.name))
	}
	fmt.Fprintf(s, fmt.FormatString(s, verb), value)
}

// textFor returns the text of the value if fmt uses that for a verb.
func (b boxed) textFor(verb rune) (text string, ok bool) {
	if !strings.ContainsRune("vsqxX", verb) {
		return "", false
	}
	if v := reflect.ValueOf(b.value); v.Kind() == reflect.Pointer && v.IsNil() { // the method would often panic
		return "", false
	}
	return b.text()
}

// printsWithoutNames reports whether fmt prints the layout of t as it would print t, apart from the methods of t itself.
func (c *compiler) printsWithoutNames(t types.Type) bool {
	if p, ok := t.Underlying().(*types.Pointer); ok {
		t = p.Elem()
	}
	return !c.hidesInterface(t) && !c.contains(t, func(part types.Type) bool {
		if c.isExact(part) || types.IsInterface(part) {
			return false
		}
		methods := c.program.MethodSets.MethodSet(part)
		hasText := methods.Lookup(nil, "String") != nil || methods.Lookup(nil, "Error") != nil
		return hasText || c.isRecursive(part) || c.hidesInterface(part)
	})
}

// hidesInterface reports whether t has an interface in a private field. fmt would not call the methods of a boxed there.
func (c *compiler) hidesInterface(t types.Type) bool {
	s, ok := t.Underlying().(*types.Struct)
	return ok && slices.ContainsFunc(slices.Collect(s.Fields()), func(f *types.Var) bool {
		return !f.Exported() && (types.IsInterface(f.Type()) || c.contains(f.Type(), types.IsInterface))
	})
}

// asksForType matches the verbs for which fmt does not ask the value.
var asksForType = regexp.MustCompile(`%[-+# 0-9.\[\]]*[Tp]`)

// checkFormat refuses a format whose result would show a boxed.
func (m *Machine) checkFormat(format string, args []any) {
	verb := asksForType.FindString(strings.ReplaceAll(format, "%%", ""))
	if i := slices.IndexFunc(args, is[boxed]); verb != "" && i >= 0 {
		m.refuse(say.New("%s for the type %s", verb, args[i].(boxed).t.name))
	}
}

func (m *Machine) sprintf(format string, args ...any) string {
	m.checkFormat(format, args)
	return fmt.Sprintf(format, args...)
}

func (m *Machine) errorf(format string, args ...any) error {
	m.checkFormat(format, args)
	return fmt.Errorf(format, args...)
}

// sprint is fmt.Sprint, which puts a space between two operands if neither is a string.
func sprint(args ...any) string {
	var b strings.Builder
	wasString := true
	for _, arg := range args {
		isString := reflect.ValueOf(Unboxed(arg)).Kind() == reflect.String
		if !wasString && !isString {
			b.WriteByte(' ')
		}
		fmt.Fprint(&b, arg)
		wasString = isString
	}
	return b.String()
}
