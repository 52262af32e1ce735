package screen

import (
	"errors"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
)

// This file lets the selection, the pace and the way back follow a command that has ended.

// follow moves the frame after a command.
func (out Outcome) follow(m *Model) {
	m.Viewer.Follow(out.First, out.Made(), out.stepped, out.isStepping(&m.State))
}

// isStepping reports whether a command has gone to a step or a Ready, so that the user wants to see who acts there. A whole
// tick belongs to all nodes.
func (out Outcome) isStepping(m *State) bool {
	goesToStep := out.Spec.Does(command.GoesTo) && !m.Viewer.ByTicks()
	return goesToStep || out.IsBreak() || out.Spec.Does(command.RunsToReady, command.GoesBackToReady, command.RunsSteps,
		command.GoesForward, command.GoesBack, command.RunsStages, command.RunsReady, command.Explores)
}

// notePace notes whether a command has run past heartbeats, or has led the user to one. before is the step that was shown
// before it.
func (out Outcome) notePace(m *Model, before int) {
	kind := m.Viewer.Step(m.Viewer.At()).Kind
	stopsAtReady := out.Spec.Does(command.RunsToReady) && kind == view.KindTake
	stopsAtMessage := out.Spec.Does(command.RunsUntil) && kind == view.KindDeliver
	isOneStep := out.Spec.Does(command.RunsSteps, command.GoesForward) && out.Text == out.Spec.Name // it has no count
	asksForStep := isOneStep || out.IsBreak() || out.Spec.Does(command.RunsStages, command.RunsReady)
	isSingle := stopsAtReady || stopsAtMessage || asksForStep || m.Viewer.Past()
	m.Viewer.NotePace(before, isSingle)
}

// choosesNode reports whether a menu about the selected node is open.
func (m *State) choosesNode() bool {
	me, ok := m.Overlay.(*Menu)
	return ok && me.AboutNode
}

func (cs *captions) arrival(m *State) subject.Arrival {
	return subject.Arrival{Line: m.Status.Command(), ByKey: m.Status.Current().Line != "" && m.Status.Echo() == "", StoodStill: cs.stoodStill, From: cs.cameFrom}
}

// deselectSpaceTime deselects the item of the space-time view if it is not visible any more. The
// view shows only the steps around the current one.
func (m *Model) deselectSpaceTime() {
	const p = frame.SpaceTimePane
	m.Viewer.Scroll(p, 0)
	if m.Viewer.Item(p) != (frame.Item{}) && (m.Viewer.Page() != frame.SpaceTimePage || m.Width == 0 || m.Drawn().Tops[p] != 0) {
		m.Viewer.Deselect(p)
	}
}

// noteDeparture keeps the picture. The caller then runs one command that goes forward.
func (t *trail) noteDeparture(m *Model, by stride) {
	t.pending = &departure{
		stride: by, from: m.Viewer.At(),
		choice: m.Viewer.Choice(), byTicks: m.Viewer.ByTicks(), status: m.Status.Current(), caption: m.Status.Caption(),
	}
}

// extend updates the trail after a command, which has ended at the step `at`.
func (t *trail) extend(out Outcome, at int) {
	d, last := t.pending, len(t.departures)-1
	t.pending = nil
	switch {
	case d != nil && at > d.from:
		d.to = at
		t.retraced = t.retraced[:max(len(t.retraced)-1, 0)]
		t.departures = append(t.departures[max(len(t.departures)-maxDepartures, 0):], *d)
	case last < 0 || !out.stepped:
	case t.departures[last].from == at && out.Spec.Does(command.GoesTo):
		t.departures, t.retraced = t.departures[:last], append(t.retraced, t.departures[last])
	default:
		t.departures, t.retraced = nil, nil
	}
}

// endsWithLastNode reports whether the last running node has stopped in the steps of a tick, such as by applying its own
// removal. That is what the tick has done, and no mistake of the user.
func (out Outcome) endsWithLastNode(m *State) bool {
	_, isViolation := errors.AsType[*cluster.Violated](out.Err)
	isAnyUp := slices.ContainsFunc(m.Viewer.View().Nodes, func(n *view.Node) bool { return !n.Down() })
	hasTicked := out.GoesByTick() && out.Made() > 0
	return hasTicked && !isAnyUp && !isViolation && out.problem(m) == ""
}

func (m *Model) sayLastNodeStopped() string {
	text := m.T("the last running node has stopped, so the clock stands still")
	if id, _ := NodeToRestart(&m.Viewer); id != 0 {
		return m.Status.Join(text, m.HowToRestart())
	}
	return text
}

// noteStepSize notes whether a command has gone by ticks, or by smaller steps. Other commands keep the size.
func (out Outcome) noteStepSize(m *Model) {
	step := m.Viewer.Step(m.Viewer.At())
	n := step.View.Node(step.Node)
	isInReady := step.Kind.IsWork() && step.Kind != view.KindDeliver
	leadsToReady := n != nil && n.ReadyWaiting
	if isSuspended := m.Viewer.GoesByTicks() && !m.Viewer.ByTicks(); isSuspended && out.Made() > 0 {
		m.Viewer.ShowTicks(true)
	}
	switch {
	case out.IsBreak() && (isInReady || leadsToReady): // the timers would hide it
		m.Viewer.ShowTicks(false)
	case out.GoesByTick() && (out.Err == nil || out.stepped):
		m.Viewer.ShowTicks(true)
	case out.Spec.Does(command.RunsToReady, command.GoesBackToReady, command.RunsSteps, command.GoesForward, command.GoesBack,
		command.RunsStages, command.RunsReady, command.SetsLoop, command.TracesStep, command.Explores):
		m.Viewer.ShowTicks(false)
	}
}

// uncoverWaitingReady takes the timers off a box that has no room for both, if a request or the tick of one node has left a
// Ready waiting. The caption speaks of that Ready.
func (out Outcome) uncoverWaitingReady(m *Model) {
	step := m.Viewer.Step(m.Viewer.At())
	isRequest := step.Kind == view.KindRequest || step.Kind == view.KindMember
	isSingleTick := out.Spec.Does(command.TicksNodes) && !out.TicksAll()
	if !m.Viewer.ShowsTickBox() || m.HasLesson() || out.Made() == 0 {
		return
	}
	n := step.View.Node(step.Node)
	hasWaitingReady := n != nil && n.ReadyWaiting
	if (isRequest || isSingleTick) && hasWaitingReady && m.Layout().Aside.Empty() {
		m.Viewer.SuspendTicks()
	}
}
