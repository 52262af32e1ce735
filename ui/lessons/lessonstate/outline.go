package lessonstate

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
	"sync"

	"raftviz/cluster/command"
	"raftviz/cluster/say"
	"raftviz/walkthrough"
)

// This file describes a lesson for the file of a class. Later releases must read these tags, and make the same checksums.

// Outline gives saved numbers of steps and options their meaning, also after an edit of the lesson. It is immutable.
type Outline []outlineStep

type outlineStep struct {
	Title string `json:"title"`
	// Number is the result of Lesson.StoredNumber.
	Number int `json:"number"`
	// Commands is a checksum of the step's own commands.
	Commands string `json:"commands"`
	// Task is the result of walkthrough.TaskKey. Question is a checksum of the commands, and of the options in any order. Each is "" for none.
	Task     string `json:"task,omitempty"`
	Question string `json:"question,omitempty"`
	// Options are in the order of the screen.
	Options []outlineOption `json:"options,omitempty"`
	// Plain has an element for each of Options, unless these have conditions. It is missing up to 0.17.0.
	Plain []plainOption `json:"plain,omitempty"`
	// Several is that of the question. It is missing up to 0.14.0.
	Several bool `json:"several,omitempty"`
}

// outlineOption has checksums of Option.ID and of the text.
type outlineOption struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

// plainOption has the fields of an option without a condition by which it is found after it has a new text.
type plainOption struct {
	Place     int  `json:"place"`
	IsChecked bool `json:"isChecked,omitempty"`
}

func checksum(values ...any) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Appendf(nil, "%q", values)))
}

func joinSpans(spans []walkthrough.Span) string {
	return strings.Join(strings.Fields(walkthrough.Block{Spans: spans}.String()), " ")
}

// OutlineOf returns the outline of a lesson. A lesson of the course has the same one in all languages.
func OutlineOf(l *walkthrough.Lesson) (o Outline) {
	if l = l.Whole(); IsOfCourse(l) {
		l = cmp.Or(walkthrough.OwnLesson("en", l.Name), l)
	}
	acts := []string{l.Cluster.Command.String()}
	for i, s := range l.Steps {
		for _, line := range s.Lines {
			c := line.Command
			if c.StartsCluster() {
				acts = nil
			}
			if c.Spec.Run != nil || c.StartsCluster() || c.Spec.Does(command.GivesState) {
				acts = append(acts, c.String())
			}
		}
		step := outlineStep{Title: strings.Join(strings.Fields(s.Title), " "), Number: l.StoredNumber(i), Commands: checksum(s.Acts())}
		if s.Task != nil {
			step.Task = walkthrough.TaskKey(l.TaskID(i))
		}
		if s.Question != nil {
			step.Question, step.Options = outlineQuestion(s.Question, acts)
			step.Several = s.Question.Several
			if s.Question.Options[0].Right == "" {
				step.Plain = say.Each(s.Question.Options, func(o walkthrough.Option) plainOption { return plainOption{o.Place, o.IsChecked} })
			}
		}
		o = append(o, step)
	}
	return o
}

// outlineQuestion leaves the wording out of the checksum, unless no condition says what the options mean.
func outlineQuestion(q *walkthrough.Question, acts []string) (sum string, options []outlineOption) {
	options = say.Each(q.Options, func(o walkthrough.Option) outlineOption {
		return outlineOption{checksum(o.ID()), checksum(joinSpans(o.Text))}
	})
	ids := slices.Sorted(slices.Values(say.Each(q.Options, walkthrough.Option.ID)))
	if slices.ContainsFunc(q.Options, func(o walkthrough.Option) bool { return o.Right != "" }) {
		return checksum(acts, ids), options
	}
	return checksum(acts, ids, joinSpans(q.Text)), options
}

// Checked returns the right answer to the question of a step. It is zero if conditions decide that.
func (o Outline) Checked(step int) (right Choice) {
	for i, option := range o[step].Plain {
		if option.IsChecked {
			right |= ChoiceOf(i)
		}
	}
	return right
}

// correctedQuestions has the checksums of released questions, and those that they have today. Their commands differ, but they
// ask the same and have the same answers, so their votes still count.
var correctedQuestions = map[string]string{
	// save-before-send
	"53b4d657": "6a5a21a6", // step 11
	// practice-elections
	"733932c9": "6286437f", // step 3
	"c285ba57": "da50c752", // step 7
	"27bc95a1": "87aac5ab", // step 8
	"231fc279": "80a3f675", // step 11
	"eafe76c9": "ea7b40e7", // step 12
	"589e835f": "191dcc72", // step 13
	// practice-replication
	"92fb8051": "c8cee062", // step 3
	"92969dfe": "dec8bfe0", // step 6
	"5ceaf621": "ae6771d3", // step 9
	"07cafd00": "c3751cb8", // step 10
	"def5ed16": "3632dda2", // step 11
	"6abbd8af": "ca10a05e", // step 12
}

// withCorrections returns the outline with today's checksums for the corrected questions.
func (o Outline) withCorrections() Outline {
	return say.Each(o, func(s outlineStep) outlineStep {
		s.Question = cmp.Or(correctedQuestions[s.Question], s.Question)
		return s
	})
}

// releasedCourse has the outlines of the course of 0.13.0, whose classes have none. Never edit it.
//
//go:embed course-0.13.0.json
var releasedCourse []byte

var releasedOutlines = sync.OnceValue(func() (byName map[string]Outline) {
	_ = json.Unmarshal(releasedCourse, &byName) // a test reads it
	return byName
})

// OrReleased returns the outline. For a file without one, it returns that of 0.13.0's lesson with this key, or else nil.
func (o Outline) OrReleased(key string) Outline {
	if o == nil {
		return releasedOutlines()[key]
	}
	return o
}
