// Package tickbox draws the election timers of a tick: as a chart with what the tick has done to each node, or in a
// shorter form. Package readytable draws the Readies of the tick.
package tickbox

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/internal/pane/memo"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// While the user goes by ticks, the box gets the keys of the Ready.
const pane = frame.FieldsPane

// Widths in the box.
const (
	nameColumn   = 3  // after the mark of the selected row
	changesWidth = 48 // the changes of an election fit into one row
	minChart     = 10
	gap          = 2
)

// box has what the rows share.
type box struct {
	*frame.Frame
	// columns are the ticks that fit. The first one is in the column chartX.
	columns          []ticksummary.Column
	chartX, changesX int
	// signs has the chart, by row and column.
	signs [][]paint.Piece
}

// newBox returns a box that has about so many columns for the names and the chart.
func newBox(f *frame.Frame, columns int) box {
	chartX := nameColumn + f.NodeWidth() + 1
	return withChart(f, chartX, min(max(columns-chartX-gap, minChart), ticksummary.MaxColumns))
}

// withChart returns a box whose chart begins in a column, and has room for width ticks.
func withChart(f *frame.Frame, chartX, width int) box {
	b := box{Frame: f, chartX: chartX}
	b.columns = f.Tick.Chart[max(len(f.Tick.Chart)-width, 0):]
	b.changesX = b.chartX + width + gap
	all := make([]paint.Piece, 0, len(f.Tick.Rows)*len(b.columns)) // one allocation for all rows
	b.signs = say.Each(f.Tick.Rows, func(r ticksummary.Row) []paint.Piece {
		for i := range b.columns {
			all = append(all, signOf(&b.columns[i], r.Now.ID))
		}
		return all[len(all)-len(b.columns):]
	})
	return b
}

// Draw draws f.Tick, which can be the summary of any step. The box needs a heading and a row for each node. Further rows go
// to the axis, and then to a second row for each node.
func Draw(f *frame.Frame, c grid.Canvas) {
	b := newBox(f, c.W()-changesWidth)
	c = b.drawHeading(c)
	nodes, y, height := len(f.Tick.Rows), 0, 1
	if c.H() > nodes {
		b.drawAxis(c.Row(0))
		y++
	}
	if c.H()-y >= 2*nodes {
		height = 2
	}
	b.drawRows(c, y, height, b.drawRow)
}

// title returns the name of the tick, and a remark.
func (b box) title() []paint.Piece {
	s := b.Tick
	var name, remark string
	switch s.Phase {
	case ticksummary.Open:
		name = b.F("tick %d, unfinished", s.After.Tick)
	case ticksummary.Between:
		name = b.F("tick %d, afterwards", s.After.Tick)
	default:
		name = b.F("tick %d", s.After.Tick)
	}
	switch {
	case s.Skipped > 0:
		remark = b.F("only its last %d steps", s.After.Step-s.Before.Step)
	case s.HasRest:
		remark = b.F("with the rest of tick %d", s.After.Tick-1)
	default:
		remark = b.T("election timers")
	}
	return []paint.Piece{paint.In(paint.Title, name), paint.Label(" · " + remark)}
}

// drawHeading draws the title and the keys, and returns the canvas below them.
func (b box) drawHeading(c grid.Canvas) grid.Canvas {
	title, keys := b.title(), b.keys()
	for len(keys) > 0 && paint.Beside(c.W(), title, keys...) == nil {
		keys = keys[:len(keys)-2]
	}
	return paint.Heading(c, title, keys...)
}

// offersKeys reports whether the box names keys. A lesson has its own ones.
func (b box) offersKeys() bool { return !b.NoKeys && !b.Touch && b.Lesson == nil }

// keys returns two pieces for each key that the heading offers.
func (b box) keys() (all []paint.Piece) {
	if !b.offersKeys() {
		return nil
	}
	add := func(action keyaction.ID, usual, does string) {
		key := b.Key(action.Name(), usual)
		if all != nil {
			key = "  " + key
		}
		all = append(all, paint.In(paint.Key, key), paint.Label(" "+does))
	}
	if b.At > b.Oldest {
		add(keyaction.PreviousTick, ",", b.T("tick back"))
	}
	add(keyaction.Inspect, "enter", b.T("counters"))
	return all
}

