//go:build unix

package screentest

import (
	"syscall"
	"testing"
)

// The exit status after a signal.
const (
	Interrupted = 128 + int(syscall.SIGINT)
	Terminated  = 128 + int(syscall.SIGTERM)
)

// Ending is a way to end a program.
type Ending struct {
	// Before has keys that are typed first. The program must then write the text Shown, "" for any.
	Before, Shown string
	// Keys and Signal end the program. One of them can be missing.
	Keys   string
	Signal syscall.Signal
	// Code is the exit status that the program must have.
	Code int
}

// End ends a program in this way. It fails if the terminal is not restored.
func (e Ending) End(t *testing.T, tm *Terminal) {
	t.Helper()
	tm.TypeKeys(e.Before)
	if e.Shown != "" {
		tm.Wait(e.Shown)
	}
	tm.TypeKeys(e.Keys)
	if e.Signal != 0 {
		if err := tm.Cmd.Process.Signal(e.Signal); err != nil {
			t.Fatal(err)
		}
	}
	if code, output := tm.Exit(); code != e.Code {
		t.Errorf("the exit status is %d, want %d: %s", code, e.Code, output)
	}
}
