package lessons

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"raftviz/cluster/grade"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/teach/lessonstate"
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
	FirstStep int                `json:"firstStep"`
	// Attempted is the task that the mode has opened, and Judged the one of the session's attempt.
	Attempted int `json:"attempted"`
	Judged    int `json:"judged"`
}

// Store returns the lesson of a screen's work, nil for none.
func Store(work screen.Copy) *Stored {
	l, ok := work.Mode.(*lessonMode)
	if !ok {
		return nil
	}
	walk, hasBegun := l.walk.Store()
	if !hasBegun {
		return nil
	}
	lesson := l.walk.Lesson
	return &Stored{
		Key: lesson.Key(), Language: lesson.Language, Checksum: sumCommands(lesson), HasCourse: l.walk.Course != nil,
		Walk: walk, FirstStep: l.firstStep,
		Attempted: slices.IndexFunc(lesson.Steps, func(s walkthrough.Step) bool { return s.Task != nil && s.Task == l.attempted }),
		Judged:    slices.IndexFunc(lesson.Steps, func(s walkthrough.Step) bool { return s.Task != nil && &s.Task.Task == work.Task }),
	}
}

// sumCommands returns a checksum of all that gives the positions in a lesson their meaning. The teacher can edit the text.
func sumCommands(l *walkthrough.Lesson) string {
	sum := sha256.New()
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

// Load returns the mode for screen.NewShelved, and the task of the session's attempt. The mode is nil if the lesson is gone,
// or if its commands have changed.
func (s *Stored) Load(ofTeacher []*walkthrough.Lesson, progress *walkthrough.Progress) (mode screen.Mode, judged *grade.Task) {
	lesson := Find(s.Key, s.Language, ofTeacher)
	if lesson == nil || sumCommands(lesson) != s.Checksum {
		return nil, nil
	}
	w := Walk{Lesson: lesson, Progress: progress}
	switch {
	case s.HasCourse && lessonstate.IsOfCourse(lesson):
		w.Course = walkthrough.Own(s.Language)
	case s.HasCourse:
		w.Course = &walkthrough.Course{Lessons: ofTeacher}
	}
	l := newLessonMode(w)
	l.walk.Load(s.Walk)
	l.firstStep = s.FirstStep
	if s.Attempted >= 0 {
		l.attempted = lesson.Steps[s.Attempted].Task
	}
	if s.Judged >= 0 {
		judged = &lesson.Steps[s.Judged].Task.Task
	}
	return l, judged
}
