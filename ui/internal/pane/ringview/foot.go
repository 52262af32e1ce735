package ringview

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file draws the lower border of a box. Its badges stand at the right, and the timer has the rest.

// drawFoot draws the border, without its corners. isFlat is set if the box has no other place for its quorum.
func (b box) drawFoot(c grid.Canvas, isFlat bool) {
	for _, badge := range b.badges() {
		c = b.drawBadge(c, paint.In(paint.Filled(badge.Style), " "+badge.Text+" "))
	}
	if stall := b.n.Stall(); stall != nil {
		c.Repeat(0, 0, c.W(), paint.Filled(paint.Warn), ' ')
		c.Text(1, 0, paint.Filled(paint.Warn), grid.Fit(c.W()-1, append(stall, "▮▮")...))
		return
	}
	if isFlat {
		c = b.drawBadge(c, b.gaugeBadge(c.W()))
	}
	if notice := b.notice(); notice.Texts != nil && c.W() >= minNoticeWidth {
		c = b.drawBadge(c, paint.In(notice.Style, " "+grid.Fit(c.W()-2, notice.Texts...)+" "))
	}
	hasTimer := b.n.Up && !b.n.Unknown.Has(view.FactTimers)
	isExplained := b.LessonDetail.HasMessages() && !(isPlain(b.Frame) && b.n.Role == view.Leader)
	if hasTimer && isExplained {
		b.drawTimer(c)
	}
}

// minNoticeWidth is the least room in which the beginning of a notice can be read.
const minNoticeWidth = 7

// badges returns the words that must be seen from far, from right to left.
func (b box) badges() (all []paint.Piece) {
	add := func(style grid.Style, text string) { all = append(all, paint.In(style, text)) }
	if b.isCutOff {
		add(paint.Bad, b.T("cut off"))
	}
	m := b.membership
	if m.IsNew {
		add(paint.Good, b.Within("voters", "new"))
	}
	if m.IsOld {
		add(paint.Warn, b.Within("voters", "old"))
	}
	switch {
	case m.Leaves:
		add(paint.Warn, b.T("leaving"))
	case m.IsOutside:
		add(paint.Warn, b.T("no member"))
	}
	return all
}

// notice returns the most important notice of the node. Its Texts are nil for none.
func (b box) notice() nodestate.Notice {
	switch {
	case !b.LessonDetail.HasReady() || b.n.Unobserved():
		return nodestate.Notice{}
	case b.n.Failure != nil:
		return nodestate.Notice{Style: paint.Bad, Texts: []string{b.Say(b.n.FailureText())}}
	}
	if all := b.n.Notices(); all != nil {
		return all[0]
	}
	if nodestate.IsPinned(b.Frame, b.n.ID) {
		return nodestate.Notice{Style: paint.Accent, Texts: []string{b.T("pinned")}}
	}
	return nodestate.Notice{}
}

// drawTimer draws the name of the timer, its bar, and the ticks that are left. The name is the first to go.
func (b box) drawTimer(c grid.Canvas) {
	if why := b.n.NoCampaign(); why != nil {
		if text := grid.Fit(c.W()-len("  "), append(why, "")...); text != "" {
			paint.Write(c, 0, 0, c.W(), blank, paint.Label(text), blank)
		}
		return
	}
	const minBar = 3
	timer := nodestate.TimerOf(b.Frame, b.n.Node)
	room := c.W() - minBar - len(strconv.Itoa(timer.Limit)) - len("  ")
	if room < 1 {
		return
	}
	label := grid.Fit(room-len("  "), b.T(string(timer.Label)), b.T(string(timer.Short)), "")
	bar := c.Sub(grid.Rect{W: paint.WriteRight(c, c.W(), 0, blank, paint.Plain(strconv.Itoa(timer.Left)), blank), H: 1})
	x := bar.Text(0, 0, paint.Text, " ")
	if label != "" {
		x = paint.Write(bar, x, 0, bar.W(), paint.Label(label), blank)
	}
	paint.Bar(bar, x, bar.W(), timer.Now, timer.Limit, timer.Style)
}

var blank = paint.Plain(" ")
