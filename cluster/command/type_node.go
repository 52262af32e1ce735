package command

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

var nodesAllowed = say.New("nodes are 1-%d", view.MaxNodes)

// The types of an argument that is one node, "2" or "n2". All of them accept every node. They differ
// only in the nodes that completion offers. upNode and offNode offer no nodes of other processes.
var (
	aNode   = nodeWhere(exists)
	upNode  = nodeWhere(func(n *view.Node) bool { return n != nil && n.Up && !n.Remote })
	offNode = nodeWhere(func(n *view.Node) bool { return n != nil && !n.Up && !n.Remote })
	newNode = nodeWhere(func(n *view.Node) bool { return n == nil })
)

func exists(n *view.Node) bool { return n != nil }

// nodeWhere returns a type whose completion offers the nodes that fit. fits gets nil for a node
// that was never started.
func nodeWhere(fits func(*view.Node) bool) *Type {
	return oneWord(nodesAllowed, view.NodeID(0), readNode, writeNode).withNames().
		withCandidates(func(v *view.View) []string { return nodeWords(v, fits) })
}

// nodeList is a list of nodes, "1,2".
var nodeList = oneWord(say.Word("nodes separated by commas, such as 1,2"), []view.NodeID(nil), readNodes, writeNodes).withNames().
	withCandidates(func(v *view.View) []string { return nodeWords(v, exists) })

// aMember matches a part of a word that can mean a member: see view.View.Find. It also matches the
// number of a message, such as #41, which does not.
var aMember = regexp.MustCompile(`#?` + view.WordPattern)

// replaceMembers returns the words in the form that readNode reads for all members in them.
func replaceMembers(words []string, v *view.View) []string {
	replace := func(word string) string {
		if id := v.Find(word); id != 0 {
			return writeNode(id)
		}
		return word
	}
	return say.Each(words, func(word string) string { return aMember.ReplaceAllStringFunc(word, replace) })
}

// insertNames is the inverse of replaceMembers, for the text of an argument.
func insertNames(text string, names view.Names) string {
	return aMember.ReplaceAllStringFunc(text, func(word string) string {
		id, _ := readNode(word)
		return cmp.Or(names[id], word)
	})
}

// nameList is a list of names, "alpha,beta".
var nameList = oneWord(say.Word("names separated by commas, such as alpha,beta"), []string(nil),
	func(word string) ([]string, error) {
		if word == "" {
			return nil, say.Errorf("is empty; give names separated by commas, such as alpha,beta")
		}
		return strings.Split(word, ","), nil
	},
	func(names []string) string { return strings.Join(names, ",") })

// readNode reads "2", "n2", or an ID above view.MaxNodes in hex.
func readNode(word string) (view.NodeID, error) {
	if id, ok := view.ReadNodeID(word); ok {
		return id, nil
	}
	n, err := strconv.Atoi(strings.TrimPrefix(word, "n"))
	switch {
	case err != nil || strings.ContainsAny(word, "+-"):
		return 0, isNot("a node", nodesAllowed)
	case n < 1 || n > view.MaxNodes:
		return 0, say.Errorf("is out of range; %s", nodesAllowed)
	}
	return view.NodeID(n), nil
}

func writeNode(id view.NodeID) string {
	if id == 0 {
		return ""
	}
	return fmt.Sprintf("%d", id)
}

// readNodes reads "1,2": at least one node, and none twice.
func readNodes(word string) ([]view.NodeID, error) {
	var ids []view.NodeID
	for part := range strings.SplitSeq(word, ",") {
		id, err := readNode(part)
		switch {
		case err != nil:
			return nil, isNot("a list of nodes", say.New("%s, with commas between them", nodesAllowed))
		case slices.Contains(ids, id):
			return nil, say.Errorf("has node %d twice; once is allowed", id)
		}
		ids = append(ids, id)
	}
	return ids, nil
}

func writeNodes(ids []view.NodeID) string { return strings.Join(say.Each(ids, writeNode), ",") }

// nodeWords returns the words for the nodes that fit, or all numbers if v is nil.
func nodeWords(v *view.View, fits func(*view.Node) bool) []string {
	var words []string
	for id := view.NodeID(1); id <= view.MaxNodes; id++ {
		if v == nil || fits(v.Node(id)) && (v.Node(id) != nil || v.Numbered(int(id)) == 0) {
			words = append(words, writeNode(id))
		}
	}
	if v == nil {
		return words
	}
	for _, n := range v.Nodes {
		if n.ID > view.MaxNodes && fits(n) {
			words = append(words, v.Word(n.ID))
		}
	}
	return words
}

var linkAllowed = say.New("a link has two different nodes, such as 1->2")

// aLink is one direction between two nodes, "1->2".
var aLink = oneWord(linkAllowed, view.Link{}, readLink, writeLink).withNames().withCandidates(linkWords)

func readLink(word string) (view.Link, error) {
	from, to, _ := strings.Cut(word, "->")
	a, errA := readNode(from)
	b, errB := readNode(to)
	switch {
	case errA != nil || errB != nil:
		return view.Link{}, isNot("a link", say.New("%s; %s", linkAllowed, nodesAllowed))
	case a == b:
		return view.Link{}, isNot("a link", linkAllowed)
	}
	return view.Link{From: a, To: b}, nil
}

func writeLink(l view.Link) string { return writeNode(l.From) + "->" + writeNode(l.To) }

// linkWords returns the links between the nodes of the cluster.
func linkWords(v *view.View) []string {
	var words []string
	for _, from := range nodeWords(v, exists) {
		for _, to := range nodeWords(v, exists) {
			if from != to && v != nil {
				words = append(words, from+"->"+to)
			}
		}
	}
	return words
}

// partition is groups of nodes, "1,2 | 3".
var partition = &Type{
	allowed: say.New("groups of nodes separated by |, such as 1,2 | 3; %s", nodesAllowed),
	zero:    [][]view.NodeID(nil),
	names:   true,
	read:    readGroups,
	write: func(value any) string {
		return strings.Join(say.Each(value.([][]view.NodeID), writeNodes), " | ")
	},
	candidates: groupWords,
}

// readGroups reads all words. Blanks around | and commas are allowed.
func readGroups(words []string) (any, int, error) {
	var groups [][]view.NodeID
	var seen []view.NodeID
	for text := range strings.SplitSeq(strings.Join(words, " "), "|") {
		nodes := strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
		if len(nodes) == 0 {
			return nil, len(words), say.Errorf("has an empty group; groups are written as 1,2 | 3")
		}
		group, err := readNodes(strings.Join(nodes, ","))
		if err != nil {
			return nil, len(words), say.Errorf("has a group that %w", err)
		}
		for _, id := range group {
			if slices.Contains(seen, id) {
				return nil, len(words), say.Errorf("has node %d in two groups; one is allowed", id)
			}
		}
		groups, seen = append(groups, group), append(seen, group...)
	}
	return groups, len(words), nil
}

// groupWords returns "|" if the last word is a node, else the nodes that are in no group yet.
func groupWords(v *view.View, before []string) []string {
	if len(before) > 0 && before[len(before)-1] != "|" {
		return []string{"|"}
	}
	taken := strings.FieldsFunc(strings.Join(before, " "), func(r rune) bool { return strings.ContainsRune(", |", r) })
	return slices.DeleteFunc(nodeWords(v, exists), func(word string) bool {
		return slices.Contains(taken, word) || slices.Contains(taken, "n"+word)
	})
}
