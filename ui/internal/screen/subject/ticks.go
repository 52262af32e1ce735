package subject

import (
	"slices"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/internal/pane/ticksummary"
)

// This file has the captions of whole ticks, and of the commands that only move timers.

// GoesByTick reports whether a command ends with a whole tick: "goto tick N", or "run TICKS settled".
func GoesByTick(line string) bool {
	if !command.SpecOf(line).Does(command.RunsTicks, command.GoesTo) { // other lines can be very long
		return false
	}
	c, err := command.Parse(line)
	if err != nil {
		return false
	}
	to, _ := c.Args["STEP"].(command.Moment)
	return to.IsTick || c.Args["settled"] == true
}

// isAboutTick reports whether the user goes by ticks, and looks at the end of one.
func (s Steps) isAboutTick() bool {
	return s.Tick != nil && s.Tick.Phase == ticksummary.Ended && s.At > 0
}

// nodeOfTick returns the node of the tick's most important event, or else the framed one. Keys could not act on a node that is down.
func (s Situation) nodeOfTick() view.NodeID {
	if news := s.Tick.News(); len(news) > 0 && news[0].Node != 0 && s.view().Node(news[0].Node).Up {
		return news[0].Node
	}
	return s.Framed
}

// wholeTick returns the caption of the tick: its most important event, and the next ones while they fit.
func (t teller) wholeTick() Caption {
	tick := t.about.in.Tick
	texts := say.Each(tick.News(), func(n ticksummary.News) *say.Text { return n.Text })
	if len(texts) == 0 {
		texts = tick.Routine()
	} else {
		texts = slices.Insert(texts, 1, ticksummary.DiskWaits(tick.After)...)
	}
	if story := t.skippedChange(); story != nil {
		texts = append([]*say.Text{story}, texts...) // the tick's own news only say that the entry is committed
	}
	c := Caption{Topic: Tick, first: t.Say(texts[0])}
	for _, text := range texts[1:] {
		if !fits(c.first, c.optional, t.Say(text)) {
			break
		}
		c.optional = Sentences(c.optional, t.Say(text))
	}
	return c
}

// skippedChange returns the story if a node has skipped a committed membership change in the tick, and else nil.
func (t teller) skippedChange() *say.Text {
	in := t.about.in
	refusals := in.Summary.RefusalsUpTo(in.At)
	if n := len(refusals); !t.Narrates || n == 0 || refusals[n-1].Index == 0 || refusals[n-1].Step <= in.Tick.Before.Step {
		return nil
	}
	return in.StoryAt(in.At).Text
}

// onlyTimers returns the caption of the command "tick": what its ticks have decided, and what waits now.
func (t teller) onlyTimers() Caption {
	in := t.about.in
	before := in.At
	isOwnTick := func(s *view.Step) bool { return s.Kind == view.KindTick && s.Command == in.Kept.Step(in.At).Command }
	for before > in.Oldest && isOwnTick(in.Kept.Step(before)) {
		before--
	}
	first := t.step()
	if news := ticksummary.Of(in.Kept, before, in.At).News(); len(news) > 0 {
		first = t.Say(news[0].Text)
	}
	return Caption{Topic: Timers, first: Sentences(first, t.Say(ticksummary.Waiting(in.view(), t.about.Node)))}
}
