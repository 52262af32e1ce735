// Package exact rebuilds a Ready as raft has returned it, with Go's names. It writes the Ready as rows with glosses, and as a
// Go literal.
//
// A step has almost all values of a Ready that its node has taken. The history has the rest: the values of a Ready that
// waits, and the bytes of a user's program. A value that neither has is unknown, and is never written as zero.
package exact

import (
	"math"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/nodefacts"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Ready is the exact form of one Ready. It is immutable.
type Ready struct {
	values ready
	// node is the node while the Ready waited, or when it took the Ready. number is 0 for a Ready that waits.
	node   *view.Node
	number int
	// isAtTake is false if the step that took the Ready is unknown. node is then from a later step.
	isAtTake bool
	// unknown has the fields of which the source knows a part at most.
	unknown map[view.ReadyPart]bool
	// inSteps is the Ready with the entries that the steps have. Those of a program have labels, which say what they mean.
	inSteps *view.Ready
}

// ready has the fields of raft.Ready, with their names and in their order. Unknown bytes are a stand-in of package kv.
type ready struct {
	SoftState        *raft.SoftState
	HardState        raftpb.HardState
	ReadStates       []raft.ReadState
	Entries          []raftpb.Entry
	Snapshot         raftpb.Snapshot
	CommittedEntries []raftpb.Entry
	Messages         []message
	MustSync         bool
}

// message has the fields of raftpb.Message in any version. raft 3.5 has no Vote and no Responses.
type message struct {
	Type                           messageType
	To, From, Term, LogTerm, Index uint64
	Entries                        []raftpb.Entry
	Commit, Vote                   uint64
	Snapshot                       raftpb.Snapshot
	Reject                         bool
	RejectHint                     uint64
	Context                        []byte
	Responses                      []message

	// inSteps is the message as the steps have it, nil for a message to or from a storage thread.
	inSteps *view.Message
	// lacksEntries is set if a recording may not have all its Entries.
	lacksEntries bool
}

// messageType is a raftpb.MessageType of any version.
type messageType raftpb.MessageType

// The types and the addresses that raft 3.5 lacks.
const (
	msgStorageAppend messageType = 19 + iota
	msgStorageAppendResp
	msgStorageApply
	msgStorageApplyResp

	localAppendThread uint64 = math.MaxUint64
	localApplyThread  uint64 = math.MaxUint64 - 1
)

var threadNames = map[uint64]string{localAppendThread: "LocalAppendThread", localApplyThread: "LocalApplyThread"}

func (t messageType) String() string {
	if t >= msgStorageAppend && t <= msgStorageApplyResp {
		return [...]string{"MsgStorageAppend", "MsgStorageAppendResp", "MsgStorageApply", "MsgStorageApplyResp"}[t-msgStorageAppend]
	}
	return raftpb.MessageType(t).String()
}

// isPartial reports whether only the type and the nodes of the message are known.
func (m *message) isPartial() bool { return m.inSteps != nil && m.inSteps.Partial }

// unknownBytes stands for bytes of which nothing is known.
var unknownBytes = kv.HideAs(nil, nil, kv.Unknown)

// fill sets the values from a Ready of the steps. own is the same Ready with the bytes of a program.
func (r *Ready) fill(rd, own *view.Ready, data func([]raftpb.Entry) []raftpb.Entry) {
	r.inSteps = rd
	r.values = ready{
		SoftState: rd.Soft, HardState: rd.Hard, ReadStates: own.ReadStates, Entries: data(rd.Entries), Snapshot: r.snapshotOf(own.Snapshot),
		CommittedEntries: data(rd.CommittedEntries), MustSync: rd.MustSync,
	}
	r.values.Messages = slices.Grow(r.values.Messages, len(own.Messages))
	for i, m := range own.Messages {
		exact := r.messageOf(m)
		if m.Type == raftpb.MsgApp {
			exact.Entries, exact.lacksEntries = data(m.Entries), rd.LacksEntries && len(m.Entries) > 0
		}
		exact.inSteps = rd.Messages[i]
		r.values.Messages = append(r.values.Messages, exact)
	}
	if rd.Async && !rd.Foreign {
		r.addStorageMessages(rd.Append)
	}
}

// addStorageMessages puts back the messages that the node has taken out for its threads: see newStorageAppendMsg and
// newStorageApplyMsg in raft's rawnode.go.
func (r *Ready) addStorageMessages(a *view.StorageAppend) {
	v, self := &r.values, uint64(r.node.ID)
	if a != nil {
		m := message{
			Type: msgStorageAppend, To: localAppendThread, From: self, Entries: v.Entries, Snapshot: v.Snapshot,
			Term: v.HardState.Term, Vote: v.HardState.Vote, Commit: v.HardState.Commit,
		}
		for _, response := range a.Responses {
			m.Responses = append(m.Responses, r.messageOf(response))
		}
		if s := a.Stable; s != nil {
			m.Responses = append(m.Responses, message{
				Type: msgStorageAppendResp, To: self, From: localAppendThread, Term: s.Term, LogTerm: s.LogTerm, Index: s.Index, Snapshot: v.Snapshot,
			})
		}
		v.Messages = append(v.Messages, m)
	}
	if entries := v.CommittedEntries; len(entries) > 0 {
		done := message{Type: msgStorageApplyResp, To: self, From: localApplyThread, Entries: entries}
		v.Messages = append(v.Messages, message{Type: msgStorageApply, To: localApplyThread, From: self, Entries: entries, Responses: []message{done}})
	}
}

func (r *Ready) messageOf(v *view.Message) message {
	m := message{
		Type: messageType(v.Type), To: uint64(v.To), From: uint64(v.From), Term: v.Term, LogTerm: v.LogTerm, Index: v.Index,
		Entries: v.Entries, Commit: v.Commit, Snapshot: r.snapshotOf(v.Snapshot), Reject: v.Reject, RejectHint: v.RejectHint, inSteps: v,
	}
	if v.Context != "" {
		m.Context = []byte(v.Context)
	}
	return m
}

// snapshotOf returns the snapshot that raft has had, and the empty one for nil.
func (r *Ready) snapshotOf(s *view.Snapshot) raftpb.Snapshot {
	switch {
	case s == nil:
		return raftpb.Snapshot{}
	case s.Replaces != nil:
		s = s.Replaces
	}
	exact := raftpb.Snapshot{Data: s.Data, Metadata: raftpb.SnapshotMetadata{ConfState: nodefacts.ToConfState(&s.Config), Index: s.Index, Term: s.Term}}
	if r.node.IsRecorded() {
		exact.Data = unknownBytes
	}
	return exact
}

// isSameEntries reports whether two lists have the same values.
func isSameEntries(a, b []raftpb.Entry) bool {
	if len(a) > 0 && len(a) == len(b) && &a[0] == &b[0] { // the usual case, in which both are parts of one log
		return true
	}
	return slices.EqualFunc(a, b, func(a, b raftpb.Entry) bool {
		return a.Term == b.Term && a.Index == b.Index && a.Type == b.Type && string(a.Data) == string(b.Data)
	})
}
