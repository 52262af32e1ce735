package screen

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/view"
	"raftviz/cluster/why"
	"raftviz/ui/grid"
	"raftviz/ui/internal/act"
	"raftviz/ui/story"
)

// This file has the sentence about a single step, and joins it with the other parts of a caption.

// maxCaption is the number of columns that fit into two rows of a screen of 80 columns.
const maxCaption = 145

// sentences joins the texts that are not "".
func sentences(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(s string) bool { return s == "" }), " ")
}

func fits(texts ...string) bool { return grid.Width(sentences(texts...)) <= maxCaption }

// around joins three texts. It leaves out the middle one if the caption would be too long.
func around(first, optional, last string) string {
	if !fits(first, optional, last) {
		optional = ""
	}
	return sentences(first, optional, last)
}

// wentByStep reports whether the last command was about the shown step, and not about a state or a Ready.
func (m *Model) wentByStep() bool {
	spec := command.SpecOf(m.status.Line)
	goesFar := m.wentByReady() || spec.Does(command.Settles, command.RunsUntil, command.RunsTicks)
	return spec != nil && !spec.Checks && !goesFar && !m.play.On()
}

// stepCaption says what the shown step has done, if the user has gone to that step. Otherwise it returns "".
func (m *Model) stepCaption() string {
	switch {
	case !m.wentByStep() || m.at == 0: // step 0 starts all nodes
		return ""
	case m.status.Line == m.row(act.TickAll).line:
		return m.T("Each node that is up has ticked.")
	}
	return m.sayStep(m.trace.kept.BeforeArrivals(m.at))
}

func (m *Model) sayStep(at int) string {
	if text := story.Step(&m.trace.step(max(at-1, m.trace.oldest)).View, m.trace.step(at)); text != nil {
		return m.Say(text)
	}
	if news := m.newsOf(at); news != "" {
		return m.F("%s.", grid.Clip(news, maxCaption-1))
	}
	return ""
}

// tellStep shows a caption that has only the shown step.
func (m *Model) tellStep() {
	text := m.stepCaption()
	if text == "" && m.status.Line != "" && m.echo == "" && !m.play.On() { // a key must have an answer
		text = m.sayStep(m.at)
	}
	if text == "" {
		m.dropExplanation()
		return
	}
	m.explain(text)
}

// withStage adds to the caption of a Ready what the node has just done with it, or must do. ready can be "".
func (m *Model) withStage(ready string) string {
	s := m.trace.step(m.trace.kept.BeforeArrivals(m.at))
	switch {
	case ready == "" || m.readyNode() != s.Node:
		return ready
	case s.Kind == view.KindTake:
		return around(ready, m.Say(story.Duty(s)), "")
	case !m.wentByStep():
		return ready
	}
	return around("", ready, m.stepCaption())
}

// withStory returns the sentence about the shown step, and then that of the story if it leaves room for the advice. If the
// step has changed the story, the story is about the step already.
func (m *Model) withStory(sentence, advice string) string {
	step := m.stepCaption()
	switch {
	case step == "" || sentence != "" && m.changedStory():
		return sentence
	case fits(step, sentence, advice):
		return sentences(step, sentence)
	}
	return step
}

// changedStory reports whether the shown step has changed the story, or ended it. A command that changes the cluster in
// several steps, such as "restart", counts as one step.
func (m *Model) changedStory() bool {
	before, now := max(m.at-1, m.trace.oldest), m.trace.step(m.at)
	if spec := command.SpecOf(m.status.Line); !spec.OfSession() && !spec.Does(command.RunsSteps) {
		for before > m.trace.oldest && m.trace.step(before).Command == now.Command {
			before--
		}
	}
	was, is := m.storyAt(before), m.storyAt(m.at)
	return is.Ended && !was.Ended || m.Say(was.Text) != m.Say(is.Text)
}

// waitsForTick reports whether the story goes on, but the next step of the schedule is a tick.
func (m *Model) waitsForTick() bool {
	v := m.view()
	works := func(n *view.Node) bool {
		return n.BusyLane() != view.NoLane || n.Up && n.ReadyWaiting && n.StalledTicks == 0
	}
	isDue := func(f view.InFlight) bool { return int(f.Due) <= v.Tick }
	if slices.ContainsFunc(v.Nodes, works) || slices.ContainsFunc(v.Messages, isDue) {
		return false
	}
	now := m.storyAt(m.at)
	return now.Text != nil && !now.Ended
}

// sayIdle says that "next" has found no work. A cluster that cannot commit is stuck, and its clock goes on.
func (m *Model) sayIdle() string {
	if why.AvailabilityOf(m.view()).State != why.Available {
		return m.T("No new Ready has come in two election timeouts.")
	}
	return m.T("The cluster is idle.")
}

// whatIdleCanDo names the keys that change an idle cluster.
func whatIdleCanDo(m *Model) string {
	if m.offersKey(act.Put) && m.Allows(act.Put.Name()) {
		return m.F("Press %s to write a key, or %s to watch the heartbeats.", m.KeyOf(act.Put), m.KeyOf(act.Play))
	}
	return m.F("Press %s to watch the heartbeats.", m.KeyOf(act.Play))
}
