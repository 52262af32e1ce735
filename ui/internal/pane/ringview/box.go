package ringview

import (
	"slices"
	"strconv"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// This file draws the box of a node: its frame, its title and its rows.

// highBox is the height of the boxes in a large picture.
const highBox = 7

// box is a node that is drawn.
type box struct {
	*frame.Frame
	n          nodestate.Node
	state      paint.State
	membership nodestate.Membership
	isCutOff   bool
	// all are the nodes of the ring.
	all []*view.Node
	// folds are the runs of empty entries in the log.
	folds view.Folds
}

// The frames of a node that does not vote now.
var (
	lightDashes = grid.Border{TopLeft: '╭', TopRight: '╮', BottomRight: '╯', BottomLeft: '╰', Horizontal: '╌', Vertical: '╎'}
	heavyDashes = grid.Border{TopLeft: '┏', TopRight: '┓', BottomRight: '┛', BottomLeft: '┗', Horizontal: '╍', Vertical: '╏'}
)

func (p *picture) drawNode(i int) {
	n := p.nodes[i]
	b := box{Frame: p.Frame, n: nodestate.Of(p.Frame, n), state: p.members.StateOf(n), membership: p.members.Of(n.ID), all: p.nodes}
	b.isCutOff, b.folds = p.sides.IsCutOff(i), p.View().FoldLogs(p.nodes[i:i+1])
	c := p.c.Sub(p.ring.Boxes[i])
	p.Hit(frame.NodesPane, p.c, p.ring.Boxes[i], frame.Item{Kind: frame.Node, Node: n.ID})

	c.Clear() // a thick line can reach into it
	inner := c.Box(b.frame())
	b.drawTitle(c.Sub(grid.Rect{X: 1, W: c.W() - 2, H: 1}))
	if b.hasCrashed() {
		for y := range inner.H() {
			inner.Repeat(0, y, inner.W(), paint.Faint, '░')
		}
	}
	x := b.drawNumber(inner)
	b.drawRows(inner.Sub(grid.Rect{X: x, W: inner.W() - x, H: inner.H()}))
	b.drawFoot(c.Sub(grid.Rect{X: 1, Y: c.H() - 1, W: c.W() - 2, H: 1}), inner.H() == 1)
}

// hasCrashed reports whether the node is down, although it is a member.
func (b box) hasCrashed() bool { return b.n.Down() && !b.n.Removed }

// frame returns the style and the border of the box.
func (b box) frame() (grid.Style, grid.Border) {
	isDashed := !b.membership.Votes || b.n.Down() || b.n.Removed
	style, border := paint.Dim, grid.Light
	switch isSelected := b.n.ID == b.Selected; {
	case isSelected && isDashed:
		style, border = nodestate.FrameStyle(b.Frame), heavyDashes
	case isSelected:
		style, border = nodestate.FrameStyle(b.Frame), grid.Heavy
	case isDashed:
		style, border = paint.Faint, lightDashes
	}
	if b.isCutOff {
		style = paint.Bad
	}
	return style, border
}

// roleFill returns the filled style of the title. ok is false for a node that needs no attention.
func (b box) roleFill() (style grid.Style, ok bool) {
	if b.hasCrashed() && b.state.Style != paint.Dim {
		return paint.Filled(b.state.Style), true
	}
	return nodestate.FilledRole(b.state)
}

// drawTitle draws the name, the role and the term. The fill of a leader reaches up to the term.
func (b box) drawTitle(c grid.Canvas) {
	const longTermWidth = 24
	if isUnexplained := !b.LessonDetail.HasMessages() && b.n.Up && b.n.Role == view.Follower; isUnexplained {
		paint.Write(c, 0, 0, c.W(), blank, paint.In(paint.Strong, b.Node(b.n.ID)), blank)
		return
	}
	term, termStyle := "t"+strconv.FormatUint(b.n.Term, 10), paint.Term(b.n.Term)
	switch {
	case b.n.HidesTerm():
		term, termStyle = "?", paint.Dim
	case c.W() >= longTermWidth, isPlain(b.Frame):
		term = b.F("term %d", b.n.Term)
	}
	if b.n.Term != b.n.Was.Term {
		termStyle |= grid.Highlight
	}
	end := paint.WriteRight(c, c.W(), 0, blank, paint.In(termStyle, term), blank)

	words := b.state.Words(b.Language)
	name := grid.Clip(b.Node(b.n.ID), max(end-grid.Width(words[len(words)-1])-len("  "), end/3))
	x := paint.Write(c, 0, 0, end, blank, paint.In(paint.Strong, name), blank)
	x = b.drawRole(c.Sub(grid.Rect{W: end, H: 1}), x, words)
	fill, isFilled := b.roleFill()
	if !isFilled {
		return
	}
	if b.n.Role == view.Leader {
		x = c.Repeat(x, 0, end-x, fill, ' ')
	}
	c.Sub(grid.Rect{W: min(x, end), H: 1}).Restyle(func(grid.Style) grid.Style { return fill })
}

// drawRole draws the symbol of the state and its longest word that fits, and returns the column after them. The word is
// the last to go.
func (b box) drawRole(c grid.Canvas, x int, words []string) int {
	const symbolWidth = 2
	word := grid.Fit(c.W()-x-symbolWidth, words...)
	if slices.Contains(words, word) {
		x = c.Text(c.Text(x, 0, b.state.Style, b.state.Glyph), 0, paint.Text, " ")
	} else {
		word = grid.Fit(c.W()-x, words...)
	}
	return c.Text(c.Text(x, 0, b.state.Style, word), 0, paint.Text, " ")
}

// drawRows draws the log, the store, and in a higher box the quorum in a row of its own.
func (b box) drawRows(c grid.Canvas) {
	const storeAndStatus = 2
	hasStatusRow := c.H() > storeAndStatus
	logRows := max(c.H()-storeAndStatus, 1)
	switch {
	case b.n.Unobserved():
		return
	case b.n.Removed && !b.n.Up:
		c.Text(1, 0, paint.Dim, grid.Fit(c.W()-1, b.T("removed from the cluster"), ""))
		return
	case b.LessonDetail.HasLogs():
		b.drawLog(c.Sub(grid.Rect{W: c.W(), H: logRows}))
	case c.H() == 1:
		logRows = 0
	}
	store := c.Row(logRows)
	if hasStatusRow {
		b.drawStatus(c.Row(logRows + 1))
	} else if c.H() > 1 {
		store = b.drawBadge(store, b.gaugeBadge(store.W()-len(" kv ")))
	}
	if !b.n.Unknown.Has(view.FactStore) {
		x := store.Text(0, 0, paint.Dim, " kv ")
		keys := b.n.Keys(store.W() - x)
		paint.Write(store, x, 0, store.W(), keys...)
		b.locateKeys(store, x, keys)
	}
}

// gauge returns the quorum of the node, unless a lesson has not introduced the messages yet.
func (b box) gauge() (nodestate.Gauge, bool) {
	if !b.LessonDetail.HasMessages() {
		return nodestate.Gauge{}, false
	}
	g, ok := b.n.Quorum()
	if isOfEntry := g.Subject != ""; isOfEntry && isPlain(b.Frame) {
		return nodestate.Gauge{}, false
	}
	if isPlain(b.Frame) {
		g.Words = nil
	}
	return g, ok
}

// gaugeBadge returns the quorum in at most room columns. Its text is "" for none.
func (b box) gaugeBadge(room int) paint.Piece {
	g, ok := b.gauge()
	if !ok {
		return paint.Piece{}
	}
	return paint.In(g.Style, grid.Fit(room, " "+g.Label+" "+g.Squares+" ", " "+g.Squares+" ", " "+g.Numbers+" "))
}

// drawStatus draws the quorum in a row of its own.
func (b box) drawStatus(c grid.Canvas) {
	g, ok := b.gauge()
	if !ok {
		return
	}
	var forms []string
	for _, words := range g.Words {
		forms = append(forms, g.Label+" "+g.Squares+" "+words)
	}
	c.Text(1, 0, g.Style, grid.Fit(c.W()-1, append(forms, g.Label+" "+g.Squares, g.Squares)...))
}

// drawBadge draws a text at the right end of a row, if it fits. It returns the rest of the row.
func (b box) drawBadge(c grid.Canvas, badge paint.Piece) grid.Canvas {
	if grid.Width(badge.Text) > c.W() {
		return c
	}
	return c.Sub(grid.Rect{W: c.Right(c.W(), 0, badge.Style, badge.Text), H: 1})
}
