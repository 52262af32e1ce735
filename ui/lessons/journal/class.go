package journal

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"time"

	"raftviz/ui/lessons/lessonstate"
)

// Class is the state that the events of one class give. Only Append changes it.
type Class struct {
	ID string
	// Events has all that were added, in their order.
	Events []Event
	// Due is the deadline that the students see, nil for none.
	Due *time.Time

	// lessons has the last LessonVersion of each lesson, and names the last Named of each place.
	lessons map[string]Event
	names   map[int]Event
	polls   map[Step]*poll
	// dropped has the polls whose questions the lessons no longer have.
	dropped []placedPoll
	// mergedInto has the receiver of each place that was given away.
	mergedInto map[int]int
	// noted has the events that change nothing else.
	noted  map[note]bool
	shares map[share]usage
}

// note identifies an event that is recorded only once.
type note struct {
	kind         Kind
	place, hints int
	task, file   string
	// handedIn tells the versions of a file apart.
	handedIn int64
}

func noteOf(e Event) note {
	n := note{kind: e.Kind, place: e.Place, hints: e.Hints, task: e.Task, file: e.File}
	if e.Kind == HandedIn {
		n.handedIn = e.Time.Unix()
	}
	return n
}

// NewClass returns a class without events.
func NewClass(id string) *Class {
	return &Class{
		ID: id, lessons: map[string]Event{}, names: map[int]Event{}, polls: map[Step]*poll{}, mergedInto: map[int]int{},
		noted: map[note]bool{}, shares: map[share]usage{},
	}
}

// Replay returns the classes of some events, in the order of their first events. An event can be there several times, and
// anywhere, as in two copies of a journal.
func Replay(events []Event) (classes []*Class) {
	byClass := map[string][]Event{}
	for _, e := range events {
		if byClass[e.Class] == nil {
			classes = append(classes, NewClass(e.Class))
		}
		byClass[e.Class] = append(byClass[e.Class], e)
	}
	for _, c := range classes {
		own := byClass[c.ID]
		slices.SortStableFunc(own, func(a, b Event) int { return cmp.Or(cmp.Compare(a.Number, b.Number), a.Time.Compare(b.Time)) })
		for _, e := range slices.CompactFunc(own, func(a, b Event) bool { return a.identity() == b.identity() }) {
			c.add(e)
		}
	}
	return classes
}

// identity is the same for the copies of an event. It has the time, because a class that was restored from a backup uses
// numbers again.
type identity struct {
	class  string
	number int
	time   time.Time
}

func (e Event) identity() identity { return identity{e.Class, e.Number, e.Time.UTC()} }

// Append gives an event the class and the next number, and adds it.
func (c *Class) Append(e Event) {
	e.Class, e.Number, e.Time = c.ID, 1, e.Time.Round(0)
	if len(c.Events) > 0 {
		e.Number = c.Events[len(c.Events)-1].Number + 1
	}
	c.add(e)
}

// add applies the next event.
func (c *Class) add(e Event) {
	c.Events = append(c.Events, e)
	c.countShare(e)
	place := c.owner(e.Place)
	switch e.Kind {
	case LessonVersion:
		c.followEdit(e)
	case RightAnswer:
		p := c.ensurePoll(e.step())
		p.title, p.right = e.Title, e.choice()
	case Answered:
		c.ensurePoll(e.step()).answer(place, e)
	case ResultShown:
		c.ensurePoll(e.step()).show(place, e)
	case Named:
		if place == e.Place {
			c.names[place] = e
		}
	case Merged:
		c.merge(c.owner(e.From), place)
	case DeadlineSet:
		c.Due = nil
		if !e.Due.IsZero() {
			c.Due = new(e.Due)
		}
	default:
		c.noted[noteOf(e)] = true
	}
}

// NameOf returns the last name of a place, "" for none.
func (c *Class) NameOf(place int) string { return c.names[place].Name }

