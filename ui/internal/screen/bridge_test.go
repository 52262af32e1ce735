package screen_test

import (
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/teach/lessons"
	"raftviz/ui/internal/teach/lessonstate"
	"raftviz/walkthrough"
)

func init() {
	screen.TestLessons = lessons.Course()
	screen.TestLesson = func(l *walkthrough.Lesson, p *walkthrough.Progress) (screen.Options, func(*screen.Model, lessonstate.Position)) {
		return lessons.Drive(lessons.Walk{Lesson: l, Progress: p})
	}
}
