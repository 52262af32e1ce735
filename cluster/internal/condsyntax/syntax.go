// Package condsyntax reads parts of a condition's syntax tree, for the packages that look at a condition without running it.
package condsyntax

import "github.com/expr-lang/expr/ast"

// Field splits owner.field and owner["field"]. It returns zero values for other expressions.
func Field(n ast.Node) (owner ast.Node, field string) {
	if member, ok := n.(*ast.MemberNode); ok {
		if name, ok := member.Property.(*ast.StringNode); ok {
			return member.Node, name.Value
		}
	}
	return nil, ""
}

// ChainedField is Field, but it also splits an expression that contains "?.", which the parser wraps in a chain.
func ChainedField(n ast.Node) (owner ast.Node, field string) {
	if chain, ok := n.(*ast.ChainNode); ok {
		return ChainedField(chain.Node)
	}
	return Field(n)
}
