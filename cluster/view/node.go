package view

import (
	"slices"

	"raftviz/cluster/rule"
	"raftviz/cluster/say"
	"raftviz/kv"
)

// Node is the state of one node after a step. If the node is down, Term, Vote, Commit, Log and Config have
// the values that a restart would read from the files. The other values of raft, such as Role, are zero.
type Node struct {
	ID NodeID
	// Up is false while the process is not running, and until the last stage of its start: see Starting.
	Up bool
	// Remote is set if the node runs in another process.
	Remote bool
	// Watched is set on a Remote node whose process sends its steps. Then all fields have their
	// usual meaning, with a delay. See Unobserved.
	Watched bool
	// Silent is set on an unobserved node that has sent nothing for two election timeouts, while
	// the local nodes expected answers from it.
	Silent bool
	// Unknown are the facts that the source of the step does not know. The fields for them are
	// zero, or empty but not nil.
	Unknown Facts
	// Removed is set once the node has applied its own removal.
	Removed bool
	// Learner is set if the node is a learner in the configuration that it has applied.
	Learner bool
	// ReadyWaiting is set if RawNode.HasReady is true and the node has taken no Ready. It is false with an
	// EmptyLoop, because the node never takes it.
	ReadyWaiting bool
	// WaitsForNil is set while the node runs but serves no clients, because its store waits for a nil
	// that ends the replay (rule.WaitForNil).
	WaitsForNil bool
	Role        Role
	// Stage is the next stage of the current Ready or of the node's start, NoStage if there is none.
	Stage Stage
	// Loop has the stages that the node runs for each Ready. A recording does not know it, and has the usual
	// loop.
	Loop Loop
	// CrashAt is the stage before which the node will crash, NoStage for none.
	CrashAt Stage
	// FailDiskAt is the stage whose next write will fail, NoStage for none.
	FailDiskAt Stage
	// Raft is the version of raft that the node runs, or ran last. It is Raft35 if the source does not know it. The field
	// fills a gap in memory.
	Raft RaftVersion
	// StalledTicks is the number of ticks until a stalled node continues, 0 if it is not stalled.
	StalledTicks int32
	// Broken are the rules that the node breaks on purpose.
	Broken rule.Set
	// ElectionElapsed, ElectionTimeout and HeartbeatElapsed are raft's timers, in ticks.
	ElectionElapsed, ElectionTimeout, HeartbeatElapsed int32
	// Overwritten is the number of entries at the end of the WAL that raft has already replaced in
	// Log. The node has not saved the new entries yet. See Saved.
	Overwritten uint32
	// Vote and Lead are 0 when there is none.
	Vote, Lead NodeID
	// Transferee is the node that leadership is being transferred to, 0 for none.
	Transferee NodeID
	// PendingConfIndex is the highest index at which a configuration change may be pending. The
	// leader refuses other changes until it has applied that index. It is 0 on other nodes.
	PendingConfIndex uint64
	Term             uint64
	// Commit is raft's commit index. Applied is the last index that the store has applied. raft
	// learns it in the advance stage.
	Commit, Applied uint64
	// Log is raft's log, including the entries that are not saved yet.
	Log *Log
	// KV is the content of the node's store.
	KV *kv.State
	// Config is the configuration that the node has applied.
	Config *Config
	// Progress is what a leader knows about each member, by ID. It is nil on other nodes.
	Progress []Progress
	// Ready is the current Ready: the node has taken it and has not run all its stages. It is nil
	// if there is none.
	Ready *Ready
	// Disk is the content of the node's files.
	Disk *Disk
	// Failure says why the node stopped with an error, nil if it did not.
	Failure *say.Text
	// Waiting describes the Ready that waits: see Outline. It is nil if none waits, and in the steps of a recording.
	// A node that lacks a call of Ready or Advance can have it without ReadyWaiting.
	Waiting *Waiting
	// Threads is set while a node with AsyncStorageWrites is up. Ready, Stage and StalledTicks are then those of raft's
	// lane.
	Threads *Threads
	// Backlog is nil unless the node is up, and in the steps of a recording.
	Backlog *Backlog
	// Kind says what the node is.
	Kind NodeKind
	// LoopAsCode is set if the node runs its Loop as the small node would: see the command "loop".
	LoopAsCode bool
	// ClockSkew is the percentage by which the node's clock is too fast. It is -100 for a stopped clock.
	ClockSkew int16
	// FsyncTicks is the time that each fsync takes. FsyncLeft is the number of ticks for which the Ready loop still waits
	// before its Stage. An append thread waits with its StalledTicks instead.
	FsyncTicks, FsyncLeft uint8
	// TicksDue is the number of ticks that raft gets before the cluster's clock moves on. They come from a fast clock, or
	// the ticker has kept one during an fsync.
	TicksDue uint8
}

