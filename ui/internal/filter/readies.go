package filter

import (
	"slices"
	"strings"

	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// This file applies a filter to the rows of the table of Readies.

// appendRows is appendMatches for a search with Readies.
func (f *Found) appendRows(found []Ref, kept *history.Kept, number int, read *int) []Ref {
	rows := f.Readies.Rows()
	for i, _ := f.Readies.Find(number, 0); i < len(rows) && rows[i].Step == number; i++ {
		if f.matchRow(kept, rows[i], read) {
			found = append(found, Ref{number, rows[i].Event})
		}
	}
	return found
}

// addWorkedOn adds the Ready of which a new step has run a stage, if that makes it match. The search has read its row before.
func (f *Found) addWorkedOn(kept *history.Kept, number int, read *int) {
	if f.Readies == nil || !f.Filter.kinds.notEmpty || number <= kept.Oldest() {
		return
	}
	position, ok := f.Readies.FindWorkedOn(kept.Step(number), kept.Step(number-1))
	if !ok {
		return
	}
	if r := f.Readies.Rows()[position]; r.Step >= f.From && f.Index(r.Step, r.Event) < 0 && f.matchRow(kept, r, read) {
		f.Events = slices.Insert(f.Events, before(f.Events, r.Step), Ref{r.Step, r.Event})
	}
}

// matchRow adds the size of the row's text to read. A bare node chooses the rows of that node. After a word, it can also be a
// part of the text, as in "vote n3". After the verb of a membership change, it always is.
func (f *Found) matchRow(kept *history.Kept, r readylist.Row, read *int) bool {
	asText := f.Filter
	asText.nodes = asText.termNodes
	hasPhrase := len(f.Filter.words) > 0 && len(f.Filter.nodes) > len(f.Filter.termNodes)
	isOfNodes := f.Filter.matchRowFacts(kept, r)
	canHavePhrase := hasPhrase && asText.matchRowFacts(kept, r)
	if len(f.Filter.words) == 0 || !isOfNodes && !canHavePhrase {
		return isOfNodes
	}
	text := f.readRow(kept, r)
	*read += len(text.words)
	if canHavePhrase && strings.Contains(text.words, strings.Join(f.Filter.phrase, " ")) {
		return true
	}
	if change := f.Filter.findChange(); change != "" && !strings.Contains(text.words, change) {
		return false
	}
	return isOfNodes && !slices.ContainsFunc(f.Filter.words, func(word string) bool { return !text.has(word) })
}

// findChange returns the first membership change among the words, such as "add n4". It returns "" for none.
func (f *Filter) findChange() string {
	for i := 1; i < len(f.phrase); i++ {
		if verb := f.phrase[i-1]; isBareNode(f.phrase[i]) && slices.Contains([]string{"add", "remove", "learner", "update"}, verb) {
			return verb + " " + f.phrase[i]
		}
	}
	return ""
}

// matchRowFacts reports whether a row matches all terms but the words. A Ready has the kinds of its messages, and of its stages
// that have run. #6 is its own number.
func (f *Filter) matchRowFacts(kept *history.Kept, r readylist.Row) bool {
	s, rest := kept.Step(r.Step), *f
	if r.IsReady && len(f.messages) > 0 {
		if !slices.Contains(f.messages, r.Ready(kept.Step).Number) {
			return false
		}
		rest.messages = nil
	}
	if r.IsReady && f.kinds.notEmpty && f.kinds.matchContent(kept, r) {
		rest.kinds = kinds{}
	}
	return rest.matchFacts(s, &s.Events[r.Event])
}

func (k *kinds) matchContent(kept *history.Kept, r readylist.Row) bool {
	for kind, isWanted := range k.events[:view.NumEventKinds()] {
		if isWanted && r.Reports(kept.Step, view.EventKind(kind)) {
			return true
		}
	}
	return slices.ContainsFunc(messagesOf(r.Ready(kept.Step)), func(m *view.Message) bool { return slices.Contains(k.types, m.Type) })
}

func messagesOf(rd *view.Ready) []*view.Message {
	return append(rd.PeerResponses(), rd.Messages...)
}
