package screen

import (
	"cmp"
	"slices"

	"raftviz/cluster/node"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/code/loopedit"
	"raftviz/ui/internal/code/nodecode"
	"raftviz/ui/screen/keyaction"
	"raftviz/ui/screen/viewer"
)

// This file selects the calls of the Ready loop in the code pane. Package loop changes them.

// LoopEditor has the rows of the loop, and the target of a drag.
type LoopEditor struct{ loopedit.Editor }

// loopActions are the actions of loopKeys.
var loopActions = []keyaction.ID{keyaction.WhatBreaks, keyaction.SwitchCall, keyaction.EarlierCall, keyaction.LaterCall}

// HasLoopKeys reports whether the keys of loopKeys work now.
func HasLoopKeys(m *Model) bool {
	return m.Viewer.SelectsCode() && !m.Finding.ShowsHarm(&m.State) && whyFixed(&m.State) == ""
}

// givenLoop returns the loop that the commands up to the shown step have given to the node of the code pane.
func givenLoop(v *viewer.Viewer) (loop view.Loop, isGoFile bool) {
	commandsSoFar := v.State().Commands[:min(int(v.Step(v.At()).Command), len(v.State().Commands))]
	return loopedit.Given(commandsSoFar, v.View(), v.Situation().Node())
}

// ruleChangesLoop reports whether the node of the code pane breaks a rule that moves or drops a stage.
func ruleChangesLoop(v *viewer.Viewer) bool {
	n := v.View().Node(v.Situation().Node())
	return n != nil && node.LoopOf(view.Loop{}, n.Broken) != view.Loop{}
}

// EditedLoop returns the loop in which the user has selected a line, nil if they cannot change it.
func EditedLoop(v *viewer.Viewer) *view.Loop {
	if !v.SelectsCode() {
		return nil
	}
	return loopAround(v, v.Item(frame.SourcePane))
}

// chosenLoop is editedLoop, also while the user reads a call that they have opened from there.
func chosenLoop(v *viewer.Viewer, plays bool) *view.Loop {
	opened := v.Item(frame.StagesPane)
	if v.OpensCall() && opened.Kind == frame.Code && v.HasOwnLoop() && !plays {
		return loopAround(v, opened)
	}
	return EditedLoop(v)
}

// loopAround returns the loop that has a line of the code pane, nil if the user cannot change it.
func loopAround(v *viewer.Viewer, item frame.Item) *view.Loop {
	line := nodecode.At(item.Name, int(item.Number))
	if !nodecode.Find().IsInLoop(line) || ruleChangesLoop(v) {
		return nil
	}
	if loop, isGoFile := givenLoop(v); !isGoFile {
		return &loop
	}
	return nil
}

// CallOf returns the stage of an item of the code pane, NoStage for none.
func CallOf(item frame.Item) view.Stage {
	if item.Kind != frame.Code || item.Name != nodecode.File {
		return view.NoStage
	}
	return nodecode.Find().StageOf(nodecode.Line(item.Number))
}

// SelectCall selects the line that has the call of a stage.
func SelectCall(v *viewer.Viewer, s view.Stage) {
	v.Select(frame.SourcePane, frame.Item{Kind: frame.Code, Step: v.At(), Name: nodecode.File, Number: uint64(nodecode.Find().Stages[s])})
}

func canChangeLoop(m *State) bool { return m.Keys.Allows(m, keyaction.ChangeLoop.Name()) }

func whyNoOwnLoop(m *State) string {
	if m.Viewer.State().Settings.Async {
		return m.T("with AsyncStorageWrites a node has three lanes, and cannot get a loop")
	}
	return Unless(m.Viewer.HasOwnLoop(), m.T("the loop can be changed only in a lab"))
}

