package inside

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/examplestate"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/paint"
)

// The picture has three columns: the parts of the program on the left, raftNode on the right, and a lane for each channel or
// call between them.

// Widths of the picture.
const (
	leastPicture, usualPicture, leastRoomy, maxPicture = 45, 48, 50, 72
	// A lane has room for "confChangeC" and its arrow. A shortLane is beside a box without a border.
	leastLane, shortLane = 12, 9
	leastBox             = 14 // it has room for three short keys with their values
	leastRaftNode        = 18
	maxRaftNode          = 30
)

// box is a part of the program, other than raftNode.
type box struct {
	name, title string
	// ways are the ways through which data enters or leaves it.
	ways []string
}

var (
	restAPI = box{"httpKVAPI", "REST API", []string{examplestate.Request, examplestate.Answer, "httpKVAPI"}}
	kvstore = box{"kvstore", "kvstore", []string{"kvstore.Propose", "kvStore", "commitC"}}
	// resources are the boxes that raftNode calls. Each has one lane, whose name is its way.
	resources = [...]struct {
		box
		label string
	}{
		{box{"wal", "WAL", []string{"wal.Save"}}, "Save"},
		{box{"raftStorage", "MemoryStorage", []string{"raftStorage.Append"}}, "Append"},
		{box{"snapshotter", "snapshotter", []string{raftexample.SaveSnap}}, "SaveSnap"},
		{box{"transport", "transport", []string{"transport.Send"}}, "Send"},
	}
	// signals are the channels that a stop closes, in its order.
	signals = []string{"stopc", "httpstopc", "httpdonec", "errorC"}
)

// band is a range of rows. A box with fewer than three rows has no border.
type band struct{ y, rows int }

// shape has the rows of the parts in a picture of one height. A row of -1 is left out.
type shape struct {
	rows, raftNodeRows int
	api, store         band
	// resources has the rows of the first resource. The others follow it.
	resources band
	// calls has Propose and Lookup. channels has the lanes of confChangeC, proposeC, commitC and applyDoneC.
	client, calls, snapshotterReady, signals int
	channels                                 [4]int
}

var (
	roomy = shape{
		rows: 24, raftNodeRows: 23, api: band{1, 3}, store: band{5, 5}, resources: band{10, 3},
		client: 0, calls: 4, snapshotterReady: 22, signals: 23, channels: [...]int{2, 6, 8, 9},
	}
	medium = shape{
		rows: 13, raftNodeRows: 12, api: band{1, 3}, store: band{4, 3}, resources: band{7, 1},
		client: 0, calls: 3, snapshotterReady: 11, signals: 12, channels: [...]int{2, 4, 5, 6},
	}
	// flat is for the rows that the text of a lesson leaves on a small screen.
	flat = shape{
		rows: 8, raftNodeRows: 7, api: band{0, 1}, store: band{1, 2}, resources: band{3, 1},
		client: -1, calls: -1, snapshotterReady: -1, signals: 7, channels: [...]int{0, 1, 2, -1},
	}
)

// shapeFor returns the largest shape that fits.
func shapeFor(w, h int) *shape {
	switch {
	case h >= roomy.rows && w >= leastRoomy:
		return &roomy
	case h >= medium.rows:
		return &medium
	}
	return &flat
}

// picture is a picture that is being drawn.
type picture struct {
	*pane
	*shape
	c grid.Canvas
	// lanesX and raftNodeX are the first columns of the lanes and of raftNode.
	lanesX, raftNodeX int
	// bareLanesX is the first column of a lane beside a box without a border.
	bareLanesX int
}

