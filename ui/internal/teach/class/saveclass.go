package class

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui/internal/teach/classfile"
	"raftviz/ui/internal/teach/lessons"
	"raftviz/ui/internal/teach/lessonstate"
	"raftviz/walkthrough"
)

// This file saves what belongs to the whole class, and resumes it. saveplace.go does that for each guest.

const (
	// saveInterval is the time from a change to its file.
	saveInterval = time.Second
	// touchInterval keeps the file of a class that runs without a change from getting old.
	touchInterval = time.Hour
)

// storedClass is the content of the file of the class.
type storedClass struct {
	Code     string       `json:"code,omitempty"`
	Position position     `json:"position,omitzero"`
	Ballot   storedBallot `json:"ballot,omitzero"`
	// Rounds has each question whose vote was repeated.
	Rounds []storedRound `json:"rounds,omitempty"`
}

// position is where the presenter is. Lesson is the lesson's key, "" without a presenter.
type position struct {
	Lesson string `json:"lesson"`
	lessonstate.Position
	Click int `json:"click"`
}

type storedBallot struct {
	Shown    asked                       `json:"shown"`
	Repeated asked                       `json:"repeated"`
	Earlier  [walkthrough.MaxOptions]int `json:"earlier"`
}

type storedRound struct {
	asked
	Round int `json:"round"`
}

// SavedClass describes a class that can be resumed. ui.SavedClass describes its fields.
type SavedClass struct {
	Time         time.Time
	Places, Step int
}

// Keep makes the hall save the class in a folder. ui.Hall.Keep describes it.
func (h *Hall) Keep(dir, code string, resumes func(SavedClass) (bool, error)) (_ string, err error) {
	folder := classfile.Folder(dir)
	folder.RemoveOld()
	var stored storedClass
	if changed := folder.Changed(); !changed.IsZero() {
		unread := folder.Class().Read(&stored)
		saved := SavedClass{Time: changed, Places: folder.CountPlaces()}
		if stored.Position.Lesson != "" {
			saved.Step = stored.Position.Step + 1
		}
		switch isWanted, err := resumes(saved); {
		case err != nil:
			return "", err
		case !isWanted:
			stored = storedClass{}
			if err := setClassAside(folder, saved); err != nil {
				return "", err
			}
		case unread != nil:
			stored = storedClass{}
			if err := h.setAside(folder.Class(), unread); err != nil {
				return "", err
			}
		}
	}
	if code != "" {
		code = cmp.Or(stored.Code, code)
	}
	h.files, h.code = folder, code
	h.resume(stored)
	h.saveClass(&writer{hall: h, file: folder.Class()})
	return code, nil
}

// setClassAside keeps the files of a class that is not resumed. A class without students does not replace one that is kept.
func setClassAside(folder classfile.Folder, saved SavedClass) (err error) {
	if saved.Places > 0 {
		_, err = folder.SetAside()
	}
	return err
}

func (h *Hall) resume(stored storedClass) {
	b := stored.Ballot
	h.presented.set(presented{stored.Position, ballot{shown: b.Shown, repeated: b.Repeated, earlier: b.Earlier}})
	for _, r := range stored.Rounds {
		h.rounds[r.asked] = r.Round
	}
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

// ResumeLesson returns the lesson with which the presenter begins: that of w, or the one at which the class was saved.
func (h *Hall) ResumeLesson(w lessons.Walk) lessons.Walk {
	h.lessons = []*walkthrough.Lesson{w.Lesson}
	if w.Course != nil && w.Course.Introduction == nil { // it is a folder
		h.lessons = w.Course.Lessons
	}
	saved := h.presented.get().position
	if saved.Lesson == "" {
		return w
	}
	if lesson := lessons.Find(saved.Lesson, w.Lesson.Language, h.lessons); lesson != nil {
		w.Lesson = lesson
		isAtEnd := saved.Step >= len(lesson.Steps)
		w.Progress.Set(lesson, walkthrough.Reached{Step: min(saved.Step, len(lesson.Steps)-1), Done: saved.Ran || isAtEnd})
	}
	return w
}

// SaveChanges saves the class until ctx ends, and then once more. Each seat saves its own place.
func (h *Hall) SaveChanges(ctx context.Context) {
	if h.files == "" {
		return
	}
	w := &writer{hall: h, file: h.files.Class()}
	for ctx.Err() == nil {
		select {
		case <-time.After(saveInterval):
		case <-ctx.Done():
		}
		h.saveClass(w)
	}
	h.saveClass(w) // the presenter can have gone on meanwhile
}

func (h *Hall) saveClass(w *writer) {
	now := h.presented.get()
	stored := storedClass{Code: h.code, Position: now.position, Ballot: storedBallot{now.ballot.shown, now.ballot.repeated, now.ballot.earlier}}
	h.mu.Lock()
	for _, q := range slices.SortedFunc(maps.Keys(h.rounds), compareAsked) {
		stored.Rounds = append(stored.Rounds, storedRound{q, h.rounds[q]})
	}
	h.mu.Unlock()
	w.report(w.write(stored))
}

func compareAsked(a, b asked) int {
	return cmp.Or(strings.Compare(a.Lesson, b.Lesson), cmp.Compare(a.Step, b.Step))
}

// writer writes one file when its content has changed.
type writer struct {
	hall *Hall
	file classfile.File
	// content is that of the last write, which was at writtenAt.
	content   []byte
	writtenAt time.Time
	// warning is the one about the last write, nil if that has succeeded.
	warning *say.Text
}

func (w *writer) write(value any) error {
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	if bytes.Equal(content, w.content) && time.Since(w.writtenAt) < touchInterval {
		return nil
	}
	if err := w.file.Write(content); err != nil {
		return err
	}
	w.content, w.writtenAt = content, time.Now()
	return nil
}

// report tells the teacher when the writes begin to fail, and when they work again.
func (w *writer) report(err error) {
	switch {
	case err != nil && w.warning == nil:
		w.warning = say.New("the class is not saved: %s", say.OfError(script.Cause(err)))
		w.hall.Warn(w.warning)
	case err == nil && w.warning != nil:
		if w.hall.warning.get() == w.warning { // another problem stays
			w.hall.Warn(nil)
		}
		w.warning = nil
	}
}
