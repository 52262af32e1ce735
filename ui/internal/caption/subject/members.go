package subject

import (
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/membernews"
	"raftviz/ui/internal/caption/ticksummary"
)

// This file adds to a caption what has happened to the members on the way to its step.

// withMembers adds the news of the members. The news of a Ready or of an idle cluster stays, and other texts stay if they fit.
func (t teller) withMembers(c Caption) Caption {
	news := t.sayMemberNews()
	switch {
	case news == "" || c.Topic == Example:
		return c
	case t.tellsLoss():
		c.reasons = append(c.reasons, news)
		return c
	case c.Topic == Tick && !strings.Contains(news, c.first):
	case t.about.in.WentByStep(t.Arrival): // the other sentences are about the same step
		return Caption{Topic: max(c.Topic, Step), first: news, last: c.last}
	case c.Topic == Ready: // the caption begins with the node of the Ready
		c.first = Sentences(c.first, news)
		return c
	case c.Topic == Idle:
		c.first = Sentences(news, c.first)
		return c
	}
	return Caption{Topic: max(c.Topic, Step), first: news, optional: c.first, last: c.last}
}

// tellsLoss reports whether the caption is about an entry that a node has lost, which comes before all other news.
func (t teller) tellsLoss() bool {
	in := t.about.in
	if in.isAboutTick() {
		return in.Tick.HasLoss()
	}
	at := in.ownStep().Step
	return t.Narrates && in.ownStep().Kind == view.KindControl && ticksummary.Of(in.Kept, at-1, at).HasLoss()
}

func (t teller) sayMemberNews() string {
	return Sentences(say.Each(t.memberNews(), func(text *say.Text) string { return t.Say(text) })...)
}

// memberNews returns the sentences about the steps since the place at which the user's key stops before.
func (t teller) memberNews() []*say.Text {
	in := t.about.in
	switch to := in.ownStep().Step; {
	case in.Plays || in.Recorded || to <= in.Oldest:
	case in.isAboutTick():
		return membernews.InSteps(in.Kept.Step, in.Oldest, max(in.Tick.Before.Step, in.Oldest, in.At-maxMemberSteps), in.At)
	case t.Line.GoesByReady():
		return membernews.SinceReady(in.Kept.Step, in.Oldest, in.previousTake(to), to)
	case in.WentByStep(t.Arrival), t.Narrates && in.Kept.Step(to).Kind == view.KindControl:
		return membernews.SinceReady(in.Kept.Step, in.Oldest, to-1, to)
	}
	return nil
}

// maxMemberSteps limits the steps of a tick that are read. Nodes that answer each other for ever can make more.
const maxMemberSteps = 10 * frame.LookBack

// previousTake returns the step before `at` that has taken the last Ready. It passes those with only heartbeats, as the key
// for the next Ready does, unless the key has stopped at one. It ends at a request, which had its own caption.
func (s Steps) previousTake(at int) int {
	shown := s.Kept.Step(at)
	isAtHeartbeats := shown.Kind == view.KindTake && shown.NewReady() == nil
	oldest := max(s.Oldest, at-maxMemberSteps)
	for at--; at > oldest; at-- {
		step := s.Kept.Step(at)
		isStop := step.NewReady() != nil || isAtHeartbeats && step.Kind == view.KindTake
		if isStop || step.Kind == view.KindRequest || step.Kind == view.KindMember {
			break
		}
	}
	return max(at, oldest)
}
