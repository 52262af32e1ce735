package raw

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/debuggee"
	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/internal/raftcalls"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// Mirror is the Node whose RawNode runs in the process of a user's program. It has the state from the last note that it has
// followed. A call that the lab makes sends its command first. The other calls only follow the program's own.
type Mirror struct {
	*boundary
	process *debuggee.Process
	log     func(wire.Log)
	state   wire.State
	// timeout is the election timeout for the next tick.
	timeout int
	// messages and responses are raft's queues. counts counts both.
	messages, responses []wire.Queued
	counts              view.MessageCounts
	// returnedSnapshot is the index of the last snapshot in a Ready.
	returnedSnapshot uint64
	// snapshot is the last one that raft has accepted.
	snapshot raftpb.Snapshot
}

// methods has the method of raft for each note about a call.
var methods = map[wire.Kind]raftcalls.Method{
	wire.Bootstrap: raftcalls.Bootstrap, wire.Tick: raftcalls.Tick, wire.Campaign: raftcalls.Campaign, wire.Step: raftcalls.Step,
	wire.Transfer: raftcalls.TransferLeader, wire.ForgetLeader: raftcalls.ForgetLeader, wire.Unreachable: raftcalls.ReportUnreachable,
	wire.ReportSnapshot: raftcalls.ReportSnapshot, wire.ApplyConfChange: raftcalls.ApplyConfChange, wire.Take: raftcalls.Ready,
	wire.Advance: raftcalls.Advance,
}

// NewMirror returns the Mirror of a process that has just started. It calls log for each line of raft's logger.
func NewMirror(p *debuggee.Process, made *raftcalls.Log, log func(wire.Log)) *Mirror {
	start := p.Next()
	r := &Mirror{process: p, log: log, boundary: &boundary{calls: made, version: p.Raft, call: raftcalls.Call{Node: view.NodeID(start.Config.ID)}}}
	defer r.leave()
	r.enter(raftcalls.NewRawNode)
	r.read(start)
	r.created(r, r.state.Applied)
	return r
}

// Follow reads the next note if it is a call of this kind, and returns it. Otherwise it returns an empty note. For example,
// a program need not pass each message to raft.
func (r *Mirror) Follow(kind wire.Kind) *wire.Note {
	if n := r.process.Peek(); n == nil || n.Kind != kind {
		return &wire.Note{}
	}
	n := r.process.Next()
	r.call.Type = n.Message.Type
	defer r.leave()
	r.enter(methods[kind])
	r.read(n)
	return n
}

// FollowStop reads the note of Node.Stop, which is no call into the RawNode.
func (r *Mirror) FollowStop() { r.read(r.process.Next()) }

func (r *Mirror) read(n *wire.Note) {
	for _, line := range n.Logs {
		r.log(line)
	}
	if r.state.NewEntries = nil; n.State == nil {
		return
	}
	if n.Ready != nil {
		r.messages, r.responses, r.counts = nil, nil, nil
		r.returnedSnapshot = cmp.Or(n.Ready.Snapshot.Metadata.Index, r.returnedSnapshot)
	}
	r.state = *n.State
	if !raft.IsEmptySnap(r.state.NewSnapshot) {
		r.snapshot = r.state.NewSnapshot
	}
	r.messages, r.responses = append(r.messages, r.state.NewMessages...), append(r.responses, r.state.NewResponses...)
	for _, m := range slices.Concat(r.state.NewMessages, r.state.NewResponses) {
		if to := view.NodeID(m.To); to != r.call.Node {
			r.counts = r.counts.AddWith(raftpb.MessageType(m.Type), to, m.Reject, m.Entries)
		}
	}
}

func (r *Mirror) do(c wire.Command) {
	r.process.Do(c)
	r.Follow(c.Kind)
}

func (r *Mirror) Tick()                    { r.do(wire.Command{Kind: wire.Tick, Timeout: r.timeout}) }
func (r *Mirror) TransferLeader(to uint64) { r.do(wire.Command{Kind: wire.Transfer, Peer: to}) }
func (r *Mirror) ReportUnreachable(peer uint64) {
	r.do(wire.Command{Kind: wire.Unreachable, Peer: peer})
}

