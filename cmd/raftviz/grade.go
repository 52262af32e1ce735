package main

import (
	"bytes"
	"cmp"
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
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/cobra"

	"raftviz/cluster/explore"
	"raftviz/cluster/grade"
	"raftviz/cluster/report"
	"raftviz/cluster/say"
	"raftviz/cluster/script"
	"raftviz/ui"
	"raftviz/ui/lang"
)

// grading has the values of the flags of raftviz grade.
type grading struct {
	json  bool
	steps int
	time  time.Duration
	// in is set only in the process that runs one student's script. It is the directory for the nodes' files.
	in string
}

func newGrade(in lang.Language) *cobra.Command {
	var g grading
	c := &cobra.Command{
		Use:   "grade GOAL.raft STUDENT.raft|DIR ...",
		Short: in.T("run the scripts of students, and check whether they reach a goal"),
		Long: in.T("raftviz grade runs each student's script on a cluster of its own, and then the checks in the file GOAL.\n" +
			"The student's file cannot change them. For a folder, it runs all scripts, and lists the other files. It prints\n" +
			"one line for each student, with the points and with what is missing. See docs/teaching.md.\n\n" +
			"The exit status is 0 if all students have reached the goal, 1 if one has not, and 2 if the goal or the\n" +
			"flags are wrong, or if this machine cannot run a script."),
		Example: "  raftviz grade two-leaders.raft homework/",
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
			goal, err := grade.Open(args[0])
			if err != nil {
				return err
			}
			if g.in != "" {
				beChild()
				r, err := goal.Grade(args[1], g.in, g.steps)
				if err != nil {
					return &ui.ExitError{Code: exitWrong, Err: err}
				}
				return writeJSON(r)
			}
			files, err := findHomework(args[0], args[1:])
			if err != nil {
				return err
			}
			ctx, stop := untilInterrupted(c.Context())
			defer stop()
			if err := g.run(ctx, goal, args[0], files); err != nil || slices.ContainsFunc(files, func(f homework) bool { return f.skipped == "" }) {
				return err
			}
			return errNoScript(args[1])
		},
	}
	flags := c.Flags()
	flags.BoolVar(&g.json, "json", false, in.T("print one JSON object for each student"))
	numberFlag(flags, &g.steps, "steps", 100_000, 1, explore.MaxSteps, in.T("stop a student's commands after `N` steps"))
	flags.DurationVar(&g.time, "time", 30*time.Second, in.T("stop a student's script after this `DURATION`"))
	flags.StringVar(&g.in, "in", "", "")
	flags.Lookup("in").Hidden = true
	return c
}

// run runs the scripts, several at the same time, and prints the results in the order of the files. It stops at the
// first error of the machine, because that must cost no student any points.
func (g *grading) run(ctx context.Context, goal *grade.Goal, goalFile string, files []homework) error {
	type graded struct {
		grade.Result
		err error
	}
	results, next := make([]chan graded, len(files)), make(chan int, len(files))
	width := 0
	for i, file := range files {
		results[i] = make(chan graded, 1)
		if file.skipped == "" {
			next <- i
		}
		width = max(width, ansi.StringWidth(printable(file.path)))
	}
	close(next)
	students, width := len(next), min(width, 40)
	var workers sync.WaitGroup
	defer workers.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for range runtime.NumCPU() {
		workers.Go(func() {
			for i := range next {
				r, err := g.student(ctx, goal, goalFile, files[i].path)
				results[i] <- graded{r, err}
			}
		})
	}
	failed := 0
	for i, result := range results {
		if files[i].skipped != "" {
			g.printSkipped(files[i], width)
			continue
		}
		r := <-result
		if r.err != nil {
			return say.Errorf("grade: %s is not graded: %w", printable(files[i].path), r.err)
		}
		if !r.Reached {
			failed++
		}
		if err := g.print(r.Result, width); err != nil {
			return err
		}
	}
	if failed > 0 {
		return &ui.ExitError{Code: report.ExitUnmet, Err: say.Errorf("%d of %d students have not reached the goal", failed, students)}
	}
	return nil
}

// student runs a student's script in a child process. An error is not the student's fault.
func (g *grading) student(ctx context.Context, goal *grade.Goal, goalFile, file string) (r grade.Result, err error) {
	dir, err := os.MkdirTemp("", "raftviz-grade-")
	if err != nil {
		return r, say.Errorf("no temporary directory: %w; set TMPDIR to one that can be written", script.Cause(err))
	}
	defer os.RemoveAll(dir)
	var out bytes.Buffer
	err = runChild(ctx, g.time, &out, "grade", "--in", dir, "--steps", strconv.Itoa(g.steps), "--", goalFile, file)
	switch child, exited := errors.AsType[*childError](err); {
	case errors.Is(err, errTime):
		return goal.Failed(file, say.Errorf("the script takes longer than %v", g.time)), nil
	case errors.Is(err, errMemory):
		return goal.Failed(file, say.Errorf("the script needs more than %d MiB of memory", memoryLimit()>>20)), nil
	case exited && child.crashed:
		return goal.Failed(file, say.Errorf("the process that ran the script has failed: %w", err)), nil
	case err != nil:
		return r, err
	}
	err = json.Unmarshal(out.Bytes(), &r)
	r.File = file // writeJSON can have changed it
	return r, err
}

// print prints a result. In text, the file's name has this width.
func (g *grading) print(r grade.Result, width int) error {
	if g.json {
		return writeJSON(r)
	}
	mark := "✗"
	if r.Reached {
		mark = "✓"
	}
	text := fmt.Sprintf("%s  %s %d of %d points", padded(r.File, width), mark, r.Points, r.Of)
	if r.Error != "" {
		text += "; " + firstLine(r.Error)
	}
	separator := "; missing: "
	for _, m := range r.Missing {
		text += separator + cmp.Or(m.Text, m.Command)
		separator = ", "
	}
	_, err := fmt.Println(say.Printable(text))
	return err
}

// printSkipped prints why a file is not graded. With --json, standard output has only the objects of students.
func (g *grading) printSkipped(f homework, width int) {
	to := os.Stdout
	if g.json {
		to = os.Stderr
	}
	fmt.Fprintln(to, say.Printable(padded(f.path, width)+"  skipped: "+f.skipped))
}

// padded returns a file's name with at least this width.
func padded(file string, width int) string {
	name := printable(file)
	return name + strings.Repeat(" ", max(width-ansi.StringWidth(name), 0))
}

// printable returns a file's name, quoted if it has control characters, which could change the terminal, or bytes that
// are not UTF-8.
func printable(name string) string {
	if quoted := strconv.Quote(name); strings.ContainsAny(quoted, `\`) && filepath.Separator != '\\' {
		return quoted
	}
	return say.UTF8(name)
}

// writeJSON prints a result. If the path of its file is not UTF-8, it adds the exact bytes.
func writeJSON(r grade.Result) error {
	object := struct {
		grade.Result
		FileBytes []byte `json:"fileBytes,omitempty"`
	}{Result: r}
	if !utf8.ValidString(r.File) {
		object.File, object.FileBytes = say.UTF8(r.File), []byte(r.File)
	}
	object.Error = say.UTF8(r.Error)
	enc := json.NewEncoder(os.Stdout)
	enc.SetEscapeHTML(false)
	return enc.Encode(object)
}
