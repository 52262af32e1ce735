//go:build unix

package lessons

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	"raftviz/ui/screen"
	"raftviz/ui/screen/exit"
	"raftviz/ui/screen/screentest"
	"raftviz/walkthrough"
)

func TestMain(m *testing.M) {
	screentest.Main(m, map[string]func() error{
		"raftviz": func() error {
			return screen.Run(context.Background(), withTools(screen.Options{Seed: 1, SeedSet: true}))
		},
		"lesson": runLesson,
		"notes": func() error {
			return screen.RunNotes(context.Background(), "/nonexistent/presented.toml", screen.Appearance{})
		},
	}, func(err error) int {
		if ended, ok := errors.AsType[*exit.Error](err); ok {
			return ended.Code
		}
		return 1
	})
}

// runLesson runs the program with the first of two lessons.
func runLesson() error {
	c := &walkthrough.Course{}
	for _, source := range []string{screentest.SmallLesson, strings.Replace(screentest.SmallLesson, "Who leads", "Once more", 1)} {
		l, err := walkthrough.Parse("small.md", source)
		if err != nil {
			return err
		}
		c.Lessons = append(c.Lessons, l)
	}
	p, err := walkthrough.OpenProgress("")
	if err != nil {
		return err
	}
	o := Show(Walk{Lesson: c.Lessons[0], Course: c, Progress: p, Again: true})
	o.Lessons, o.StartsWithRing = Course(), true
	return screen.Run(context.Background(), withTools(o))
}

// toTheEnd has the keys from the beginning of the lesson to its end. The first one only asks for an answer, and
// each } goes to the end of a step that plays.
const toTheEnd = "  }   }  } "

// The program starts a new screen for the next lesson. Each of the screens can be the last one.
func TestALessonRestoresTheTerminal(t *testing.T) {
	t.Parallel()
	for name, e := range map[string]screentest.Ending{
		"q":                           {Keys: "q"},
		"ctrl-c":                      {Keys: "\x03"},
		"ctrl-c while a step runs":    {Keys: " \x03"},
		"SIGTERM":                     {Signal: syscall.SIGTERM, Code: screentest.Terminated},
		"SIGTERM in free play":        {Before: " T", Shown: "free play", Signal: syscall.SIGTERM, Code: screentest.Terminated},
		"q at the end":                {Before: toTheEnd, Shown: "The end", Keys: "q"},
		"q in the next lesson":        {Before: toTheEnd + " ", Shown: "Once more", Keys: "q"},
		"ctrl-c in the next lesson":   {Before: toTheEnd + " ", Shown: "Once more", Keys: "\x03"},
		"SIGTERM in the next lesson":  {Before: toTheEnd + " ", Shown: "Once more", Signal: syscall.SIGTERM, Code: screentest.Terminated},
		"SIGINT in the next lesson":   {Before: toTheEnd + " ", Shown: "Once more", Signal: syscall.SIGINT, Code: screentest.Interrupted},
		"ctrl-c in the menu of steps": {Before: "L", Shown: "A put", Keys: "\x03"},
		":quit":                       {Keys: ":quit\r"},
		"ctrl-c while a command runs": {Before: ":until leader == 9\r", Keys: "\x03"},
	} {
		t.Run(name, func(t *testing.T) {
			tm := screentest.InTerminal(t, screentest.Program("lesson"))
			tm.Wait("Who leads")
			e.End(t, tm)
		})
	}
}

func TestSpeakerNotesRestoreTheTerminal(t *testing.T) {
	t.Parallel()
	for name, e := range map[string]screentest.Ending{
		"q":       {Keys: "q"},
		"esc":     {Keys: "\x1b"},
		"ctrl-c":  {Keys: "\x03"},
		"SIGTERM": {Signal: syscall.SIGTERM, Code: screentest.Terminated},
		"SIGINT":  {Signal: syscall.SIGINT, Code: screentest.Interrupted},
	} {
		t.Run(name, func(t *testing.T) {
			tm := screentest.InTerminal(t, screentest.Program("notes"))
			tm.Wait("q quit")
			e.End(t, tm)
		})
	}
}

func TestWithoutATerminalTheErrorSaysWhatToRun(t *testing.T) {
	t.Parallel()
	file, err := os.Create(t.TempDir() + "/out")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	for name, prepare := range map[string]func(*exec.Cmd){
		"no terminal":      func(*exec.Cmd) {},
		"input is a pipe":  func(c *exec.Cmd) { c.Stdin = strings.NewReader("q") },
		"output is a file": func(c *exec.Cmd) { c.Stdout = file },
	} {
		t.Run(name, func(t *testing.T) {
			cmd := screentest.Program("raftviz")
			var output strings.Builder
			cmd.Stdout, cmd.Stderr = &output, &output
			prepare(cmd)
			_ = cmd.Run()
			checkRefused(t, cmd.ProcessState.ExitCode(), output.String())
		})
	}
	if info, err := file.Stat(); err != nil || info.Size() > 0 {
		t.Errorf("the program has written to the file: %v, %v", info, err)
	}
}

// The program needs a terminal for its input and its output, and the terminal must not be dumb.
func TestAnUnsuitableTerminalIsRefused(t *testing.T) {
	t.Parallel()
	for name, script := range map[string]string{
		"output is a file": `"$0" > /dev/null`, "input is a file": `"$0" < /dev/null`,
		"TERM is dumb": `TERM=dumb "$0"`, "TERM is empty": `TERM= "$0"`, "TERM is not set": `unset TERM; "$0"`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			shell := screentest.Program("raftviz")
			shell.Path, shell.Args = "/bin/sh", []string{"sh", "-c", script, os.Args[0]}
			tm := screentest.InTerminal(t, shell)
			code, output := tm.Exit()
			checkRefused(t, code, output)
			if changed := tm.Modes(); len(changed) > 0 {
				t.Errorf("the program has set or reset the modes %v", changed)
			}
		})
	}
}

// checkRefused fails unless the program has ended with status 2 and one line that names the command
// for a run without a terminal.
func checkRefused(t *testing.T, code int, output string) {
	t.Helper()
	if code != 2 || !strings.Contains(output, "raftviz run") || strings.Count(strings.TrimSpace(output), "\n") > 0 {
		t.Errorf("the exit status is %d, the output %q; want 2, and one line with \"raftviz run\"", code, output)
	}
}
