package noderow

import (
	"fmt"
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// progress draws the progress of one member.
func (p *pane) progress(c grid.Canvas, pr *view.Progress) {
	label := "→ " + p.f.Node(pr.ID)
	room := c.W() - p.valueColumn(label)
	state := []paint.Piece{paint.In(paint.ProgressStyle(pr.State), fmt.Sprintf("%-9s", pr.State))}
	match := []paint.Piece{paint.Label(" match "), paint.Plain(fmt.Sprint(pr.Match))}
	next := []paint.Piece{paint.Label(" next "), paint.Plain(fmt.Sprint(pr.Next))}
	var paused []paint.Piece
	if pr.Paused {
		paused = []paint.Piece{paint.In(paint.Warn, " ▮▮")}
	}
	tooWide := func() bool { return paint.Width(slices.Concat(state, match, next, paused)) > room }
	if tooWide() {
		state[0].Text = pr.State.String()
	}
	if tooWide() {
		next = nil
	}
	if tooWide() {
		match = nil
	}
	indexes := slices.Concat(match, next, paused)
	var snapshot, inflight []paint.Piece
	if pr.PendingSnapshot > 0 {
		snapshot = []paint.Piece{paint.Label(p.f.T(" snapshot ")), paint.Plain(fmt.Sprint(pr.PendingSnapshot))}
	}
	if pr.Inflight > 0 {
		inflight = []paint.Piece{paint.Label(p.f.T(" inflight ")), paint.Plain(fmt.Sprint(pr.Inflight))}
	}
	p.labelled(c, label, paint.Fitting(room, state, indexes, snapshot, inflight)...)
}

// matches draws the match index of each follower in one row. If there is room, it adds the state of each follower that is
// not in state replicate. If there is no room for the names, it counts the members that have the leader's whole log.
func (p *pane) matches(c grid.Canvas) {
	long, short := make([]paint.Piece, 0, 4*view.MaxNodes), make([]paint.Piece, 0, 3*view.MaxNodes)
	complete, last := 0, p.n.Log.Last()
	for _, pr := range p.n.Progress {
		if pr.Match >= last {
			complete++
		}
		if pr.ID == p.n.ID {
			continue
		}
		match := []paint.Piece{paint.Plain("  "), paint.Label(p.f.Node(pr.ID) + " "), paint.Plain(strconv.FormatUint(pr.Match, 10))}
		if len(short) == 0 {
			match = match[1:]
		}
		long, short = append(long, match...), append(short, match...)
		if pr.State != view.StateReplicate {
			long = append(long, paint.In(paint.ProgressStyle(pr.State), " "+pr.State.String()))
		}
	}
	switch room, members := c.W()-p.valueColumn("match"), len(p.n.Progress); {
	case paint.Width(long) <= room:
		p.labelled(c, "match", long...)
	case paint.Width(short) <= room:
		p.labelled(c, "match", short...)
	default:
		c.Text(0, 0, paint.Text, grid.Fit(c.W(), p.f.F("%d of %d match index %d", complete, members, last),
			p.f.F("%d of %d match %d", complete, members, last), matchRange(p.n), "match"))
	}
}

// matchRange returns the lowest and the highest match index of a leader's members: "match 4…6".
func matchRange(n *view.Node) string {
	low, high := n.Progress[0].Match, n.Progress[0].Match
	for _, pr := range n.Progress {
		low, high = min(low, pr.Match), max(high, pr.Match)
	}
	if low == high {
		return fmt.Sprint("match ", low)
	}
	return fmt.Sprintf("match %d…%d", low, high)
}

// unobserved draws a node that runs in another process and does not stream its steps. It draws the
// node's address and its progress. Only the leader knows this progress. If the leader does not run
// in this process, unobserved draws instead which leader each node of this process follows.
func (p *pane) unobserved(c grid.Canvas) {
	if p.n.Removed {
		c.Text(0, 0, paint.Dim, grid.ClipWords(p.f.T("not a member any more"), c.W()))
		return
	}
	y := 0
	next := func() grid.Canvas { y++; return c.Row(y - 1) }
	if p.f.Address != nil {
		if url := p.f.Address(p.n.ID); url != "" {
			p.labelled(next(), p.f.T("at"), paint.Plain(url))
		}
	}
	v := p.f.View()
	if lead := v.Node(v.Leader()); lead != nil && lead.ID == v.KnownLeader() {
		if pr := lead.ProgressOf(p.n.ID); pr.ID != 0 {
			if p.n.Silent {
				next().Text(0, 0, paint.Bad, p.f.T("no answer"))
			}
			p.progress(next(), &pr)
			return
		}
	}
	for _, n := range p.f.Nodes() {
		if n.Remote || !n.Up {
			continue
		}
		follows := []paint.Piece{paint.Label(p.f.T("follows ")), paint.In(paint.Strong, p.f.Node(n.Lead))}
		switch n.Lead {
		case 0:
			follows = []paint.Piece{paint.In(paint.Warn, p.f.T("knows no leader"))}
		case p.n.ID:
			follows[1].Text = p.f.T("it")
		}
		p.labelled(next(), p.f.Node(n.ID), follows...)
	}
}
