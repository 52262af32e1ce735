package node

import (
	"reflect"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/view"
)

// raft35 is the rawNode of go.etcd.io/etcd/raft/v3 3.5.
type raft35 struct {
	*raft.RawNode
	// The following fields point to private fields of raft: see internals.
	common   internals
	tracker  *tracker.ProgressTracker
	snapshot **raftpb.Snapshot
	entries  *[]raftpb.Entry
	offset   *uint64
	lastSoft **raft.SoftState
	lastHard *raftpb.HardState
	states   *[]raft.ReadState
	// messages are those for the next Ready. postponed are reads that wait for the leader's first commit.
	messages, postponed *[]raftpb.Message
	// readOnly is a pointer to the reads that wait for a quorum. raft replaces it with each new role or term.
	readOnly reflect.Value

	counter messageCounter
	// known identifies the unstable entries that newEntries has seen: their first index, their number and the address of
	// the first one.
	known struct {
		offset uint64
		count  int
		first  *raftpb.Entry
	}
}

func newRaft35(c raft.Config) (rawNode, error) {
	rn, err := raft.NewRawNode(&c)
	if err != nil {
		return nil, err
	}
	s := structsOf(rn)
	return &raft35{
		RawNode:   rn,
		common:    s.reveal("maxNextEntsSize"),
		tracker:   pointer[tracker.ProgressTracker](s.raft, "prs"),
		snapshot:  pointer[*raftpb.Snapshot](s.unstable, "snapshot"),
		entries:   pointer[[]raftpb.Entry](s.unstable, "entries"),
		offset:    pointer[uint64](s.unstable, "offset"),
		lastSoft:  pointer[*raft.SoftState](s.rawNode, "prevSoftSt"),
		lastHard:  pointer[raftpb.HardState](s.rawNode, "prevHardSt"),
		states:    pointer[[]raft.ReadState](s.raft, "readStates"),
		messages:  pointer[[]raftpb.Message](s.raft, "msgs"),
		postponed: pointer[[]raftpb.Message](s.raft, "pendingReadIndexMessages"),
		readOnly:  field(s.raft, "readOnly"),
	}, nil
}

func (r *raft35) Ready() raft.Ready {
	r.counter.reset()
	return r.RawNode.Ready()
}

func (r *raft35) fields() internals { return r.common }

func (r *raft35) confState() raftpb.ConfState { return r.tracker.ConfState() }

func (r *raft35) progress(id view.NodeID) view.Progress {
	pr := r.tracker.Progress[uint64(id)]
	return view.Progress{
		ID: id, State: view.ProgressState(pr.State), Match: pr.Match, Next: pr.Next,
		PendingSnapshot: pr.PendingSnapshot, Inflight: int32(pr.Inflights.Count()),
		RecentActive: pr.RecentActive, Paused: pr.IsPaused(), Learner: pr.IsLearner,
	}
}

func (r *raft35) unstableSnapshot() (index, term uint64) {
	if s := *r.snapshot; s != nil {
		return s.Metadata.Index, s.Metadata.Term
	}
	return 0, 0
}

func (r *raft35) newEntries(log *view.Log) []raftpb.Entry {
	entries, known := *r.entries, &r.known
	if len(entries) == 0 {
		known.first = nil
		return nil
	}
	i := 0
	if known.first == &entries[0] && known.offset == *r.offset {
		i = min(known.count, len(entries))
	}
	for i < len(entries) && log.Holds(&entries[i]) {
		i++
	}
	known.offset, known.count, known.first = *r.offset, len(entries), &entries[0]
	return entries[i:]
}

// nextReady follows newReady in raft's node.go.
func (r *raft35) nextReady() nextReady {
	c := &r.counter
	for ; c.counted < len(*r.messages); c.counted++ {
		m := &(*r.messages)[c.counted]
		c.counts = c.counts.Add(m.Type, view.NodeID(m.To))
	}
	return nextReady{
		lastSoft: **r.lastSoft, lastHard: *r.lastHard, snapshot: *r.snapshot != nil,
		entries: len(*r.entries), reads: len(*r.states), returned: *r.common.applied, messages: c.counts,
	}
}

func (r *raft35) entrySize(e *raftpb.Entry) uint64 { return uint64(e.Size()) }

func (r *raft35) repeatsReady() bool { return true }

func (r *raft35) isResponse(t raftpb.MessageType) bool { return raft.IsResponseMsg(t) }

func (r *raft35) readCounts() readCounts {
	return readCounts{postponed: len(*r.postponed), queued: r.readQueue().Len(), messages: len(*r.messages), states: len(*r.states)}
}

// readQueue returns the contexts of the reads that wait for a quorum.
func (r *raft35) readQueue() reflect.Value { return field(r.readOnly.Elem(), "readIndexQueue") }

// readStatus returns a pointer to the readIndexStatus of the read with a context.
func (r *raft35) readStatus(context string) reflect.Value {
	return field(r.readOnly.Elem(), "pendingReadIndex").MapIndex(reflect.ValueOf(context))
}

func (r *raft35) queuedRead(i int) read {
	context := r.readQueue().Index(i).String()
	status := r.readStatus(context).Elem()
	return read{index: field(status, "index").Uint(), from: field(field(status, "req"), "From").Uint(), context: context}
}

func (r *raft35) confirmedReads(since readCounts) (reads []read) {
	for _, state := range (*r.states)[since.states:] {
		reads = append(reads, read{index: state.Index, context: string(state.RequestCtx)})
	}
	for _, m := range (*r.messages)[since.messages:] {
		if m.Type == raftpb.MsgReadIndexResp {
			reads = append(reads, read{index: m.Index, from: m.To, context: string(m.Entries[0].Data)})
		}
	}
	return reads
}

// round uses that a heartbeat has the context of a read.
func (r *raft35) round(context []byte) func() quorumOfRead {
	status := r.readStatus(string(context)) // raft removes it when it is confirmed
	return func() quorumOfRead {
		q := quorumOfRead{context: string(context)}
		for _, id := range field(status.Elem(), "acks").MapKeys() {
			q.acks = append(q.acks, view.NodeID(id.Uint()))
		}
		return q
	}
}

func (r *raft35) acceptsContext([]byte) bool { return true }
