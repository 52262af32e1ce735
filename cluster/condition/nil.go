package condition

import (
	"reflect"
	"slices"

	"github.com/expr-lang/expr/ast"

	"raftviz/cluster/internal/input/condsyntax"
	"raftviz/cluster/say"
)

// This file finds comparisons with nil that always have the same result. Released scripts can have them, so they are no errors.

// Warning names a value that the condition compares with nil in vain. It returns nil if there is none.
func (c *Condition) Warning() *say.Text { return c.warning }

// Warning is like Condition.Warning.
func (x *Expression) Warning() *say.Text { return x.warning }

// nilWarning returns the warning for a comparison, nil for none.
func nilWarning(b *ast.BinaryNode) *say.Text {
	value, other := b.Left, b.Right
	if _, isNil := value.(*ast.NilNode); isNil {
		value, other = other, value
	}
	_, isNil := other.(*ast.NilNode)
	if !isNil || b.Operator != "==" && b.Operator != "!=" {
		return nil
	}
	name := nameOf(value)
	switch kind := value.Type().Kind(); {
	case name == "node(N)":
		return say.New("warning: node(N) is never nil; its field up says whether it runs")
	case name == "", kind == reflect.Pointer, kind == reflect.Interface, kind == reflect.Map:
		return nil
	case kind == reflect.Slice:
		return say.New("warning: %s is a list, and nil does not test whether it is empty; write len(…) > 0", name)
	}
	return say.New("warning: %s is never nil; compare it with a value", name)
}

// nameOf returns the name of a field, a global value or a function of raftviz. It returns "" for other expressions, which can
// be nil whatever their type is.
func nameOf(value ast.Node) string {
	switch n := value.(type) {
	case *ast.IdentifierNode:
		if slices.Contains(envNames, n.Value) {
			return n.Value
		}
	case *ast.CallNode:
		if callee, ok := n.Callee.(*ast.IdentifierNode); ok && slices.Contains(takesNode, callee.Value) {
			return callee.Value + "(N)"
		}
	}
	_, field := condsyntax.Field(value)
	return cutToken(field)
}
