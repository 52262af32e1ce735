// Package walkpane draws what a user's program has recorded: the calls and the variables beside a walk through its lines, its
// goroutines, and its store. Package codepane draws the code.
package walkpane

import (
	"fmt"
	"path/filepath"
	"strings"

	"raftviz/cluster/debuggee/linelog"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/pane/linewalk"
	"raftviz/ui/paint"
	"raftviz/ui/screen/keyaction"
)

const (
	// margin is the number of columns before the text of a row.
	margin = 3
	// The list of calls has callsWidth columns beside the code, in a view of at least minCallsView columns.
	callsWidth, minCallsView = 33, 108
	// The variables get a third of a view that has at least minVariablesView rows.
	minVariablesView = 10
	// The list beside the code has the calls of this many lines before and after the present one.
	linesAround = 300
)

// DrawAround draws the variables and the calls of a walk, and returns the room that is left for the code.
func DrawAround(f *frame.Frame, c grid.Canvas) (code grid.Canvas) {
	if f.Zoom != frame.NoPane || f.HasExact() {
		return c
	}
	room := grid.Rect{W: c.W(), H: c.H()}
	if c.H() >= minVariablesView {
		room.H -= (c.H() + 1) / 3
		drawVariables(f, c.Sub(grid.Rect{Y: room.H, W: c.W(), H: c.H() - room.H}))
	}
	if c.W() >= minCallsView {
		room.W -= callsWidth + 1
		drawCalls(f, c.Sub(grid.Rect{X: room.W + 1, W: callsWidth, H: room.H}))
		paint.Divider(c.Sub(grid.Rect{W: c.W(), H: room.H}), room.W)
	}
	return c.Sub(room)
}

// keyHint returns a key with its words for a heading, nil on paper.
func keyHint(f *frame.Frame, action keyaction.ID, usual, does string) []paint.Piece {
	if f.NoKeys {
		return nil
	}
	return []paint.Piece{paint.In(paint.Key, f.Key(action.Name(), usual)), paint.Label(" " + does)}
}

// drawCalls draws the calls around the present one. A click on a row goes there.
func drawCalls(f *frame.Frame, c grid.Canvas) {
	c = paint.Heading(c, paint.CellOf(paint.Title, f.T("calls")), keyHint(f, keyaction.Calls, "L", f.Within("key", "choose"))...)
	calls, present := f.Walk.Calls(linesAround)
	top := max(min(present-c.H()/3, len(calls)-c.H()), 0)
	for i := top; i < min(top+c.H(), len(calls)); i++ {
		row, call := c.Sub(grid.Rect{Y: i - top, W: c.W() - 1, H: 1}), calls[i]
		end, style := row.W(), paint.Text
		if step := f.Walk.Lines[call.Index].Step; i == top || step != f.Walk.Lines[calls[i-1].Index].Step {
			end = paint.WriteRight(row, end, 0, paint.In(paint.Faint, f.F("step %d", step))) - 1
		}
		if i == present {
			style = paint.AccentStrong
			row.Text(1, 0, style, "▸")
		} else if call.Index > f.Walk.Index {
			style = paint.Dim
		}
		if label := CallLabel(call); margin+grid.Width(label) > end { // the name matters more than the step
			row.Sub(grid.Rect{X: margin, W: row.W() - margin, H: 1}).Clear()
			end = row.W()
		}
		paint.Write(row, margin, 0, end, paint.In(style, CallLabel(call)))
		f.HitClickOnly(frame.SourcePane, row, grid.Rect{W: row.W(), H: 1}, frame.Item{Kind: frame.Call, Number: uint64(call.Index)})
	}
}

// CallLabel returns the name in a row of the calls, with its indentation. "…" stands before a call that has begun earlier.
func CallLabel(call linewalk.Call) string {
	const maxIndent = 6
	if call.GoesOn {
		return "… " + call.Name
	}
	label := strings.Repeat("  ", min(call.Indent, maxIndent)) + call.Name
	if call.Repeats > 0 {
		label += fmt.Sprintf(" ×%d", call.Repeats+1)
	}
	return label
}

// PlaceOf returns a line as the command "breakpoint" takes it: "kvstore.go:99".
func PlaceOf(s *linelog.Site) string { return fmt.Sprintf("%s:%d", filepath.Base(s.File), s.Line) }

// WalkKey names the key that begins a walk, nil if the nodes record no lines.
func WalkKey(f *frame.Frame) []paint.Piece {
	if f.Lines == nil {
		return nil
	}
	return keyHint(f, keyaction.NextLine, "J", f.T("line by line"))
}

// Position says how far the walk is in the lines that its node has run in the shown step.
func Position(f *frame.Frame) []paint.Piece {
	first, end := f.Walk.First(f.At), f.Walk.First(f.At+1)
	return paint.CellOf(paint.Dim, f.F("%d of %d in this step", f.Walk.Index-first+1, end-first))
}
