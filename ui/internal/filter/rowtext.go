package filter

import (
	"slices"
	"strings"
	"unicode"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/explain/readylist"
	"raftviz/cluster/history"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
)

// This file has the words that find a row of the table of Readies.

// rowText is what a row says, in lower case.
type rowText struct {
	words string
	// fields says for each name of a field whether the Ready has it. It is nil for a fault.
	fields map[string]bool
}

// has reports whether the row has a word. The name of a field means only that field. A single letter or digit must stand
// alone, because almost each row has an "a" within a name.
func (t rowText) has(word string) bool {
	if isSet, isField := t.fields[word]; isField {
		return isSet
	}
	isSeparator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	if len(word) == 1 && !isSeparator(rune(word[0])) {
		return slices.Contains(strings.FieldsFunc(t.words, isSeparator), word)
	}
	return strings.Contains(t.words, word)
}

// cellWidths are those for which a row's text has its cells: those of the widest and of the usual tables.
var cellWidths = [...]int{33, 22, 17, 12}

// wholeListWidth has room for the membership changes of a long list.
const wholeListWidth = 200

// readRow returns the text of a row. A Ready has its cause, its cells in their long and short forms, each of its entries, and the
// usual words for its rare parts in the language of the screen.
func (f *Found) readRow(kept *history.Kept, r readylist.Row) rowText {
	in := f.Language
	if !r.IsReady {
		return rowText{words: strings.ToLower(in.Say(r.SayFault(kept.Step)))}
	}
	rd := r.Ready(kept.Step)
	texts := []string{in.Node(r.Node), in.Say(rd), in.Say(r.SayCause(kept.Step, f.causes))}
	data := map[*raftpb.Entry]string{}
	notation := notation.Writer{Say: in.Say, Width: grid.Width, Clip: grid.Clip, Data: func(e *raftpb.Entry) string {
		if _, isKnown := data[e]; !isKnown {
			data[e] = in.Say(view.SayData(e))
		}
		return data[e]
	}}
	for _, part := range []view.ReadyPart{view.PartHardState, view.PartEntries, view.PartMessages, view.PartCommittedEntries, view.PartSnapshot} {
		widths := cellWidths[:]
		if part == view.PartMessages && slices.ContainsFunc(rd.Messages, sendsChange) { // "add n4" means the Readies that save or apply it
			widths = widths[1:]
		}
		for _, width := range widths {
			cell := r.Cell(notation, kept.Step, part, width).String()
			if texts = append(texts, cell); grid.Width(cell) <= cellWidths[len(cellWidths)-1] {
				break
			}
		}
	}
	for _, entries := range [][]raftpb.Entry{rd.Entries, rd.CommittedEntries} {
		texts = append(texts, in.Say(view.SayEntries(entries)), notation.Entries(entries, nil, wholeListWidth).String())
	}
	if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(text, in.T("replaces")) }) {
		texts = append(texts, "overwrites") // as the caption says
	}
	for _, word := range findKeywords(kept, r) {
		texts = append(texts, string(word), in.Say(word))
	}
	for _, m := range messagesOf(rd) {
		texts = append(texts, m.Type.String())
	}
	fields := findFields(rd)
	fields[in.T("snapshot")] = fields["snapshot"]
	return rowText{strings.ToLower(strings.Join(slices.Compact(texts), " | ")), fields}
}

func sendsChange(m *view.Message) bool {
	_, index := notation.Writer{}.Survey(m.LogEntries())
	return index > 0
}

// findKeywords returns the words for what a Ready has, which its cells do not spell out.
func findKeywords(kept *history.Kept, r readylist.Row) (words []say.Word) {
	rd := r.Ready(kept.Step)
	if len(rd.Entries)+len(rd.CommittedEntries) > 0 {
		words = append(words, say.Word("entry"))
	}
	if r.HasChange(kept.Step) {
		words = append(words, say.Word("ConfChange"), say.Word("membership change"), say.Word("members"), "±")
	}
	if slices.ContainsFunc(messagesOf(rd), func(m *view.Message) bool { return m.Reject }) {
		words = append(words, say.Word("rejected"), say.Word("refused"))
	}
	return words
}

// findFields returns rowText.fields.
func findFields(rd *view.Ready) map[string]bool {
	return map[string]bool{
		"softstate": rd.Soft != nil, "hardstate": !raft.IsEmptyHardState(rd.Hard), "readstates": len(rd.ReadStates) > 0 || rd.RecordedReads > 0,
		"entries": len(rd.Entries) > 0, "committedentries": len(rd.CommittedEntries) > 0, "snapshot": rd.Snapshot != nil,
		"messages": len(messagesOf(rd)) > 0, "mustsync": rd.MustSync,
	}
}
