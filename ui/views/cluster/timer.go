package cluster

import (
	"cmp"
	"strconv"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// This file draws the timer in the box of a node.

// minBarWidth is the least width of a timer's bar, with the gap after it.
const minBarWidth = 3

// timer draws the timer of the node's next election or heartbeat. If the node is down or stalled,
// it draws that instead.
func (p *pane) timer(c grid.Canvas) {
	n := p.n
	p.timed = true
	if !n.Up {
		style := paint.Bad
		if n.Removed {
			style = paint.Dim
		}
		c.Text(0, 0, style, grid.Fit(c.W(), p.whyDown(), paint.StateOf(n).Words(p.f.Language)[0]))
		return
	}
	if left := n.StalledTicks; left > 0 {
		c.Text(0, 0, paint.Warn, grid.Fit(c.W(), p.f.F("stalled for %d more ticks", left), p.f.F("stalled: %d", left)))
		return
	}
	if p.noVotes && (n.Role == view.Leader || p.flat) && p.quorum(c) {
		return
	}
	p.countdown(c)
}

// countdown draws the bar of a running timer, and the ticks that are left.
func (p *pane) countdown(c grid.Canvas) {
	n := p.n
	timer := p.timerOf(n)
	label, now, limit := p.f.Say(timer.label), timer.now, timer.limit
	style := paint.Accent
	switch {
	case n.Learner:
		label, style = p.f.T("timer"), paint.Dim // it never campaigns
	case n.Role != view.Leader && limit-now <= 2:
		style = paint.Warn
	}
	count := paint.Text
	if p.hasTimerMoved() && !p.f.Playing && !awaitsAnswer(p.f) {
		count = paint.Changed
	}
	// A narrow box gets a shorter label, and then loses the unit. Assume the widest count, so that nothing flickers.
	left, end := ticksLeft(n, now, limit), c.W()
	fits := func(format string) bool {
		widest := grid.Width(format) - len("%d") + len(strconv.Itoa(limit))
		return p.valueColumn(label)+minBarWidth+1+widest <= p.room()
	}
	if !fits(p.f.T("%d ticks")) {
		label = p.f.Say(timer.short)
	}
	switch {
	case fits(p.f.T("%d ticks left")):
		end = c.Right(end, 0, count, p.f.Plural(left, "1 tick left", "%d ticks left")) - 1
	case fits(p.f.T("%d ticks")):
		end = c.Right(end, 0, count, p.f.Plural(left, "1 tick", "%d ticks")) - 1
	case fits("%d"):
		end = c.Right(end, 0, count, strconv.Itoa(left)) - 1
	}
	c.Text(0, 0, paint.Dim, label)
	paint.Bar(c, p.valueColumn(label), end, now, limit, style)
}

// shownTimer is the timer in a box. A narrow box has the short label.
type shownTimer struct {
	label, short say.Word
	now, limit   int
}

// timerOf returns the timer of a node that matters most. A leader's electionElapsed ends a transfer, and starts the check of
// CheckQuorum.
func (p *pane) timerOf(n *view.Node) shownTimer {
	switch timing := p.f.View().Timing; {
	case n.Role != view.Leader:
		return shownTimer{"election", "timer", int(n.ElectionElapsed), int(n.ElectionTimeout)}
	case timing != nil && n.Transferee != 0:
		return shownTimer{"transfer", "timer", int(n.ElectionElapsed), timing.Election}
	case timing != nil && timing.CheckQuorum:
		return shownTimer{"quorum check", "check", int(n.ElectionElapsed), timing.Election}
	}
	return shownTimer{"heartbeat", "timer", int(n.HeartbeatElapsed), p.f.Settings.Heartbeat}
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
	return p.timerOf(was).now != p.timerOf(p.n).now
}

// ticksLeft returns the ticks until a timer runs out. A voter that is beyond its timeout campaigns in its next tick.
func ticksLeft(n *view.Node, now, limit int) int {
	if n.Config != nil && n.Config.IsVoter(n.ID) {
		return max(limit-now, 1)
	}
	return max(limit-now, 0)
}
