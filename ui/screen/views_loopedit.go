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

// loopActions are the actions of loopKeys.
var loopActions = []keyaction.ID{keyaction.WhatBreaks, keyaction.SwitchCall, keyaction.EarlierCall, keyaction.LaterCall}

// HasLoopKeys reports whether the keys of loopKeys work now.
func (m *Model) HasLoopKeys() bool {
	return m.Viewer.SelectsCode() && !m.ShowsHarm() && whyFixed(m) == ""
}

// givenLoop returns the loop that the commands up to the shown step have given to the node of the code pane.
func givenLoop(v *viewer.Viewer) (loop view.Loop, isGoFile bool) {
	return loopedit.Given(commandsSoFar(v), v.View(), v.Situation().Node())
}

// commandsSoFar returns the commands that have made the steps up to the shown one.
func commandsSoFar(v *viewer.Viewer) []string {
	return v.State().Commands[:min(int(v.Step(v.At()).Command), len(v.State().Commands))]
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

func canChangeLoop(m *Model) bool { return m.Allows(keyaction.ChangeLoop.Name()) }

func whyNoOwnLoop(m *Model) string {
	if m.Viewer.State().Settings.Async {
		return m.T("with AsyncStorageWrites a node has three lanes, and cannot get a loop")
	}
	return Unless(m.Viewer.HasOwnLoop(), m.T("the loop can be changed only in a lab"))
}

// whyLoopIsFixed returns why no key can change the loop of the code pane, "" if they can.
func whyLoopIsFixed(m *Model) string {
	if why := cmp.Or(whyNoOwnLoop(m), m.mode.WhyForbidden(m, "loop all")); why != "" {
		return why
	}
	if _, isGoFile := givenLoop(&m.Viewer); isGoFile {
		return m.F("%v runs a loop in Go; edit its file, or type :loop all default", m.Viewer.Situation().Node())
	}
	return Unless(!ruleChangesLoop(&m.Viewer), m.F("%v breaks a rule that changes its loop", m.Viewer.Situation().Node()))
}

// ShowLoop selects the first call of the Ready loop. It shows the code pane, if needed alone. From a harm, it returns to
// the loop that has done it.
func (m *Model) ShowLoop() {
	if m.ShowsHarm() {
		returnToLoop(m)
		return
	}
	m.Pause()
	m.Viewer.UncoverCode()
	m.Viewer.Deselect(frame.StagesPane)
	m.Editor.Top, m.Editor.Held = 0, false
	m.Status.Clear() // so that the caption explains the call
	m.MakeRoomForLoop()
	if loop, isGoFile := givenLoop(&m.Viewer); isGoFile {
		m.moveCursor(frame.SourcePane, 1)
	} else {
		SelectCall(&m.Viewer, m.LoopRows(loop)[0])
	}
}

// BeginLoop is ShowLoop for a new task. It forgets the places of the calls that were switched off before.
func (m *Model) BeginLoop() {
	m.resetEditor()
	m.ShowLoop()
}

// UnselectCall ends the changing of the loop, so that the code pane shows the Ready's own calls again.
func (m *Model) UnselectCall() { m.Viewer.Deselect(frame.SourcePane) }

// resetEditor gives the calls that are off their usual rows, except in a lesson, which can ask for these.
func (m *Model) resetEditor() {
	m.Editor = loopedit.Editor{}
	if m.mode.Lesson() == nil {
		m.Editor.Rows = view.Stages()
	}
}

// solvesLoop reports whether the user changes the loop for a task of a lesson.
func (m *Model) solvesLoop() bool { return m.mode.AwaitsMove(m) && m.HasLoopKeys() && canChangeLoop(m) }

// MakeRoomForLoop gives the focus to a code pane that has a row for each call. It reports whether the panes have changed.
func (m *Model) MakeRoomForLoop() bool {
	page, zoom, showedCode := m.Viewer.Page(), m.Viewer.Zoomed(), m.Viewer.PrefersCode()
	rows := frame.LoopRows * m.Frame().OptionRows()
	hasRoom := func() bool { return m.Layout().Panes[frame.SourcePane].H > rows }
	if !hasRoom() {
		m.Viewer.SetPage(frame.ReadyPage)
		m.Viewer.Zoom(false)
		m.Viewer.PreferCode(true)
	}
	m.Viewer.Focus(frame.SourcePane)
	m.Viewer.Zoom(m.Viewer.Zoomed() || !hasRoom())
	return m.Viewer.Page() != page || m.Viewer.Zoomed() != zoom || m.Viewer.PrefersCode() != showedCode && !m.HasLesson()
}

func (m *Model) LoopRows(loop view.Loop) loopedit.Rows { return m.Editor.Rows.Of(loop) }

// HoldRows keeps a call in the row that it has in a drawn frame. It ignores other items.
func (m *Model) HoldRows(f *frame.Frame, call frame.Item) {
	i := slices.IndexFunc(f.HitAreas, func(a frame.HitArea) bool { return a.Item == call && !a.Rect.Empty() })
	if i < 0 || CallOf(call) == view.NoStage {
		return
	}
	loop, _ := givenLoop(&m.Viewer)
	m.Editor.Top = f.HitAreas[i].Rect.Y
	for _, s := range m.LoopRows(loop) {
		for line, last := nodecode.Find().Of(s); line <= last; line++ {
			if uint64(line) == call.Number {
				return
			}
			m.Editor.Top--
		}
	}
}

// loopHints returns the keys with which the bottom line begins while the user changes the loop, or watches its harm.
func (m *Model) loopHints() (hints []frame.Hint) {
	if m.ShowsHarm() {
		return []frame.Hint{m.Keys.HintFor(keyaction.Leave, m.Within("key", "back to the loop"))}
	}
	if !m.HasLoopKeys() {
		return nil
	}
	if len(m.Hints(keyaction.SwitchCall)) == 0 {
		return m.Hints(keyaction.WhatBreaks)
	}
	return append(m.Hints(m.possibleChanges()...), m.Keys.HintFor(keyaction.Down, m.Within("key", "select")))
}

// possibleChanges returns the actions of loopKeys that do something with the selected line.
func (m *Model) possibleChanges() []keyaction.ID {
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

// loopButtons returns the buttons that replace these keys on a touch screen, nil for none. They stay while a command runs.
func (m *Model) loopButtons() (all []Button) {
	if m.ShowsHarm() {
		return []Button{{keyaction.ChangeLoop.Name(), m.Within("key", "back to the loop")}}
	}
	if !m.HasLoopKeys() || !canChangeLoop(m) {
		return nil
	}
	for _, id := range loopActions {
		all = append(all, m.Keys.ButtonFor(id))
	}
	return all
}
