package condition

import (
	"errors"
	"math"
	"regexp"
	"strings"

	"github.com/expr-lang/expr/file"

	"raftviz/cluster/say"
)

// explainCompile returns a compile error of expr in one line, in the words of the reference page.
func explainCompile(err error) error {
	if errors.Is(err, errComplex) {
		return err
	}
	var at *file.Error
	if !errors.As(err, &at) {
		got := strings.TrimPrefix(err.Error(), "expected bool, but got ")
		if strings.HasPrefix(got, "*") {
			return say.Errorf(`a condition must be true or false; compare a field of this value, or add "!= nil"`)
		}
		return say.Errorf("a condition must be true or false, not %s", got)
	}
	return atColumn(at.Column, rephrase(at.Message))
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
	case message == "literal not terminated":
		return say.New("a quote is not closed")
	case strings.HasPrefix(message, "invalid integer literal") && strings.HasSuffix(message, "value out of range"):
		return say.New("the number is too large; at most %d is allowed", math.MaxInt64)
	}
	if m := unexpected.FindStringSubmatch(message); m != nil {
		return say.New("unexpected %s", m[1])
	}
	if m := nodeAsName.FindStringSubmatch(message); m != nil {
		return say.New("unknown name %q; write %s for its number, or node(%s) for its fields", "n"+m[1], m[1], m[1])
	}
	if m := unknownName.FindStringSubmatch(message); m != nil {
		return say.New("unknown name %q; names are %s", m[1], Scopes()[0].list())
	}
	if m := badArgument.FindStringSubmatch(message); m != nil {
		return say.New("%s takes %s, not %s", m[3], m[2], m[1])
	}
	if m := unknownField.FindStringSubmatch(message); m != nil {
		for _, s := range Scopes() {
			if s.goType == m[1] {
				return say.New("%s has no %q; it has %s", s.Of, m[2], s.list())
			}
		}
		return say.New("%s has no field %q", m[1], m[2])
	}
	return say.New("%s", strings.ReplaceAll(message, "\n", " "))
}