// Unobserved reports whether nothing comes from the node itself: it runs in another process that sends no
// steps, or a recording has no evidence of it yet. For such a node, Up and Down are both false. Its Role,
// Term, Learner, Removed and Silent are inferred from what the other nodes know. The other fields are empty.
func (n *Node) Unobserved() bool { return n.Remote && !n.Watched || n.Unknown.Has(FactUp) }

// Starting reports whether the node's start has begun and has stages left. Then the node is not up yet, but its
// process runs.
func (n *Node) Starting() bool { return n.Stage.InStart() }

// Down reports whether the node's process does not run or is still starting. It is false for an unobserved
// node, because its state is not known.
func (n *Node) Down() bool { return !n.Up && !n.Unobserved() }

// FailureText returns Failure for a reader, nil for none. It adds a remark if the node stands for the raftexample of 2020,
// which would not have failed.
func (n *Node) FailureText() *say.Text {
	isRaftexample := n.Broken&rule.Raftexample2020 == rule.Raftexample2020
	if n.Failure == nil || !n.Disk.FailsByExtraSync || !isRaftexample {
		return n.Failure
	}
	return say.New("%s; only because of the lab's extra fsync: raftexample's wal.Save would have buffered this commit index", n.Failure)
}

// Saved returns the index of the last entry in Log that is also in the node's files. Later entries of Log are
// only in memory.
func (n *Node) Saved() uint64 {
	saved := n.Disk.Last - uint64(n.Overwritten)
	hasUnsavedSnapshot := n.Backlog != nil && n.Backlog.Snapshot && n.Disk.Snapshot < n.Log.Compacted
	if hasUnsavedSnapshot && saved == n.Log.Compacted {
		// The WAL has another entry at this index. Only its committed entries are known to agree with the snapshot.
		return min(n.Disk.Commit, saved-1)
	}
	return saved
}

// KnowsSaved reports whether Saved is exact for a node. After raft has dropped entries, the files can still have one that
// counts as overwritten.
func (v *View) KnowsSaved(n *Node) bool {
	mayBeTooLow := n.Overwritten > 0 && !v.IsRecorded() && v.Timing.Dropper != 0
	return !n.Unknown.Has(FactDisk) && !mayBeTooLow
}

// ProgressOf returns what a leader knows about a member. The result is zero, including its ID, if n does not track it.
func (n *Node) ProgressOf(id NodeID) Progress {
	for _, p := range n.Progress {
		if p.ID == id {
			return p
		}
	}
	return Progress{}
}

// NextStage names the next stage for a sentence. It is a line of a stepped program, and "unknown" for a recorded one.
func (n *Node) NextStage() any {
	if n.Kind == SteppedProgram && n.Ready != nil {
		return (&Source{File: n.Ready.Code.File, Line: n.Ready.Code.Next()}).String()
	}
	if n.Unknown.Foreign() {
		return say.Word("unknown")
	}
	return n.Stage
}

// StagesLeft returns the stages of the current Ready that have not run, nil if there is none or they are unknown.
func (n *Node) StagesLeft() []Stage {
	if n.Ready == nil || n.Ready.Foreign {
		return nil
	}
	return n.Ready.Plan[slices.Index(n.Ready.Plan, n.Stage):]
}

