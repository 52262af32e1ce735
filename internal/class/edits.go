package class

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"raftviz/ui/lessons"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/walkthrough"
)

// This file keeps the meaning of the hall's numbers of steps and options when a lesson has been edited.

// SetLessons names the teacher's lessons. Call it before Keep, so that DescribeSaved can compare them with the saved ones.
func (h *Hall) SetLessons(all []*walkthrough.Lesson) {
	h.lessons = all
	for _, l := range all {
		h.followEdit(l)
	}
}

// followEdits calls followEdit for each lesson that a resumed class names, and for each of the teacher. No guest has come yet.
func (h *Hall) followEdits() {
	for _, key := range slices.AppendSeq(h.votes.class.ListLessons(), maps.Keys(h.outlines)) {
		if l := lessons.Find(key, "en", h.lessons); l != nil {
			h.followEdit(l)
		}
	}
	h.SetLessons(h.lessons)
}

// followEdit gives all that the hall knows about a lesson the numbers of this version.
func (h *Hall) followEdit(l *walkthrough.Lesson) {
	key, now := l.Key(), lessonstate.OutlineOf(l)
	h.mu.Lock()
	defer h.mu.Unlock()
	e := lessonEdit{key, lessonstate.Compare(h.outlines[key], now)}
	h.outlines[key] = now
	h.solvers[key] = sync.OnceValue(func() []lessonstate.Choice { return solve(l) })
	h.votes.noteVersion(versionOf(key, l, h.lessons, now))
	if e.KeepsNumbers() {
		return
	}
	for _, s := range h.seats {
		s.guest.solutions = renumber(e, s.guest.solutions)
	}
	before := h.presented.get()
	h.presented.set(presented{e.findPosition(before.position), e.findBallot(before.ballot)})
}

// versionOf returns the event for a version of a lesson. l is nil if the lesson is gone.
func versionOf(key string, l *walkthrough.Lesson, ofTeacher []*walkthrough.Lesson, outline lessonstate.Outline) journal.Event {
	name := strings.TrimSuffix(filepath.Base(key), ".md")
	if l != nil {
		name = l.NameAmong(ofTeacher)
	}
	return journal.Event{Kind: journal.LessonVersion, Lesson: key, Name: name, Outline: outline}
}

// editSince returns the edit from the outline in the file of a place to the version of the lesson that the hall counts in.
func (h *Hall) editSince(saved outlines, key string) lessonEdit {
	if l := lessons.Find(key, "en", h.lessons); l != nil && h.outlineOf(key) == nil {
		h.followEdit(l)
	}
	now := h.outlineOf(key)
	if now == nil {
		return lessonEdit{} // 0.13.0 has saved it, and the presenter had opened another file
	}
	return lessonEdit{key, lessonstate.Compare(h.savedOutline(saved, key), now)}
}

// savedOutline returns the outline in which the file of a place counts, nil if it is unknown.
func (h *Hall) savedOutline(saved outlines, key string) lessonstate.Outline {
	if outline := saved[key].OrReleased(key); outline != nil {
		return outline
	}
	return h.guessed[key]
}

func (h *Hall) outlineOf(key string) lessonstate.Outline {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.outlines[key]
}

// lessonEdit is the edit of the lesson with a key. It changes nothing in other lessons.
type lessonEdit struct {
	key string
	lessonstate.Edit
}

// findStep returns where a question or a task is now. ok is false if it has changed.
func (e lessonEdit) findStep(q asked) (now asked, ok bool) {
	if q.Lesson != e.key {
		return q, true
	}
	step, ok := e.Same(q.Step)
	if !ok {
		return asked{}, false
	}
	return asked{q.Lesson, step}, true
}

// findOption returns the number that an option has now, 0 if its question has changed.
func (e lessonEdit) findOption(q asked, option int) int {
	if q.Lesson == e.key {
		option, _ = e.Option(q.Step, option)
	}
	return option
}

func (e lessonEdit) findPosition(p position) position {
	if p.Lesson != e.key {
		return p
	}
	if _, isSame := e.Same(p.Step); !isSame {
		p.Click = 0
	}
	p.Position = e.Position(p.Position)
	return p
}

func (e lessonEdit) findBallot(b ballot) ballot {
	now := ballot{rounds: b.rounds}
	now.shown, _ = e.findStep(b.shown)
	now.repeated, _ = e.findStep(b.repeated)
	for i, count := range b.earlier {
		if option := e.findOption(b.repeated, i+1); option > 0 {
			now.earlier[option-1] = count
		}
	}
	return now
}

// renumber drops the values of the questions and tasks that have changed.
func renumber[V any](e lessonEdit, before map[asked]V) map[asked]V {
	result := map[asked]V{}
	for q, value := range before {
		if now, ok := e.findStep(q); ok {
			result[now] = value
		}
	}
	return result
}
