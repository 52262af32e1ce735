// Package condspelling finds comparisons in a condition that never hold, because a role, a type or a property is misspelt. Released scripts
// can have such conditions, so they are no errors.
package condspelling

import (
	"maps"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"
	"go.etcd.io/raft/v3/raftpb"

	"raftviz/cluster/internal/input/condsyntax"
	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// values has all values of the fields that name one of a few things.
var values = map[string][]string{
	"role":  say.Each([]view.Role{view.Follower, view.PreCandidate, view.Candidate, view.Leader}, view.Role.String),
	"state": {"probe", "replicate", "snapshot"},
	"type":  slices.Concat(slices.Sorted(maps.Keys(raftpb.MessageType_value)), slices.Sorted(maps.Keys(raftpb.EntryType_value))),
}

// Doubt names a text with which a condition compares a field that never has it. It returns nil if there is none.
func Doubt(condition string) *say.Text {
	tree, err := parser.Parse(condition)
	if err != nil {
		return nil
	}
	var f finder
	ast.Walk(&tree.Node, &f)
	return f.doubt
}

type finder struct{ doubt *say.Text }

// Visit implements ast.Visitor.
func (f *finder) Visit(n *ast.Node) {
	switch b, ok := (*n).(*ast.BinaryNode); {
	case !ok:
	case b.Operator == "==" || b.Operator == "!=":
		f.compare(b.Left, b.Right)
		f.compare(b.Right, b.Left)
	case b.Operator == "in" && b.Right.String() == "violations":
		f.check("property", view.PropertyNames(), b.Left)
	case b.Operator == "in" && b.Right.String() == "broken":
		f.check("rule", say.Each(rule.Every.Rules(), rule.Rule.String), b.Left)
	case b.Operator == "in":
		if list, ok := b.Right.(*ast.ArrayNode); ok {
			for _, element := range list.Nodes {
				f.compare(b.Left, element)
			}
		}
	}
}

// compare sets the doubt if a is a field, and b is a text that it never has. Each field can be empty.
func (f *finder) compare(a, b ast.Node) {
	owner, field := condsyntax.ChainedField(a)
	if _, name := condsyntax.ChainedField(owner); name == "kv" { // the field is a user's key
		return
	}
	if text, isText := b.(*ast.StringNode); isText && field == "data" && text.Value == "no-op" {
		f.doubt = say.New(`warning: in a condition, the data of a no-op is "empty"`)
	}
	f.check(field, values[field], b)
}

// check sets the doubt if n is a text, and none of the names of a kind of thing.
func (f *finder) check(kind string, names []string, n ast.Node) {
	text, isText := n.(*ast.StringNode)
	if !isText || text.Value == "" || names == nil || slices.Contains(names, text.Value) {
		return
	}
	f.doubt = say.New("warning: no %s is called %q; try %q", kind, text.Value, nearest(names, text.Value))
}

// nearest returns the first name that shares the longest beginning with a text, in any case. It ignores the
// beginning of raft's own names, such as StateLeader.
func nearest(names []string, text string) string {
	for begin := strings.TrimPrefix(strings.ToLower(text), "state"); ; begin = begin[:len(begin)-1] {
		for _, name := range names {
			if strings.HasPrefix(strings.ToLower(name), begin) {
				return name
			}
		}
	}
}