func (p *pane) drawPicture(c grid.Canvas, s *shape) {
	// raftNode gets most of the columns beyond the usual width, because it has the longest texts.
	least := leastRaftNode
	if c.W() >= leastPicture {
		least++ // for the margin beside "snapshotIndex 0"
	}
	raftNodeX := c.W() - min(max((c.W()-usualPicture+1)*3/4+leastRaftNode+1, least), maxRaftNode)
	d := picture{pane: p, shape: s, c: c, raftNodeX: raftNodeX, lanesX: min(max(c.W()*3/10, len("| MemoryStorage |")), raftNodeX-leastLane)}
	d.bareLanesX = min(raftNodeX-shortLane, d.lanesX+3)
	if s == &medium { // its boxes have short titles, so a piece of line can keep each label apart from them
		d.lanesX = min(d.lanesX, max(raftNodeX-leastLane-len("--"), leastBox))
	}
	d.drawAPI()
	d.drawStore()
	for i, name := range [...]string{"confChangeC", "proposeC", "commitC", "applyDoneC"} {
		switch y := s.channels[i]; {
		case y < 0:
		case i == 0:
			d.drawLane(d.apiWidth(), y, lane{way: name, label: name, rightwards: true})
		case p.Has(name):
			d.drawLane(d.lanesX, y, lane{way: name, label: name, rightwards: name != "commitC"})
		default: // the version without applyDoneC is known by the type of commitC
			drawLabel(cells(c, d.lanesX, y, raftNodeX), d.style("commitC"), "chan *string", "")
		}
	}
	d.drawResources()
	p.drawRaftNode(c.Sub(grid.Rect{X: raftNodeX, W: c.W() - raftNodeX, H: s.raftNodeRows}))
	if y := s.snapshotterReady; y >= 0 {
		x := c.Text(0, y, d.style("snapshotterReady"), "main ")
		d.drawLane(x, y, lane{way: "snapshotterReady", label: "snapshotterReady"})
	}
	if p.f.Lesson == nil || p.f.Lesson.Away || slices.ContainsFunc(signals, d.isClosed) { // they would distract from a lesson
		d.drawSignals()
	}
}

// drawBox draws a box with a border, and returns the canvas for its content.
func (p *pane) drawBox(c grid.Canvas, b box) grid.Canvas {
	style, border := p.style(b.ways...), grid.Light
	if p.chosen == b.name {
		border = grid.Heavy
	}
	inner := c.Box(style, border)
	c.Text(c.Text(c.Text(1, 0, style, " "), 0, style, b.title), 0, style, " ")
	p.hit(c, b.name)
	return right(inner, 1)
}

// drawBare draws the title of a box without a border and its value, which ends before column end if it can. It returns the
// column after them.
func (d *picture) drawBare(b box, y, end int, value string) int {
	if b.name == restAPI.name && grid.Width(b.title+" "+value) > end { // the lane beside it has no column to spare
		b.title = "API"
	}
	x := d.c.Text(0, y, d.style(b.ways...), b.title) + 1
	style := valueStyle(value)
	value = grid.Clip(value, d.raftNodeX-x-2)
	end = max(end, x+grid.Width(value))
	d.c.Right(end, y, style, value)
	d.hit(cells(d.c, 0, y, end), b.name)
	return end
}

func valueStyle(value string) grid.Style {
	switch {
	case value == examplestate.Unset:
		return paint.Faint
	case strings.HasPrefix(value, "✗"):
		return paint.Bad
	}
	return paint.Text
}

func (d *picture) area(b band) grid.Canvas {
	return d.c.Sub(grid.Rect{Y: b.y, W: d.lanesX, H: b.rows})
}

// apiWidth returns the width of the REST API. Its box leaves a piece of line before "confChangeC".
func (d *picture) apiWidth() int {
	if d.shape != &medium {
		return d.lanesX
	}
	return min(d.lanesX, d.raftNodeX-leastLane-1)
}

