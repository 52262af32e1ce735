package messages

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Heights of the pane.
const (
	minWires     = 3 // two arrows, or one and the names of the lines, and the caption
	minOwnRows   = 7 // the client has a row of its own
	minExplained = 9 // the selected message has its fields and its explanation below the arrows
	minLanes     = 3 // the lanes that they leave
)

// explainedRows returns the rows for the fields and the explanation of a message, in a pane of that width.
func explainedRows(width int) int {
	if width < frame.FullWidth {
		return 6
	}
	return 3
}

// wires is the picture of the network. A line hangs from the box of each node, and a message is an arrow from one line
// to another. Each arrow has a row of its own: its lane.
type wires struct {
	*frame.Frame
	// posts are the lines of the nodes, from left to right.
	posts []post
}

// post is the column of a node's line.
type post struct {
	node view.NodeID
	x    int
}

// drawWires draws the messages as arrows. It draws nothing and returns false if the list must be shown instead: without
// the boxes of the nodes, with far more messages than lanes, or if the user may want to select a message that has no lane.
// chosen is the index of the selected message, -1 for none.
func drawWires(f *frame.Frame, c grid.Canvas, chosen int) bool {
	posts, hang := postsFor(f, c)
	w, top := wires{f, posts}, 0
	if len(posts) == 0 || slices.ContainsFunc(f.View().Messages, func(m view.InFlight) bool { return !w.joins(m.Message) }) {
		return false
	}
	if c.H() < minWires {
		return hang && c.H() > 1 && w.drawBare(c)
	}
	if !hang {
		top++
	}
	ownRow := c.H() >= minOwnRows
	if ownRow {
		top++
	}
	lanes, hidden, ok := lanesAt(f, c.H()-1-top)
	if !ok || hidden > 0 && f.Focus == frame.MessagesPane {
		return false
	}
	if c.H() >= minExplained {
		lanes = lanes.trimmed(explainedRows(c.W()))
	}
	rows := top + len(lanes)
	w.drawPosts(c, rows)
	if !hang {
		w.drawNames(c.Row(0))
	}
	w.drawLanes(c.Sub(grid.Rect{Y: top, W: c.W(), H: len(lanes)}), lanes)
	below := c.Sub(grid.Rect{Y: rows, W: c.W(), H: c.H() - rows})
	if ownRow {
		w.drawClient(c.Row(top-1), clientAt(f), '┤', '├')
		w.caption(below, chosen, hidden)
	} else {
		w.lastRow(below, chosen, hidden)
	}
	return true
}

// drawBare draws an arrow in each row of a pane that has no room for a caption. It draws nothing and returns false if a
// message would have no lane, because nothing could say so.
func (w wires) drawBare(c grid.Canvas) bool {
	lanes, hidden, ok := lanesAt(w.Frame, c.H())
	if !ok || hidden > 0 {
		return false
	}
	w.drawPosts(c, c.H())
	w.drawLanes(c, lanes)
	return true
}

// drawLanes draws an arrow in each row, and adds the areas of the messages in flight.
func (w wires) drawLanes(c grid.Canvas, lanes []arrow) {
	var ends [2]frame.Item
	focused := w.Focus == frame.MessagesPane
	for y, a := range lanes {
		if !a.exists() || !w.joins(a.Message) {
			continue
		}
		row, item := c.Row(y), item(w.Frame, a.InFlight)
		area := w.drawArrow(row, a)
		if a.fate != flying {
			continue
		}
		w.Hit(frame.MessagesPane, row, grid.Rect{W: row.W(), H: 1}, item)
		if ends[1] = item; ends[0].Kind == frame.Nothing {
			ends[0] = item
		}
		if item == w.Cursors[frame.MessagesPane] && (!w.Playing || focused) {
			row.Text(1, 0, paint.AccentStrong, "▸")
			if focused {
				row.Sub(area).Select()
			}
		}
	}
	w.Ends[frame.MessagesPane] = ends
}

