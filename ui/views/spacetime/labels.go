package spacetime

import (
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// drawLabels writes on each arrow the label of its message, if there is room.
func (p *picture) drawLabels() {
	for i := range p.arrows {
		a := &p.arrows[i]
		if !p.visible(a.end) || a.place > 0 {
			continue
		}
		start, length := p.longestLine(a)
		if words := p.labelFor(a, length-2); words != "" {
			p.write(start+(length-grid.Width(words)-2)/2, p.y(a.end), paint.MessageStyle(a.Message), " ", words, " ")
		}
	}
}

// hasAllLabels reports whether each arrow has its type and its positions. Else a plain arrow has only its news.
func (p *picture) hasAllLabels() bool {
	f := p.f
	return f.Cursors[frame.SpaceTimePane].Kind != frame.Nothing || f.Unfolded || f.Recorded() || f.MarksKind(frame.Message)
}

// label returns the label of an arrow at a level. A plain message has the same one whether it arrives or not.
func (p *picture) label(a *arrow, level int) string {
	hasShortNews := a.Type != raftpb.MsgApp || len(a.Entries) > 0
	needsType := level == labelLevels-1 || level > 0 && !hasShortNews
	if p.hasAllLabels() || !a.isPlain() || needsType {
		return countedLabel(a.Message, a.followers+1, level)
	}
	news, content := p.newsOf(a)
	if level == 0 && content != "" {
		return news + " " + content
	}
	return news
}

// newsOf returns what a plain arrow tells its receiver. If it has one entry, content describes that.
func (p *picture) newsOf(a *arrow) (news, content string) {
	switch {
	case a.Type == raftpb.MsgAppResp:
		return p.f.T("ack ") + number(a.Index), ""
	case len(a.Entries) == 0:
		return p.f.T("only commit ") + number(a.Commit), ""
	}
	first, last := &a.Entries[0], &a.Entries[len(a.Entries)-1]
	at := number(first.Term) + "/" + number(first.Index)
	if len(a.Entries) > 1 {
		return at + "…" + number(last.Term) + "/" + number(last.Index), ""
	}
	return at, p.f.EntryText(first)
}

// isPlain reports whether an arrow is one message of replication, and no refusal.
func (a *arrow) isPlain() bool {
	isRoutine := a.Type == raftpb.MsgApp || a.Type == raftpb.MsgAppResp
	return isRoutine && !a.Reject && !a.Partial && a.followers == 0
}

// hidesLabels reports whether a selection would give a visible arrow another label.
func (p *picture) hidesLabels() bool {
	return !p.hasAllLabels() && slices.ContainsFunc(p.arrows, func(a arrow) bool { return p.visible(a.end) && a.isPlain() })
}

// longestLine returns the longest piece of an arrow's horizontal part that no other line crosses.
// If two pieces are equally long, it returns the one nearer to the tip.
func (p *picture) longestLine(a *arrow) (start, length int) {
	from, tip := p.reach(a)
	first, last, run := min(from, tip+1), max(from, tip-1), 0
	for x := first; x <= last+1; x++ {
		if c := p.at(x, p.y(a.end)); x <= last && c != nil && c.r == 0 && c.sides == left|right {
			run++
			continue
		}
		if run > length || run == length && a.direction() > 0 {
			start, length = x-run, run
		}
		run = 0
	}
	return start, length
}

// labelFor returns the longest label that fits into the given number of columns, "" if none does.
func (p *picture) labelFor(a *arrow, columns int) string {
	for level := range labelLevels {
		words := p.label(a, level)
		if a.breaksOff() && level < labelLevels-1 {
			words += p.receivers(a)
		}
		if grid.Width(words) <= columns {
			return words
		}
	}
	return ""
}

// receivers returns the receivers of the messages that share an arrow: "→n1 n3".
func (p *picture) receivers(a *arrow) string {
	names := "→" + p.f.Node(a.To)
	for i := a.first + 1; i < len(p.arrows) && a.others > 0; i++ {
		if o := &p.arrows[i]; o.first == a.first {
			names += " " + p.f.Node(o.To)
		}
	}
	return names
}

// labelLevels is the number of labels that each message has. Level 0 is the longest one.
const labelLevels = 3

// countedLabel returns the label of so many messages like m. Several messages have their type and number: "App ×6".
func countedLabel(m *view.Message, count, level int) string {
	if count == 1 {
		return label(m, level)
	}
	times := "×" + number(uint64(count))
	if level == labelLevels-1 {
		return times
	}
	word, _, _ := strings.Cut(label(m, level), " ")
	if m.Reject {
		word += " ✗"
	}
	return word + " " + times
}

// label returns the label of a message at a level: "App 2/4+1", "App".
func label(m *view.Message, level int) string {
	word := m.Type.String()[len("Msg"):]
	if short := shortNames[m.Type]; short[0] != "" && level > 0 {
		word = short[level-1]
	} else if m.Type == raftpb.MsgHeartbeat || m.Type == raftpb.MsgHeartbeatResp {
		word = "Hb" + word[len("Heartbeat"):]
	}
	verdict := ""
	if m.Reject {
		verdict = "✗"
	}
	switch m.Type {
	case raftpb.MsgApp:
		if level == 0 && !m.Partial {
			word += " " + number(m.LogTerm) + "/" + number(m.Index)
			if n := len(m.Entries); n > 0 {
				word += "+" + number(uint64(n))
			}
		}
	case raftpb.MsgAppResp:
		word += " " + verdict + number(m.Index)
	case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
		if !m.Reject {
			verdict = "✓"
		}
		if level < 2 {
			word += " "
		}
		word += verdict
	case raftpb.MsgSnap:
		if m.Snapshot != nil && level < 2 {
			word += " " + number(m.Snapshot.Index)
		}
	}
	return strings.TrimSpace(word)
}

// shortNames has the names of message types at levels 1 and 2. The name is empty if the label has
// enough meaning without it: "✓", or only an index. No two types have the same label.
var shortNames = map[raftpb.MessageType][2]string{
	raftpb.MsgApp: {"App", "App"}, raftpb.MsgAppResp: {"Resp", ""}, raftpb.MsgSnap: {"Snap", "Snap"},
	raftpb.MsgVote: {"Vote", "Vote"}, raftpb.MsgVoteResp: {"Resp", ""},
	raftpb.MsgPreVote: {"PreV", "Pre"}, raftpb.MsgPreVoteResp: {"Pre", "Pre"},
	raftpb.MsgHeartbeat: {"Hb", "Hb"}, raftpb.MsgHeartbeatResp: {"HbResp", "Hb✓"},
	raftpb.MsgTimeoutNow: {"Now", "Now"}, raftpb.MsgProp: {"Prop", "Prop"}, raftpb.MsgTransferLeader: {"Lead", "Lead"},
	raftpb.MsgReadIndex: {"Read", "Read"}, raftpb.MsgReadIndexResp: {"Read✓", "Rd✓"},
}

func number(n uint64) string { return strconv.FormatUint(n, 10) }
