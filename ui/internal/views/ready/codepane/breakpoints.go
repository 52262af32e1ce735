package codepane

import (
	"slices"

	"raftviz/cluster/breakpoint"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/paint"
)

// markBreakpoint draws a dot in the margin of a row if the shown node stops at its line.
func (v codeView) markBreakpoint(row grid.Canvas, file string, r codeRow) {
	stage := r.stage
	if r.line == nodecode.Find().AnswerReads || v.Settings.Async { // no stage begins in these lines
		stage = view.NoStage
	}
	for _, b := range v.Breakpoints {
		if p := b.Point; p != nil && (p.IsAtLine(v.ReadyNode(), file, r.number) || p.IsAtStage(v.ReadyNode(), stage) || v.stopsAtHead(b, file, r.number)) {
			row.Text(0, 0, paint.Accent, frame.BreakSign)
		}
	}
}

// stopsAtHead reports whether a line of a program is the head of a function at which a breakpoint stops.
func (v codeView) stopsAtHead(b breakpoint.Breakpoint, file string, number int) bool {
	return v.Lines != nil && slices.ContainsFunc(v.Lines(v.ReadyNode()).Functions, func(head *linelog.Site) bool {
		return head.Line == number && fileName(head.File) == file && b.StopsAt(v.ReadyNode(), &linelog.Line{Site: head})
	})
}
