package program

import (
	"bytes"
	"fmt"
	"iter"
	"reflect"
	"runtime"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Call is a call of a loop with its arguments, which are parts of the Ready.
type Call struct {
	Stage view.Stage
	Line  int
	Hard  raftpb.HardState
	// Entries have consecutive indexes.
	Entries []raftpb.Entry
	// Messages are positions in Ready.Messages.
	Messages []int
}

// Process is a Program that runs on one node, with its variables. It is a coroutine, which runs only during Calls.
type Process struct {
	program *Program
	// run runs the compiled loop from its beginning.
	run  func() error
	next func() (struct{}, bool)
	stop func()
	// yield returns from Calls. It reports whether there is another Ready.
	yield   func(struct{}) bool
	channel chan raft.Ready
	// hard is the last HardState that was not empty.
	hard raftpb.HardState
	line int
	err  error
	turn
}

// turn is the state of a Process for one Ready.
type turn struct {
	ready raft.Ready
	// taken is set after the loop has received the Ready.
	taken bool
	calls []Call
	// called has each called stage once, also if it had nothing to do.
	called                []view.Stage
	sent                  []bool
	printed               []byte
	statements, allocated int
}

// The limits for one Ready.
const (
	maxStatements = 100_000
	maxFrames     = 5_000 // of the interpreter, which needs several for a call
	maxAllocated  = 64 << 20
	maxPrinted    = 2 << 10
)

// Start returns a new process. The caller must call Stop.
func (p *Program) Start() *Process {
	r := &Process{}
	select {
	case r = <-p.idle:
	default:
	}
	*r = Process{program: p, run: r.run, channel: make(chan raft.Ready, 1), line: p.line}
	r.next, r.stop = iter.Pull(func(yield func(struct{}) bool) {
		r.yield = yield
		defer func() { r.recovered(recover()) }()
		if r.run == nil {
			if r.err = p.interpret(r); r.err != nil {
				return
			}
		}
		if err := r.run(); err != nil {
			panic(err)
		}
		r.fail(say.Errorf("readyLoop has returned; it must run for ever: for rd := range n.Ready() { … }"))
	})
	return r
}

// Calls gives the loop a Ready, and runs it until it waits for the next one. It returns its calls that have something
// to do, and the text that it has printed. After an error the process has ended.
func (r *Process) Calls(rd raft.Ready) (calls []Call, printed string, err error) {
	r.turn = turn{ready: rd, sent: make([]bool, len(rd.Messages))}
	if !raft.IsEmptyHardState(rd.HardState) {
		r.hard = rd.HardState
	}
	r.next()
	return r.calls, string(r.printed), r.err
}

// Waits returns the line in which the loop waits for the next Ready.
func (r *Process) Waits() view.Source { return view.Source{File: r.program.file, Line: r.line} }

// Code returns the file of the loop with the lines of some calls, for a view.
func (r *Process) Code(calls []Call) *view.Code {
	code := &view.Code{File: r.program.file, Text: &r.program.text, Waits: r.line}
	for _, c := range calls {
		code.Calls = append(code.Calls, c.Line)
	}
	return code
}

// Stop ends the process. The caller must not use it afterwards.
func (r *Process) Stop() {
	healthy := r.err == nil
	if r.stop(); healthy {
		select {
		case r.program.idle <- r:
		default:
		}
	}
}

// fail ends the loop with an error in the current line.
func (r *Process) fail(err error) {
	r.note(err)
	panic(r.err)
}

// note keeps the first error.
func (r *Process) note(err error) {
	if r.err == nil {
		r.err = say.Errorf("%s:%d: %w", r.program.file, r.line, err)
	}
}

// recovered tells the panics that compiled Go has too from those of the interpreter.
func (r *Process) recovered(value any) {
	switch text := fmt.Sprint(value); {
	case strings.HasPrefix(text, "reflect") && strings.Contains(text, "index out of"), strings.Contains(text, "bounds out of range"):
		r.note(say.Errorf("panic: index out of range"))
	case strings.Contains(text, "divide by zero"), strings.Contains(text, "entry in nil map"):
		r.note(say.Errorf("panic: %s", strings.TrimPrefix(text, "runtime error: ")))
	default:
		r.note(unsupported(say.Word("this statement")))
	}
}

// at is called before each statement.
func (r *Process) at(line int) {
	r.line = line
	switch r.statements++; {
	case r.statements > maxStatements:
		r.fail(say.Errorf("the loop does not come back to n.Ready(): it has run %d statements for one Ready", maxStatements))
	case r.statements%1024 == 0 && runtime.Callers(maxFrames, make([]uintptr, 1)) > 0:
		r.fail(unsupported(say.Word("such a deep recursion")))
	}
}

// allocate is called before the loop gets memory for count values of a size.
func (r *Process) allocate(count, size int) int {
	if count < 0 {
		r.fail(say.Errorf("panic: %s", "make with a negative size"))
	}
	if r.allocated += min(count, maxAllocated+1) * size; r.allocated > maxAllocated {
		r.fail(unsupported(say.New("a loop that needs more than %d MiB for one Ready", maxAllocated>>20)))
	}
	return count
}

func (r *Process) print(text string) (int, error) {
	r.printed = append(r.printed, text[:min(len(text), maxPrinted-len(r.printed))]...)
	return len(text), nil
}

// receive stands for <-c. It returns a copy, because the loop can change it, and steps share raft's data.
func (r *Process) receive(line int, c <-chan raft.Ready) raft.Ready {
	if r.line = line; c == nil {
		r.fail(say.Errorf("the loop waits for ever, because the channel is nil"))
	}
	if r.taken && !r.yield(struct{}{}) {
		panic("stopped")
	}
	r.taken = true
	rd := r.ready
	unshare(reflect.ValueOf(&rd).Elem())
	return rd
}

// unshare replaces all that v points to by copies.
func unshare(v reflect.Value) {
	switch k := v.Kind(); {
	case k == reflect.Struct:
		for i := range v.NumField() {
			unshare(v.Field(i))
		}
	case k == reflect.Pointer && !v.IsNil():
		own := reflect.New(v.Type().Elem())
		own.Elem().Set(v.Elem())
		v.Set(own)
	case k == reflect.Slice && !v.IsNil():
		v.Set(reflect.AppendSlice(v.Slice3(0, 0, 0), v))
		for i := 0; i < v.Len() && v.Type().Elem().Kind() == reflect.Struct; i++ {
			unshare(v.Index(i))
		}
	}
}

// node is the Node of the template. It records the calls of the loop.
type node struct{ r *Process }

func (n *node) Ready() <-chan raft.Ready { return n.r.channel }

func (n *node) SaveSnapshot(s raftpb.Snapshot) {
	n.r.snapshot(view.SaveSnapshot, s, rule.SaveBeforeAdvance)
}

func (n *node) ApplySnapshot(s raftpb.Snapshot) {
	n.r.snapshot(view.ApplySnapshot, s, rule.AppendBeforeAdvance)
}

func (n *node) SaveWAL(hs raftpb.HardState, es []raftpb.Entry) {
	n.r.entries(view.SaveWAL, es, n.r.ready.Entries, rule.SaveBeforeAdvance, "rd.Entries")
	if raft.IsEmptyHardState(hs) {
		return
	}
	n.r.require(hs == n.r.hard, view.SaveWAL, rule.SaveBeforeAdvance, "rd.HardState")
	if len(es) == 0 {
		n.r.add(Call{Stage: view.SaveWAL})
	}
	n.r.calls[len(n.r.calls)-1].Hard = hs
}

func (n *node) AppendStorage(es []raftpb.Entry) {
	n.r.entries(view.AppendStorage, es, n.r.ready.Entries, rule.AppendBeforeAdvance, "rd.Entries")
	if len(es) == 0 && !raft.IsEmptyHardState(n.r.ready.HardState) { // the stage also sets the HardState
		n.r.add(Call{Stage: view.AppendStorage})
	}
}

// Publish also accepts entries that are not committed, so that a run can show the harm.
func (n *node) Publish(es []raftpb.Entry) {
	n.r.entries(view.Publish, es, slices.Concat(n.r.ready.CommittedEntries, n.r.ready.Entries), rule.ApplyInOrder, "rd.CommittedEntries")
}

func (n *node) Send(ms []raftpb.Message) {
	r := n.r
	r.enter(view.Send)
	for _, m := range ms {
		at := -1 // of equal messages, the first one that is not sent
		for i := range r.ready.Messages {
			if x := &r.ready.Messages[i]; (at < 0 || r.sent[at]) && x.To == m.To && x.Index == m.Index && equal(x, &m) {
				at = i
			}
		}
		r.require(at >= 0, view.Send, rule.SendAll, "rd.Messages")
		if !r.continues(view.Send) {
			r.add(Call{Stage: view.Send})
		}
		c := &r.calls[len(r.calls)-1]
		r.sent[at], c.Messages = true, append(c.Messages, at)
		slices.Sort(c.Messages) // so that a loop over a map gives the same run each time
	}
}

// TriggerSnapshot replaces an earlier call, because a Ready has at most one new snapshot.
func (n *node) TriggerSnapshot() {
	if n.r.taken {
		n.r.calls = slices.DeleteFunc(n.r.calls, func(c Call) bool { return c.Stage == view.TriggerSnapshot })
		n.r.add(Call{Stage: view.TriggerSnapshot})
	}
}

func (n *node) Advance() { n.r.add(Call{Stage: view.Advance}) }

func (r *Process) enter(s view.Stage) {
	if !slices.Contains(r.called, s) {
		r.called = append(r.called, s)
	}
}

func (r *Process) add(c Call) {
	if !r.taken {
		r.fail(say.Errorf("%s is called before the first Ready", c.Stage))
	}
	r.enter(c.Stage)
	c.Line = r.line
	r.calls = append(r.calls, c)
}

// continues reports whether the last call was the same statement. Such calls can be one stage.
func (r *Process) continues(s view.Stage) bool {
	k := len(r.calls) - 1
	return k >= 0 && r.calls[k].Stage == s && r.calls[k].Line == r.line
}

// require ends the loop unless an argument is a part of the Ready. No node runs with data that raft has not made.
func (r *Process) require(ok bool, s view.Stage, o rule.Obligation, field string) {
	if !ok {
		r.fail(say.Errorf("%v gets data that is not in %s of this Ready, which breaches %v", s, field, o))
	}
}

func (r *Process) snapshot(stage view.Stage, s raftpb.Snapshot, o rule.Obligation) {
	r.enter(stage)
	if !raft.IsEmptySnap(s) {
		r.require(equal(&s, &r.ready.Snapshot), stage, o, "rd.Snapshot")
		r.add(Call{Stage: stage})
	}
}

// entries records a call for each run of consecutive entries. Two writes to the WAL stay two stages.
func (r *Process) entries(s view.Stage, es, allowed []raftpb.Entry, o rule.Obligation, field string) {
	r.enter(s)
	for i, e := range es {
		at := slices.IndexFunc(allowed, func(x raftpb.Entry) bool {
			return x.Index == e.Index && x.Term == e.Term && x.Type == e.Type && bytes.Equal(x.Data, e.Data)
		})
		r.require(at >= 0, s, o, field)
		if r.continues(s) && (i > 0 || s != view.SaveWAL) {
			if c := &r.calls[len(r.calls)-1]; len(c.Entries) > 0 && c.Entries[len(c.Entries)-1].Index+1 == e.Index {
				c.Entries = append(c.Entries, allowed[at])
				continue
			}
		}
		r.add(Call{Stage: s, Entries: []raftpb.Entry{allowed[at]}})
	}
}

// equal compares two values as they are on the wire, where an empty list is the same as nil.
func equal(a, b interface{ Marshal() ([]byte, error) }) bool {
	x, _ := a.Marshal()
	y, _ := b.Marshal()
	return bytes.Equal(x, y)
}
