package filter

import (
	"slices"
	"strings"
	"unicode"

	"raftviz/cluster"
	"raftviz/cluster/history"
	"raftviz/cluster/view"
)

// This file applies a filter to the rows of the table of Readies.

// appendRows is appendMatches for a search with Readies.
func (f *Found) appendRows(found []Ref, kept *history.Kept, number int, read *int) []Ref {
	rows := f.Readies.Rows()
	for i, _ := f.Readies.Find(number, 0); i < len(rows) && rows[i].Step == number; i++ {
		r := rows[i]
		if !f.Filter.matchRowFacts(kept, r) {
			continue
		}
		text := f.formatRow(kept, r)
		*read += len(text)
		if f.Filter.matchRowWords(text) {
			found = append(found, Ref{number, r.Event})
		}
	}
	return found
}

// matchRowFacts is matchFacts, but a Ready also has the kinds of its content, and #6 is its own number.
func (f *Filter) matchRowFacts(kept *history.Kept, r cluster.ReadyRow) bool {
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

// matchRowWords is matchWords, but a single letter or digit must stand alone. Almost each row has an "a" within a name.
func (f *Filter) matchRowWords(text string) bool {
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	isOnlyPart := func(word string) bool {
		return len(word) == 1 && !isSeparator(rune(word[0])) && !slices.Contains(strings.FieldsFunc(text, isSeparator), word)
	}
	return f.matchWords(text) && !slices.ContainsFunc(f.words, isOnlyPart)
}

func (k *kinds) matchContent(kept *history.Kept, r cluster.ReadyRow) bool {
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

// formatRow returns the text that words can match, in lower case. A Ready has its cells, the names of its fields that are
// not empty, and the whole names of its messages.
func (f *Found) formatRow(kept *history.Kept, r cluster.ReadyRow) string {
	in := f.Language
	switch {
	case len(f.Filter.words) == 0:
		return ""
	case !r.IsReady:
		return strings.ToLower(in.Say(r.SayFault(kept.Step)))
	}
	rd := r.Ready(kept.Step)
	texts := []string{in.Node(r.Node), in.Say(rd), in.Say(view.SayEntries(rd.Entries)), in.Say(view.SayEntries(rd.CommittedEntries))}
	if len(rd.Entries)+len(rd.CommittedEntries) > 0 {
		texts = append(texts, "entry")
	}
	if rd.MustSync {
		texts = append(texts, string(view.PartMustSync))
	}
	for _, part := range []view.ReadyPart{view.PartHardState, view.PartMessages, view.PartSnapshot} {
		if forms := r.SayPart(kept.Step, part); forms != nil {
			texts = append(texts, in.Say(forms[0]))
		}
	}
	for _, m := range messagesOf(rd) {
		texts = append(texts, m.Type.String())
		if m.Reject {
			texts = append(texts, "rejected refused")
		}
	}
	return strings.ToLower(strings.Join(texts, " "))
}
