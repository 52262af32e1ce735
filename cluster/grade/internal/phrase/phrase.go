// Package phrase says a condition in words, for a check that its author has not described. It knows the common forms.
// For another form it says nothing, because a student must be able to trust the words.
package phrase

import (
	"slices"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"

	"raftviz/cluster/internal/condsyntax"
	"raftviz/cluster/say"
)

// maxBytes is the length of the longest condition whose sentence is still readable.
const maxBytes = 400

// Of returns a sentence that is true exactly if the condition holds. It returns nil if it has no words for the condition.
func Of(condition string) say.Sayer {
	if len(condition) > maxBytes {
		return nil
	}
	tree, err := parser.Parse(condition)
	if err != nil {
		return nil
	}
	return clause(tree.Node)
}

// fill returns a text, or nil if one of its arguments has no words. All functions here use nil in this way.
func fill(t *say.Text) say.Sayer {
	if slices.Contains(t.Args, nil) {
		return nil
	}
	return t
}

// clause returns the words for an expression that is true or false.
func clause(n ast.Node) say.Sayer {
	switch n := n.(type) {
	case *ast.UnaryNode:
		if words := flag(n.Node, false); words != nil {
			return words
		}
		return fill(say.New("it is not true that %s", enclosed(n.Node)))
	case *ast.BuiltinNode:
		return quantified(n)
	case *ast.BinaryNode:
		switch connective(n) {
		case "&&":
			return fill(say.New("%s, and %s", operand(n, n.Left), operand(n, n.Right)))
		case "||":
			return fill(say.New("%s, or %s", operand(n, n.Left), operand(n, n.Right)))
		}
		return comparison(n)
	}
	return flag(n, true)
}

// connective returns "&&" or "||" for such an expression in any spelling, and "" for others.
func connective(n ast.Node) string {
	if b, ok := n.(*ast.BinaryNode); ok {
		switch b.Operator {
		case "&&", "and":
			return "&&"
		case "||", "or":
			return "||"
		}
	}
	return ""
}

// operand returns the words for one side of && or ||.
func operand(whole, side ast.Node) say.Sayer {
	if connective(side) == connective(whole) {
		return clause(side)
	}
	return enclosed(side)
}

// enclosed is clause, with brackets where a reader could not tell where the clause ends.
func enclosed(n ast.Node) say.Sayer {
	if _, isQuantified := n.(*ast.BuiltinNode); isQuantified || connective(n) != "" {
		return fill(say.New("(%s)", clause(n)))
	}
	return clause(n)
}

func either(isTrue bool, yes, no *say.Text) say.Sayer {
	if isTrue {
		return fill(yes)
	}
	return fill(no)
}

// flag says that a name or a field is true, or that it is false.
func flag(n ast.Node, isTrue bool) say.Sayer {
	if name(n) == "available" {
		return either(isTrue, say.New("a leader can commit new entries"), say.New("no leader can commit new entries"))
	}
	switch owner, field := condsyntax.ChainedField(n); {
	case field == "up":
		return either(isTrue, say.New("%s is up", nodeOf(owner)), say.New("%s is not up", nodeOf(owner)))
	case field == "learner":
		return either(isTrue, say.New("%s is a learner", nodeOf(owner)), say.New("%s is not a learner", nodeOf(owner)))
	case field == "reject" && isElement(owner):
		return either(isTrue, say.New("it is a rejection"), say.New("it is not a rejection"))
	}
	return nil
}

// quantified returns the words for all, any and none.
func quantified(n *ast.BuiltinNode) say.Sayer {
	among, holds := predicate(n)
	switch n.Name {
	case "all":
		return fill(say.New("for each of %s: %s", among, holds))
	case "any":
		return fill(say.New("for at least one of %s: %s", among, holds))
	case "none":
		return fill(say.New("for none of %s: %s", among, holds))
	}
	return nil
}

// predicate returns the words for both arguments of a function such as all.
func predicate(n *ast.BuiltinNode) (among, holds say.Sayer) {
	if len(n.Arguments) != 2 {
		return nil, nil
	}
	p, ok := n.Arguments[1].(*ast.PredicateNode)
	if !ok || ast.Find(p.Node, isPredicate) != nil { // "that node" would have two meanings
		return nil, nil
	}
	if name(n.Arguments[0]) == "messages" {
		return say.Word("the messages in flight"), clause(p.Node)
	}
	return nodes(n.Arguments[0]), clause(p.Node)
}

func isPredicate(n ast.Node) bool {
	_, ok := n.(*ast.PredicateNode)
	return ok
}

func comparison(n *ast.BinaryNode) say.Sayer {
	if n.Operator == "in" {
		return fill(say.New("%s is among %s", node(n.Left), nodes(n.Right)))
	}
	if n.Operator == "==" || n.Operator == "!=" {
		return equality(n.Left, n.Right, n.Operator == "==")
	}
	left, right := value(n.Left), value(n.Right)
	switch n.Operator {
	case "<":
		return fill(say.New("%s is less than %s", left, right))
	case "<=":
		return fill(say.New("%s is at most %s", left, right))
	case ">":
		return fill(say.New("%s is greater than %s", left, right))
	case ">=":
		return fill(say.New("%s is at least %s", left, right))
	}
	return nil
}

func equality(left, right ast.Node, isEqual bool) say.Sayer {
	if name(left) == "leader" && right.String() == "0" {
		return either(isEqual, say.New("there is no leader"), say.New("there is a leader"))
	}
	if a, b := nodes(left), nodes(right); a != nil && b != nil {
		return either(isEqual, say.New("%s are %s", a, b), say.New("%s are not %s", a, b))
	}
	a, b := value(left), value(right)
	if a == nil || b == nil {
		a, b = node(left), node(right)
	}
	return either(isEqual, say.New("%s is %s", a, b), say.New("%s is not %s", a, b))
}