// drawAPI draws the REST API with the client above it, and its calls of the store below it.
func (d *picture) drawAPI() {
	value := d.stateAfter("httpKVAPI").Value(restAPI.name)
	if d.client < 0 {
		if answer := d.lastOn(examplestate.Answer); answer != nil && !d.WaitsForNil {
			value = "▲ " + d.Cargo(answer)
		}
		d.drawBare(restAPI, d.api.y, d.lanesX-1, value)
		d.drawCargo(d.area(d.api), examplestate.Request, true)
		return
	}
	inner := d.drawBox(left(d.area(d.api), d.apiWidth()), restAPI)
	inner.Within(0, 0, inner.W(), valueStyle(value), value)
	d.drawClient(cells(d.c, 2, d.client, d.raftNodeX-1))

	text, name := "▼ Propose", "kvstore.Propose"
	call := d.lastOn(name)
	if call != nil && call.Back {
		text, name = "▲ Lookup", call.Function
	}
	row := cells(d.c, 2, d.calls, d.apiWidth()-1)
	d.hit(left(row, row.Text(0, 0, d.style("kvstore.Propose"), text)), name)
	d.drawCargo(row, "kvstore.Propose", call != nil && !call.Back)
}

// drawClient draws the request of a client and its answer.
func (d *picture) drawClient(row grid.Canvas) {
	request, answer := d.lastOn(examplestate.Request), d.lastOn(examplestate.Answer)
	if request == nil && answer == nil {
		row.Text(0, 0, d.style(), "▼ PUT GET POST DELETE")
		return
	}
	end := row.W()
	if answer != nil {
		text := grid.Clip(d.Cargo(answer), row.W()/2)
		end -= grid.Width(text) + len(" ^ ")
		if answer != d.moving {
			row.Text(row.Text(end, 0, paint.AccentStrong, " ▲ "), 0, paint.AccentStrong, text)
		}
	}
	if request != nil && request != d.moving {
		row.Within(row.Text(0, 0, paint.AccentStrong, "▼ "), 0, end-2, paint.AccentStrong, d.Cargo(request))
	}
	d.drawCargo(row, examplestate.Request, false)
	d.drawCargo(row, examplestate.Answer, true)
}

// drawStore draws the kvstore with its map and its lock.
func (d *picture) drawStore() {
	var inner grid.Canvas
	if area := d.area(d.store); d.store.rows < 3 {
		d.drawBare(kvstore, d.store.y, 0, "")
		inner = cells(area, 0, 1, area.W())
	} else {
		inner = d.drawBox(area, kvstore)
		lock := cells(area, area.W()-len(" mu -"), area.H()-1, area.W()-1)
		lock.Text(0, 0, d.style("kvStore"), " mu ")
		d.hit(lock, "mu")
	}
	state := d.stateAfter("kvStore")
	if inner.H() == 1 || state.KV.Len() <= 1 {
		text := state.Store(inner.W())
		inner.Within(0, 0, inner.W(), valueStyle(text), text)
	} else {
		drawPairs(inner, state)
	}
	d.hit(inner, "kvStore")
	d.drawCargo(inner.Row(0), "kvStore", false)
	for key := range state.KV.All {
		d.f.Locate(inner, grid.Rect{W: inner.W(), H: inner.H()}, frame.Item{Kind: frame.Key, Node: d.ID, Name: key})
		if state.KV.Len() > inner.W() { // the box has only their number
			break
		}
	}
}

// drawPairs draws the keys and values into several rows, or their number if they do not fit.
func drawPairs(c grid.Canvas, state *examplestate.Process) {
	lines := grid.Wrap(state.Store(c.W()*c.H()), c.W())
	if len(lines) > c.H() {
		lines = []string{state.Store(0)}
	}
	for y, line := range lines {
		c.Text(0, y, valueStyle(line), line)
	}
}

func (d *picture) drawResources() {
	for i, r := range resources {
		rows := band{d.resources.y + i*d.resources.rows, d.resources.rows}
		value := d.stateAfter(r.ways...).Value(r.name)
		x := d.lanesX
		if rows.rows == 1 {
			x = d.bareLanesX
			if tooWide := len(r.title)+1+grid.Width(value) >= x; tooWide && r.name == "snapshotter" {
				value = strings.TrimPrefix(value, d.f.T("at ")) // its lane has no column to spare
			}
			end := d.drawBare(r.box, rows.y, x-1, value)
			x = max(x, end, min(end+1, d.raftNodeX-len("<")-len(r.label))) // a blank, if the label has room
		} else {
			inner := d.drawBox(d.area(rows), r.box)
			inner.Within(0, 0, inner.W(), valueStyle(value), value)
		}
		d.drawLane(x, rows.y+rows.rows/2, lane{way: r.ways[0], label: r.label})
	}
}

