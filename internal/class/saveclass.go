package class

import (
	"cmp"
	"context"
	"maps"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file saves what belongs to the whole class, and resumes it. saveplace.go does that for each guest.

// saveInterval is the time from a change to its file.
const saveInterval = time.Second

// position is where the presenter is. Lesson is the lesson's key, "" without a presenter.
type position struct {
	Lesson string
	lessonstate.Position
	Click int
	// Known has the keys of Audience.Known, joined by blanks so that positions can be compared with ==.
	Known string
}

// SavedClass describes a class that can be resumed.
type SavedClass struct {
	// Time is that of its last change.
	Time time.Time
	// Places is the number of its guests. Step is the presenter's step, from 1, and 0 without a presenter.
	Places, Step int
	// Folder is the path of its files. They move to Aside if it has places and is not resumed.
	Folder, Aside string
	// IsDamaged is set if its code and its step cannot be read.
	IsDamaged bool
}

// Keep makes the hall save its class in the folder dir. Call it before NewSeat and Run, and then call SaveChanges.
//
// If dir has a class, resumes decides whether the hall goes on with it. code is the code of a new class, "" for none. Keep
// returns the code that guests need.
func (h *Hall) Keep(dir, code string, resumes func(SavedClass) (bool, error)) (_ string, err error) {
	folder := classfile.Folder(dir)
	folder.RemoveTemporary()
	defer func() { h.found = foundClass{} }()
	if h.found, err = readClass(folder, h.lessons); err != nil {
		return "", err
	}
	if !h.found.changed.IsZero() {
		if err := h.chooseClass(resumes); err != nil {
			return "", err
		}
	}
	if code != "" {
		code = cmp.Or(h.found.stored.Code, code)
	}
	h.files, h.code = folder, code
	h.keepNumbers(h.found.places)
	h.openJournal(h.found.journal, h.found.stored.Answers.Name)
	h.resume(h.found.stored)
	h.listPlaces(h.found.places)
	h.saveClass(&writer{hall: h, file: folder.Class()})
	return code, nil
}

// chooseClass asks whether the saved class goes on, and sets aside what is not used. A class without students does not
// replace one that is kept.
func (h *Hall) chooseClass(resumes func(SavedClass) (bool, error)) error {
	found := h.found
	isWanted, err := resumes(found.summarize())
	switch {
	case err != nil:
		return err
	case !isWanted:
		h.found = foundClass{}
		if len(found.places) > 0 {
			_, err = found.folder.SetAside()
		} else {
			classfile.File(journalIn(found.folder)).Remove()
		}
	case found.unread != nil && found.folder.Class().Exists():
		err = h.setAside(found.folder.Class(), found.unread)
	}
	return err
}

func (h *Hall) resume(stored storedClass) {
	p, b := stored.Position, stored.Ballot
	h.presented.set(presented{
		position{p.Lesson, lessonstate.Position(p.StoredPosition), p.Click, strings.Join(h.listKnown(stored), " ")},
		ballot{shown: asked(b.Shown), repeated: asked(b.Repeated), earlier: b.Earlier},
	})
	h.outlines, h.guessed, h.answers = stored.listOutlines(), stored.Guessed, stored.Answers
	h.Start.Due = h.votes.class.Due
	h.followEdits()
}

// listKnown returns the tasks whose solution a saved class has seen. Up to 0.17.0, it has seen each one on which an earlier step has built.
func (h *Hall) listKnown(c storedClass) []string {
	lesson := lessons.Find(c.Position.Lesson, "en", h.lessons)
	if c.Known != nil || lesson == nil || lessonstate.Compare(c.Outlines[lesson.Key()], lessonstate.OutlineOf(lesson)).Exists() {
		return c.Known
	}
	var class walkthrough.Audience
	for _, task := range lesson.Tasks() {
		if task < c.Position.Step && lesson.BuildsOn(task) {
			class = class.Knowing(lesson, task)
		}
	}
	return class.Known
}

// listOutlines returns the outlines of the lessons that the file names. An outline is nil if it is unknown.
func (c storedClass) listOutlines() outlines {
	all := outlines{}
	maps.Copy(all, c.Outlines)
	keys := say.Each(c.Rounds, func(r storedRound) string { return r.Lesson })
	for _, key := range append(keys, c.Position.Lesson, c.Ballot.Shown.Lesson) {
		if key != "" {
			all[key] = all[key].OrReleased(key)
		}
	}
	return all
}

// setAside keeps a file that cannot be read under another name, and tells the teacher.
func (h *Hall) setAside(file classfile.File, why error) error {
	path, err := file.SetAside()
	if err != nil {
		return err
	}
	h.Warn(say.New("a file of the class is not used: %s; it is kept as %s", say.OfError(why), say.Printable(path)))
	return nil
}

// Present returns the options for the presenter's screen.
func (h *Hall) Present(w lessons.Walk) screen.Options {
	h.lecture = w.ListLecture()
	o := lessons.Show(h.ResumeLesson(w))
	o.Role, o.Lessons = Presenter(h), lessons.WithLecture(h.lecture)
	return o
}

// ResumeLesson returns the lesson with which the presenter begins: that of w, or the one at which the class was saved.
func (h *Hall) ResumeLesson(w lessons.Walk) lessons.Walk {
	all := []*walkthrough.Lesson{w.Lesson}
	if w.Course.IsFolder() {
		all = w.Course.Lessons
	}
	h.SetLessons(all)
	saved := h.presented.get().position
	if saved.Lesson == "" {
		return w
	}
	lesson := lessons.Find(saved.Lesson, w.Lesson.Language, h.lessons)
	if lesson == nil {
		return w
	}
	w.Lesson = lesson.For(walkthrough.Audience{Known: strings.Fields(saved.Known)})
	if saved.Step >= len(lesson.Steps) {
		return w.At(lessonstate.Position{Step: len(lesson.Steps)})
	}
	w.Progress.Set(lesson, walkthrough.Reached{Step: saved.Step, Done: saved.Ran})
	return w
}

// SaveChanges saves the class until ctx ends, and then once more. Each seat saves its own place.
func (h *Hall) SaveChanges(ctx context.Context) {
	if h.files == "" {
		return
	}
	w := &writer{hall: h, file: h.files.Class()}
	for isLast := false; !isLast; h.saving.wait(ctx, saveInterval) {
		isLast = ctx.Err() != nil
		h.syncJournal()
		h.saveClass(w)
		h.solveAhead()
		h.keepAnswers(w)
	}
	h.syncJournal() // the last export can have added right answers
}

func (h *Hall) saveClass(w *writer) {
	h.mu.Lock()
	now := h.presented.get()
	stored := storedClass{
		Code: h.code, Start: h.Start, Outlines: maps.Clone(h.outlines), Guessed: h.guessed, Answers: h.answers,
		Position: storedPosition{now.position.Lesson, lessonstate.StoredPosition(now.position.Position), now.position.Click},
		Known:    strings.Fields(now.position.Known),
		Ballot:   storedBallot{storedStep(now.ballot.shown), storedStep(now.ballot.repeated), now.ballot.earlier},
	}
	h.mu.Unlock()
	w.report(w.write(stored))
}

func compareAsked(a, b asked) int {
	return cmp.Or(strings.Compare(a.Lesson, b.Lesson), cmp.Compare(a.Step, b.Step))
}
