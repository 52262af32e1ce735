package raw

import (
	"encoding/binary"
	"reflect"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	etcdraft "go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"raftviz/cluster/internal/protoconflict"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/view"
)

func init() { protoconflict.Restore() }

// raft37 is the Node of go.etcd.io/raft/v3 3.7. raft37_convert.go converts its types.
type raft37 struct {
	rn *etcdraft.RawNode
	*boundary
	// unstable has the unstable entries after the last call.
	unstable []*pb.Entry

	id uint64
	// async is AsyncStorageWrites.
	async bool
	// log returns the node's log, whose entries the Readies share.
	log func() *view.Log
	// queued is the last result of QueuedMessage.
	queued raftpb.Message

	// The following fields point to private fields of raft: see Internals.
	common                   Internals
	term, vote, lead, commit *uint64
	role                     *etcdraft.StateType
	tracker                  *tracker.ProgressTracker
	lastSoft                 **etcdraft.SoftState
	lastHard                 **pb.HardState
	states                   *[]etcdraft.ReadState
	// snapshot and entries are unstable. raft has returned the entries before the index nextEntry in a Ready, and also the
	// snapshot if snapshotReturned is set.
	snapshot         **pb.Snapshot
	entries          *[]*pb.Entry
	offset           *uint64
	nextEntry        *uint64
	snapshotReturned *bool
	// applying is the index of the last committed entry in a Ready. raft returns no more while applyingPaused is set.
	applying       *uint64
	applyingPaused *bool
	applyingBytes  *uint64
	// responses are the messages that must wait for the save. Advance steps those to the node itself.
	messages, responses *[]*pb.Message
	// postponed are reads that wait for the leader's first commit.
	postponed *[]*pb.Message
	// readOnly is a pointer to the reads that wait for a quorum. raft replaces it with each new role or term.
	readOnly reflect.Value

	messageCounter, responseCounter messageCounter
	// counts has the counts of both counters.
	counts view.MessageCounts
	// lastKnown is the last unstable entry that NewEntries has seen.
	lastKnown *pb.Entry
	// onAdvance has the messages to the node itself that the next Advance steps.
	onAdvance *[]*pb.Message
}

// config37 returns the configuration of 3.7 with the same settings.
func config37(c raft.Config, newer NewerConfig) *etcdraft.Config {
	if c.MaxCommittedSizePerReady == 0 {
		c.MaxCommittedSizePerReady = max(c.MaxSizePerMsg, 1) // raft's default, but 3.7 panics with 0
	}
	return &etcdraft.Config{
		ID: c.ID, Storage: storage37{c.Storage}, Logger: logger37{c.Logger}, Applied: c.Applied,
		ElectionTick: c.ElectionTick, HeartbeatTick: c.HeartbeatTick, CheckQuorum: c.CheckQuorum, PreVote: c.PreVote,
		MaxSizePerMsg: c.MaxSizePerMsg, MaxCommittedSizePerReady: c.MaxCommittedSizePerReady,
		MaxUncommittedEntriesSize: c.MaxUncommittedEntriesSize, MaxInflightMsgs: c.MaxInflightMsgs,
		ReadOnlyOption: etcdraft.ReadOnlyOption(c.ReadOnlyOption), DisableProposalForwarding: c.DisableProposalForwarding,

		MaxInflightBytes: newer.MaxInflightBytes, DisableConfChangeValidation: newer.DisableConfChangeValidation,
		StepDownOnRemoval: newer.StepDownOnRemoval, AsyncStorageWrites: newer.AsyncStorageWrites,
	}
}

func newRaft37(c Config, b *boundary) (Node, error) {
	c.Raft.Storage = c.SentStorage
	config := config37(c.Raft, c.Newer)
	defer b.leave()
	b.enter(raftcalls.NewRawNode)
	rn, err := etcdraft.NewRawNode(config)
	if err != nil {
		return nil, err
	}
	s := structsOf(rn)
	r := &raft37{
		rn: rn, boundary: b, id: c.Raft.ID, async: c.Newer.AsyncStorageWrites, log: c.Log,
		common:           s.reveal("maxApplyingEntsSize"),
		term:             pointer[uint64](s.raft, "Term"),
		vote:             pointer[uint64](s.raft, "Vote"),
		lead:             pointer[uint64](s.raft, "lead"),
		commit:           pointer[uint64](s.log, "committed"),
		role:             pointer[etcdraft.StateType](s.raft, "state"),
		tracker:          pointer[tracker.ProgressTracker](s.raft, "trk"),
		lastSoft:         pointer[*etcdraft.SoftState](s.rawNode, "prevSoftSt"),
		lastHard:         pointer[*pb.HardState](s.rawNode, "prevHardSt"),
		states:           pointer[[]etcdraft.ReadState](s.raft, "readStates"),
		snapshot:         pointer[*pb.Snapshot](s.unstable, "snapshot"),
		entries:          pointer[[]*pb.Entry](s.unstable, "entries"),
		offset:           pointer[uint64](s.unstable, "offset"),
		nextEntry:        pointer[uint64](s.unstable, "offsetInProgress"),
		snapshotReturned: pointer[bool](s.unstable, "snapshotInProgress"),
		applying:         pointer[uint64](s.log, "applying"),
		applyingPaused:   pointer[bool](s.log, "applyingEntsPaused"),
		applyingBytes:    pointer[uint64](s.log, "applyingEntsSize"),
		messages:         pointer[[]*pb.Message](s.raft, "msgs"),
		responses:        pointer[[]*pb.Message](s.raft, "msgsAfterAppend"),
		onAdvance:        pointer[[]*pb.Message](s.rawNode, "stepsOnAdvance"),
		postponed:        pointer[[]*pb.Message](s.raft, "pendingReadIndexMessages"),
		readOnly:         field(s.raft, "readOnly"),
	}
	b.breaker.attach(r, s, &r.tracker.Votes, c.Log)
	b.created(r, *r.common.Applied)
	return r, nil
}

