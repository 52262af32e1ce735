// Package inside draws one node as the program raftexample: its HTTP server, its store, its raft node, and the
// channels between them. Each step lights the way that its data takes, and names the functions of raftexample that run.
package inside

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// Draw draws the selected node at the shown step. Below the picture it lists the functions that run in the step, if there
// is room. A narrow pane has only the list.
func Draw(f *frame.Frame, c grid.Canvas) {
	n := f.View().Node(f.ReadyNode())
	title := []paint.Piece{paint.In(paint.Title, f.F("raftexample on %v", f.ReadyNode()))}
	if n == nil || n.Unobserved() {
		body := paint.Heading(c, f.Focus == frame.InsidePane, title)
		paint.WriteWrapped(body, 3, 0, paint.Dim, f.T("This node runs in another process, so raftviz does not know its internal state."))
		return
	}
	step := f.Step(f.At)
	list := callsOf(step, n.ID)
	body := paint.Heading(c, f.Focus == frame.InsidePane, title, chain(list, c.W()-paint.Width(title)-12)...)
	if c.W() < len(large.mask[2]) { // too narrow for the picture
		top := 0
		if body.H() >= minListHeight {
			top = drawBoxList(f, body, n, list) + 1
		}
		drawCalls(f, body.Sub(grid.Rect{Y: top, W: c.W(), H: body.H() - top}), step, list)
		return
	}
	d := drawingFor(body.H())
	left := (c.W() - len(large.mask[2])) / 2
	d.draw(f, body.Sub(grid.Rect{X: left, W: c.W() - left, H: body.H()}), n, list)
	drawCalls(f, body.Sub(grid.Rect{X: left, Y: len(d.picture), W: c.W() - left, H: body.H() - len(d.picture)}), step, list)
}

// chain returns the names of the functions as one line: "kvstore.Propose → raftNode.serveChannels". It leaves out the first
// ones if there is not enough room.
func chain(list []call, width int) []paint.Piece {
	names := say.Each(list, func(c call) string { return c.function })
	for i := range names {
		if text := strings.Join(names[i:], " → "); grid.Width(text) <= width {
			return []paint.Piece{paint.In(paint.AccentStrong, text)}
		}
	}
	return nil
}

// draw draws the picture. The places through which the data of the step goes are bright.
func (d drawing) draw(f *frame.Frame, c grid.Canvas, n *view.Node, list []call) {
	lit := ""
	for _, call := range list {
		lit += call.places
	}
	for y, row := range d.picture {
		for x, r := range []rune(row) {
			if r == ' ' {
				continue
			}
			style := paint.Dim
			switch place := d.mask[y][x]; {
			case strings.IndexByte(lit, place) >= 0:
				style = paint.AccentStrong
			case !n.Up:
				style = paint.Faint
			}
			c.Text(x, y, style, string(r))
		}
	}
	for place, text := range contents(f, n) {
		at := d.insides[place]
		paint.Write(c, at.x, at.y, at.x+at.w, text...)
	}
}

// contents returns what each box has inside.
func contents(f *frame.Frame, n *view.Node) map[place][]paint.Piece {
	disk := []paint.Piece{paint.Label(f.T("last ")), paint.Plain(fmt.Sprint(n.Disk.Last))}
	snapshot := newestSnapshot(f, n)
	if n.Starting() {
		return map[place][]paint.Piece{walFiles: disk, snapshotter: snapshot, raftNode: {paint.In(paint.Warn, f.F("starts; the next stage is %v", n.Stage))}}
	}
	if !n.Up {
		return map[place][]paint.Piece{walFiles: disk, snapshotter: snapshot, raftNode: {paint.In(paint.Bad, f.T("✗ the process does not run; only its files are left"))}}
	}
	state := paint.StateOf(n)
	words := state.Words(f.Language)
	return map[place][]paint.Piece{
		restAPI:   {serves(f, n)},
		kvStore:   store(f, n),
		transport: {paint.Label(f.F("to %d nodes", peers(n)))},
		raftNode: {
			paint.In(state.Style, state.Glyph+" "+words[0]), paint.Label(f.T("  term ")), paint.In(paint.Term(n.Term), fmt.Sprint(n.Term)),
			paint.Label("  commit "), paint.Plain(fmt.Sprint(n.Commit)), paint.Label("  appliedIndex "), paint.Plain(fmt.Sprint(n.Applied)),
			paint.Label("  snapshotIndex "), paint.Plain(fmt.Sprint(snapshotIndex(f, n))),
		},
		walFiles:      disk,
		memoryStorage: stored(f, n),
		snapshotter:   snapshot,
	}
}

