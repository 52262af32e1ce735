package raw

import (
	"fmt"
	"reflect"
	"unsafe"
)

// Internals points to private fields of raft that have no accessor, and that all versions have. Only this file,
// breakable.go and the file of each version know raft's private state.
//
// The node only reads the fields, except for RandomizedElectionTimeout. raft chooses that value with
// a random number that does not depend on the seed, but the lab must be deterministic. The pointers stay
// valid as long as the RawNode, because raft never replaces the structs that contain the fields.
type Internals struct {
	ElectionElapsed, HeartbeatElapsed, RandomizedElectionTimeout *int

	Transferee       *uint64
	PendingConfIndex *uint64
	UncommittedSize  *uint64
	// UnstableOffset is the index of the first unstable entry. It is nil in a Mirror.
	UnstableOffset *uint64
	// Applied is the last index that Advance has reported as applied. MaxCommittedBytes limits CommittedEntries.
	Applied, MaxCommittedBytes *uint64
}

// structs are the private structs of a RawNode.
type structs struct{ rawNode, raft, log, unstable reflect.Value }

// structsOf returns the structs of a pointer to a RawNode of any version.
func structsOf(rn any) (s structs) {
	s.rawNode = reflect.ValueOf(rn).Elem()
	s.raft = field(s.rawNode, "raft").Elem()
	s.log = field(s.raft, "raftLog").Elem()
	s.unstable = field(s.log, "unstable")
	return s
}

// reveal returns the private fields. It panics if this version of raft does not have one of them. maxCommitted is the
// name of the log's field for MaxCommittedSizePerReady.
func (s structs) reveal(maxCommitted string) Internals {
	return Internals{
		ElectionElapsed:           pointer[int](s.raft, "electionElapsed"),
		HeartbeatElapsed:          pointer[int](s.raft, "heartbeatElapsed"),
		RandomizedElectionTimeout: pointer[int](s.raft, "randomizedElectionTimeout"),
		Transferee:                pointer[uint64](s.raft, "leadTransferee"),
		PendingConfIndex:          pointer[uint64](s.raft, "pendingConfIndex"),
		UncommittedSize:           pointer[uint64](s.raft, "uncommittedSize"),
		UnstableOffset:            pointer[uint64](s.unstable, "offset"),
		Applied:                   pointer[uint64](s.log, "applied"),
		MaxCommittedBytes:         pointer[uint64](s.log, maxCommitted),
	}
}

// pointer returns the address of a field. The field must be a T, or have a type that is defined as a T.
func pointer[T any](v reflect.Value, name string) *T {
	f := field(v, name)
	if want := reflect.TypeFor[*T](); !reflect.PointerTo(f.Type()).ConvertibleTo(want) {
		panic(fmt.Sprintf("node: raft's field %s is a %v, not a %v, in this version of raft", name, f.Type(), want.Elem()))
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
