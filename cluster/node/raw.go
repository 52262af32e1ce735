package node

import (
	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// rawNode is a RawNode of any version of raft. It is the only way in which a Node reaches raft. Its methods use the
// types of raft 3.5, which the WAL, rafthttp and the views use too. Each version has a file that implements it.
type rawNode interface {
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
}

// leaderForgetter is a rawNode whose version has ForgetLeader.
type leaderForgetter interface{ ForgetLeader() error }

// asyncNode is a rawNode whose version has AsyncStorageWrites.
type asyncNode interface {
	// AsyncReady is Ready for this mode. Its Messages are only those to other nodes.
	AsyncReady() (raft.Ready, storageResponses)
}

// storageResponses has the responses in the MsgStorageAppend and the MsgStorageApply of a Ready.
type storageResponses struct {
	// messages and stable are those of the MsgStorageAppend.
	messages []raftpb.Message
	stable   *view.StorageAppendResp
	// appended gives raft the MsgStorageAppendResp, if there is one. applied gives it the MsgStorageApplyResp, and is nil
	// without CommittedEntries.
	appended, applied func() error
}

// ofAppend reports whether the MsgStorageAppend has any response.
func (s *storageResponses) ofAppend() bool { return len(s.messages) > 0 || s.stable != nil }

// rawState reads the private state of a RawNode.
type rawState interface {
	// fields returns the private fields that all versions have.
	fields() internals
	// confState returns the configuration that raft uses.
	confState() raftpb.ConfState
	// progress returns what raft knows about a member of that configuration.
	progress(id view.NodeID) view.Progress
	// unstableSnapshot returns the position of the snapshot that raft does not know to be saved, 0 for none.
	unstableSnapshot() (index, term uint64)
	// newEntries returns raft's unstable entries from the first one on that log lacks. The caller must append them to log.
	newEntries(log *view.Log) []raftpb.Entry
	// nextReady describes what Ready would return now.
	nextReady() nextReady
	// entrySize returns the bytes that raft counts for an entry.
	entrySize(e *raftpb.Entry) uint64
	// repeatsReady reports whether raft returns the entries of a Ready again until Advance is called.
	repeatsReady() bool
	// isResponse reports whether Step refuses a message of this type from a node that is no member.
	isResponse(t raftpb.MessageType) bool
}

// rawReads reads the queues in which a RawNode keeps linearizable reads.
type rawReads interface {
	// readCounts returns the lengths of the queues.
	readCounts() readCounts
	// queuedRead returns the i-th of the reads that wait for a quorum, from 0.
	queuedRead(i int) read
	// confirmedReads returns the reads that raft has confirmed for the next Ready since it had these counts.
	confirmedReads(since readCounts) []read
	// round must be called before raft gets a MsgHeartbeatResp with this context. If the message confirms reads, the
	// result can be called after it.
	round(context []byte) func() quorumOfRead
	// acceptsContext reports whether a leader can receive a MsgHeartbeatResp with this context without a panic.
	acceptsContext(context []byte) bool
}

// nextReady has what the rest of raft's state does not say about the next Ready.
type nextReady struct {
	// The Ready has the SoftState and the HardState if they differ from these.
	lastSoft raft.SoftState
	lastHard raftpb.HardState
	snapshot bool
	// entries and reads are the numbers of its Entries and ReadStates.
	entries, reads int
	// Its CommittedEntries follow the index returned. It has none if holdsCommitted is set.
	returned       uint64
	holdsCommitted bool
	// withheld is the number of committed entries that raft returns only after it knows that they are saved.
	withheld uint64
	// applyingBytes is the size of the entries that raft has returned, and does not know to be applied.
	applyingBytes uint64
	// awaitsAdvance is set if the previous Ready still needs its Advance. Until then, a call of Ready panics.
	awaitsAdvance bool
	// messages is valid until the next call into raft.
	messages view.MessageCounts
}

// readCounts are the lengths of raft's queues for reads.
type readCounts struct {
	// postponed reads wait for the leader's first commit, and queued ones for a quorum.
	postponed, queued int
	// messages and states are the Messages and the ReadStates of the next Ready.
	messages, states int
}

// read is a linearizable read in one of raft's queues.
type read struct {
	index uint64
	// from is the node that has forwarded the read, 0 if the node's own client has asked.
	from    uint64
	context string
	// number counts the leader's queued reads, if its heartbeats have this number as their context. Else it is 0.
	number uint64
}

// quorumOfRead has the context of the newest confirmed read, and the nodes that have acknowledged it, in any order.
// These include the leader.
type quorumOfRead struct {
	context string
	acks    []view.NodeID
}

// messageCounter counts the messages in a queue to which raft only appends until the next Ready.
type messageCounter struct {
	counts view.MessageCounts
	// counted is the number of messages in the queue that were looked at.
	counted int
}

func (c *messageCounter) reset() { c.counts, c.counted = c.counts[:0], 0 }

// newRawNode calls NewRawNode of the node's version of raft.
func (n *Node) newRawNode(c raft.Config) (rawNode, error) {
	if n.cfg.Version == view.Raft37 {
		c.Storage = appliedStorage{c.Storage, n}
		return newRaft37(config37(c, n.cfg.Newer), func() *view.Log { return n.seen.log })
	}
	return newRaft35(c)
}
