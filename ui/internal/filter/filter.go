// Package filter finds the events that match a filter. The user types a filter as words and
// terms, such as "vote node:2". A term has a name and a value. Here, "term" does not mean raft's
// term, except in term:3.
package filter

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/kballard/go-shellquote"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Filter matches an event if the event's text has all words of the filter. If the filter has
// several terms with the same name, one of them must match: "node:1 node:2 key:x" finds events of
// n1 or n2 that are about the key x. The zero Filter matches every event.
type Filter struct {
	// Text is the text that the user typed.
	Text string
	// words are in lower case.
	words []string
	// The other fields have the values of the terms. An empty list matches every event.
	nodes    []view.NodeID
	terms    []uint64
	keys     []string
	messages []int
	kinds    kinds
	// phrase has the words and the bare nodes as they were typed, such as "add n4". In the table of Readies, a
	// node can be a part of the text. termNodes are the other nodes, those of the term "node:".
	phrase    []string
	termNodes []view.NodeID
}

// Help has an example of each kind of term.
const Help say.Word = "words  node:2  kind:crash  key:x  term:3  #41"

// Parse reads a filter for a cluster whose members have no names and IDs up to view.MaxNodes.
func Parse(text string) (Filter, error) { return ParseIn(&view.View{}, text) }

// ParseIn reads a filter. The terms are node:2 (or n2), kind:crash, key:x, term:3, and #41 for the
// message with this ID. node: also takes the other words for a member: see view.View.Find. ParseIn
// ignores a term without a value, because the user is still typing it.
func ParseIn(v *view.View, text string) (Filter, error) {
	f := Filter{Text: strings.TrimSpace(text)}
	words, err := shellquote.Split(f.Text) // as in the command language
	if err != nil {
		words = strings.Fields(f.Text) // a quote is still open
	}
	for _, word := range words {
		if err := f.add(v, word); err != nil {
			return Filter{}, err
		}
	}
	return f, nil
}

// Term returns a term as the user would type it, with quotes if the value needs them.
func Term(name, value string) string {
	term := shellquote.Join(name + ":" + value)
	if strings.TrimSpace(term) != term { // shellquote does not know all blanks that Parse trims
		return term + "''"
	}
	return term
}

// TermNames has the names of the terms, with their colons.
var TermNames = []string{"node:", "kind:", "key:", "term:"}

// add adds a word or a term.
func (f *Filter) add(v *view.View, word string) error {
	name, value, _ := strings.Cut(word, ":")
	if strings.Contains(name, "：") {
		name, value, _ = strings.Cut(word, "：")
	}
	switch {
	case strings.HasPrefix(word, "#"):
		name, value = "#", word[1:]
	case isBareNode(word):
		f.nodes, f.phrase = append(f.nodes, cmp.Or(v.Find(word), view.NodeID(word[1]-'0'))), append(f.phrase, strings.ToLower(word))
		return nil
	case !slices.Contains(TermNames, name+":") || name == word:
		f.words, f.phrase = append(f.words, strings.ToLower(word)), append(f.phrase, strings.ToLower(word))
		return nil
	}
	if value == "" {
		return nil
	}
	switch name {
	case "node":
		id := v.Find(value)
		if id == 0 {
			number, err := strconv.Atoi(strings.TrimLeft(value, "nN"))
			if err != nil || number < 1 || number > view.MaxNodes {
				return invalid(name, value, say.Word("nodes are 1 to 9"))
			}
			id = view.NodeID(number)
		}
		f.nodes, f.termNodes = append(f.nodes, id), append(f.termNodes, id)
	case "term":
		term, err := strconv.ParseUint(value, 10, 64)
		if err != nil {
			return invalid(name, value, say.Word("a term is a number"))
		}
		f.terms = append(f.terms, term)
	case "#":
		id, err := strconv.Atoi(value)
		if err != nil || id < 1 {
			return invalid(name, value, say.Word("a message is a number"))
		}
		f.messages = append(f.messages, id)
	case "key":
		f.keys = append(f.keys, value)
	case "kind":
		if !f.kinds.add(value) {
			return invalid(name, value, say.New("kinds are %s, event names and message types", strings.Join(groups(), ", ")))
		}
	}
	return nil
}

// isBareNode reports whether a word is one of n1 to n9.
func isBareNode(word string) bool {
	return len(word) == 2 && strings.ContainsAny(word[:1], "nN") && word[1] >= '1' && word[1] <= '9'
}

// invalid returns the error for a term with an unknown value.
func invalid(term, value string, allowed say.Sayer) error {
	return say.Errorf("%s: unknown %q; %s", term, value, allowed)
}
