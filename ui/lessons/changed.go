package lessons

import (
	"os"
	"time"

	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// modifiedAt returns when the file of a lesson was written. It is zero for a lesson without a file.
func modifiedAt(l *walkthrough.Lesson) time.Time {
	if lessonstate.IsOfCourse(l) {
		return time.Time{}
	}
	info, err := os.Stat(l.File)
	if err != nil || !info.Mode().IsRegular() {
		return time.Time{}
	}
	return info.ModTime()
}

// noteChangedFile tells an author that the screen has an older text than their file.
func (l *lessonMode) noteChangedFile(m *screen.Model) {
	if l.modified.IsZero() || !m.Role().Rights().Files || m.Status.Current().Error {
		return
	}
	if modifiedAt(l.walk.Lesson).After(l.modified) {
		m.Status.ShowNote(m.F("the file has changed; :walk %s loads it again", l.argument()))
	}
}
