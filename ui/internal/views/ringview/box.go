package ringview

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/internal/pane/ringlayout"
	"raftviz/ui/paint"
)

// This file draws the box of a node: its name, its term, its role and its timer.

// box is a node that is drawn.
type box struct {
	*picture
	n     nodestate.Node
	state paint.State
}

// wordedBox is the least width of a box that has the word for its role.
const wordedBox = 11

// The frames of a node that does not vote.
var (
	lightDashes = grid.Border{TopLeft: '╭', TopRight: '╮', BottomRight: '╯', BottomLeft: '╰', Horizontal: '┄', Vertical: '┆'}
	heavyDashes = grid.Border{TopLeft: '┏', TopRight: '┓', BottomRight: '┛', BottomLeft: '┗', Horizontal: '╍', Vertical: '╏'}
)

var blank = paint.Plain(" ")

func (p *picture) boxOf(n *view.Node) box {
	return box{p, nodestate.Of(p.Frame, n), p.members.StateOf(n)}
}

// drawNode draws a box. side is the letter of its side of a partition, or empty.
func (p *picture) drawNode(i int, side paint.Piece) {
	b, place := p.boxOf(p.nodes[i]), p.plan.Boxes[i]
	p.occupy(place)
	p.Hit(frame.NodesPane, p.c, place, frame.Item{Kind: frame.Node, Node: b.n.ID})
	c := p.c.Sub(place)
	if c.H() == 1 {
		b.drawChip(c)
		c.Text(0, 0, side.Style, side.Text)
		return
	}
	if c.H() > ringlayout.LowBox {
		p.spareRows[i] = b.drawClosed(c, side)
		return
	}
	inside := c.Box(b.frameStyle(), b.border())
	x := inside.Text(0, 0, side.Style, side.Text)
	b.drawRole(inside.Sub(grid.Rect{X: x, W: inside.W() - x, H: 1}), c.W() >= wordedBox)
	b.drawTitle(c.Row(0))
	b.drawFoot(c.Row(c.H() - 1))
}

// hasCrashed reports whether the node is a member that a fault has stopped.
func (b box) hasCrashed() bool { return b.n.Down() && b.state.Style == paint.Bad }

// isFollower reports whether the node needs no symbol.
func (b box) isFollower() bool {
	return b.state.Glyph == paint.StateOf(&view.Node{Up: true}).Glyph
}

// isUnexplained reports whether a lesson has not introduced roles and terms yet.
func (b box) isUnexplained() bool { return !b.LessonDetail.HasMessages() && b.isFollower() }

func (b box) frameStyle() grid.Style {
	switch {
	case b.hasCrashed():
		return paint.Bad
	case !b.n.Up:
		return paint.Dim
	}
	return paint.Term(b.n.Term)
}

func (b box) border() grid.Border {
	isDashed := !b.members.Of(b.n.ID).Votes || b.n.Removed
	switch isSelected := b.n.ID == b.Selected; {
	case isSelected && isDashed:
		return heavyDashes
	case isSelected:
		return grid.Heavy
	case isDashed:
		return lightDashes
	}
	return grid.Light
}

// fill returns the filled style of a node that needs attention, and else the usual one. A stale leader is not filled.
func (b box) fill(usual grid.Style) grid.Style {
	if b.isStale() {
		return paint.Warn
	}
	if style, ok := nodestate.FilledRole(b.state); ok || b.hasCrashed() {
		return style
	}
	return usual
}

// shortName returns the name in at most width columns, with the symbol of the state unless the node follows.
func (b box) shortName(width int) string {
	if b.isFollower() {
		return grid.Clip(b.Node(b.n.ID), width)
	}
	return grid.Clip(b.Node(b.n.ID), width-len(" *")) + " " + b.state.Glyph
}

func hidesTerm(n *view.Node) bool {
	return n.HidesTerm() || n.Term == 0 && (n.Unobserved() || n.Unknown.Has(view.FactTerm))
}

func abbreviateTerm(term uint64) string { return "t" + strconv.FormatUint(term, 10) }

