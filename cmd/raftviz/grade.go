package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"raftviz/cluster/explore"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/transcript"
	"raftviz/cluster/userfile"
	"raftviz/internal/gradebook"
	"raftviz/internal/gradebook/office"
	"raftviz/ui/lang"
	"raftviz/ui/screen/exit"
)

// grading has the values of the flags of raftviz grade.
type grading struct {
	json, csv bool
	steps     int
	time      time.Duration
	// class and keys are the paths of the teacher's class list and file of keys, "" for none.
	class, keys string
	// xlsx is the path for the table, "" for none.
	xlsx string
	// columns and encoding are the values of --columns and --encoding.
	columns, encoding string
	// due is the deadline, nil for none.
	due *time.Time
	// ignoresReplaced is set if there are replaced files, and no deadline.
	ignoresReplaced bool
	// in is set only in the process that runs one student's script. It is the directory for the nodes' files.
	in string
	// language is that of a lesson of the course.
	language string
}

func newGrade(in lang.Language) *cobra.Command {
	g := grading{language: in.Code()}
	var due string
	var lists []string
	c := &cobra.Command{
		Use:        "grade LESSON|DIR|GOAL.raft STUDENT.raft|DIR|ZIP ...",
		SuggestFor: []string{"mark", "marks", "score", "homework"},
		Short:      in.T("run the scripts of students, and check whether they reach a goal"),
		Long: in.T("raftviz grade runs each student's script on a cluster of its own, with the checks of a lesson's task or of\n" +
			"the file GOAL. The student's file cannot change them. The first argument can also be a folder of lessons.\n" +
			"For a folder or a ZIP of students, it runs all scripts, and lists the other files. It prints one line for each file,\n" +
			"with the points and with what is missing. It also counts the answers that raftviz serve has saved. See docs/grading.md.\n\n" +
			"The exit status is 0 if all students have reached all goals, 1 if one has not, and 2 if the flags are wrong,\n" +
			"if the lesson or the goal cannot be read or set up, or if this machine cannot run a script."),
		Example: "  raftviz grade week5.md homework/ --class names.csv --xlsx marks.xlsx\n  raftviz grade two-leaders.raft homework/",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) < 2 {
				return say.Errorf("grade: %d files are given; a goal and at least one student are needed: raftviz grade GOAL.raft STUDENT.raft", len(args))
			}
			return nil
		},
		RunE: func(c *cobra.Command, args []string) error {
			if g.time <= 0 {
				return say.Errorf("grade: --time %v is out of range; allowed is more than 0", g.time)
			}
			if g.json && g.csv {
				return say.Errorf("grade: --json and --csv are both given; one is allowed")
			}
			if _, err := os.Lstat(g.xlsx); err == nil { // the teacher can have edited it
				return say.Errorf("%s: the file exists already; give the name of a new file", g.xlsx)
			}
			e, err := openExam(args[0], g.language)
			if err != nil {
				return err
			}
			if g.in != "" {
				return g.asChild(e, args[1])
			}
			limitMemory()
			if c.Flags().Changed("due") {
				if g.due, err = readDue(in, due, args[1:]); err != nil {
					return err
				}
			}
			if g.class, err = classListIn(lists, args[1:]); err != nil {
				return err
			}
			ctx, stop := untilInterrupted(c.Context())
			defer stop()
			return g.gradePaths(ctx, in, e, args[0], args[1:])
		},
	}
	flags := c.Flags()
	flags.BoolVar(&g.json, "json", false, in.T("print one JSON object for each file"))
	flags.BoolVar(&g.csv, "csv", false, in.T("print a table for a program, with a row for each student"))
	flags.StringVar(&g.xlsx, "xlsx", "", in.T("write the table for a spreadsheet to the new `FILE`"))
	flags.StringArrayVar(&lists, "class", nil, in.T("take the rows from the class list in `FILE`: a name on each line, or a table in CSV or XLSX"))
	flags.StringVar(&g.columns, "columns", "", in.T("read these `COLUMNS` of the class list, such as name=Naam,id=Login or first=2,last=1"))
	flags.StringVar(&g.encoding, "encoding", "", in.T("read a class list, and names in a ZIP, that are not UTF-8 in this `ENCODING`, such as gbk; windows-1252,cp850 names one for each"))
	flags.StringVar(&g.keys, "keys", "", in.T("take the students and their names from `FILE`, as for serve --keys"))
	flags.StringVar(&due, "due", "", in.T("count only what was handed in by `TIME`, such as 2027-03-21 or \"2027-03-21 17:00\""))
	numberFlag(flags, &g.steps, "steps", 100_000, 1, explore.MaxSteps, in.T("stop a student's commands after `N` steps"))
	flags.DurationVar(&g.time, "time", 30*time.Second, in.T("stop a student's script after this `DURATION`"))
	flags.StringVar(&g.in, "in", "", "")
	flags.Lookup("in").Hidden = true
	return c
}