func (r *Mirror) ReportSnapshot(peer uint64, status raft.SnapshotStatus) {
	r.do(wire.Command{Kind: wire.ReportSnapshot, Peer: peer, Failed: status == raft.SnapshotFailure})
}

func (r *Mirror) Campaign() error {
	r.do(wire.Command{Kind: wire.Campaign})
	return nil
}

func (r *Mirror) Bootstrap([]raft.Peer) error {
	r.Follow(wire.Bootstrap)
	return nil
}

func (r *Mirror) Step(m raftpb.Message) error {
	next := r.process.Peek()
	switch {
	case next == nil || next.Message.Type != m.Type || !r.Follow(wire.Step).Failed:
		return nil
	case m.Type == raftpb.MsgProp:
		return raft.ErrProposalDropped
	}
	return raft.ErrStepPeerNotFound
}

func (r *Mirror) ApplyConfChange(raftpb.ConfChangeI) *raftpb.ConfState {
	r.Follow(wire.ApplyConfChange)
	return new(r.state.Members)
}

func (r *Mirror) Advance(raft.Ready) { r.Follow(wire.Advance) }

func (r *Mirror) Ready() raft.Ready {
	rd := r.Follow(wire.Take).Ready
	ready := raft.Ready{
		HardState: rd.Hard, Entries: rd.Entries, Snapshot: rd.Snapshot, CommittedEntries: rd.CommittedEntries,
		Messages: rd.Messages, MustSync: rd.MustSync,
	}
	if rd.Soft != nil {
		ready.SoftState = new(softStateOf(*rd.Soft))
	}
	for _, read := range rd.Reads {
		ready.ReadStates = append(ready.ReadStates, raft.ReadState{Index: read.Index, RequestCtx: read.Context})
	}
	return ready
}

func softStateOf(s wire.Soft) raft.SoftState {
	return raft.SoftState{Lead: s.Lead, RaftState: raft.StateType(s.Role)}
}

// The rest of this file reads the state.

func (r *Mirror) BasicStatus() raft.BasicStatus {
	s := &r.state
	return raft.BasicStatus{ID: uint64(r.call.Node), HardState: s.Hard, SoftState: softStateOf(s.Soft), Applied: s.Applied, LeadTransferee: s.Transferee}
}

func (r *Mirror) Fields() Internals {
	s := &r.state
	return Internals{
		ElectionElapsed: &s.ElectionElapsed, HeartbeatElapsed: &s.HeartbeatElapsed, RandomizedElectionTimeout: &r.timeout,
		Transferee: &s.Transferee, PendingConfIndex: &s.PendingConfIndex, UncommittedSize: &s.UncommittedSize,
		Applied: &s.Applied, MaxCommittedBytes: &s.MaxCommittedBytes,
	}
}

func (r *Mirror) HasReady() bool              { return r.state.HasReady }
func (r *Mirror) RepeatsReady() bool          { return false }
func (r *Mirror) ConfState() raftpb.ConfState { return r.state.Members }
func (r *Mirror) UnstableSnapshot() (index, term uint64) {
	return r.state.SnapshotIndex, r.state.SnapshotTerm
}
func (r *Mirror) EntrySize(e *raftpb.Entry) uint64 { return uint64(e.Size()) }
func (r *Mirror) AcceptsContext([]byte) bool       { return true }

func (r *Mirror) IsResponse(t raftpb.MessageType) bool {
	return raft.IsResponseMsg(t) || t == raftpb.MsgReadIndexResp && r.version != view.Raft35
}

func (r *Mirror) Progress(id view.NodeID) view.Progress {
	for _, p := range r.state.Progress {
		if p.ID == uint64(id) {
			return view.Progress{
				ID: id, State: view.ProgressState(p.State), Match: p.Match, Next: p.Next, PendingSnapshot: p.PendingSnapshot,
				Inflight: int32(p.Inflight), RecentActive: p.RecentActive, Paused: p.Paused, Learner: p.Learner,
			}
		}
	}
	return view.Progress{ID: id}
}

