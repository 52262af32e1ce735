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
	"raftviz/cluster/grade"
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
	// Task has the checksums of a TaskID. Question is a checksum of the commands, and of the options in any order. Each is "" for none.
	Task     string `json:"task,omitempty"`
	Question string `json:"question,omitempty"`
	// Options are in the order of the screen.
	Options []outlineOption `json:"options,omitempty"`
}

// outlineOption has checksums of Option.ID and of the text.
type outlineOption struct {
	ID   string `json:"id"`
	Text string `json:"text"`
}

func checksum(values ...any) string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(fmt.Appendf(nil, "%q", values)))
}

func nameTask(id grade.TaskID) string { return id.Setup + "-" + id.Goal }

func joinSpans(spans []walkthrough.Span) string {
	return strings.Join(strings.Fields(walkthrough.Block{Spans: spans}.String()), " ")
}

// OutlineOf returns the outline of a lesson. A lesson of the course has the same one in all languages.
func OutlineOf(l *walkthrough.Lesson) (o Outline) {
	if IsOfCourse(l) {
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
			step.Task = nameTask(l.TaskID(i))
		}
		if s.Question != nil {
			step.Question, step.Options = outlineQuestion(s.Question, acts)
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
