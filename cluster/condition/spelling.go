package condition

import (
	"maps"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"
	"go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/internal/condsyntax"
	_ "raftviz/cluster/internal/protoconflict" // both versions of raft register the same names
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file finds comparisons in a condition that never hold, because a name is misspelt.

// kind is a kind of thing that has one of a few names. The zero value allows each text.
type kind struct {
	noun  string
	names []string
}

var stage = kind{"stage", say.Each(view.AllStages(), view.Stage.String)}

// kinds has the kind of each field that has one name.
var kinds = map[string]kind{
	"role":  {"role", say.Each([]view.Role{view.Follower, view.PreCandidate, view.Candidate, view.Leader}, view.Role.String)},
	"state": {"state", []string{"probe", "replicate", "snapshot"}},
	"type":  {"type", slices.Concat(slices.Sorted(maps.Keys(raftpb.MessageType_value)), slices.Sorted(maps.Keys(raftpb.EntryType_value)))},
	"stage": stage, "crashAt": stage, "failDiskAt": stage, "appendStage": stage, "applyStage": stage,
}

// lists has the kind of the elements of each list of names.
var lists = map[string]kind{
	"violations": {"property", view.PropertyNames()},
	"broken":     {"rule", say.Each(rule.Every.Rules(), rule.Rule.String)},
	"loop":       stage,
}

// Check returns an error if a condition compares a field with a text that it never has.
func Check(condition string) error {
	tree, err := parser.Parse(condition)
	if err != nil {
		return err
	}
	f := finder{elements: map[ast.Node]kind{}}
	ast.Walk(&tree.Node, visitor(f.noteElements))
	ast.Walk(&tree.Node, visitor(f.checkComparison))
	return f.err
}

type visitor func(ast.Node)

// Visit implements ast.Visitor.
func (v visitor) Visit(n *ast.Node) { v(*n) }

type finder struct {
	// elements has the kind of each # in a predicate.
	elements map[ast.Node]kind
	err      error
}

// noteElements notes what # stands for in a call such as any(violations, …). Walk visits the inner calls first.
func (f *finder) noteElements(n ast.Node) {
	call, isCall := n.(*ast.BuiltinNode)
	if !isCall || len(call.Arguments) != 2 {
		return
	}
	ast.Walk(&call.Arguments[1], visitor(func(n ast.Node) {
		_, isKnown := f.elements[n]
		if pointer, ok := n.(*ast.PointerNode); ok && pointer.Name == "" && !isKnown {
			f.elements[n] = f.kindOf(call.Arguments[0])
		}
	}))
}

func (f *finder) checkComparison(n ast.Node) {
	if b, ok := n.(*ast.BinaryNode); ok && (b.Operator == "==" || b.Operator == "!=" || b.Operator == "in") {
		f.compare(b.Left, b.Right)
		f.compare(b.Right, b.Left)
	}
}

// kindOf returns the kind of a value, or of its elements if it is a list.
func (f *finder) kindOf(n ast.Node) kind {
	if field := fieldOf(n); field != "" {
		if k, isList := lists[field]; isList {
			return k
		}
		return kinds[field]
	}
	switch n := n.(type) {
	case *ast.IdentifierNode:
		return lists[n.Value]
	case *ast.MemberNode: // violations[0]
		return f.kindOf(n.Node)
	case *ast.PredicateNode:
		return f.kindOf(n.Node)
	case *ast.BuiltinNode:
		if n.Name == "map" && len(n.Arguments) == 2 {
			return f.kindOf(n.Arguments[1])
		}
	}
	return f.elements[n]
}

// fieldOf returns the field that an expression reads. It returns "" for none, and for a user's key.
func fieldOf(n ast.Node) string {
	owner, field := condsyntax.ChainedField(n)
	if _, name := condsyntax.ChainedField(owner); name == "kv" {
		return ""
	}
	return field
}

// compare sets the error if b is or lists a text that a never has. Each field can be empty.
func (f *finder) compare(a, b ast.Node) {
	switch b := b.(type) {
	case *ast.ArrayNode:
		for _, element := range b.Nodes {
			f.compare(a, element)
		}
	case *ast.StringNode:
		if k := f.kindOf(a); k.names != nil && b.Value != "" && !slices.Contains(k.names, b.Value) {
			f.err = say.Errorf("no %s is called %q; try %q", k.noun, say.Cut(b.Value, 60), nearest(k.names, b.Value))
		} else if b.Value == "no-op" && fieldOf(a) == "data" {
			f.err = say.Errorf(`in a condition, the data of a no-op is "empty"`)
		}
	}
}

// nearest returns the first name that has the same letters, or else shares the longest beginning with a text, in any case. It ignores the
// beginning of raft's own names, such as StateLeader.
func nearest(names []string, text string) string {
	text = strings.ReplaceAll(strings.ToLower(text), "_", "-")
	for _, name := range names { // two letters can be swapped
		if slices.Equal(slices.Sorted(slices.Values([]byte(name))), slices.Sorted(slices.Values([]byte(text)))) {
			return name
		}
	}
	for begin := strings.TrimPrefix(text, "state"); ; begin = begin[:len(begin)-1] {
		for _, name := range names {
			if strings.HasPrefix(strings.ToLower(name), begin) {
				return name
			}
		}
	}
}
