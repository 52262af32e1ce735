package class

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"time"

	"raftviz/ui/internal/screen"
	"raftviz/ui/internal/teach/classfile"
	"raftviz/ui/internal/teach/handin"
	"raftviz/ui/internal/teach/lessons"
)

// This file saves the place of a guest. resumeplace.go reads it again.

// storedPlace is the content of the file of a place. Shelf is the type of a screen's commands: they are written from a
// json.Marshaler, and read as json.RawMessage.
type storedPlace[Shelf any] struct {
	Student handin.Saved `json:"student"`
	// Progress is Progress.Lessons.
	Progress  json.RawMessage  `json:"progress,omitempty"`
	Votes     []storedVote     `json:"votes,omitempty"`
	Solutions []storedSolution `json:"solutions,omitempty"`
	// Open has the screens that open when the guest returns, the visible one last. Closed has those that wait for :recover.
	Open   []storedScreen[Shelf] `json:"open,omitempty"`
	Closed []storedScreen[Shelf] `json:"closed,omitempty"`
	// LacksScreens is set if some screens did not fit into the file.
	LacksScreens bool `json:"lacksScreens,omitempty"`
}

type storedScreen[Shelf any] struct {
	Shelf  Shelf               `json:"shelf"`
	State  screen.ShelvedState `json:"state"`
	Lesson *lessons.Stored     `json:"lesson,omitempty"`
}

type storedVote struct {
	storedRound
	Option int `json:"option"`
}

type storedSolution struct {
	asked
	Moves  int    `json:"moves"`
	Script string `json:"script"`
}

// placeCopy is a place on its way to the file.
type placeCopy = storedPlace[json.Marshaler]

// copyRequest is the message that asks a guest's program for its part of the place.
type copyRequest chan<- placeCopy

// copyScreens returns the part of the place that belongs to the updates of the guest's screens.
func (g *guest) copyScreens(open []*screen.Model) (p placeCopy) {
	p.Progress, _ = json.Marshal(g.progress.Lessons) // it has only texts and numbers
	for _, m := range open {
		if work, ok := screen.CopyWork(m); ok {
			p.Open = append(p.Open, storeScreen(work))
		}
	}
	for i, closed := range g.shelved {
		if i < g.reopens {
			p.Open = append(p.Open, storeScreen(closed.Copy()))
		} else {
			p.Closed = append(p.Closed, storeScreen(closed.Copy()))
		}
	}
	return p
}

func storeScreen(work screen.Copy) storedScreen[json.Marshaler] {
	return storedScreen[json.Marshaler]{Shelf: work.Shelf, State: work.State, Lesson: lessons.Store(work)}
}

// addResults adds the part of the place that the hall has.
func (g *guest) addResults(p *placeCopy) {
	p.Student = g.student.Save()
	h := g.hall
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, q := range slices.SortedFunc(maps.Keys(h.votes), compareAsked) {
		if option := h.votes[q][g]; option > 0 {
			p.Votes = append(p.Votes, storedVote{storedRound{q, h.rounds[q]}, option})
		}
	}
	for _, task := range slices.SortedFunc(maps.Keys(g.solutions), compareAsked) {
		p.Solutions = append(p.Solutions, storedSolution{task, g.solutions[task].moves, g.solutions[task].script})
	}
}

// savePlace writes the file of the place, and reports whether it has succeeded. If the file is too large, the oldest screens
// are left out.
func (s *Seat) savePlace(p placeCopy) (isSaved bool) {
	s.guest.addResults(&p)
	err := s.writer.write(p)
	for errors.Is(err, classfile.ErrTooLarge) && len(p.Closed)+len(p.Open) > 0 {
		if len(p.Closed) > 0 {
			p.Closed = p.Closed[1:]
		} else {
			p.Open = p.Open[1:]
		}
		p.LacksScreens = true
		err = s.writer.write(p)
	}
	s.writer.report(err)
	return err == nil
}

// saveChanges saves the place after each update, until ctx ends. A guest who does nothing costs nothing.
func (s *Seat) saveChanges(ctx context.Context) {
	for saved := 0; s.writer != nil; {
		if _, ok := s.guest.updates.next(ctx, saved); !ok {
			return
		}
		select {
		case <-time.After(saveInterval):
		case <-ctx.Done():
			return
		}
		updates, reply := s.guest.updates.get(), make(chan placeCopy, 1)
		s.program.Send(copyRequest(reply))
		select {
		case p := <-reply:
			if s.savePlace(p) {
				saved = updates
			}
		case <-ctx.Done():
			return
		}
	}
}

// saveLastState saves the place after its program has ended. After an error, the screens do not open by themselves, because
// they can be its cause.
func (s *Seat) saveLastState() {
	if s.writer == nil {
		return
	}
	defer recoverAs(&s.err) // after a panic, the screens can be in any state
	p := s.guest.copyScreens(s.screens.All())
	if s.err != nil {
		p.Open, p.Closed = nil, slices.Concat(p.Closed, p.Open)
	}
	s.savePlace(p)
}