// drawAxis numbers each tenth tick, and explains the signs that the chart has.
func (b box) drawAxis(c grid.Canvas) {
	for i, column := range b.columns {
		if column.Tick%10 != 0 {
			continue
		}
		if number := strconv.Itoa(column.Tick); b.chartX+i+len(number) < b.changesX {
			c.Text(b.chartX+i, 0, paint.Dim, number)
		}
	}
	sign := func(s paint.Piece, means string) []paint.Piece {
		return []paint.Piece{s, paint.Label(" " + means + "  ")}
	}
	legend := [][]paint.Piece{sign(paint.In(paint.Accent, "▁▄▇"), b.T("timer"))}
	for _, mark := range marks {
		if b.isInChart(mark.sign) {
			legend = append(legend, sign(mark.sign, b.Say(mark.means)))
		}
	}
	paint.Write(c, b.changesX, 0, c.W()+gap, paint.Fitting(c.W()-b.changesX+gap, legend...)...)
}

func (b box) isInChart(sign paint.Piece) bool {
	return slices.ContainsFunc(b.signs, func(row []paint.Piece) bool { return slices.Contains(row, sign) })
}

// drawRows draws the nodes from row y on, each with that height. If they do not all fit, the
// last row counts the others. drawRest draws what stands behind a name.
func (b box) drawRows(c grid.Canvas, y, height int, drawRest func(c grid.Canvas, row int)) {
	room := len(b.Tick.Rows)
	if room > c.H() {
		room = max(c.H()-1, 1)
		c.Text(nameColumn, room, paint.Dim, b.F("%d more nodes", len(b.Tick.Rows)-room))
	}
	first := b.firstRow(room)
	for i := first; i < first+room; i++ {
		row, id := c.Sub(grid.Rect{Y: y, W: c.W(), H: height}), b.Tick.Rows[i].Now.ID
		b.Hit(pane, row, grid.Rect{W: row.W(), H: row.H()}, frame.Item{Kind: frame.Node, Node: id})
		row.Text(nameColumn, 0, paint.Strong, b.Node(id))
		if id == b.Selected {
			row.Text(1, 0, paint.AccentStrong, "▸")
		}
		drawRest(row, i)
		y += height
	}
	for i, column := range b.columns {
		b.HitClickOnly(pane, c, grid.Rect{X: b.chartX + i, W: 1, H: y}, frame.Item{Kind: frame.Moment, Step: column.End})
	}
}

// firstRow returns the first of count visible rows. The selected node stands in their middle, so that the arrow keys find its
// neighbours.
func (b box) firstRow(count int) int {
	selected := slices.IndexFunc(b.Tick.Rows, func(r ticksummary.Row) bool { return r.Now.ID == b.Selected })
	return max(min(selected-count/2, len(b.Tick.Rows)-count), 0)
}

func (b box) drawRow(c grid.Canvas, row int) {
	b.drawChart(c, row)
	r := &b.Tick.Rows[row]
	type key struct {
		row  *ticksummary.Row
		step int
	}
	changes := memo.Get(b.Memo, key{r, b.At}, func() []ticksummary.Change { return b.Tick.Changes(r) })
	b.drawChanges(c.Sub(grid.Rect{X: b.changesX, W: c.W() - b.changesX, H: c.H()}), r, changes)
}

func (b box) drawChart(c grid.Canvas, row int) {
	for i, sign := range b.signs[row] {
		c.Text(b.chartX+i, 0, sign.Style, sign.Text)
	}
}

// drawChanges draws the changes of a node that fit. It breaks a line only between two of them.
func (b box) drawChanges(c grid.Canvas, r *ticksummary.Row, changes []ticksummary.Change) {
	if changes == nil {
		c.Text(0, 0, paint.Dim, paint.StateOf(r.Now).Words(b.Language)[0])
	}
	x, y := 0, 0
	for _, change := range changes {
		text, style := b.Say(change.Words(b.HasPlainNames())), paint.AccentStrong
		if change.IsRoutine {
			style = paint.Text
		}
		if c.H() == 1 && len(r.Roles) > 2 { // a pre-vote and an election would leave no room for the term
			text = strings.NewReplacer(b.Say(view.PreCandidate), "◇", b.Say(view.Candidate), "◆").Replace(text)
		}
		if x > 0 && x+grid.Width(text) > c.W() {
			x, y = 0, y+1
		}
		x = c.Text(x, y, style, grid.ClipWords(text, c.W())) + gap
	}
}
