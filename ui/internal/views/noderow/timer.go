package noderow

import (
	"cmp"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file draws the timer in the box of a node.

// minBarWidth is the least width of a timer's bar, with the gap after it.
const minBarWidth = 3

// timer draws the timer of the node's next election or heartbeat. If the node is down or stalled,
// it draws that instead.
func (p *pane) timer(c grid.Canvas) {
	n := p.n
	if !n.Up {
		style := paint.Bad
		if n.Removed {
			style = paint.Dim
		}
		c.Text(0, 0, style, grid.Fit(c.W(), p.whyDown(), paint.StateOf(n).Words(p.f.Language)[0]))
		return
	}
	if stall := p.state.Stall(); stall != nil {
		c.Text(0, 0, paint.Warn, grid.Fit(c.W(), stall...))
		return
	}
	if p.noVotes && (n.Role == view.Leader || p.flat) && p.quorum(c) {
		return
	}
	if why := p.state.NoCampaign(); why != nil {
		c.Text(0, 0, paint.Dim, grid.Fit(c.W(), why...))
		return
	}
	p.drawRunningTimer(c)
}

// drawRunningTimer draws the bar of a running timer, and the ticks that it has counted.
func (p *pane) drawRunningTimer(c grid.Canvas) {
	timer := nodestate.TimerOf(p.f, p.n)
	label, limit := p.f.T(string(timer.Label)), timer.Limit
	count := paint.Text
	if p.hasTimerMoved() && !p.f.Playing && !nodestate.AwaitsAnswer(p.f) {
		count = paint.Changed
	}
	// A narrow box gets a shorter label, and then loses the limit. Assume the widest count, so that nothing flickers.
	now, whole, end := strconv.Itoa(timer.Now), timer.Count(p.f), c.W()
	fits := func(text string) bool {
		widest := grid.Width(text) + max(len(strconv.Itoa(limit))-len(now), 0)
		return p.valueColumn(label)+minBarWidth+1+widest <= p.room()
	}
	if !fits(whole) {
		label = p.f.T(string(timer.Short))
	}
	switch {
	case p.f.ShowsTimers: // that pane has the count
	case fits(whole):
		end = c.Right(end, 0, count, whole) - 1
	case fits(now):
		end = c.Right(end, 0, count, now) - 1
	}
	c.Text(0, 0, paint.Dim, label)
	meter := paint.Meter(end-p.valueColumn(label), timer.Now, limit, timer.Style)
	paint.Write(c, p.valueColumn(label), 0, end, meter[:]...)
}

// hasTimerMoved reports whether the shown tick, or the last ticks of the shown command, have changed the shown timer.
func (p *pane) hasTimerMoved() bool {
	f, was := p.f, p.n
	if f.Tick != nil {
		was = p.was
	}
	for at := f.At; f.Tick == nil && at > max(f.Oldest, f.At-view.MaxNodes); at-- {
		s := f.Step(at)
		if s.Kind != view.KindTick || s.Command != f.Step(f.At).Command {
			break
		}
		if s.Node == p.n.ID {
			was = cmp.Or(f.Step(at-1).View.Node(s.Node), was)
			break
		}
	}
	return nodestate.TimerOf(p.f, was).Now != nodestate.TimerOf(p.f, p.n).Now
}
