package lessons

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file keeps the mode of a guest's lesson in the file of a class.

// Stored is a lessonMode. It names tasks by their steps, and has -1 for none.
type Stored struct {
	Key      string `json:"key"`
	Language string `json:"language"`
	// Checksum is the result of sumCommands.
	Checksum  string             `json:"checksum"`
	HasCourse bool               `json:"hasCourse"`
	Walk      lessonstate.Stored `json:"walk"`
	// FirstStep is Walk.PresenterStep: see presenterStep.
	FirstStep int `json:"firstStep"`
	// Attempted is the task that the mode has opened, and Judged the one of the session's attempt.
	Attempted int `json:"attempted"`
	Judged    int `json:"judged"`
	// Outline is missing in the files of 0.13.0.
	Outline lessonstate.Outline `json:"outline,omitempty"`
	// Restarts is set if the lesson must run its commands again, up to the position of Walk.
	Restarts bool `json:"restarts,omitempty"`
}

// Store returns the lesson of a screen's work, nil for none.
func Store(work screen.Copy) *Stored {
	l, ok := work.Mode.(*lessonMode)
	if !ok {
		return nil
	}
	walk, lesson := l.walk.Store(), l.walk.Lesson
	if l.isRestarting() {
		walk.Position = lessonstate.StoredPosition(*l.linked)
	} else if hasBegun := len(walk.Places) > 0; !hasBegun {
		return nil
	}
	if l.outline == nil {
		l.outline = lessonstate.OutlineOf(lesson)
	}
	return &Stored{
		Key: lesson.Key(), Language: lesson.Language, Checksum: sumCommands(lesson), HasCourse: l.walk.Course != nil && l.walk.PresenterStep == 0,
		Walk: walk, FirstStep: l.walk.PresenterStep, Outline: l.outline, Restarts: l.isRestarting(),
		Attempted: slices.IndexFunc(lesson.Steps, func(s walkthrough.Step) bool { return s.Task != nil && s.Task == l.attempted }),
		Judged:    slices.IndexFunc(lesson.Steps, func(s walkthrough.Step) bool { return s.Task != nil && &s.Task.Task == work.Task }),
	}
}

// presenterStep returns Walk.PresenterStep. Up to 0.15.0, each lesson has stored the step at which it was opened. Only a copy
// of the presenter's lesson is stored without HasCourse.
func (s *Stored) presenterStep() int {
	if s.HasCourse {
		return 0
	}
	return s.FirstStep
}

// sumCommands returns a checksum of all that gives the places of a walk their meaning.
func sumCommands(l *walkthrough.Lesson) string {
	l, sum := l.Whole(), sha256.New()
	fmt.Fprintln(sum, l.Cluster.Command)
	for i, s := range l.Steps {
		fmt.Fprintln(sum, s.HasResult(), screen.FormatLines(s.Lines))
		if s.Question != nil {
			fmt.Fprintln(sum, len(s.Question.Options))
		}
		if s.Task != nil {
			fmt.Fprintln(sum, l.TaskID(i).Goal)
		}
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil))
}

// Find returns the teacher's lesson with a key, or else that of the program's own course. It returns nil for none.
func Find(key, language string, ofTeacher []*walkthrough.Lesson) *walkthrough.Lesson {
	if i := slices.IndexFunc(ofTeacher, func(l *walkthrough.Lesson) bool { return l.Key() == key }); i >= 0 {
		return ofTeacher[i].In(language)
	}
	return walkthrough.OwnLesson(language, key)
}