// IsNews reports whether an event says something that the class does not know. A server records no other one.
func (c *Class) IsNews(e Event) bool {
	switch e.Kind {
	case LessonVersion:
		known := c.lessons[e.Lesson]
		return known.Name != e.Name || !reflect.DeepEqual(known.Outline, e.Outline)
	case RightAnswer:
		p := c.polls[e.step()]
		return p == nil || p.right != e.choice() || p.title != e.Title
	case Answered:
		answers := c.polls[e.step()].answersOf(c.owner(e.Place))
		return lastOf(answers).choice != e.choice()
	case ResultShown:
		_, hasSeen := c.polls[e.step()].seenBy(c.owner(e.Place))
		return !hasSeen
	case Named:
		known, exists := c.names[e.Place]
		isChanged := !exists || known.Name != cmp.Or(e.Name, known.Name) || known.Key != e.Key
		return isChanged && c.owner(e.Place) == e.Place
	case Merged:
		return c.owner(e.From) != c.owner(e.Place)
	case DeadlineSet:
		return !e.Due.Equal(*cmp.Or(c.Due, new(time.Time)))
	}
	return !c.noted[noteOf(e)]
}

// owner returns the place that has the work of a place today.
func (c *Class) owner(place int) int {
	for c.mergedInto[place] != 0 {
		place = c.mergedInto[place]
	}
	return place
}

func (c *Class) merge(from, to int) {
	if from == to || from == wholeClass || to == wholeClass {
		return
	}
	c.mergedInto[from] = to
	delete(c.names, from)
	for _, p := range c.polls {
		p.merge(from, to)
	}
	for _, p := range c.dropped {
		p.merge(from, to)
	}
}

func (c *Class) ensurePoll(s Step) *poll {
	if c.polls[s] == nil {
		c.polls[s] = newPoll()
	}
	return c.polls[s]
}

// ListLessons returns the sorted keys of the lessons that have a version.
func (c *Class) ListLessons() []string { return slices.Sorted(maps.Keys(c.lessons)) }

// HasLesson reports whether a lesson has a version.
func (c *Class) HasLesson(key string) bool { return c.lessons[key].Kind == LessonVersion }

// ListSteps returns the questions that an event names, by lesson and step.
func (c *Class) ListSteps() []Step {
	return slices.SortedFunc(maps.Keys(c.polls), func(a, b Step) int {
		return cmp.Or(cmp.Compare(a.Lesson, b.Lesson), cmp.Compare(a.Step, b.Step))
	})
}

// HighestPlace returns the highest number of a place. A new student needs a higher one.
func (c *Class) HighestPlace() (highest int) {
	for _, e := range c.Events {
		highest = max(highest, e.Place, e.From)
	}
	return highest
}

// IsShown reports whether a place has seen the result of a question. With the place 0, it asks about the whole class.
func (c *Class) IsShown(s Step, place int) bool { return c.polls[s].isShown(c.owner(place)) }

// HasAnswers reports whether anybody has an answer to a question.
func (c *Class) HasAnswers(s Step) bool {
	if p := c.polls[s]; p != nil {
		for place := range p.answers {
			if c.Answer(s, place).Choice != 0 {
				return true
			}
		}
	}
	return false
}

// Answer returns what Score without a deadline counts for one place. It is zero for none.
func (c *Class) Answer(s Step, place int) Answer {
	at := seat{c, c.polls[s], c.owner(place)}
	return at.judge(lastOf(at.listAnswers(nil)))
}

// Choices returns the result of Answer for each place that has one.
func (c *Class) Choices(s Step) map[int]lessonstate.Choice {
	choices := map[int]lessonstate.Choice{}
	if p := c.polls[s]; p != nil {
		for place := range p.answers {
			if choice := c.Answer(s, place).Choice; choice != 0 {
				choices[place] = choice
			}
		}
	}
	return choices
}

// Right returns the right answer to a question, zero if it is unknown.
func (c *Class) Right(s Step) lessonstate.Choice {
	if p := c.polls[s]; p != nil {
		return p.right
	}
	return 0
}