// Config is a raft configuration, like raftpb.ConfState.
type Config struct {
	// Voters are all voters, or the incoming half of a joint configuration.
	Voters []NodeID
	// Outgoing is the other half, empty if the configuration is not joint.
	Outgoing []NodeID
	Learners []NodeID
	// LearnersNext become learners at the end of the joint configuration.
	LearnersNext []NodeID
	// AutoLeave is set if raft ends the joint configuration by itself.
	AutoLeave bool
}

// Has reports whether a node is a voter or a learner in the configuration. In a joint configuration, it
// checks both halves.
func (c *Config) Has(id NodeID) bool {
	return c.IsVoter(id) || slices.Contains(c.Learners, id) || slices.Contains(c.LearnersNext, id)
}

// IsVoter reports whether a node is a voter. In a joint configuration, it checks both halves.
func (c *Config) IsVoter(id NodeID) bool {
	return slices.Contains(c.Voters, id) || slices.Contains(c.Outgoing, id)
}

// Joint reports whether the configuration is joint: it has incoming and outgoing voters.
func (c *Config) Joint() bool { return len(c.Outgoing) > 0 }

// Majority reports whether f is true for a majority of the voters. In a joint configuration, it must be true
// for a majority of each half.
func (c *Config) Majority(f func(NodeID) bool) bool {
	count := func(voters []NodeID) (n int) {
		for _, id := range voters {
			if f(id) {
				n++
			}
		}
		return n
	}
	return count(c.Voters) >= Quorum(len(c.Voters)) && (!c.Joint() || count(c.Outgoing) >= Quorum(len(c.Outgoing)))
}

// Quorum returns the size of the smallest majority of a number of voters.
func Quorum(voters int) int { return voters/2 + 1 }

// Progress is what a leader knows about one member: tracker.Progress.
type Progress struct {
	ID NodeID
	// State is how the leader sends entries to the member.
	State ProgressState
	// RecentActive is set if the leader has heard from the member, or has added it, since its election. With
	// CheckQuorum, the leader resets it at every election timeout. Paused is set while the leader
	// sends no entries to the member.
	RecentActive, Paused, Learner bool
	// Inflight is the number of MsgApps without an acknowledgement, in state replicate.
	Inflight    int32
	Match, Next uint64
	// PendingSnapshot is the index of the snapshot that is being sent, in state snapshot.
	PendingSnapshot uint64
}

// ProgressState is how a leader sends entries to a member: tracker.StateType.
type ProgressState uint8

const (
	StateProbe     ProgressState = iota // one MsgApp at a time, until the leader knows where the logs agree
	StateReplicate                      // MsgApps without waiting for answers
	StateSnapshot                       // nothing until the member has a snapshot
)

func (s ProgressState) String() string { return [...]string{"probe", "replicate", "snapshot"}[s] }

// Disk is the content of a node's WAL and snapshot files.
type Disk struct {
	// Last is the index of the last entry, or of the snapshot if that is newer.
	Last uint64
	// Term, Vote and Commit are the last HardState.
	Term   uint64
	Vote   NodeID
	Commit uint64
	// BufferedBytes is the size of the data in the WAL's own buffer. A crash loses it.
	BufferedBytes int
	// UnsyncedBytes is the size of the data that the node has written but not fsynced, because it
	// breaks the rule no-fsync. A power loss loses it, a crash of the process does not.
	UnsyncedBytes int
	// Snapshot is the index of the newest snapshot, 0 for none.
	Snapshot uint64
	// Killed and PowerLost are what a crash of the process and a power loss would leave. They are nil in a recording.
	// Node.Remains reads them.
	Killed, PowerLost *Remains
	// JustOpened is set until the first HardState is saved after a start. The WAL does not know its last HardState
	// then, so it fsyncs the next one.
	JustOpened bool
	// SegmentFull is set if the next save ends the WAL's segment, and therefore fsyncs.
	SegmentFull bool
	// Bootstraps is set if the node is down, and its start would write the first configuration into its empty log.
	Bootstraps bool
	// Closed is set if the node is down after an orderly stop, and not after a crash.
	Closed bool
	// FailsByExtraSync is set if the node's start has failed only because of the lab's fsync after a received snapshot.
	// That fsync has saved a commit index beyond the end of the log, which etcd's wal.Save had only buffered.
	FailsByExtraSync bool
}