// formatTerm returns the term in less than room columns.
func (b box) formatTerm(room int) paint.Piece {
	style, term := b.frameStyle(), b.lastTerm.format(b.n.Term, func() string { return b.F("term %d", b.n.Term) })
	switch {
	case hidesTerm(b.n.Node):
		term = "?"
	case grid.Width(term) >= room:
		term = abbreviateTerm(b.n.Term)
	}
	if b.n.Term != b.n.Was.Term {
		style |= grid.Highlight
	}
	if change := b.formatTermChange(room); change != "" {
		return paint.In(style|grid.Highlight, change)
	}
	return paint.In(style, term)
}

// lastText keeps the text of a number, because most nodes have the same one as the node before.
type lastText struct {
	number uint64
	text   string
}

func (l *lastText) format(number uint64, write func() string) string {
	if l.text == "" || l.number != number {
		l.number, l.text = number, write()
	}
	return l.text
}

// drawTitle draws the name and the term into the upper border of a low box.
func (b box) drawTitle(c grid.Canvas) {
	const corners = 2
	if b.isUnexplained() {
		return
	}
	name := ""
	if c.W() >= wordedBox {
		name = b.Node(b.n.ID)
	}
	term := b.formatTerm(c.W() - corners - grid.Width(name))
	width, between := grid.Width(term.Text), paint.Piece{}
	if name != "" {
		name, between = grid.Clip(name, c.W()-corners-width-1), blank
		width += grid.Width(name) + 1
	}
	around := paint.Piece{}
	if width+2 <= c.W()-corners {
		around, width = blank, width+2
	}
	paint.Write(c, (c.W()-width+1)/2, 0, c.W()-1, around, paint.In(paint.Strong, name), between, term, around)
}

// formatTermChange returns "term 2→3" with numbers. It returns "" if the term is the same, or if the text needs room columns.
func (b box) formatTermChange(room int) string {
	old, ok := findOldValue(b.picture, b.n, func(n *view.Node) (uint64, bool) { return n.Term, !hidesTerm(n) })
	if !ok || !b.hasNumbers() || hidesTerm(b.n.Node) {
		return ""
	}
	now := "→" + strconv.FormatUint(b.n.Term, 10)
	return grid.Fit(room-1, b.F("term %d", old)+now, abbreviateTerm(old)+now, "")
}

// drawRole fills the inside of a box. A narrow one has the name there.
func (b box) drawRole(c grid.Canvas, hasWord bool) {
	text, style := b.shortName(c.W()), b.fill(paint.Strong)
	if hasWord && !b.isUnexplained() {
		text, style = b.state.Word(b.Language, c.W()-1), b.fill(paint.Text)
		if whole := b.state.Word(b.Language, c.W()); text == "" && whole != "" { // the word says more than the symbol
			text = whole
		} else if !b.isFollower() {
			text = grid.Fit(c.W(), b.state.Glyph+" "+text, b.state.Glyph+text)
		}
	}
	c.Repeat(0, 0, c.W(), style, ' ')
	writeCentered(c, 0, paint.In(style, text))
}

// timer returns the timer that the node shows. That of a leader's heartbeats is left to the level with numbers.
func (b box) timer() (t nodestate.Timer, ok bool) {
	if !b.hasTimer() {
		return t, false
	}
	timing := b.View().Timing
	hasDeadline := timing != nil && (timing.CheckQuorum || b.n.Transferee != 0)
	return nodestate.TimerOf(b.Frame, b.n.Node), b.n.Role != view.Leader || hasDeadline
}

func (b box) hasTimer() bool {
	isKnown := b.n.Up && !b.n.Unobserved() && !b.n.Unknown.Has(view.FactTimers)
	return isKnown && b.LessonDetail.HasMessages() && b.n.NoCampaign() == nil
}

// drawChip draws a node in one row. Its term stands beside its log.
func (b box) drawChip(c grid.Canvas) {
	const barWidth = 3
	style, room := b.fill(paint.TermShaded(b.n.Term)), c.W()-2
	text := b.shortName(room)
	if timer, ok := b.timer(); ok && b.isFollower() {
		meter := paint.Meter(barWidth, timer.Now, timer.Limit, style)
		text = b.shortName(room-barWidth-1) + " " + meter[0].Text + meter[1].Text + meter[2].Text
	}
	c.Repeat(0, 0, c.W(), style, ' ')
	c.Text((c.W()-grid.Width(text))/2, 0, style, text)
	if b.n.ID == b.Selected {
		c.Text(0, 0, paint.Strong, "┃")
		c.Text(c.W()-1, 0, paint.Strong, "┃")
	}
}