// whyLoopIsFixed returns why no key can change the loop of the code pane, "" if they can.
func whyLoopIsFixed(m *State) string {
	if why := cmp.Or(whyNoOwnLoop(m), m.mode.WhyForbidden(m, "loop all")); why != "" {
		return why
	}
	if _, isGoFile := givenLoop(&m.Viewer); isGoFile {
		return m.F("%v runs a loop in Go; edit its file, or type :loop all default", m.Viewer.Situation().Node())
	}
	return Unless(!ruleChangesLoop(&m.Viewer), m.F("%v breaks a rule that changes its loop", m.Viewer.Situation().Node()))
}

// reset gives the calls that are off their usual rows, except in a lesson, which can ask for these.
func (ed *LoopEditor) reset(m *Model) {
	ed.Editor = loopedit.Editor{}
	if m.mode.Lesson() == nil {
		ed.Rows = view.Stages()
	}
}

// solvesLoopTask reports whether the user changes the loop for a task of a lesson.
func solvesLoopTask(m *Model) bool {
	return m.mode.AwaitsMove(&m.State) && HasLoopKeys(m) && canChangeLoop(&m.State)
}

// MakeRoomForLoop gives the focus to a code pane that has a row for each call. It reports whether the panes have changed.
func MakeRoomForLoop(m *Model) bool {
	page, zoom, showedCode := m.Viewer.Page(), m.Viewer.Zoomed(), m.Viewer.PrefersCode()
	rows := frame.LoopRows * m.Frame().OptionRows()
	hasRoom := func() bool { return m.Layout().Panes[frame.SourcePane].H > rows }
	if !hasRoom() {
		m.Viewer.SetPage(frame.ReadyPage)
		m.Viewer.Zoom(false)
		m.Viewer.PreferCode()
	}
	m.Viewer.Focus(frame.SourcePane)
	m.Viewer.Zoom(m.Viewer.Zoomed() || !hasRoom())
	return m.Viewer.Page() != page || m.Viewer.Zoomed() != zoom || m.Viewer.PrefersCode() != showedCode && !m.HasLesson()
}

// HoldRows keeps a call in the row that it has in a drawn frame. It ignores other items.
func (ed *LoopEditor) HoldRows(m *Model, f *frame.Frame, call frame.Item) {
	i := slices.IndexFunc(f.HitAreas, func(a frame.HitArea) bool { return a.Item == call && !a.Rect.Empty() })
	if i < 0 || CallOf(call) == view.NoStage {
		return
	}
	loop, _ := givenLoop(&m.Viewer)
	ed.Top = f.HitAreas[i].Rect.Y
	for _, s := range ed.Rows.Of(loop) {
		for line, last := nodecode.Find().Of(s); line <= last; line++ {
			if uint64(line) == call.Number {
				return
			}
			ed.Top--
		}
	}
}

// loopHints returns the keys with which the bottom line begins while the user changes the loop, or watches its harm.
func loopHints(m *Model) (hints []frame.Hint) {
	if m.Finding.ShowsHarm(&m.State) {
		return []frame.Hint{m.Keys.HintFor(keyaction.Leave, m.Within("key", "back to the loop"))}
	}
	if !HasLoopKeys(m) {
		return nil
	}
	if len(m.Keys.Hints(m, keyaction.SwitchCall)) == 0 {
		return m.Keys.Hints(m, keyaction.WhatBreaks)
	}
	return append(m.Keys.Hints(m, possibleLoopChanges(&m.State)...), m.Keys.HintFor(keyaction.Down, m.Within("key", "select")))
}

// possibleLoopChanges returns the actions of loopKeys that do something with the selected line.
func possibleLoopChanges(m *State) []keyaction.ID {
	loop, s := EditedLoop(&m.Viewer), CallOf(m.Viewer.Item(frame.SourcePane))
	if loop == nil || s == view.NoStage {
		return []keyaction.ID{keyaction.WhatBreaks}
	}
	actions, stages := []keyaction.ID{keyaction.WhatBreaks, keyaction.SwitchCall}, loop.Stages()
	if loop.Has(s) && s != stages[0] {
		actions = append(actions, keyaction.EarlierCall)
	}
	if loop.Has(s) && s != stages[len(stages)-1] {
		actions = append(actions, keyaction.LaterCall)
	}
	return actions
}