// postsFor returns a post for each box that was drawn. If all boxes touch the pane, the posts hang below their middles.
// Otherwise they are spread over the pane and need names, or there are none if the pane is too narrow for those.
func postsFor(f *frame.Frame, c grid.Canvas) (posts []post, hang bool) {
	pane, hang := c.OnScreen(grid.Rect{W: c.W(), H: c.H()}), true
	posts = make([]post, 0, view.MaxNodes)
	for _, a := range f.HitAreas {
		if a.Pane == frame.NodesPane {
			x := a.Rect.X + a.Rect.W/2
			hang = hang && a.Rect.Bottom() == pane.Y && pane.Contains(x, pane.Y)
			posts = append(posts, post{a.Item.Node, x - pane.X})
		}
	}
	if hang {
		return posts, true
	}
	if f.Recorded() || c.W() < len(posts)*(f.NodeWidth()+2) {
		return nil, false
	}
	for i := range posts {
		posts[i].x = (2*i + 1) * c.W() / (2 * len(posts))
	}
	return posts, false
}

// drawNames draws the name of each node at the top of its line.
func (w wires) drawNames(c grid.Canvas) {
	for _, p := range w.posts {
		name := w.Node(p.node)
		c.Text(p.x-grid.Width(name)/2, 0, paint.Strong, name)
	}
}

// post returns the index of a node's post, -1 if the node has no box.
func (w wires) post(id view.NodeID) int {
	return slices.IndexFunc(w.posts, func(p post) bool { return p.node == id })
}

// joins reports whether a message goes from one post to another.
func (w wires) joins(m *view.Message) bool {
	return m.From != m.To && w.post(m.From) >= 0 && w.post(m.To) >= 0
}

// gap returns the column in the middle between two posts. parted is set if their nodes cannot reach each other, and no
// third node has a link to both: a single cut link is no partition.
func (w wires) gap(i, k int) (x int, parted bool) {
	a, b, links := w.posts[i], w.posts[k], w.View().Links
	linked := func(p, q post) bool {
		return p == q || links.Between(p.node, q.node) == nil || links.Between(q.node, p.node) == nil
	}
	return (a.x + b.x) / 2, !slices.ContainsFunc(w.posts, func(p post) bool { return linked(a, p) && linked(p, b) })
}

// drawPosts draws the lines of the nodes, and the gaps between neighbours that cannot reach each other.
func (w wires) drawPosts(c grid.Canvas, rows int) {
	for i, p := range w.posts {
		line := "│"
		if w.View().Node(p.node).Down() {
			line = "┊"
		}
		x, parted := w.gap(max(i-1, 0), i)
		for y := range rows {
			c.Text(p.x, y, paint.Faint, line)
			if parted {
				c.Text(x-1, y, paint.Warn, "╱ ╱")
			}
		}
	}
}

// removeHalfGaps removes the rest of each sign of a partition that a text in the columns left..right has half covered.
func (w wires) removeHalfGaps(c grid.Canvas, left, right int) {
	for i := 1; i < len(w.posts); i++ {
		switch x, parted := w.gap(i-1, i); {
		case !parted:
		case left == x || left == x+1:
			c.Text(x-1, 0, paint.Text, " ")
		case right == x || right == x-1:
			c.Text(x+1, 0, paint.Text, " ")
		}
	}
}

// lastRow draws the only row below the arrows. The client and the summary share it. The selected message gets it while the
// user looks at messages, and also in a lesson unless the client's request or answer moves.
func (w wires) lastRow(c grid.Canvas, chosen, hidden int) {
	focused, client := w.Focus == frame.MessagesPane, clientAt(w.Frame)
	inLesson := w.Lesson != nil && !w.Playing && !client.moves
	if focused {
		c.Text(0, 0, paint.AccentStrong, "━▸")
	}
	if chosen >= 0 && (focused || inLesson) {
		drawMessage(w.Language, tableFor(w.Frame, c.W()), c, w.View().Messages[chosen], w.View().Tick)
		return
	}
	w.summary(c.Sub(w.drawClient(c, client, '╯', '╰')), hidden, nil)
}

// caption draws what the heading of the list would say, and below it the selected message.
func (w wires) caption(c grid.Canvas, chosen, hidden int) {
	v, focused := w.View(), w.Focus == frame.MessagesPane
	if focused {
		c.Text(0, 0, paint.AccentStrong, "━▸")
	}
	if chosen < 0 || c.H() > 1 || !focused {
		w.summary(c.Sub(grid.Rect{X: 3, W: c.W() - 4, H: 1}), hidden, waiting(w.Frame, c.W()-4-paint.Width(inFlight(w.Frame))))
		c = c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1})
	}
	if chosen < 0 || c.H() == 0 || w.Playing && !focused {
		return
	}
	m := v.Messages[chosen]
	drawMessage(w.Language, tableFor(w.Frame, c.W()), c.Row(0), m, v.Tick)
	if c.H() > 1 {
		drawDetails(c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1}), details{Frame: w.Frame, selected: m.Message}.lines(c.W()))
	}
}

