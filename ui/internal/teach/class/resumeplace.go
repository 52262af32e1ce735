package class

import (
	"encoding/json"
	"slices"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/screen/cmdrunner"
)

// This file gives a guest their saved place. Their screens come back as if the guard had closed them: see loss.go.

// placeFile is a place that was read from its file.
type placeFile = storedPlace[json.RawMessage]

// HasPlace reports whether the place of an owner is saved.
func (h *Hall) HasPlace(owner string) bool { return h.files != "" && h.files.Place(owner).Exists() }

// resumePlace reads the guest's file if there is one, and begins to save their place. The seat's program has not started.
func (s *Seat) resumePlace() {
	g, h := s.guest, s.guest.hall
	if g.back.Gone {
		g.news = append(g.news, say.New("Your earlier place is gone. This is a new one."))
	}
	if h.files == "" || g.back.Place == "" {
		return
	}
	w := &writer{hall: h, file: h.files.Place(g.back.Place)}
	var err error
	if !w.file.Exists() {
		err = h.files.CheckRoom()
	}
	if unread := g.load(w); unread != nil {
		g.news = append(g.news, say.New("Your saved work cannot be read. Your teacher still has the file."))
		g.student.Resume(placeFile{}.Student)
		err = h.setAside(w.file, unread)
	}
	if err != nil {
		w.report(err)
		return
	}
	s.writer = w
	s.savePlace(g.copyScreens(nil)) // a hand-in must not be older than its place
}

// load gives the guest what their file has. After an error, they have no screens from it.
func (g *guest) load(w *writer) error {
	var p placeFile
	if err := w.file.Read(&p); err != nil {
		return err
	}
	var shelved []*screen.Shelved
	for _, from := range slices.Concat(p.Open, p.Closed) {
		closed, err := g.loadScreen(from)
		if err != nil {
			return err
		}
		shelved = append(shelved, closed)
	}
	if p.Progress != nil {
		if err := json.Unmarshal(p.Progress, &g.progress.Lessons); err != nil {
			return err
		}
	}
	g.shelved, g.reopens, g.hadLoss = shelved, len(p.Open), len(shelved) > 0
	g.isReturning = len(p.Open) > 0
	if len(p.Closed) > 0 {
		g.news = append(g.news, say.New("your commands are kept; :recover restores your work"))
	}
	if p.LacksScreens {
		g.news = append(g.news, say.New("Your oldest screens were too large to be saved."))
	}
	g.student.Resume(p.Student)
	g.loadResults(p)
	return nil
}

func (g *guest) loadScreen(from storedScreen[json.RawMessage]) (*screen.Shelved, error) {
	var mode screen.Mode
	var task *grade.Task
	if from.Lesson != nil {
		if mode, task = from.Lesson.Load(g.hall.lessons, g.progress); mode == nil {
			g.news = append(g.news, say.New("The lesson has changed, so your commands are in a plain lab."))
		}
	}
	work, err := cmdrunner.ReadShelved(g.NewSession(screen.Options{}), from.Shelf, task)
	if err != nil {
		return nil, err
	}
	return screen.NewShelved(work, mode, from.State), nil
}

// loadResults gives the hall the guest's solutions, and their votes unless the class has voted again since.
func (g *guest) loadResults(p placeFile) {
	for _, s := range p.Solutions {
		g.hall.noteSolution(g, s.asked, solution{g.number, s.Moves, s.Script})
	}
	for _, v := range p.Votes {
		if v.Round == g.hall.roundOf(v.asked) {
			g.hall.vote(v.asked, g, v.Option)
		}
	}
}
