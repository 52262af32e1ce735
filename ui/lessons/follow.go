package lessons

import (
	"raftviz/ui/frame"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/ui/screen/keyaction"
	"raftviz/walkthrough"
)

// followedLesson is the mode of a screen that shows the lesson of another screen.
type followedLesson struct{ reader }

// Follow adds the text and the keys of a lesson to the mode of a screen that follows another one. The caller keeps w up to
// date. comeBack shows the followed screen again, and answered is called after each change of the user's answer.
func Follow(m *screen.Model, follows screen.Mode, w *lessonstate.Walk, comeBack, answered screen.Action) {
	l := &followedLesson{reader{Mode: follows, walk: w, comeBack: comeBack}}
	l.supplyKeys(m, answered)
	m.Keys.Supply(keyaction.LessonAgain, l.retryOnCopy, l.whyNoRetry)
	m.SwitchTo(l)
}

// CopyOf returns a reader's own copy of a followed lesson, at the same step and for the same audience. It has a progress of its own.
func CopyOf(followed *lessonstate.Walk) Walk {
	progress, _ := walkthrough.OpenProgress("") // it reads no file
	lesson := followed.Lesson
	progress.Set(lesson, walkthrough.Reached{Step: min(followed.Step, len(lesson.Steps)-1), Done: followed.Ran && followed.Task() == nil})
	return Walk{Lesson: lesson, Course: followed.Course, Progress: progress, presenterStep: followed.Step}
}

func (l *followedLesson) FirstKeys(m *screen.Model, ofLesson []frame.Hint) (keys []frame.Hint, more bool) {
	return append(l.hints(m, ofLesson), l.viewsHint(m)...), true
}
