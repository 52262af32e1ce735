package messages

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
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
}

// post is the column of a node's line.
type post struct {
	node view.NodeID
	x    int
}

// drawWires draws the messages as arrows. It draws nothing and returns false if the list must be shown instead: without
// the boxes of the nodes, with far more messages than lanes, or if the user or a lesson may point at a message that has no lane.
func drawWires(f *frame.Frame, c grid.Canvas) bool {
	posts, hang := postsFor(f, c)
	w, top := wires{f, posts}, 1 // the first row is for the client
	if len(posts) == 0 || slices.ContainsFunc(f.View().Messages, func(m view.InFlight) bool { return !w.joins(m.Message) }) {
		return false
	}
	if c.H() < minWires {
		return hang && c.H() > 1 && w.drawBare(c)
	}
	if !hang {
		top++
	}
	lanes, hidden, ok := lanesAt(f, c.H()-top)
	needsAll := f.Focus == frame.MessagesPane || f.MarksKind(frame.Message)
	if !ok || hidden > 0 && needsAll {
		return false
	}
	w.drawPosts(c, c.H())
	if !hang {
		w.drawNames(c.Row(0))
	}
	below := c.Sub(grid.Rect{Y: top, W: c.W(), H: len(lanes)})
	w.drawLanes(below, lanes)
	faults := w.drawCuts(below, lanes)
	if hasNoCut := faults == f.View().Links; hasNoCut && !lanes[len(lanes)-1].exists() {
		w.nameGaps(c.Row(c.H() - 1))
	}
	row, client := c.Row(top-1), clientAt(f)
	w.drawRest(row.Sub(w.drawClient(row, client)), client, hidden, faults)
	if f.Focus == frame.MessagesPane {
		row.Text(0, 0, paint.AccentStrong, "━▸")
	}
	return true
}

// drawBare draws an arrow in each row of a pane that has no room for the client. It draws nothing and returns false if a
// message would have no lane, because nothing could say so.
func (w wires) drawBare(c grid.Canvas) bool {
	lanes, hidden, ok := lanesAt(w.Frame, c.H())
	if !ok || hidden > 0 {
		return false
	}
	w.drawPosts(c, c.H())
	w.drawLanes(c, lanes)
	w.drawCuts(c, lanes)
	return true
}

// drawLanes draws an arrow in each row, and adds the areas of the messages in flight.
func (w wires) drawLanes(c grid.Canvas, lanes []arrow) {
	var ends [2]frame.Item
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

// nameGaps writes in a row what the gaps between the lines are, where the word has room.
func (w wires) nameGaps(c grid.Canvas) {
	word := w.T("partition")
	for i := 1; i < len(w.posts); i++ {
		if x, parted := w.gap(i-1, i); parted && w.posts[i].x-w.posts[i-1].x > grid.Width(word)+2 {
			c.Text(x-grid.Width(word)/2, 0, paint.Warn, word)
		}
	}
}

// drawsFaults reports whether the gaps show all faults of the network: there is only a partition, and the nodes of each
// side are neighbours.
func (w wires) drawsFaults(links *view.Links) bool {
	if len(links.Cut)+len(links.Rules) > 0 {
		return false
	}
	for i := range w.posts {
		for k := i + 2; k < len(w.posts); k++ {
			_, endsParted := w.gap(i, k)
			if _, parted := w.gap(i, i+1); parted && !endsParted {
				return false
			}
		}
	}
	return true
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
func (w wires) drawRest(c grid.Canvas, drawn client, hidden int, left *view.Links) {
	v := w.View()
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
	if drawn.Request != nil {
		if others := countWaiting(v.Requests, 0) - countWaiting(v.Requests, drawn.Node); others > 0 {
			add([]paint.Piece{paint.In(paint.Warn, w.Plural(others, "1 client waits at another node", "%d clients wait at other nodes"))})
		}
	}
	if parts == nil {
		return
	}
	text := append(paint.Fitting(c.W()-2, parts...), paint.Plain(" "))
	x := max(c.W()-paint.Width(text), 1)
	paint.Write(c, c.Text(x-1, 0, paint.Text, " "), 0, c.W(), text...)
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

// showNewest gives the last lane to the newest message if it has none, because the reader's move has caused it.
func (l laneSet) showNewest(flights []view.InFlight) {
	if newest := flights[len(flights)-1]; l.find(newest.ID) < 0 {
		l[len(l)-1] = arrow{newest, flying}
	}
}

// hasRunToRest reports whether many steps have led to a cluster without work. Its last delivery is of no interest.
func hasRunToRest(f *frame.Frame) bool {
	works := func(n *view.Node) bool { return n.ReadyWaiting || n.Ready != nil }
	return f.Skims && !f.Playing && !f.InTransit && len(f.View().Messages) == 0 && !slices.ContainsFunc(f.View().Nodes, works)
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
	if isInTask := f.Lesson != nil && f.Lesson.Task.Allows != nil; isInTask && hidden > 0 {
		lanes.showNewest(f.View().Messages)
	}
	for _, e := range f.Step(f.At).Events {
		m, isMessage := e.Subject.(*view.Message)
		if !isMessage || fates[e.Kind] == gone || e.Kind == view.Delivered && hasRunToRest(f) {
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
