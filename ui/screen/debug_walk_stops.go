package screen

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/breakpoint"
	"raftviz/cluster/command"
	"raftviz/cluster/debuggee/linelog"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/pane/linewalk"
)

// This file has the breakpoints and watches on the lines of a program. The session stops only between steps, so the screen finds
// the lines within the shown step.

// lineStop is a line at which a breakpoint or a watch stops.
type lineStop struct {
	node view.NodeID
	line *linelog.Line
}

// breakpointAt returns the first breakpoint or watch that stops at a line, nil for none.
func (m *Model) breakpointAt(id view.NodeID, line *linelog.Line) *breakpoint.Breakpoint {
	for i, b := range m.Viewer.State().Breakpoints {
		if b.StopsAt(id, line) {
			return &m.Viewer.State().Breakpoints[i]
		}
	}
	return nil
}

// stopsOfStep returns the stops of the shown step before and after the place of the walk, node by node. Without a place, all of
// them come after it.
func (m *Model) stopsOfStep() (before, after []lineStop) {
	if !m.Viewer.RecordsLines() {
		return nil, nil
	}
	for _, n := range m.Viewer.View().Nodes {
		log := m.logOf(n.ID)
		for _, line := range log.Lines[log.First(m.Viewer.At()):log.First(m.Viewer.At()+1)] {
			if line == m.walk.line {
				before, after = after, nil
			} else if m.breakpointAt(n.ID, line) != nil {
				after = append(after, lineStop{n.ID, line})
			}
		}
	}
	return before, after
}

// breakpointAfterStep returns the breakpoint at the statement that the loop of a node runs after the shown step, nil for none. The
// session has stopped for it already, but a walk in this step has not come there yet.
func (m *Model) breakpointAfterStep(id view.NodeID) *breakpoint.Breakpoint {
	rd := m.Viewer.View().Node(id).Ready
	for i, b := range m.Viewer.State().Breakpoints {
		if rd != nil && b.Point != nil && b.Point.IsAtLine(id, filepath.Base(rd.Code.File), rd.Code.Next()) {
			return &m.Viewer.State().Breakpoints[i]
		}
	}
	return nil
}

// nameStop returns the sentence about a breakpoint at the line of the walk, "" for nil.
func (m *Model) nameStop(b *breakpoint.Breakpoint) string {
	switch {
	case b == nil:
		return ""
	case b.IsWatch():
		return m.F("Watch %d: this line changes %s.", b.Number, strings.TrimPrefix(b.Text, "var "))
	}
	return m.F("Breakpoint %d is here.", b.Number)
}

// stopsInLinesOf reports whether the shown step has a stop to which a walk on a node comes by itself.
func (m *Model) stopsInLinesOf(id view.NodeID) bool {
	_, stops := m.stopsOfStep()
	return slices.ContainsFunc(stops, func(s lineStop) bool { return s.node == id }) || m.breakpointAfterStep(id) != nil
}

// walkToStop opens the walk at the line for which a command has just stopped. The status keeps the reason.
func (m *Model) walkToStop() {
	if !m.Status.Current().Paused || m.Busy() || m.walk.placeIn(m) != nil {
		return
	}
	stopped := m.Status.Current()
	_, stops := m.stopsOfStep()
	if m.Status.Command().Is(runBack) {
		slices.Reverse(stops)
	}
	if len(stops) > 0 {
		m.openWalk(stops[0].node, stops[0].line, "")
		m.Status.Show(stopped)
	}
}

// stopsWithinStep takes the place of "continue" and "rewind" if the shown step has a further stop, and reports whether it has. Without
// a walk, the user stands before the lines of a step that they have caused, and after those of any other step.
func (m *Model) stopsWithinStep(line command.Line) bool {
	isForward, isBack := line.Is(runForward), line.Is(runBack)
	if !isForward && !isBack || !m.Viewer.RecordsLines() {
		return false
	}
	before, after := m.stopsOfStep()
	if cause := linewalk.Cause(m.Viewer.Step, m.Viewer.At(), m.Viewer.At(), m.Viewer.Selected(), false); m.walk.placeIn(m) == nil && cause == nil {
		before, after = after, nil
	}
	stops := after
	if isBack {
		slices.Reverse(before)
		stops = before
	}
	switch walk := m.shownWalk(); {
	case len(stops) > 0:
		m.openWalk(stops[0].node, stops[0].line, m.nameStop(m.breakpointAt(stops[0].node, stops[0].line)))
	case isForward && walk != nil && m.breakpointAfterStep(walk.Node) != nil:
		m.walkAfterStep(m.nameStop(m.breakpointAfterStep(walk.Node)))
	default:
		return false
	}
	return true
}

// offerWatches returns a heading and the items that watch the variables which the walk's line uses, or the selected one. The keys are
// digits from firstKey on.
func offerWatches(m *Model, firstKey int) []Item {
	var variables []linelog.Variable
	if item := m.Viewer.Cursor(m.Viewer.Pane()); item.Kind == frame.Variable {
		variables = slices.DeleteFunc(m.variablesAtRest(), func(v linelog.Variable) bool { return v.Name != item.Name })
	} else if p := m.shownWalk(); p != nil {
		variables = slices.DeleteFunc(slices.Clone(p.Line().Variables()), func(v linelog.Variable) bool { return !v.IsUsed && !v.IsChanged })
	}
	items := variableWatchItems(m.T("pause when a variable changes"), variables)
	for i := 1; i < len(items) && firstKey+i-1 <= 9; i++ {
		items[i].Key = strconv.Itoa(firstKey + i - 1)
	}
	return items
}

// variablesAtRest returns a copy of the selected node's variables after the shown step.
func (m *Model) variablesAtRest() []linelog.Variable {
	if !m.Viewer.RecordsLines() || m.logOf(m.Viewer.Selected()).After(m.Viewer.At()) == nil {
		return nil
	}
	return slices.Clone(m.Viewer.Lab().Lines(m.Viewer.Selected()).Variables(m.Viewer.At()))
}

// variableWatchItems returns a heading and an item for each variable that can be watched, nil if none can.
func variableWatchItems(heading string, variables []linelog.Variable) []Item {
	items := []Item{{Does: heading, IsHeading: true}}
	for _, v := range variables {
		name, _, _ := strings.Cut(v.Name, "[") // of the map or the slice
		it := Item{Does: name, Line: "watch var " + name}
		_, err := it.command().Command()
		isListed := slices.ContainsFunc(items, func(other Item) bool { return other.Line == it.Line })
		if err == nil && !isListed && !v.IsConstant {
			items = append(items, it)
		}
	}
	return dropEmptyGroups(items)
}
