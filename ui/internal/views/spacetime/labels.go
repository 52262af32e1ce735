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

// maxCoveringLabel is the width of the longest label that covers other lines.
const maxCoveringLabel = 24

// drawLabels writes on each arrow the label of its message. A label covers the lines that cross its arrow only if there is no
// room for more than the name between them.
func (p *picture) drawLabels() {
	for i := range p.arrows {
		a := &p.arrows[i]
		if !p.visible(a.end) || a.place > 0 {
			continue
		}
		start, length := p.longestLine(a, (*cell).isPlainLine)
		words := p.labelFor(a, length-2)
		if grid.Width(words) <= len(a.Type.String()) {
			from, across := p.longestLine(a, (*cell).isLineOrCrossing)
			if longer := p.labelFor(a, min(across-2, maxCoveringLabel)); longer != words || words == "" {
				start, length, words = from, across, longer
			}
		}
		switch y, style := p.y(a.end), paint.MessageStyle(a.Message); {
		case words != "":
			p.write(start+(length-grid.Width(words)-2)/2, y, style, " ", words, " ")
		case !a.IsPlainHeartbeat(): // news has a label even without blanks around it
			p.write(start, y, style, p.labelFor(a, length))
		}
	}
}

// hasAllLabels reports whether each arrow has all its values. Else a MsgApp has only its entries.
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
	case a.isPlain() && len(a.Entries) > 0:
		const width = 26
		entries := notation.Carried(a.Entries, width).String()
		return append([]string{"MsgApp " + entries}, labels...)
	}
	return labels
}

// isPlain reports whether an arrow is one MsgApp whose values are known.
func (a *arrow) isPlain() bool { return a.Type == raftpb.MsgApp && !a.Partial && a.followers == 0 }

// hidesLabels reports whether a selection would give a visible arrow another label.
func (p *picture) hidesLabels() bool {
	return !p.hasAllLabels() && slices.ContainsFunc(p.arrows, func(a arrow) bool { return p.visible(a.end) && a.isPlain() })
}

// longestLine returns the longest piece of an arrow's horizontal part whose cells are all free.
// If two pieces are equally long, it returns the one nearer to the tip.
func (p *picture) longestLine(a *arrow, isFree func(*cell) bool) (start, length int) {
	from, tip := p.reach(a)
	first, last, run := min(from, tip+1), max(from, tip-1), 0
	for x := first; x <= last+1; x++ {
		if c := p.at(x, p.y(a.end)); x <= last && c != nil && isFree(c) {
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
