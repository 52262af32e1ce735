package class

import (
	"cmp"
	"slices"

	"raftviz/ui/frame"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
)

// This file collects the solutions of a class.

// solution is the way in which a student has solved a task.
type solution struct {
	student, moves int
	// script has a line for each command. It is "" if only a file has the solution.
	script string
}

// noteSolution keeps a solution of a guest, unless they have had a shorter one that can be played.
func (h *Hall) noteSolution(g *guest, task asked, s solution) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if best := g.solutions[task]; best.script != "" && (s.script == "" || best.moves <= s.moves) {
		return
	}
	if g.solutions == nil {
		g.solutions = map[asked]solution{}
	}
	g.solutions[task] = s
	h.changes.set(h.changes.get() + 1)
}

// solutionOf returns the guest's solution of a task, zero for none.
func (h *Hall) solutionOf(g *guest, task asked) solution {
	h.mu.Lock()
	defer h.mu.Unlock()
	return g.solutions[task]
}

// solutions returns the solutions that the connected guests have for the shown task, the shortest first.
func (h *Hall) solutions(w *lessonstate.Walk) (all []solution) {
	task := askedIn(w)
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, seat := range h.seats {
		if s, ok := seat.guest.solutions[task]; ok && seat.Connected() {
			all = append(all, s)
		}
	}
	slices.SortStableFunc(all, func(a, b solution) int { return cmp.Compare(a.moves, b.moves) })
	return all
}

// addSolvers adds how many students have solved the task of a lesson's step, if it has one.
func (h *Hall) addSolvers(shown *frame.Lesson, w *lessonstate.Walk) {
	if w.Task() != nil {
		shown.Task.Solvers, shown.Task.Students = len(h.solutions(w)), h.Students()
	}
}

// solutionItems returns an item for each solution of the task that the presenter shows.
func (p *presenter) solutionItems(m *screen.Model) (items []screen.Item) {
	w := m.Mode().Lesson()
	if w == nil || p.following[m] != nil {
		return nil
	}
	for _, s := range p.hall.solutions(w) {
		if s.script == "" {
			continue
		}
		items = append(items, screen.Item{
			Does:  m.F("show everybody the solution of student %d", s.student),
			About: m.F("%s; whoever has not solved it is marked “saw the solution”", m.Plural(s.moves, "1 move", "%d moves")),
			Act:   func(m *screen.Model) { m.Mode().PlayMoves(m, s.script, s.student) },
		})
	}
	return items
}
