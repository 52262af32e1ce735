package subject

import (
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/readycause"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/story"
)

// This file adds to a caption why the leader sends what it sends, and what was unusual.

// causes finds no reason if the caption must not explain, or if nobody could read it.
func (t teller) causes() readycause.Finder {
	in := t.about.in
	if !t.Narrates || in.Plays || in.Lab == nil {
		return readycause.Finder{}
	}
	return readycause.At(in.Lab.Kept(), in.At)
}

// withReasons adds the reasons of the tick, of the Ready, of the shown step, or of the steps that the last command has run.
func (t teller) withReasons(c Caption) Caption {
	var reasons []readycause.Reason
	switch in := t.about.in; c.Topic {
	case Example, Idle, Timers:
	case Tick:
		reasons = t.causes().Reasons(in.Tick.Before.Step)
	case Ready:
		reasons = t.reasonsOfReady()
	default:
		reasons = t.causes().Reasons(t.beginOfReasons())
	}
	if len(reasons) > 0 {
		c.Topic = max(c.Topic, Step)
		c.reasons = append(c.reasons, say.Each(reasons, func(r readycause.Reason) string { return t.Say(r.Text) })...)
	}
	c.room = t.Room
	return c
}

// withUnusual adds the newest unusual input on the way to the shown step.
func (t teller) withUnusual(c Caption) Caption {
	if text := t.unusual(c.first + c.optional); text != nil && c.Topic != Example {
		c.Topic, c.reasons = max(c.Topic, Step), slices.Insert(c.reasons, 0, t.Say(text))
	}
	return c
}

// unusual returns nil for nothing. It skips the events that the text `told` has. Package membernews tells of ignored
// snapshots, and a tick of ignored heartbeats and vote requests.
func (t teller) unusual(told string) *say.Text {
	in, from := t.about.in, t.beginOfReasons()
	if in.isAboutTick() {
		from = in.Tick.Before.Step
	} else if t.Line.GoesByReady() {
		from = in.previousTake(in.ownStep().Step)
	}
	return t.causes().Unusual(from, func(s *view.Step) bool {
		return slices.ContainsFunc(s.Events, func(e view.Event) bool {
			if e.Kind != view.Ignored && e.Kind != view.VoteIgnored {
				return false
			}
			isOfTick := in.isAboutTick() && (s.Message.Type == raftpb.MsgHeartbeat || e.Kind == view.VoteIgnored)
			return isOfTick || s.Message.Snapshot != nil || strings.Contains(told, t.Say(e))
		})
	})
}

// beginOfReasons returns the step before the shown one, or before the command that has run many steps.
func (t teller) beginOfReasons() int {
	in := t.about.in
	last := in.ownStep()
	begin := last.Step - 1
	if in.WentByStep(t.Arrival) {
		return begin
	}
	for begin > max(in.Oldest, last.Step-frame.LookBack) && in.Kept.Step(begin).Command == last.Command {
		begin--
	}
	return begin
}

// reasonsOfReady returns why the shown Ready has its messages, and the reports on the way to it or in its shown stage.
func (t teller) reasonsOfReady() (reasons []readycause.Reason) {
	in := t.about.in
	if in.WentByStep(t.Arrival) {
		reasons = t.causes().Reasons(in.ownStep().Step - 1)
	}
	hasSeenCall := t.Line.Spec.Does(command.RunsSteps, command.GoesForward) // the step of the call had the reason
	if in.ownStep().Node != t.about.Node || hasSeenCall {
		return reasons
	}
	take := t.about.Ready[0].Step
	reasons = append(reasons, t.causes().ReasonsOfReady(take)...)
	if t.Line.GoesByReady() {
		reasons = append(reasons, t.causes().Reports(in.previousTake(take))...)
	}
	return reasons
}

// ReasonOfStop says why the Ready in which a breakpoint has stopped has its messages, or else its new role. It returns nil for
// no reason.
func (s Subject) ReasonOfStop() *say.Text {
	isInReady := len(s.Ready) > 0 && s.Ready[len(s.Ready)-1].Step == s.in.At
	if !isInReady || s.in.Lab == nil {
		return nil
	}
	for _, r := range readycause.At(s.in.Lab.Kept(), s.in.At).ReasonsOfReady(s.Ready[0].Step) {
		if r.ExplainsMessage {
			return r.Text
		}
	}
	if rd := s.in.Kept.Step(s.in.At).NewReady(); rd != nil && rd.Soft != nil {
		return story.ReadyAt(s.in.Kept.Step, s.in.Oldest, s.in.At)
	}
	return nil
}
