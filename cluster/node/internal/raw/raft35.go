package raw

import (
	"reflect"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

// raft35 is the Node of go.etcd.io/etcd/raft/v3 3.5.
type raft35 struct {
	rn *raft.RawNode
	*boundary
	// unstable has the unstable entries after the last call.
	unstable []raftpb.Entry

	// The following fields point to private fields of raft: see Internals.
	common   Internals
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
	// known identifies the unstable entries that NewEntries has seen: their first index, their number and the address of
	// the first one.
	known struct {
		offset uint64
		count  int
		first  *raftpb.Entry
	}
}

func newRaft35(c Config, b *boundary) (Node, error) {
	defer b.leave()
	b.enter(raftcalls.NewRawNode)
	rn, err := raft.NewRawNode(&c.Raft)
	if err != nil {
		return nil, err
	}
	s := structsOf(rn)
	r := &raft35{
		rn: rn, boundary: b,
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
	}
	b.breaker.attach(r, s, &r.tracker.Votes, c.Log)
	b.created(r, *r.common.Applied)
	return r, nil
}

func (r *raft35) BasicStatus() raft.BasicStatus { return r.rn.BasicStatus() }

func (r *raft35) HasReady() bool { return r.rn.HasReady() }

func (r *raft35) Fields() Internals { return r.common }

func (r *raft35) ConfState() raftpb.ConfState { return r.tracker.ConfState() }

func (r *raft35) Progress(id view.NodeID) view.Progress {
	pr := r.tracker.Progress[uint64(id)]
	return view.Progress{
		ID: id, State: view.ProgressState(pr.State), Match: pr.Match, Next: pr.Next,
		PendingSnapshot: pr.PendingSnapshot, Inflight: int32(pr.Inflights.Count()),
		RecentActive: pr.RecentActive, Paused: pr.IsPaused(), Learner: pr.IsLearner,
	}
}

func (r *raft35) UnstableSnapshot() (index, term uint64) {
	if s := *r.snapshot; s != nil {
		return s.Metadata.Index, s.Metadata.Term
	}
	return 0, 0
}

func (r *raft35) Unfinished() (unstable, saving, applying uint64) {
	return uint64(len(*r.entries)), 0, 0
}

func (r *raft35) NewEntries(log *view.Log) []raftpb.Entry {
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

// NextReady follows newReady in raft's node.go.
func (r *raft35) NextReady() NextReady {
	c := &r.counter
	for ; c.counted < len(*r.messages); c.counted++ {
		m := &(*r.messages)[c.counted]
		c.counts = c.counts.AddWith(m.Type, view.NodeID(m.To), m.Reject, len(m.Entries))
	}
	return NextReady{
		LastSoft: **r.lastSoft, LastHard: *r.lastHard, Snapshot: *r.snapshot != nil,
		Entries: len(*r.entries), Reads: len(*r.states), Returned: *r.common.Applied, Messages: c.counts,
	}
}

func (r *raft35) Answers() int { return len(*r.messages) }

func (r *raft35) RejectedSince(answers int) (hintTerm, hintIndex uint64, isRejected bool) {
	if r.Answers() != answers+1 { // a call that rejects queues nothing else
		return 0, 0, false
	}
	m := &(*r.messages)[answers]
	return m.LogTerm, m.RejectHint, m.Reject
}

func (r *raft35) EntrySize(e *raftpb.Entry) uint64 { return uint64(e.Size()) }

func (r *raft35) RepeatsReady() bool { return true }

func (r *raft35) IsResponse(t raftpb.MessageType) bool { return raft.IsResponseMsg(t) }

func (r *raft35) ReadCounts() ReadCounts {
	return ReadCounts{Postponed: len(*r.postponed), Queued: r.readQueue().Len(), Messages: len(*r.messages), States: len(*r.states)}
}

// readQueue returns the contexts of the reads that wait for a quorum.
func (r *raft35) readQueue() reflect.Value { return field(r.readOnly.Elem(), "readIndexQueue") }

// readStatus returns a pointer to the readIndexStatus of the read with a context.
func (r *raft35) readStatus(context string) reflect.Value {
	return field(r.readOnly.Elem(), "pendingReadIndex").MapIndex(reflect.ValueOf(context))
}

func (r *raft35) QueuedRead(i int) Read {
	context := r.readQueue().Index(i).String()
	status := r.readStatus(context).Elem()
	return Read{Index: field(status, "index").Uint(), From: field(field(status, "req"), "From").Uint(), Context: context}
}

func (r *raft35) ReadAcks(i int) []view.NodeID {
	return acksOf35(r.readStatus(r.readQueue().Index(i).String()))
}

// acksOf35 returns the nodes that have acknowledged a result of readStatus.
func acksOf35(status reflect.Value) (acks []view.NodeID) {
	for _, id := range field(status.Elem(), "acks").MapKeys() {
		acks = append(acks, view.NodeID(id.Uint()))
	}
	return acks
}

func (r *raft35) PostponedRead(i int) Read {
	m := &(*r.postponed)[i]
	return Read{From: m.From, Context: string(m.Entries[0].Data)}
}

func (r *raft35) ConfirmedReads(since ReadCounts) (reads []Read) {
	for _, state := range (*r.states)[since.States:] {
		reads = append(reads, Read{Index: state.Index, Context: string(state.RequestCtx)})
	}
	for _, m := range (*r.messages)[since.Messages:] {
		if m.Type == raftpb.MsgReadIndexResp {
			reads = append(reads, Read{Index: m.Index, From: m.To, Context: string(m.Entries[0].Data)})
		}
	}
	return reads
}

// Round uses that a heartbeat has the context of a read.
func (r *raft35) Round(context []byte) func() QuorumOfRead {
	status := r.readStatus(string(context)) // raft removes it when it is confirmed
	return func() QuorumOfRead {
		return QuorumOfRead{Context: string(context), Acks: acksOf35(status)}
	}
}

func (r *raft35) AcceptsContext([]byte) bool { return true }
