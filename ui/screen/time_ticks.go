package screen

import (
	"errors"
	"fmt"
	"slices"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/subject"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/screen/keyaction"
)

// This file has the keys that go by whole ticks, and decides when the box of the tick replaces the Ready.

// NextTick goes to the end of the next tick, or of the unfinished one. A live cluster that runs only pauses.
func NextTick(m *Model) {
	m.inTurn(func(m *Model) {
		if m.clusterRuns() && !m.Past() {
			TogglePlay(m)
			return
		}
		from, next := m.at, ticksummary.Next(m.trace.kept, m.at, m.trace.newest())
		m.Pause()
		m.noteDeparture(byTick)
		goToTick(m, next)
		// A live cluster can wait for a message that TCP has lost. Then the tick never comes to rest.
		if isStuck := m.mode.Traits().realTime && m.at == from && !m.Busy() && !m.status.Error; isStuck {
			goToTick(m, next+1)
		}
	})
}

// TickEndAfter returns the first later step in which a tick has ended, or else the newest one.
func (m *Model) TickEndAfter(step int) int {
	next := ticksummary.Next(m.trace.kept, step, m.trace.newest())
	if tick := m.trace.kept.Tick(next, m.trace.newest()); tick.Number >= next {
		return tick.Last
	}
	return m.trace.newest()
}

func goToTick(m *Model, number int) { look(fmt.Sprintf("goto tick %d", number))(m) }

// endsWithLastNode reports whether the last running node has stopped in the steps of a tick, such as by applying its own
// removal. That is what the tick has done, and no mistake of the user.
func (m *Model) endsWithLastNode(out Outcome) bool {
	_, isViolation := errors.AsType[*cluster.Violated](out.Err)
	isAnyUp := slices.ContainsFunc(m.view().Nodes, func(n *view.Node) bool { return !n.Down() })
	return subject.GoesByTick(out.Line) && out.Made() > 0 && !isAnyUp && !isViolation && m.problemOf(out) == ""
}

func (m *Model) sayLastNodeStopped() string {
	text := m.T("the last running node has stopped, so the clock stands still")
	if id, _ := m.nodeToRestart(); id != 0 {
		return m.joined(text, m.howToRestart())
	}
	return text
}

// tickAll begins a tick, and shows what that does to the timers.
func tickAll(m *Model) {
	m.ShowTicks(true)
	m.Run("tick all")
}

func previousTick(m *Model) {
	if m.retrace(byTick) {
		return
	}
	m.ShowTicks(true)
	m.lookAt(ticksummary.Begin(m.trace.kept, m.at))
}

// previousReady opens the first Ready of a whole tick that has more than heartbeats, and otherwise goes to the previous Ready.
// The command skips heartbeats, but they are all that most ticks have to show.
func previousReady(m *Model) {
	if m.retrace(byReady) {
		return
	}
	isBetweenHeartbeats := m.byTicks || takesHeartbeats(m.trace.step(m.at))
	var earlier []ticksummary.Ready
	tick := ticksummary.At(m.trace.kept, m.at)
	if tick != nil {
		earlier = slices.DeleteFunc(tick.Readies, func(rd ticksummary.Ready) bool { return rd.Step == m.at })
	}
	switch {
	case len(earlier) > 0 && tick.Phase == ticksummary.Ended && m.byTicks:
		openReady(m, earlier[ticksummary.FirstNews(earlier)].Step)
	case len(earlier) > 0 && isBetweenHeartbeats:
		openReady(m, earlier[len(earlier)-1].Step)
	default:
		look("prev")(m)
	}
}

// readyAfterHeartbeats returns the step of the next Ready of the tick, if the shown step takes one with only heartbeats.
// It returns 0 otherwise.
func (m *Model) readyAfterHeartbeats() int {
	if !takesHeartbeats(m.trace.step(m.at)) || m.recorded() {
		return 0
	}
	if later := ticksummary.Of(m.trace.kept, m.at, m.TickEndAfter(m.at)).Readies; later != nil {
		return later[0].Step
	}
	return 0
}

func takesHeartbeats(s *view.Step) bool { return s.Kind == view.KindTake && s.NewReady() == nil }

// openReady shows the step that takes a Ready.
func openReady(m *Model, step int) {
	m.ShowTicks(false)
	m.lookAt(step)
}

// clickTickBox goes to a Ready in the list of the box, or to a column of its chart.
func clickTickBox(m *Model, item frame.Item) {
	if item.Node != 0 {
		openReady(m, item.Step)
	} else {
		m.lookAt(item.Step)
	}
}

