package raw

import (
	"fmt"
	"runtime"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
)

// This file collects raft's stack whenever raft calls its Storage or its Logger. Only a lab with a raftcalls.Trace uses it.

// beginTrace runs before each call whose stacks are collected. cmd/raftviz/raft.dlv sets its breakpoint here.
func (b *boundary) beginTrace() {
	b.traced = &raftcalls.Traced{Version: b.version, Queued: b.before.messages + b.before.responses}
}

func (b *boundary) endTrace() {
	b.traced.Call = b.call
	b.calls.Trace.Calls = append(b.calls.Trace.Calls, *b.traced)
	b.traced = nil
}

// callback notes that raft calls a method of its Storage or its Logger, which gets the line logged.
func (b *boundary) callback(name, logged string) {
	if isFalse := name == raftcalls.Logger && b.breaker.Misleads(); b.traced != nil && !isFalse {
		b.traced.Callbacks = append(b.traced.Callbacks, raftcalls.Callback{Name: name, Logged: logged, Stack: raftStack(), Messages: b.queued()})
	}
}

// maxFrames is far more than the depth of raft's calls.
const maxFrames = 64

// raftStack returns the functions of raft among the callers, from the outermost one on.
func raftStack() (stack []runtime.Frame) {
	var counters [maxFrames]uintptr
	frames := runtime.CallersFrames(counters[:runtime.Callers(0, counters[:])])
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		if strings.HasPrefix(f.Function, "go.etcd.io/") {
			stack = append(stack, f)
		}
	}
	slices.Reverse(stack)
	return stack
}

// tracedStorage reports each call to a boundary.
type tracedStorage struct {
	storage raft.Storage
	*boundary
}

func (s tracedStorage) in() raft.Storage {
	s.callback(raftcalls.Storage, "")
	return s.storage
}

func (s tracedStorage) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	return s.in().InitialState()
}

func (s tracedStorage) Entries(lo, hi, maxSize uint64) ([]raftpb.Entry, error) {
	return s.in().Entries(lo, hi, maxSize)
}

func (s tracedStorage) Term(i uint64) (uint64, error) { return s.in().Term(i) }
func (s tracedStorage) LastIndex() (uint64, error)    { return s.in().LastIndex() }
func (s tracedStorage) FirstIndex() (uint64, error)   { return s.in().FirstIndex() }
func (s tracedStorage) Snapshot() (raftpb.Snapshot, error) {
	return s.in().Snapshot()
}

// tracedLogger reports each call to a boundary.
type tracedLogger struct {
	logger raft.Logger
	*boundary
}

func (l tracedLogger) in(v []any) raft.Logger { return l.inFormat("%s", []any{fmt.Sprint(v...)}) }

func (l tracedLogger) inFormat(format string, v []any) raft.Logger {
	if l.traced != nil {
		l.callback(raftcalls.Logger, fmt.Sprintf(format, v...))
	}
	return l.logger
}

func (l tracedLogger) Debug(v ...any)                   { l.in(v).Debug(v...) }
func (l tracedLogger) Debugf(format string, v ...any)   { l.inFormat(format, v).Debugf(format, v...) }
func (l tracedLogger) Info(v ...any)                    { l.in(v).Info(v...) }
func (l tracedLogger) Infof(format string, v ...any)    { l.inFormat(format, v).Infof(format, v...) }
func (l tracedLogger) Warning(v ...any)                 { l.in(v).Warning(v...) }
func (l tracedLogger) Warningf(format string, v ...any) { l.inFormat(format, v).Warningf(format, v...) }
func (l tracedLogger) Error(v ...any)                   { l.in(v).Error(v...) }
func (l tracedLogger) Errorf(format string, v ...any)   { l.inFormat(format, v).Errorf(format, v...) }
func (l tracedLogger) Fatal(v ...any)                   { l.in(v).Fatal(v...) }
func (l tracedLogger) Fatalf(format string, v ...any)   { l.inFormat(format, v).Fatalf(format, v...) }
func (l tracedLogger) Panic(v ...any)                   { l.in(v).Panic(v...) }
func (l tracedLogger) Panicf(format string, v ...any)   { l.inFormat(format, v).Panicf(format, v...) }
