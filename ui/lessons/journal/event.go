// Package journal has the history of a class, and the one rule that makes scores from it.
//
// A server appends each [Event] to a file, and changes none. A [Class] is the state that its events give. [Score] judges
// classes at a deadline. The presenter's list, the export and raftviz grade all call it, so they cannot disagree.
//
// The journal says which hand-ins there were, but their files decide the points, because a teacher can edit or delete
// them. [Best] chooses among such attempts. The package takes no lock, and reads no clock.
package journal

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/ui/lessons/lessonstate"
)

// Event is one line of a journal. Later releases must read these tags.
type Event struct {
	// Class is a random ID. Several classes can write to one file.
	Class string `json:"class"`
	// Number counts the events of the class from 1. It gives their order, also if the clock was set back.
	Number int `json:"n"`
	// Time is zero for an answer of a release up to 0.17.0.
	Time time.Time `json:"time,omitzero"`
	Kind Kind      `json:"kind"`
	// Place is the number of a student in the class, 0 for an event of the whole class.
	Place int `json:"place,omitempty"`

	// Lesson is the result of Lesson.Key. Step counts from 1, in the lesson's version at this event.
	Lesson string `json:"lesson,omitempty"`
	Step   int    `json:"step,omitempty"`
	Title  string `json:"title,omitempty"`
	// Choice is a result of FormatChoice.
	Choice string `json:"choice,omitempty"`

	Name string `json:"name,omitempty"`
	// Key is the fingerprint of an SSH key.
	Key  string `json:"key,omitempty"`
	From int    `json:"from,omitempty"`

	// Task is the name of a lesson and the number of its task, such as "week5 2".
	Task  string `json:"task,omitempty"`
	Hints int    `json:"hints,omitempty"`
	Moves int    `json:"moves,omitempty"`
	// File is a name in the folder of the hand-ins.
	File string `json:"file,omitempty"`

	Due     time.Time           `json:"due,omitzero"`
	Outline lessonstate.Outline `json:"outline,omitempty"`
}

// Kind says what has happened, and which fields an event has.
type Kind string

// The kinds of events.
const (
	// LessonVersion: Lesson is called Name, and has this Outline from now on. The answers to a changed question are dropped.
	LessonVersion Kind = "lesson"
	RightAnswer   Kind = "right"    // The question in Step of Lesson has this Title, and Choice is right.
	Answered      Kind = "answer"   // Place has chosen Choice in Step of Lesson. An empty one takes the answer back.
	ResultShown   Kind = "result"   // Place, or the whole class, has seen the result of Step in Lesson.
	Named         Kind = "name"     // Place has this Name and Key. Both can be empty, but a place never loses its name.
	Merged        Kind = "merge"    // The teacher has given the place From to Place.
	HandedIn      Kind = "hand-in"  // Place has written File. Task and Moves are set for the solution of a task.
	HintShown     Kind = "hint"     // Place has seen Hints hints of Task.
	SolutionShown Kind = "solution" // Place has seen a solution of Task.
	DeadlineSet   Kind = "deadline" // The students see the deadline Due, or none if it is zero.
	// ExportFound: File was in the folder before the journal, so it can have the answers of a class without one.
	ExportFound Kind = "found"
)

var kinds = []Kind{LessonVersion, RightAnswer, Answered, ResultShown, Named, Merged, HandedIn, HintShown, SolutionShown, DeadlineSet, ExportFound}

// Step is a step of a lesson: the result of Lesson.Key, and an index into its steps.
type Step struct {
	Lesson string
	Step   int
}

// Event returns an event about the step.
func (s Step) Event(kind Kind, place int, c lessonstate.Choice) Event {
	return Event{Kind: kind, Place: place, Lesson: s.Lesson, Step: s.Step + 1, Choice: FormatChoice(c)}
}

func (e Event) step() Step { return Step{e.Lesson, e.Step - 1} }

func (e Event) choice() lessonstate.Choice {
	c, _ := ParseChoice(e.Choice)
	return c
}

// FormatChoice returns the numbers of the options on the screen, such as "1+3". It returns "" for no choice.
func FormatChoice(c lessonstate.Choice) string {
	return strings.Join(say.Each(c.Options(), func(option int) string { return strconv.Itoa(option + 1) }), "+")
}

var choicePattern = regexp.MustCompile(`^[1-9](\+[1-9])*$`)

// ParseChoice is the inverse of FormatChoice.
func ParseChoice(text string) (c lessonstate.Choice, ok bool) {
	if !choicePattern.MatchString(text) {
		return 0, text == ""
	}
	for number := range strings.SplitSeq(text, "+") {
		c |= lessonstate.ChoiceOf(int(number[0] - '1'))
	}
	return c, true
}
