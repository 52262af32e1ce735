package interp

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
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
	return result == true || slices.ContainsFunc(b.joined(), func(cause any) bool {
		err, _ := cause.(error)
		return errors.Is(err, target)
	})
}

// joined returns the result of the method Unwrap() []error.
func (b boxed) joined() []any {
	result, _ := b.callIfItHas("Unwrap", "[] [[]error]")
	all, _ := result.([]any)
	return all
}

// causes returns the errors that err wraps. Some can be nil.
func causes(err error) []any {
	switch err := err.(type) {
	case boxed:
		return append([]any{err.Unwrap()}, err.joined()...)
	case interface{ Unwrap() []error }:
		return say.Each(err.Unwrap(), func(cause error) any { return cause })
	}
	return []any{errors.Unwrap(err)}
}

func (b boxed) Format(s fmt.State, verb rune) {
	switch verb {
	case typeVerb:
		fmt.Fprintf(s, fmt.FormatString(s, 's'), b.t.name)
	case pointerVerb:
		fmt.Fprintf(s, fmt.FormatString(s, 'p'), b.value)
	default:
		printer{m: b.m, State: s, verb: verb}.print(b.t, reflect.ValueOf(b.value))
	}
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

// fmt does not ask a value for %T and %p. So a boxed value gets these verbs in their place.
const typeVerb, pointerVerb = '\ue000', '\ue001'

var (
	// directive matches a verb of fmt with its flags, and operand the parts of it that choose or use an argument.
	directive = regexp.MustCompile(`%[-+# 0-9.*\[\]]*.`)
	operand   = regexp.MustCompile(`\[\d+\]|\*`)
	ownVerbs  = strings.NewReplacer("T", string(typeVerb), "p", string(pointerVerb))
)

// withOwnVerbs returns a format with typeVerb and pointerVerb for the boxed arguments.
func withOwnVerbs(format string, args []any) string {
	if !slices.ContainsFunc(args, is[boxed]) {
		return format
	}
	used := 0
	return directive.ReplaceAllStringFunc(format, func(text string) string {
		for _, part := range operand.FindAllString(text, -1) {
			used++
			if number, err := strconv.Atoi(strings.Trim(part, "[]")); err == nil {
				used = number - 1
			}
		}
		if strings.HasSuffix(text, "%") {
			return text
		}
		used++
		if used >= 1 && used <= len(args) && is[boxed](args[used-1]) {
			return ownVerbs.Replace(text)
		}
		return text
	})
}

func sprintf(format string, args ...any) string {
	return fmt.Sprintf(withOwnVerbs(format, args), args...)
}

func errorf(format string, args ...any) error { return fmt.Errorf(withOwnVerbs(format, args), args...) }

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