func (r *raft37) HasReady() bool { return r.rn.HasReady() }

// BasicStatus reads the fields itself, because raft's method allocates memory, and the node calls it in each step.
func (r *raft37) BasicStatus() raft.BasicStatus {
	return raft.BasicStatus{
		ID: r.id, Applied: *r.common.Applied, LeadTransferee: *r.common.Transferee,
		HardState: raftpb.HardState{Term: *r.term, Vote: *r.vote, Commit: *r.commit},
		SoftState: raft.SoftState{Lead: *r.lead, RaftState: raft.StateType(*r.role)},
	}
}

func (r *raft37) Fields() Internals { return r.common }

func (r *raft37) ConfState() raftpb.ConfState { return confStateFrom37(r.tracker.ConfState()) }

func (r *raft37) Progress(id view.NodeID) view.Progress {
	pr := r.tracker.Progress[uint64(id)]
	return view.Progress{
		ID: id, State: view.ProgressState(pr.State), Match: pr.Match, Next: pr.Next,
		PendingSnapshot: pr.PendingSnapshot, Inflight: int32(pr.Inflights.Count()),
		RecentActive: pr.RecentActive, Paused: pr.IsPaused(), Learner: pr.IsLearner,
	}
}

func (r *raft37) UnstableSnapshot() (index, term uint64) {
	m := (*r.snapshot).GetMetadata()
	return m.GetIndex(), m.GetTerm()
}

func (r *raft37) Unfinished() (unstable, saving, applying uint64) {
	return uint64(len(*r.entries)), *r.nextEntry - *r.offset, *r.applying - *r.common.Applied
}

func (r *raft37) NewEntries(log *view.Log) []raftpb.Entry {
	entries := *r.entries
	if len(entries) == 0 {
		return nil
	}
	first := len(entries)
	for first > 0 && entries[first-1] != r.lastKnown {
		first--
	}
	r.lastKnown = entries[len(entries)-1]
	// An entry stays unstable if the term changes before Advance, so the node may have compacted it already.
	for first < len(entries) && (entries[first].GetIndex() <= log.Compacted || holds37(log, entries[first])) {
		first++
	}
	return entriesFrom37(entries[first:], nil)
}

// NextReady follows readyWithoutAccept in raft's rawnode.go.
func (r *raft37) NextReady() NextReady {
	r.count(&r.messageCounter, *r.messages)
	r.count(&r.responseCounter, *r.responses)
	r.counts = append(r.counts[:0], r.messageCounter.counts...)
	var responses messageCounter
	if r.async {
		responses = r.responseCounter
	} else { // no type of message is in both queues
		r.counts = append(r.counts, r.responseCounter.counts...)
	}
	hasSnapshot := *r.snapshot != nil
	return NextReady{
		LastSoft: softStateFrom37(*r.lastSoft), LastHard: hardStateFrom37(*r.lastHard),
		Snapshot: hasSnapshot && !*r.snapshotReturned, Entries: len(*r.entries) - int(*r.nextEntry-*r.offset),
		Returned: *r.applying, HoldsCommitted: r.holdsCommitted(), Reads: len(*r.states), Messages: r.counts,
		Withheld: r.withheld(), ApplyingBytes: *r.applyingBytes, AwaitsAdvance: len(*r.onAdvance) > 0,
		Responses: responses.counts, OwnResponses: responses.own,
	}
}

// withheld returns NextReady.Withheld.
func (r *raft37) withheld() uint64 {
	if !r.async {
		return 0
	}
	return *r.commit - min(*r.commit, *r.offset-1)
}

// holdsCommitted returns NextReady.HoldsCommitted.
func (r *raft37) holdsCommitted() bool { return *r.snapshot != nil || *r.applyingPaused }

