package inside

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/examplestate"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/paint"
)

// This file draws raftexample for a lesson that introduces it: three boxes, and the channels between them.

// The size of the picture, with its title.
const partsWidth, partsRows = 78, 12

// The places of the boxes. The channels run between the two columns.
var (
	apiBox      = grid.Rect{X: 1, Y: 1, W: 19, H: 4}
	storeBox    = grid.Rect{X: 1, Y: 6, W: 19, H: 5}
	raftNodeBox = grid.Rect{X: 42, Y: 1, W: 25, H: 10}
)

// parts is the picture of one node.
type parts struct {
	*pane
	c grid.Canvas
	// cargo has the last data that has gone each way since the text of the lesson begins.
	cargo map[string]string
}

// drawParts draws the node whose Ready is shown. It reports false if the pane is too small, or the node is not known.
func drawParts(f *frame.Frame, c grid.Canvas) bool {
	p := newPane(f, f.ReadyNode())
	if p == nil || c.W() < partsWidth || c.H() < partsRows {
		return false
	}
	body := paint.Heading(c, paint.CellOf(paint.Title, f.F("a model of raftexample on %v", p.ID)))
	d := parts{p, body.Sub(grid.Rect{X: (c.W() - partsWidth) / 2, Y: min(c.H()-partsRows, 1), W: partsWidth, H: partsRows - 1}), p.findCargo()}
	d.drawClient()
	d.drawLeftBoxes()
	if d.showsName("confChangeC") {
		d.drawChannel(apiBox.Y+1, "confChangeC", true)
		drawLabel(d.between(apiBox.Y+2), paint.Dim, f.T("membership changes"), "")
	}
	d.drawChannel(storeBox.Y+1, "proposeC", true)
	d.drawChannel(storeBox.Y+3, "commitC", false)
	d.drawRaftNodeParts()
	_, below := top(body, min(c.H()-partsRows, 1)+partsRows-1)
	d.drawLegend(c.Row(0), right(below, (c.W()-partsWidth)/2))
	return true
}

// findCargo returns parts.cargo. It leaves out the data that is still on its way.
func (p *pane) findCargo() map[string]string {
	cargo, first := map[string]string{}, p.f.At
	if l := p.f.Lesson; l != nil {
		first = max(l.Since+1, p.f.Oldest, p.f.At-maxEarlier)
	}
	for at := first; at <= p.f.At; at++ {
		calls := p.begun
		if at < p.f.At {
			calls = examplestate.AppendCallsAt(nil, p.f, at, p.ID)
		}
		for i := range calls {
			if text := p.Cargo(&calls[i]); text != "" && &calls[i] != p.moving {
				cargo[calls[i].Way] = text
			}
		}
	}
	return cargo
}

// showsName reports whether the picture has a name of raftexample's source.
func (d parts) showsName(name string) bool {
	return !d.f.LessonDetail.HasOnlyMarkedNames() || slices.Contains(d.f.MarkedNames(frame.Identifier), name)
}

// between returns a row of the room for the channels.
func (d parts) between(y int) grid.Canvas { return cells(d.c, apiBox.Right(), y, raftNodeBox.X) }

// drawNamedBox draws a box whose title a lesson can point at, and returns its inside.
func (d parts) drawNamedBox(c grid.Canvas, name, title string) grid.Canvas {
	inside := c.Box(paint.Dim, grid.Light)
	d.f.Locate(c, grid.Rect{X: 1, W: c.Text(1, 0, paint.Strong, " "+title+" ") - 1, H: 1}, d.item(name))
	return right(inside, 1)
}

// drawClient draws the last request and its answer above the REST API.
func (d parts) drawClient() {
	row := d.c.Row(0)
	x := row.Text(apiBox.X+2, 0, paint.Dim, d.f.T("client")+" ▼ ")
	request, style, state := d.describeClient()
	x = row.Text(x, 0, paint.Strong, grid.Clip(request, raftNodeBox.X-x))
	row.Text(x+1, 0, style, state)
}

// describeClient returns the node's last request, and its state. Both are "" for none.
func (d parts) describeClient() (request string, style grid.Style, state string) {
	if answer := d.cargo[examplestate.Answer]; answer != "" && traffic.CountWaiting(d.f, d.ID) == 0 {
		return d.cargo[examplestate.Request], paint.Strong, "▲ " + answer
	}
	c := traffic.ClientAt(d.f)
	if c.Request == nil || c.Node != d.ID || traffic.IsGone(d.f, c.Request) {
		return "", paint.Text, ""
	}
	request = cmp.Or(d.cargo[examplestate.Request], c.Brief().Asks())
	if c.State == traffic.Waits {
		return request, c.Style(), d.f.T("waits")
	}
	return request, c.Style(), strings.TrimSpace(strings.TrimPrefix(c.Words(d.f)[0], d.f.T("client")))
}

