//go:build unix

package screen

import (
	"context"
	"strings"
	"syscall"
	"testing"

	"raftviz/walkthrough"
)

// runLesson runs the program with the first of two lessons.
func runLesson() error {
	c := &walkthrough.Course{}
	for _, source := range []string{small, strings.Replace(small, "Who leads", "Once more", 1)} {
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
	return Run(context.Background(), Options{Walk: &Walk{Lesson: c.Lessons[0], Course: c, Progress: p, Again: true}})
}

// toTheEnd has the keys from the beginning of the lesson to its end. The first one only asks for an answer, and
// each } goes to the end of a step that plays.
const toTheEnd = "  }   }  } "

// The exit status after a signal.
const (
	interrupted = 128 + int(syscall.SIGINT)
	terminated  = 128 + int(syscall.SIGTERM)
)

// ending is a way to end a program.
type ending struct {
	// before has keys that are typed first. The program must then write the text shown, "" for any.
	before, shown string
	// keys and signal end the program. One of them can be missing.
	keys   string
	signal syscall.Signal
	// code is the exit status that the program must have.
	code int
}

// end ends a program in this way. It fails if the terminal is not restored.
func (e ending) end(t *testing.T, tm *terminal) {
	t.Helper()
	tm.typeKeys(e.before)
	if e.shown != "" {
		tm.wait(e.shown)
	}
	tm.typeKeys(e.keys)
	if e.signal != 0 {
		if err := tm.cmd.Process.Signal(e.signal); err != nil {
			t.Fatal(err)
		}
	}
	if code, output := tm.exit(); code != e.code {
		t.Errorf("the exit status is %d, want %d: %s", code, e.code, output)
	}
}

// The program starts a new screen for the next lesson. Each of the screens can be the last one.
func TestALessonRestoresTheTerminal(t *testing.T) {
	t.Parallel()
	for name, e := range map[string]ending{
		"q":                           {keys: "q"},
		"ctrl-c":                      {keys: "\x03"},
		"ctrl-c while a step runs":    {keys: " \x03"},
		"SIGTERM":                     {signal: syscall.SIGTERM, code: terminated},
		"SIGTERM in free play":        {before: " T", shown: "free play", signal: syscall.SIGTERM, code: terminated},
		"q at the end":                {before: toTheEnd, shown: "the end", keys: "q"},
		"q in the next lesson":        {before: toTheEnd + " ", shown: "Once more", keys: "q"},
		"ctrl-c in the next lesson":   {before: toTheEnd + " ", shown: "Once more", keys: "\x03"},
		"SIGTERM in the next lesson":  {before: toTheEnd + " ", shown: "Once more", signal: syscall.SIGTERM, code: terminated},
		"SIGINT in the next lesson":   {before: toTheEnd + " ", shown: "Once more", signal: syscall.SIGINT, code: interrupted},
		"ctrl-c in the menu of steps": {before: "L", shown: "A put", keys: "\x03"},
		":quit":                       {keys: ":quit\r"},
		"ctrl-c while a command runs": {before: ":until leader == 9\r", keys: "\x03"},
	} {
		t.Run(name, func(t *testing.T) {
			tm := inTerminal(t, program("lesson"))
			tm.wait("Who leads")
			e.end(t, tm)
		})
	}
}

func TestSpeakerNotesRestoreTheTerminal(t *testing.T) {
	t.Parallel()
	for name, e := range map[string]ending{
		"q":       {keys: "q"},
		"esc":     {keys: "\x1b"},
		"ctrl-c":  {keys: "\x03"},
		"SIGTERM": {signal: syscall.SIGTERM, code: terminated},
		"SIGINT":  {signal: syscall.SIGINT, code: interrupted},
	} {
		t.Run(name, func(t *testing.T) {
			tm := inTerminal(t, program("notes"))
			tm.wait("q quit")
			e.end(t, tm)
		})
	}
}
