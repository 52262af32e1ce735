package raw

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// boundary observes each call that can change a RawNode. Such a call has this form:
//
//	defer r.leave()
//	r.enter(raftcalls.Tick)
//	r.rn.Tick()
//
// Nothing else stands between enter and the call, so that a debugger can step from there into raft.
type boundary struct {
	// calls is nil if nobody wants them.
	calls   *raftcalls.Log
	version view.RaftVersion
	breaker *Breaker
	// queues is nil until NewRawNode has returned.
	queues queues
	// before is the mark after the last call. raft changes only when it is called.
	before mark
	// call is the current call. Between calls it has only the node.
	call raftcalls.Call
	// traced is set during a call whose stacks are collected.
	traced *raftcalls.Traced
	// envelopes is a buffer.
	envelopes []byte
}

// queues reads what a version of raft has collected for the next Ready.
type queues interface {
	mark() mark
	// appended returns the entries that raft has appended since the last call of this method.
	appended() raftcalls.Range
	// queuedSince appends the envelopes of the messages after a mark to a list.
	queuedSince(m *mark, list []byte) []byte
}

// mark says how far raft has filled the next Ready.
type mark struct {
	soft raft.SoftState
	hard raftpb.HardState
	// snapshot is the index of the unstable snapshot. raft can return the committed entries up to applicable.
	snapshot, applicable uint64
	// These are the lengths of raft's msgs, msgsAfterAppend and readStates.
	messages, responses, reads int
}

// enter begins a call. For Step, the caller sets call.Type first.
func (b *boundary) enter(m raftcalls.Method) {
	b.call.Method = m
	if b.calls != nil && b.calls.Tracing() {
		b.beginTrace()
	}
}

// created must be called after NewRawNode, and before leave. The state that raft has loaded is in no Ready.
func (b *boundary) created(q queues, applied uint64) {
	b.queues, b.before = q, q.mark()
	b.before.applicable = applied
}

// leave ends a call, also one in which raft has panicked.
func (b *boundary) leave() {
	if b.calls == nil {
		return
	}
	if b.queues != nil {
		now := b.queues.mark()
		b.call.Added = raftcalls.Added{
			Soft:      now.soft != b.before.soft,
			Hard:      now.hard != b.before.hard,
			Snapshot:  now.snapshot > b.before.snapshot,
			Entries:   b.queues.appended(),
			Committed: raftcalls.Between(b.before.applicable, now.applicable),
			Reads:     int32(max(now.reads-b.before.reads, 0)),
			Messages:  b.queued(),
		}
		b.before = now
	}
	b.calls.Add(&b.call)
	if b.traced != nil {
		b.endTrace()
	}
	b.call = raftcalls.Call{Node: b.call.Node}
}

// queued returns the messages that the current call has queued so far.
func (b *boundary) queued() raftcalls.Envelopes {
	if b.queues == nil || b.call.Method == raftcalls.Ready { // Ready empties the queues
		return ""
	}
	b.envelopes = b.queues.queuedSince(&b.before, b.envelopes[:0])
	return raftcalls.Envelopes(b.envelopes)
}

// newSuffix compares two states of raft's unstable entries, and returns the entries at the end that are new.
func newSuffix[E any](before, now []E, position func(*E) (term, index uint64)) (suffix raftcalls.Range) {
	var known raftcalls.Range
	if len(before) > 0 {
		_, known.First = position(&before[0])
		known.Count = uint64(len(before))
	}
	for i := len(now) - 1; i >= 0; i-- {
		term, index := position(&now[i])
		if known.Has(index) {
			if knownTerm, _ := position(&before[index-known.First]); knownTerm == term {
				break
			}
		}
		suffix = raftcalls.Range{First: index, Count: suffix.Count + 1}
	}
	return suffix
}
