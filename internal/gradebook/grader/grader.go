// Package grader is raftviz grade. It finds the files of a class, has their scripts run, and prints the marks. Package
// gradebook finds the student of each file, and package journal has the rule for what counts.
package grader

import (
	"archive/zip"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/schollz/progressbar/v3"

	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/office"
	"raftviz/ui/lang"
)

// Grader grades the files of a class with one Exam.
type Grader struct {
	Exam Exam
	// ExamName is the argument that has named the Exam.
	ExamName string
	Flags
	Language       lang.Language
	Stdout, Stderr io.Writer

	// RunScript calls Exam.Run where it can be stopped. An error is not the student's fault.
	RunScript func(ctx context.Context, file string) ([]grade.Mark, error)
	// ReadKeys returns the lines of a file of keys, nil if the path is "".
	ReadKeys func(path string) ([]gradebook.Key, error)
	Unpack   Unpack
	NewBar   NewBar
}

// Flags has the values of the flags of raftviz grade. Each is zero without its flag, except for Time.
type Flags struct {
	JSON, CSV bool
	// Time limits the check of the lessons' own solutions.
	Time time.Duration
	// Class, Keys and XLSX are paths.
	Class, Keys, XLSX string
	Columns, Encoding string
	Due               *time.Time
}

// Unpack writes the files of a ZIP into a folder. It calls rename with the entries first, and admit with the size of each.
type Unpack func(path, folder string, admit func(size int64) error, rename func([]*zip.File) error) error

// NewBar returns a progress bar that counts files or bytes. total is -1 if it is unknown.
type NewBar func(total int64, unit, text string) *progressbar.ProgressBar

// Grade finds the files in some paths and their students, and grades them.
func (g *Grader) Grade(ctx context.Context, paths []string) error {
	e := g.Exam
	columns, err := gradebook.ParseColumns(g.Columns)
	if err != nil {
		return err
	}
	if columns != nil && g.Class == "" {
		return say.Errorf("grade: --columns needs a class list; give it with --class")
	}
	ofList, ofZIP, err := office.ParseEncodings(g.Encoding)
	if err != nil {
		return say.Errorf("grade: %w", err)
	}
	names, err := g.readNames(columns, ofList)
	if err != nil {
		return err
	}
	names.topics, names.encoding = filepath.Base(g.ExamName)+" "+strings.Join(e.columns(), " "), ofList
	found := collector{ctx: ctx, goal: g.ExamName, encoding: ofZIP, unpackZip: g.Unpack, newBar: g.NewBar}
	defer found.close()
	if err := found.collect(paths); err != nil {
		return err
	}
	if _, ofLesson := e.(lessonExam); ofLesson && len(e.columns())+len(found.answers) == 0 {
		return say.Errorf("grade: %s has no task, and no file of answers is given", g.ExamName)
	}
	for _, note := range slices.Concat(names.reading, found.notes) {
		fmt.Fprintln(g.Stderr, say.Printable(g.Language.Say(note)))
	}
	files := withReplaced(found.files)
	hasWork := slices.ContainsFunc(files, homework.isGraded) || found.answers != nil
	if err := g.run(ctx, files, found.answers, names); err != nil || hasWork {
		return err
	}
	return errNoScript(paths[0])
}

// run runs the scripts, several at the same time, and prints the results in the order of the files. It stops at the
// first error of the machine, because that must cost no student any points.
func (g *Grader) run(ctx context.Context, files []homework, answers []answersFile, names teachersNames) error {
	class := names.nameStudents(files)
	type graded struct {
		marks []grade.Mark
		err   error
	}
	results, next := make([]chan graded, len(files)), make(chan int, len(files))
	for i, file := range files {
		results[i] = make(chan graded, 1)
		if file.skipped == "" {
			next <- i
		}
	}
	close(next)
	bar := g.NewBar(int64(max(len(next), 1)), "files", "grade")
	clearBar := func() { _ = bar.Clear() }
	defer clearBar()
	_ = bar.RenderBlank()
	sheet := newMarkSheet(g, files, class, clearBar)
	var workers sync.WaitGroup
	defer workers.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	wrongTasks := make(chan []string, 1)
	workers.Go(func() {
		limited, cancel := context.WithTimeout(ctx, g.Time)
		defer cancel()
		wrongTasks <- g.Exam.wrongTasks(limited)
	})
	for range runtime.NumCPU() {
		workers.Go(func() {
			for i := range next {
				marks, err := g.marksOf(ctx, files[i])
				results[i] <- graded{marks, err}
			}
		})
	}
	for i, result := range results {
		if files[i].skipped != "" {
			if err := sheet.skip(files[i]); err != nil {
				return err
			}
			continue
		}
		r := <-result
		if r.err != nil {
			return say.Errorf("grade: %s is not graded: %w", Printable(files[i].name()), r.err)
		}
		for _, m := range r.marks {
			if err := sheet.add(files[i], m); err != nil {
				return err
			}
		}
		_ = bar.Add(1)
	}
	sheet.addAnswers(ctx, answers, files, class, names)
	sheet.warn(<-wrongTasks)
	sheet.warn(g.trivialGoal(ctx)) // last, so that it takes no disk space from a student
	return sheet.finish()
}

// trivialGoal returns a warning if an empty script reaches a goal, as when a student's file is taken for it.
func (g *Grader) trivialGoal(ctx context.Context) []string {
	if _, isGoal := g.Exam.(goalExam); !isGoal {
		return nil
	}
	if marks, err := g.RunScript(ctx, os.DevNull); err != nil || !marks[0].Reached {
		return nil
	}
	return []string{"an empty script reaches the goal " + Printable(g.ExamName) + "; the first argument must be your goal"}
}

// marksOf grades a file. An error is not the student's fault.
func (g *Grader) marksOf(ctx context.Context, f homework) ([]grade.Mark, error) {
	if f.damage != nil {
		return []grade.Mark{g.Exam.Failed(f.path, f.damage)}, nil
	}
	marks, err := g.RunScript(ctx, f.path)
	for i := range marks {
		marks[i].Error = f.in.nameOf(marks[i].Error)
	}
	return marks, err
}