// whyNoTicks returns why the steps have no ticks, "" if they have some.
func whyNoTicks(m *Model) string {
	if !m.view().IsRecorded() {
		return ""
	}
	return m.F("the files have no ticks; %s and %s show their steps", m.KeyOf(keyaction.Back), m.KeyOf(keyaction.Forward))
}

// WhyNoNextTick returns why NextTick can do nothing, "" if it can.
func WhyNoNextTick(m *Model) string {
	if why := whyBusyWithOther(m); why != "" || m.Past() {
		return why
	}
	return whyFixed(m)
}

// ShowTicks lets the box of the tick replace the Ready, or brings the Ready back.
func (s *selection) ShowTicks(on bool) {
	s.byTicks, s.resumesTicks = on, false
	if on && s.page == frame.ClusterPage && s.hasFocusOnCode() {
		s.focus[s.page], s.zoom = frame.NoPane, false
	}
}

// goesByTicks reports whether the user's size of step is a tick, also while a waiting Ready covers the timers.
func (s *selection) goesByTicks() bool { return s.byTicks || s.resumesTicks }

func (s *selection) hasFocusOnCode() bool {
	return s.focus[s.page] == frame.SourcePane || s.focus[s.page] == frame.StagesPane
}

// showsTickBox reports whether the box of the tick stands in the place of the Ready.
func (s *selection) showsTickBox() bool {
	return s.byTicks && s.page == frame.ClusterPage && !s.hasFocusOnCode()
}

// noteStepSize notes whether a command has gone by ticks, or by smaller steps. Other commands keep the size.
func (v *viewer) noteStepSize(out Outcome) {
	step := v.trace.step(v.at)
	n := step.View.Node(step.Node)
	isInReady := step.Kind.IsWork() && step.Kind != view.KindDeliver
	leadsToReady := n != nil && n.ReadyWaiting
	if v.resumesTicks && out.Made() > 0 {
		v.ShowTicks(true)
	}
	switch {
	case out.isBreak() && (isInReady || leadsToReady): // the timers would hide it
		v.ShowTicks(false)
	case subject.GoesByTick(out.Line) && (out.Err == nil || out.stepped):
		v.ShowTicks(true)
	case out.Spec.Does(command.RunsToReady, command.GoesBackToReady, command.RunsSteps, command.GoesForward, command.GoesBack,
		command.RunsStages, command.RunsReady, command.SetsLoop, command.TracesStep, command.Explores):
		v.ShowTicks(false)
	}
}

// uncoverWaitingReady takes the timers off a box that has no room for both, if a request or the tick of one node has left a
// Ready waiting. The caption speaks of that Ready.
func (m *Model) uncoverWaitingReady(out Outcome) {
	step := m.trace.step(m.at)
	isRequest := step.Kind == view.KindRequest || step.Kind == view.KindMember
	isSingleTick := out.Spec.Does(command.TicksNodes) && !(subject.Arrival{Line: out.Line}).TickedAll()
	if !m.showsTickBox() || m.hasLesson() || out.Made() == 0 {
		return
	}
	n := step.View.Node(step.Node)
	if leavesReady := (isRequest || isSingleTick) && n != nil && n.ReadyWaiting; leavesReady && m.Layout().Aside.Empty() {
		m.ShowTicks(false)
		m.resumesTicks = true
	}
}

// tickCache keeps the last summary, because an update asks for it several times.
type tickCache struct {
	lab        *cluster.Lab
	oldest, at int
	summary    *ticksummary.Summary
}

// shownTick returns the summary of the shown tick, nil unless the user goes by ticks.
func (v *viewer) shownTick() *ticksummary.Summary {
	if !v.byTicks || v.trace.len == 0 {
		return nil
	}
	return v.tickOfStep()
}

// tickOfStep returns the summary of the tick of the shown step, up to that step.
func (v *viewer) tickOfStep() *ticksummary.Summary {
	if c := v.tick; c.lab != v.trace.lab || c.oldest != v.trace.oldest || c.at != v.at {
		if c.lab != v.trace.lab {
			c.summary = nil
		}
		v.tick = tickCache{v.trace.lab, v.trace.oldest, v.at, ticksummary.Update(c.summary, v.trace.kept, v.at)}
	}
	return v.tick.summary
}

// tickAdvice offers the key for a whole tick after a command that has only moved timers.
func tickAdvice(m *Model) string {
	if !m.offersKey(keyaction.NextTick) || !m.Allows(keyaction.NextTick.Name()) {
		return ""
	}
	if ticksummary.Next(m.trace.kept, m.at, m.trace.newest()) == m.view().Tick {
		return m.F("Press %s to finish the tick.", m.KeyOf(keyaction.NextTick))
	}
	return m.F("Press %s for a whole tick.", m.KeyOf(keyaction.NextTick))
}
