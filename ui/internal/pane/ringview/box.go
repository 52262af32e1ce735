package ringview

import (
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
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
	lightDashes = grid.Border{TopLeft: '╭', TopRight: '╮', BottomRight: '╯', BottomLeft: '╰', Horizontal: '╌', Vertical: '╎'}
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
	inside := c.Box(b.frameStyle(), b.border())
	x := inside.Text(0, 0, side.Style, side.Text)
	b.drawRole(inside.Sub(grid.Rect{X: x, W: inside.W() - x, H: 1}), c.W() >= wordedBox)
	b.drawTitle(c.Row(0))
	if p.hasLevels() {
		b.drawLevelFoot(c.Row(c.H() - 1))
	} else {
		b.drawFoot(c.Row(c.H() - 1))
	}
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

// fill returns the filled style of a node that needs attention, and else the usual one.
func (b box) fill(usual grid.Style) grid.Style {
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

func formatTerm(term uint64) string { return "t" + strconv.FormatUint(term, 10) }

// drawTitle draws the name and the term into the upper border.
func (b box) drawTitle(c grid.Canvas) {
	const corners = 2
	name, style := "", b.frameStyle()
	term := b.lastTerm.format(b.n.Term, func() string { return b.F("term %d", b.n.Term) })
	if c.W() >= wordedBox && !b.isUnexplained() {
		name = b.Node(b.n.ID)
	}
	room := c.W() - corners - grid.Width(name)
	switch {
	case b.isUnexplained():
		return
	case hidesTerm(b.n.Node):
		term = "?"
	case grid.Width(term) >= room:
		term = formatTerm(b.n.Term)
	}
	if b.n.Term != b.n.Was.Term {
		style |= grid.Highlight
	}
	if change := b.formatTermChange(room); change != "" {
		term, style = change, style|grid.Highlight
	}
	width, between := grid.Width(term), paint.Piece{}
	if name != "" {
		name, between = grid.Clip(name, c.W()-corners-width-1), blank
		width += grid.Width(name) + 1
	}
	around := paint.Piece{}
	if width+2 <= c.W()-corners {
		around, width = blank, width+2
	}
	paint.Write(c, (c.W()-width+1)/2, 0, c.W()-1, around, paint.In(paint.Strong, name), between, paint.In(style, term), around)
}

// formatTermChange returns "term 2→3" with numbers. It returns "" if the term is the same, or if the text needs room columns.
func (b box) formatTermChange(room int) string {
	old, ok := findOldValue(b.picture, b.n, func(n *view.Node) (uint64, bool) { return n.Term, !hidesTerm(n) })
	if !ok || !b.hasNumbers() || hidesTerm(b.n.Node) {
		return ""
	}
	now := "→" + strconv.FormatUint(b.n.Term, 10)
	return grid.Fit(room-1, b.F("term %d", old)+now, formatTerm(old)+now, "")
}

// drawRole fills the inside of a box. A narrow one has the name there.
func (b box) drawRole(c grid.Canvas, hasWord bool) {
	text, style := b.shortName(c.W()), b.fill(paint.Strong)
	if hasWord && !b.isUnexplained() {
		text, style = b.state.Word(b.Language, c.W()-1), b.fill(paint.Text)
		if whole := b.state.Word(b.Language, c.W()); text == "" && whole != "" && b.hasLevels() { // the word says more than the symbol
			text = whole
		} else if !b.isFollower() {
			text = grid.Fit(c.W(), b.state.Glyph+" "+text, b.state.Glyph+text)
		}
	}
	c.Repeat(0, 0, c.W(), style, ' ')
	c.Text((c.W()-grid.Width(text)+1)/2, 0, style, text)
}

// timer returns the timer that the node shows. That of a leader's heartbeats is left to the columns beside the logs.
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

// drawFoot draws the timer of a lesson into the lower border.
func (b box) drawFoot(c grid.Canvas) {
	const shortBarWidth = 3
	barWidth := 6 - c.W()%2 // so that it stands in the middle
	timer, ok := b.timer()
	if !ok {
		return
	}
	style := paint.Dim
	if timer.Style == paint.Warn {
		style = paint.Warn
	}
	word, room := paint.In(style, b.T(string(timer.Short))), c.W()-len("|  |")
	between := blank
	switch free := room - grid.Width(word.Text) - 1; {
	case free < shortBarWidth:
		word, between = paint.Piece{}, paint.Piece{}
	case free < barWidth:
		barWidth = shortBarWidth
	}
	// Without blanks, a bar looks like a broken border.
	pieces := [...]paint.Piece{blank, word, between, paint.In(style, formatBar(timer, barWidth)), blank}
	paint.Write(c, (c.W()-paint.Width(pieces[:]))/2, 0, c.W()-1, pieces[:]...)
}

// formatBar returns the bar of a timer, of at most seven cells. Its first cell is filled from the first tick on,
// and its last one only when the timer has run out.
func formatBar(t nodestate.Timer, width int) string {
	const cells, size = "▰▰▰▰▰▰▰▱▱▱▱▱▱▱", len("▰")
	limit := max(t.Limit, 1)
	full := min((t.Now*width+limit-1)/limit, width)
	if t.Now < limit {
		full = min(full, width-1)
	}
	return cells[len(cells)/2-full*size:][:width*size]
}

// drawChip draws a node in one row. Its term stands beside its log.
func (b box) drawChip(c grid.Canvas) {
	const barWidth = 3
	style, room := b.fill(paint.TermShaded(b.n.Term)), c.W()-2
	text := b.shortName(room)
	if timer, ok := b.timer(); ok && b.isFollower() {
		bar := formatBar(timer, barWidth)
		if b.hasLevels() {
			full, rest := b.formatRisingBar(timer, barWidth)
			bar = full + rest
		}
		text = b.shortName(room-barWidth-1) + " " + bar
	}
	c.Repeat(0, 0, c.W(), style, ' ')
	c.Text((c.W()-grid.Width(text))/2, 0, style, text)
	if b.n.ID == b.Selected {
		c.Text(0, 0, paint.Strong, "┃")
		c.Text(c.W()-1, 0, paint.Strong, "┃")
	}
}
