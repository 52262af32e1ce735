package messages

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/notate"
	"raftviz/ui/internal/pane/traffic"
	"raftviz/ui/internal/summary"
	"raftviz/ui/paint"
)

// details describes the selected message, the clients that wait for an answer, and the faults of
// the network.
type details struct {
	*frame.Frame
	selected *view.Message // nil if no message is selected
}

// minBesideWidth is the least width of a pane with the details beside the list.
const minBesideWidth = 150

// draw draws the details beside or below the list, and returns the part of c that is left for the list.
func (d details) draw(c grid.Canvas) (list grid.Rect) {
	list = grid.Rect{W: c.W(), H: c.H()}
	about := list
	if c.W() >= minBesideWidth {
		list.W = c.W() * 3 / 5
		about.X, about.W = list.W+2, c.W()-list.W-2
	}
	lines := d.lines(about.W)
	if about.X == 0 {
		about.Y = 1
		if messages := len(d.View().Messages); messages > 0 {
			about.Y = max(c.H()/2, min(messages+1, c.H()-len(lines)))
		}
		list.H, about.H = about.Y-1, max(c.H()-about.Y, 0)
	}
	if links(d.Language, d.View().Links) != nil {
		if matrix := d.matrix(); len(lines)+1+len(matrix) <= about.H {
			lines = append(append(lines, nil), matrix...)
		}
	}
	d.drawLines(c.Sub(about), lines)
	return list
}

// drawLines draws the lines with a bar at their left. If there is no room for all lines, it leaves out the
// blank ones. If this is not enough, the last line ends in "…".
func (d details) drawLines(c grid.Canvas, lines [][]paint.Piece) {
	if len(lines) > c.H() {
		lines = slices.DeleteFunc(lines, func(l []paint.Piece) bool { return len(l) == 0 })
	}
	if rows := c.H(); len(lines) > rows && rows > 0 {
		lines = append(lines[:rows-1], append(slices.Clone(lines[rows-1]), paint.Label(" …")))
	}
	for y, line := range lines {
		if len(line) > 0 {
			c.Text(3, y, paint.Accent, d.Signs.Bar())
			paint.Write(c, 5, y, c.W()-1, line...)
		}
	}
}

// lines returns the details in lines of the given width, with a blank line between the parts.
func (d details) lines(width int) (lines [][]paint.Piece) {
	v := d.View()
	var parts [][][]paint.Piece
	if d.selected != nil {
		var meaning [][]paint.Piece
		for _, text := range grid.Wrap(fmt.Sprintf("#%d: %s", d.selected.ID, d.Say(ExplainIn(v, d.selected))), width-8) {
			meaning = append(meaning, []paint.Piece{paint.Label(text)})
		}
		parts = append(parts, meaning, d.entries())
	}
	var clients, faults [][]paint.Piece
	for _, r := range v.Requests {
		client := []paint.Piece{paint.In(paint.Warn, operation(d.Language, r))}
		if traffic.Has204(d.Frame, r) {
			clients = append(clients, append(client, paint.Plain("  "+d.Say(d.Summary.FateOfPut(v, r).After204()))))
			continue
		}
		since := []paint.Piece{paint.Label(d.F(" has waited since step %d (request %d)", r.Step, r.ID))}
		var outcome []paint.Piece
		if i, ok := d.Summary.Find(r.Step, r.ID); ok && d.Summary.Operations[i].FateIn(v) != summary.Pending {
			outcome = []paint.Piece{paint.Plain("  "), paint.In(paint.Bad, d.Say(d.Summary.Operations[i].OutcomeIn(d.View())))}
		}
		if outcome != nil && paint.Width(slices.Concat(client, since, outcome)) > width-6 {
			since = nil // the outcome is more important
		}
		clients = append(clients, slices.Concat(client, since, outcome))
	}
	for _, text := range traffic.Faults(d.Language, v.Links) {
		faults = append(faults, []paint.Piece{paint.In(paint.Bad, "✗ "), paint.In(paint.Warn, text)})
	}
	parts = append(parts, clients, faults)
	for _, part := range parts {
		if len(lines) > 0 && len(part) > 0 {
			lines = append(lines, nil)
		}
		lines = append(lines, part...)
	}
	return lines
}

