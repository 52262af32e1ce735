package inside

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/examplestate"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/paint"
)

// maxOutlines is the number of functions that have an outline.
const maxOutlines = 14

// outlines returns the outlines to show, and the index of the one that must be visible. The first one is that of the event
// loop or of the start, so that it keeps its place. Then come those of the step's calls, and the selected one. withIdle
// adds those of the other goroutines.
func (p *pane) outlines(withIdle bool) (list []raftexample.Outline, focus int) {
	list = make([]raftexample.Outline, 0, maxOutlines)
	show := func(function string) {
		if i := slices.IndexFunc(list, func(o raftexample.Outline) bool { return o.Function == function }); i >= 0 {
			focus = i
		} else if o := p.Outline(function); len(o.Lines) > 0 {
			focus, list = len(list), append(list, o)
		}
	}
	switch {
	case p.Starting():
		show(raftexample.StartRaft)
	case p.Up || p.lastOn("stopc") != nil:
		show(raftexample.EventLoop)
	}
	show(p.Place(examplestate.Loop).Line.Function)
	if p.WaitsForNil {
		show(raftexample.NewKVStore)
		show(raftexample.ReadCommits)
	}
	for _, c := range p.Calls { // all of them, so that no outline moves during a motion
		show(c.Line.Function)
	}
	for _, c := range p.begun {
		show(c.Line.Function)
	}
	if p.moving == nil {
		show(p.chosen)
	}
	chosen := focus
	for g := examplestate.Main; g < examplestate.Goroutines && withIdle; g++ {
		show(p.Place(g).Line.Function)
	}
	return list, chosen
}

// drawOutlines draws as many outlines as fit. It leaves out the first ones until the focus is visible.
func (p *pane) drawOutlines(c grid.Canvas) {
	columns := max(c.W()/outlineWidth, 1)
	list, focus := p.outlines(columns > 2)
	if len(list) == 0 {
		paint.WriteWrapped(c, 2, 0, paint.Dim, p.f.T("The process does not run. Only its files are left."))
		return
	}
	if rowsOf(list, 1) <= c.H() {
		p.flow(c, list, 1, 1)
		return
	}
	first := 0
	for first < focus && !fits(list[first:focus+1], columns, c.H(), 0) {
		first++
	}
	list = list[first:]
	space := 0
	if fits(list, columns, c.H(), 1) {
		space = 1
	}
	if len(list) == 1 {
		columns = 1
	}
	p.flow(c, list, columns, space)
}

// rowsOf returns the rows of outlines in one column, with space blank rows between them.
func rowsOf(list []raftexample.Outline, space int) int {
	rows := -space
	for _, o := range list {
		rows += 1 + len(o.Lines) + space
	}
	return rows
}

// inColumn returns the number of outlines that fit in a column. It is at least 1, because an outline can scroll.
func inColumn(list []raftexample.Outline, rows, space int) int {
	count := 1
	for count < len(list) && rowsOf(list[:count+1], space) <= rows {
		count++
	}
	return count
}

func fits(list []raftexample.Outline, columns, rows, space int) bool {
	for ; columns > 0 && len(list) > 0; columns-- {
		list = list[inColumn(list, rows, space):]
	}
	return len(list) == 0
}

// flow fills the columns with outlines, one column after the other.
func (p *pane) flow(c grid.Canvas, list []raftexample.Outline, columns, space int) {
	width := c.W() / columns
	for i := 0; i < columns && len(list) > 0; i++ {
		column, count := left(right(c, i*width), width), inColumn(list, c.H(), space)
		for _, o := range list[:count] {
			var rows grid.Canvas
			rows, column = top(column, 1+len(o.Lines)+space)
			p.drawOutline(rows, o)
		}
		list = list[count:]
	}
}

