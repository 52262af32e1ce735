package condition

import (
	"reflect"
	"slices"

	"github.com/expr-lang/expr/ast"

	"raftviz/cluster/internal/condsyntax"
	"raftviz/cluster/say"
)

// This file finds comparisons with nil that always have the same result.

// Mistake returns an error if a comparison always has the same result, because a name is misspelt or a value is never nil.
// Compile accepts such a condition, because a saved session can have it.
func (s *source) Mistake() error { return s.mistake }

// checkNil returns an error for such a comparison.
func checkNil(b *ast.BinaryNode) error {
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
		return say.Errorf("node(N) is never nil; its field up says whether it runs")
	case name == "", kind == reflect.Pointer, kind == reflect.Interface, kind == reflect.Map:
		return nil
	case kind == reflect.Slice:
		return say.Errorf("%s is a list, and nil does not test whether it is empty; write len(…) > 0", name)
	}
	return say.Errorf("%s is never nil; compare it with a value", name)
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
	return say.Excerpt(field)
}
