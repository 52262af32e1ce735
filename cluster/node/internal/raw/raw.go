// Package raw gives the RawNodes of all versions of raft one interface, and reads their private state. It has no stages,
// files or events: package node adds them.
//
// Each call that can change a RawNode passes a boundary, which compares raft's queues before and after it. The history
// keeps the calls that have added to a Ready, so finding a cause needs no replay. Only the command "stack" replays the
// lab, to collect the stacks of one step.
//
// A [Breaker] switches off rules of the algorithm. Explanations know nothing about these rules. They ask View.RunsRaft,
// and leave out what Raft no longer guarantees.
package raw

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// Node is a RawNode of any version of raft. It is the only way in which a node reaches raft. Its methods use the
// types of raft 3.5, which the WAL, rafthttp and the views use too. Each version has a file that implements it.
type Node interface {
	// These are the methods of raft.RawNode.
	Bootstrap(peers []raft.Peer) error
	Tick()
	Campaign() error
	Step(m raftpb.Message) error
	TransferLeader(to uint64)
	ReportUnreachable(peer uint64)
	ReportSnapshot(peer uint64, status raft.SnapshotStatus)
	ApplyConfChange(cc raftpb.ConfChangeI) *raftpb.ConfState
	BasicStatus() raft.BasicStatus
	HasReady() bool
	Ready() raft.Ready
	Advance(rd raft.Ready)

	rawState
	rawReads
	rawQueues
}

// LeaderForgetter is a Node whose version has ForgetLeader.
type LeaderForgetter interface{ ForgetLeader() error }

// AsyncNode is a Node whose version has AsyncStorageWrites.
type AsyncNode interface {
	// AsyncReady is Ready for this mode. Its Messages are only those to other nodes.
	AsyncReady() (raft.Ready, StorageResponses)
}

// StorageResponses has the responses in the MsgStorageAppend and the MsgStorageApply of a Ready.
type StorageResponses struct {
	// Messages and Stable are those of the MsgStorageAppend.
	Messages []raftpb.Message
	Stable   *view.StorageAppendResp
	// Appended gives raft the MsgStorageAppendResp, if there is one. Applied gives it the MsgStorageApplyResp, and is nil
	// without CommittedEntries.
	Appended, Applied func() error
}

// OfAppend reports whether the MsgStorageAppend has any response.
func (s *StorageResponses) OfAppend() bool { return len(s.Messages) > 0 || s.Stable != nil }

// rawState reads the private state of a RawNode.
type rawState interface {
	// Fields returns the private fields that all versions have.
	Fields() Internals
	// ConfState returns the configuration that raft uses.
	ConfState() raftpb.ConfState
	// Progress returns what raft knows about a member of that configuration.
	Progress(id view.NodeID) view.Progress
	// UnstableSnapshot returns the position of the snapshot that raft does not know to be saved, 0 for none.
	UnstableSnapshot() (index, term uint64)
	// Unfinished returns the fields of view.Backlog with these names.
	Unfinished() (unstable, saving, applying uint64)
	// NewEntries returns raft's unstable entries from the first one on that log lacks. The caller must append them to log.
	NewEntries(log *view.Log) []raftpb.Entry
	// NextReady describes what Ready would return now.
	NextReady() NextReady
	// Answers returns the length of the queue that has raft's answers to vote requests and appends.
	Answers() int
	// RejectedSince returns the hint of a rejection that raft has queued since Answers had this result.
	RejectedSince(answers int) (hintTerm, hintIndex uint64, isRejected bool)
	// EntrySize returns the bytes that raft counts for an entry.
	EntrySize(e *raftpb.Entry) uint64
	// RepeatsReady reports whether raft returns the entries of a Ready again until Advance is called.
	RepeatsReady() bool
	// IsResponse reports whether Step refuses a message of this type from a node that is no member.
	IsResponse(t raftpb.MessageType) bool
}

// rawReads reads the queues in which a RawNode keeps linearizable reads.
type rawReads interface {
	// ReadCounts returns the lengths of the queues.
	ReadCounts() ReadCounts
	// QueuedRead returns the i-th of the reads that wait for a quorum, from 0.
	QueuedRead(i int) Read
	// ReadAcks returns the nodes that have acknowledged that read, in any order.
	ReadAcks(i int) []view.NodeID
	// PostponedRead returns the i-th of the reads that wait for the leader's first commit, from 0.
	PostponedRead(i int) Read
	// ConfirmedReads returns the reads that raft has confirmed for the next Ready since it had these counts.
	ConfirmedReads(since ReadCounts) []Read
	// Round must be called before raft gets a MsgHeartbeatResp with this context. If the message confirms reads, the
	// result can be called after it.
	Round(context []byte) func() QuorumOfRead
	// AcceptsContext reports whether a leader can receive a MsgHeartbeatResp with this context without a panic.
	AcceptsContext(context []byte) bool
}

// NextReady has what the rest of raft's state does not say about the next Ready.
type NextReady struct {
	// The Ready has the SoftState and the HardState if they differ from these.
	LastSoft raft.SoftState
	LastHard raftpb.HardState
	Snapshot bool
	// Entries and Reads are the numbers of its Entries and ReadStates.
	Entries, Reads int
	// Its CommittedEntries follow the index Returned. It has none if HoldsCommitted is set.
	Returned       uint64
	HoldsCommitted bool
	// Withheld is the number of committed entries that raft returns only after it knows that they are saved.
	Withheld uint64
	// ApplyingBytes is the size of the entries that raft has returned, and does not know to be applied.
	ApplyingBytes uint64
	// AwaitsAdvance is set if the previous Ready still needs its Advance. Until then, a call of Ready panics.
	AwaitsAdvance bool
	// Messages and Responses are valid until the next call into raft. Responses are those in the MsgStorageAppend.
	Messages, Responses view.MessageCounts
	// OwnResponses is the number of the responses for the node itself that Responses leaves out.
	OwnResponses int
}

// ReadCounts are the lengths of raft's queues for reads.
type ReadCounts struct {
	// Postponed reads wait for the leader's first commit, and Queued ones for a quorum.
	Postponed, Queued int
	// Messages and States are the Messages and the ReadStates of the next Ready.
	Messages, States int
}

// Read is a linearizable read in one of raft's queues.
type Read struct {
	Index uint64
	// From is the node that has forwarded the read, 0 if the node's own client has asked.
	From    uint64
	Context string
	// Number counts the leader's queued reads, if its heartbeats have this number as their context. Else it is 0.
	Number uint64
}

// QuorumOfRead has the context of the newest confirmed read, and the nodes that have acknowledged it, in any order.
// These include the leader.
type QuorumOfRead struct {
	Context string
	Acks    []view.NodeID
}

// messageCounter counts the messages in a queue to which raft only appends until the next Ready.
type messageCounter struct {
	counts view.MessageCounts
	// counted is the number of messages in the queue that were looked at. own of them are for the node itself.
	counted, own int
}

func (c *messageCounter) reset() { c.counts, c.counted, c.own = c.counts[:0], 0, 0 }
