package notation

import (
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// eventWidth is the most columns that an entry or a list of entries gets in the sentence of an event.
const eventWidth = 200

// Event returns the sentence of an event, with its message, entry and configuration in this notation. Traces and JSON have
// the same sentence with raft's own forms.
func (w Writer) Event(e *view.Event) string {
	text := w.Say(e)
	replace := func(value any, form string) { text = strings.Replace(text, w.Say(value), form, 1) }
	if m := e.Message(); m != nil {
		replace(m, w.Message(m))
	}
	if entry := e.Entry(); entry != nil {
		replace(view.SayEntry(entry), w.Entry(entry, eventWidth).String())
	}
	if e.Reason != nil && len(e.Reason.Args) == 1 {
		if c, ok := e.Reason.Args[0].(*view.Config); ok && len(c.Voters) > 0 {
			replace(c, w.Config(c, false).String())
		}
	}
	return text
}

// Message returns a message with its nodes and its term: "n1→n2 MsgApp 2/5 x=1 after 2/4, commit 4 (term 2)".
func (w Writer) Message(m *view.Message) string {
	words := []string{w.Say(m.From) + "→" + w.Say(m.To), m.Type.String()}
	details := w.Details(m)
	if isEmpty := m.Type == raftpb.MsgApp && len(m.Entries) == 0; isEmpty && len(details) > 1 {
		details = details[1:] // the words "no entries" would wrap most rows
	}
	if len(details) > 0 {
		words = append(words, details[0])
	}
	if context := m.ReadContext(); context != "" {
		words = append(words, context)
	}
	isVote := (m.Type == raftpb.MsgVote || m.Type == raftpb.MsgPreVote) && !m.Partial
	if hasTerm := isVote || tellsOnlyTerm(m); !hasTerm && m.Term > 0 { // a forwarded proposal has no term
		words = append(words, "("+w.phrase("term %d", m.Term)+")")
	}
	return strings.Join(words, " ")
}
