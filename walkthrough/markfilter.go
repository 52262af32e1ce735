package walkthrough

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file narrows a mark to some items of its kind: raft:message/MsgApp?to=2,3&is=lost.

const (
	numberList  = `[1-9]\d*(,[1-9]\d*)*`
	outcomeWord = `(flying|arrived|lost|refused|accepted)`
)

// markFilters matches one filter, for the kinds of marks that can have some.
var markFilters = map[string]*regexp.Regexp{
	"entry":   regexp.MustCompile(`^(node|term)=` + numberList + `$`),
	"message": regexp.MustCompile(`^((from|to|term)=` + numberList + `|is=` + outcomeWord + `(,` + outcomeWord + `)*)$`),
}

func (m Mark) checkFilters() error {
	if m.filters == "" {
		return nil
	}
	for filter := range strings.SplitSeq(m.filters, "&") {
		if !markFilters[m.Kind].MatchString(filter) {
			return say.Errorf("unexpected %q in a mark; an entry can have node=N and term=N, and a message from=N, to=N, term=N and is=flying|arrived|lost|refused|accepted", say.Excerpt(filter))
		}
	}
	return nil
}

// HasFilter reports whether the mark chooses its items by a property, such as "term".
func (m Mark) HasFilter(name string) bool { return !m.allows(name) || name == "term" && m.term != 0 }

// allows reports whether each filter with a name lists one of some values.
func (m Mark) allows(name string, values ...string) bool {
	isValue := func(listed string) bool { return slices.Contains(values, listed) }
	for filter := range strings.SplitSeq(m.filters, "&") {
		if key, list, _ := strings.Cut(filter, "="); key == name && !slices.ContainsFunc(strings.Split(list, ","), isValue) {
			return false
		}
	}
	return true
}

func (m Mark) allowsNumber(name string, n uint64) bool {
	return m.allows(name, strconv.FormatUint(n, 10))
}

// NamesEntry reports whether the mark is for an entry of a node.
func (m Mark) NamesEntry(node view.NodeID, term, index uint64) bool {
	if m.Kind != "entry" || index < m.Number || index > max(m.Number, m.Last) {
		return false
	}
	return (m.term == 0 || m.term == term) && m.allowsNumber("term", term) && m.allowsNumber("node", uint64(node))
}

// NamesMessage reports whether the mark is for a message. fate is "flying", "arrived" or "lost", or "" if it is not sent yet.
func (m Mark) NamesMessage(message *view.Message, fate string) bool {
	if m.Kind != "message" || m.Name != message.Type.String() {
		return false
	}
	answer := "accepted"
	if message.Reject {
		answer = "refused"
	}
	hasRoute := m.allowsNumber("from", uint64(message.From)) && m.allowsNumber("to", uint64(message.To))
	return hasRoute && m.allowsNumber("term", message.Term) && m.allows("is", fate, answer)
}
