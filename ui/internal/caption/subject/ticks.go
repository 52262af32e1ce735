package subject

import (
	"cmp"
	"slices"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/internal/caption/ticksummary"
)

// This file has the captions of whole ticks, and of the commands that only move timers.

// isAboutTick reports whether the user goes by ticks, and looks at the end of one.
func (s Steps) isAboutTick() bool {
	return s.Tick != nil && s.Tick.Phase == ticksummary.Ended && s.At > 0
}

// frameOfTick returns the node on which the user expects the keys to act after a tick: the leader, or else the newest
// candidate, or else the framed node.
func (s Situation) frameOfTick() view.NodeID {
	var newest *view.Node
	for _, n := range s.view().Nodes {
		if campaigns := n.Role == view.Candidate || n.Role == view.PreCandidate; !campaigns || !n.Up {
			continue
		}
		if newest == nil || cmp.Or(cmp.Compare(n.Term, newest.Term), cmp.Compare(newest.ElectionElapsed, n.ElectionElapsed)) > 0 {
			newest = n
		}
	}
	if newest == nil {
		return cmp.Or(s.view().Leader(), s.Framed)
	}
	return cmp.Or(s.view().Leader(), newest.ID)
}

// showsNodeOfTick reports whether the screen is about the tick's news, while the frame is where frameOfTick has put it. The
// other views, and the text of a lesson, are about the framed node.
func (s Situation) showsNodeOfTick() bool {
	hasReady := s.Page == frame.ClusterPage || s.Page == frame.ReadyPage
	followsFrame := s.Pinned || s.Chosen || s.InLesson
	return s.isAboutTick() && hasReady && !followsFrame
}

// nodeOfTick returns the node of the tick's most important Ready, or else that of its most important event, or else frameOfTick.
func (s Situation) nodeOfTick() view.NodeID {
	id := s.frameOfTick()
	if news := s.Tick.News(); len(news) > 0 && news[0].Node != 0 && s.view().Node(news[0].Node).Up {
		id = news[0].Node
	}
	if row := s.Tick.Highlight(s.Tick.MainNode(id)); row > 0 {
		return s.Kept.Step(row).Node
	}
	return id
}

// readyOfTick returns the steps of a node's highlighted Ready in the tick that has just ended. It returns nil if the
// screen shows another Ready: one that is not done, or the last one beside a lesson, whose text can be about it.
func (s Situation) readyOfTick(id view.NodeID) []*view.Step {
	if !s.isAboutTick() || s.Plays || s.InLesson {
		return nil
	}
	n, row := s.view().Node(id), s.rowOfTick(id)
	if row == 0 || n.BusyLane() != view.NoLane || n.ReadyWaiting || n.StalledLane() != view.NoLane {
		return nil
	}
	return frame.ReadySteps(s.Kept.Step, id, s.Oldest, s.endOfReady(s.Kept.Step(row)))
}

// hasChosenRow reports whether the user has chosen a Ready of the shown tick, and has not chosen another node since.
func (s Situation) hasChosenRow() bool {
	return s.Tick.Find(s.Row) >= 0 && s.Chosen && s.Node() == s.Kept.Step(s.Row).Node
}

// rowOfTick returns the step of the highlighted Ready in the table of the tick, 0 for none. id is the node of the subject.
// Outside a lesson, the Ready is one of that node, so that the table and the box agree.
func (s Situation) rowOfTick(id view.NodeID) int {
	switch {
	case s.Tick == nil:
		return 0
	case s.hasChosenRow():
		return s.Row
	case s.InLesson || !s.isAboutTick():
		return s.Tick.Highlight(id)
	}
	return s.Tick.HighlightOf(id)
}

// endOfReady returns the last step that works on the Ready which a step has taken.
func (s Steps) endOfReady(take *view.Step) int {
	end, rd := take.Step, take.Events[0].Ready()
	for at := end + 1; at <= min(s.At, take.Step+frame.LookBack-1); at++ {
		switch step := s.Kept.Step(at); {
		case step.Node != take.Node:
		case rd.Async:
			if step.AsyncReady(s.before(step)) == rd {
				end = at
			}
		case step.Kind == view.KindTake:
			return end
		case step.Kind == view.KindStage:
			end = at
		}
	}
	return end
}

// wholeTick returns the caption of the tick: its most important event, and the next ones that fit.
func (t teller) wholeTick() Caption {
	tick := t.about.in.Tick
	texts := say.Each(tick.News(), func(n ticksummary.News) *say.Text { return n.Text })
	if len(texts) == 0 {
		texts = append(t.minorNews(), tick.Routine()...)
	} else {
		texts = slices.Insert(texts, 1, ticksummary.DiskWaits(tick.After)...)
	}
	if skipped := t.skippedChange(); skipped != nil && !tick.HasLoss() {
		texts = append([]*say.Text{skipped}, texts...) // the tick's own news only say that the entry is committed
	}
	c := Caption{Topic: Tick, first: t.Say(texts[0])}
	for _, text := range texts[1:] {
		if next := t.Say(text); fits(c.first, c.optional, next) {
			c.optional = Sentences(c.optional, next)
		}
	}
	return c
}

// minorNews returns what must come before the heartbeats of a tick without news: the caption of its last Ready that has
// something new, and an unusual input.
func (t teller) minorNews() []*say.Text {
	in := t.about.in
	var ready *say.Text
	if take := in.Tick.LastNewReady(in.Kept); take > 0 {
		var takes []*view.Step
		for _, rd := range in.Tick.Readies {
			if rd.Step <= take {
				takes = append(takes, in.Kept.Step(rd.Step))
			}
		}
		ready = story.StartsAt(takes)
		if ready == nil {
			ready = story.ReadyAt(in.Kept.Step, in.Oldest, take)
		}
	}
	return slices.DeleteFunc([]*say.Text{ready, t.unusual("")}, func(text *say.Text) bool { return text == nil })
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
