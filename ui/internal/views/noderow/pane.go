// Package noderow draws a box for each node of the cluster, with the node's state.
package noderow

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/nodestate"
	"raftviz/ui/paint"
)

// A box has these details only if it is wide enough. minPaddedWidth and minTermWidth are widths of the
// whole box, the others are the width of the space for text.
const (
	minPaddedWidth  = 20 // there is a blank between the border and the text
	minAlignedWidth = 25 // the values begin in the same column
	minTermWidth    = 26 // the title has the word "term"
	minWideWidth    = 35 // the labels are wideLabel columns wide, and texts have wider gaps
)

const wideLabel = 10

// Draw draws a box for each node. All boxes have the form for which the narrowest one has room, so
// that the nodes can be compared. A pane with one row has only the names and the roles.
func Draw(f *frame.Frame, c grid.Canvas) {
	nodes := f.Nodes()
	if c.H() == 1 {
		drawRoles(f, c, nodes)
		return
	}
	p := pane{f: f, members: nodestate.MembersOf(f), leaders: f.View().Leaders()}
	boxes, columns := frame.Boxes(grid.Rect{W: c.W(), H: c.H()}, len(nodes))
	p.narrowest = c.W() / columns
	if !p.slim() {
		p.pad = 1
	}
	switch inner := p.room(); {
	case inner >= minWideWidth:
		p.label = wideLabel
	case inner >= minAlignedWidth:
		p.label = grid.Width(f.T("voters")) + 1
	}
	p.placeStrip(logsOf(nodes))
	for i, n := range nodes {
		p.state = nodestate.Of(f, n)
		p.n, p.was = n, p.state.Was
		p.draw(c.Sub(boxes[i]))
		f.Hit(frame.NodesPane, c, boxes[i], frame.Item{Kind: frame.Node, Node: n.ID})
	}
}

// drawRoles draws the name and the role of each node in one row. If there is no room for the words, it
// draws only the symbols of the roles.
func drawRoles(f *frame.Frame, c grid.Canvas, nodes []*view.Node) {
	role := func(n *view.Node, words bool) string {
		s := paint.StateOf(n)
		if !words {
			return s.Glyph
		}
		return s.Glyph + " " + s.Words(f.Language)[0]
	}
	width := func(words bool) (w int) {
		for _, n := range nodes {
			w += grid.Width(f.Node(n.ID)) + 1 + grid.Width(role(n, words)) + 2
		}
		return w
	}
	x, words := 1, width(true) <= c.W()
	for _, n := range nodes {
		style := paint.Text
		if n.ID == f.Selected {
			style = paint.AccentStrong | grid.Highlight
			c.Text(x-1, 0, paint.Strong, "┏") // what is left of the heavy frame
		}
		end := c.Text(x, 0, style, f.Node(n.ID)) + 1
		end = c.Text(end, 0, paint.StateOf(n).Style, role(n, words))
		f.Hit(frame.NodesPane, c, grid.Rect{X: x, W: end - x, H: 1}, frame.Item{Kind: frame.Node, Node: n.ID})
		x = end + 2
	}
}

// logsOf returns the nodes whose logs are known.
func logsOf(nodes []*view.Node) []*view.Node {
	isUnknown := func(n *view.Node) bool { return n.Unknown.Has(view.FactLog) }
	if !slices.ContainsFunc(nodes, isUnknown) {
		return nodes
	}
	return slices.DeleteFunc(slices.Clone(nodes), isUnknown)
}

// pane draws the boxes of the nodes, one after the other.
type pane struct {
	f       *frame.Frame
	members nodestate.Members
	leaders []view.NodeID
	// state is the node that is drawn now. n and was are its parts.
	state  nodestate.Node
	n, was *view.Node
	strip  paint.Strip
	// narrowest is the width of the narrowest box.
	narrowest int
	// pad is the number of blanks between the border and the text, and stripColumn the column of the first tile.
	pad, stripColumn int
	// label is the least width of a label with the gap after it. It is 0 if the values need not
	// begin in the same column.
	label int
	// rows are the rows of n. The slice is used again for the next node. noStore and noVotes are set if the box has no
	// room for the row of the store or of the votes.
	rows             []row
	noStore, noVotes bool
	// flat is set if the box has only one row, and high if it has minHighRows.
	flat, high bool
}

