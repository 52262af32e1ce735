package screen

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/act"
	"raftviz/ui/story"
)

// This file decides when the status row has the caption of a Ready, and when it has a hint.

// wentByReady reports whether "next" or "prev" has led to the shown step.
func (m *Model) wentByReady() bool { return goesByReady(m.status.Line) }

func goesByReady(line string) bool {
	return command.SpecOf(line).Does(command.RunsToReady, command.GoesBackToReady)
}

// endedIdle reports whether "next" has found the cluster idle at the shown step.
func (m *Model) endedIdle() bool {
	if !m.wentByReady() {
		return false
	}
	_, idle := m.trace.lab.Idle(m.at)
	return idle || m.stoodStill
}

// readyCaption returns the caption of the Ready that the shown step takes or processes, "" for none. It gives way to the
// story if a stage has brought news, and while the cluster plays, because nobody could read each one.
func (m *Model) readyCaption() string {
	at := m.trace.kept.BeforeArrivals(m.at)
	s := m.trace.step(at)
	if m.play.On() || !s.Kind.IsWork() || s.Message != nil {
		return ""
	}
	if shown := m.readyNode(); shown != s.Node {
		if s.NewReady() == nil || !m.pinned {
			return ""
		}
		return m.F("%v has taken a Ready, but the screen stays on %v. Press %s to see it.", s.Node, shown, m.KeyOf(act.FollowNode))
	}
	steps := frame.ReadySteps(m.trace.step, s.Node, m.trace.oldest, at)
	if len(steps) == 0 || m.keptReady(s.Node) != nil {
		return ""
	}
	if take := steps[0].Step; take != at {
		if now := m.storyAt(at); now.Ended || now.Text.String() != m.storyAt(take).Text.String() {
			return ""
		}
	}
	return m.Say(story.ReadyAt(m.trace.step, m.trace.oldest, steps[0].Step))
}

// endOfRead says how a read has ended in the steps that "next" has passed since the previous Ready, "" if none has.
func (m *Model) endOfRead() string {
	if !m.wentByReady() {
		return ""
	}
	last := m.trace.kept.BeforeArrivals(m.at)
	for at := last; at >= max(m.trace.oldest, last-frame.LookBack); at-- {
		s := m.trace.step(at)
		if at < last && s.NewReady() != nil {
			break
		}
		if i := slices.IndexFunc(s.Events, endsRead); i >= 0 {
			return m.F("The %s.", m.Say(say.Cut(m.Say(s.Events[i]), maxReadValue)))
		}
	}
	return ""
}

func endsRead(e view.Event) bool {
	return (e.Kind == view.Acknowledged || e.Kind == view.Abandoned) && e.Subject.(*view.Request).Kind == view.ReadRequest
}

// tell gives a screen without a narrator the caption of the Ready or the step to which the user has gone. It tells no
// story, because that would give away the answers of a lesson.
func (labMode) tell(m *Model, _ int) {
	ready := ""
	if m.wentByReady() {
		ready = m.readyCaption()
	}
	switch {
	case m.endedIdle():
		m.explain(sentences(m.sayIdle(), whatIdleCanDo(m)))
	case ready != "":
		m.explain(sentences(ready, m.endOfRead()))
	case m.status.Note == "", m.mode.Traits().ReadOnly && m.wentByStep(): // the header of a recording has the position
		m.tellStep()
	}
}

// shownHints has the step at which each hint was shown first.
type shownHints map[string]int

// once returns a hint for the step `at`, "" if it was shown at another step.
func (h *shownHints) once(at int, hint string) string {
	if first, shown := (*h)[hint]; shown && first != at {
		return ""
	}
	if *h == nil {
		*h = shownHints{}
	}
	(*h)[hint] = at
	return hint
}