// lane is an arrow between a box and raftNode.
type lane struct {
	way, label string
	// rightwards is set if the data usually goes to raftNode.
	rightwards bool
}

// laneLabels has the labels of calls whose names are too long for a lane, or do not say what goes through it.
var laneLabels = map[string]string{
	raftexample.StartRaft: "read", raftexample.ReplayWAL: "Append", raftexample.SaveSnap: "record",
	"raftNode.loadSnapshot": "Load", "raftStorage.ApplySnapshot": "Apply",
	"raftNode.ReportUnreachable": "Report", "raftNode.ReportSnapshot": "Report", "transport.AddPeer, RemovePeer": "peers",
}

// drawLane draws a lane from column x to raftNode. A call that uses the lane of another call gives it its name.
func (d *picture) drawLane(x, y int, l lane) {
	row, style, name, cargo := cells(d.c, x, y, d.raftNodeX), d.style(l.way), l.way, ""
	if call := d.lastOn(l.way); call != nil {
		l.rightwards = l.rightwards != call.Back
		if isChannel := l.label == l.way; !isChannel && call.Function != l.way {
			l.label, name = cmp.Or(laneLabels[call.Function], raftexample.Short(call.Function)), call.Function
		}
		if call != d.moving {
			cargo = d.Cargo(call)
		}
	}
	row.Repeat(0, 0, row.W(), style, '─')
	shaft := cells(row, 1, 0, row.W())
	if l.rightwards {
		shaft = cells(row, 0, 0, row.W()-1)
		row.Text(row.W()-1, 0, style, "▶")
	} else {
		row.Text(0, 0, style, "◀")
	}
	track := shaft
	switch hasRowAbove := d.shape == &roomy && l.way != "applyDoneC" && l.way != "snapshotterReady"; {
	case hasRowAbove:
		track = cells(d.c, x, y-1, d.raftNodeX)
		drawLabel(track, paint.Strong, grid.Clip(cargo, track.W()), "")
		drawLabel(shaft, style, l.label, "")
	case d.moving == nil || d.moving.Way != l.way: // the cargo would cut the label into pieces
		drawLabel(shaft, style, l.label, cargo)
	}
	d.hit(row, name)
	d.drawCargo(track, l.way, l.rightwards)
}

// drawLabel draws the label of a lane in its middle, with the cargo after it if there is room.
func drawLabel(row grid.Canvas, style grid.Style, label, cargo string) {
	width := grid.Width(label)
	switch both := width + 1 + grid.Width(cargo); {
	case cargo != "" && both <= row.W():
		x := row.Text(row.Text((row.W()-both)/2, 0, style, label), 0, style, " ")
		row.Text(x, 0, paint.Strong, cargo)
	case width <= row.W():
		row.Text(max((row.W()-width)/2, min(row.W()-width, 1)), 0, style, label) // a single spare column is before it
	case cargo != "" && grid.Width(cargo) <= row.W():
		row.Text((row.W()-grid.Width(cargo))/2, 0, paint.Strong, cargo)
	default:
		row.Within(0, 0, row.W(), style, label)
	}
}

func (d *picture) isClosed(signal string) bool {
	call := d.lastOn(signal)
	return call != nil && call != d.moving
}

// drawSignals draws the channels that a stop closes. A closed one has a cross.
func (d *picture) drawSignals() {
	x := 0
	for _, name := range signals {
		row := cells(d.c, x, d.signals, x+len(name)+2)
		mark := "· "
		if d.isClosed(name) {
			mark = "✗ "
		}
		row.Text(row.Text(0, 0, d.style(name), mark), 0, d.style(name), name)
		d.hit(row, name)
		d.drawCargo(row, name, true)
		x += row.W() + 1
	}
}
