package grade

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"raftviz/cluster/say"
	"raftviz/cluster/script"
)

// Assignments are the tasks of one or more lessons.
type Assignments []Assignment

// Mark is the result of a file for one task.
type Mark struct {
	Result
	// Index is the place of the task in Assignments, or NoTask.
	Index int
}

// NoTask is the Index of a file that belongs to none of the tasks.
const NoTask = -1

// Grade replays each attempt in a student's file, and returns at least one mark. An attempt that names no task is tried on
// those whose setup fits it best, and has a mark for each that it solves. steps and the error are those of Goal.Grade.
func (all Assignments) Grade(path string, steps int) (marks []Mark, err error) {
	text, err := readStudent(path)
	if err != nil {
		return []Mark{unassigned(path, err)}, ofMachine(err)
	}
	for _, section := range sectionsOf(text) {
		more, err := all.gradeWithRest(path, section, steps, len(all))
		if err != nil {
			return nil, err
		}
		linesAbove := len(section) - len(strings.TrimLeft(section, "\n"))
		for _, m := range more {
			makesNeedless := func(earlier Mark) bool {
				isComment := !m.Reached && 0 < linesAbove && linesAbove < earlier.solvedInLine // the heading is inside a solution
				return earlier.Reached && (earlier.Index == m.Index || isComment)
			}
			if !slices.ContainsFunc(marks, makesNeedless) {
				marks = append(marks, m)
			}
		}
	}
	return marks, nil
}

// gradeWithRest is gradeSection, and adds the tasks that the commands below a solution solve, in at most so many attempts.
func (all Assignments) gradeWithRest(path, text string, steps, attempts int) ([]Mark, error) {
	marks, err := all.gradeSection(path, text, steps)
	if err != nil || attempts == 1 {
		return marks, err
	}
	for _, rest := range restsOf(text, marks[0].solvedInLine) {
		more, err := all.gradeWithRest(path, rest, steps, attempts-1)
		if err != nil || anySolved(more) {
			return append(marks, more...), err
		}
	}
	return marks, nil
}

func (all Assignments) gradeSection(path, text string, steps int) ([]Mark, error) {
	header := ParseHeader(text)
	candidates := all.meantBy(header.Task)
	if len(candidates) == 0 {
		return []Mark{unassigned(path, errOtherTask(header.Task))}, nil
	}
	trials, best, bestLiteral := map[int]trial{}, noFit, noFit
	for _, i := range candidates {
		t, err := all[i].try(path, text, header.Task.namesTask(), steps)
		if err != nil {
			return nil, err
		}
		if !t.hasMoves && all.followsSolution(i) { // the file rather solves the task before, in the lesson's way
			t.fit = min(t.fit, 0)
		}
		trials[i], best, bestLiteral = t, max(best, t.fit), max(bestLiteral, min(t.fit, t.literalFit))
	}
	marksWhere := func(holds func(trial) bool) (marks []Mark) {
		for _, i := range candidates {
			if holds(trials[i]) {
				marks = append(marks, all.mark(i, trials[i].Result, header))
			}
		}
		return marks
	}
	marks := marksWhere(func(t trial) bool { return t.fit == best })
	others := marksWhere(func(t trial) bool { return t.Reached && (bestLiteral <= 0 || t.solvesBeyond(bestLiteral)) })
	switch {
	case anySolved(marks):
		return slices.DeleteFunc(marks, func(m Mark) bool { return !m.Reached }), nil
	case header.Task.fitsWeakly(all[candidates[0]].ID): // all candidates fit by the same signs
		return []Mark{unassigned(path, errReplacedTask(header.Task))}, nil
	case len(others) > 0:
		return others, nil
	}
	m := unsolvedAmong(marks, best != noFit || header.Task.namesTask())
	for _, i := range candidates {
		t := trials[i]
		isAsClose := max(t.fit, 1+t.copied) >= best
		if cause := cmp.Or(t.Causes(), t.otherSetup); isAsClose && i != m.Index && cause != "" && cause != m.Error {
			m.addDoubt(fmt.Sprintf("as task %d: %s", all[i].ID.Number, cause))
		}
	}
	return []Mark{m}, nil
}

// Failed returns the mark for a file that could not run to its end.
func (all Assignments) Failed(path string, err error) Mark {
	header := ReadHeader(path)
	if meant := all.meantBy(header.Task); len(meant) == 1 && !header.Task.fitsWeakly(all[meant[0]].ID) {
		return all.mark(meant[0], all[meant[0]].failed(path, err), header)
	}
	return unassigned(path, err)
}

// meantBy returns the indexes of the tasks that are most like an identity. The zero identity means all.
func (all Assignments) meantBy(id TaskID) (indexes []int) {
	best := 1
	for i, a := range all {
		switch likeness := id.likeness(a.ID); {
		case likeness > best:
			indexes, best = []int{i}, likeness
		case likeness == best:
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// followsSolution reports whether the setup of a task ends with the solution of the task before it.
func (all Assignments) followsSolution(index int) bool {
	setup := acting(all[index].Setup.Lines)
	if all[index].ID.Number <= 1 || len(setup) == 0 {
		return false
	}
	last := setup[len(setup)-1]
	return slices.ContainsFunc(all[index-1].Task.Solution, func(l script.Line) bool { return l.Number == last.Number })
}

// mark adds the task, and what the file's header says, to a result.
func (all Assignments) mark(index int, r Result, h Header) Mark {
	id := all[index].ID
	r.Lesson, r.Task, r.Title = id.Lesson, id.Number, id.Title
	r.Hints, r.SawSolution = h.Hints, h.SawSolution
	r.TaskChanged = h.Task.Goal != "" && (h.Task.Goal != id.Goal || h.Task.Setup != id.Setup)
	return Mark{r, index}
}

// unsolvedAmong returns one mark for those of an attempt at tasks that it fits equally well, or not at all.
func unsolvedAmong(marks []Mark, fits bool) Mark {
	first := marks[0]
	isShared := first.Error != "" && !slices.ContainsFunc(marks, func(m Mark) bool { return m.Error != first.Error })
	switch {
	case fits && len(marks) == 1:
		return first
	case isShared, !fits:
		return unassigned(first.File, errors.New(first.Error))
	}
	return unassigned(first.File, say.Errorf(`the file solves no task; a first line such as "# task: 1" shows what is missing`))
}

func anySolved(marks []Mark) bool {
	return slices.ContainsFunc(marks, func(m Mark) bool { return m.Reached })
}

func unassigned(path string, err error) Mark {
	return Mark{Result{File: path, Missing: []Missing{}, Error: err.Error()}, NoTask}
}

func errReplacedTask(id TaskID) error {
	return say.Errorf("no task fits the file: task %d has another title and another goal now, and the file does not solve it", id.Number)
}

func errOtherTask(id TaskID) error {
	if id.Number == 0 {
		return say.Errorf("the file is for the lesson %s, which is not graded here", id.Lesson)
	}
	if id.Lesson == "" {
		return say.Errorf("the file is for task %d, but there is no such task", id.Number)
	}
	return say.Errorf("the file is for task %d of the lesson %s, which is not graded here", id.Number, id.Lesson)
}
