package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"regexp"
	"runtime/debug"
	"runtime/metrics"
	"strings"
	"time"

	"raftviz/cluster/transcript"
)

// This file limits the memory of commands without a screen, and runs the work of students in child processes.

// maxMemory is the memory of a command that runs scripts, unless the user has set GOMEMLIMIT.
const maxMemory = 800 << 20

// outOfMemory is in the last words of a process that limitMemory or Go's runtime ends.
const outOfMemory = "out of memory"

// memoryLimit returns the limit of limitMemory in bytes.
func memoryLimit() int64 {
	if os.Getenv("GOMEMLIMIT") != "" {
		return debug.SetMemoryLimit(-1)
	}
	return maxMemory
}

// limitMemory makes the garbage collector keep the process below its limit, and ends the process if that is impossible.
func limitMemory() {
	limit := memoryLimit()
	debug.SetMemoryLimit(limit)
	go func() {
		heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		for range time.Tick(10 * time.Millisecond) {
			if metrics.Read(heap); heap[0].Value.Uint64() > uint64(limit-limit/8) {
				exitWith(transcript.ExitWrong, fmt.Sprintf("%s: this run needs more than %d MiB; GOMEMLIMIT sets another limit", outOfMemory, limit>>20))
			}
		}
	}()
}

// The errors of a child that has reached a limit.
var (
	errTime   = errors.New("time is up")
	errMemory = errors.New(outOfMemory)
)

// childError is the error of a child that has ended with a status other than 0.
type childError struct {
	status int
	// line is the first line of its standard error.
	line string
	// crashed is set if Go's runtime has ended it.
	crashed bool
}

func (e *childError) Error() string { return cmp.Or(e.line, fmt.Sprintf("exit status %d", e.status)) }

// runChild runs this program with other arguments, because only a process can be stopped at any time. The child must
// call beChild. Its errors are errTime, errMemory or a *childError.
func runChild(ctx context.Context, limit time.Duration, stdout io.Writer, args ...string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	var stderr bytes.Buffer
	c := exec.CommandContext(limited, program, args...)
	c.Stdout, c.Stderr = stdout, &stderr
	c.Env = append([]string{"GOGC=400"}, os.Environ()...) // most children then end before their first collection
	if _, err := c.StdinPipe(); err != nil {              // see beChild
		return err
	}
	err = c.Run()
	exited, ran := errors.AsType[*exec.ExitError](err)
	crashed := strings.Contains(stderr.String(), "\ngoroutine ")
	switch text := stderr.String(); {
	case err == nil, ctx.Err() != nil:
		return ctx.Err()
	case limited.Err() != nil:
		return errTime
	case !ran:
		return err
	case strings.HasPrefix(text, outOfMemory), crashed && fatalMemory.MatchString(text):
		return errMemory
	}
	return &childError{exited.ExitCode(), firstLine(stderr.String()), crashed}
}

// fatalMemory matches the errors with which Go's runtime ends a process that needs too much memory.
var fatalMemory = regexp.MustCompile(`(?m)^fatal error: .*(out of memory|cannot allocate memory|stack overflow)`)

// beChild prepares the process that runChild has started. It ends when its parent does, even if that one is killed.
func beChild() {
	signal.Ignore(endSignals...) // a terminal sends them to the parent too, which then ends the child
	limitMemory()
	debug.SetMaxStack(maxMemory / 8)
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		endProcess(transcript.ExitWrong)
	}()
}

func firstLine(text string) string {
	first, _, _ := strings.Cut(text, "\n")
	return first
}
