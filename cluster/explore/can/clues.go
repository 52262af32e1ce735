package can

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"

	"raftviz/cluster/condition"
	"raftviz/cluster/internal/condsyntax"
	"raftviz/cluster/view"
)

// clues are what a condition mentions. The tries prefer them when they choose moves and arguments.
type clues struct {
	from *view.View
	// words has the names, fields and strings.
	words []string
	// numbers has the positive integers.
	numbers []int
	// nodes can have nodes that were never started.
	nodes []view.NodeID
	// candidates are the nodes that lead or get a vote.
	candidates []view.NodeID
	writes     []write
}

// write is the key and the value of a put. An empty value means any.
type write struct{ key, value string }

// cluesOf reads a condition, which can be nil.
func cluesOf(wanted *condition.Condition, from *view.View) *clues {
	c := &clues{from: from}
	if wanted == nil {
		return c
	}
	if tree, err := parser.Parse(wanted.String()); err == nil {
		ast.Walk(&tree.Node, c)
	}
	return c
}

// mentions reports whether the condition has one of some words, which blanks separate.
func (c *clues) mentions(words string) bool {
	return slices.ContainsFunc(strings.Fields(words), func(w string) bool { return slices.Contains(c.words, w) })
}

var (
	// putData matches the data of an entry, or a part of it: "put x=1".
	putData = regexp.MustCompile(`^(?:put )?([^ =]+)=(.*)$`)
	// aboutNodes matches an expression whose values, indexes or first argument are numbers of nodes.
	aboutNodes      = regexp.MustCompile(`\b(node|entry|ready|readies|progress|leaders?|lead|vote|from|to|transferee|voters|outgoing|learners|learnersNext)$`)
	aboutCandidates = regexp.MustCompile(`\b(leaders?|lead|vote)$`)
)

// Visit implements ast.Visitor, which gets the inner nodes first.
func (c *clues) Visit(node *ast.Node) {
	switch n := (*node).(type) {
	case *ast.IdentifierNode:
		c.words = append(c.words, n.Value)
	case *ast.StringNode:
		c.words = append(c.words, n.Value)
		if m := putData.FindStringSubmatch(n.Value); m != nil {
			c.addWrite(write{m[1], m[2]})
		}
	case *ast.IntegerNode:
		if n.Value > 0 {
			c.numbers = append(c.numbers, n.Value)
		}
	case *ast.CallNode:
		if len(n.Arguments) > 0 {
			c.relate(n.Callee, n.Arguments[0])
		}
	case *ast.MemberNode:
		c.relate(n.Node, n.Property)
	case *ast.BinaryNode:
		c.relate(n.Left, n.Right)
		c.relate(n.Right, n.Left)
	}
}

// relate notes a literal with which a subject is compared, indexed or called. The subject says what the literal means.
func (c *clues) relate(subject, literal ast.Node) {
	switch l := literal.(type) {
	case *ast.ArrayNode:
		for _, element := range l.Nodes {
			c.relate(subject, element)
		}
	case *ast.IntegerNode:
		c.addNode(subject, l.Value)
	case *ast.StringNode:
		owner, field := condsyntax.Field(subject)
		_, outerField := condsyntax.Field(owner)
		switch {
		case outerField == "kv":
			c.addWrite(write{field, l.Value})
		case field == "kv":
			c.addWrite(write{key: l.Value})
		default:
			c.addNode(subject, c.from.Number(c.from.Find(l.Value)))
		}
	}
}

// addWrite notes a write once. A value replaces "any value" for its key.
func (c *clues) addWrite(w write) {
	c.writes = slices.DeleteFunc(c.writes, func(old write) bool { return old == w || old == write{key: w.key} })
	c.writes = append(c.writes, w)
}

// addNode notes a number, if the subject is about nodes. A node that is no voter yet makes it a question about members.
func (c *clues) addNode(subject ast.Node, number int) {
	if number < 1 || number > view.MaxNodes || !aboutNodes.MatchString(subject.String()) {
		return
	}
	id := cmp.Or(c.from.Numbered(number), view.NodeID(number))
	c.nodes = withNode(c.nodes, id)
	if aboutCandidates.MatchString(subject.String()) {
		c.candidates = withNode(c.candidates, id)
	}
	if n := c.from.Node(id); n == nil || n.Learner {
		c.words = append(c.words, "voters")
	}
}

// withNode appends a node, unless the list has it.
func withNode(ids []view.NodeID, id view.NodeID) []view.NodeID {
	if slices.Contains(ids, id) {
		return ids
	}
	return append(ids, id)
}
