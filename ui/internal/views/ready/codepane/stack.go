package codepane

import (
	"fmt"

	"raftviz/cluster/explain/stack"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

// This file draws the output of the command "stack" in the code pane.

// StackItem returns row i of a stack as an item that can be selected until the next step. It is the zero Item for no row.
func StackItem(s *stack.Tree, i, step int) frame.Item {
	if i < 0 || i >= len(s.Rows) {
		return frame.Item{}
	}
	return frame.Item{Kind: frame.Code, Step: step, Name: "stack", Number: uint64(i)}
}

// drawStack draws the tree of calls, and below it the source of the selected frame.
func drawStack(f *frame.Frame, c grid.Canvas) {
	s, cursor := f.Stack, f.Cursors[frame.SourcePane]
	chosen := s.Selected
	if i := int(cursor.Number); cursor.Kind == frame.Code && cursor == StackItem(s, i, f.At) {
		chosen = i
	}
	body := paint.Heading(c, []paint.Piece{paint.In(paint.Title, f.T("stack"))},
		paint.In(paint.Key, f.Key(keyaction.Source.Name(), "V")), paint.Label(" "+f.T("the Ready loop")))
	rows := min(len(s.Rows), (body.H()+1)/2)
	top := f.List(body.Sub(grid.Rect{W: body.W(), H: rows}), frame.List{
		Pane: frame.SourcePane, Len: len(s.Rows), Chosen: chosen,
		Item: func(i int) frame.Item { return StackItem(s, i, f.At) },
		Draw: func(row grid.Canvas, i int) { drawStackRow(f, row, i) },
	})
	if hidden := len(s.Rows) - top - rows; hidden > 0 {
		paint.Write(body, 3, rows, body.W(), f.MoreRows(hidden)...)
	}
	if chosen < 0 {
		chosen = len(s.Rows) - 1
	}
	if below := body.H() - rows - 1; below > 0 {
		drawChosenRow(f, body.Sub(grid.Rect{Y: rows + 1, W: body.W(), H: below}), chosen)
	}
}

// observedWidth is the room for a row's callbacks and queue, which a pane from minObservedWidth on has.
const observedWidth, minObservedWidth = 25, 78

func drawStackRow(f *frame.Frame, c grid.Canvas, i int) {
	r, end := &f.Stack.Rows[i], c.W()-1
	if r.Text != nil {
		c.Text(3, 0, paint.Accent, grid.ClipWords(f.Say(r.Text), end-3))
		return
	}
	if c.W() >= minObservedWidth {
		end -= observedWidth
		c.Text(end+2, 0, paint.Faint, grid.ClipWords(f.Say(r.Observed()), observedWidth-2))
	}
	c.Right(end, 0, paint.Dim, r.Short())
	paint.Write(c, 3+r.Depth, 0, end-len(r.Short())-1, paint.Plain(r.Function))
}

// drawChosenRow draws the source around a frame, or the link to it. For a sentence, it draws all of one that was cut.
func drawChosenRow(f *frame.Frame, c grid.Canvas, i int) {
	switch r := &f.Stack.Rows[i]; {
	case r.Text != nil:
		if text := f.Say(r.Text); grid.Width(text) > c.W()-4 {
			paint.WriteWrapped(c, 3, 0, paint.Text, text)
		}
	case r.Source == nil:
		paint.WriteWrapped(c, 3, 0, paint.Command, r.Link())
	default:
		first, lines := r.Around(c.H())
		for y, text := range lines {
			codeRow{number: first + y, text: text}.draw(c.Row(y), 4+len(fmt.Sprint(len(r.Source))), 0)
		}
		c.Row(r.Line-first).Text(1, 0, paint.AccentStrong, "▶")
	}
}
