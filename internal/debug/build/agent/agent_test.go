//go:build unix && go1.26

package agent

import (
	"context"
	"encoding/json"
	"errors"
	"runtime"
	"slices"
	"testing"
	"time"

	"raftviz/cluster/debuggee/wire"
)

// The agent keeps its state in variables, because a program has one node. So these tests do not run in parallel.

// fakeNode takes proposals once it knows a leader. It also collects the kinds of the notes.
type fakeNode struct {
	knowsLeader bool
	kinds       []wire.Kind
	last        wire.Note
}

func (n *fakeNode) Do(wire.Command)      {}
func (n *fakeNode) State() *wire.State   { return &wire.State{HasReady: true} }
func (n *fakeNode) TakesProposals() bool { return n.knowsLeader }

func (n *fakeNode) Write(line []byte) (int, error) {
	n.last = wire.Note{}
	err := json.Unmarshal(line, &n.last)
	n.kinds = append(n.kinds, n.last.Kind)
	return len(line), err
}

func reset() *fakeNode {
	n := &fakeNode{}
	attached.Store(n)
	loopGoroutine.Store(nil)
	notes, timers, held, reportedBlocker = json.NewEncoder(n), nil, nil, nil
	isStopped, stopped = false, make(chan struct{})
	return n
}

func succeed(*wire.Note) error { return nil }

// startProposal returns when a call of Propose waits.
func startProposal(ctx context.Context, inLoop bool) <-chan error {
	result := make(chan error, 1)
	go func() {
		if inLoop {
			rememberLoopGoroutine()
		}
		result <- Propose(ctx, wire.Note{Kind: wire.Propose}, succeed)
	}()
	for waits := false; !waits; runtime.Gosched() {
		Inspect(func() { waits = len(held) > 0 })
	}
	return result
}

func TestAProposalWaitsForALeader(t *testing.T) {
	elect := func(n *fakeNode, _ func()) {
		_ = Call(wire.Note{Kind: wire.Step}, func(*wire.Note) error { n.knowsLeader = true; return nil })
	}
	cancel := func(_ *fakeNode, cancel func()) { cancel() }
	stop := func(*fakeNode, func()) { Stop() }
	tests := []struct {
		name   string
		inLoop bool
		end    func(n *fakeNode, cancel func())
		err    error
		notes  []wire.Kind
	}{
		{"a leader", false, elect, nil, []wire.Kind{wire.Step, wire.Propose}},
		{"the context ends", false, cancel, context.Canceled, nil},
		{"the node stops", false, stop, ErrStopped, []wire.Kind{wire.Stop}},
		{"a leader releases the loop", true, elect, nil, []wire.Kind{wire.Blocked, wire.Step, wire.Propose, wire.Released}},
		{"the context releases the loop", true, cancel, context.Canceled, []wire.Kind{wire.Blocked, wire.Released}},
		{"Stop releases the loop", true, stop, ErrStopped, []wire.Kind{wire.Blocked, wire.Stop, wire.Released}},
	}
	for _, tt := range tests {
		n := reset()
		ctx, cancel := context.WithCancel(context.Background())
		result := startProposal(ctx, tt.inLoop)
		reportBlocking()
		reportBlocking()
		tt.end(n, cancel)
		err := <-result
		reportBlocking()
		if err != tt.err || !slices.Equal(n.kinds, tt.notes) || len(held) > 0 {
			t.Errorf("%s: the result is %v, the notes are %v, and %d proposals wait", tt.name, err, n.kinds, len(held))
		}
		cancel()
	}
}

func TestOnlyAShortRealTimeoutIsAwaited(t *testing.T) {
	reset()
	for _, tt := range []struct {
		with    timeoutFunc
		timeout time.Duration
		want    bool
	}{
		{context.WithTimeout, time.Second, true},
		{context.WithTimeout, time.Hour, false},
		{withTicks, time.Second, false},
	} {
		ctx, cancel := tt.with(context.Background(), tt.timeout)
		if got := endsSoon(ctx); got != tt.want {
			t.Errorf("%T with %v: got %v", ctx, tt.timeout, got)
		}
		cancel()
	}
}

