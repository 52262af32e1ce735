package screen

import (
	"context"
	"fmt"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/say"
	"raftviz/ui/internal/notes"
	"raftviz/ui/lang"
	"raftviz/walkthrough"
)

// This file finds lessons and opens their screens.

// course returns the program's own course, and the reader's progress.
func (m *Model) course() (*walkthrough.Course, *walkthrough.Progress) {
	progress, err := m.role.OpenProgress()
	if err != nil {
		m.ShowFailure(err)
	}
	return walkthrough.Own(m.Code()), progress
}

func lessonNames(m *Model) []string {
	return say.Each(walkthrough.Own(m.Code()).All(), func(l *walkthrough.Lesson) string { return l.Name })
}

// currentLesson returns the lesson of the program's own course with which the reader goes on, and whether they have
// begun the course. A reader who has begun a later lesson is not sent back to the introduction.
func currentLesson(c *walkthrough.Course, p *walkthrough.Progress) (l *walkthrough.Lesson, begun bool) {
	if l, begun = p.Current(c); begun {
		return l, true
	}
	return p.Current(&walkthrough.Course{Lessons: c.All()})
}

// openCourse opens the menu of the lessons. The lesson with which the reader goes on is selected.
func openCourse(m *Model) {
	course, progress := m.course()
	current, _ := currentLesson(course, progress)
	items := tasksItem(m, course, progress)
	at := len(items) + slices.Index(course.All(), current)
	for _, l := range course.All() {
		about := m.F("%d minutes", l.Minutes)
		if text := ProgressText(l, progress); text != "" {
			about += " · " + text
		}
		items = append(items, Item{Does: fmt.Sprintf("%2d  %s", course.Number(l), l.Title), About: about, Act: func(m *Model) { m.openLesson(course, l, progress) }})
	}
	m.overlay = &Menu{Title: m.T("the course"), Items: func(*Model) []Item { return items }, At: at}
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

// openLesson opens a lesson where the reader has left it. A presentation goes on with that lesson.
func (m *Model) openLesson(c *walkthrough.Course, l *walkthrough.Lesson, p *walkthrough.Progress) {
	m.openWalk(Walk{Lesson: l, Course: c, Progress: p})
}

func (m *Model) openWalk(w Walk) {
	if now := walkOf(m); now != nil {
		w.Progress, w.Presents = now.Progress, now.Presents
	}
	m.Open(Options{Walk: &w})
}

func runWalk(m *Model, args []string) {
	if len(args) == 0 {
		openCourse(m)
		return
	}
	_, progress := m.course()
	find := walkthrough.Find
	if whyNoFiles(m) != "" {
		find = walkthrough.FindOwn
	}
	course, lesson, err := find(m.Code(), withHome(args[0]), progress)
	if err != nil {
		m.ShowFailure(err)
		return
	}
	m.openLesson(course, lesson, progress)
}

// RunNotes shows the speaker's notes until the user quits. path is the file to which the
// presentation writes its position. The error can be an *ExitError: see Run.
func RunNotes(ctx context.Context, path string, a Appearance) error {
	if err := CheckTerminal(InsteadOfLab); err != nil {
		return err
	}
	n := notes.New(path, a.Language, onTerminal(a.Theme), clampSize)
	return runProgram(tea.NewProgram(n, tea.WithAltScreen(), tea.WithoutSignalHandler(), tea.WithContext(ctx)))
}
