package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"raftviz/cluster/explore"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/transcript"
	"raftviz/cluster/userfile"
	"raftviz/internal/gradebook/grader"
	"raftviz/internal/open/load"
	"raftviz/ui/lang"
	"raftviz/ui/screen/exit"
)

// grading has the values of the flags of raftviz grade.
type grading struct {
	grader.Flags
	steps int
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
			"with the points and with what is missing. It also counts the answers in the journal of raftviz serve. See docs/grading.md.\n\n" +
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
			if g.Time <= 0 {
				return say.Errorf("grade: --time %v is out of range; allowed is more than 0", g.Time)
			}
			if g.JSON && g.CSV {
				return say.Errorf("grade: --json and --csv are both given; one is allowed")
			}
			if _, err := os.Lstat(g.XLSX); err == nil { // the teacher can have edited it
				return say.Errorf("%s: the file exists already; give the name of a new file", g.XLSX)
			}
			e, err := grader.OpenExam(args[0], g.language)
			if err != nil {
				return err
			}
			if g.in != "" {
				return g.asChild(e, args[1])
			}
			limitMemory()
			if c.Flags().Changed("due") {
				if g.Due, err = readDue(in, due, args[1:]); err != nil {
					return err
				}
			}
			if g.Class, err = classListIn(lists, args[1:]); err != nil {
				return err
			}
			ctx, stop := untilInterrupted(c.Context())
			defer stop()
			run := func(ctx context.Context, file string) ([]grade.Mark, error) { return g.student(ctx, e, args[0], file) }
			r := grader.Grader{
				Exam: e, ExamName: args[0], Flags: g.Flags, Language: in, Stdout: os.Stdout, Stderr: os.Stderr,
				RunScript: run, ReadKeys: readKeys, Unpack: load.Unpack, NewBar: newBar,
			}
			return r.Grade(ctx, args[1:])
		},
	}
	flags := c.Flags()
	flags.BoolVar(&g.JSON, "json", false, in.T("print one JSON object for each file"))
	flags.BoolVar(&g.CSV, "csv", false, in.T("print a table for a program, with a row for each student"))
	flags.StringVar(&g.XLSX, "xlsx", "", in.T("write the table for a spreadsheet to the new `FILE`"))
	flags.StringArrayVar(&lists, "class", nil, in.T("take the rows from the class list in `FILE`: a name on each line, or a table in CSV or XLSX"))
	flags.StringVar(&g.Columns, "columns", "", in.T("read these `COLUMNS` of the class list, such as name=Naam,id=Login or first=2,last=1"))
	flags.StringVar(&g.Encoding, "encoding", "", in.T("read a class list, and names in a ZIP, that are not UTF-8 in this `ENCODING`, such as gbk; windows-1252,cp850 names one for each"))
	flags.StringVar(&g.Keys, "keys", "", in.T("take the students and their names from `FILE`, as for serve --keys"))
	flags.StringVar(&due, "due", "", in.T("count only what was handed in by `TIME`, such as 2027-03-21 or \"2027-03-21 17:00\""))
	numberFlag(flags, &g.steps, "steps", 100_000, 1, explore.MaxSteps, in.T("stop a student's commands after `N` steps"))
	flags.DurationVar(&g.Time, "time", 30*time.Second, in.T("stop a student's script after this `DURATION`"))
	flags.StringVar(&g.in, "in", "", "")
	flags.Lookup("in").Hidden = true
	return c
}

// student runs a student's script in a child process. An error is not the student's fault.
func (g *grading) student(ctx context.Context, e grader.Exam, examName, file string) (marks []grade.Mark, err error) {
	dir, err := os.MkdirTemp("", "raftviz-grade-")
	if err != nil {
		return nil, say.Errorf("no temporary directory: %w; set TMPDIR to one that can be written", userfile.Cause(err))
	}
	defer os.RemoveAll(dir)
	var out bytes.Buffer
	err = runChild(ctx, g.Time, &out, "grade", "--in", dir, "--steps", strconv.Itoa(g.steps), "--"+langName, g.language, "--", examName, file)
	switch child, exited := errors.AsType[*childError](err); {
	case errors.Is(err, errTime):
		err = say.Errorf("the script takes longer than %v", g.Time)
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
	return []grade.Mark{e.Failed(file, err)}, nil
}

// asChild grades one file, and prints its marks for the parent.
func (g *grading) asChild(e grader.Exam, file string) error {
	beChild()
	if err := os.Setenv(tempVariable(), g.in); err != nil { // the parent removes it at once, even if it must kill the child
		return err
	}
	marks, err := e.Run(file, g.steps)
	if err != nil {
		return &exit.Error{Code: transcript.ExitWrong, Err: err}
	}
	for i := range marks {
		marks[i].Error = say.UTF8(marks[i].Error)
	}
	return json.NewEncoder(os.Stdout).Encode(marks)
}
