package store

import (
	"slices"
	"strconv"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
)

// maxAnswerColumn is the largest width of a node's column. An answer is cut at about this width anyway.
const maxAnswerColumn = 66

// answers is the table of the stores of a user's program. raftviz knows only what they have answered to the last comparison.
type answers struct {
	f *frame.Frame
	*view.Comparison
	// keyWidth is the width of the column of the keys, and valueWidth the width of each other column.
	keyWidth, valueWidth int
}

// drawCompared draws the answers of the last comparison: each request has a row, and each node that was asked a column.
func drawCompared(f *frame.Frame, c grid.Canvas) {
	title := []paint.Piece{paint.In(paint.Title, f.T("stores"))}
	compared := f.Compared()
	if compared == nil || len(compared.Rows) == 0 || len(compared.Nodes) == 0 {
		paint.WriteWrapped(paint.Heading(c, title), 3, 0, paint.Dim, whyNoAnswers(f, compared))
		return
	}
	t := newAnswers(f, compared, c.W())
	t.head(c.Row(1))
	rows, cursor := c.Sub(grid.Rect{Y: 2, W: c.W(), H: c.H() - 2}), f.Cursors[frame.StoresPane]
	top := f.List(rows, frame.List{
		Pane: frame.StoresPane, Len: len(t.Rows), Draw: t.row,
		Chosen: slices.IndexFunc(t.Rows, func(r view.ComparedRow) bool { return cursor.Kind == frame.Key && cursor.Name == r.Name() }),
		Near:   slices.IndexFunc(t.Rows, func(r view.ComparedRow) bool { return len(r.Wrong) > 0 }),
		Item:   func(i int) frame.Item { return frame.Item{Kind: frame.Key, Node: f.Selected, Name: t.Rows[i].Name()} },
	})
	title = append(title, more(f, top, len(t.Rows)-top-rows.H())...)
	paint.Heading(c, title, t.summary(c.W()-8-paint.Width(title))...)
}

// whyNoAnswers returns the text of the empty pane. compared is nil before the first comparison.
func whyNoAnswers(f *frame.Frame, compared *view.Comparison) string {
	if compared == nil {
		return f.T("raftviz cannot see the store of this program. :compare asks each node for the keys that were used.")
	}
	return f.F("The comparison in step %d had no key or no node to ask. :compare asks again.", compared.Step)
}

func newAnswers(f *frame.Frame, c *view.Comparison, width int) *answers {
	t := &answers{f: f, Comparison: c, keyWidth: max(width/5, 8)}
	t.valueWidth = min((width-4-t.keyWidth)/(len(c.Nodes)+1), maxAnswerColumn) // the last column has the last put
	return t
}

// cell draws the text of column i, after a sign.
func (t *answers) cell(c grid.Canvas, i int, style grid.Style, sign, text string) {
	x, indent := 3+t.keyWidth+i*t.valueWidth, 2
	if t.valueWidth < minGappedColumn {
		indent = 1
	}
	c.Text(x, 0, style, sign)
	c.Within(x+indent, 0, t.valueWidth-indent-1, style, text)
}

func (t *answers) head(c grid.Canvas) {
	c.Text(3, 0, paint.Dim, t.f.T("key"))
	for i, id := range t.Nodes {
		t.cell(c, i, paint.Strong, "", t.f.Node(id))
	}
	t.cell(c, len(t.Nodes), paint.Dim, "", t.f.T("last put"))
}

func (t *answers) row(c grid.Canvas, i int) {
	r := &t.Rows[i]
	c.Within(3, 0, t.keyWidth-1, paint.Text, t.f.Say(say.Printable(r.Name())))
	for k, answer := range r.Answers {
		style, sign := paint.Text, ""
		if !answer.HasValue() {
			style = paint.Dim
		}
		if r.Disputes(t.Nodes, t.Nodes[k]) {
			style, sign = paint.Bad, "≠"
		}
		t.cell(c, k, style, sign, t.f.Say(answer))
	}
	if r.Logged != nil {
		t.cell(c, len(t.Nodes), paint.Dim, "", strconv.Quote(r.Logged.Brief().Value))
	}
}

// summary returns the meaning of the marks, and when the nodes were asked.
func (t *answers) summary(room int) []paint.Piece {
	asked := t.f.F("asked in step %d, at index %d", t.Step, t.Applied)
	wrong := t.FirstWrong()
	if wrong == nil {
		return []paint.Piece{paint.Label(asked)}
	}
	finding := t.f.T("≠ stores differ")
	if wrong.Logged != nil {
		finding = t.f.T("≠ not the last put")
	}
	return []paint.Piece{paint.In(paint.Bad, grid.Fit(room-grid.Width(asked)-3, finding, "≠")), paint.Label(" · " + asked)}
}
