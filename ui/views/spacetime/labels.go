package spacetime

import (
	"slices"
	"strconv"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/internal/pane/notate"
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

// labelsOf returns the labels of an arrow, from long to short. A plain message has the same ones whether it arrives or not.
func (p *picture) labelsOf(a *arrow) []string {
	notation := notate.Of(p.f)
	labels := notation.Labels(a.Message, a.followers+1)
	switch {
	case a.followers > 0:
		return labels
	case p.hasAllLabels() && a.Type == raftpb.MsgApp, a.Reject:
		return append(notation.DetailedLabels(a.Message), labels...)
	case p.hasAllLabels() || !a.isPlain():
		return labels
	case len(a.Entries) > 0:
		const long, short = 26, 8
		news := []string{notation.Carried(a.Entries, long).String(), notation.Carried(a.Entries, short).String()}
		return append(news, labels...)
	case notation.Sign(a.Message) == "": // "commit 5" or "term 2" alone would look like the mark of a node
		return labels
	}
	return append(notation.Payload(a.Message), labels...)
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
	if !a.breaksOff() {
		return p.fitLabel(a, columns)
	}
	receivers := " " + p.receivers(a)
	if label := p.fitLabel(a, columns-grid.Width(receivers)); label != "" {
		return label + receivers
	}
	return p.fitLabel(a, columns)
}

// fitLabel returns the longest label without receivers that fits, "" if none does.
func (p *picture) fitLabel(a *arrow, columns int) string {
	type key struct {
		message            *view.Message
		followers, columns int
		isDetailed         bool
	}
	return memo.Get(p.f.Memo, key{a.Message, a.followers, columns, p.hasAllLabels()}, func() string {
		return grid.Fit(columns, append(p.labelsOf(a), "")...)
	})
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

func number(n uint64) string { return strconv.FormatUint(n, 10) }
