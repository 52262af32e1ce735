package lessons

import (
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/internal/screen"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file finds lessons and opens their screens.

// Course returns the lessons that a screen offers: the program's own course, and the user's files.
func Course() screen.Lessons { return ownCourse{} }

type ownCourse struct{}

// courseOf returns the program's own course, and the reader's progress.
func courseOf(m *screen.Model) (*walkthrough.Course, *walkthrough.Progress) {
	progress, err := m.Role().OpenProgress()
	if err != nil {
		m.ShowFailure(err)
	}
	return walkthrough.Own(m.Code()), progress
}

func (ownCourse) Names(in lang.Language) []string {
	return say.Each(walkthrough.Own(in.Code()).All(), func(l *walkthrough.Lesson) string { return l.Name })
}

func (ownCourse) Summary(in lang.Language, p *walkthrough.Progress) string {
	course := walkthrough.Own(in.Code())
	if l, begun := currentLesson(course, p); begun {
		return in.F("%d lessons; you are in lesson %d", len(course.All()), course.Number(l))
	}
	minutes := 0
	for _, l := range course.All() {
		minutes += l.Minutes
	}
	return in.F("%d lessons, about %d minutes each", len(course.All()), minutes/len(course.All()))
}

// currentLesson returns the lesson of the program's own course with which the reader goes on, and whether they have
// begun the course. A reader who has begun a later lesson is not sent back to the introduction.
func currentLesson(c *walkthrough.Course, p *walkthrough.Progress) (l *walkthrough.Lesson, begun bool) {
	if l, begun = p.Current(c); begun {
		return l, true
	}
	return p.Current(&walkthrough.Course{Lessons: c.All()})
}

// OpenList selects the lesson with which the reader goes on.
func (ownCourse) OpenList(m *screen.Model) {
	course, progress := courseOf(m)
	current, _ := currentLesson(course, progress)
	items := tasksItem(m, course, progress)
	at := len(items) + slices.Index(course.All(), current)
	for _, l := range course.All() {
		about := m.F("%d minutes", l.Minutes)
		if text := ProgressText(l, progress); text != "" {
			about += " · " + text
		}
		open := func(m *screen.Model) { openFrom(m, Walk{Lesson: l, Course: course, Progress: progress}) }
		items = append(items, screen.Item{Does: fmt.Sprintf("%2d  %s", course.Number(l), l.Title), About: about, Act: open})
	}
	m.OpenMenu(screen.Menu{Title: m.T("the course"), Items: func(*screen.Model) []screen.Item { return items }, At: at})
}

// ProgressText returns the reader's progress in a lesson, "" if they have not begun it.
func ProgressText(l *walkthrough.Lesson, p *walkthrough.Progress) string {
	text := readingText(l, p.Of(l))
	if solved := p.Solved(l); solved > 0 {
		text = strings.TrimPrefix(text+" · ", " · ") + lang.Of(l.Language).F("%d of %d tasks solved", solved, len(l.Tasks()))
	}
	return text
}

func readingText(l *walkthrough.Lesson, r walkthrough.Reached) string {
	switch {
	case r.Finished && l.Questions() > 0:
		return lang.Of(l.Language).F("✓ %d of %d questions right", r.Right, l.Questions())
	case r.Finished:
		return "✓"
	case r.Step > 0 || r.Done:
		return lang.Of(l.Language).F("step %d of %d", r.Step+1, len(l.Steps))
	}
	return ""
}

// openFrom opens a lesson from a screen, where the reader has left it. A presentation goes on with that lesson.
func openFrom(m *screen.Model, w Walk) {
	if now := m.Mode().Lesson(); now != nil {
		w.Progress, w.Presents = now.Progress, now.Presents
	}
	m.Open(Show(w))
}

func (ownCourse) Open(m *screen.Model, name string, orFile bool) {
	_, progress := courseOf(m)
	find := walkthrough.FindOwn
	if orFile {
		find = walkthrough.Find
	}
	course, lesson, err := find(m.Code(), name, progress)
	if err != nil {
		m.ShowFailure(err)
		return
	}
	openFrom(m, Walk{Lesson: lesson, Course: course, Progress: progress})
}
