//go:build unix && go1.22

package agent

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"

	"raftviz/cluster/internal/wire"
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
	// raftMu guards the RawNode, logs and held.
	raftMu sync.Mutex
	logs   []wire.Log
	// held has the proposals that wait for a leader, oldest first.
	held []*proposal
)

type proposal struct {
	note   wire.Note
	call   func(*wire.Note) error
	result chan error
}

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

// Call makes a call into the RawNode, and reports it. call can add to the note.
func Call(note wire.Note, call func(*wire.Note) error) error {
	raftMu.Lock()
	defer raftMu.Unlock()
	err := observe(note, call)
	releaseProposals()
	return err
}

// observe also reports a call that panics.
func observe(note wire.Note, call func(*wire.Note) error) error {
	defer func() {
		note.Logs, logs = logs, nil
		write(note)
	}()
	err := call(&note)
	note.Failed, note.State = err != nil, node().State()
	return err
}

// Propose is Call for a proposal. Like raft.Node, it blocks while there is no leader.
func Propose(ctx context.Context, note wire.Note, call func(*wire.Note) error) error {
	p := &proposal{note, call, make(chan error, 1)}
	raftMu.Lock()
	held = append(held, p)
	releaseProposals()
	raftMu.Unlock()
	select {
	case err := <-p.result:
		return err
	case <-ctx.Done():
		Locked(func() { held = slices.DeleteFunc(held, func(other *proposal) bool { return other == p }) })
		return ctx.Err()
	}
}

func releaseProposals() {
	for node().TakesProposals() && len(held) > 0 {
		p := held[0]
		held = held[1:]
		p.result <- observe(p.note, p.call)
	}
}

// Locked calls f with the lock of Call.
func Locked(f func()) {
	raftMu.Lock()
	defer raftMu.Unlock()
	f()
}

// Number returns a number or a bool of raftpb as a number. raft 3.7 has pointers to them.
func Number(field any) uint64 {
	switch v := reflect.Indirect(reflect.ValueOf(field)); {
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
