// Package cmdrunner runs the command lines of one session for a screen. It lets guests share the processor, and saves the
// session after a panic. It knows nothing about what the screen shows.
package cmdrunner

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/breakpoint"
	"raftviz/cluster/command"
	"raftviz/cluster/grade"
	"raftviz/cluster/say"
	"raftviz/cluster/session"
)

// Driver has the methods of *session.Session that the engine calls. Only tests have another driver.
type Driver interface {
	Do(line string, options ...session.Option) (output say.Sayer, err error)
	Lab() *cluster.Lab
	Branches() []session.Branch
	Breakpoints() []breakpoint.Breakpoint
	CanUndo() bool
	Watch(f func(step int) error)
	Progress(f func(done, total int) error)
	Saved() (string, error)
	UsesFiles() bool
	Close() error
}

// ErrStopped ends a command that the user has stopped.
var ErrStopped = errors.New("stopped")

// ErrBusy says that a command could not start in time.
var ErrBusy = errors.New("another command is running")

// Engine runs command lines. Nothing else calls the driver, which is not safe for concurrent use.
// The screen gets immutable values from the engine, and a Lab to read steps from.
type Engine struct {
	using  sync.Mutex // held while the driver is used
	driver Driver
	first  int // the first step of the running command, -1 if it has made none

	// attempt is the last one that BeginTask has started, nil for none. task is its task.
	attempt *grade.Attempt
	task    *grade.Task
	// restored is nil unless Restore has made the session.
	restored *restoredSize
	// copied has a guest's work after their last command, nil for none.
	copied atomic.Pointer[Copy]
	// header is the last argument of SetHeader, nil outside a lesson.
	header atomic.Pointer[grade.Header]

	// stop asks the running command to end.
	stop atomic.Bool
	// runningLab is the lab in which the running command makes steps, nil before its first step.
	// On a new branch, a replay comes before that step. replay is its progress, nil for none.
	runningLab atomic.Pointer[cluster.Lab]
	replay     atomic.Pointer[Replay]

	// line is the running command, nil for none. last is the outcome of the command before it.
	// HTTP clients and crash reports read them without waiting.
	line atomic.Pointer[string]
	last atomic.Pointer[Outcome]

	// share is set for a guest, who shares the processor and the memory with others.
	share *share
	yield func()
	// stopAt is the step at which each command ends.
	stopAt int
}

// Replay is the progress of a replay: Done of Total steps. A Total of 0 is unknown.
type Replay struct{ Done, Total int }

// New returns the engine of a session. It calls yield after each step, so that other goroutines can run on a system that
// does not preempt them.
func New(d Driver, yield func()) *Engine {
	e := &Engine{yield: yield, stopAt: math.MaxInt}
	e.Use(d)
	return e
}

// Use gives all later commands to another driver. It does not close the old one.
func (e *Engine) Use(d Driver) {
	e.using.Lock()
	defer e.using.Unlock()
	e.setDriver(d)
}

func (e *Engine) setDriver(d Driver) {
	e.driver = d
	d.Watch(e.watch)
	d.Progress(e.progress)
}

// StopAt makes a command end with ErrStopped when it has made this step. Call it before the first command.
func (e *Engine) StopAt(step int) { e.stopAt = step }

// Last returns the outcome of the last command that has ended with a cluster, nil for none.
func (e *Engine) Last() *Outcome { return e.last.Load() }

// RunningLab returns the lab in which the running command makes steps, nil before its first step.
func (e *Engine) RunningLab() *cluster.Lab { return e.runningLab.Load() }

// Replay returns the progress of the running replay, nil for none.
func (e *Engine) Replay() *Replay { return e.replay.Load() }

// SetReplay sets the progress of a replay that runs outside the engine.
func (e *Engine) SetReplay(r *Replay) { e.replay.Store(r) }

// UsesFiles reports whether commands can name files.
func (e *Engine) UsesFiles() bool { return e.driver.UsesFiles() }

// Run runs one command line, and returns when it has ended.
func (e *Engine) Run(line command.Line, options ...session.Option) Outcome {
	e.using.Lock()
	defer e.using.Unlock()
	return e.do(line, options...)
}

// lock locks the driver, or returns an error when ctx has ended.
func (e *Engine) lock(ctx context.Context) error {
	for ; ctx.Err() == nil; time.Sleep(time.Millisecond) {
		if e.using.TryLock() {
			return nil
		}
	}
	return ctx.Err()
}

// do runs one command line while the driver is locked.
func (e *Engine) do(line command.Line, options ...session.Option) Outcome {
	e.passHeader(line)
	return e.work(line, func() (say.Sayer, error) { return e.driver.Do(line.Text, options...) })
}

