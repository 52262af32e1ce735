package lessonstate

import (
	"slices"

	"raftviz/cluster/say"
	"raftviz/walkthrough"
)

// IsOfCourse reports whether a lesson is one of the program's own course.
func IsOfCourse(l *walkthrough.Lesson) bool { return l.Key() == l.Name }

// group returns the group of the lesson, and the lesson's position in it. The group is nil for a user's lesson.
func (w *Walk) group() (*walkthrough.Group, int) {
	if w.Course == nil || !IsOfCourse(w.Lesson) {
		return nil, 0
	}
	for i := range walkthrough.Groups {
		if at := slices.Index(walkthrough.Groups[i].Names, w.Lesson.Name); at >= 0 {
			return &walkthrough.Groups[i], at
		}
	}
	return nil, 0
}

// Next returns the next lesson of the group or the folder, nil for none.
func (w *Walk) Next() *walkthrough.Lesson {
	switch g, at := w.group(); {
	case w.Course == nil || w.EndedGroup() != "":
		return nil
	case g != nil:
		return w.Course.Find(g.Names[at+1])
	}
	return w.Course.After(w.Lesson)
}

// EndedGroup returns the title of the lesson's group. It returns "" unless the lesson is the last one of the group.
func (w *Walk) EndedGroup() say.Word {
	if g, at := w.group(); g != nil && at == len(g.Names)-1 {
		return g.Title
	}
	return ""
}
