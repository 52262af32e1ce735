package ringview

import (
	"cmp"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
)

// This file has the ring for beginners: plain words on the messages.

// isPlain reports whether a lesson has not introduced the library's names yet.
func isPlain(f *frame.Frame) bool { return !f.LessonDetail.HasReady() }

func isWrite(e *raftpb.Entry) bool {
	return e != nil && e.Type == raftpb.EntryNormal && len(e.Data) > 0
}

const maxWriteWidth, shortWriteWidth = 24, 12

// formatWrite returns an entry for a beginner, who does not know positions yet: "x=1".
func (p *picture) formatWrite(e *raftpb.Entry, width int) string {
	return cmp.Or(p.notation.Content(e, min(width, maxWriteWidth)).String(), "…")
}

// simpleWords returns the words on a lane without numbers, the longest first. It returns nil if a message keeps its name.
// It names each kind of entry, and not only the clients' writes, because the logs beside it show them all.
func (p *picture) simpleWords(t *trip) []string {
	switch sign := p.notation.Sign(t.Message); {
	case t.Type == raftpb.MsgSnap:
		return []string{p.T("take my snapshot"), p.T("snapshot")}
	case t.Type == raftpb.MsgApp:
		return p.simpleWordsOfAppend(t.Message)
	case p.plainWords(t) == "", isAnswer(t.Message) && sign == "":
		return nil
	case t.Type == raftpb.MsgAppResp && t.Reject:
		return []string{sign + " " + p.plainWords(t), sign + " " + p.T("missing"), sign}
	case isAnswer(t.Message):
		return []string{sign + " " + p.plainWords(t), sign}
	case t.Type == raftpb.MsgVote, t.Type == raftpb.MsgPreVote:
		return []string{p.plainWords(t), p.T("vote?")}
	case p.writesIn(t.Message) != "":
		return []string{p.plainWords(t), p.writesIn(t.Message)}
	}
	return []string{p.plainWords(t)}
}

func (p *picture) simpleWordsOfAppend(m *view.Message) []string {
	switch {
	case m.Partial:
		return []string{p.T("log update"), p.T("update")}
	case len(m.Entries) > 0:
		content := p.formatWrite(&m.Entries[0], shortWriteWidth)
		if len(m.Entries) > 1 {
			content = p.Say(view.Entries(len(m.Entries)))
		}
		if len(m.Entries) == 1 && m.Entries[0].Type != raftpb.EntryNormal { // a change has its own verb
			return []string{content, p.T("save")}
		}
		return []string{p.F("save %s", content), content, p.T("save")}
	}
	if to := p.View().Node(m.To); to != nil && showsLog(to) && m.Index > to.Commit && to.Log.Term(m.Index) != m.LogTerm {
		at := notate.Position(m.LogTerm, m.Index)
		return []string{p.F("do you have %s?", at), at + "?"}
	}
	var subjects []string
	if sender := p.View().Node(m.From); sender != nil && m.Commit <= sender.Commit && sender.Log.Entry(m.Commit) != nil {
		e := sender.Log.Entry(m.Commit)
		subjects = slices.Compact([]string{p.formatWrite(e, maxWriteWidth), notate.Position(e.Term, e.Index)})
	}
	var words []string
	for _, subject := range subjects {
		words = append(words, p.F("%s is final", subject), p.F("%s final", subject))
	}
	return append(words, p.T("update"))
}

// plainWords returns what a message says to a beginner, "" if it keeps its name.
func (p *picture) plainWords(t *trip) string {
	switch t.Type {
	case raftpb.MsgVote:
		return p.T("vote for me?")
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		if t.Reject {
			return p.T("no")
		}
		return p.T("yes")
	case raftpb.MsgPreVote:
		return p.T("would you vote for me?")
	case raftpb.MsgHeartbeat:
		return p.T("I lead")
	case raftpb.MsgHeartbeatResp, raftpb.MsgAppResp:
		if t.Reject {
			return p.T("something is missing")
		}
		return p.Within("message", "ok")
	case raftpb.MsgProp:
		return strings.TrimSpace(p.F("please write %s", p.writesIn(t.Message)))
	case raftpb.MsgApp:
		return p.wordsOfAppend(t.Message)
	}
	return ""
}

// wordsOfAppend returns the writes of a MsgApp, or else the write that it reports as committed.
func (p *picture) wordsOfAppend(m *view.Message) string {
	if writes := p.writesIn(m); writes != "" {
		return p.F("save %s", writes)
	}
	if e := p.findFinalWrite(m); e != nil {
		return p.F("%s is final", p.formatWrite(e, maxWriteWidth))
	}
	return p.T("I lead")
}

// findFinalWrite returns the write that an empty MsgApp reports as committed, nil for none.
func (p *picture) findFinalWrite(m *view.Message) *raftpb.Entry {
	sender := p.View().Node(m.From)
	if sender == nil || len(m.Entries) > 0 || m.Commit > sender.Commit || !isWrite(sender.Log.Entry(m.Commit)) {
		return nil
	}
	return sender.Log.Entry(m.Commit)
}

// writesIn lists the first writes of a message.
func (p *picture) writesIn(m *view.Message) string {
	const most = 12 // columns
	text := ""
	for i := range m.Entries {
		if !isWrite(&m.Entries[i]) {
			continue
		}
		longer := strings.TrimSpace(text + " " + p.formatWrite(&m.Entries[i], most))
		if grid.Width(longer) > most {
			return text + " …"
		}
		text = longer
	}
	return text
}