// gradePaths finds the files in some paths and their students, and grades them.
func (g *grading) gradePaths(ctx context.Context, in lang.Language, e exam, examName string, paths []string) error {
	columns, err := gradebook.ParseColumns(g.columns)
	if err != nil {
		return err
	}
	if columns != nil && g.class == "" {
		return say.Errorf("grade: --columns needs a class list; give it with --class")
	}
	ofList, ofZIP, err := office.ParseEncodings(g.encoding)
	if err != nil {
		return say.Errorf("grade: %w", err)
	}
	names, err := readNames(g.class, g.keys, columns, ofList)
	if err != nil {
		return err
	}
	names.topics, names.encoding = filepath.Base(examName)+" "+strings.Join(e.columns(), " "), ofList
	found := collector{ctx: ctx, goal: examName, encoding: ofZIP}
	defer found.close()
	if err := found.collect(paths); err != nil {
		return err
	}
	if _, ofLesson := e.(lessonExam); ofLesson && len(e.columns())+len(found.answers) == 0 {
		return say.Errorf("grade: %s has no task, and no file of answers is given", examName)
	}
	for _, note := range slices.Concat(names.reading, found.notes) {
		fmt.Fprintln(os.Stderr, say.Printable(in.Say(note)))
	}
	files := found.files
	if g.due != nil {
		files = withReplaced(files)
	} else {
		g.ignoresReplaced = slices.ContainsFunc(files, homework.isReplaced)
		files = withoutReplaced(files)
	}
	hasWork := slices.ContainsFunc(files, homework.isGraded) || found.answers != nil
	if err := g.run(ctx, e, examName, files, found.answers, names); err != nil || hasWork {
		return err
	}
	return errNoScript(paths[0])
}

// run runs the scripts, several at the same time, and prints the results in the order of the files. It stops at the
// first error of the machine, because that must cost no student any points.
func (g *grading) run(ctx context.Context, e exam, examName string, files, answers []homework, names teachersNames) error {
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
	bar := newBar(int64(max(len(next), 1)), "files", "grade")
	clearBar := func() { _ = bar.Clear() }
	defer clearBar()
	_ = bar.RenderBlank()
	sheet := newMarkSheet(g, e, files, class, clearBar)
	var workers sync.WaitGroup
	defer workers.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	wrongTasks := make(chan []string, 1)
	workers.Go(func() {
		limited, cancel := context.WithTimeout(ctx, g.time)
		defer cancel()
		wrongTasks <- e.wrongTasks(limited)
	})
	for range runtime.NumCPU() {
		workers.Go(func() {
			for i := range next {
				marks, err := g.marksOf(ctx, e, examName, files[i])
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
			return say.Errorf("grade: %s is not graded: %w", printable(files[i].name()), r.err)
		}
		for _, m := range r.marks {
			if err := sheet.add(files[i], m); err != nil {
				return err
			}
		}
		_ = bar.Add(1)
	}
	sheet.addAnswers(ctx, answers, class, names)
	sheet.warn(<-wrongTasks)
	sheet.warn(g.trivialGoal(ctx, e, examName)) // last, so that it takes no disk space from a student
	return sheet.finish()
}

// trivialGoal returns a warning if an empty script reaches a goal, as when a student's file is taken for it.
func (g *grading) trivialGoal(ctx context.Context, e exam, examName string) []string {
	if _, isGoal := e.(goalExam); !isGoal {
		return nil
	}
	if marks, err := g.student(ctx, e, examName, os.DevNull); err != nil || !marks[0].Reached {
		return nil
	}
	return []string{"an empty script reaches the goal " + printable(examName) + "; the first argument must be your goal"}
}

// marksOf grades a file. An error is not the student's fault.
func (g *grading) marksOf(ctx context.Context, e exam, examName string, f homework) ([]grade.Mark, error) {
	if f.damage != nil {
		return []grade.Mark{e.failed(f.path, f.damage)}, nil
	}
	marks, err := g.student(ctx, e, examName, f.path)
	for i := range marks {
		marks[i].Error = f.in.nameOf(marks[i].Error)
	}
	return marks, err
}

// student runs a student's script in a child process. An error is not the student's fault.
func (g *grading) student(ctx context.Context, e exam, examName, file string) (marks []grade.Mark, err error) {
	dir, err := os.MkdirTemp("", "raftviz-grade-")
	if err != nil {
		return nil, say.Errorf("no temporary directory: %w; set TMPDIR to one that can be written", userfile.Cause(err))
	}
	defer os.RemoveAll(dir)
	var out bytes.Buffer
	err = runChild(ctx, g.time, &out, "grade", "--in", dir, "--steps", strconv.Itoa(g.steps), "--"+langName, g.language, "--", examName, file)
	switch child, exited := errors.AsType[*childError](err); {
	case errors.Is(err, errTime):
		err = say.Errorf("the script takes longer than %v", g.time)
	case errors.Is(err, errMemory):
		err = say.Errorf("the script needs more than %d MiB of memory", memoryLimit()>>20)
	case exited && child.crashed:
		err = say.Errorf("the process that ran the script has failed: %w", err)
	case err != nil:
		return nil, err
	default:
		err = json.Unmarshal(out.Bytes(), &marks)
		return marks, err
	}
	return []grade.Mark{e.failed(file, err)}, nil
}

// asChild grades one file, and prints its marks for the parent.
func (g *grading) asChild(e exam, file string) error {
	beChild()
	if err := os.Setenv(tempVariable(), g.in); err != nil { // the parent removes it at once, even if it must kill the child
		return err
	}
	marks, err := e.run(file, g.steps)
	if err != nil {
		return &exit.Error{Code: transcript.ExitWrong, Err: err}
	}
	for i := range marks {
		marks[i].Error = say.UTF8(marks[i].Error)
	}
	return json.NewEncoder(os.Stdout).Encode(marks)
}
