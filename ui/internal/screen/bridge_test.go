package screen_test

import (
	"raftviz/ui/internal/lessons"
	"raftviz/ui/internal/screen"
	"raftviz/walkthrough"
)

func init() {
	screen.TestLessons = lessons.Course()
	screen.TestLesson = func(l *walkthrough.Lesson, p *walkthrough.Progress) screen.Options {
		return lessons.Show(lessons.Walk{Lesson: l, Progress: p})
	}
}
