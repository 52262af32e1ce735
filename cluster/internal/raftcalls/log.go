package raftcalls

import (
	"runtime"

	"raftviz/cluster/view"
)

// Log collects the calls of all nodes in the current step. The zero value is at step 0.
type Log struct {
	// Trace asks for the stacks of one step, nil for none. It must be set before the first node starts.
	Trace *Trace

	step   int
	calls  []Call
	queues []Queues
	// matters is set if one of the calls has started raft, or has added something.
	matters bool
}

// Add adds a call that has ended.
func (l *Log) Add(c *Call) {
	l.calls = append(l.calls, *c)
	l.matters = l.matters || c.Method == NewRawNode || c.Added != Added{}
}

// EndStep returns the calls of the step. It returns none if they have neither started raft nor added to a Ready. The
// result is valid until the next Add.
func (l *Log) EndStep() (calls []Call) {
	if l.matters {
		calls = l.calls
	}
	l.step, l.calls, l.matters = l.step+1, l.calls[:0], false
	return calls
}

// Restarted returns a log that is at step 0 again. It empties the trace.
func (l *Log) Restarted() Log {
	if l.Trace != nil {
		l.Trace.Calls = nil
	}
	return Log{Trace: l.Trace}
}

// Tracing reports whether Trace asks for the current step.
func (l *Log) Tracing() bool { return l.Trace != nil && l.Trace.Step == l.step }

// Trace has all calls of one step, with their stacks.
type Trace struct {
	Step  int
	Calls []Traced
}

// Traced is a call with the callbacks that raft has made during it.
type Traced struct {
	Call
	Version   view.RaftVersion
	Callbacks []Callback
	// Queued is the number of messages that raft had queued before the call.
	Queued int
}

// The names of callbacks.
const (
	Storage = "Storage"
	Logger  = "Logger"
)

// Callback is a call of raft to its Storage or its Logger.
type Callback struct {
	// Name is Storage or Logger.
	Name string
	// Logged is the line that the Logger has got.
	Logged string
	// Stack has the functions of raft, from the outermost one on.
	Stack []runtime.Frame
	// Messages are those that the call had queued until then.
	Messages Envelopes
}
