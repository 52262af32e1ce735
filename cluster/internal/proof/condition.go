package proof

import (
	"slices"

	"github.com/expr-lang/expr/ast"

	"raftviz/cluster/internal/condsyntax"
	"raftviz/cluster/view"
)

// This file finds the values that a condition can have in a set of states. It reads only these forms:
//
//   - numbers, strings, lists and short ranges of numbers, and len of a list;
//   - leader, leaders, node(N).role, entry(N, I).term and entry(N, I).data;
//   - the comparisons in compare.go;
//   - !, && and ||, and any, all and none over a list, with #.
//
// Each other expression can have any value, so a question that depends on one is left to the search.

// values has each value that an expression can have: ints, atLeast, strings, bools, lists of ints, or unknown. It is empty if
// the expression always fails, as a field of a missing entry does.
type values []any

// unknown stands for any value.
type unknown struct{}

func (vs values) canBe(value bool) bool {
	return slices.ContainsFunc(vs, func(v any) bool { return v == value || v == unknown{} })
}

// truth returns the values of a condition.
func truth(canHold, canFail bool) (vs values) {
	if canHold {
		vs = append(vs, true)
	}
	if canFail {
		vs = append(vs, false)
	}
	return vs
}

func not(vs values) values { return truth(vs.canBe(false), vs.canBe(true)) }

// states says what is known about a set of states.
type states struct {
	nodes []view.NodeID
	// leader is the only leader, 0 for none. It counts only if knowsLeader is set.
	leader      view.NodeID
	knowsLeader bool
	// entry returns the values of a field of an entry. It is nil if they are unknown.
	entry func(id view.NodeID, index uint64, field string) values
	// item is the value of # in the innermost any, all or none.
	item int
	// guessed is set once an expression was unknown. Such an expression can also fail.
	guessed bool
}

func (s *states) unknown() values {
	s.guessed = true
	return values{unknown{}}
}

func (s *states) valuesOf(n ast.Node) values {
	switch n := n.(type) {
	case *ast.IntegerNode:
		return values{n.Value}
	case *ast.StringNode:
		return values{n.Value}
	case *ast.ArrayNode:
		return s.list(n)
	case *ast.IdentifierNode:
		return s.name(n.Value)
	case *ast.MemberNode:
		return s.field(condsyntax.Field(n))
	case *ast.BinaryNode:
		return s.binary(n)
	case *ast.BuiltinNode:
		return s.builtin(n)
	case *ast.PointerNode:
		if n.Name == "" {
			return values{s.item}
		}
	case *ast.PredicateNode:
		return s.valuesOf(n.Node)
	case *ast.UnaryNode:
		if n.Operator == "!" || n.Operator == "not" {
			return not(s.valuesOf(n.Node))
		}
	}
	return s.unknown()
}

// only returns the value of an expression that always has the same one, of a type.
func only[T any](vs values) (value T, ok bool) {
	if len(vs) == 1 {
		value, ok = vs[0].(T)
	}
	return value, ok
}

func (s *states) number(n ast.Node) (value int, ok bool) { return only[int](s.valuesOf(n)) }

func (s *states) list(n *ast.ArrayNode) values {
	items := []int{}
	for _, item := range n.Nodes {
		value, ok := s.number(item)
		if !ok {
			return s.unknown()
		}
		items = append(items, value)
	}
	return values{items}
}

func (s *states) name(name string) values {
	switch {
	case !s.knowsLeader:
	case name == "leader":
		return values{int(s.leader)}
	case name == "leaders" && s.leader == 0:
		return values{[]int{}}
	case name == "leaders":
		return values{[]int{int(s.leader)}}
	}
	return s.unknown()
}

// field returns the values of a node's role, or of a field of an entry.
func (s *states) field(owner ast.Node, field string) values {
	if arguments := argumentsOf(owner, "node"); len(arguments) == 1 && field == "role" && s.knowsLeader {
		switch id, exists := s.id(arguments[0]); {
		case exists && id == s.leader:
			return values{view.Leader.String()}
		case exists:
			return values{view.Follower.String(), view.PreCandidate.String(), view.Candidate.String(), ""}
		}
	}
	if arguments := argumentsOf(owner, "entry"); len(arguments) == 2 && s.entry != nil {
		id, exists := s.id(arguments[0])
		if index, isNumber := s.number(arguments[1]); exists && isNumber && index > 0 {
			return s.entry(id, uint64(index), field)
		}
	}
	return s.unknown()
}

func (s *states) id(n ast.Node) (id view.NodeID, exists bool) {
	number, _ := s.number(n)
	return view.NodeID(number), slices.Contains(s.nodes, view.NodeID(number))
}

// argumentsOf returns the arguments of a call of a function, nil for other expressions.
func argumentsOf(n ast.Node, function string) []ast.Node {
	if call, ok := n.(*ast.CallNode); ok && call.Callee.String() == function {
		return call.Arguments
	}
	return nil
}

func (s *states) builtin(n *ast.BuiltinNode) values {
	if len(n.Arguments) == 0 {
		return s.unknown()
	}
	switch items, isList := only[[]int](s.valuesOf(n.Arguments[0])); {
	case !isList:
	case n.Name == "len":
		return values{len(items)}
	case n.Name == "any":
		return s.anyItem(items, n.Arguments[1], true)
	case n.Name == "none":
		return not(s.anyItem(items, n.Arguments[1], true))
	case n.Name == "all":
		return not(s.anyItem(items, n.Arguments[1], false))
	}
	return s.unknown()
}

// anyItem returns whether a predicate has a result for any of the items.
func (s *states) anyItem(items []int, predicate ast.Node, result bool) values {
	outer, canHold, mustHold := s.item, false, false
	for _, s.item = range items {
		vs := s.valuesOf(predicate)
		canHold = canHold || vs.canBe(result)
		mustHold = mustHold || vs.canBe(result) && !vs.canBe(!result)
	}
	s.item = outer
	return truth(canHold, !mustHold)
}

// nodeRange returns the list for first..last. A range is of use only for the numbers of nodes.
func (s *states) nodeRange(first, last values) values {
	from, hasFrom := only[int](first)
	to, hasTo := only[int](last)
	if !hasFrom || !hasTo || from < 0 || to > view.MaxNodes {
		return s.unknown()
	}
	items := []int{}
	for item := from; item <= to; item++ {
		items = append(items, item)
	}
	return values{items}
}

func (s *states) binary(n *ast.BinaryNode) (vs values) {
	left, right := s.valuesOf(n.Left), s.valuesOf(n.Right)
	switch n.Operator {
	case "&&", "and":
		return both(left, right)
	case "..":
		return s.nodeRange(left, right)
	case "||", "or":
		return not(both(not(left), not(right)))
	}
	compare, isListed := comparisons[n.Operator]
	if !isListed {
		return s.unknown()
	}
	for _, a := range left {
		for _, b := range right {
			results := compare(a, b)
			if results == nil {
				return s.unknown()
			}
			vs = append(vs, results...)
		}
	}
	return truth(vs.canBe(true), vs.canBe(false))
}

// both returns the values of a && b. It assumes no order of evaluation, because expr's optimizer can skip either operand.
func both(a, b values) values {
	return truth(a.canBe(true) && b.canBe(true), a.canBe(false) || b.canBe(false))
}
