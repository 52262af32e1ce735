package class

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"raftviz/internal/class/classfile"
	"raftviz/ui/lessons"
	"raftviz/ui/screen"
)

// This file saves the place of a guest. resumeplace.go reads it again.

// copyRequest is the message that asks a guest's program for its part of the place.
type copyRequest chan<- placeCopy

// copyScreens returns the part of the place that belongs to the updates of the guest's screens.
func (g *guest) copyScreens(open []*screen.Model) (p placeCopy) {
	p.Progress, p.replaces = map[string]classfile.Reached{}, g.replaces
	for key, reached := range g.progress.Lessons {
		p.Progress[key] = classfile.Reached(reached)
	}
	for _, m := range open {
		if work, ok := screen.CopyWork(m); ok {
			p.Open = append(p.Open, g.storeScreen(work))
		}
	}
	for i, closed := range g.shelved {
		if i < g.reopens {
			p.Open = append(p.Open, g.storeScreen(closed.Copy()))
		} else {
			p.Closed = append(p.Closed, g.storeScreen(closed.Copy()))
		}
	}
	return p
}

func (g *guest) storeScreen(work screen.Copy) storedScreen[json.Marshaler] {
	stored := storedScreen[json.Marshaler]{Shelf: work.Shelf, State: work.State, Lesson: lessons.Store(work)}
	stored.IsCopy = stored.Lesson != nil && work.Mode.Lesson().Progress != g.progress
	return stored
}

// addResults adds the part of the place that the hall has.
func (g *guest) addResults(p *placeCopy) {
	p.Number, p.Student, p.Outlines = g.number, g.student.Save(), outlines{}
	h := g.hall
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, vote := range h.votes.listDropped(g.number) {
		p.ToldEdit = max(p.ToldEdit, vote.Number)
	}
	for _, task := range slices.SortedFunc(maps.Keys(g.solutions), compareAsked) {
		p.Solutions = append(p.Solutions, storedSolution{storedStep(task), g.solutions[task].moves, g.solutions[task].script})
		p.Outlines[task.Lesson] = h.outlines[task.Lesson]
	}
	for key := range p.Progress {
		if outline := h.outlines[key]; outline != nil {
			p.Outlines[key] = outline
		}
	}
}

// savePlace writes the file of the place, and reports whether it has succeeded. If the file is too large, the oldest screens
// are left out.
func (s *Seat) savePlace(p placeCopy) (isSaved bool) {
	s.guest.addResults(&p)
	s.guest.hall.noteContent(s.writer.file, p)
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
	if err != nil {
		return false
	}
	for _, file := range p.replaces {
		file.Remove()
	}
	return true
}

// saveChanges saves the place after each update, until ctx ends. A guest who does nothing costs nothing.
func (s *Seat) saveChanges(ctx context.Context) {
	for saved := 0; s.writer != nil; {
		if _, ok := s.guest.updates.next(ctx, saved); !ok {
			return
		}
		if s.guest.saving.wait(ctx, saveInterval); ctx.Err() != nil {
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
