package screen

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"sync/atomic"
	"syscall"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/term"

	"raftviz/cluster/say"
	"raftviz/cluster/transcript"
	"raftviz/ui/internal/speakernotes"
	"raftviz/ui/screen/terminput"
)

// Exit codes.
const (
	exitCrash  = 70
	exitSignal = 128 // plus the number of the signal
)

// ExitError is an error with the exit status of the program.
type ExitError struct {
	Code int
	// Err is nil if there is nothing to print.
	Err error
}

func usageError(err error) error { return &ExitError{Code: transcript.ExitWrong, Err: err} }

func (e *ExitError) Error() string { return e.In(say.Printer{}) }

// In returns the error in the language of the printer.
func (e *ExitError) In(p say.Printer) string {
	if e.Err == nil {
		return fmt.Sprintf("exit status %d", e.Code)
	}
	return p.Say(e.Err)
}

func (e *ExitError) Unwrap() error { return e.Err }

// What to do without a terminal that can show the screen.
const (
	InsteadOfLab       say.Word = "; `raftviz run` runs a script without a screen"
	InsteadOfServe     say.Word = "; `raftviz serve` without a lesson needs none"
	InsteadOfLive      say.Word = "; --headless runs without a screen"
	InsteadOfRecording say.Word = "; --report prints what went wrong without a screen"
)

// CheckTerminal returns an *ExitError if the program has no terminal that can show the screen. The
// error ends with a way to work without a screen.
func CheckTerminal(instead say.Word) error {
	switch name := os.Getenv("TERM"); {
	case !term.IsTerminal(os.Stdout.Fd()):
		return usageError(say.Errorf("the screen needs a terminal, but standard output is not one%s", instead))
	case !term.IsTerminal(os.Stdin.Fd()):
		return usageError(say.Errorf("the screen needs a terminal, but standard input is not one%s", instead))
	case name == "dumb", name == "" && runtime.GOOS != "windows": // Windows does not set TERM
		return usageError(say.Errorf("the screen cannot be drawn on a terminal with TERM=%q%s", name, instead))
	}
	return nil
}

// Run shows the screen on the terminal until the user quits. It always restores the terminal. The error can be an
// *ExitError: with status 2 for wrong options or without a terminal, 70 after a bug, and 128+n after signal n.
func Run(ctx context.Context, o Options) error {
	instead := InsteadOfLab
	switch {
	case o.Live != nil:
		instead = InsteadOfLive
	case o.Recording != nil:
		instead = InsteadOfRecording
	}
	if err := CheckTerminal(instead); err != nil {
		return err
	}
	m, err := o.Open()
	if err != nil {
		return err
	}
	offerRescued(m, o.Script)
	return cmp.Or(m.loop(ctx), m.Close())
}

// RunNotes shows the speaker's notes until the user quits. path is the file to which the
// presentation writes its position.
func RunNotes(ctx context.Context, path string, a Appearance) error {
	if err := CheckTerminal(InsteadOfLab); err != nil {
		return err
	}
	a.display = new(LocalDisplay())
	n := speakernotes.New(path, a.Language, speakernotes.Look{Display: a.display, Theme: a.Theme, UsesASCII: a.usesASCII}, clampSize)
	local := terminput.Local{Keys: os.Stdin, Screen: os.Stdout, AsksBackground: a.display.NeedsBackground(a.Theme)}
	return runProgram(local.NewProgram(n, tea.WithAltScreen(), tea.WithoutSignalHandler(), tea.WithContext(ctx)))
}

// loop runs the program with this screen until it ends. Meanwhile it serves the HTTP clients. It
// closes the screens that the user opens above this one.
func (m *Model) loop(ctx context.Context, options ...tea.ProgramOption) error {
	options = append(options, tea.WithAltScreen(), tea.WithoutSignalHandler(), tea.WithContext(ctx))
	if !m.appearance.NoMouse {
		options = append(options, tea.WithMouseCellMotion())
	}
	s := NewScreens(m)
	background, stop := context.WithCancel(ctx)
	defer stop()
	p := s.Program(background, options...)
	m.tools.start(m, p.Send)
	err := runProgram(p)
	for _, served := range s.open { // no request changes a session while it is rescued
		err = cmp.Or(err, served.tools.close())
	}
	failed := s.Err()
	if wasNotAsked := s.Top().interrupted || err != nil || s.hasPanicked(); wasNotAsked {
		s.rescue(os.Stderr)
	}
	for _, other := range s.open {
		if other != m { // a lesson can have replaced the first screen
			err = cmp.Or(err, other.Close())
		}
	}
	switch {
	case failed != nil:
		return failed
	case errors.Is(err, tea.ErrProgramKilled) && ctx.Err() != nil:
		return ctx.Err()
	}
	return err
}

// runProgram runs a program until it ends. SIGINT, SIGTERM, SIGHUP and SIGQUIT end it with the
// terminal restored; the error is then an *ExitError.
func runProgram(p *tea.Program) error {
	signals := make(chan os.Signal, 1)
	const sighup = syscall.Signal(1) // GOOS=js has no name for it
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, sighup, syscall.SIGQUIT)
	var caught atomic.Int32
	go func() {
		if s, ok := <-signals; ok {
			caught.Store(int32(s.(syscall.Signal)))
			p.Kill()
		}
	}()
	_, err := p.Run()
	signal.Stop(signals)
	close(signals)
	if number := int(caught.Load()); number != 0 {
		return &ExitError{Code: exitSignal + number}
	}
	return err
}
