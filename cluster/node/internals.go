package node

import (
	"fmt"
	"reflect"
	"slices"
	"unsafe"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/raft/v3/tracker"

	"raftviz/cluster/view"
)

// internals points to private fields of raft that have no accessor. No other file uses raft's
// private state.
//
// The node only reads the fields, except for randomizedElectionTimeout. raft chooses that value with
// a random number that depends on the wall clock, but the lab must be deterministic. The pointers stay
// valid as long as the RawNode, because raft never replaces the structs that contain the fields.
type internals struct {
	electionElapsed, heartbeatElapsed, randomizedElectionTimeout *int

	progress         *tracker.ProgressTracker
	unstableSnapshot **raftpb.Snapshot
	unstableEntries  *[]raftpb.Entry
	unstableOffset   *uint64
	transferee       *uint64
	pendingConfIndex *uint64
	uncommittedSize  *uint64
	readStates       *[]raft.ReadState
	// applied is the last index that Advance has reported as applied. maxCommittedBytes limits CommittedEntries.
	applied, maxCommittedBytes *uint64
	// A Ready has the SoftState and the HardState if they differ from these.
	prevSoftState **raft.SoftState
	prevHardState *raftpb.HardState
	// messages are those for the next Ready. postponedReads wait for the leader's first commit.
	messages, postponedReads *[]raftpb.Message
	// readOnly is a pointer to the reads that wait for a quorum. raft replaces it with each new role or term.
	readOnly reflect.Value
}

// reveal returns the private fields of a RawNode. It panics if this version of raft does not have
// one of them.
func reveal(rn *raft.RawNode) internals {
	raw := reflect.ValueOf(rn).Elem()
	r := raw.FieldByName("raft").Elem()
	log := field(r, "raftLog").Elem()
	unstable := field(log, "unstable")
	return internals{
		electionElapsed:           pointer[int](r, "electionElapsed"),
		heartbeatElapsed:          pointer[int](r, "heartbeatElapsed"),
		randomizedElectionTimeout: pointer[int](r, "randomizedElectionTimeout"),
		progress:                  pointer[tracker.ProgressTracker](r, "prs"),
		transferee:                pointer[uint64](r, "leadTransferee"),
		pendingConfIndex:          pointer[uint64](r, "pendingConfIndex"),
		uncommittedSize:           pointer[uint64](r, "uncommittedSize"),
		readStates:                pointer[[]raft.ReadState](r, "readStates"),
		messages:                  pointer[[]raftpb.Message](r, "msgs"),
		postponedReads:            pointer[[]raftpb.Message](r, "pendingReadIndexMessages"),
		readOnly:                  field(r, "readOnly"),
		applied:                   pointer[uint64](log, "applied"),
		maxCommittedBytes:         pointer[uint64](log, "maxNextEntsSize"),
		prevSoftState:             pointer[*raft.SoftState](raw, "prevSoftSt"),
		prevHardState:             pointer[raftpb.HardState](raw, "prevHardSt"),
		unstableSnapshot:          pointer[*raftpb.Snapshot](unstable, "snapshot"),
		unstableEntries:           pointer[[]raftpb.Entry](unstable, "entries"),
		unstableOffset:            pointer[uint64](unstable, "offset"),
	}
}

// queuedReads returns the number of reads that wait for a quorum.
func (in *internals) queuedReads() int { return field(in.readOnly.Elem(), "readIndexQueue").Len() }

// queuedContext returns the context of the i-th of these reads, from 0.
func (in *internals) queuedContext(i int) string {
	return field(in.readOnly.Elem(), "readIndexQueue").Index(i).String()
}

// queuedRead returns the read with a context. If there is none, the methods of the result must not be called.
func (in *internals) queuedRead(context string) queuedRead {
	return queuedRead{field(in.readOnly.Elem(), "pendingReadIndex").MapIndex(reflect.ValueOf(context))}
}

// queuedRead is a pointer to raft's readIndexStatus.
type queuedRead struct{ status reflect.Value }

func (r queuedRead) index() uint64 { return field(r.status.Elem(), "index").Uint() }

// from returns the node that has forwarded the read, 0 if the leader's own client has asked.
func (r queuedRead) from() uint64 { return field(field(r.status.Elem(), "req"), "From").Uint() }

// acks returns the leader and the nodes that have answered a heartbeat for the read, sorted.
func (r queuedRead) acks() (ids []view.NodeID) {
	for _, id := range field(r.status.Elem(), "acks").MapKeys() {
		ids = append(ids, view.NodeID(id.Uint()))
	}
	slices.Sort(ids)
	return ids
}

func pointer[T any](v reflect.Value, name string) *T {
	f := field(v, name)
	if want := reflect.TypeFor[T](); f.Type() != want {
		panic(fmt.Sprintf("node: raft's field %s is a %v, not a %v, in this version of raft", name, f.Type(), want))
	}
	return (*T)(unsafe.Pointer(f.UnsafeAddr()))
}

func field(v reflect.Value, name string) reflect.Value {
	f := v.FieldByName(name)
	if !f.IsValid() {
		panic(fmt.Sprintf("node: %v has no field %s in this version of raft", v.Type(), name))
	}
	return f
}
