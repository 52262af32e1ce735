package notation

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// This file writes one message without its sender and its receiver, which a picture shows. Each method returns its forms from
// long to short, because a picture must try where each one has room.

// The widths of the entries in a long and in a short label.
const longPayload, shortPayload = 24, 12

// cutName returns the beginning of a type's name, for an arrow of a few columns. No two requests have the same one.
func (w Writer) cutName(t raftpb.MessageType) string {
	if t == raftpb.MsgPreVote || t == raftpb.MsgPreVoteResp {
		return "MsgPre…"
	}
	return w.Clip(t.String(), len("MsgApp"))
}

func isVoteAnswer(t raftpb.MessageType) bool {
	return t == raftpb.MsgVoteResp || t == raftpb.MsgPreVoteResp
}

// tellsOnlyTerm reports whether a message is the answer to a leader of an old term, which neither accepts nor rejects.
func tellsOnlyTerm(m *view.Message) bool {
	return m.Type == raftpb.MsgAppResp && m.Index == 0 && !m.Reject && !m.Partial
}

// Sign returns "✓" or "✗" for an answer that agrees or refuses, and "" for any other message.
func (Writer) Sign(m *view.Message) string {
	switch {
	case m.Reject:
		return "✗"
	case strings.HasSuffix(m.Type.String(), "Resp") && !tellsOnlyTerm(m):
		return "✓"
	}
	return ""
}

// Payload returns what matters most in a message: "x=1", "commit 5", "✓ up to 5", "✗ rejected". It returns no form if the
// type says everything.
func (w Writer) Payload(m *view.Message) []string {
	switch {
	case m.Reject:
		return []string{"✗ " + w.phrase("rejected"), "✗"}
	case isVoteAnswer(m.Type):
		return []string{"✓ " + w.phrase("granted"), "✓"}
	case m.Partial:
		return nil
	case tellsOnlyTerm(m):
		return []string{w.phrase("term %d", m.Term)}
	case m.Type == raftpb.MsgAppResp:
		return []string{"✓ " + w.phrase("up to %s", number(m.Index)), "✓"}
	case m.Snapshot != nil:
		return []string{w.Position(m.Snapshot.Term, m.Snapshot.Index)}
	case len(m.LogEntries()) > 0:
		return w.writeCarried(m.Entries)
	case m.Type == raftpb.MsgApp:
		return []string{w.phrase("commit %s", number(m.Commit))}
	}
	return nil
}

// writeCarried returns the entries of a message as its payload. A single entry has only its content. A no-op entry has its
// position instead, because "no-op" would seem to describe the message.
func (w Writer) writeCarried(entries []raftpb.Entry) (forms []string) {
	const tinyPayload = 5
	for _, width := range [...]int{longPayload, shortPayload, tinyPayload} {
		switch e := &entries[0]; {
		case len(entries) > 1:
			forms = append(forms, w.Carried(entries, min(width, shortPayload)).String())
		case isNoOp(e) && e.Index > 0:
			forms = append(forms, w.Position(e.Term, e.Index))
		case w.Content(e, width) != nil:
			forms = append(forms, w.Content(e, width).String())
		}
	}
	return slices.Compact(forms)
}

// Carried returns the entries of a message. It writes "7 entries" even if that is wider than width, because a bare "…" would
// hide that the message has any.
func (w Writer) Carried(entries []raftpb.Entry, width int) Text {
	text := w.Entries(entries, nil, width)
	if slices.Equal(text, cutSign) {
		return w.countEntries(len(entries))
	}
	return text
}

// Name returns the name of a message.
func (w Writer) Name(m *view.Message) string {
	names := w.names(m)
	return names[len(names)-1]
}

// NamedLabels returns the labels of a message that have its name, with its payload or its refusal. The last one is the shortest.
func (w Writer) NamedLabels(m *view.Message) []string {
	if names := w.names(m); names[0] != m.Type.String() {
		return names
	}
	name := m.Type.String()
	labels := slices.DeleteFunc(w.Labels(m, 1), func(label string) bool { return !strings.HasPrefix(label, name+" ") })
	if m.Reject {
		return labels
	}
	return append(labels, name)
}

// Labels returns raft's name with the payload, and then a part of that: "MsgApp x=1", "MsgApp". A name can be cut, but it
// is never replaced by another one. count is the number of the messages for which the label stands. Several have only their
// type and their sign in common: "MsgApp ×6".
func (w Writer) Labels(m *view.Message, count int) (forms []string) {
	name, payloads := m.Type.String(), w.Payload(m)
	if count > 1 {
		payloads = []string{times(count)}
	}
	if count > 1 && m.Reject {
		payloads[0] += " ✗"
	}
	for _, payload := range payloads {
		forms = append(forms, name+" "+payload)
	}
	if isAck := m.Type == raftpb.MsgAppResp && w.Sign(m) == "✓"; isAck && count == 1 && !m.Partial {
		forms = slices.Insert(forms, 1, name+" ✓ "+number(m.Index))
	}
	isKnownBySign := m.Type == raftpb.MsgAppResp || m.Type == raftpb.MsgVoteResp // it answers the arrow beside it
	switch sign := w.Sign(m); {
	case count > 1, isKnownBySign && payloads != nil:
		return append(forms, payloads...)
	case sign != "" && payloads != nil:
		return append(forms, w.cutName(m.Type)+sign)
	default:
		return slices.Compact(append(forms, name, w.cutName(m.Type)+sign))
	}
}

