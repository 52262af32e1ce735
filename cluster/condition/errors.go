package condition

import (
	"errors"
	"math"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/expr-lang/expr/file"

	"raftviz/cluster/say"
)

// explainCompile returns a compile error of expr in one line, in the words of the reference page.
func explainCompile(text string, err error) error {
	if errors.Is(err, errComplex) {
		return err
	}
	at, hasPlace := errors.AsType[*file.Error](err)
	if !hasPlace {
		return notBoolean(text, strings.TrimPrefix(err.Error(), "expected bool, but got "))
	}
	return atColumn(at.Column, rephrase(at.Message))
}

// notBoolean returns the error for a condition whose value has another Go type.
func notBoolean(text, goType string) error {
	switch {
	case strings.HasPrefix(goType, "*"):
		return say.Errorf(`a condition must be true or false; compare a field of this value, or add "!= nil"`)
	case plainTypes(goType) == "list":
		return say.Errorf("a condition must be true or false; compare the length of this list, as in len(…) > 0")
	}
	name, value := plainTypes(goType), say.Excerpt(text)
	if strings.ContainsAny(value, "?|;") { // these bind less than a comparison
		value = "(" + value + ")"
	}
	example := value + " != 0"
	switch name {
	case "string":
		example = value + ` == "…"`
	case "map":
		example = "len(" + value + ") > 0"
	}
	return say.Errorf("a condition must be true or false, not %s; compare it, as in %s", name, example)
}

var (
	listType    = regexp.MustCompile(`condition\.list\[[^]]*]|\[][\w.*]+`)
	mapType     = regexp.MustCompile(`map\[\w+][\w.*]+`)
	packageName = regexp.MustCompile(`\*?\b(?:condition|record)\.`)
)

// plainTypes removes Go's notation from the types in a message of expr's type checker.
func plainTypes(message string) string {
	message = listType.ReplaceAllString(message, "list")
	message = mapType.ReplaceAllString(message, "map")
	return packageName.ReplaceAllString(message, "")
}

// atColumn returns an error that begins with the column. column counts from 0, and the text from 1.
func atColumn(column int, message any) error {
	return say.Errorf("column %d: %s", column+1, message)
}

var (
	unknownName  = regexp.MustCompile(`^unknown name (.+)$`)
	missingName  = regexp.MustCompile(`^cannot fetch (\S+) from \*condition\.env$`)
	nodeAsName   = regexp.MustCompile(`^unknown name n([1-9])$`)
	unknownField = regexp.MustCompile(`^type (\S+) has no field (.+)$`)
	unexpected   = regexp.MustCompile(`^unexpected token \w+\("(.*)"\)`)
	aboutTypes   = regexp.MustCompile(`^(invalid operation|invalid argument|builtin)\b`)
	numberAsBool = regexp.MustCompile(`^invalid operation: (!|not|&&|and|\|\||or) \(mismatched types? .*\bint\b`)
	mapAsCall    = regexp.MustCompile(`^map\[(\w+)]\S+ is not callable$`)
	badArgument  = regexp.MustCompile(`^cannot use (\S+) as argument \(type (\S+)\) to call (\w+) ?$`)
)

// rephrase returns a message of expr in the words of the reference page. Other messages stay as
// they are.
func rephrase(message string) *say.Text {
	switch {
	case strings.HasPrefix(message, "unexpected token EOF"):
		return say.New("the condition ends too early")
	case strings.HasPrefix(message, `unexpected token Operator("=")`):
		return say.New("unexpected =; write == to compare")
	case strings.HasPrefix(message, "unrecognized character") && strings.ContainsAny(message, "“”‘’"):
		return say.New(`this quote is curly; write a text between two "`)
	case message == "unknown name got":
		return say.New(`unknown name "got"; in a condition, write gotStale for got-stale`)
	case message == "literal not terminated":
		return say.New("a quote is not closed")
	case strings.HasPrefix(message, "invalid integer literal") && strings.HasSuffix(message, "value out of range"):
		return say.New("the number is too large; at most %d is allowed", math.MaxInt64)
	}
	if m := unexpected.FindStringSubmatch(message); m != nil {
		return say.New("unexpected %s", say.Excerpt(m[1]))
	}
	if m := nodeAsName.FindStringSubmatch(message); m != nil {
		return say.New("unknown name %q; write %s for its number, or node(%s) for its fields", "n"+m[1], m[1], m[1])
	}
	if m := unknownName.FindStringSubmatch(message); m != nil {
		return say.New("unknown name %q; names are %s", say.Excerpt(m[1]), Scopes()[0].list())
	}
	if m := badArgument.FindStringSubmatch(message); m != nil {
		return say.New("%s takes %s, not %s", m[3], plainTypes(m[2]), plainTypes(m[1]))
	}
	if m := unknownField.FindStringSubmatch(message); m != nil {
		return sayUnknownField(m[1], m[2])
	}
	return rephraseTypes(message)
}

// sayUnknownField names the fields that a Go type has. For a field of the progress, it has the right form instead.
func sayUnknownField(goType, name string) *say.Text {
	isField := func(f field) bool { return f.name == name }
	if goType == reflect.TypeFor[node]().String() && slices.ContainsFunc(fieldsOf(reflect.TypeFor[progress]()), isField) {
		return say.New("only the leader has %q, for each member; write node(leader).progress[2].%s for n2", name, name)
	}
	for _, s := range Scopes() {
		if s.goType == goType {
			return say.New("%s has no %q; it has %s", s.Of, say.Excerpt(name), s.list())
		}
	}
	return say.New("%s has no field %q", plainTypes(goType), say.Excerpt(name))
}

// rephraseTypes is rephrase for a message that can be about wrong types.
func rephraseTypes(message string) *say.Text {
	switch m := mapAsCall.FindStringSubmatch(message); {
	case m != nil && m[1] == "int":
		return say.New("this is a map and not a function; write square brackets, as in progress[2]")
	case m != nil:
		return say.New(`this is a map and not a function; write square brackets, as in kv["x"]`)
	case strings.HasSuffix(message, " is not callable"):
		return say.New("this is a value and not a function; leave out the round brackets, or write [0] for an item of a list")
	}
	if aboutTypes.MatchString(message) {
		message = plainTypes(message)
	}
	if numberAsBool.MatchString(message) {
		return say.New("%s; compare the number first, as in leader != 0", oneLine(message))
	}
	return say.New("%s", oneLine(message))
}

// oneLine returns a message of expr as one short line. The message can contain a value of any size.
func oneLine(message string) string {
	const columns = 200
	return say.English(say.Cut(strings.ReplaceAll(message, "\n", " "), columns))
}
