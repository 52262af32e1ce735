package screen

import (
	"raftviz/ui/internal/walk"
	"raftviz/walkthrough"
)

func init() {
	TestLessons = Course()
	TestLesson = func(l *walkthrough.Lesson, p *walkthrough.Progress) Options {
		return Show(Walk{Lesson: l, Progress: p})
	}
}

func walkOf(m *Model) *walk.Walk { return m.Mode().Lesson() }
