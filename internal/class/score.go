package class

import (
	"maps"
	"strconv"

	"raftviz/cluster/say"
	"raftviz/ui/lessons/journal"
	"raftviz/ui/lessons/lessonstate"
	"raftviz/ui/screen"
	"raftviz/walkthrough"
)

// This file gives the screens of a guest their score. The hall has the votes and the solutions, because they outlast a screen.

// showScore copies the guest's votes and solved tasks into the lesson on the screen of the class, if it has one.
func (g *guest) showScore(class *screen.Model) {
	w := class.Mode().Lesson()
	if w == nil {
		return
	}
	sheet := g.hall.votes.sheetOf(g.number, w.Lesson.Key(), false)
	maps.DeleteFunc(sheet.Answers, func(step int, c lessonstate.Choice) bool { // the lesson can be newer than a vote of 0.13.0
		return step >= len(w.Lesson.Steps) || !c.Fits(w.Lesson.Whole().Steps[step].Question)
	})
	w.Answers, w.Asked, w.IsVoteClosed = sheet.Answers, sheet.Right, g.isVoteClosed(class, w)
	if w.Current() != nil {
		return // only the last page counts the tasks
	}
	for _, step := range w.Lesson.Whole().Tasks() {
		noteSolved(w.Progress, w.Lesson, step, g.hall.solutionOf(g, asked{w.Lesson.Key(), step}).moves)
		noteSolved(w.Progress, w.Lesson, step, g.student.Moves(w.Lesson.TaskID(step))) // a file can be newer than the place
	}
}

// describeRecorded returns the score of a homework in the journal. It judges no answer that can still change.
func (g *guest) describeRecorded(m *screen.Model, w *lessonstate.Walk) string {
	sheet := g.hall.votes.sheetOf(g.number, w.Lesson.Key(), true)
	answers := len(sheet.Answers)
	maps.DeleteFunc(sheet.Answers, func(step int, _ lessonstate.Choice) bool { return step >= len(w.Lesson.Steps) || !w.Passed(step) })
	right, _ := sheet.Count()
	score := m.F("your teacher gets your first answers: %d of %d right", right, len(sheet.Right))
	if unseen := answers - len(sheet.Answers); unseen > 0 {
		score += m.F(", and %d whose result you have not seen", unseen)
	}
	late := g.hall.votes.answersOf(g.number)
	maps.DeleteFunc(late, func(q asked, a journal.Answer) bool { return q.Lesson != w.Lesson.Key() || !g.hall.isLate(a.Time) })
	if len(late) > 0 {
		score = m.F("%s; %s", score, m.F("late answers: %d", len(late)))
	}
	return score
}

// creditSolutions adds the guest's solutions from other screens to a lesson of their own, which can be nil. A solution that
// only a file has does not count: a name is enough to get it, and a solved task opens withheld steps.
func (g *guest) creditSolutions(w *lessonstate.Walk) {
	if w == nil {
		return
	}
	for _, step := range w.Lesson.Tasks() {
		if s := g.hall.solutionOf(g, asked{w.Lesson.Key(), step}); s.script != "" {
			noteSolved(w.Progress, w.Lesson, step, s.moves)
			noteSolved(g.progress, w.Lesson, step, s.moves) // a copy of the presenter's lesson has another progress
		}
	}
}

// noteSolved marks the task of a step as solved, unless moves is 0 or the progress has a shorter solution.
func noteSolved(p *walkthrough.Progress, l *walkthrough.Lesson, step, moves int) {
	r := p.Of(l)
	isBetter := r.Moves(step) == 0 || moves < r.Moves(step)
	if moves > 0 && isBetter {
		r.Solved = map[string]int{strconv.Itoa(step): moves} // Set keeps the other tasks
		p.Set(l, r)
	}
}

// listLessons returns the lessons of some modes that save their answers in the guest's progress. A mode can be nil.
func (g *guest) listLessons(modes []screen.Mode) (walks []*lessonstate.Walk) {
	for _, mode := range modes {
		if mode != nil && mode.Lesson() != nil && mode.Lesson().Progress == g.progress {
			walks = append(walks, mode.Lesson())
		}
	}
	return walks
}

// restoreAnswers gives the guest's open and closed lessons the answers of their progress, after that has been merged.
func (g *guest) restoreAnswers(open []*screen.Model) {
	modes := say.Each(open, (*screen.Model).Mode)
	for _, closed := range g.shelved {
		modes = append(modes, closed.Copy().Mode)
	}
	for _, w := range g.listLessons(modes) {
		w.RestoreAnswers()
	}
}

// passAnswersDown copies the answers of the uppermost lesson to the screens below it that have the same one, as after a
// place was given. Each screen saves only the answers that it has.
func (g *guest) passAnswersDown(open []*screen.Model) {
	walks := g.listLessons(say.Each(open, (*screen.Model).Mode))
	for _, w := range walks {
		upper := walks[len(walks)-1]
		if w.Lesson.Key() == upper.Lesson.Key() && w.Lesson.Language == upper.Lesson.Language {
			maps.Copy(w.Answers, upper.Answers)
		}
	}
}
