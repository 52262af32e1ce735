package screen

import (
	"cmp"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/ui/internal/caption/subject"
	"raftviz/walkthrough"
)

// This file moves the heavy frame. Package subject has the rules.

// situation returns everything that decides what the screen is about.
func (v *viewer) situation() subject.Situation {
	t := v.mode.Traits()
	return subject.Situation{
		Steps: subject.Steps{
			Lab: v.trace.lab, Kept: v.trace.kept, Summary: &v.summary, Oldest: v.trace.oldest, At: v.at,
			Plays: v.playing(), Passes: v.inTransit || t.CopiesPlay, Live: t.realTime, Recorded: v.recorded(), InLesson: v.hasLesson(),
			Tick: v.shownTick(),
		},
		Choice: subject.Choice{Framed: v.selected, Pinned: v.pinned, Chosen: v.chosen, Asked: v.asked, Skimmed: v.skimmed, Page: v.page},
	}
}

// selectNode moves the frame to a node. A pin on another node ends.
func (s *selection) selectNode(id view.NodeID) {
	s.selected, s.pinned, s.asked = id, s.pinned && id == s.selected, 0
}

// selectByHand is selectNode for a choice of the user. The frame stays there until they step.
func (s *selection) selectByHand(id view.NodeID) {
	s.selectNode(id)
	s.chosen = true
}

// PinNode selects a node and pins it. With 0, it ends the pin, and selects the node that has acted last.
func (v *viewer) PinNode(id view.NodeID) {
	v.selected, v.pinned = cmp.Or(id, v.selected), id != 0
	v.SelectActingNode()
}

// SelectActingNode selects the node that has acted last, unless a node is pinned.
func (v *viewer) SelectActingNode() { v.selected, v.chosen = v.situation().Acting(), false }

// SelectNodeOf selects the node that the text of a lesson's step is about, unless a node is pinned. ran chooses the text
// about the result.
func (v *viewer) SelectNodeOf(step *walkthrough.Step, ran bool) {
	v.selected, v.chosen = v.situation().ForText(step, ran), false
}

// Pause stops the player, and selects the node that the screen is about.
func (m *Model) Pause() {
	if m.play.On() {
		m.notePause()
	}
	m.play.Pause()
}

// pauseAtStep stops the player because of the shown step, such as a crash, and selects the node of that step.
func (m *Model) pauseAtStep() {
	m.Pause()
	if !m.choosesNode() {
		m.selected = m.situation().AfterLook()
	}
}

// noteLivePause is notePause if a live cluster has paused at the shown step. ran says whether it was running before.
func (m *Model) noteLivePause(ran bool) {
	if ran && !m.clusterRuns() && !m.Past() {
		m.notePause()
	}
}

// notePause moves the frame at a pause, unless the user is about to act on the selected node.
func (m *Model) notePause() {
	if !m.choosesNode() {
		m.selected, m.chosen = m.situation().AtPause(), false
	}
}

// follow moves the frame after a command.
func (v *viewer) follow(out Outcome) {
	if out.stepped && v.isStepping(out) {
		v.chosen = false
	}
	if out.stepped {
		v.asked = 0
	}
	switch {
	case v.chosen && out.Made() > 0:
		v.asked = cmp.Or(v.situation().AskedIn(out.First), v.situation().BesideDownNode())
	case !out.stepped:
	case v.chosen:
		v.asked = v.situation().BesideDownNode()
	case out.Made() == 0:
		v.selected = v.situation().AfterLook()
	default:
		v.selected = v.situation().AfterSteps(out.First)
	}
}

// isStepping reports whether a command has gone to a step or a Ready, so that the user wants to see who acts there. A whole
// tick belongs to all nodes.
func (v *viewer) isStepping(out Outcome) bool {
	goesToStep := out.Spec.Does(command.GoesTo) && !v.byTicks
	return goesToStep || out.isBreak() || out.Spec.Does(command.RunsToReady, command.GoesBackToReady, command.RunsSteps,
		command.GoesForward, command.GoesBack, command.RunsStages, command.RunsReady, command.Explores)
}

// notePace notes whether a command has run past heartbeats, or has led the user to one. before is the step that was shown
// before it.
func (v *viewer) notePace(out Outcome, before int) {
	kind := v.trace.step(v.at).Kind
	stopsAtReady := out.Spec.Does(command.RunsToReady) && kind == view.KindTake
	stopsAtMessage := out.Spec.Does(command.RunsUntil) && kind == view.KindDeliver
	asksForStep := out.isOneStep() || out.isBreak() || out.Spec.Does(command.RunsStages, command.RunsReady)
	isSingle := stopsAtReady || stopsAtMessage || asksForStep || v.Past()
	v.skimmed = v.situation().SkimmedAfter(before, isSingle)
}

// choosesNode reports whether a menu about the selected node is open.
func (m *Model) choosesNode() bool {
	me, ok := m.overlay.(*Menu)
	return ok && me.aboutNode
}
