package main

import (
	"context"
	"path/filepath"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/internal/gradebook"
	"raftviz/walkthrough"
)

// maxAnswersBytes is enough for the answers of a thousand students to all questions of the course.
const maxAnswersBytes = 16 << 20

// addIfAnswers adds a file if it is a file of answers, and reports whether it is one.
func (c *collector) addIfAnswers(f homework) bool {
	if strings.EqualFold(filepath.Ext(f.path), ".csv") {
		_, f.answers, _ = script.ReadAs(f.path, nil, say.Word("a file of answers"), maxAnswersBytes) // its line reports an error
	}
	isAnswers := gradebook.AnswersHeadings.MatchString(f.answers)
	if isAnswers {
		c.answers = append(c.answers, f)
	}
	return isAnswers
}

// addAnswers enters the files of answers, and prints a line for each.
func (s *markSheet) addAnswers(ctx context.Context, files []homework, class gradebook.Class, names teachersNames) {
	var all []gradebook.Answers
	for _, f := range files {
		answers, err := gradebook.ParseAnswers(printable(f.name()), f.answers, names.encoding)
		line := "the answers of a class"
		switch {
		case class.IsOfStudent(gradebook.File{Path: f.name(), Root: f.root}):
			line = "skipped: its path names a student, who can have written these answers; if serve has written them, move the file"
		case err != nil:
			line = "skipped: " + err.Error()
			for _, student := range s.class.Students {
				s.book.AddDoubt(student, printable(f.name())+": its answers count for nobody")
			}
		case !s.csv && s.xlsx == "" && (s.json || !s.ofLesson):
			line = "skipped: only a table has answers; give --csv or --xlsx"
		default:
			all = append(all, answers)
		}
		_ = s.printLine(f, line)
	}
	exam, _ := s.exam.(lessonExam)
	gradebook.Quiz{Book: s.book, Class: class, Keys: names.keys, Lecture: walkthrough.Course{Lessons: exam.lessons}, Due: s.due, Note: s.noteOnce}.Enter(ctx, all)
}
