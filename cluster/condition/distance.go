package condition

import (
	"fmt"
	"math"
	"reflect"
	"regexp"
	"slices"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"
	"github.com/expr-lang/expr/vm"

	"raftviz/cluster/view"
)

const (
	// falsePart is the distance of a false part that has no degrees.
	falsePart = 100_000
	// noElement is the distance of `any` for an empty list. An element with a few false parts is closer.
	noElement = 5 * falsePart
)

// Distance estimates how far v is from making the condition true, to guide a search. It is 0 if the condition holds, and
// math.MaxInt if there is no estimate. Only the order of two distances has a meaning.
func (c *Condition) Distance(v *view.View) int {
	c.begin(v)
	defer c.end()
	if c.distance == nil {
		c.distance = c.compileDistance()
	}
	out, _ := c.run(c.distance) // out is nil after an error
	if distance, ok := out.(int); ok {
		return distance
	}
	if out == true {
		return 0
	}
	return math.MaxInt
}

// compileDistance returns the program of the distance. If that is too complex, it returns the condition's own program.
func (c *Condition) compileDistance() *vm.Program {
	tree, err := parser.Parse(c.text)
	if err != nil {
		return c.program
	}
	gapFunc := expr.Function("$gap", func(a ...any) (any, error) { return gap(a[0], a[1]), nil }, gap)
	program, err := c.budget.compile(distanceOf(tree.Node, true), &c.reader, gapFunc)
	if err != nil {
		return c.program
	}
	return program
}

// distanceOf returns an expression for the distance of n from the wanted value. Parts add up if all are needed. Otherwise
// the closest one counts.
func distanceOf(n ast.Node, wanted bool) string {
	switch n := n.(type) {
	case *ast.UnaryNode: // only a negation has a truth value
		return distanceOf(n.Node, !wanted)
	case *ast.PredicateNode:
		return distanceOf(n.Node, wanted)
	case *ast.VariableDeclaratorNode:
		return fmt.Sprintf("(let %s = %v; %s)", n.Name, n.Value, distanceOf(n.Expr, wanted))
	case *ast.BinaryNode:
		isAnd, isOr := n.Operator == "&&" || n.Operator == "and", n.Operator == "||" || n.Operator == "or"
		if !isAnd && !isOr {
			return distanceOfComparison(n, wanted)
		}
		format := "min(%s, %s)"
		if isAnd == wanted {
			format = "(%s + %s)"
		}
		return fmt.Sprintf(format, distanceOf(n.Left, wanted), distanceOf(n.Right, wanted))
	case *ast.BuiltinNode:
		switch n.Name {
		case "all":
			return distanceOfList(n, wanted, wanted)
		case "any":
			return distanceOfList(n, wanted, !wanted)
		case "none":
			return distanceOfList(n, !wanted, wanted)
		}
	}
	return fmt.Sprintf("((%v) == %t ? 0 : %d)", n, wanted, falsePart)
}

// distanceOfList is distanceOf for a predicate that must have the wanted value for each element, or for one.
func distanceOfList(n *ast.BuiltinNode, wanted, forEach bool) string {
	list, element := n.Arguments[0], distanceOf(n.Arguments[1], wanted)
	if forEach {
		return fmt.Sprintf("reduce(%v, #acc + %s, 0)", list, element)
	}
	return fmt.Sprintf("reduce(%v, min(#acc, %s), %d)", list, element, noElement)
}

// nodeNumber matches an operand that is the number of a node. n2 is no closer to n3 than n1 is.
var nodeNumber = regexp.MustCompile(`\b(leader|lead|vote|id|from|to|transferee)$`)

// distanceOfComparison is distanceOf for two operands. If one reads a missing entry, a longer log is closer.
func distanceOfComparison(n *ast.BinaryNode, wanted bool) string {
	ifWrong := fmt.Sprintf("$gap(%v, %v)", n.Left, n.Right)
	if nodeNumber.MatchString(n.Left.String()) || nodeNumber.MatchString(n.Right.String()) {
		ifWrong = fmt.Sprint(falsePart)
	}
	text := fmt.Sprintf("((%v) == %t ? 0 : %s)", n, wanted, ifWrong)
	for _, operand := range []ast.Node{n.Left, n.Right} {
		if e := entryReadBy(operand); e != nil {
			text = fmt.Sprintf("(%v == nil ? %d + $gap(node(%v).last, %v) : %s)", e, falsePart, e.Arguments[0], e.Arguments[1], text)
		}
	}
	return text
}

// entryReadBy returns the call in an operand such as entry(1, 5).term, and nil for other operands.
func entryReadBy(operand ast.Node) *ast.CallNode {
	if field, ok := operand.(*ast.MemberNode); ok {
		if call, ok := field.Node.(*ast.CallNode); ok && call.Callee.String() == "entry" {
			return call
		}
	}
	return nil
}

// gap returns the distance of a comparison that has the wrong result. It grows with the difference, up to falsePart.
func gap(a, b any) int {
	left, right := reflect.ValueOf(a), reflect.ValueOf(b)
	var difference int
	switch {
	case isInteger(left) && isInteger(right):
		x, y := clamped(left), clamped(right)
		difference = max(x-y, y-x)
	case left.Kind() == reflect.Slice && right.Kind() == reflect.Slice:
		x, y := firstIntegers(left), firstIntegers(right)
		difference = countMissing(x, y) + countMissing(y, x)
	default:
		return falsePart
	}
	return falsePart - 2*falsePart/(difference+3)
}

func isInteger(v reflect.Value) bool { return v.CanInt() || v.CanUint() }

// clamped returns an integer within limits, so that a difference does not overflow.
func clamped(v reflect.Value) int {
	const limit = 1 << 29
	return int(min(max(v.Convert(reflect.TypeFor[int64]()).Int(), -limit), limit))
}

// firstIntegers returns the integers at the beginning of a list, enough for a list of nodes.
func firstIntegers(list reflect.Value) (integers []int) {
	for i := range min(list.Len(), view.MaxNodes) {
		if element := reflect.ValueOf(list.Index(i).Interface()); isInteger(element) {
			integers = append(integers, clamped(element))
		}
	}
	return integers
}

func countMissing(wanted, list []int) (count int) {
	for _, x := range wanted {
		if !slices.Contains(list, x) {
			count++
		}
	}
	return count
}