func TestAStoppedNodeTakesNoCall(t *testing.T) {
	n := reset()
	n.knowsLeader = true
	Stop()
	if n.last.State.HasReady || len(n.last.Callers) == 0 {
		t.Errorf("the note is %+v", n.last)
	}
	Stop()
	Inspect(func() { t.Error("Inspect has called its function") })
	errs := []error{Call(wire.Note{}, succeed), Propose(context.Background(), wire.Note{}, succeed)}
	if !slices.Equal(errs, []error{ErrStopped, ErrStopped}) || len(n.kinds) != 1 {
		t.Errorf("the errors are %v, and the notes %v", errs, n.kinds)
	}
}

func TestATimeoutCountsTicks(t *testing.T) {
	gone := errors.New("gone")
	tests := []struct {
		name       string
		timeout    time.Duration
		ticks      int
		endsParent bool
		err, cause error
	}{
		{"before its end", 250 * time.Millisecond, 2, false, nil, nil},
		{"at its end", 300 * time.Millisecond, 3, false, context.DeadlineExceeded, context.DeadlineExceeded},
		{"no time", 0, 0, false, context.DeadlineExceeded, context.DeadlineExceeded},
		{"the parent ends first", 100 * time.Millisecond, 1, true, context.Canceled, gone},
	}
	for _, tt := range tests {
		reset()
		parent, endParent := context.WithCancelCause(context.Background())
		ctx, cancel := withTicks(parent, tt.timeout)
		derived, end := withTicks(ctx, time.Hour)
		if tt.endsParent {
			endParent(gone)
		}
		for range tt.ticks {
			advanceClock()
		}
		if tt.err != nil {
			<-derived.Done()
		}
		if ctx.Err() != tt.err || derived.Err() != tt.err || context.Cause(derived) != tt.cause {
			t.Errorf("%s: the errors are %v and %v, and the cause is %v", tt.name, ctx.Err(), derived.Err(), context.Cause(derived))
		}
		end()
		cancel()
		endParent(nil)
	}
}

func TestADeadlineHasTheTimeThatIsLeftInTicks(t *testing.T) {
	reset()
	ctx, cancel := withTicks(context.Background(), time.Hour)
	defer cancel()
	longer, end := withTicks(ctx, 2*time.Hour)
	defer end()
	for _, timer := range timers {
		timer.due = timer.due.Add(-24 * time.Hour) // the user has paused for a day
	}
	before := time.Now()
	anchorDeadlines()
	after := time.Now()
	advanceClock()
	const left = time.Hour - tickDuration
	if at, has := longer.Deadline(); !has || at.Before(before.Add(left)) || at.After(after.Add(left)) {
		t.Errorf("the deadline is in %v", time.Until(at))
	}
}

func TestAPeerIsActiveWhileItIsConnected(t *testing.T) {
	connect([]uint64{2, 3})
	first := ActiveSince(2, time.Time{})
	connect([]uint64{2})
	later := first.Add(time.Hour)
	for _, tt := range []struct {
		id          uint64
		added, want time.Time
	}{
		{id: 2, want: first},
		{id: 2, added: later, want: later},
		{id: 3, added: later},
		{id: 4, added: later},
	} {
		if got := ActiveSince(tt.id, tt.added); first.IsZero() || !got.Equal(tt.want) {
			t.Errorf("%+v: got %v", tt, got)
		}
	}
}

func TestTheStateOfAGoroutineSaysWhetherItWaits(t *testing.T) {
	for state, want := range map[string]bool{
		"chan receive, 2 minutes]:":          true,
		"sync.Mutex.Lock]:":                  true,
		"IO wait]:":                          true,
		"runnable]:":                         false,
		"syscall]:\nsyscall.Fsync(":          false,
		"syscall]:\nos/signal.signal_recv()": true,
		"semacquire]:\nruntime.gcStart(":     false,
		"sync.WaitGroup.Wait]:":              true,
	} {
		if got := isWaiting(state); got != want {
			t.Errorf("%q: got %v", state, got)
		}
	}
}