func (r *Mirror) Unfinished() (unstable, saving, applying uint64) {
	return r.state.Unstable, r.state.Saving, r.state.Returned - r.state.Applied
}

func (r *Mirror) NewEntries(*view.Log) (entries []raftpb.Entry) {
	entries, r.state.NewEntries = r.state.NewEntries, nil
	return entries
}

func (r *Mirror) NextReady() NextReady {
	s := &r.state
	return NextReady{
		LastSoft: softStateOf(s.LastSoft), LastHard: s.LastHard, Snapshot: s.SnapshotIndex > r.returnedSnapshot,
		Entries: int(s.Unstable - s.Saving), Reads: len(s.Confirmed), Returned: s.Returned, HoldsCommitted: s.HoldsCommitted,
		Messages: r.counts,
	}
}

func (r *Mirror) answers() []wire.Queued {
	if r.version == view.Raft35 {
		return r.messages
	}
	return r.responses
}

func (r *Mirror) Answers() int { return len(r.answers()) }

func (r *Mirror) RejectedSince(answers int) (hintTerm, hintIndex uint64, isRejected bool) {
	if r.Answers() != answers+1 {
		return 0, 0, false
	}
	m := r.answers()[answers]
	return m.LogTerm, m.RejectHint, m.Reject
}

func (r *Mirror) ReadCounts() ReadCounts {
	s := &r.state
	return ReadCounts{Postponed: len(s.Postponed), Queued: len(s.Unconfirmed), Messages: len(r.messages), States: len(s.Confirmed)}
}

func (r *Mirror) QueuedRead(i int) Read        { return readOf(r.state.Unconfirmed[i]) }
func (r *Mirror) PostponedRead(i int) Read     { return readOf(r.state.Postponed[i]) }
func (r *Mirror) ReadAcks(i int) []view.NodeID { return idsOf(r.state.Unconfirmed[i].Acks) }

func readOf(r wire.Read) Read {
	return Read{Index: r.Index, From: r.From, Context: string(r.Context), Number: r.Number}
}

func idsOf(ids []uint64) []view.NodeID {
	return say.Each(ids, func(id uint64) view.NodeID { return view.NodeID(id) })
}

func (r *Mirror) ConfirmedReads(since ReadCounts) []Read {
	reads := say.Each(r.state.Confirmed[since.States:], readOf)
	for _, m := range r.messages[since.Messages:] {
		if m.Read != nil {
			reads = append(reads, readOf(*m.Read))
		}
	}
	return reads
}

// Round uses that raft confirms reads from the oldest on. The sender of the response completes the quorum.
func (r *Mirror) Round([]byte) func() QuorumOfRead {
	before, response := r.state.Unconfirmed, r.process.Peek()
	return func() QuorumOfRead {
		newest := before[len(before)-len(r.state.Unconfirmed)-1]
		acks := slices.Sorted(slices.Values(append(newest.Acks, response.Message.From)))
		return QuorumOfRead{Context: string(newest.Context), Acks: idsOf(slices.Compact(acks))}
	}
}

func (r *Mirror) mark() mark {
	s := &r.state
	m := mark{
		soft: softStateOf(s.Soft), hard: s.Hard, snapshot: s.SnapshotIndex, applicable: s.Hard.Commit,
		messages: len(r.messages), responses: len(r.responses), reads: len(s.Confirmed),
	}
	if s.HoldsCommitted {
		m.applicable = s.Returned
	}
	return m
}

func (r *Mirror) appended() raftcalls.Range {
	return newSuffix(nil, r.state.NewEntries, func(e *raftpb.Entry) (uint64, uint64) { return e.Term, e.Index })
}

func (r *Mirror) queuedSince(since *mark, list []byte) []byte {
	for _, m := range slices.Concat(r.messages[since.messages:], r.responses[since.responses:]) {
		list = raftcalls.Envelope{Type: raftpb.MessageType(m.Type), To: view.NodeID(m.To)}.Append(list)
	}
	return list
}
