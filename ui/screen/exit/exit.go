// Package exit decides the status with which a program with a screen ends: without a terminal, after a signal, or after a bug.
// It owns no state, and calls no part of the screen.
package exit

import (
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
)

// Crash is the status after a bug.
const (
	Crash      = 70
	exitSignal = 128 // plus the number of the signal
)

// Error is an error with the exit status of the program.
type Error struct {
	Code int
	// Err is nil if there is nothing to print.
	Err error
}

// Usage returns an error with the status for a wrong use of the program.
func Usage(err error) error { return &Error{Code: transcript.ExitWrong, Err: err} }

func (e *Error) Error() string { return e.In(say.Printer{}) }

// In returns the error in the language of the printer.
func (e *Error) In(p say.Printer) string {
	if e.Err == nil {
		return fmt.Sprintf("exit status %d", e.Code)
	}
	return p.Say(e.Err)
}

func (e *Error) Unwrap() error { return e.Err }

// What to do without a terminal that can show the screen.
const (
	InsteadOfLab       say.Word = "; `raftviz run` runs a script without a screen"
	InsteadOfServe     say.Word = "; `raftviz serve` without a lesson needs none"
	InsteadOfLive      say.Word = "; --headless runs without a screen"
	InsteadOfRecording say.Word = "; --report prints what went wrong without a screen"
)

// CheckTerminal returns an *Error if the program has no terminal that can show the screen. The
// error ends with a way to work without a screen.
func CheckTerminal(instead say.Word) error {
	switch name := os.Getenv("TERM"); {
	case !term.IsTerminal(os.Stdout.Fd()):
		return Usage(say.Errorf("the screen needs a terminal, but standard output is not one%s", instead))
	case !term.IsTerminal(os.Stdin.Fd()):
		return Usage(say.Errorf("the screen needs a terminal, but standard input is not one%s", instead))
	case name == "dumb", name == "" && runtime.GOOS != "windows": // Windows does not set TERM
		return Usage(say.Errorf("the screen cannot be drawn on a terminal with TERM=%q%s", name, instead))
	}
	return nil
}

// RunProgram runs a program until it ends. SIGINT, SIGTERM, SIGHUP and SIGQUIT end it with the
// terminal restored; the error is then an *Error.
func RunProgram(p *tea.Program) error {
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
		return &Error{Code: exitSignal + number}
	}
	return err
}
