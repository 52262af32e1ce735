package grader

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/walkthrough"
)

// Exam is the first argument of raftviz grade: a goal, or the tasks of lessons.
type Exam interface {
	// Run grades a file in this process. An error is not the student's fault.
	Run(file string, steps int) ([]grade.Mark, error)
	// Failed returns the mark of a file that could not be run.
	Failed(file string, why error) grade.Mark
	// columns returns the headings of the table, and points the cells of a mark from the column Mark.Index on.
	columns() []string
	points(m grade.Mark) []int
	// wrongTasks returns a warning for each task whose own solution fails.
	wrongTasks(ctx context.Context) []string
}

// OpenExam opens a goal, a lesson's file, a lesson of the course, or a folder of lessons.
func OpenExam(name, language string) (Exam, error) {
	if info, err := os.Stat(name); err != nil || info.IsDir() {
		switch l := walkthrough.OwnLesson(language, name); { // the child for each file does this again, so it must be quick
		case l != nil:
			return tasksOf(l), nil
		case err == nil:
			course, err := walkthrough.OpenDir(name)
			if err != nil {
				return nil, err
			}
			return tasksOf(course.Lessons...), nil
		case filepath.Ext(name) == "":
			return nil, say.Errorf("grade: there is no lesson %q, and no such file; lessons are %s", name, walkthrough.Own(language).Names())
		}
	}
	goal, err := grade.Open(name)
	if err == nil || !isLessonFile(name) {
		return goalExam{goal}, err
	}
	l, err := walkthrough.Open(name, nil)
	if err != nil {
		return nil, err
	}
	return tasksOf(l), nil
}

func isLessonFile(path string) bool {
	_, text, _ := script.ReadFile(path, nil)
	return filepath.Ext(path) == ".md" || strings.HasPrefix(strings.TrimSpace(text), "+++")
}

// goalExam has a column for each check.
type goalExam struct{ goal *grade.Goal }

func (e goalExam) Run(file string, steps int) ([]grade.Mark, error) {
	r, err := e.goal.Grade(file, steps)
	return []grade.Mark{{Result: r}}, err
}

func (e goalExam) Failed(file string, why error) grade.Mark {
	return grade.Mark{Result: e.goal.Failed(file, why)}
}

func (e goalExam) columns() []string { return e.goal.Checks() }

func (e goalExam) points(m grade.Mark) []int { return e.goal.Points(m.Result) }

func (goalExam) wrongTasks(context.Context) []string { return nil }

// lessonExam has a column for each task.
type lessonExam struct {
	lessons []*walkthrough.Lesson
	tasks   grade.Assignments
}

func tasksOf(lessons ...*walkthrough.Lesson) Exam {
	e := lessonExam{lessons: lessons}
	for _, l := range lessons {
		e.tasks = append(e.tasks, l.Assignments()...)
	}
	return e
}

func (e lessonExam) Run(file string, steps int) ([]grade.Mark, error) {
	return e.tasks.Grade(file, steps)
}

func (e lessonExam) Failed(file string, why error) grade.Mark { return e.tasks.Failed(file, why) }

func (e lessonExam) columns() []string {
	return say.Each(e.tasks, func(a grade.Assignment) string {
		return fmt.Sprintf("%s %d: %s", a.ID.Lesson, a.ID.Number, a.ID.Title)
	})
}

func (e lessonExam) points(m grade.Mark) []int {
	if m.Index == grade.NoTask {
		return nil
	}
	return []int{m.Points}
}

func (e lessonExam) wrongTasks(ctx context.Context) (warnings []string) {
	for _, l := range e.lessons {
		for _, err := range l.CheckTasks(ctx) {
			warnings = append(warnings, fmt.Sprintf(`%s; run "raftviz walk check %s"`, firstLine(err.Error()), l.File))
		}
	}
	return warnings
}

func firstLine(text string) string {
	first, _, _ := strings.Cut(text, "\n")
	return first
}