// summary draws the number of messages, the clients that wait, and the faults of the network at the right. With little
// room, it keeps what the picture does not show: the hidden messages, and faults other than a partition.
func (w wires) summary(c grid.Canvas, hidden int, clients []paint.Piece) {
	var needed []paint.Piece
	title := inFlight(w.Frame)
	title[0].Style = paint.Dim
	if hidden > 0 {
		needed = []paint.Piece{paint.Label(w.F("%d not drawn", hidden))}
		title = append(title, paint.Label(w.T(", ")), needed[0])
	}
	l, end := w.View().Links, c.W()
	if faults := links(w.Language, l); faults != nil {
		x := end - paint.Width(faults)
		if paint.Width(title)+paint.Width(clients) < x || len(l.Cut)+len(l.Rules) > 0 {
			end = max(x-1, paint.Width(needed))
			paint.Write(c, end+1, 0, c.W(), faults...)
		}
	}
	if paint.Width(title) > end {
		title, clients = needed, nil
	}
	paint.Write(c, 0, 0, end, paint.Fitting(end, title, clients)...)
}

// laneMemory is the least number of steps for which lanesAt looks back.
const laneMemory = 128

// maxPerLane is the most messages in flight for each lane. With more, the arrows would show too small a part of them.
const maxPerLane = 3

// laneSet has the arrow in each lane, and the zero arrow in a free one.
type laneSet []arrow

func (l laneSet) find(id int) int {
	return slices.IndexFunc(l, func(a arrow) bool { return a.exists() && a.ID == id })
}

func (l laneSet) free() int { return slices.IndexFunc(l, func(a arrow) bool { return !a.exists() }) }

// trimmed returns the lanes without at most n free ones at their end.
func (l laneSet) trimmed(n int) laneSet {
	for ; n > 0 && len(l) > minLanes && !l[len(l)-1].exists(); n-- {
		l = l[:len(l)-1]
	}
	return l
}

// advance changes the lanes to those of the next step, and returns the number of its messages that get no lane. A message
// that ends keeps its lane for this step, with the fate gone.
func (l laneSet) advance(flights []view.InFlight) (hidden int) {
	for k := range l {
		if l[k].fate == gone {
			l[k] = arrow{}
		}
		l[k].fate = gone
	}
	for _, m := range flights {
		k := l.find(m.ID)
		if k < 0 {
			k = l.free()
		}
		if k < 0 {
			hidden++
		} else {
			l[k] = arrow{m, flying}
		}
	}
	return hidden
}

// lanesAt returns the arrow in each of so many lanes: the messages in flight, and those that ended in the shown step. A
// message keeps the first lane that became free for it. hidden is the number of messages that still wait for a lane. ok is
// false if too many are in flight.
func lanesAt(f *frame.Frame, count int) (lanes laneSet, hidden int, ok bool) {
	if len(f.View().Messages) > maxPerLane*count {
		return nil, 0, false
	}
	// The limit is rounded, so that it does not move with every step on a network that is never empty.
	first, limit := max(f.At-1, f.Oldest), max((f.At/laneMemory-1)*laneMemory, f.Oldest)
	for first > limit && len(f.Step(first).Messages) > 0 {
		first--
	}
	lanes = make(laneSet, count)
	for i := first; i <= f.At; i++ {
		hidden = lanes.advance(f.Step(i).Messages)
	}
	for _, e := range f.Step(f.At).Events {
		m, isMessage := e.Subject.(*view.Message)
		if !isMessage || fates[e.Kind] == gone {
			continue
		}
		k := lanes.find(m.ID)
		if k < 0 {
			k = lanes.free()
		}
		if k >= 0 {
			lanes[k] = arrow{view.InFlight{Message: m}, fates[e.Kind]}
		}
	}
	for k := range lanes {
		if lanes[k].fate == gone {
			lanes[k] = arrow{}
		}
	}
	return lanes, hidden, true
}
