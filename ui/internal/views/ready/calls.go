package ready

import (
	"path/filepath"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/code/nodecode"
)

// This file joins the lines of the code pane with their stages, so that the code is the only list of calls.

// minCodeRows is the least height of a pane with code. A lower one has the names of the stages.
const minCodeRows = 6

// minNamedCode is the width in which each line of the small node's loop has room for the name of its stage.
const minNamedCode = len("    saveWAL(rd) // rd.HardState, rd.Entries  save-wal")

// stageOfItem returns the stage of a line of code or of a name, NoStage for other items and for those of another step.
func (v *readyView) stageOfItem(item frame.Item) view.Stage {
	switch {
	case item.Step != v.At:
	case item == v.stageItem(view.Stage(item.Number)):
		return view.Stage(item.Number)
	case item.Kind != frame.Code || v.Program != nil:
	case v.isOwnFile(item):
		return v.ownStages()(int(item.Number))
	default:
		return stageOfLine(lineOfItem(item))
	}
	return view.NoStage
}

// lineOfItem returns the line of the small node that an item of code stands for, 0 for none.
func lineOfItem(item frame.Item) nodecode.Line { return nodecode.At(item.Name, int(item.Number)) }

// stageOfLine returns the stage to which a line of the small node belongs, NoStage for none.
func stageOfLine(l nodecode.Line) view.Stage {
	sites := nodecode.Find()
	if l == sites.Bootstrap || l == sites.Config {
		return view.StartNode
	}
	for s := range view.Stage(len(sites.Stages)) {
		if first, last := sites.Of(s); first <= l && l <= last {
			return s
		}
	}
	return view.NoStage
}

// hasSelectedLine reports whether the user has selected a line of the code.
func (v codeView) hasSelectedLine() bool {
	cursor := v.Cursors[frame.SourcePane]
	return cursor.Kind == frame.Code && cursor.Step == v.At
}

// isOwnFile reports whether an item is a line of the user's loop.
func (v *readyView) isOwnFile(item frame.Item) bool {
	if item.Kind != frame.Code || v.RealSource && item != v.Cursors[frame.StagesPane] {
		return false
	}
	rd := v.lastTaken()
	isStart := v.rd != nil && v.rd.IsStart()
	return !isStart && rd != nil && rd.Code != nil && item.Name == filepath.Base(rd.Code.File)
}

// isWait reports whether an item is the line that waits for a Ready.
func (v *readyView) isWait(item frame.Item) bool {
	if v.isOwnFile(item) {
		return int(item.Number) == v.lastTaken().Code.Waits
	}
	return item.Kind == frame.Code && lineOfItem(item) == nodecode.Find().Take
}

// ownCalls returns the places in the plan that a line of the user's loop has called, nil for other items.
func (v *readyView) ownCalls(item frame.Item) (places []int) {
	if !v.knowsCalls() || !v.isOwnFile(item) {
		return nil
	}
	for i, line := range v.taken.Ready.Code.Calls {
		if line == int(item.Number) && i < len(v.plan()) {
			places = append(places, i)
		}
	}
	return places
}

// openedLine returns the line of the small node that was selected when the user opened the call, 0 for none.
func (v codeView) openedLine() nodecode.Line {
	item := v.Cursors[frame.StagesPane]
	if !v.RealSource || item.Kind != frame.Code || v.isOwnFile(item) || v.stageOfItem(item) == view.NoStage {
		return 0
	}
	return lineOfItem(item)
}

// addStages gives each row of a listing its stage. The first line that a stage runs also gets the name, if that fits.
func (v codeView) addStages(l *listing) {
	if v.Program != nil {
		return
	}
	stageOf := func(r *codeRow) view.Stage { return stageOfLine(r.line) }
	if v.isOwnFile(frame.Item{Kind: frame.Code, Name: l.file}) {
		stageOf = func(r *codeRow) view.Stage { return v.ownStages()(r.number) }
	}
	hasNames := !v.isOverview() && l.width >= minNamedCode
	previous := view.NoStage
	for i := range l.rows {
		r := &l.rows[i]
		r.stage = stageOf(r)
		isSkipped := r.hasMark && r.state == skipped || r.isFaint && v.EditedLoop != nil
		if r.stage == view.NoStage || r.stage == previous || isSkipped {
			continue
		}
		previous = r.stage
		r.showsStage = hasNames && r.width(l.shift)+grid.Width(r.remark)+len(r.stage.String()) < l.width
	}
}

// ownStages returns a function that finds the stage of a line of the user's loop.
func (v *readyView) ownStages() func(line int) view.Stage {
	rd := v.lastTaken()
	return func(line int) view.Stage {
		if i := slices.Index(rd.Code.Calls, line); i >= 0 && len(rd.Code.Calls) == len(rd.Plan) {
			return rd.Plan[i]
		}
		return view.NoStage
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
	return v.hasLanes() || c.H() < minCodeRows || !v.fitsMarked(l)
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
