package codepane

import (
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/internal/views/ready/readystate"
)

// This file joins the lines of the code pane with their stages, so that the code is the only list of calls.

// minCodeRows is the least height of a pane with code. A lower one has the names of the stages.
const minCodeRows = 6

// minNamedCode is the width in which each line of the small node's loop has room for the name of its stage.
const minNamedCode = len("    saveWAL(rd) // rd.HardState, rd.Entries  save-wal")

// hasSelectedLine reports whether the user has selected a line of the code.
func (v codeView) hasSelectedLine() bool {
	cursor := v.Cursors[frame.SourcePane]
	return cursor.Kind == frame.Code && cursor.Step == v.At
}

// openedLine returns the line of the small node that was selected when the user opened the call, 0 for none.
func (v codeView) openedLine() nodecode.Line {
	item := v.Cursors[frame.StagesPane]
	if !v.RealSource || item.Kind != frame.Code || v.IsOwnFile(item) || v.StageOfItem(item) == view.NoStage {
		return 0
	}
	return readystate.LineOfItem(item)
}

// addStages gives each row of a listing its stage. The first line that a stage runs also gets the name, if that fits.
func (v codeView) addStages(l *listing) {
	if v.Program != nil {
		return
	}
	stageOf := func(r *codeRow) view.Stage { return readystate.StageOfLine(r.line) }
	if v.IsOwnFile(frame.Item{Kind: frame.Code, Name: l.file}) {
		stageOf = func(r *codeRow) view.Stage { return v.OwnStages()(r.number) }
	}
	hasNames := !v.IsOverview() && l.width >= minNamedCode
	previous := view.NoStage
	for i := range l.rows {
		r := &l.rows[i]
		r.stage = stageOf(r)
		isSkipped := r.hasMark && r.state == readystate.Skipped || r.isFaint && v.EditedLoop != nil
		if r.stage == view.NoStage || r.stage == previous || isSkipped {
			continue
		}
		previous = r.stage
		r.showsStage = hasNames && r.width(l.shift)+grid.Width(r.remark)+len(r.stage.String()) < l.width
	}
}

// showsNames reports whether the code pane has the names of the stages instead of their code. The code has no lanes, and a
// lesson can point at stages whose lines are too far apart.
func (v codeView) showsNames(l *listing, c grid.Canvas) bool {
	if v.Program != nil || v.RealSource || v.Page == frame.ClusterPage {
		return false
	}
	if v.hasSelectedLine() && c.H() > 1 {
		return false // the caption of the selected line can take rows from the pane
	}
	return v.HasLanes() || c.H() < minCodeRows || !v.fitsMarked(l)
}

// fitsMarked reports whether a listing has room for all stages that a lesson points at. It then scrolls to them.
func (v codeView) fitsMarked(l *listing) bool {
	if !v.MarksKind(frame.Stage) {
		return true
	}
	first, last := len(l.rows), -1
	for _, mark := range v.Lesson.Marks {
		if mark.Kind != "stage" {
			continue
		}
		i := slices.IndexFunc(l.rows, func(r codeRow) bool { return r.stage != view.NoStage && r.stage.String() == mark.Name })
		if i < 0 {
			return false
		}
		first, last = min(first, i), max(last, i)
	}
	l.firstMarked, l.markedRows = first, last+1-first
	return l.markedRows <= l.height-l.rowsAbove()-l.footRows
}
