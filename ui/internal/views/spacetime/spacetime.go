// Package spacetime draws the cluster as a space-time diagram, the way people draw Raft on a
// whiteboard: a lane for each node, an arrow for each message, and time runs downwards.
//
// An arrow goes down beside the lane of its sender, on a track, until the row in which the message
// arrives. From there it goes to the receiver.
//
// A builder turns steps into a diagram of rows, marks and arrows, without the messages that are folded. choose selects the rows that the
// pane shows. A picture draws these rows on a sheet, where lines that meet are joined, and copies
// the sheet to the screen.
package spacetime

import (
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/views/faultrow"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// Sizes in columns and rows.
const (
	minPanelWidth = 114 // the least width of a pane that always has the details and the signs
	panelWidth    = 38  // their width beside the diagram
	minBandHeight = 24  // the least height of a pane that has them below the diagram instead
	panelRows     = 4   // the height of the details below a narrow diagram
	minKeyHeight  = 12  // the least height of a diagram that gives rows to the signs
	readableLane  = 15  // the least width of a lane whose arrows have room for a label
)

// Draw draws the diagram, and a panel that describes the selected item. If nothing is selected, the
// panel describes the current step.
func Draw(f *frame.Frame, c grid.Canvas) {
	title := []paint.Piece{paint.In(paint.Title, f.T("space-time"))}
	c, details, legend := split(c, len(f.Nodes()), f.Cursors[frame.SpaceTimePane])
	notes, colours := drawBody(f, c.Sub(grid.Rect{Y: 1, W: c.W(), H: c.H() - 1}), details, legend)
	if faultrow.HasCut(f.View()) {
		title = append(title, paint.In(paint.Warn, "  "+faultrow.Network(f, "║")+" "))
	}
	if notes != "" {
		title = append(title, paint.Label(" "+notes))
	}
	paint.Heading(c, title, paint.Beside(c.W(), title, colours...)...)
}

// drawBody draws everything below the heading, and returns the notes for the title.
func drawBody(f *frame.Frame, body, details, legend grid.Canvas) (notes string, colours []paint.Piece) {
	lanes := len(f.Nodes())
	var keyRow grid.Canvas
	if body.H() >= minKeyHeight && f.Lesson == nil && legend.H() == 0 {
		body, keyRow = cutRows(body, 1)
	}
	rows := body.H() - 1
	if rows < 1 {
		return "", nil
	}
	left := newGutter(f, body.W())
	if body.W() < left.width+4*lanes {
		body.Text(3, 0, paint.Dim, grid.ClipWords(f.F("the pane is too narrow for all nodes; %s zooms", f.Key(keyaction.Zoom.Name(), "z")), body.W()-3))
		return "", nil
	}
	p := newPicture(f, body.W()-left.width, rows)
	p.draw()
	p.names(body.Sub(grid.Rect{X: left.width, W: p.w, H: 1}))
	used := p.show(body.Sub(grid.Rect{X: left.width, Y: 1, W: p.w, H: rows}))
	left.draw(p, body)
	p.fade(body)
	p.addHitAreas(body, left.width)
	signs := used.signs(f)
	p.describe(details)
	drawLegend(f, legend, signs)
	drawKey(f, keyRow, signs)
	return p.omissions(), used.colours(f)
}

// cutRows cuts the last rows off a canvas.
func cutRows(c grid.Canvas, rows int) (rest, last grid.Canvas) {
	return c.Sub(grid.Rect{W: c.W(), H: c.H() - rows}), c.Sub(grid.Rect{Y: c.H() - rows, W: c.W(), H: rows})
}

// omissions says what the diagram leaves out.
func (p *picture) omissions() (notes string) {
	f := p.f
	if p.lo == 0 && p.from > 0 { // the steps that a screen may read do not fill the pane
		notes = f.F("from step %d on ", p.from)
	}
	switch {
	case f.NoKeys:
	case f.Unfolded:
		notes += f.F("(key %s folds) ", f.Key(keyaction.Unfold.Name(), "O"))
	case p.hasFolds():
		notes += f.F("(key %s unfolds) ", f.Key(keyaction.Unfold.Name(), "O"))
	}
	if !f.NoKeys && !f.Touch && p.hidesLabels() {
		notes += f.F("(%s shows all labels) ", f.Key(keyaction.Up.Name(), "↑"))
	}
	return strings.TrimSpace(notes)
}

// split divides the pane between the diagram, the details and the legend. A wide pane has both below the diagram, or at its
// right if it is low. Another pane has only the details of a selected item, if there are enough rows.
func split(c grid.Canvas, lanes int, selected frame.Item) (diagram, details, legend grid.Canvas) {
	w, h, hasSelection := c.W(), c.H(), selected.Kind != frame.Nothing
	isWide := w >= minPanelWidth && w-panelWidth-gutterWidth >= lanes*readableLane
	switch {
	case isWide && h >= minBandHeight:
		rows := h/7 + 2
		diagram, band := cutRows(c, rows)
		paint.Divider(band, w/2)
		return diagram, band.Sub(grid.Rect{W: w / 2, H: rows}), band.Sub(grid.Rect{X: w/2 + 1, W: w - w/2 - 1, H: rows})
	case isWide:
		paint.Divider(c, w-panelWidth-1)
		details, legend = cutRows(c.Sub(grid.Rect{X: w - panelWidth, W: panelWidth, H: h}), h*2/5)
		return c.Sub(grid.Rect{W: w - panelWidth - 1, H: h}), details, legend
	case hasSelection && h > minKeyHeight:
		diagram, details = cutRows(c, panelRows)
		return diagram, details, grid.Canvas{}
	}
	return c, grid.Canvas{}, grid.Canvas{}
}

// names writes above each lane the name of its node, and the node's term before the first row. It adds a later one: "term 1→2".
func (p *picture) names(c grid.Canvas) {
	for i, id := range p.lanes {
		x, style := p.x[i]-1, paint.Strong
		if id == p.f.Selected {
			style = paint.AccentStrong
			c.Text(x-1, 0, style, "▸")
		}
		x = c.Within(x, 0, p.gap, style, p.f.Node(id))
		if n := p.nodeBefore(id); n != nil {
			room := min(p.x[i]-2+p.gap, c.W()) - x - 1
			term := number(n.Term)
			if now := p.f.View().Node(id); now != nil && now.Term > n.Term {
				term += "→" + number(now.Term)
			}
			c.Text(x+1, 0, paint.TermFilled(n.Term), grid.Fit(room, p.f.T("term")+" "+term, "t"+term, "t"+number(n.Term), ""))
		}
	}
}

// fade draws everything below the current step faintly. In a recording, the later steps are as interesting as
// the earlier ones.
func (p *picture) fade(c grid.Canvas) {
	if p.f.Recorded() {
		return
	}
	for r := p.lo; r < p.hi-1; r++ {
		if p.rows[r].kind == present {
			y := p.y(r) + 2
			c.Sub(grid.Rect{Y: y, W: c.W(), H: c.H() - y}).Restyle(func(s grid.Style) grid.Style { return paint.Faint | s&grid.Highlight })
		}
	}
}
