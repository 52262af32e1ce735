package lessons

import (
	"slices"
	"strconv"
	"strings"

	"raftviz/cluster/say"
	"raftviz/ui/lang"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/paint"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file finds lessons and opens their screens.

// Course returns the lessons that a screen offers: the program's own course, and the user's files.
func Course() screen.Lessons { return WithLecture(nil) }

// WithLecture returns the course together with a teacher's lessons, which are listed first.
func WithLecture(lecture []*walkthrough.Lesson) screen.Lessons {
	return library{&walkthrough.Course{Lessons: lecture}}
}

// ListLecture returns the teacher's lessons of a walk: those of its folder, or else the file that it presents.
func (w Walk) ListLecture() []*walkthrough.Lesson {
	switch {
	case w.Course.IsFolder():
		return w.Course.Lessons
	case w.Presents != nil && !lessonstate.IsOfCourse(w.Lesson):
		return []*walkthrough.Lesson{w.Lesson}
	}
	return nil
}

type library struct{ lecture *walkthrough.Course }

// courseOf returns the index of the program's own course, and the reader's progress.
func courseOf(m *screen.Model) (*walkthrough.Course, *walkthrough.Progress) {
	progress, err := m.Role().OpenProgress()
	if err != nil {
		m.Status.ShowFailure(err)
	}
	return walkthrough.OwnIndex(m.Code()), progress
}

func (b library) Names(in lang.Language) (names []string) {
	for _, l := range slices.Concat(b.lecture.Lessons, walkthrough.OwnIndex(in.Code()).All()) {
		if !slices.Contains(names, l.Name) {
			names = append(names, l.Name)
		}
	}
	return names
}

func (b library) Summary(in lang.Language, p *walkthrough.Progress, canPresent bool) string {
	if n := len(b.lecture.Lessons); n > 0 {
		return in.Plural(n, "with 1 lesson from your teacher", "with %d lessons from your teacher")
	}
	course := walkthrough.OwnIndex(in.Code())
	if l, begun := currentLesson(course, p); begun {
		return in.F("%d lessons; go on with “%s”", len(course.All()), l.Name)
	}
	if !canPresent {
		return in.F("%d lessons, with questions and tasks", len(course.All()))
	}
	return in.F("%d lessons, to take alone or to present", len(course.All()))
}

// inOrderOfStudy returns the lessons of the program's own course, group by group.
func inOrderOfStudy(c *walkthrough.Course) (all []*walkthrough.Lesson) {
	for _, group := range walkthrough.Groups {
		all = append(all, say.Each(group.Names, c.Find)...)
	}
	return all
}

// currentLesson returns the lesson of the program's own course with which the reader goes on, and whether they have begun the
// course. That is a lesson which they have begun, or else the first unfinished one after the last finished one. If that
// one needs lessons that the reader has left out, it is the first of these.
func currentLesson(c *walkthrough.Course, p *walkthrough.Progress) (l *walkthrough.Lesson, begun bool) {
	all, afterFinished := inOrderOfStudy(c), 0
	for i, l := range all {
		if p.Of(l).Finished {
			afterFinished = i + 1
		}
	}
	l, begun = p.Current(&walkthrough.Course{Lessons: slices.Concat(all[afterFinished:], all[:afterFinished])})
	isNew := readingText(l, p) == ""
	if missing := lessonstate.FindMissing(c, l, p); isNew && len(missing) > 0 {
		return missing[0], begun
	}
	return l, begun
}

// OpenList lists the lessons in their groups. It selects the teacher's first unfinished lesson, or else the one with which the
// reader goes on in the course.
func (b library) OpenList(m *screen.Model) {
	current, _ := currentLesson(courseOf(m))
	b.openListAt(m, current)
}

// openListAt selects a lesson of the course, unless the teacher has one that is unfinished.
func (b library) openListAt(m *screen.Model, current *walkthrough.Lesson) {
	course, progress := courseOf(m)
	var items []screen.Item
	at, present := 0, map[int]screen.Action{}
	add := func(number string, w Walk, isCurrent bool) {
		if isCurrent && at == 0 {
			at = len(items)
		}
		present[len(items)] = func(m *screen.Model) { openPresented(m, w) }
		items = append(items, lessonItem(m, number, w))
	}
	switch {
	case b.lecture.Lessons == nil: // else the tasks of the course would look like homework
		items = append([]screen.Item{b.practiceItem(m, progress)}, tasksItem(m, course, progress)...)
	case m.Role().Rights().Files:
		items = []screen.Item{{Does: m.T("Your lessons"), IsHeading: true}}
	default:
		items = []screen.Item{{Does: m.T("From your teacher"), IsHeading: true}}
	}
	for _, l := range b.lecture.Lessons {
		add("", b.lectureWalk(m, l, progress), !progress.Of(l).Finished)
	}
	for _, group := range walkthrough.Groups {
		lessons := say.Each(group.Names, course.Find)
		items = append(items, groupItem(m, m.Say(group.Title), lessons, progress))
		for _, l := range lessons {
			add(strconv.Itoa(course.Number(l)), Walk{Lesson: l, Course: course, Progress: progress}, l.Name == current.Name)
		}
	}
	m.OpenLessonList(screen.Menu{Title: m.T("the course"), Items: func(*screen.Model) []screen.Item { return items }, At: at}, present)
}

// groupItem returns the heading of a group, with a square for each lesson. The squares of the finished lessons are filled.
func groupItem(m *screen.Model, title string, lessons []*walkthrough.Lesson, p *walkthrough.Progress) screen.Item {
	finished := 0
	for _, l := range lessons {
		if p.Of(l).Finished {
			finished++
		}
	}
	squares := strings.Repeat("■", finished) + strings.Repeat("□", len(lessons)-finished)
	return screen.Item{Does: title + "  " + squares + " " + paint.OutOf(m.Language, finished, len(lessons)), IsHeading: true}
}

// practiceItem returns the row that leads to the practice lessons, because a low screen has no room for their group.
func (b library) practiceItem(m *screen.Model, p *walkthrough.Progress) screen.Item {
	practice := walkthrough.Groups[len(walkthrough.Groups)-1]
	return screen.Item{
		Key: "r", Does: "  " + m.Say(practice.Title) + " …", About: strings.Join(practice.Names, ", "),
		Act: func(m *screen.Model) {
			_, next, _ := walkthrough.FindOwn(m.Code(), "practice", p) // the course always has one
			b.openListAt(m, next)
		},
	}
}

// lessonItem returns the row of a lesson. Its number selects it, but is not shown, because it is not its place in the course.
func lessonItem(m *screen.Model, number string, w Walk) screen.Item {
	sign, about := "○", w.Lesson.Name+" · "+m.F("%d minutes", w.Lesson.Minutes)
	if w.Progress.Of(w.Lesson).Finished {
		sign = "✓"
	}
	if text := ProgressText(w.Lesson, w.Progress); text != "" {
		about += " · " + text
	}
	if len(w.Lesson.Needs) > 0 {
		about += " · " + m.F("needs %s", strings.Join(w.Lesson.Needs, ", "))
	}
	return screen.Item{
		Does: sign + " " + w.Lesson.Title, Name: w.Lesson.Name, Number: number, About: about,
		Act: func(m *screen.Model) { openFrom(m, w) },
	}
}

// lectureWalk returns a teacher's lesson. One of the course is in the reader's language.
func (b library) lectureWalk(m *screen.Model, l *walkthrough.Lesson, p *walkthrough.Progress) Walk {
	if lessonstate.IsOfCourse(l) {
		return Walk{Lesson: l.In(m.Code()), Progress: p}
	}
	return Walk{Lesson: l, Course: b.lecture, Progress: p}
}

// ProgressText returns the reader's progress in a lesson, "" if they have not begun it.
func ProgressText(l *walkthrough.Lesson, p *walkthrough.Progress) string {
	text := readingText(l, p)
	if solved := p.Solved(l); solved > 0 {
		text = strings.TrimPrefix(text+" · ", " · ") + lang.Of(l.Language).F("%d of %d tasks solved", solved, l.CountTasks())
	}
	return text
}

func readingText(l *walkthrough.Lesson, p *walkthrough.Progress) string {
	if !p.Has(l) {
		return ""
	}
	l = l.Read()
	r, answered := p.Of(l), 0
	for _, step := range r.Seen { // no other answer is judged
		if r.Chosen[strconv.Itoa(step)] != "" && answered < l.Questions() {
			answered++
		}
	}
	right := r.Score()
	if answered < right { // the file lacks answers, so it does not say which questions were skipped
		answered = l.Questions()
	}
	switch {
	case r.Finished && l.Questions() > 0 && right > l.Questions(): // the lesson has lost questions since
		return lang.Of(l.Language).F("✓ %d questions right", right)
	case r.Finished && answered > 0:
		in := lang.Of(l.Language)
		return in.F("✓ %d of %d questions right", right, answered) + lessonstate.Skipped(in, l.Questions()-answered)
	case r.Finished:
		return "✓"
	case r.Step > 0 || r.Done:
		return lang.Of(l.Language).F("step %d of %d", r.Step+1, len(l.Steps))
	}
	return ""
}

// openFrom opens a lesson from a screen, where the reader has left it. A presentation goes on with that lesson.
func openFrom(m *screen.Model, w Walk) {
	w.Lesson = w.Lesson.Read()
	if now := m.Mode().Lesson(); now != nil {
		w.Progress, w.Presents = now.Progress, now.Presents
		if now.Presents != nil { // the class has seen these solutions
			w.Lesson = w.Lesson.For(walkthrough.Audience{Known: now.Lesson.Audience.Known})
		}
	}
	if now, ok := m.Mode().(*lessonMode); ok && now.endsPresentation {
		w = withOwnPresentation(w)
	}
	openOrAsk(m, w)
}

// Open prefers a teacher's lesson to one of the course with the same name. A number is always that of the course.
func (b library) Open(m *screen.Model, name string, step int, orFile bool) {
	_, progress := courseOf(m)
	if l := b.lecture.FindNamed(name); l != nil {
		openAt(m, b.lectureWalk(m, l, progress), step)
		return
	}
	find := walkthrough.FindOwn
	if orFile {
		find = walkthrough.Find
	}
	course, lesson, err := find(m.Code(), name, progress)
	if err != nil && b.lecture.Lessons != nil && !orFile {
		err = say.Errorf("walk: there is no lesson %q; lessons are %s", name, strings.Join(b.Names(m.Language), ", "))
	}
	if err != nil {
		m.Status.ShowFailure(err)
		return
	}
	openAt(m, Walk{Lesson: lesson, Course: course, Progress: progress}, step)
}

// openAt is openFrom at a step, from 1. For 0, it opens the lesson where the reader has left it.
func openAt(m *screen.Model, w Walk, step int) {
	if step > len(w.Lesson.Steps) {
		m.Status.ShowFailure(say.Errorf("the lesson has the steps 1 to %d", len(w.Lesson.Steps)))
		return
	}
	if step > 0 {
		w.linked = &lessonstate.Position{Step: step - 1, Ran: !w.Lesson.Steps[step-1].HasResult()}
	}
	openFrom(m, w)
}
