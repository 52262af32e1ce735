package screen_test

import (
	"raftviz/ui/internal/lessons"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/walk"
	"raftviz/walkthrough"
)

func init() {
	screen.TestLessons = lessons.Course()
	screen.TestLesson = func(l *walkthrough.Lesson, p *walkthrough.Progress) (screen.Options, func(*screen.Model, walk.Position)) {
		return lessons.Drive(lessons.Walk{Lesson: l, Progress: p})
	}
}