func (d parts) drawLeftBoxes() {
	api := d.drawNamedBox(d.c.Sub(apiBox), restAPI.name, restAPI.title)
	api.Text(0, 0, paint.Text, "POST, DELETE")
	api.Text(0, 1, paint.Text, "PUT, GET")
	x := d.c.Text(apiBox.X+3, apiBox.Bottom(), paint.Dim, "▼")
	if !d.f.LessonDetail.HasOnlyMarkedNames() {
		d.c.Text(x+1, apiBox.Bottom(), paint.Dim, "Propose, Lookup")
	}

	store, state := d.drawNamedBox(d.c.Sub(storeBox), kvstore.name, kvstore.title), d.stateAfter("kvStore")
	drawPairs(store, state)
	for key := range state.KV.All {
		d.f.Locate(store, grid.Rect{W: store.W(), H: store.H()}, frame.Item{Kind: frame.Key, Node: d.ID, Name: key})
		if state.KV.Len() > store.W() { // the box has only their number
			break
		}
	}
}

// drawChannel draws the arrow of a channel. Its data stands above an arrow to raftNode, and below one that comes from there.
func (d parts) drawChannel(y int, name string, rightwards bool) {
	row, style, track := d.between(y), paint.Dim, d.between(y-1)
	if d.cargo[name] != "" {
		style = paint.AccentStrong
	}
	row.Repeat(0, 0, row.W(), style, '─')
	if rightwards {
		row.Text(row.W()-1, 0, style, "▶")
	} else {
		row.Text(0, 0, style, "◀")
		track = d.between(y + 1)
	}
	if d.showsName(name) {
		drawLabel(row, paint.Text, " "+name+" ", "")
	}
	d.f.Locate(row, grid.Rect{W: row.W(), H: 1}, d.item(name))
	drawLabel(track, paint.AccentStrong, d.cargo[name], "")
	d.drawCargo(track, name, rightwards)
}

// drawRaftNodeParts draws raftNode with raft and the loop in it, and its ways to the other nodes and to the disk.
func (d parts) drawRaftNodeParts() {
	const readyRow, loopRow = 4, 6
	state := d.stateAfter(intoRaftNode...)
	inside := d.drawNamedBox(d.c.Sub(raftNodeBox), "raftNode", "raftNode")
	d.drawRaft(d.drawNamedBox(inside.Sub(grid.Rect{W: inside.W() - 1, H: readyRow}), "node", "raft"), state)
	d.drawReady(inside.Sub(grid.Rect{Y: readyRow, W: inside.W(), H: 2}), state.Node)
	x := inside.Text(0, loopRow+1, paint.Text, d.f.T("the loop"))
	if stage := state.Stage; state.Up && stage != view.NoStage && !d.f.LessonDetail.HasOnlyMarkedNames() {
		inside.Text(x+1, loopRow+1, paint.AccentStrong, "▶ "+stage.String())
	}

	outside := right(d.c, raftNodeBox.Right())
	peers := slices.DeleteFunc(d.f.View().Where(func(n *view.Node) bool { return !n.Removed }), func(id view.NodeID) bool { return id == d.ID })
	outside.Within(outside.Text(0, raftNodeBox.Y+2, paint.Dim, "◀─▶ "), raftNodeBox.Y+2, outside.W()-len("<-> ")-1, paint.Text, d.f.NodeList(peers, " "))
	y := raftNodeBox.Y + loopRow + 2
	x = outside.Text(0, y, paint.Dim, "──▶ ")
	disk := d.f.T("disk")
	if d.showsName("wal") {
		disk = "WAL"
	}
	d.f.Locate(outside, grid.Rect{X: x, Y: y, W: outside.Text(x, y, paint.Text, disk) - x, H: 1}, d.item("wal"))
	outside.Text(1, y+1, paint.Dim, d.stateAfter("wal.Save").Value("wal"))
}

// drawRaft draws the role of the node, and the end of its log.
func (d parts) drawRaft(c grid.Canvas, state *examplestate.Process) {
	c.Within(0, 0, c.W(), paint.StateOf(state.Node).Style, state.Value("raftNode"))
	last := state.Log.Entry(state.Log.Last())
	if !state.Up || last == nil {
		return
	}
	x, text := c.Text(0, 1, paint.Dim, d.f.T("log")+" … "), notate.Position(last.Term, last.Index)
	tile := cells(c, x, 1, x+len(text)+len("[]"))
	notate.DrawTile(d.f, tile, last.Term, last.Index <= state.Commit, text)
	d.f.Locate(tile, grid.Rect{W: tile.W(), H: 1}, frame.Item{Kind: frame.Entry, Node: d.ID, Number: last.Index})
}

// drawReady draws the Ready that the loop has or that waits, with the entries that it applies, or else with those that it saves.
func (d parts) drawReady(c grid.Canvas, n *view.Node) {
	x := c.Text(0, 0, paint.Dim, "▼ Ready")
	rd := n.Ready
	if rd == nil && n.ReadyWaiting {
		c.Text(x+1, 0, paint.Dim, d.f.T("waits"))
		rd = n.Outline()
	}
	if rd == nil {
		return
	}
	name, entries := view.PartCommittedEntries, rd.CommittedEntries
	if len(entries) == 0 {
		name, entries = view.PartEntries, rd.Entries
	}
	if len(entries) > 0 {
		x = c.Text(0, 1, paint.Text, string(name)) + 1
		x = paint.Write(c, x, 1, c.W(), notate.Paint(notate.Of(d.f).Entries(entries, nil, min(c.W()-x, len("10/100"))))...)
		d.f.Locate(c, grid.Rect{Y: 1, W: x, H: 1}, frame.Item{Kind: frame.ReadyField, Node: d.ID, Name: string(name)})
	}
}