// work is do for a function that uses the driver. line stands for it in the outcome.
func (e *Engine) work(line command.Line, use func() (say.Sayer, error)) Outcome {
	e.stop.Store(false)
	e.runningLab.Store(nil)
	e.replay.Store(nil)
	e.first = -1
	e.line.Store(&line.Text)
	output, err := e.drive(use)
	out := e.outcome()
	out.Line = line
	out.Output, out.Err, out.First = output, err, e.first
	if e.first < 0 || out.Lab != e.runningLab.Load() {
		out.First = out.Steps // it made no steps, or another branch had them already
	}
	e.line.Store(nil)
	if out.Lab != nil {
		e.last.Store(&out)
	}
	return out
}

// drive uses the driver when it is the user's turn.
func (e *Engine) drive(use func() (say.Sayer, error)) (say.Sayer, error) {
	if e.share == nil {
		return use()
	}
	defer e.share.end()
	if err := e.share.begin(); err != nil {
		return nil, err
	}
	output, err := use()
	e.copyWork()
	return output, err
}

// Copied reports whether the cluster started from copies of data directories.
func (e *Engine) Copied() bool {
	lab := e.driver.Lab()
	return lab != nil && lab.Copied()
}

// Snapshot returns the current state of the cluster. It never waits: while a command runs, it
// returns an outcome without a lab.
func (e *Engine) Snapshot() Outcome {
	if !e.using.TryLock() {
		return Outcome{}
	}
	defer e.using.Unlock()
	return e.outcome()
}

// outcome returns the state of the cluster as an outcome without a command. The driver must be
// locked.
func (e *Engine) outcome() Outcome {
	lab := e.driver.Lab()
	if lab == nil {
		return Outcome{}
	}
	s := State{Settings: lab.Settings(), Upcoming: lab.Upcoming(), Commands: lab.Commands(), Branches: e.driver.Branches(), Paused: true}
	s.CanUndo, s.Breakpoints = e.driver.CanUndo(), e.driver.Breakpoints()
	if e.attempt != nil {
		s.Task = e.attempt.Standing()
		s.Held = e.attempt.Held()
	}
	if live := lab.Live(); live != nil {
		s.Paused, s.Halt = live.Paused()
	}
	s.Branch = s.Branches[slices.IndexFunc(s.Branches, func(b session.Branch) bool { return b.Current })]
	// The steps are counted after the pause was read. So if the cluster is paused, none is
	// missing.
	return Outcome{Lab: lab, State: s, Steps: lab.Len()}
}

// watch is called for each step of the running command. It returns ErrStopped to end the command.
func (e *Engine) watch(step int) error {
	if step >= e.stopAt {
		e.Cancel()
	}
	if e.first < 0 {
		e.first = step
		e.replay.Store(nil)
		e.runningLab.Store(e.driver.Lab())
	}
	return e.stopped()
}

// progress is called during a replay, before the running command makes steps. It returns ErrStopped
// to end the command.
func (e *Engine) progress(done, total int) error {
	e.replay.Store(&Replay{done, total})
	return e.stopped()
}

// stopped returns ErrStopped if Cancel was called for the running command. A guest's command can also wait or end here.
func (e *Engine) stopped() error {
	if e.share != nil {
		if err := e.share.next(); err != nil {
			return err
		}
	}
	e.yield()
	if e.stop.Load() {
		return ErrStopped
	}
	return nil
}

// Cancel ends the running command after its current step.
func (e *Engine) Cancel() { e.stop.Store(true) }

// Close ends the running command, waits for its end, and closes the driver.
func (e *Engine) Close() error {
	e.Cancel()
	e.using.Lock()
	defer e.using.Unlock()
	if e.share != nil {
		e.share.account.Remove(e.share)
	}
	return e.driver.Close()
}

// RunAtNewest runs a command line. If the screen shows an older step, it returns an error instead,
// because the command would start a branch. It returns ErrBusy if ctx ends before the command can start.
func (e *Engine) RunAtNewest(ctx context.Context, line command.Line) (Outcome, error) {
	if e.lock(ctx) != nil {
		return Outcome{}, ErrBusy
	}
	defer e.using.Unlock()
	if b := e.outcome().State.Branch; b.At < b.Newest {
		return Outcome{}, fmt.Errorf("the screen shows step %d of %d; a request needs the newest step", b.At, b.Newest)
	}
	return e.do(line), nil
}

// WithLab locks the lab and calls look. It does nothing if a command runs, or if the session has
// another lab now.
func (e *Engine) WithLab(lab *cluster.Lab, look func()) {
	if !e.using.TryLock() {
		return
	}
	defer e.using.Unlock()
	if e.driver.Lab() == lab {
		lab.Lock()
		defer lab.Unlock()
		look()
	}
}
