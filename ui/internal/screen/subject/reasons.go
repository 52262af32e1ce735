package subject

import (
	"slices"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/story"
)

// This file adds to a caption why the leader sends what it sends.

// causes finds no reason if the caption must not explain, or if nobody could read it.
func (t teller) causes() cluster.Causes {
	in := t.about.in
	if !t.Narrates || in.Plays || in.Lab == nil {
		return cluster.Causes{}
	}
	return in.Lab.Causes(in.At)
}

// withReasons adds the reasons of the tick, of the shown step, or of the steps that the last command has run.
func (t teller) withReasons(c Caption) Caption {
	in := t.about.in
	switch {
	case c.Topic == Example || c.Topic == Idle || c.Topic == Timers || c.Topic == Tick: // wholeTick has ranked those of the tick
		return c
	case !in.WentByStep(t.Arrival) && c.Topic == Ready:
		return c
	}
	reasons := t.causes().Reasons(t.beginOfReasons())
	if len(reasons) == 0 {
		return c
	}
	c.Topic = max(c.Topic, Step)
	switch text := t.addFitting(t.Say(reasons[0].Text), reasons[1:]); {
	case t.explainsStep(reasons[0]):
		return Caption{Topic: c.Topic, optional: t.step(), last: text}
	case reasons[0].IsUrgent:
		return Caption{Topic: c.Topic, optional: c.first, last: text}
	case fits(c.first, c.optional, text):
		c.optional = Sentences(c.optional, text)
	}
	return c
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

// explainsStep reports whether a reason is the news of the step to which the user has gone. A request has its own news.
func (t teller) explainsStep(r cluster.Reason) bool {
	s := t.about.in.ownStep()
	isRequest := s.Kind == view.KindRequest || s.Kind == view.KindMember
	return t.about.in.WentByStep(t.Arrival) && !isRequest && (s.Node == r.Node || s.Node == 0)
}

// withReasonsOfReady adds to the news of a Ready why it has its messages, and the reports on the way to it.
func (t teller) withReasonsOfReady(news string) string {
	in := t.about.in
	if in.ownStep().Node != t.about.Node {
		return news
	}
	take := t.about.Ready[0]
	reasons := t.causes().ReasonsOfReady(take.Step)
	hasSeenCall := command.SpecOf(t.Line).Does(command.RunsSteps, command.GoesForward) // the step of the call had the reason
	switch {
	case len(reasons) == 0 || hasSeenCall:
	case reasons[0].ExplainsMessage && onlyReplicates(take.NewReady()):
		news, reasons = t.Say(reasons[0].Text), reasons[1:]
	case reasons[0].IsUrgent:
		news, reasons = around("", news, t.Say(reasons[0].Text)), reasons[1:]
	}
	if GoesByReady(t.Line) {
		reasons = append(reasons, t.causes().Reports(in.previousTake(take.Step))...)
	}
	return t.addFitting(news, reasons)
}

// ReasonOfStop says why the Ready in which a breakpoint has stopped has its messages, or else its new role. It returns nil for
// no reason.
func (s Subject) ReasonOfStop() *say.Text {
	isInReady := len(s.Ready) > 0 && s.Ready[len(s.Ready)-1].Step == s.in.At
	if !isInReady || s.in.Lab == nil {
		return nil
	}
	for _, r := range s.in.Lab.Causes(s.in.At).ReasonsOfReady(s.Ready[0].Step) {
		if r.ExplainsMessage {
			return r.Text
		}
	}
	if rd := s.in.Kept.Step(s.in.At).NewReady(); rd != nil && rd.Soft != nil {
		return story.ReadyAt(s.in.Kept.Step, s.in.Oldest, s.in.At)
	}
	return nil
}

// onlyReplicates reports whether a Ready has nothing but a leader's usual messages. rd can be nil.
func onlyReplicates(rd *view.Ready) bool {
	isOther := func(m *view.Message) bool {
		return m.Type != raftpb.MsgApp && m.Type != raftpb.MsgSnap && !m.IsPlainHeartbeat()
	}
	return rd != nil && rd.Soft == nil && len(rd.Entries)+len(rd.CommittedEntries)+len(rd.ReadStates) == 0 && !slices.ContainsFunc(rd.Messages, isOther)
}

// addFitting appends the reasons that fit beside a text, the news of the members and the way.
func (t teller) addFitting(text string, reasons []cluster.Reason) string {
	for _, r := range reasons {
		if next := t.Say(r.Text); fits(text, next, t.sayMemberNews(), t.passed()) {
			text = Sentences(text, next)
		}
	}
	return text
}