// slim reports whether the boxes have only the shortest form of each row.
func (p *pane) slim() bool { return p.narrowest < minPaddedWidth }

// joinsVote reports whether the vote stands beside the commit index, and has no row. The text of a lesson can name that row.
func (p *pane) joinsVote() bool {
	return p.room() >= minWideWidth && p.f.Lesson == nil && !p.f.Recorded() && p.f.Kind() != view.SteppedProgram
}

// room returns the width of the text in the narrowest box.
func (p *pane) room() int { return p.narrowest - 2 - 2*p.pad }

// placeStrip chooses the entries that the boxes show. In a slim box, the tiles also get the room of the word "log".
func (p *pane) placeStrip(nodes []*view.Node) {
	folds := p.f.View().FoldLogs(nodes)
	if !p.slim() {
		p.strip = paint.NewStrip(p.f.Language, nodes, folds, p.room()-max(p.label, 5))
		p.stripColumn = p.valueColumn(p.strip.Scale)
		return
	}
	p.strip = paint.NewStrip(p.f.Language, nodes, folds, p.room())
	for p.strip.Scale != p.f.T("log") && p.stripColumn < grid.Width(p.strip.Scale) {
		p.stripColumn = grid.Width(p.strip.Scale)
		p.strip = paint.NewStrip(p.f.Language, nodes, folds, p.room()-p.stripColumn)
	}
}

// draw draws the box of node n.
func (p *pane) draw(c grid.Canvas) {
	style, border := paint.Faint, grid.Light
	if p.n.ID == p.f.Selected {
		style, border = nodestate.FrameStyle(p.f), grid.Heavy
	}
	inner := c.Box(style, border)
	p.title(c, style)
	inner = inner.Sub(grid.Rect{X: p.pad, W: inner.W() - 2*p.pad, H: inner.H()})
	if !p.f.LessonDetail.HasReady() {
		p.chooseRows(inner)
		p.drawRows(inner)
		return
	}
	if p.n.Unobserved() {
		p.foot(c, style, paint.Piece{})
		p.unobserved(inner)
		return
	}
	p.chooseRows(inner)
	p.addFailure(inner)
	notice := p.addNotices(inner)
	p.addSpareRows(inner)
	p.drawRows(inner)
	isBorderFree := !p.foot(c, style, notice)
	if p.n.Up && isBorderFree && p.lacksTimerRow(inner) {
		edge := c.Sub(grid.Rect{X: 1, Y: c.H() - 1, W: c.W() - 2, H: 1})
		edge.Clear()
		p.timer(edge.Sub(grid.Rect{X: p.pad, W: inner.W(), H: 1}))
	}
	if !p.hasLeft() {
		p.details(inner.Sub(grid.Rect{Y: len(p.rows), W: inner.W(), H: inner.H() - len(p.rows)}))
	}
	if !p.n.Up {
		inner.Restyle(paint.Fade)
	}
}

// lacksTimerRow reports whether the boxes are so low that their timers stand in the lower borders.
func (p *pane) lacksTimerRow(inner grid.Canvas) bool { return inner.H() < timerRank && !p.f.Recorded() }

// title writes the node, its role and its term on the upper border.
func (p *pane) title(c grid.Canvas, border grid.Style) {
	s := p.members.StateOf(p.n)
	term := p.f.F("term %d", p.n.Term)
	name := p.f.Node(p.n.ID)
	if p.narrowest < minTermWidth || grid.Width(name+term)+2+4*p.pad > p.narrowest {
		term = "t" + strconv.FormatUint(p.n.Term, 10)
	}
	termStyle := paint.Term(p.n.Term)
	if p.n.Term != p.was.Term {
		termStyle |= grid.Highlight
	}
	if p.n.HidesTerm() {
		term, termStyle = "?", paint.Dim
	}
	if p.n.Role != p.was.Role || p.n.Up != p.was.Up {
		s.Style |= grid.Highlight
	}
	blank, width := " "[:p.pad], c.W()
	if p.slim() {
		width = p.narrowest
	}
	role := p.role(s, width-4-3*p.pad-grid.Width(term)-grid.Width(name))
	x := c.Text(1, 0, paint.Text, blank)
	x = paint.Write(c, x, 0, c.W()-2, paint.In(paint.Strong, name), paint.In(paint.Strong, " "), paint.In(s.Style, role))
	x = c.Text(x, 0, border, " ")
	if filled, ok := nodestate.FilledRole(s); ok {
		c.Sub(grid.Rect{X: 1, W: x - 1, H: 1}).Restyle(func(grid.Style) grid.Style { return filled })
	}
	paint.WriteRight(c, c.W()-1, 0, paint.In(border, blank), paint.In(termStyle, term), paint.In(border, blank))
}

