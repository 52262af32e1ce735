package phrase

import (
	"slices"

	"github.com/expr-lang/expr/ast"

	"raftviz/cluster/internal/condsyntax"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// fields has the words for the fields of nodes, entries and messages that are a number or a text.
var fields = map[string]say.Sayer{
	"term": say.Word("the term"), "role": say.Word("the role"), "type": say.Word("the type"), "data": say.Word("the content"),
	"commit": say.Word("the commit index"), "applied": say.Word("the applied index"), "index": say.Word("the index"),
	"first": say.Word("the first index"), "last": say.Word("the last index"), "snapshot": say.Word("the snapshot index"),
	"stage": say.Word("the next stage"), "electionElapsed": say.Word("the election timer"),
	"match": say.Word("the match index"), "next": say.Word("the next index"), "state": say.Word("the state"),
}

// nodeFields has the fields whose value is a node, and listFields those whose value is a list of nodes.
var (
	nodeFields = map[string]say.Sayer{
		"vote": say.Word("the chosen candidate"), "lead": say.Word("the leader"),
		"from": say.Word("the sender"), "to": say.Word("the receiver"),
	}
	listFields = map[string]say.Sayer{
		"voters": say.Word("the voters"), "learners": say.Word("the learners"), "outgoing": say.Word("the outgoing voters"),
	}
)

var names = map[string]say.Sayer{"term": say.Word("the highest term"), "tick": say.Word("the tick"), "step": say.Word("the step")}

// value returns the words for a number or a text.
func value(n ast.Node) say.Sayer {
	switch n := n.(type) {
	case *ast.IntegerNode, *ast.StringNode:
		return say.New("%s", n.String())
	case *ast.IdentifierNode:
		return names[n.Value]
	case *ast.BuiltinNode:
		return count(n)
	case *ast.BinaryNode:
		if n.Operator == "*" {
			return fill(say.New("%s times %s", value(n.Left), value(n.Right)))
		}
	}
	store, key := condsyntax.ChainedField(n)
	if owner, field := condsyntax.ChainedField(store); field == "kv" && key != "" {
		return fill(say.New("the value of %s on %s", key, nodeOf(owner)))
	}
	return fieldIn(fields, n)
}

// count returns the words for len and count.
func count(n *ast.BuiltinNode) say.Sayer {
	if n.Name == "count" {
		among, holds := predicate(n)
		return fill(say.New("the number of those among %s (for which %s)", among, holds))
	}
	if n.Name != "len" || len(n.Arguments) != 1 {
		return nil
	}
	switch owner, field := condsyntax.ChainedField(n.Arguments[0]); {
	case field == "kv":
		return fill(say.New("the number of keys on %s", nodeOf(owner)))
	case name(n.Arguments[0]) == "messages":
		return say.Word("the number of messages in flight")
	}
	return fill(say.New("the number of %s", nodes(n.Arguments[0])))
}

// node returns the words for the number of a node.
func node(n ast.Node) say.Sayer {
	number, isNumber := n.(*ast.IntegerNode)
	switch {
	case isNumber && number.Value == 0:
		return say.Word("nobody")
	case isNumber:
		return view.NodeID(number.Value)
	case isElement(n):
		return say.Word("that node")
	case name(n) == "leader":
		return say.Word("the leader")
	}
	return fieldIn(nodeFields, n)
}

// nodes returns the words for a list of nodes.
func nodes(n ast.Node) say.Sayer {
	switch n := n.(type) {
	case *ast.ArrayNode:
		if all := say.Each(n.Nodes, node); len(all) > 0 && !slices.Contains(all, nil) {
			return say.Join(all, ", ")
		}
	case *ast.BinaryNode:
		if n.Operator == ".." {
			return fill(say.New("%s-%s", node(n.Left), node(n.Right)))
		}
	}
	if name(n) == "leaders" {
		return say.Word("the leaders")
	}
	return fieldIn(listFields, n)
}

// fieldIn returns the words for a field that is in a table, with its owner.
func fieldIn(table map[string]say.Sayer, n ast.Node) say.Sayer {
	owner, field := condsyntax.ChainedField(n)
	if isElement(owner) {
		return table[field]
	}
	return fill(say.New("%[1]s of %[2]s", table[field], ownerOf(owner))) // the numbers give it a translation of its own
}

// ownerOf returns the words for a node, an entry or a progress.
func ownerOf(n ast.Node) say.Sayer {
	if args := arguments(n, "entry"); len(args) == 2 {
		return fill(say.New("entry %s on %s", value(args[1]), node(args[0])))
	}
	if peer, ok := n.(*ast.MemberNode); ok {
		if leader, field := condsyntax.ChainedField(peer.Node); field == "progress" {
			return fill(say.New("%s in the progress of %s", node(peer.Property), nodeOf(leader)))
		}
	}
	return nodeOf(n)
}

// nodeOf returns the words for node(N).
func nodeOf(n ast.Node) say.Sayer {
	args := arguments(n, "node")
	if len(args) != 1 {
		return nil
	}
	if named, ok := args[0].(*ast.StringNode); ok {
		return say.New("%s", named.Value)
	}
	return node(args[0])
}

// arguments returns nil unless n is a call of that function.
func arguments(n ast.Node, function string) []ast.Node {
	if call, ok := n.(*ast.CallNode); ok && name(call.Callee) == function {
		return call.Arguments
	}
	return nil
}

// name returns "" unless n is an identifier.
func name(n ast.Node) string {
	if identifier, ok := n.(*ast.IdentifierNode); ok {
		return identifier.Value
	}
	return ""
}

// isElement reports whether n is the # of a predicate.
func isElement(n ast.Node) bool {
	pointer, ok := n.(*ast.PointerNode)
	return ok && pointer.Name == ""
}
