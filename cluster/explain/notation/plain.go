package notation

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file writes lists of messages with the words of Writer.Plain.

// names returns the plain words of a message from long to short, or else only raft's name.
func (w Writer) names(m *view.Message) []string {
	if w.Plain != nil && w.Plain(m) != nil {
		return w.Plain(m)
	}
	return []string{m.Type.String()}
}

// plainGroup has the messages with the same words.
type plainGroup struct {
	names []string
	to    []view.NodeID
	rank  int
}

// plainMessages is Messages with plain words: "save x=1 → n1 n3; I lead → n1 n3". The most important messages come first.
func (w Writer) plainMessages(messages []*view.Message, width int) Text {
	var groups []plainGroup
	for _, m := range messages {
		names := w.names(m)
		i := slices.IndexFunc(groups, func(g plainGroup) bool { return g.names[0] == names[0] })
		if i < 0 {
			rank, _ := w.Rank(m, false, false)
			i, groups = len(groups), append(groups, plainGroup{names: names, rank: rank})
		}
		if !slices.Contains(groups[i].to, m.To) {
			groups[i].to = append(groups[i].to, m.To)
		}
	}
	if groups == nil {
		return nil
	}
	slices.SortStableFunc(groups, func(a, b plainGroup) int { return cmp.Compare(a.rank, b.rank) })
	return w.fit(width, slices.Values(w.plainForms(groups)))
}

// plainForms returns the forms with all groups, then those without the last ones, and then the first one without its receivers.
func (w Writer) plainForms(groups []plainGroup) (forms []Text) {
	withRest := func(text Text, kept int) Text {
		if kept == len(groups) {
			return text
		}
		return join("; ", text, cutSign)
	}
	for kept := len(groups); kept > 0; kept-- {
		for _, isShort := range [...]bool{false, true} {
			texts := say.Each(groups[:kept], func(g plainGroup) Text { return plain(g.names[0] + " → " + w.Nodes(g.to, isShort)) })
			forms = append(forms, withRest(join("; ", texts...), kept))
		}
	}
	for _, name := range groups[0].names {
		forms = append(forms, withRest(plain(name), 1))
	}
	return append(forms, cutSign)
}

// standIns returns a message for each receiver and kind of some counted messages. Their other values are unknown.
func standIns(counts view.MessageCounts) (messages []*view.Message) {
	for _, c := range counts {
		if c.Rejected > 0 {
			messages = append(messages, &view.Message{Type: c.Type, To: c.To, Reject: true, Partial: true})
		}
		if c.Count > int(c.Rejected) {
			messages = append(messages, &view.Message{Type: c.Type, To: c.To, Partial: true})
		}
	}
	return messages
}