// role returns the symbol and the longest word of a state that fit in room columns, or only one of the two.
func (p *pane) role(s paint.State, room int) string {
	if word := s.Word(p.f.Language, room-len("* ")); word != "" {
		return s.Glyph + " " + word
	}
	words := s.Words(p.f.Language)
	if p.n.Role == view.Leader && (p.n.Learner || p.slim()) { // the word alone would hide that it leads
		return s.Glyph
	}
	if short := words[len(words)-1]; grid.Width(short) <= room || p.narrowest >= minTermWidth && room > 1 {
		return grid.Clip(short, room)
	}
	return s.Glyph
}

// watched marks the box of a node that runs in another process, if this process receives the node's
// steps.
const watched say.Word = "watched"

// tag returns the word at the right end of the lower border. Its text is "" for none.
func (p *pane) tag() paint.Piece {
	switch {
	case nodestate.IsPinned(p.f, p.n.ID):
		return paint.In(paint.Accent, p.f.T("pinned"))
	case p.n.Watched:
		return paint.In(paint.Dim, p.f.Say(watched))
	}
	return paint.Piece{}
}

// hasReadyBelow reports whether another pane shows the node's Ready with its next stage.
func (p *pane) hasReadyBelow() bool { return p.n.ID == p.f.ReadyNode() && p.f.ShowsStages }

// foot writes the state of the node's Ready on the lower border, and at its right a notice or else the tag. It reports
// whether the node has one of these.
func (p *pane) foot(c grid.Canvas, border grid.Style, notice paint.Piece) bool {
	room, y, blank := p.room(), c.H()-1, paint.In(border, " "[:p.pad])
	if notice.Text == "" && !(hasWork(p.n) && p.slim()) {
		notice = p.tag()
	}
	if notice.Text != "" {
		room -= grid.Width(notice.Text) + 2
		paint.WriteRight(c, c.W()-1, y, blank, notice, blank)
	}
	if work := p.work(room); work.Text != "" {
		paint.Write(c, 1, y, c.W(), blank, work, blank)
	}
	return notice.Text != "" || hasWork(p.n)
}

// work returns the state of the node's Ready in at most room columns. Its text is "" if there is nothing to say.
func (p *pane) work(room int) paint.Piece {
	switch rd, next := nodestate.NextStage(p.n); {
	case rd != nil && p.hasReadyBelow():
	case rd != nil:
		return paint.In(paint.AccentStrong, stage(rd, next, room))
	case hasResponses(p.n):
		return paint.In(paint.Accent, grid.Fit(room, p.f.T("○ responses wait"), "○ Resp", "○"))
	case p.n.ReadyWaiting:
		return paint.In(paint.Accent, grid.Fit(room, p.f.T("○ a Ready waits"), "○ Ready", "○"))
	}
	return paint.Piece{}
}

func hasResponses(n *view.Node) bool { return n.Threads != nil && len(n.Threads.Responses) > 0 }

// hasWork reports whether foot writes something about the node's Readies.
func hasWork(n *view.Node) bool {
	rd, _ := nodestate.NextStage(n)
	return rd != nil || hasResponses(n) || n.ReadyWaiting
}

// stage returns the next stage of a Ready: "Ready #3 ▶ send". If there is no room for
// the longest stage name, it leaves out "Ready", and then also the number. So the text has the same
// form for all stages. A slim box cuts the name.
func stage(rd *view.Ready, next view.Stage, room int) string {
	stage := fmt.Sprintf("▶ %v", next)
	number := fmt.Sprintf("#%d ", rd.Number)
	longest := len("▶ ") + len(view.TriggerSnapshot.String())
	switch {
	case rd.Foreign:
		stage = "▶ Ready " + strings.TrimSpace(number)
	case rd.IsStart():
	case room >= len("Ready ")+len(number)+longest:
		stage = "Ready " + number + stage
	case room >= len(number)+longest:
		stage = number + stage
	}
	if grid.Width(stage) <= room || rd.Foreign {
		return grid.Clip(stage, room)
	}
	return grid.Clip(next.String(), room)
}