func newestSnapshot(f *frame.Frame, n *view.Node) []paint.Piece {
	if n.Disk.Snapshot == 0 {
		return []paint.Piece{paint.Label(f.T("no snapshot"))}
	}
	return []paint.Piece{paint.Label(f.T("snapshot at ")), paint.Plain(fmt.Sprint(n.Disk.Snapshot))}
}

func serves(f *frame.Frame, n *view.Node) paint.Piece {
	if n.WaitsForNil {
		return paint.In(paint.Bad, f.T("✗ closed"))
	}
	return paint.Label(f.T("serves"))
}

// stored returns the entries in MemoryStorage.
func stored(f *frame.Frame, n *view.Node) []paint.Piece {
	first, last := storedRange(f, n)
	if last < first {
		return []paint.Piece{paint.Label(f.T("empty"))}
	}
	return []paint.Piece{paint.Label(f.T("entries ")), paint.Plain(fmt.Sprintf("%d–%d", first, last))}
}

// store returns the newest keys of the store, or their number if there are many.
func store(f *frame.Frame, n *view.Node) []paint.Piece {
	if n.KV.Len() == 0 {
		return []paint.Piece{paint.Label(f.T("empty"))}
	}
	if n.KV.Len() > 3 {
		return []paint.Piece{paint.Plain(f.F("%d keys", n.KV.Len()))}
	}
	var text []string
	for key, value := range n.KV.All {
		text = append(text, key+"="+value)
	}
	return []paint.Piece{paint.Plain(strings.Join(text, " "))}
}

// peers returns the number of the nodes to which a node sends: the other members, also those of both halves of a joint
// configuration. A node that joins answers its leader before it knows the members.
func peers(n *view.Node) int {
	c := n.Config
	if c == nil {
		return 0
	}
	all := slices.Concat(c.Voters, c.Outgoing, c.Learners, []view.NodeID{n.Lead})
	all = slices.DeleteFunc(all, func(id view.NodeID) bool { return id == 0 || id == n.ID })
	slices.Sort(all)
	return len(slices.Compact(all))
}

// drawCalls lists the functions, one in a row with what it does. It leaves out the first ones if there is not enough
// room. If the node does nothing in the step, it says who does.
func drawCalls(f *frame.Frame, c grid.Canvas, s *view.Step, list []call) {
	if len(list) == 0 {
		if s.Node != 0 && callsOf(s, s.Node) != nil {
			c.Text(2, 0, paint.Dim, f.F("%v does nothing in this step. %v acts.", f.ReadyNode(), s.Node))
		} else {
			c.Text(2, 0, paint.Dim, f.F("%v does nothing in this step.", f.ReadyNode()))
		}
		return
	}
	list = list[max(len(list)-c.H(), 0):]
	width := 0
	for _, call := range list {
		width = max(width, len(call.function))
	}
	rows := 0
	for _, call := range list {
		rows += len(grid.Wrap(f.Say(call.does), c.W()-width-5))
	}
	y := 0
	if rows < c.H() {
		y = 1
	}
	free := c.H() - y - len(list) // the rows for texts that are longer than one row
	for _, call := range list {
		c.Text(2, y, paint.Strong, call.function)
		end := paint.Paragraph(c, width+4, y, c.W()-1, 1+max(free, 0), paint.Label(f.Say(call.does)))
		free -= end - y - 1
		y = end
	}
}
