package screen_test

import (
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/tools"
	"raftviz/walkthrough"
)

func init() {
	screen.TestLessons, screen.TestTools = lessons.Course(), tools.All
	screen.TestLesson = func(l *walkthrough.Lesson, p *walkthrough.Progress) (screen.Options, func(*screen.Model, lessonstate.Position)) {
		return lessons.Drive(lessons.Walk{Lesson: l, Progress: p})
	}
}
