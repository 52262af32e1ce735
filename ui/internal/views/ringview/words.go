package ringview

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/explain/notation"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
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
func signOf(m *view.Message) string { return cmp.Or(notation.Writer{}.Sign(m), "●") }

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
		return paint.LossStyle(p.View(), l.Message), p.listLossWords(l.trip)
	}
	if p.isSelected(l.trip) {
		style, left = paint.Cursor, "▸"
	}
	for _, word := range p.distinctWordsOf(l.trip) {
		if isCutKey := strings.HasSuffix(word, "…") && !strings.HasSuffix(word, " …") && !strings.Contains(word, "="); isCutKey {
			continue
		}
		forms = append(forms, left+word+right, strings.TrimSpace(left+word+right))
	}
	return style, forms
}

// listLossWords returns the texts beside the cross of a lost message, the longest first.
func (p *picture) listLossWords(t *trip) (forms []string) {
	var subjects []string
	switch {
	case p.hasPlainWords(): // "I lead lost" would read as a lost election
		subjects = []string{p.writesIn(t.Message)}
	case isAnswer(t.Message): // its sign would be a second one
		subjects = []string{strings.TrimPrefix(t.Type.String(), "Msg")}
	default:
		subjects = slices.Clone(p.wordsOf(t))
	}
	for _, subject := range slices.Compact(append(subjects, "")) {
		text := strings.TrimSpace(subject + " " + p.Say(t.Fate.Word()))
		forms = append(forms, " "+text+" ", text)
	}
	return forms
}

// hasPlainWords reports whether the lanes lack raft's names. They have them in a lesson that has introduced these.
func (p *picture) hasPlainWords() bool {
	if p.Lesson == nil {
		return !p.hasNumbers() || p.PlainLanes
	}
	return !p.hasNumbers() && isPlain(p.Frame)
}

// couldPassForVote reports whether a message rejects a MsgApp in a ring that also shows an election.
func (p *picture) couldPassForVote(t *trip) bool {
	asksForVote := func(other trip) bool { return other.Type == raftpb.MsgVote || other.Type == raftpb.MsgPreVote }
	return t.Type == raftpb.MsgAppResp && t.Reject && slices.ContainsFunc(p.trips, asksForVote)
}

// distinctWordsOf is wordsOf without the forms that would read as a refused vote.
func (p *picture) distinctWordsOf(t *trip) []string {
	switch {
	case !p.couldPassForVote(t):
		return p.wordsOf(t)
	case p.hasPlainWords():
		return []string{"✗ " + p.plainWords(t), "✗ " + p.T("missing")}
	}
	return []string{"AppResp " + p.wordsOf(t)[0], "AppResp ✗", "App ✗"}
}

// wordsOf returns the short words for a message, the longest first. The parentheses of an answer stand for its name.
func (p *picture) wordsOf(t *trip) []string {
	if p.hasPlainWords() && !isPlain(p.Frame) {
		if words := p.simpleWords(t); words != nil {
			return words
		}
	}
	switch plain := p.lessonWords(t); {
	case plain == "" && isAnswer(t.Message):
		return p.answerWords(t.Message)
	case plain == "":
		return p.requestWords(t.Message)
	case isAnswer(t.Message):
		return []string{signOf(t.Message) + " " + plain, signOf(t.Message)}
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

// requestWords returns raft's name with the payload. The entries stay longer than the name.
func (p *picture) requestWords(m *view.Message) []string {
	labels, payloads := notate.Labels(p.Frame, m), notate.Payload(p.Frame, m)
	if m.Type == raftpb.MsgHeartbeat && len(p.nodes) > 3 && p.Lesson == nil { // many lanes have it, so they get one name
		const minWidthForName = 40
		if p.plan.Area.W < minWidthForName {
			return labels[len(labels)-1:]
		}
		return labels[1:]
	}
	if m.Type != raftpb.MsgApp || len(m.Entries) == 0 || payloads == nil {
		return labels
	}
	const withWholePayload = 2
	return slices.Concat(labels[:withWholePayload], payloads, labels[len(labels)-1:])
}

// answerWords returns the payload of an answer. An acknowledgement keeps its index as long as it can.
func (p *picture) answerWords(m *view.Message) []string {
	words := notate.Payload(p.Frame, m)
	switch {
	case words == nil:
		return []string{signOf(m)}
	case m.Type == raftpb.MsgAppResp && signOf(m) == "✓":
		return []string{words[0], "✓ " + strconv.FormatUint(m.Index, 10), "✓"}
	}
	return words
}
