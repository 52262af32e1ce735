package inside

import (
	"strconv"
	"strings"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/examplestate"
	"raftviz/ui/internal/code/raftexample"
	"raftviz/ui/paint"
)

// headline returns the text at the end of the heading: the value of the selected item, or the data that moves in the step.
func (p *pane) headline(width int) []paint.Piece {
	var text string
	if value := p.chosenValue(); value != "" {
		text = p.label(p.chosen) + ": " + value
	} else {
		text = p.route(width)
	}
	if text == "" || width < len("x=1 > commitC") {
		return nil
	}
	return []paint.Piece{paint.In(paint.AccentStrong, grid.ClipWords(text, width))}
}

// route returns the data of the step with the places that it goes through, as many as fit: "x=1 → commitC → kvStore". In
// a start, different data goes different ways, so it only returns the function that starts raft.
func (p *pane) route(width int) (text string) {
	if starter := p.RaftStarter(); starter != "" || p.Starting() || p.RanStage().InStart() {
		return starter
	}
	for i := range p.Calls {
		c := &p.Calls[i]
		if c.Way == "" || c.Way == "applyDoneC" || c.Way == "snapshotIndex" || c.Way == "httpKVAPI" {
			continue
		}
		joint, next := " → ", p.label(wayName(c))
		switch {
		case text == "" && c.Back && c.Way == "kvStore": // the data comes out of the map
			text, next = next, p.Cargo(c)
		case text == "":
			text = p.Cargo(c)
		case takesNextEntry(c):
			joint = "; " + p.Cargo(c) + joint
		case strings.HasSuffix(text, joint+next): // one function makes several calls
			continue
		}
		if c.Way == examplestate.Answer {
			next = p.Cargo(c)
		}
		switch {
		case text == "", grid.Width(text)+grid.Width(joint)+grid.Width(next) > width:
			return text
		case c.Way != examplestate.Request && next != text:
			text += joint + next
		}
	}
	return text
}

// takesNextEntry reports whether publishEntries begins with other data in a call.
func takesNextEntry(c *examplestate.Call) bool {
	return c.Line.Function == raftexample.PublishEntries && (c.Way == "commitC" || c.Way == "confState")
}

// label returns the name of an identifier as articles write it. It keeps the receiver if the name alone says little, such as
// in wal.Save.
func (p *pane) label(name string) string {
	if name == raftexample.ServeHTTP || name == raftexample.ReadCommits || strings.Contains(name, ",") {
		return raftexample.Short(name)
	}
	return p.Spelled(strings.TrimPrefix(name, "raftNode."))
}

// wayName returns the name of the channel or field that a call uses, or else the name of its function.
func wayName(c *examplestate.Call) string {
	if raftexample.Short(c.Way) == c.Way {
		return c.Way
	}
	return c.Callee()
}

// The least numbers of rows for notes that have a title, and for notes that also list earlier steps.
const leastTitled, leastWithEarlier = 3, 9

// drawNotes describes the selected item and the calls of the step. The last third of a high canvas lists the earlier calls.
func (p *pane) drawNotes(c grid.Canvas) {
	if p.chosen != "" {
		c = p.drawChosen(c)
	}
	if c.H() >= leastWithEarlier {
		var earlier grid.Canvas
		c, earlier = top(c, c.H()*2/3)
		p.drawEarlier(subtitle(earlier, p.f.T("in earlier steps")))
	}
	if c.H() >= leastTitled {
		c = subtitle(c, p.f.T("in this step"))
	}
	if remark := p.Remark(); remark != "" {
		c = drawEntry(c, 2, "", paint.In(paint.Bad, remark))
	}
	p.drawCalls(c)
}

// drawEntry draws a name, and a text from column x on. It returns the rows below them.
func drawEntry(c grid.Canvas, x int, name string, text paint.Piece) grid.Canvas {
	c.Text(2, 0, paint.Strong, name)
	rows, width := 1, c.W()-x-1
	if grid.Width(text.Text) <= width || c.H() <= 1 {
		c.Within(x, 0, width, text.Style, text.Text)
	} else {
		lines := grid.Wrap(text.Text, width)
		for y, line := range lines {
			if y == c.H()-1 && y < len(lines)-1 {
				line = grid.ClipWords(line+" "+lines[y+1], width)
			}
			c.Text(x, y, text.Style, line)
		}
		rows = len(lines)
	}
	_, rest := top(c, rows)
	return rest
}

