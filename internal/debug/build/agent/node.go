//go:build unix && go1.26

package agent

import (
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"sync"
	"sync/atomic"

	"raftviz/cluster/debuggee/wire"
)

// Node is the raft.Node that the hook in package raft gives the program.
type Node interface {
	// Do runs a command for raft: it passes a Ready to the loop, ticks, campaigns or transfers the leadership.
	Do(wire.Command)
	// State and TakesProposals are called with the lock of Call.
	State() *wire.State
	TakesProposals() bool
}

var (
	attached atomic.Value
	// raftMu guards the RawNode, logs, held and isStopped.
	raftMu sync.Mutex
	logs   []wire.Log
	// isStopped is set after Node.Stop. stopped is closed then.
	isStopped bool
	stopped   = make(chan struct{})
)

// ErrStopped stands for raft.ErrStopped, which this package cannot import.
var ErrStopped = errors.New("stopped")

// Attach sets the program's only node.
func Attach(n Node) {
	if !attached.CompareAndSwap(nil, n) {
		Refuse("a second raft.Node")
	}
}

func node() Node {
	n, _ := attached.Load().(Node)
	return n
}

// Call makes a call into the RawNode, and reports it. call can add to the note. After Stop, it only returns ErrStopped.
func Call(note wire.Note, call func(*wire.Note) error) error {
	raftMu.Lock()
	defer raftMu.Unlock()
	if isStopped {
		return ErrStopped
	}
	err := observe(note, call)
	releaseProposals()
	return err
}

// Stop ends the node, and all calls that wait for it.
func Stop() {
	_ = Call(wire.Note{Kind: wire.Stop, Callers: callers()}, func(*wire.Note) error {
		isStopped, held = true, nil
		close(stopped)
		return nil
	})
}

// Stopped returns a channel that Stop closes.
func Stopped() <-chan struct{} { return stopped }

// callers returns the stack of the calling goroutine.
func callers() (all []wire.Frame) {
	var counters [32]uintptr
	frames := runtime.CallersFrames(counters[:runtime.Callers(0, counters[:])])
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		all = append(all, wire.Frame{File: f.File, Line: f.Line})
	}
	return all
}

// observe also reports a call that panics.
func observe(note wire.Note, call func(*wire.Note) error) error {
	defer func() {
		note.Logs, logs = logs, nil
		write(note)
	}()
	err := call(&note)
	note.Failed, note.State = err != nil, node().State()
	note.State.HasReady = note.State.HasReady && !isStopped
	return err
}

// Inspect calls f with the lock of Call, unless the node is stopped.
func Inspect(f func()) {
	raftMu.Lock()
	defer raftMu.Unlock()
	if !isStopped {
		f()
	}
}

// Number returns a number or a bool of raftpb as a number. raft 3.7 has pointers to them.
func Number(field any) uint64 { return numberIn(reflect.ValueOf(field)) }

func numberIn(field reflect.Value) uint64 {
	switch v := reflect.Indirect(field); {
	case !v.IsValid() || v.IsZero():
		return 0
	case v.CanInt():
		return uint64(v.Int())
	case v.CanUint():
		return v.Uint()
	}
	return 1
}

// Logger is a raft.Logger that adds its lines to the note of the current Call.
type Logger struct{}

func (Logger) Debug(...any)                       {}
func (Logger) Debugf(format string, _ ...any)     { logs = append(logs, wire.Log{Format: format}) }
func (Logger) Info(v ...any)                      { logs = append(logs, wire.Log{Text: fmt.Sprint(v...)}) }
func (l Logger) Warning(v ...any)                 { l.Info(v...) }
func (l Logger) Warningf(format string, v ...any) { l.Infof(format, v...) }
func (l Logger) Error(v ...any)                   { l.Info(v...) }
func (l Logger) Errorf(format string, v ...any)   { l.Infof(format, v...) }
func (l Logger) Fatal(v ...any)                   { l.Panic(v...) }
func (l Logger) Fatalf(format string, v ...any)   { l.Panicf(format, v...) }
func (Logger) Panic(v ...any)                     { panic(fmt.Sprint(v...)) }
func (Logger) Panicf(format string, v ...any)     { panic(fmt.Sprintf(format, v...)) }

func (Logger) Infof(format string, v ...any) {
	logs = append(logs, wire.Log{Format: format, Text: fmt.Sprintf(format, v...)})
}
