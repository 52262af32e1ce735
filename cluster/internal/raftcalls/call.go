// Package raftcalls has the calls into raft as data. Package raw observes them, the history keeps them, and the packages
// readycause and stack explain them.
package raftcalls

import (
	"encoding/binary"
	"unique"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Method is a function of raft that can change a RawNode.
type Method uint8

// The methods. StorageAppendResp and StorageApplyResp are Step with a message whose type raft 3.5 lacks.
const (
	NewRawNode Method = iota
	Bootstrap
	Tick
	Campaign
	Step
	TransferLeader
	ForgetLeader
	ReportUnreachable
	ReportSnapshot
	ApplyConfChange
	Ready
	Advance
	StorageAppendResp
	StorageApplyResp
)

func (m Method) String() string {
	return [...]string{
		"NewRawNode", "Bootstrap", "Tick", "Campaign", "Step", "TransferLeader", "ForgetLeader", "ReportUnreachable",
		"ReportSnapshot", "ApplyConfChange", "Ready", "Advance", "MsgStorageAppendResp", "MsgStorageApplyResp",
	}[m]
}

// Call is one call into the raft of a node.
type Call struct {
	Node   view.NodeID
	Method Method
	// Type is that of the message, if Method is Step.
	Type raftpb.MessageType
	Added
}

// Added is the difference between the waiting Ready after a call and the one before it.
type Added struct {
	// Entries were appended to the log. Committed are the entries that raft can now return as CommittedEntries.
	Entries, Committed Range
	// Messages includes the responses of raft 3.7 to its own node.
	Messages Envelopes
	// Reads is the number of ReadStates.
	Reads                int32
	Soft, Hard, Snapshot bool
}

// Range has Count indexes from First on. The empty Range is the zero value.
type Range struct{ First, Count uint64 }

// Between returns the indexes after one index up to another.
func Between(after, last uint64) Range {
	if last <= after {
		return Range{}
	}
	return Range{after + 1, last - after}
}

// Has reports whether an index is in the range.
func (r Range) Has(index uint64) bool { return index >= r.First && index-r.First < r.Count }

// moved adds a number to the indexes. The sum can wrap around.
func (r Range) moved(by uint64) Range {
	if r.Count > 0 {
		r.First += by
	}
	return r
}

// Envelope has the type and the receiver of a message.
type Envelope struct {
	Type raftpb.MessageType
	To   view.NodeID
}

// Envelopes is a list. It is encoded as a string, so that calls can be compared and shared.
type Envelopes string

// Append appends the encoding of e to that of a list.
func (e Envelope) Append(list []byte) []byte {
	return binary.AppendUvarint(append(list, byte(e.Type)), uint64(e.To))
}

// All decodes the list.
func (es Envelopes) All() (all []Envelope) {
	for rest := []byte(es); len(rest) > 0; {
		to, size := binary.Uvarint(rest[1:])
		all = append(all, Envelope{raftpb.MessageType(rest[0]), view.NodeID(to)})
		rest = rest[1+size:]
	}
	return all
}

// Packed is a call in 16 bytes. Its indexes are relative to those of its node after the step, so the calls of all puts
// share a few values.
type Packed struct {
	Step int
	call unique.Handle[Call]
}

// Pack packs a call. v is the view after its step.
func Pack(c Call, v *view.View) Packed {
	if n := v.Node(c.Node); n != nil {
		c.Entries, c.Committed = c.Entries.moved(-n.Log.Last()), c.Committed.moved(-n.Commit)
	}
	return Packed{v.Step, unique.Make(c)}
}

// Unpack is the inverse of Pack.
func (p Packed) Unpack(v *view.View) Call {
	c := p.call.Value()
	if n := v.Node(c.Node); n != nil {
		c.Entries, c.Committed = c.Entries.moved(n.Log.Last()), c.Committed.moved(n.Commit)
	}
	return c
}
