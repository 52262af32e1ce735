package cmdrunner

import (
	"context"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"raftviz/cluster/command"
)

// Crash handles panics. At the first one it writes the stack trace and the session into two files,
// and ends the program so that the terminal is restored. A nil Crash does not recover panics.
type Crash struct {
	once   sync.Once
	engine *Engine
	quit   func()
	err    atomic.Pointer[error]
}

// NewCrash returns a Crash that saves the session of e. quit ends the program, and any goroutine may call it.
func NewCrash(e *Engine, quit func()) *Crash { return &Crash{engine: e, quit: quit} }

// Err returns the error that names the files, nil before a panic.
func (c *Crash) Err() error {
	if err := c.err.Load(); err != nil {
		return *err
	}
	return nil
}

// Guard handles a panic of the function that defers it.
func (c *Crash) Guard() {
	if c == nil {
		return
	}
	if r := recover(); r != nil {
		stack := debug.Stack()
		c.once.Do(func() {
			c.err.Store(new(c.engine.saveCrash(r, stack)))
			go c.quit()
		})
	}
}

// Wrap guards a command of Bubble Tea, and the commands of the batch that it returns.
func (c *Crash) Wrap(cmd tea.Cmd) tea.Cmd {
	if c == nil || cmd == nil {
		return cmd
	}
	return func() tea.Msg {
		defer c.Guard()
		msg := cmd()
		if batch, ok := msg.(tea.BatchMsg); ok {
			for i := range batch {
				batch[i] = c.Wrap(batch[i])
			}
		}
		return msg
	}
}

// CrashDir gets the files of a crash. It is the temporary directory at the start.
// The program then uses one of its own, which it removes at its end.
var CrashDir = os.TempDir()

// saveCrash writes the stack trace and the session into two files, and returns the error that
// names them. It does not read the model, which may be in use.
func (e *Engine) saveCrash(r any, stack []byte) error {
	bug := fmt.Sprintf("a bug: %v", r)
	about, session := e.describeSession()
	f, err := os.CreateTemp(CrashDir, "raftviz-crash-*.txt")
	files := ""
	if err == nil {
		files = strings.TrimSuffix(f.Name(), ".txt")
		_, err = fmt.Fprintf(f, "raftviz: %s\n\n%s\n%s", bug, about, stack)
		err = errors.Join(err, f.Close(), os.WriteFile(files+".raft", []byte(session), 0o600))
	}
	if err != nil {
		return fmt.Errorf("%s (the stack trace could not be saved: %w)\n%s", bug, err, stack)
	}
	if last := e.last.Load(); last != nil && last.Lab.Recorded() {
		return fmt.Errorf("%s; the stack trace is in %s.txt", bug, files)
	}
	if last := e.last.Load(); last != nil && last.Lab.Program() != nil {
		return fmt.Errorf("%s; the stack trace is in %s.txt, and `raftviz debug --run %[2]s.raft` with your program repeats the session", bug, files)
	}
	return fmt.Errorf("%s; the stack trace is in %s.txt, and `raftviz run %[2]s.raft` repeats the session", bug, files)
}

// describeSession returns a few lines about the session, and the content of a file that replays
// it. If the session cannot be saved, the file has only its commands.
func (e *Engine) describeSession() (about, file string) {
	var commands []string
	if last := e.last.Load(); last != nil {
		s := &last.State
		about = fmt.Sprintf("seed %d, step %d of %d in %s\n", s.Settings.Seed, s.Branch.At, s.Branch.Newest, s.Branch.Name)
		setup := command.Setup(s.Settings).Full()
		if last.Lab.Program() != nil { // a program would take each default that is named
			setup = command.Setup(ChosenSettings(last.Lab, s.Settings)).String()
		}
		commands = append([]string{setup}, s.Commands...)
	}
	if line := e.line.Load(); line != nil {
		about += "running: " + *line + "\n"
		commands = append(commands, *line)
	}
	file, err := e.Saved()
	if err != nil {
		about += "the session's file has only the commands: " + err.Error() + "\n"
		file = strings.Join(commands, "\n") + "\n"
	}
	return about, file
}

// saveTimeout is how long a crash report waits for the end of the running command.
const saveTimeout = 5 * time.Second

// Saved stops the running command, and returns the session in the format of the command "save".
func (e *Engine) Saved() (text string, err error) { return e.SavedBranch("") }

// SavedBranch is Saved for a branch, which becomes the current one. "" names the current branch.
func (e *Engine) SavedBranch(name string) (text string, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("saving it panics: %v", r)
		}
	}()
	e.Cancel()
	ctx, cancel := context.WithTimeout(context.Background(), saveTimeout)
	defer cancel()
	if e.lock(ctx) != nil {
		return "", errors.New("the running command does not end")
	}
	defer e.using.Unlock()
	if name != "" {
		if err := e.do(command.Line{Text: "branch " + name}).Err; err != nil {
			return "", err
		}
	}
	return e.driver.Saved()
}
