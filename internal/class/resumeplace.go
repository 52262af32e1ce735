package class

import (
	"encoding/json"
	"slices"

	"raftviz/cluster/say"
	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
	"raftviz/ui/screen/cmdrunner"
	"raftviz/walkthrough"
)

// This file gives a guest their saved place. Their screens come back as if the guard had closed them: see loss.go.

// resumePlace reads the guest's file if there is one, and begins to save their place. The seat's program has not started.
func (s *Seat) resumePlace() {
	g, h := s.guest, s.guest.hall
	if g.back.Gone {
		g.tell(say.New("This command no longer leads to your earlier place. This is a new one."))
	}
	if h.files == "" || g.back.Place == "" {
		return
	}
	w := &writer{hall: h, file: h.files.Place(g.back.Place)}
	var err error
	isRestored := w.file.Exists()
	if !isRestored {
		err = h.files.CheckRoom()
		g.explainReturn()
	}
	var p placeFile
	if unread := w.file.Read(&p); unread != nil {
		g.tell(say.New("Your saved work cannot be read. Your teacher still has the file."))
		p, isRestored, err = placeFile{}, false, h.setAside(w.file, unread)
	}
	g.load(p, w.file)
	if err != nil {
		w.report(err)
		return
	}
	s.writer = w
	h.notePlace(s, isRestored)
	s.savePlace(g.copyScreens(nil)) // a hand-in must not be older than its place
}

// load adds the content of a file to what the guest has. Their own answers count as the newer ones. They must have no closed
// screens.
func (g *guest) load(p placeFile, from classfile.File) {
	g.student.Resume(g.hall.votes.withName(p.Student, p.Number))
	reader := lessons.Guest{Lessons: g.hall.lessons, Progress: g.progress, GetsNoSolutions: g.Rights().GetsNoSolutions}
	for key, reached := range p.Progress {
		reader.LoadProgress(key, walkthrough.Reached(reached), p.Outlines[key])
	}
	open, closed := g.loadScreens(reader, p.Open), g.loadScreens(reader, p.Closed)
	g.shelved, g.reopens = slices.Concat(open, closed), len(open)
	g.isReturning, g.hadLoss = len(open) > 0, g.hadLoss || len(g.shelved) > 0
	g.keepFile = g.hall.keepOnce(from)
	if g.lacksWork {
		g.keepFile()
	}
	if len(g.shelved) == 0 {
		g.keepFile = nil
	}
	if len(closed) > 0 {
		g.tell(say.New("your commands are kept; :recover restores your work"))
	}
	if p.LacksScreens {
		g.tell(say.New("Your oldest screens were too large to be saved."))
		g.lacksWork = true
	}
	g.loadSolutions(p)
	for _, vote := range g.hall.votes.listDropped(p.Number) {
		if vote.Number > p.ToldEdit {
			g.tell(say.New("Your vote in step %d is dropped, because the lesson has changed.", vote.Step+1))
		}
	}
}

// keepOnce returns the function that keeps a copy of a file whose work does not come back whole, and tells the teacher.
func (h *Hall) keepOnce(file classfile.File) func() {
	isKept := false
	return func() {
		if isKept {
			return
		}
		path, err := file.KeepCopy()
		if isKept = err == nil; isKept {
			h.Warn(say.New("a student's saved work is restored only in part; all of it is kept as %s", say.Printable(path)))
		} else {
			h.Warn(say.New("a student's saved work is restored only in part, and no copy is kept: %s", say.OfError(err)))
		}
	}
}

// loadScreens leaves out the screens that cannot be read.
func (g *guest) loadScreens(reader lessons.Guest, stored []storedScreen[json.RawMessage]) (shelved []*screen.Shelved) {
	for _, from := range stored {
		on := g.NewSession(screen.Options{})
		shelf, err := on.ReadShelf(from.Shelf)
		if err != nil {
			g.tell(say.New("One of your screens cannot be restored: %s. Your teacher still has the file.", say.OfError(err)))
			g.lacksWork = true
			continue
		}
		var lesson lessons.Loaded
		if from.Lesson != nil {
			lesson = reader.Load(from.Lesson, shelf, from.IsCopy)
		}
		g.tell(lesson.News...)
		g.lacksWork = g.lacksWork || lesson.LacksWork
		shelved = append(shelved, screen.NewShelved(cmdrunner.NewShelved(on, shelf, lesson.Task), lesson.Mode, from.State))
	}
	return shelved
}

// loadSolutions gives the hall the guest's solutions.
func (g *guest) loadSolutions(p placeFile) {
	h := g.hall
	for _, s := range p.Solutions {
		if task, ok := h.editSince(p.Outlines, s.Lesson).findStep(asked(s.storedStep)); ok {
			h.noteSolution(g, task, solution{g.number, s.Moves, s.Script})
		}
	}
}
