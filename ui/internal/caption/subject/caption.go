package subject

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/command"
	"raftviz/ui/grid"
	"raftviz/ui/internal/caption/ticksummary"
	"raftviz/ui/lang"
)

// Caption is the text below the picture. A sentence in it about a step or a Ready is about the node of the subject. If that
// node is pinned, the sentence can be about another one, and then says so. The story is about the whole cluster.
type Caption struct {
	Topic Topic
	// Way counts the ticks and Readies that the last key has passed, "" for none.
	Way string
	// The caption leaves out optional if it would be too long.
	first, optional, last string
	// reasons follow these as far as they fit into room columns, the most important first.
	reasons []string
	room    int
}

// Topic is the main part of a caption.
type Topic uint8

// The topics, in the order in which they give way to each other.
const (
	Nothing Topic = iota
	Step          // what the node has done in a step
	Story         // the story, after the step if there is room
	Example       // the text of an example
	Ready         // the news of the node's Ready
	Idle          // "next" has found no work
	Tick          // the events of a whole tick
	Timers        // what "tick" has done, and what waits
)

// Voice is what a screen adds to a caption.
type Voice struct {
	lang.Language
	Arrival
	// UnpinKey is the key that ends a pin.
	UnpinKey string
	// Narrates is set if the caption explains. Otherwise it only answers the last command, because an explanation would
	// give away the answers of a lesson.
	Narrates bool
	// Story is the present sentence of the story. News is its last sentence that was not about heartbeats. Example is the
	// own text of an example. Each can be "".
	Story, News, Example string
	// Room is the number of columns that the screen has for a caption. Only reasons use more than maxCaption.
	Room int
}

// maxCaption is the number of columns that fit into two rows of a screen of 80 columns.
const maxCaption = 145

// Caption returns the caption of the subject. Other packages only write sentences, and this one decides their order:
//
//  1. the event of the step: a change of the members (package membernews), of a role or of the commit index
//  2. the tick (package ticksummary), the Ready, or the step and the story (package story), which begins with a crash
//  3. what was unusual (readycause.Unusual), and the reasons why the leader sends what it sends (readycause.Reason), as
//     far as they fit
//
// A reason never takes the place of another sentence, but for the optional one.
func (s Subject) Caption(v Voice) Caption {
	t := teller{s, v}
	c := t.withUnusual(t.withReasons(t.withMembers(t.withEvent(t.caption()))))
	if c.Way = t.passed(); c.Way != "" {
		c.Topic = max(c.Topic, Step)
	}
	return c
}

// withEvent begins a caption with the event of the shown step, if its story does not tell that.
func (t teller) withEvent(c Caption) Caption {
	if !t.Narrates || c.Topic == Example || c.Topic > Ready {
		return c
	}
	event := t.Say(t.about.in.StoryAt(t.about.in.At).Event)
	if event == "" {
		return c
	}
	return Caption{Topic: max(c.Topic, Step), first: event, optional: c.first, last: c.last}
}

// caption is Subject.Caption without the way to the step.
func (t teller) caption() Caption {
	s, v := t.about, t.Voice
	if v.Line.Spec.Does(command.TicksNodes) && !s.in.Plays {
		return t.onlyTimers()
	}
	if s.in.isAboutTick() {
		return t.wholeTick()
	}
	if s.in.EndedIdle(v.Arrival) {
		return t.noWork()
	}
	c := t.work()
	if wait := ticksummary.DiskWait(s.in.view().Node(s.Node)); wait != nil && c.Topic != Example {
		c.Topic, c.first = max(c.Topic, Step), around(t.Say(wait), c.first, "")
	}
	return c
}

// work returns the caption of a Ready, a step or the story.
func (t teller) work() Caption {
	s, v := t.about, t.Voice
	if ready := t.ready(); ready != "" {
		return Caption{Topic: Ready, first: Sentences(t.withStage(ready), t.endOfRead())}
	}
	step := t.step()
	switch {
	case v.Example != "":
		return Caption{Topic: Example, optional: step, last: v.Example}
	case v.Story != "" && (step == "" || t.changedStory()): // the story is about the step already
		return Caption{Topic: Story, first: v.Story, optional: t.pin()}
	case v.Story != "" && t.overtakesStory():
		return Caption{Topic: Story, first: step}
	case v.Story != "":
		return Caption{Topic: Story, first: step, optional: v.Story}
	}
	answersKey, narratesPlay := v.ByKey && !s.in.Plays, v.Narrates && s.in.Plays
	if step == "" && (answersKey || narratesPlay) { // the caption must not be blank
		step = t.lastStep()
	}
	if step == "" {
		return Caption{}
	}
	return Caption{Topic: Step, first: step}
}

// noWork returns the caption of an idle cluster.
func (t teller) noWork() Caption {
	if in := t.about.in; in.ShowsIdleHeartbeats(t.Arrival) && in.ownStep().Node == t.about.Node { // a pin can keep another node
		return Caption{Topic: Idle, first: Sentences(t.idle(), t.sayStep(in.ownStep()))}
	}
	return Caption{Topic: Idle, first: t.idle(), optional: cmp.Or(t.endOfRead(), t.News)}
}

// Text returns the caption, and then an advice, which can be "".
func (c Caption) Text(advice string) string { return Sentences(c.Body(advice), c.Way, advice) }

// Body is Text without the way and the advice. It leaves room for both.
func (c Caption) Body(advice string) string {
	optional, reasons := c.optional, ""
	if !fits(c.first, optional, c.last, c.Way, advice) {
		optional = ""
	}
	for _, reason := range c.reasons {
		hasRoomBeside := func(optional string) bool {
			return grid.Width(Sentences(c.first, optional, c.last, reasons, reason, c.Way, advice)) <= max(c.room, maxCaption)
		}
		switch {
		case strings.Contains(Sentences(c.first, optional, c.last, reasons), reason): // the step or the Ready has the same sentence
		case hasRoomBeside(optional), c.first == "" && reasons == "":
			reasons = Sentences(reasons, reason)
		case reasons == "" && c.Topic != Tick && hasRoomBeside(""): // the optional part of a tick has events too
			optional, reasons = "", reason
		}
	}
	return Sentences(c.first, optional, c.last, reasons)
}

// Unsaid returns the reasons that Body has no room for.
func (c Caption) Unsaid(advice string) (unsaid string) {
	body := c.Body(advice)
	for _, reason := range c.reasons {
		if !strings.Contains(body+unsaid, reason) {
			unsaid = Sentences(unsaid, reason)
		}
	}
	return unsaid
}

// HasRoom reports whether more sentences fit beside the caption and an advice.
func (c Caption) HasRoom(advice, more string) bool { return fits(c.Text(advice), more) }

// Sentences joins the texts that are not "".
func Sentences(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(s string) bool { return s == "" }), " ")
}

func fits(texts ...string) bool { return grid.Width(Sentences(texts...)) <= maxCaption }

// around joins three texts. It leaves out the middle one if the caption would be too long.
func around(first, optional, last string) string {
	if !fits(first, optional, last) {
		optional = ""
	}
	return Sentences(first, optional, last)
}
