package ringview

import (
	"cmp"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
)

// This file has the ring for beginners: plain words on the messages.

// isPlain reports whether a lesson has not introduced the library's names yet.
func isPlain(f *frame.Frame) bool { return !f.LessonDetail.HasReady() }

func isWrite(e *raftpb.Entry) bool {
	return e != nil && e.Type == raftpb.EntryNormal && len(e.Data) > 0
}

const maxWriteWidth = 24

// formatWrite returns an entry for a beginner, who does not know positions yet: "x=1".
func (p *picture) formatWrite(e *raftpb.Entry, width int) string {
	return cmp.Or(p.notation.Content(e, min(width, maxWriteWidth)).String(), "…")
}

// plainWords returns what a message says to a beginner, "" if it keeps its name.
func (p *picture) plainWords(t *trip) string {
	if !isPlain(p.Frame) {
		return ""
	}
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
	sender := p.View().Node(m.From)
	if e := sender.Log.Entry(m.Commit); len(m.Entries) == 0 && isWrite(e) && m.Commit <= sender.Commit {
		return p.F("%s is final", p.formatWrite(e, maxWriteWidth))
	}
	return p.T("I lead")
}

// writesIn lists the first writes of a message.
func (p *picture) writesIn(m *view.Message) string {
	const most = 12 // columns
	text := ""
	for i := 0; i < len(m.Entries) && len(text) <= 2*most; i++ {
		if isWrite(&m.Entries[i]) {
			text += " " + p.formatWrite(&m.Entries[i], maxWriteWidth)
		}
	}
	return grid.Clip(strings.TrimSpace(text), most)
}
