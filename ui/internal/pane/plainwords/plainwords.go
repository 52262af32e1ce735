// Package plainwords has the names of the messages at the level without numbers. The ring, its list, the Ready and the table of
// Readies all take them from here, so that a message has one name on a screen.
package plainwords

import (
	"cmp"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/logconflict"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/lang"
)

// Speaker says in plain words what the messages of a cluster mean.
type Speaker struct {
	lang.Language
	Notation notation.Writer
	// View is the cluster at a time at which the messages exist.
	View *view.View
	// IsForBeginner is set for a reader who knows only the entries with the writes of clients.
	IsForBeginner bool
}

// NotationAt returns the notation for a Ready of the cluster v. It has plain words if the frame's ring has them beside a Ready.
func NotationAt(f *frame.Frame, v *view.View) notation.Writer {
	w := notate.Of(f)
	if f.HasPlainNames() {
		w.Plain = Speaker{Language: f.Language, Notation: w, View: v}.Labels
	}
	return w
}

// Labels returns what a message says, the longest form first. It returns nil if the message keeps raft's name.
func (w Speaker) Labels(m *view.Message) []string {
	switch m.Type {
	case raftpb.MsgVote:
		return []string{w.T("vote for me?")}
	case raftpb.MsgPreVote:
		return []string{w.T("would you vote?")}
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		if m.Reject {
			return []string{"✗ " + w.T("no")}
		}
		return []string{"✓ " + w.T("yes")}
	case raftpb.MsgHeartbeat:
		return []string{w.T("I lead")}
	case raftpb.MsgHeartbeatResp, raftpb.MsgAppResp:
		if m.Reject {
			return []string{"✗ " + w.T("no match")}
		}
		return []string{"✓ " + w.Within("message", "ok")}
	case raftpb.MsgSnap:
		return []string{w.T("take my snapshot")}
	case raftpb.MsgProp:
		return []string{strings.TrimSpace(w.F("please write %s", w.WritesIn(m))), strings.TrimSpace(w.F("please write %s", ""))}
	case raftpb.MsgApp:
		if w.IsForBeginner {
			return w.wordsOfWrites(m)
		}
		return w.wordsOfAppend(m)
	}
	return nil
}

// wordsOfAppend names each kind of entry, and not only the clients' writes, because the logs show them all.
func (w Speaker) wordsOfAppend(m *view.Message) []string {
	switch {
	case m.Partial:
		return []string{w.T("log update")}
	case len(m.Entries) > 1:
		return []string{w.F("save %s", w.Say(view.Entries(len(m.Entries)))), w.T("save")}
	case len(m.Entries) == 1 && m.Entries[0].Type != raftpb.EntryNormal: // a change has its own verb
		return []string{FormatWrite(w.Notation, &m.Entries[0], ShortWriteWidth)}
	case len(m.Entries) == 1:
		return []string{w.F("save %s", FormatWrite(w.Notation, &m.Entries[0], ShortWriteWidth)), w.T("save")}
	}
	if to := w.View.Node(m.To); to != nil && to.Up && logconflict.ShowsLog(to) && m.Index > to.Commit && to.Log.Term(m.Index) != m.LogTerm {
		return []string{w.F("do you have %s?", w.Notation.Position(m.LogTerm, m.Index))}
	}
	if e := w.findFinalEntry(m); e != nil {
		return w.wordsOfFinal(e)
	}
	return []string{w.T("log update")}
}

// wordsOfWrites returns the writes of a MsgApp, or else the write that it reports as committed.
func (w Speaker) wordsOfWrites(m *view.Message) []string {
	if writes := w.WritesIn(m); writes != "" {
		return []string{w.F("save %s", writes), w.T("save")}
	}
	if e := w.findFinalEntry(m); IsWrite(e) {
		return w.wordsOfFinal(e)
	}
	return []string{w.T("I lead")}
}

// wordsOfFinal names an entry by its content, and on a short lane as "it".
func (w Speaker) wordsOfFinal(e *raftpb.Entry) []string {
	content := FormatWrite(w.Notation, e, MaxWriteWidth)
	return []string{w.F("%s is final", content), w.F("%s final", content), w.T("it is final")}
}

// findFinalEntry returns the entry that an empty MsgApp reports as committed, nil for none.
func (w Speaker) findFinalEntry(m *view.Message) *raftpb.Entry {
	sender := w.View.Node(m.From)
	if sender == nil || len(m.Entries) > 0 || m.Commit > sender.Commit {
		return nil
	}
	return sender.Log.Entry(m.Commit)
}

// WritesIn lists the first writes of a message.
func (w Speaker) WritesIn(m *view.Message) string {
	text := ""
	for i := range m.Entries {
		if !IsWrite(&m.Entries[i]) {
			continue
		}
		longer := strings.TrimSpace(text + " " + FormatWrite(w.Notation, &m.Entries[i], ShortWriteWidth))
		if grid.Width(longer) > ShortWriteWidth {
			return text + " …"
		}
		text = longer
	}
	return text
}

// IsWrite reports whether an entry has the write of a client. e can be nil.
func IsWrite(e *raftpb.Entry) bool {
	return e != nil && e.Type == raftpb.EntryNormal && len(e.Data) > 0
}

// The widths of a write in a long and in a short label.
const MaxWriteWidth, ShortWriteWidth = 24, 12

// FormatWrite returns an entry without its position: "x=1".
func FormatWrite(w notation.Writer, e *raftpb.Entry, width int) string {
	return cmp.Or(w.Content(e, min(width, MaxWriteWidth)).String(), "…")
}