// entries returns a line for each entry of the selected message. If there are many, it returns
// lines for the first ones and the number of the others.
func (d details) entries() (lines [][]paint.Piece) {
	const most = 6
	left := len(d.selected.LogEntries())
	for row := range view.Folded(d.selected.LogEntries(), d.View().HasFill()) {
		if len(lines) == most && left > len(row) {
			return append(lines, []paint.Piece{paint.Label(d.F("and %s more", view.Entries(left)))})
		}
		left -= len(row)
		e := &row[0]
		if len(row) > 1 {
			lines = append(lines, []paint.Piece{paint.In(paint.Term(e.Term), d.Say(view.SayRow(row)))})
			continue
		}
		lines = append(lines, []paint.Piece{
			paint.In(paint.Term(e.Term), fmt.Sprintf("%-8s", notate.Position(e.Term, e.Index))), paint.Plain(notate.Of(d.Frame).Content(e, notate.Whole).String()),
		})
	}
	return lines
}

// matrix returns the lines of a table with a row for each sender and a column for each receiver. A
// cell has the number of messages in flight on the link, and a sign if the link loses or delays
// messages.
func (d details) matrix() (lines [][]paint.Piece) {
	v := d.View()
	nodes := slices.DeleteFunc(slices.Clone(v.Nodes), func(n *view.Node) bool { return n.Removed && !n.Up })
	inFlight := map[view.Link]int{}
	for _, m := range v.Messages {
		inFlight[view.Link{From: m.From, To: m.To}]++
	}
	var signs string                 // of all cells
	width := max(d.NodeWidth()+2, 4) // of each column
	blank := strings.Repeat(" ", width)
	// fill returns the blanks that a text needs to fill its column.
	fill := func(text string) paint.Piece { return paint.Plain(blank[min(grid.Width(text), width):]) }
	head := []paint.Piece{paint.Label(d.T("to  ")), fill(d.T("to  "))}
	for _, to := range nodes {
		head = append(head, fill(d.Node(to.ID)), paint.Label(d.Node(to.ID)))
	}
	lines = append(lines, head)
	for _, from := range nodes {
		line := []paint.Piece{paint.Label(d.Node(from.ID)), fill(d.Node(from.ID))}
		for _, to := range nodes {
			link := view.Link{From: from.ID, To: to.ID}
			cell := linkCell(v.Links, link, inFlight[link])
			line = append(line, fill(cell.Text), cell)
			signs += cell.Text
		}
		lines = append(lines, line)
	}
	y := 1
	for _, l := range matrixLegend {
		if y < len(lines) && strings.ContainsAny(signs, l.signs) {
			lines[y] = append(lines[y], paint.Label("    "+d.Say(l.means)))
			y++
		}
	}
	return lines
}

// matrixLegend explains the signs of the matrix.
var matrixLegend = []struct {
	signs string
	means say.Word
}{
	{"123456789", say.Word("2  two messages are in flight")},
	{"✗", say.Word("✗  the link loses all messages")},
	{"≈", say.Word("≈  the link delays or loses messages")},
}

// linkCell returns the cell of link l in the matrix. n is the number of messages in flight on it.
func linkCell(faults *view.Links, l view.Link, n int) paint.Piece {
	rule := faults.Rule(l)
	slow := rule != nil && (rule.MaxDelay > 0 || rule.LossPercent > 0)
	switch {
	case l.From == l.To:
		return paint.Plain("")
	case faults.Between(l.From, l.To) != nil, rule != nil && rule.LossPercent == 100:
		return paint.In(paint.Bad, "✗")
	case slow && n > 0:
		return paint.In(paint.Warn, fmt.Sprintf("%d≈", n))
	case slow:
		return paint.In(paint.Warn, "≈")
	case n > 0:
		return paint.In(paint.Strong, strconv.Itoa(n))
	}
	return paint.In(paint.Faint, "·")
}
