package ringview

import (
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file has the words and the colours of the messages.

func isAnswer(m *view.Message) bool {
	switch m.Type {
	case raftpb.MsgAppResp, raftpb.MsgVoteResp, raftpb.MsgPreVoteResp, raftpb.MsgHeartbeatResp, raftpb.MsgReadIndexResp:
		return true
	}
	return false
}

// tellsOnlyTerm reports whether a message is the answer to a leader of an old term, which neither accepts nor rejects.
func tellsOnlyTerm(m *view.Message) bool {
	return m.Type == raftpb.MsgAppResp && m.Index == 0 && !m.Reject && !m.Partial
}

// signOf returns the sign of an answer, or a dot for any other message.
func signOf(m *view.Message) string {
	switch {
	case m.Reject:
		return "✗"
	case isAnswer(m) && !tellsOnlyTerm(m):
		return "✓"
	}
	return "●"
}

// colorOf returns the style of a lane. Entries have the colour of their term, as in the logs.
func colorOf(m *view.Message) grid.Style {
	switch style := paint.MessageStyle(m); {
	case m.Reject, tellsOnlyTerm(m):
		return paint.Bad
	case style == paint.Heartbeat:
		return style
	case isAnswer(m):
		return paint.Good
	case m.Type != raftpb.MsgApp || m.Partial:
		return style
	case len(m.Entries) == 0:
		return paint.Heartbeat
	}
	return paint.Term(m.Entries[len(m.Entries)-1].Term)
}

// fillOf returns the style of the word of a request.
func fillOf(m *view.Message) grid.Style {
	switch {
	case colorOf(m) == paint.Heartbeat:
		return paint.Shaded
	case m.Type == raftpb.MsgApp && len(m.Entries) > 0:
		return paint.TermFilled(m.Entries[len(m.Entries)-1].Term)
	}
	return paint.Filled(colorOf(m))
}

// formatWord returns the texts for a lane, the longest first. A request in flight is filled, and an answer has parentheses.
// A message that has arrived has neither.
func (p *picture) formatWord(l *lane) (style grid.Style, forms []string) {
	style, left, right := paint.Dim, " ", " "
	switch {
	case l.isMoving() && isAnswer(l.Message):
		style, left, right = colorOf(l.Message), "(", ")"
	case l.isMoving():
		style = fillOf(l.Message)
	case !l.isLost() && isAnswer(l.Message) && p.isMarked(l.trip):
		style = colorOf(l.Message)
	case !l.isLost() && l.rank == news:
		style = paint.Text
	case l.isLost():
		fate := p.Say(l.Fate.Word())
		return paint.LossStyle(p.View(), l.Message), []string{"╳ " + p.wordsOf(l.trip)[0] + " " + fate, "╳ " + fate}
	}
	if p.isSelected(l.trip) {
		style, left = paint.Cursor, "▸"
	}
	heading := p.plan.Heading(l.from, l.to)
	for _, word := range p.wordsOf(l.trip) {
		switch pointsLeft := heading > ringlayout.Down && heading < ringlayout.Up; {
		case !l.isMoving(), isAnswer(l.Message):
		case pointsLeft:
			forms = append(forms, left+arrows[heading]+" "+word+right)
		default:
			forms = append(forms, left+word+" "+arrows[heading]+right)
		}
		forms = append(forms, left+word+right)
	}
	return style, forms
}

// wordsOf returns the short words for a message, the longest first.
func (p *picture) wordsOf(t *trip) []string {
	words := p.requestWords
	if isAnswer(t.Message) {
		words = p.answerWords
	}
	switch plain := p.plainWords(t); {
	case plain == "":
		return words(t.Message)
	case isAnswer(t.Message):
		return []string{signOf(t.Message) + " " + plain}
	case t.Type == raftpb.MsgVote:
		return []string{plain, p.T("vote?")}
	case p.writesIn(t.Message) != "":
		return []string{plain, p.writesIn(t.Message)}
	default:
		return []string{plain}
	}
}

func (p *picture) requestWords(m *view.Message) []string {
	const long, short = 10, 5
	switch m.Type {
	case raftpb.MsgVote:
		return []string{p.T("vote?")}
	case raftpb.MsgPreVote:
		return []string{p.T("pre-vote?")}
	case raftpb.MsgHeartbeat:
		return []string{p.T("heartbeat"), p.T("beat")}
	case raftpb.MsgSnap:
		return []string{p.T("snapshot"), "Snap"}
	}
	switch gist, kind := traffic.Gist(p.Frame, m), strings.TrimPrefix(m.Type.String(), "Msg"); {
	case gist == "":
		return []string{kind}
	case len(m.Entries) == 1:
		gist = traffic.EntryGist(p.Frame, &m.Entries[0])
		return []string{grid.Clip(gist, long), grid.Clip(gist, short)}
	default:
		return []string{gist}
	}
}

func (p *picture) answerWords(m *view.Message) []string {
	switch {
	case m.Reject:
		return []string{"✗ " + p.T("no")}
	case m.Type == raftpb.MsgVoteResp, m.Type == raftpb.MsgPreVoteResp:
		return []string{"✓ " + p.T("yes")}
	case tellsOnlyTerm(m):
		return []string{p.F("term %d", m.Term)}
	case m.Type == raftpb.MsgAppResp && !m.Partial:
		index := strconv.FormatUint(m.Index, 10)
		return []string{"✓ " + p.Within("message", "ok") + " " + index, "✓ " + index}
	}
	return []string{"✓ " + p.Within("message", "ok")}
}

// detailsOf returns what the list says after the type of a message, the longest first.
func (p *picture) detailsOf(m *view.Message) []string {
	switch isVote := m.Type == raftpb.MsgVote || m.Type == raftpb.MsgPreVote; {
	case m.Partial && !isAnswer(m), m.Type == raftpb.MsgHeartbeatResp:
		return nil
	case isVote:
		return []string{p.F("term %d, last entry %s", m.Term, formatPosition(m.LogTerm, m.Index)), p.F("term %d", m.Term)}
	case m.Type == raftpb.MsgApp:
		return p.detailsOfAppend(m)
	case m.Type == raftpb.MsgHeartbeat:
		return []string{p.formatCommit(m)}
	case m.Type == raftpb.MsgAppResp && m.Index > 0 && m.Reject:
		return append([]string{"✗ " + p.F("no match at %d", m.Index)}, p.answerWords(m)...)
	case m.Type == raftpb.MsgAppResp && m.Index > 0 && !m.Partial:
		return []string{"✓ " + p.F("up to %d", m.Index), p.answerWords(m)[1]}
	case isAnswer(m):
		return p.answerWords(m)
	}
	return []string{traffic.Gist(p.Frame, m)}
}

func (p *picture) detailsOfAppend(m *view.Message) []string {
	commit := p.formatCommit(m)
	if len(m.Entries) == 0 {
		return []string{p.T("no entries") + p.T(", ") + commit, commit}
	}
	first, last := &m.Entries[0], &m.Entries[len(m.Entries)-1]
	place := formatPosition(first.Term, first.Index)
	content := place + " " + traffic.EntryGist(p.Frame, first)
	if first != last {
		place += "-" + formatPosition(last.Term, last.Index)
		content = place
	}
	after := p.F("%s after %s", content, formatPosition(m.LogTerm, m.Index))
	return []string{after + p.T(", ") + commit, after, content, place}
}

func (p *picture) formatCommit(m *view.Message) string {
	return p.T("commit") + " " + strconv.FormatUint(m.Commit, 10)
}

func formatPosition(term, index uint64) string {
	return strconv.FormatUint(term, 10) + "/" + strconv.FormatUint(index, 10)
}
