package tickbox

import (
	"slices"
	"strconv"

	"raftviz/cluster/history"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/lang"
	"raftviz/ui/paint"
)

// maxCompared is the number of ticks in a Comparison.
const maxCompared = 600

// Comparison has the charts of the timers of some runs, on the same ticks.
type Comparison struct {
	charts []runChart
	// first and last are the ticks at its ends. isCut is set if a run has later ones.
	first, last int
	isCut       bool
}

type runChart struct {
	name string
	// end is the cluster after the last column. columns has them by their tick.
	end     *view.View
	columns map[int]*ticksummary.Column
}

// Compare returns the charts of some runs, from the first tick that all of them have kept.
func Compare(runs ...history.Steps) *Comparison {
	c := &Comparison{}
	for _, run := range runs {
		c.first = max(c.first, run.Kept.Step(run.Kept.Oldest()).Tick)
		c.last = max(c.last, run.Kept.Step(run.Last).Tick)
	}
	if c.last > c.first+maxCompared {
		c.last, c.isCut = c.first+maxCompared, true
	}
	for _, run := range runs {
		last := run.Last
		if later := run.Kept.Tick(c.last+1, last); later.Number > c.last {
			last = later.First - 1
		}
		chart := runChart{run.Branch, &run.Kept.Step(last).View, map[int]*ticksummary.Column{}}
		for _, column := range ticksummary.Chart(run.Kept, last, maxCompared+1) {
			chart.columns[column.Tick] = &column
		}
		c.charts = append(c.charts, chart)
	}
	return c
}

// Lines draws the charts one above the other, for a dialog. Ticks that do not fit into the width go on below.
func (c *Comparison) Lines(in lang.Language, width int) (lines []frame.Line) {
	margin := 0
	for _, chart := range c.charts {
		margin = max(margin, grid.Width(chart.name)+1)
		for _, n := range chart.end.Nodes {
			margin = max(margin, grid.Width(chart.nameOf(n.ID))+1)
		}
	}
	count := max((width-margin)/10*10, minChart)
	for first := c.first; first <= c.last; first += count {
		if first > c.first {
			lines = append(lines, nil)
		}
		for _, chart := range c.charts {
			lines = append(lines, chart.draw(margin, first, min(first+count-1, c.last))...)
		}
	}
	if c.isCut {
		lines = append(lines, frame.Words(paint.Dim, in.F("the charts end at tick %d", c.last)))
	}
	return slices.Insert(lines, 0, drawLegend(in, lines))
}

func (c runChart) nameOf(id view.NodeID) string { return "  " + id.In(c.end.Names.Printer()) }

// draw returns the axis and a row for each node. The tick `first` is in the column x.
func (c runChart) draw(x, first, last int) []frame.Line {
	lines := []frame.Line{frame.Words(paint.Title, c.name)}
	for tick := first; tick <= last; tick += 10 {
		lines[0] = append(lines[0], frame.Part{At: x + tick - first, Style: paint.Dim, Text: strconv.Itoa(tick)})
	}
	for _, n := range c.end.Nodes {
		row := frame.Words(paint.Strong, c.nameOf(n.ID))
		for tick := first; tick <= last; tick++ {
			if column := c.columns[tick]; column != nil {
				sign := signOf(column, n.ID)
				row = append(row, frame.Part{At: x + tick - first, Style: sign.Style, Text: sign.Text})
			}
		}
		lines = append(lines, row)
	}
	return lines
}

// drawLegend explains the signs that some lines have.
func drawLegend(in lang.Language, lines []frame.Line) (legend frame.Line) {
	x := 0
	add := func(sign paint.Piece, means string) {
		after := x + grid.Width(sign.Text) + 1
		legend = append(legend, frame.Part{At: x, Style: sign.Style, Text: sign.Text}, frame.Part{At: after, Style: paint.Dim, Text: means})
		x = after + grid.Width(means) + gap
	}
	add(paint.In(paint.Accent, "▁▄▇"), in.T("timer"))
	parts := slices.Concat(lines...)
	for _, mark := range marks {
		if slices.ContainsFunc(parts, func(p frame.Part) bool { return p.Text == mark.sign.Text }) {
			add(mark.sign, in.Say(mark.means))
		}
	}
	return legend
}
