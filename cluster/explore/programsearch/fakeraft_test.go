package programsearch

import (
	"encoding/json"
	"math"
	"reflect"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/debuggee/wire"
	"raftviz/cluster/say"
)

// This file stands in for the hooks in a user's program: it reports each call into a RawNode.

// fakeRaft is the raft of a fakeProcess.
type fakeRaft struct {
	*raft.RawNode
	notes []*wire.Note
	// taken is the Ready that waits for its Advance, nil for none.
	taken *raft.Ready
	// The lab has these messages and unstable entries already.
	knownMessages int
	knownEntries  []raftpb.Entry
}

// private returns the address of a private field below a pointer.
func private[T any](of any, path ...string) *T {
	return (*T)(fieldOf(of, path...).Addr().UnsafePointer())
}

func fieldOf(of any, path ...string) reflect.Value {
	v := reflect.ValueOf(of)
	for _, name := range path {
		v = reflect.Indirect(v).FieldByName(name)
	}
	return v
}

func raftField[T any](r *fakeRaft, path ...string) T {
	return *private[T](r.RawNode, append([]string{"raft"}, path...)...)
}

// report sends a note. The lab changes its entries, so it gets a copy.
func (r *fakeRaft) report(n wire.Note) {
	n.Entries = slices.Clone(n.Entries)
	r.notes = append(r.notes, &n)
}

// called reports a call that has returned err.
func (r *fakeRaft) called(n wire.Note, err error) {
	n.Failed, n.State = err != nil, r.state()
	r.report(n)
}

func (r *fakeRaft) state() *wire.State {
	status, members := r.BasicStatus(), raftField[tracker.ProgressTracker](r, "prs")
	s := &wire.State{
		Soft: *softOf(&status.SoftState), LastSoft: *softOf(*private[*raft.SoftState](r.RawNode, "prevSoftSt")),
		Hard: status.HardState, LastHard: *private[raftpb.HardState](r.RawNode, "prevHardSt"), Members: members.ConfState(),
		ElectionElapsed: raftField[int](r, "electionElapsed"), HeartbeatElapsed: raftField[int](r, "heartbeatElapsed"),
		PendingConfIndex: raftField[uint64](r, "pendingConfIndex"), Transferee: status.LeadTransferee,
		Applied: status.Applied, Returned: status.Applied, MaxCommittedBytes: math.MaxUint64, HasReady: r.taken == nil && r.HasReady(),
		Confirmed: readsOf(raftField[[]raft.ReadState](r, "readStates")),
	}
	if status.RaftState == raft.StateLeader {
		members.Visit(func(id uint64, p *tracker.Progress) {
			s.Progress = append(s.Progress, wire.Progress{
				ID: id, State: uint64(p.State), Match: p.Match, Next: p.Next, PendingSnapshot: p.PendingSnapshot, Paused: p.IsPaused(),
			})
		})
	}
	r.addQueues(s)
	r.addReads(s)
	return s
}

func (r *fakeRaft) addReads(s *wire.State) {
	for _, m := range raftField[[]raftpb.Message](r, "pendingReadIndexMessages") {
		s.Postponed = append(s.Postponed, wire.Read{Context: m.Entries[0].Data, From: m.From})
	}
	pending := fieldOf(r.RawNode, "raft", "readOnly", "pendingReadIndex")
	for _, token := range raftField[[]string](r, "readOnly", "readIndexQueue") {
		status := pending.MapIndex(reflect.ValueOf(token)).Elem()
		s.Unconfirmed = append(s.Unconfirmed, wire.Read{
			Context: []byte(token), Index: status.FieldByName("index").Uint(), From: status.FieldByName("req").FieldByName("From").Uint(),
			Acks: say.Each(status.FieldByName("acks").MapKeys(), reflect.Value.Uint),
		})
	}
}

func (r *fakeRaft) addQueues(s *wire.State) {
	if snapshot := raftField[*raftpb.Snapshot](r, "raftLog", "unstable", "snapshot"); snapshot != nil {
		s.SnapshotIndex, s.SnapshotTerm = snapshot.Metadata.Index, snapshot.Metadata.Term
	}
	entries, messages := raftField[[]raftpb.Entry](r, "raftLog", "unstable", "entries"), raftField[[]raftpb.Message](r, "msgs")
	for _, e := range entries {
		if !slices.ContainsFunc(r.knownEntries, func(known raftpb.Entry) bool { return known.Index == e.Index && known.Term == e.Term }) {
			s.NewEntries = append(s.NewEntries, e)
		}
	}
	for _, m := range messages[r.knownMessages:] {
		q := wire.Queued{Type: uint64(m.Type), To: m.To, Entries: len(m.Entries), Reject: m.Reject, Whole: new(wire.Whole)}
		if m.Type == raftpb.MsgReadIndexResp {
			q.Read = &wire.Read{Context: m.Entries[0].Data, Index: m.Index, From: m.To}
		}
		s.NewMessages = append(s.NewMessages, q)
	}
	s.Unstable, r.knownEntries, r.knownMessages = uint64(len(entries)), entries, len(messages)
}

func (r *fakeRaft) take() {
	rd := r.Ready()
	r.taken, r.knownMessages = &rd, 0
	r.called(wire.Note{Kind: wire.Take, Ready: &wire.Ready{
		Soft: softOf(rd.SoftState), Hard: rd.HardState, Reads: readsOf(rd.ReadStates), Entries: slices.Clone(rd.Entries),
		CommittedEntries: slices.Clone(rd.CommittedEntries), Snapshot: raftpb.Snapshot{Metadata: rd.Snapshot.Metadata},
		Messages: say.Each(rd.Messages, copyOf), MustSync: rd.MustSync,
	}}, nil)
}

func (r *fakeRaft) step(encoded []byte) {
	m := decode[raftpb.Message](encoded)
	note := wire.Note{Kind: wire.Step, Message: copyOf(m)}
	m.Entries = wire.Unfolded(m.Entries)
	r.called(note, r.Step(m))
}

func copyOf(m raftpb.Message) raftpb.Message {
	m.Entries, m.Snapshot.Data = slices.Clone(m.Entries), nil
	return m
}

func softOf(s *raft.SoftState) *wire.Soft {
	if s == nil {
		return nil
	}
	return &wire.Soft{Lead: s.Lead, Role: uint64(s.RaftState)}
}

func readsOf(states []raft.ReadState) []wire.Read {
	return say.Each(states, func(s raft.ReadState) wire.Read { return wire.Read{Context: s.RequestCtx, Index: s.Index} })
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func encode(value any) []byte { return must(json.Marshal(value)) }

func decode[T any](data []byte) (value T) { return *must(&value, json.Unmarshal(data, &value)) }