// count counts the new messages to other nodes in a queue.
func (r *raft37) count(c *messageCounter, queue []*pb.Message) {
	for _, m := range queue[c.counted:] {
		if m.GetTo() != r.id {
			c.counts = c.counts.AddWith(raftpb.MessageType(m.GetType()), view.NodeID(m.GetTo()), m.GetReject(), len(m.GetEntries()))
		} else {
			c.own++
		}
	}
	c.counted = len(queue)
}

func (r *raft37) Answers() int { return len(*r.responses) }

func (r *raft37) RejectedSince(answers int) (hintTerm, hintIndex uint64, isRejected bool) {
	if r.Answers() != answers+1 { // a call that rejects queues nothing else
		return 0, 0, false
	}
	m := (*r.responses)[answers]
	return m.GetLogTerm(), m.GetRejectHint(), m.GetReject()
}

func (r *raft37) EntrySize(e *raftpb.Entry) uint64 { return entrySize37(e) }

func (r *raft37) RepeatsReady() bool { return false }

func (r *raft37) IsResponse(t raftpb.MessageType) bool {
	return etcdraft.IsResponseMsg(pb.MessageType(t))
}

func (r *raft37) ReadCounts() ReadCounts {
	return ReadCounts{Postponed: len(*r.postponed), Queued: r.readQueue().Len(), Messages: len(*r.messages), States: len(*r.states)}
}

// readQueue returns the reads that wait for a quorum, as pointers to readIndexRequests.
func (r *raft37) readQueue() reflect.Value { return field(r.readOnly.Elem(), "unconfirmedReads") }

// confirmedCount returns the number of reads that the leader has confirmed in its term.
func (r *raft37) confirmedCount() uint64 { return field(r.readOnly.Elem(), "confirmedReads").Uint() }

func (r *raft37) QueuedRead(i int) Read {
	queued := readOf37(r.readQueue().Index(i))
	queued.Number = r.confirmedCount() + uint64(i) + 1
	return queued
}

func (r *raft37) ReadAcks(i int) []view.NodeID { return r.acksOf(r.confirmedCount() + uint64(i) + 1) }

// acksOf returns the nodes that have acknowledged the read with a Number.
func (r *raft37) acksOf(number uint64) (acks []view.NodeID) {
	for id, acknowledged := range *pointer[map[uint64]uint64](r.readOnly.Elem(), "acks") {
		if acknowledged >= number {
			acks = append(acks, view.NodeID(id))
		}
	}
	return acks
}

func (r *raft37) PostponedRead(i int) Read {
	m := (*r.postponed)[i]
	return Read{From: m.GetFrom(), Context: string(m.Entries[0].Data)}
}

// readOf37 converts a pointer to a readIndexRequest.
func readOf37(request reflect.Value) Read {
	m := *pointer[*pb.Message](request.Elem(), "req")
	return Read{Index: field(request.Elem(), "index").Uint(), From: m.GetFrom(), Context: string(m.Entries[0].Data)}
}

func (r *raft37) ConfirmedReads(since ReadCounts) (reads []Read) {
	for _, state := range (*r.states)[since.States:] {
		reads = append(reads, Read{Index: state.Index, Context: string(state.RequestCtx)})
	}
	for _, m := range (*r.messages)[since.Messages:] {
		if m.GetType() == pb.MsgReadIndexResp {
			reads = append(reads, Read{Index: m.GetIndex(), From: m.GetTo(), Context: string(m.Entries[0].Data)})
		}
	}
	return reads
}

// Round uses that the context of a heartbeat is the number of the leader's reads so far. raft keeps the highest number
// that each node has acknowledged.
func (r *raft37) Round([]byte) func() QuorumOfRead {
	queue, before := r.readQueue(), r.confirmedCount()
	queue = queue.Slice(0, queue.Len()) // a copy, because raft removes the confirmed reads from its own slice
	return func() QuorumOfRead {
		confirmed := r.confirmedCount()
		newest := readOf37(queue.Index(int(confirmed-before) - 1))
		return QuorumOfRead{Context: newest.Context, Acks: r.acksOf(confirmed)}
	}
}

func (r *raft37) AcceptsContext(context []byte) bool {
	const counterBytes = 8
	reads := r.confirmedCount() + uint64(r.readQueue().Len())
	return len(context) == counterBytes && binary.LittleEndian.Uint64(context) <= reads
}

// logger37 is the logger for 3.7. It prints a ConfState as 3.5 does, because protobuf's own text differs between builds.
type logger37 struct{ raft.Logger }

func (l logger37) Warningf(format string, v ...any) {
	v = slices.Clone(v)
	for i := range v {
		if cs, ok := v[i].(*pb.ConfState); ok {
			v[i] = confStateFrom37(cs)
		}
	}
	l.Logger.Warningf(format, v...)
}