// drawOutline draws an outline. If it is too long, it scrolls to its current line.
func (p *pane) drawOutline(c grid.Canvas, o raftexample.Outline) {
	p.drawOutlineTitle(c.Row(0), o)
	var marks [outlineRows]string
	current := p.markLines(o, marks[:len(o.Lines)])
	rows := c.H() - 1
	first := max(min(current-rows/2, len(o.Lines)-rows), 0)
	saysX := len("    maybeTriggerSnapshot  ")
	for i := first; i < min(len(o.Lines), first+rows); i++ {
		line, row := o.Lines[i], c.Row(1+i-first)
		style := p.lineStyle(o, line, marks[i])
		if continues := i > first && o.Lines[i-1].Key == line.Key; !continues {
			row.Text(0, 0, style, marks[i])
		}
		row.Text(2, 0, style, line.Code)
		says := p.f.T(string(line.Says))
		switch {
		case line.Code == "":
			row.Within(2, 0, row.W()-2, style, says)
		case row.W() >= saysX+maxSays && p.ID == p.f.ReadyNode(): // its neighbours would repeat it
			row.Text(saysX, 0, paint.Dim, says)
		}
		if s := stageOf(o, line); s != view.NoStage {
			p.f.Locate(row, grid.Rect{W: row.W(), H: 1}, frame.Item{Kind: frame.Stage, Node: p.ID, Number: uint64(s)})
		}
	}
}

// maxSays is the width of the longest text that follows the code of a line.
const maxSays = 34

func (p *pane) drawOutlineTitle(row grid.Canvas, o raftexample.Outline) {
	x, isMarked := 0, o.Until != "" && !p.Is2020() // the heading names that version
	inServeChannels := o.Function == raftexample.EventLoop || o.Function == raftexample.Proposals
	if inServeChannels && (!isMarked || row.W() > usualPicture) {
		x = row.Text(x, 0, paint.Strong, "serveChannels: ")
	}
	x = row.Text(x, 0, paint.Strong, raftexample.Translated(p.f.Language, raftexample.Short(o.Function)))
	p.hit(left(row, x), o.Function)
	if isMarked {
		row.Text(row.Text(x, 0, paint.Warn, " etcd ≤ "), 0, paint.Warn, o.Until)
	}
}

// markLines sets the mark of each line. It returns the index of the most important one.
func (p *pane) markLines(o raftexample.Outline, marks []string) (current int) {
	mark := func(at examplestate.Line, sign string) {
		for i, line := range o.Lines {
			isCase := at.Key == "" && !strings.HasPrefix(cmp.Or(line.Code, string(line.Says)), " ")
			if at.Function == o.Function && (line.Key == at.Key || isCase) {
				marks[i], current = sign, i
			}
		}
	}
	last := p.lastLineIn(o.Function)
	for g := range examplestate.Goroutines {
		switch place := p.Place(g); {
		case p.moving != nil:
		case place.Next != "":
			mark(place.Caller, markWaits)
			mark(place.Line, markNext)
		case place.Line.Key != "" || last.Key == "":
			mark(place.Line, markWaits)
			mark(place.Caller, markWaits)
		}
	}
	if o.Function == raftexample.EventLoop && p.Up && p.Ready != nil {
		for _, s := range p.Ready.Plan[:len(p.Ready.Plan)-len(p.StagesLeft())] {
			mark(examplestate.StageLine(s), markDone)
		}
	}
	for _, c := range p.begun {
		mark(c.Line, markDone)
	}
	mark(last, markRuns)
	return current
}

// lastLineIn returns the last line of a function that has begun in the step, the zero Line for none.
func (p *pane) lastLineIn(function string) examplestate.Line {
	if s := p.RanStage(); function == raftexample.EventLoop && s != view.NoStage && !s.InStart() {
		return examplestate.StageLine(s)
	}
	for _, c := range slices.Backward(p.begun) {
		if c.Line.Function == function {
			return c.Line
		}
	}
	return examplestate.Line{}
}

// lineStyle returns the style of a line. A stage that has nothing to do for the current Ready is faint.
func (p *pane) lineStyle(o raftexample.Outline, line raftexample.OutlineLine, mark string) grid.Style {
	s := stageOf(o, line)
	switch {
	case mark == markRuns:
		return paint.AccentStrong
	case mark == markWaits && p.WaitsForNil && (o.Function == raftexample.NewKVStore || o.Function == raftexample.ReadCommits):
		return paint.Bad
	case mark != "":
		return paint.Text
	case s != view.NoStage && p.Ready != nil && !slices.Contains(p.Ready.Plan, s):
		return paint.Faint
	}
	return paint.Dim
}

// stageOf returns the stage that a line runs, view.NoStage for none.
func stageOf(o raftexample.Outline, line raftexample.OutlineLine) view.Stage {
	for s := view.SaveSnapshot; s <= view.Advance && o.Function == raftexample.EventLoop; s++ {
		if s.String() == line.Key {
			return s
		}
	}
	return view.NoStage
}
