package readystate

import (
	"path/filepath"
	"slices"

	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/nodecode"
)

// This file joins the names of the stages and the lines of their code with the stages of the shown Ready.

// StageItem returns a stage as an item that can be selected until the next step.
func (v *Shown) StageItem(s view.Stage) frame.Item {
	return frame.Item{Kind: frame.Stage, Node: v.ReadyNode(), Step: v.At, Number: uint64(s)}
}

// StageOfItem returns the stage of a line of code or of a name, NoStage for other items and for those of another step.
func (v *Shown) StageOfItem(item frame.Item) view.Stage {
	switch {
	case item.Step != v.At:
	case item == v.StageItem(view.Stage(item.Number)):
		return view.Stage(item.Number)
	case item.Kind != frame.Code || v.Program != nil:
	case v.IsOwnFile(item):
		return v.OwnStages()(int(item.Number))
	default:
		return StageOfLine(LineOfItem(item))
	}
	return view.NoStage
}

// IsOwnFile reports whether an item is a line of the user's loop.
func (v *Shown) IsOwnFile(item frame.Item) bool {
	if item.Kind != frame.Code || v.RealSource && item != v.Cursors[frame.StagesPane] {
		return false
	}
	rd := v.LastTaken()
	isStart := v.Value != nil && v.Value.IsStart()
	return !isStart && rd != nil && rd.Code != nil && item.Name == filepath.Base(rd.Code.File)
}

// IsWait reports whether an item is the line that waits for a Ready.
func (v *Shown) IsWait(item frame.Item) bool {
	if v.IsOwnFile(item) {
		return int(item.Number) == v.LastTaken().Code.Waits
	}
	return item.Kind == frame.Code && LineOfItem(item) == nodecode.Find().Take
}

// OwnCalls returns the places in the plan that a line of the user's loop has called, nil for other items.
func (v *Shown) OwnCalls(item frame.Item) (places []int) {
	if !v.knowsCalls() || !v.IsOwnFile(item) {
		return nil
	}
	for i, line := range v.Taken.Ready.Code.Calls {
		if line == int(item.Number) && i < len(v.Plan()) {
			places = append(places, i)
		}
	}
	return places
}

// OwnStages returns a function that finds the stage of a line of the user's loop.
func (v *Shown) OwnStages() func(line int) view.Stage {
	rd := v.LastTaken()
	return func(line int) view.Stage {
		if i := slices.Index(rd.Code.Calls, line); i >= 0 && len(rd.Code.Calls) == len(rd.Plan) {
			return rd.Plan[i]
		}
		return view.NoStage
	}
}

// LineOfItem returns the line of the small node that an item of code stands for, 0 for none.
func LineOfItem(item frame.Item) nodecode.Line { return nodecode.At(item.Name, int(item.Number)) }

// StageOfLine returns the stage to which a line of the small node belongs, NoStage for none.
func StageOfLine(l nodecode.Line) view.Stage {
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

// EditsOtherLoop reports whether the user changes a loop with which the shown Ready has not run.
func (v *Shown) EditsOtherLoop() bool { return v.EditedLoop != nil && *v.EditedLoop != v.LoopOfReady() }