// drawChosen describes the selected item, and returns the rows that are left.
func (p *pane) drawChosen(c grid.Canvas) grid.Canvas {
	const column = len("  written by  ")
	id := raftexample.Find(p.chosen)
	if id == nil {
		return c
	}
	if c.H() >= 2*leastTitled {
		c = paint.Heading(c, paint.CellOf(paint.Strong, id.Name)) // an identifier keeps its small letter
		if value := p.chosenValue(); value != "" {
			c = drawEntry(c, column, p.f.T("value"), paint.Plain(value))
		}
		if id.Writers != "" {
			c = drawEntry(c, column, p.f.T("written by"), paint.Plain(id.Writers))
			c = drawEntry(c, column, p.f.T("read by"), paint.Plain(id.Readers))
		}
	}
	return spaced(drawEntry(c, 2, "", paint.Label(id.Sentence(p.f.Language))), leastTitled)
}

// drawCalls lists the calls of the step with what they do. It leaves out the first calls
// if there is not enough room. If the node does nothing, it says who does.
func (p *pane) drawCalls(c grid.Canvas) {
	if c.H() == 0 {
		return
	}
	if len(p.Calls) == 0 {
		drawEntry(c, 2, "", paint.Label(p.describeIdle()))
		return
	}
	column := 0
	for _, call := range p.Calls {
		column = max(column, grid.Width(p.label(call.Callee()))+4)
	}
	below := 0 // the rows between a name and its text
	if c.W()-column < leastText && c.H() >= leastTitled {
		column, below = 4, 1
	}
	first, rows := len(p.begun), 0
	for ; first > 0; first-- {
		rows += below + wrappedRows(p.f.T(string(p.begun[first-1].Does)), c.W()-column-1)
		if rows > c.H() && first < len(p.begun) {
			break
		}
	}
	if first == len(p.begun)-1 && below == 0 {
		column = grid.Width(p.label(p.begun[first].Callee())) + 4
	}
	for _, call := range p.begun[first:] {
		name := p.label(call.Callee())
		p.f.HitClickOnly(frame.InsidePane, c, grid.Rect{X: 2, W: grid.Width(name), H: 1}, p.item(call.Function))
		c.Text(2, 0, paint.Strong, name)
		_, c = top(c, below)
		c = drawEntry(c, column, "", paint.Label(p.f.T(string(call.Does))))
	}
}

func (p *pane) describeIdle() string {
	if p.Step.Node != p.ID && Acts(p.Step) {
		return p.f.F("%v does nothing in this step. %v acts.", p.ID, p.Step.Node)
	}
	return p.f.F("%v does nothing in this step.", p.ID)
}

// leastText is the least width of a text beside the name of a call.
const leastText = 30

func wrappedRows(text string, width int) int {
	if grid.Width(text) <= width {
		return 1
	}
	return len(grid.Wrap(text, width))
}

// maxEarlier is the number of steps in which drawEarlier looks for calls. It limits the time for a frame.
const maxEarlier = 200

// drawEarlier lists the earlier steps of the node with their calls, the newest one first.
func (p *pane) drawEarlier(c grid.Canvas) {
	var calls []examplestate.Call
	numberEnd := 2 + max(len(strconv.Itoa(p.f.At)), len("999"))
	for at, y := p.f.At-1, 0; at >= max(p.f.Oldest, p.f.At-maxEarlier) && y < c.H(); at-- {
		if calls = examplestate.AppendCallsAt(calls[:0], p.f, at, p.ID); len(calls) > 0 {
			c.Right(numberEnd, y, paint.Faint, strconv.Itoa(at))
			p.drawChain(cells(c, numberEnd+2, y, c.W()-1), calls)
			y++
		}
	}
}

// drawChain draws the functions of some calls, and the first data that they move, as far as they fit.
func (p *pane) drawChain(row grid.Canvas, calls []examplestate.Call) {
	x, cargo := 0, ""
	for i := range calls {
		if cargo == "" {
			cargo = p.Cargo(&calls[i])
		}
		name := p.label(calls[i].Callee())
		switch {
		case i == 0:
		case calls[i].Function == calls[i-1].Function, calls[i].Way == examplestate.Answer:
			continue
		case x+grid.Width(name)+len(" > ")+len(" ~") > row.W():
			row.Text(x, 0, paint.Dim, " …")
			return
		default:
			x = row.Text(x, 0, paint.Faint, " → ")
		}
		x = row.Text(x, 0, paint.Dim, name)
	}
	if x+2+grid.Width(cargo) <= row.W() {
		row.Text(x+2, 0, paint.Text, cargo)
	}
}
