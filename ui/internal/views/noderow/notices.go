package noderow

import (
	"slices"
	"strings"

	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file finds a place for what only some nodes have. A notice takes a free row, or else the lower border. Only then
// does it cover the least important row. It never moves another row.

// textRow returns a row that no notice covers. The texts have the same meaning, and the first one that fits is drawn.
func textRow(style grid.Style, texts ...string) row {
	return row{0, func(_ *pane, c grid.Canvas) { c.Text(0, 0, style, grid.Fit(c.W(), texts...)) }}
}

// notices returns the notices of the node, the most important first.
func (p *pane) notices() []nodestate.Notice {
	switch cfg := p.n.Config; {
	case p.isFromFiles() && !p.n.Up && !p.n.Unknown.Foreign():
		return []nodestate.Notice{{Style: paint.StateOf(p.n).Style, Texts: []string{p.whyDown()}}}
	case p.isFromFiles(), p.hasLeft():
		return nil
	case cfg != nil && cfg.Joint():
		voters := p.f.T("voters") + " " + p.f.NodeList(cfg.Voters, " ") + " & " + p.f.NodeList(cfg.Outgoing, " ")
		joint := p.f.T("  joint")
		return append(p.state.Notices(), nodestate.Notice{Style: paint.Warn, Texts: []string{voters + joint, voters, strings.TrimSpace(joint)}})
	}
	return p.state.Notices()
}

// addNotices gives the notices their rows. It returns the one for the lower border, whose text is "" if there is none.
func (p *pane) addNotices(c grid.Canvas) (onBorder paint.Piece) {
	for _, n := range p.notices() {
		lines := p.linesOf(n)
		hasFreeRows := len(p.rows)+len(lines) <= c.H()
		if !hasFreeRows && len(lines) == 1 && onBorder.Text == "" {
			onBorder = paint.In(n.Style, lines[0])
			continue
		}
		p.addLines(c, n.Style, lines)
	}
	return onBorder
}

// linesOf returns the longest text of a notice that fits. If none does, a slim box leaves out the symbol, and a high box
// breaks the text after a hyphen or a blank.
func (p *pane) linesOf(n nodestate.Notice) []string {
	last := n.Texts[len(n.Texts)-1]
	bare := strings.TrimPrefix(last, "✗ ")
	cut := strings.LastIndexAny(grid.Clip(last, p.room()+1), "- ") + 1
	switch {
	case grid.Width(last) <= p.room():
	case p.slim() && grid.Width(bare) <= p.room():
		return []string{bare}
	case p.high && cut > len("✗ "):
		return []string{strings.TrimSpace(last[:cut]), last[cut:]}
	}
	return []string{grid.Fit(p.room(), n.Texts...)}
}

// addLines puts lines of text into the free rows, and then over the least important ones. The log and the commit index
// always stay.
func (p *pane) addLines(c grid.Canvas, style grid.Style, lines []string) {
	places := make([]int, 0, len(lines))
	for range lines {
		if len(p.rows) < c.H() {
			p.rows = append(p.rows, row{rank: diskRank + 1})
		}
		if len(p.rows) == 0 {
			break
		}
		if y := p.leastImportantRow(); p.rows[y].rank >= timerRank {
			places, p.rows[y].rank = append(places, y), 0
		}
	}
	slices.Sort(places)
	for i, y := range places {
		p.rows[y] = textRow(style, lines[i])
	}
}

// addFailure puts the error that has stopped the node into the last rows. It needs at most half of the box.
func (p *pane) addFailure(c grid.Canvas) {
	if p.n.Failure == nil || p.isFromFiles() || c.H() == 0 {
		return
	}
	lines, most := grid.Wrap(p.f.Say(p.n.FailureText()), c.W()), max(c.H()/2, 1)
	if len(lines) > most {
		lines = append(lines[:most-1], strings.Join(lines[most-1:], " "))
	}
	first := len(p.rows)
	if timer := slices.IndexFunc(p.rows, func(r row) bool { return r.rank == timerRank }); timer >= 0 {
		first = timer
	}
	p.rows = p.rows[:min(first, c.H()-len(lines))]
	for _, line := range lines {
		p.rows = append(p.rows, textRow(paint.Bad, line))
	}
}
