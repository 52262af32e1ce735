package ready

import (
	"raftviz/cluster/view"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/pane/breaklabel"
	"raftviz/ui/paint"
)

// markBreakpoint draws a dot in the margin of a row if the shown node stops at its line.
func (v *readyView) markBreakpoint(row grid.Canvas, file string, r codeRow) {
	stage := r.stage
	if r.line == nodecode.Find().AnswerReads || v.Settings.Async { // no stage begins in these lines
		stage = view.NoStage
	}
	for _, b := range v.Breakpoints {
		if p := b.Point; p != nil && (p.IsAtLine(v.ReadyNode(), file, r.number) || p.IsAtStage(v.ReadyNode(), stage)) {
			row.Text(0, 0, paint.Accent, breaklabel.Sign)
		}
	}
}
