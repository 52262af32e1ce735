package subject

import (
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/cluster/explain/why"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/story"
	"raftviz/ui/lang"
	"raftviz/ui/screen/player"
)

// teller finds the sentences of a caption. Each method returns "" if there is no such sentence.
type teller struct {
	about Subject
	Voice
}

// maxNews limits the events of a step in a caption, because a user's value can be very long. The status row cuts a shorter
// text itself, and a key shows it whole.
const maxNews = 4 * maxCaption

// MaxReadValue is the length of a read's answer that fits into the status row of a small screen.
const MaxReadValue = 140

// ready returns the news of the Ready that the shown step takes or processes. They give way to the story if a stage has
// changed it, and while the cluster plays, because nobody could read each one.
func (t teller) ready() string {
	in, steps, s := t.about.in, t.about.Ready, t.about.in.ownStep()
	isWanted := t.Line.GoesByReady() || t.Narrates && t.Example == ""
	switch {
	case !isWanted || in.Plays || !s.Kind.IsWork() || s.Message != nil:
		return ""
	case s.Node != t.about.Node && s.NewReady() != nil && in.Pinned:
		return t.F("%v has taken a Ready, but the screen stays on %v. Press %s to see it.", s.Node, t.about.Node, t.UnpinKey)
	case s.Node != t.about.Node || len(steps) == 0 || t.about.KeepsReady:
		return ""
	}
	if takesHeartbeats := s.Kind == view.KindTake && s.NewReady() == nil; takesHeartbeats && t.Line.GoesByReady() {
		return t.sayStep(s)
	}
	take := steps[0].Step
	if take != s.Step {
		if now := in.StoryAt(s.Step); now.Ended || now.Text.String() != in.StoryAt(take).Text.String() {
			return ""
		}
	}
	return t.Say(story.ReadyAt(in.Kept.Step, in.Oldest, take))
}

// withStage adds to the news of a Ready what the node has just done with it, or must do.
func (t teller) withStage(ready string) string {
	switch s := t.about.in.ownStep(); {
	case !t.Narrates || s.Node != t.about.Node:
		return ready
	case s.Kind == view.KindTake:
		if duty := t.Say(story.Duty(s)); fits(ready, duty, t.passed()) {
			return Sentences(ready, duty)
		}
		return ready
	case !t.about.in.WentByStep(t.Arrival):
		return ready
	}
	return around("", ready, t.step())
}

// step says what the shown step has done, if the user has gone to that step.
func (t teller) step() string {
	in := t.about.in
	switch s := in.ownStep(); {
	case !in.WentByStep(t.Arrival) || in.At == 0: // step 0 starts all nodes
	case t.Line.TicksAll():
		return t.T("Each node that is up has ticked.")
	case !in.IsOfOther(s) || in.stays():
		return Sentences(t.sayStep(s), t.pin())
	}
	return ""
}

// pin says that the user has gone to a step of another node than the pinned or chosen one.
func (t teller) pin() string {
	in := t.about.in
	if !in.stays() || !in.WentByStep(t.Arrival) || !in.IsOfOther(in.ownStep()) {
		return ""
	}
	return t.F("The screen stays on %v.", t.about.Node)
}

// lastStep says what the node has done last.
func (t teller) lastStep() string {
	in := t.about.in
	for at := in.At; at >= max(in.Oldest, in.At-frame.LookBack); at-- {
		if s := in.Kept.Step(at); !in.IsOfOther(s) {
			return t.sayStep(s)
		}
	}
	return ""
}

func (t teller) sayStep(s *view.Step) string {
	in := t.about.in
	if text := story.Step(in.before(s), s); text != nil {
		return t.Say(text)
	}
	if news := in.News(t.Language, s); news != "" {
		return t.F("%s.", grid.Clip(news, maxNews))
	}
	return ""
}

// endOfRead says how a read has ended in the steps that "next" has passed since the previous Ready.
func (t teller) endOfRead() string {
	if !t.Line.GoesByReady() {
		return ""
	}
	in := t.about.in
	last := in.ownStep().Step
	for at := last; at >= max(in.Oldest, last-frame.LookBack); at-- {
		s := in.Kept.Step(at)
		if at < last && s.NewReady() != nil {
			break
		}
		if i := slices.IndexFunc(s.Events, endsRead); i >= 0 {
			return t.F("The %s.", t.Say(say.Cut(t.Say(s.Events[i]), MaxReadValue)))
		}
	}
	return ""
}

func endsRead(e view.Event) bool {
	return (e.Kind == view.Acknowledged || e.Kind == view.Abandoned) && e.Request().Kind == view.ReadRequest
}

// idle says that "next" has found no work. A cluster that cannot commit is stuck, and its clock goes on.
func (t teller) idle() string {
	if why.StandingOf(t.about.in.view()).Leader == 0 {
		return t.T("No new Ready has come in two election timeouts.")
	}
	return t.T("The cluster is idle.")
}

// changedStory reports whether the shown step has changed the story, or ended it. A command that changes the cluster in
// several steps, such as "restart", counts as one step.
func (t teller) changedStory() bool {
	in := t.about.in
	before, now := max(in.At-1, in.Oldest), in.Kept.Step(in.At)
	if spec := t.Line.Spec; !spec.OfSession() && !spec.Does(command.RunsSteps) {
		for before > in.Oldest && in.Kept.Step(before).Command == now.Command {
			before--
		}
	}
	was, is := in.StoryAt(before), in.StoryAt(in.At)
	return is.Ended && !was.Ended || t.Say(was.Text) != t.Say(is.Text)
}

// overtakesStory reports whether the shown step can have done or prevented what an older line of the story announces. A line
// that has ended announces nothing, and a tick only moves a timer.
func (t teller) overtakesStory() bool {
	in := t.about.in
	return in.ownStep().Kind != view.KindTick && !in.StoryAt(in.At).Ended
}

// StoryAt returns the line of the story at a step.
func (s Steps) StoryAt(step int) story.Line { return story.At(s.Kept.Step, s.Summary, step) }

// News names the most important events of a step, in one line.
func (s Steps) News(in lang.Language, step *view.Step) string {
	text := ""
	for _, e := range player.News(step) {
		sentence := in.Say(e)
		if plain := story.Event(s.before(step), &step.View, &e); plain != nil {
			sentence = in.Say(plain)
		}
		if text != "" {
			sentence = in.F("%s; %s", text, sentence)
		}
		text = sentence
	}
	return strings.Join(strings.Fields(text), " ")
}

// WaitsForTick reports whether the story goes on, but the next step of the schedule is a tick.
func (s Steps) WaitsForTick() bool {
	v := s.view()
	works := func(n *view.Node) bool {
		return n.BusyLane() != view.NoLane || n.Up && n.ReadyWaiting && n.StalledTicks == 0
	}
	isDue := func(f view.InFlight) bool { return int(f.Due) <= v.Tick }
	if slices.ContainsFunc(v.Nodes, works) || slices.ContainsFunc(v.Messages, isDue) {
		return false
	}
	now := s.StoryAt(s.At)
	return now.Text != nil && !now.Ended
}

// before returns the cluster before a step, or after it if it is the oldest one.
func (s Steps) before(step *view.Step) *view.View {
	return &s.Kept.Step(max(step.Step-1, s.Oldest)).View
}
