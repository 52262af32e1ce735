package messages

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// minWires is the height of a pane with a row for the client and two arrows, or one arrow and the names of the lines.
const minWires = 3

// wires is the picture of the network. A line hangs from the box of each node, and a message is an arrow from one line
// to another. Each arrow has a row of its own: its lane.
type wires struct {
	*frame.Frame
	// posts are the lines of the nodes, from left to right.
	posts []post
	// sides has the side of each post's node.
	sides traffic.Sides
}

func newWires(f *frame.Frame, posts []post) wires {
	nodes := say.Each(posts, func(p post) *view.Node { return f.View().Node(p.node) })
	return wires{f, posts, traffic.SidesOf(f.View().Links, nodes)}
}

// post is the column of a node's line.
type post struct {
	node view.NodeID
	x    int
}

// drawWires draws the messages as arrows. It draws nothing and returns false if the list must be shown instead: without
// the boxes of the nodes, or if the user or a lesson may point at a message that has no lane.
func drawWires(f *frame.Frame, c grid.Canvas) bool {
	posts, hang := postsFor(f, c)
	w, top := newWires(f, posts), 1 // the first row is for the client
	if len(posts) == 0 {
		return false
	}
	if c.H() < minWires {
		return hang && c.H() > 1 && w.drawBare(c)
	}
	if !hang {
		top++
	}
	lanes, hidden := w.fillLanes(c.H() - top)
	if hidden > 0 && needsAll(f) {
		return false
	}
	w.drawPosts(c, c.H())
	if !hang {
		w.drawNames(c.Row(0))
	}
	below := c.Sub(grid.Rect{Y: top, W: c.W(), H: len(lanes)})
	faults := w.drawCuts(below, lanes)
	if hasNoCut := faults == f.View().Links; hasNoCut && lanes.countSpare(f) > 0 && w.nameGaps(c.Row(c.H()-1)) {
		lanes.freeBottom(f, 1)
	}
	w.drawLanes(below, lanes)
	row, client := c.Row(top-1), traffic.ClientAt(f)
	w.drawRest(row.Sub(w.drawClient(row, client)), client, hidden, faults)
	return true
}

// needsAll reports whether the user or a lesson may point at any message.
func needsAll(f *frame.Frame) bool {
	return f.Focus == frame.MessagesPane || f.MarksKind(frame.Message)
}

// fillLanes is lanesAt. It also counts the messages in flight for which a line is missing.
func (w wires) fillLanes(count int) (lanes laneSet, hidden int) {
	lanes, hidden = lanesAt(w.Frame, count)
	for _, a := range lanes {
		if a.Exists() && a.Fate == traffic.Flying && !w.joins(a.Message) {
			hidden++
		}
	}
	return lanes, hidden
}

// drawBare is drawWires for a pane that has no room for the client.
func (w wires) drawBare(c grid.Canvas) bool {
	lanes, hidden := w.fillLanes(c.H())
	if hidden > 0 && needsAll(w.Frame) {
		return false
	}
	w.drawPosts(c, c.H())
	w.drawCuts(c, lanes)
	w.drawLanes(c, lanes)
	if hidden > 0 {
		c.Right(c.W()-1, c.H()-1, paint.Dim, " "+w.F("%d more in flight", hidden))
	}
	return true
}

// drawLanes draws an arrow in each row, and adds the areas of the messages in flight.
func (w wires) drawLanes(c grid.Canvas, lanes laneSet) {
	var ends [2]frame.Item
	for y, a := range lanes {
		if !a.Exists() || !w.joins(a.Message) {
			continue
		}
		row, item := c.Row(y), a.Item(w.Frame)
		area := w.drawArrow(row, a)
		if a.Fate != traffic.Flying {
			continue
		}
		w.Hit(frame.MessagesPane, row, grid.Rect{W: row.W(), H: 1}, item)
		if ends[1] = item; ends[0].Kind == frame.Nothing {
			ends[0] = item
		}
		if item == w.Cursors[frame.MessagesPane] && w.Focus == frame.MessagesPane {
			row.Text(1, 0, paint.AccentStrong, "▸")
			row.Sub(area).Select()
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

// gap returns the column in the middle between two neighbouring posts. parted is set if a wall stands there, because no
// node at its left has a link to one at its right.
func (w wires) gap(i, k int) (x int, parted bool) {
	return (w.posts[i].x + w.posts[k].x) / 2, i != k && w.sides.IsSplitBefore(max(i, k))
}

// hasWalls reports whether a wall stands between all neighbours that are on different sides.
func (w wires) hasWalls() bool {
	last := traffic.NoSide
	for i, side := range w.sides {
		if side == traffic.NoSide {
			continue
		}
		if last != traffic.NoSide && side != last && !w.sides.IsSplitBefore(i) {
			return false
		}
		last = side
	}
	return true
}

// drawPosts draws the lines of the nodes, and the walls between them. If walls cannot show a partition, the nodes that it
// has cut off get broken lines.
func (w wires) drawPosts(c grid.Canvas, rows int) {
	cutOff := traffic.CutOff(w.View())
	for i, p := range w.posts {
		line := paint.In(paint.Faint, "│")
		if w.View().Node(p.node).Down() {
			line.Text = "┊"
		}
		if !w.hasWalls() && slices.Contains(cutOff, p.node) {
			line = paint.In(paint.Warn, "╳")
		}
		x, parted := w.gap(max(i-1, 0), i)
		for y := range rows {
			c.Text(p.x, y, line.Style, line.Text)
			if parted {
				c.Text(x, y, paint.Warn, "║")
			}
		}
	}
}

// nameGaps writes in a row what the gaps between the lines are, where the word has room. It reports whether it has
// written anything.
func (w wires) nameGaps(c grid.Canvas) (wrote bool) {
	word := w.T("partition")
	for i := 1; i < len(w.posts); i++ {
		if x, parted := w.gap(i-1, i); parted && w.posts[i].x-w.posts[i-1].x > grid.Width(word)+2 {
			c.Text(x-grid.Width(word)/2, 0, paint.Warn, word)
			wrote = true
		}
	}
	return wrote
}

// drawsFaults reports whether the walls show all faults of the network.
func (w wires) drawsFaults(links *view.Links) bool {
	return len(links.Cut)+len(links.Rules) == 0 && w.hasWalls()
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

// drawRest says at the right end of a row what the picture does not show: messages without a lane, the faults that are left,
// and clients that wait at other nodes than the drawn one.
func (w wires) drawRest(c grid.Canvas, drawn traffic.Client, hidden int, left *view.Links) {
	var parts [][]paint.Piece
	add := func(part []paint.Piece) {
		if parts != nil {
			part = append([]paint.Piece{paint.Plain("  ")}, part...)
		}
		parts = append(parts, part)
	}
	if hidden > 0 {
		add([]paint.Piece{paint.Label(w.F("%d more in flight", hidden))})
	}
	if faults := links(w.Language, left); faults != nil && !w.drawsFaults(left) {
		add(faults)
	}
	if others := drawn.OtherClients(w.Frame); others != "" {
		add([]paint.Piece{paint.In(paint.Warn, others)})
	}
	if parts == nil {
		return
	}
	text := append(paint.Fitting(c.W()-2, parts...), paint.Plain(" "))
	x := max(c.W()-paint.Width(text), 1)
	paint.Write(c, c.Text(x-1, 0, paint.Text, " "), 0, c.W(), text...)
}
