package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"raftviz/cluster/explore"
	"raftviz/cluster/say"
)

// This file makes every subcommand end after a signal, and leave no temporary files.

// endSignals end the process. SIGHUP does not if it was ignored at the start, as with nohup.
var endSignals = func() []os.Signal {
	if signal.Ignored(syscall.SIGHUP) {
		return []os.Signal{os.Interrupt, syscall.SIGTERM}
	}
	return []os.Signal{os.Interrupt, syscall.SIGTERM, syscall.SIGHUP}
}()

// endsItself is set when the command has something to finish after a signal, such as a WAL, a summary or the state of
// the terminal. It has endTime for that.
var endsItself atomic.Bool

const endTime = 10 * time.Second

// exitOnSignals ends the process at the first signal, even if the command is blocked in a read. If the command ends
// itself, only endTime or a further interrupt ends the process.
func exitOnSignals() {
	signal.Ignore(syscall.SIGPIPE) // the write fails instead
	signals := make(chan os.Signal, 2)
	signal.Notify(signals, endSignals...)
	go func() {
		first := <-signals
		for !acceptSignal(first) {
			first = <-signals
		}
		status := 128 + int(first.(syscall.Signal))
		if endsItself.Load() {
			time.AfterFunc(endTime, func() { endProcess(status) })
			for <-signals == syscall.SIGHUP { // both the shell and the terminal send it
			}
		}
		endProcess(status)
	}()
}

// untilInterrupted returns a context that ends at the first signal. The caller must then end the command.
func untilInterrupted(ctx context.Context) (context.Context, context.CancelFunc) {
	defer endsItself.Store(true)
	return signal.NotifyContext(ctx, endSignals...)
}

// confirmation is what untilConfirmed has set, nil for nothing.
var confirmation atomic.Pointer[func(os.Signal) bool]

// acceptSignal reports whether a signal ends the command.
func acceptSignal(s os.Signal) bool {
	accepts := confirmation.Load()
	return accepts == nil || (*accepts)(s)
}

// untilConfirmed is untilInterrupted for a command that ctrl-c ends only if confirm agrees.
func untilConfirmed(ctx context.Context, confirm func() bool) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	confirmation.Store(new(func(s os.Signal) bool {
		if s == os.Interrupt && !confirm() {
			return false
		}
		cancel()
		return true
	}))
	endsItself.Store(true)
	return ctx, cancel
}

// exiting is locked for good by the goroutine that ends the process.
var exiting sync.Mutex

// endProcess removes the temporary files, and ends the process.
func endProcess(status int) { exitWith(status, "") }

// exitWith is exit with a last message. Other goroutines print none after it, although their files disappear.
func exitWith(status int, message string) {
	exiting.Lock()
	temp.remove()
	if message != "" {
		fmt.Fprintln(os.Stderr, say.Printable(message))
	}
	os.Exit(status)
}

// temp has all temporary files of the process and of its children. The lock exiting guards it.
var temp tempDir

// tempDir is a directory that takes the place of the system's temporary directory.
type tempDir struct {
	// path is "" if there is none. outer is the value that tempVariable had before.
	path, outer string
}

// tempVariable returns the environment variable that os.TempDir reads first.
func tempVariable() string {
	if runtime.GOOS == "windows" {
		return "TMP"
	}
	return "TMPDIR"
}

// useTempDir creates the directory. If that fails, the command reports the error when it needs a temporary file.
func useTempDir() {
	exiting.Lock()
	defer exiting.Unlock()
	if path, err := os.MkdirTemp("", "raftviz-"); err == nil {
		temp = tempDir{path, os.Getenv(tempVariable())}
		os.Setenv(tempVariable(), path)
	}
}

// dropTempDir undoes useTempDir. It reports whether there was a directory.
func dropTempDir() bool {
	exiting.Lock()
	defer exiting.Unlock()
	if temp.path == "" {
		return false
	}
	temp.remove()
	os.Setenv(tempVariable(), temp.outer)
	temp = tempDir{}
	return true
}

func (t tempDir) remove() {
	for range 100 { // the command may still create files
		if os.RemoveAll(t.path) == nil {
			return
		}
	}
}

// useMemory is explore.UseMemory, which can move the temporary directory. There must be no temporary file yet.
func useMemory(o explore.Options) {
	if dropTempDir() {
		defer useTempDir()
	}
	explore.UseMemory(o)
}
