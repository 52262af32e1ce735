package ringview

import (
	"cmp"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/ringlayout"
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

// signOf returns the sign of an answer, or a dot for any other message.
func signOf(m *view.Message) string { return cmp.Or(cluster.Notation{}.Sign(m), "●") }

// colorOf returns the style of a lane. Entries have the colour of their term, as in the logs.
func colorOf(m *view.Message) grid.Style {
	switch style := paint.MessageStyle(m); {
	case isAnswer(m) && signOf(m) != "✓":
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
		// "I lead lost" would read as a lost election, and the sign of an answer would be a second one.
		if p.Level == ringlayout.WithoutNumbers || p.hasNumbers() && isAnswer(l.Message) {
			return paint.LossStyle(p.View(), l.Message), []string{strings.TrimSpace("╳ "+p.writesIn(l.Message)) + " " + fate, "╳ " + fate}
		}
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

// wordsOf returns the short words for a message, the longest first. The parentheses of an answer stand for its name.
func (p *picture) wordsOf(t *trip) []string {
	if p.Level == ringlayout.WithoutNumbers {
		if words := p.simpleWords(t); words != nil {
			return words
		}
	}
	switch plain := p.lessonWords(t); {
	case plain == "" && isAnswer(t.Message):
		return p.answerWords(t.Message)
	case plain == "":
		return notate.Labels(p.Frame, t.Message)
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

// lessonWords is plainWords for a lesson that has not introduced raft's names, and "" otherwise.
func (p *picture) lessonWords(t *trip) string {
	if !isPlain(p.Frame) {
		return ""
	}
	return p.plainWords(t)
}

func (p *picture) answerWords(m *view.Message) []string {
	if words := notate.Payload(p.Frame, m); words != nil {
		return words
	}
	return []string{signOf(m)}
}