// Details returns what a list says after the name of a message: "2/5 x=1 after 2/4, commit 4".
func (w Writer) Details(m *view.Message) []string {
	commit := w.phrase("commit %s", number(m.Commit))
	switch {
	case m.Partial:
	case m.Type == raftpb.MsgVote, m.Type == raftpb.MsgPreVote:
		last := w.Position(m.LogTerm, m.Index)
		return []string{w.phrase("term %d, last entry %s", m.Term, last), w.phrase("term %d, last %s", m.Term, last), w.phrase("term %d", m.Term)}
	case m.Type == raftpb.MsgHeartbeat:
		return []string{commit}
	case m.Type == raftpb.MsgAppResp && m.Reject && m.Index > 0:
		refusal, hint := "✗ "+w.phrase("rejected, no match at %d", m.Index), w.writeHint(m)
		return append([]string{refusal + w.phrase(", ") + hint, refusal, "✗ " + hint}, w.Payload(m)...)
	case m.Snapshot != nil:
		return say.Each(w.snapshotForms(m.Snapshot), Text.String)
	case m.Type == raftpb.MsgApp && len(m.Entries) == 0:
		after := w.phrase("after %s", w.Position(m.LogTerm, m.Index)) + w.phrase(", ") + commit
		return []string{w.phrase("no entries") + w.phrase(", ") + after, after, commit}
	case m.Type == raftpb.MsgApp:
		const positionWidth = 7
		widths := []int{longPayload + positionWidth, shortPayload + positionWidth, shortPayload, positionWidth}
		if len(m.Entries) > 1 && HasChange(m.Entries) { // a bare range would hide it
			widths[len(widths)-1] = w.measure(join(" ", rare(anyChange), cutSign))
		}
		entries := say.Each(widths, func(width int) string { return w.Carried(m.Entries, width).String() })
		after := w.phrase("%s after %s", entries[0], w.Position(m.LogTerm, m.Index))
		forms := []string{after + w.phrase(", ") + commit, after}
		if e := &m.Entries[0]; len(m.Entries) == 1 && isNoOp(e) { // its content says less than its predecessor
			forms = append(forms, w.phrase("%s after %s", w.Position(e.Term, e.Index), w.Position(m.LogTerm, m.Index)))
		}
		return slices.Compact(append(forms, w.addPositionToRange(entries, m)...))
	}
	return w.Payload(m)
}

// Values is Details for a reader who checks what raft does with a message. A refusal keeps its hint as long as it keeps any
// number.
func (w Writer) Values(m *view.Message) []string {
	details := w.Details(m)
	if isRefusal := m.Type == raftpb.MsgAppResp && m.Reject && m.Index > 0 && !m.Partial; isRefusal {
		const withoutHint = 1
		details[withoutHint] = "✗ " + w.phrase("rejected at %d", m.Index) + w.phrase(", ") + w.writeHint(m)
	}
	return details
}

// addPositionToRange inserts "3/10…4/14 after 2/9" before the forms of a MsgApp's entries that begin with their range.
// Only a membership change is more important than that position.
func (w Writer) addPositionToRange(forms []string, m *view.Message) []string {
	span := writeRange(positionOf(&m.Entries[0]), positionOf(&m.Entries[len(m.Entries)-1])).String()
	isRange := func(form string) bool { return form == span || strings.HasPrefix(form, span) && !HasChange(m.Entries) }
	if i := slices.IndexFunc(forms, isRange); i >= 0 && len(m.Entries) > 1 {
		return slices.Insert(forms, i, w.phrase("%s after %s", span, w.Position(m.LogTerm, m.Index)))
	}
	return forms
}

// writeHint returns the RejectHint of a refusal: the last entry of its sender that can still match. The term is 0 if the
// sender's log has no such entry.
func (w Writer) writeHint(m *view.Message) string {
	if m.LogTerm == 0 {
		return w.phrase("hint %s", number(m.RejectHint))
	}
	return w.phrase("hint %s", w.Position(m.LogTerm, m.RejectHint))
}

// DetailedLabels returns the name with the Details. A MsgApp keeps the position before its entries even without its name, because
// that decides whether the receiver accepts it.
func (w Writer) DetailedLabels(m *view.Message) []string {
	forms := say.Each(w.Details(m), func(text string) string { return m.Type.String() + " " + text })
	if hasPuts := m.Type == raftpb.MsgApp && len(m.Entries) > 0 && !m.Partial; hasPuts && !HasChange(m.Entries) {
		const formsWithPosition = 2
		span := writeRange(positionOf(&m.Entries[0]), positionOf(&m.Entries[len(m.Entries)-1]))
		positions := w.phrase("%s after %s", span.String(), w.Position(m.LogTerm, m.Index))
		forms = slices.Insert(forms, formsWithPosition, m.Type.String()+" "+positions, positions)
	}
	return forms
}
