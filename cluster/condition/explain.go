package condition

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Explain returns the condition and the value of each of its parts in v, one per line:
//
//	leader == 1 && node(3).commit == 4
//	  leader = 0
//	  node(3).commit = 3
//
// The parts are names, members and calls. Together they have the budget of one evaluation.
func (c *Condition) Explain(v *view.View) say.Sayer {
	c.begin(v)
	defer c.end()
	lines := []any{c.text}
	for _, part := range c.parts() {
		if value, ok := c.value(part); ok {
			lines = append(lines, say.New("  %s = %s", part, value))
		}
	}
	return say.Join(lines, "\n")
}

// value evaluates one part. ok is false if the part has no value outside the condition, because it
// uses a variable, or # in a predicate.
func (e *evaluator) value(part string) (value any, ok bool) {
	if e.budget.exceeded() {
		return nil, false
	}
	program, err := e.budget.compile(part, &e.reader)
	if err != nil {
		return nil, false
	}
	e.budget.ranges = 0
	out, err := e.run(program)
	if errors.Is(err, ErrUnknown) {
		return say.Word("unknown"), true
	}
	if err != nil {
		return say.New("unknown: %v", e.runtimeError(err)), !e.budget.exceeded()
	}
	text := e.reader.format(out)
	e.budget.bytes += len(text)
	return shorten(text), true
}

// parts returns the parts of the condition as expressions, each once, in their order.
func (c *Condition) parts() []string {
	tree, err := parser.Parse(c.text)
	if err != nil {
		return nil
	}
	var nodes parts
	ast.Walk(&tree.Node, &nodes)
	var texts []string
	const maxParts = 100
	for _, n := range nodes[:min(len(nodes), maxParts)] {
		if text := n.String(); text != c.text && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return texts
}

// parts collects the names, members and calls of a condition. From node(1).kv["x"] it collects only
// the whole expression, and not node(1) or node(1).kv.
type parts []ast.Node

// Visit implements ast.Visitor. ast.Walk calls it for the inner nodes first, so each outer part
// replaces the part inside it.
func (p *parts) Visit(n *ast.Node) {
	var inner ast.Node
	switch n := (*n).(type) {
	case *ast.IdentifierNode, *ast.BuiltinNode:
	case *ast.MemberNode:
		inner = n.Node
	case *ast.SliceNode:
		inner = n.Node
	case *ast.CallNode:
		inner = n.Callee
	default:
		return
	}
	*p = append(slices.DeleteFunc(*p, func(part ast.Node) bool { return part == inner }), *n)
}

// format returns a value as a condition would write it. The keys of a map are sorted. Only the part that shorten keeps is
// complete.
func (r *reader) format(value any) string {
	if indirect(value) == nil {
		return "nil"
	}
	switch value := value.(type) {
	case string:
		return strconv.Quote(beginning(value))
	case []string:
		return fmt.Sprintf("%q", say.Each(value[:min(len(value), maxLength)], beginning))
	case map[string]string:
		return strings.TrimPrefix(fmt.Sprintf("%q", value), "map")
	}
	return strings.TrimPrefix(r.sprint(value), "map")
}

func beginning(text string) string { return text[:min(len(text), maxLength+utf8.UTFMax)] }
