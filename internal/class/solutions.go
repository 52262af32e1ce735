package class

import (
	"cmp"
	"slices"

	"raftviz/cluster/grade"
	"raftviz/ui/frame"
	"raftviz/ui/lessons"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file collects the solutions of a class, and marks the students who see one.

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
func (p *presenter) solutionItems(m *screen.Model) (items []classItem) {
	w := m.Mode().Lesson()
	if w == nil || p.following[m] != nil {
		return nil
	}
	for _, s := range p.hall.solutions(w) {
		if s.script == "" {
			continue
		}
		items = append(items, classItem{showsSolution: true, Item: screen.Item{
			Does:  m.F("show everybody the solution of student %d", s.student),
			About: m.F("%s; %s", m.Plural(s.moves, "1 move", "%d moves"), describeMark(m)),
			Act:   func(m *screen.Model) { m.Mode().PlayMoves(m, s.script, s.student) },
		}})
	}
	return items
}

func describeMark(m *screen.Model) string {
	return m.T("whoever has not solved it is marked “saw the solution”")
}

// lessonTask is the step of a task in a whole lesson.
type lessonTask struct {
	lesson *walkthrough.Lesson
	step   int
}

// noteSeen marks the guest as having seen the solutions of some tasks. It returns those for which that is new.
func (g *guest) noteSeen(m *screen.Model, l *walkthrough.Lesson, tasks []int) (added []int) {
	if g.seenSolutions == nil {
		g.seenSolutions = map[lessonTask]bool{}
	}
	for _, step := range tasks {
		if task := (lessonTask{l.Whole(), step}); !g.seenSolutions[task] {
			g.seenSolutions[task], added = true, append(added, step)
			g.noteHelp(m, grade.Header{Task: l.TaskID(step), SawSolution: true})
		}
	}
	return added
}

// noteOwnSolutions is noteSeen for the guest's own lesson. It tells them if they have passed an unsolved task.
func (g *guest) noteOwnSolutions(m *screen.Model, w *lessonstate.Walk) {
	for _, step := range g.noteSeen(m, w.Lesson, lessons.ListPlayedSolutions(m)) {
		hasSkipped := step != w.Step && !w.Passed(step)
		if hasSkipped && g.receipt.Note == "" && g.hall.folder.Accepts() {
			g.receipt.Note = m.F("this cluster has the solution of step %d; your teacher can see that", step+1)
		}
	}
}

// lacksSolutionOf reports whether a student's stage has a solution that the class does not see now.
func (h *Hall) lacksSolutionOf(s *stage) bool {
	shown := h.stage.get()
	return slices.ContainsFunc(s.solutions, func(step int) bool {
		return shown == nil || !slices.Contains(shown.solutions, step) || shown.lesson.Key() != s.lesson.Key()
	})
}

// listSecrets returns the solutions of a student's stage that the class withholds, and has not been shown.
func (s *stage) listSecrets() (secrets []lessonTask) {
	for _, step := range s.solutions {
		if a := s.lesson.Audience; a.Withholds && !a.Knows(s.lesson, step) {
			secrets = append(secrets, lessonTask{s.lesson.Whole(), step})
		}
	}
	return secrets
}

// hidesSecret reports whether the presenter has yet to confirm a withheld solution that a student's stage shows.
func (f *follows) hidesSecret(s *stage) bool {
	return f.student != 0 && slices.ContainsFunc(s.listSecrets(), func(t lessonTask) bool { return !slices.Contains(f.confirmed, t) })
}

// confirmSecrets calls show. It asks first if a student's stage has a withheld solution.
func confirmSecrets(m *screen.Model, s *stage, toClass bool, show screen.Action) {
	switch {
	case s.listSecrets() == nil:
		show(m)
	case toClass:
		lessons.AskBeforeSolution(m, m.T("show it to everybody"), show)
	default:
		lessons.AskBeforeSolution(m, m.T("show it on this screen; no student is marked"), show)
	}
}

// followItems returns what the presenter can do with the student's screen that they follow.
func (p *presenter) followItems(m *screen.Model, f *follows) []classItem {
	share := classItem{Item: screen.Item{Does: m.T("stop showing it to the class"), Act: func(*screen.Model) { f.toClass = false }}}
	if !f.toClass {
		share.Does, share.showsSolution = m.T("show this cluster to the class"), p.hall.lacksSolutionOf(f.seen)
		share.Act = func(m *screen.Model) { confirmSecrets(m, f.seen, true, func(*screen.Model) { f.toClass = true }) }
	}
	if share.showsSolution {
		share.About = describeMark(m)
	}
	newest := f.stage.get()
	if newest == nil || !f.hidesSecret(newest) {
		return []classItem{share}
	}
	reveal := func(m *screen.Model) {
		confirmSecrets(m, newest, f.toClass, func(m *screen.Model) {
			f.confirmed = newest.listSecrets()
			m.Status.ClearNote()
			f.take(m, newest)
		})
	}
	return []classItem{share, {screen.Item{Does: m.F("show the solution of student %d", f.student), Act: reveal}, true}}
}
