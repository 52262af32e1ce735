// Package evidence has the types for the evidence of a real cluster: the log files and the data directories of its
// members. Package logs reads log files, package datadir reads data directories, and package load reads both.
// Package diagnose explains what went wrong in the cluster. Package replay turns the evidence into a recording, and
// package copies starts a lab from the data directories.
//
// Times are nanoseconds since 1970 in UTC, as time.Time.UnixNano returns them. Zero means that the time is unknown.
package evidence

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/kv"
)

// Evidence is everything that was read of one cluster. It is immutable.
type Evidence struct {
	// Cluster is etcd's ID of the cluster, 0 if it is unknown.
	Cluster uint64
	// Members has all members that the files mention. They are sorted by name. Members without a name come last,
	// and are sorted by ID.
	Members []*Member
	// Files are all files that were read.
	Files []*File
	// Lines are the lines of all logs. The lines of one member are in the order in which it wrote them. The line
	// about a received message comes after the line about sending it, even if the clocks of the hosts differ.
	Lines []Line
	// Problems say what could not be read, and which evidence is missing.
	Problems []Problem
	// Program is nil if no recording was read. Members has only what the other files mention.
	Program *Program
	// Twins has the processes and data directories that have the ID of another one.
	Twins []repair.Twin
}

// Member returns the member with this ID, nil if there is none.
func (e *Evidence) Member(id view.NodeID) *Member {
	for _, m := range e.Members {
		if m.ID == id {
			return m
		}
	}
	return nil
}

// Newest returns the data of the member that knows the highest committed index, nil if there is no data.
func (e *Evidence) Newest() (newest *Data) {
	for _, m := range e.Members {
		if m.Data != nil && (newest == nil || m.Data.Committed() > newest.Committed()) {
			newest = m.Data
		}
	}
	return newest
}

// Source returns the place of a line.
func (e *Evidence) Source(l *Line) view.Source {
	return view.Source{File: e.Files[l.File].Path, Line: int(l.Number), Offset: l.Offset}
}

// Names returns the names of the members that have one.
func (e *Evidence) Names() view.Names {
	names := view.Names{}
	if e.Program != nil {
		maps.Copy(names, e.Program.Steps.View().Names)
	}
	for _, m := range e.Members {
		if m.Name != "" && names[m.ID] == "" {
			names[m.ID] = m.Name
		}
	}
	return names
}

// Member is one member of the cluster.
type Member struct {
	ID view.NodeID
	// Name is the member's name in etcd, "" if it is unknown.
	Name string
	// HasLog is set if a log file of the member was read.
	HasLog bool
	// Data is the content of its data directory, nil if none was read.
	Data *Data
	// ClockAhead is the smallest time in nanoseconds by which the clock of the member's host must be ahead of the
	// other clocks. It is negative for a clock that is behind, and 0 if the clocks agree with the order of the
	// messages. Line.Time is not corrected by it.
	ClockAhead int64
}

// File is a file that was read.
type File struct {
	// Path is the path that the user gave. For a file in a directory, it begins with the given path of the directory.
	Path string
	// Content is the path of the plain text, in which Line.Offset is valid. It is a temporary file if the log is
	// compressed or comes from standard input. Otherwise it is the same as Path.
	Content string
	// Member is the member that wrote the file. It is 0 if the file does not say which member wrote it, or if it has
	// the lines of several members.
	Member view.NodeID
	Bytes  int64
	// Lines is the number of lines of a log file, 0 for other files.
	Lines int
	// Understood is the number of lines with a known message.
	Understood int
	// First and Last are the times of the first and the last line of a log file.
	First, Last int64
	// LastOffset is the position of the last line of a log file in bytes.
	LastOffset int64
	// LastNumber is the number of that line. It differs from Lines if the file is an export, or has several hosts.
	LastNumber int
	// Harmless is the number of warnings that are not kept, because healthy members write them too. FirstHarmless is the
	// number of the first one's line.
	Harmless, FirstHarmless int
	// LastWarning is the time of the last line with the level warn, also of one that is not kept.
	LastWarning int64
	// UnassignedEnd is the time of the last line about the end of a process that was left out, because several members
	// can have written it. It is 0 for none.
	UnassignedEnd int64
	// OtherProgram is set if a line shows that the program is not etcd, such as one of raftexample.
	OtherProgram bool
}

// Problem says what could not be read, or which evidence is missing.
type Problem struct {
	// File is the path of the file, "" if the problem concerns no single file.
	File string
	// Offset is the position in the file in bytes.
	Offset int64
	Text   *say.Text
	// Member is the member whose data directory has the file, 0 for other files.
	Member view.NodeID
	// Unusable is set if the member cannot start from its files because of the problem.
	Unusable bool
}

// Line is a line of a log file that is about raft, or that can explain an election. Other lines are not kept. The
// text of a line is not kept either. logs.Text reads it again from the file.
type Line struct {
	// Time is the time in the log, by the clock of the member's host. Some formats have only
	// seconds.
	Time int64
	// Offset is the position of the line in its file in bytes. For a compressed file, it is the
	// position in the unpacked content.
	Offset int64
	// Took is a duration in nanoseconds. Its meaning depends on the Kind.
	Took int64
	// Term, LogTerm, Index and Count depend on the Kind.
	Term, LogTerm, Index, Count uint64
	// Member is the member that wrote the line, Peer the other member that it concerns.
	Member, Peer view.NodeID
	// Number is the number of the line in its file, from 1.
	Number int32
	// File is the index of the file in Evidence.Files.
	File int32
	Kind Kind
	// Detail is one of the further kinds, or NoKind. See What.
	Detail Kind
	// Untimed is set if the line has no timestamp. Time then comes from an earlier line.
	Untimed bool
	// Message is the type of the message, for the kinds that have one.
	Message raftpb.MessageType
	// Text has details that the other fields cannot hold. It is nil for most lines.
	Text *Text
}

// What returns the Kind of the line, or its Detail if it has no Kind.
func (l *Line) What() Kind {
	if l.Kind == NoKind {
		return l.Detail
	}
	return l.Kind
}

// Text has the details of a line that are texts or lists.
type Text struct {
	// Reason is an error or a reason, as the line has it.
	Reason string
	// Name is the name of a member.
	Name string
	// Version is the version of etcd.
	Version string
	// Token is the value of --initial-cluster-token, PreVote that of --pre-vote: "true" or "false". They are "" if the
	// line does not say them.
	Token, PreVote string
	// Addresses are the peer URLs of an added member, the host of a refused connection, or the members of the first
	// configuration: "alpha=http://…,beta=http://…".
	Addresses string
	// Advertised has the peer URLs with which a process was started.
	Advertised string
	// ClientURLs has the client URLs that a process advertises, with commas between them.
	ClientURLs string
	// DataDir is the data directory with which a process was started, and WALDir its --wal-dir.
	DataDir, WALDir string
	// Initialized is set if the process found files of a member there.
	Initialized bool
	// Port is ClientPort or PeerPort for a refused connection, "" if the line does not say it.
	Port string
	// Config is the configuration of a line of kind SwitchedConfig or Created.
	Config *view.Config
	// Cluster and OtherCluster are IDs of clusters.
	Cluster, OtherCluster uint64
}

// The values of Text.Port.
const (
	ClientPort = "client"
	PeerPort   = "peer"
)

// InactivePeer is the Text.Reason of a DroppedMessage whose receiver had no connection.
const InactivePeer = "the peer is not active"

// IsClosed reports whether the error of a connection means that no process was at the other end: the connection was
// closed or refused. A timeout does not prove this.
func IsClosed(reason string) bool {
	return slices.ContainsFunc([]string{"EOF", "reset", "refused", "broken pipe"}, func(part string) bool { return strings.Contains(reason, part) })
}

// Kind is the kind of a line.
type Kind uint8

// The kinds of lines. The comments say which fields a line has in addition to Time, Member and its place in the
// file. Lines without a comment have no other fields.
const (
	NoKind Kind = iota

	// Lines of raft.

	Created        // raft was created: Term, Index is the last index, LogTerm its term, Count is the commit index.
	BecameFollower // Term
	BecamePreCandidate
	BecameCandidate
	BecameLeader
	StartedElection  // Term. The member has heard nothing from a leader for an election timeout.
	SentVoteRequest  // Message is MsgVote or MsgPreVote, Peer, Term, and LogTerm, Index of its own last entry.
	GrantedVote      // Message is MsgVote or MsgPreVote, Peer asked for it, Term, and LogTerm, Index of its own last entry.
	RejectedVote     // As GrantedVote.
	IgnoredVote      // Message, Peer and Term as in GrantedVote. The leader's lease has not expired. Count is the number of remaining ticks.
	ReceivedVote     // Message is MsgVoteResp or MsgPreVoteResp of Peer, Term.
	ReceivedNoVote   // The same, but Peer has rejected.
	CountedVotes     // Message, Count is the number of votes, Index the number of rejections.
	HigherTerm       // Message of Peer has the higher term LogTerm. Term is the member's own term.
	LowerTerm        // Message of Peer has the lower term LogTerm, and was ignored. Term is the member's own term.
	ElectedLeader    // Peer is the leader of Term. The member knew none before.
	ChangedLeader    // Peer is the leader of Term. The member knew another one before, whose ID is Index.
	LostLeader       // Peer was the leader of Term. The member knows none now.
	SteppedDown      // The leader has not heard from a quorum for an election timeout.
	TransferBegan    // The leader begins to transfer the leadership to Peer. Term.
	TransferAsked    // The member received MsgTimeoutNow from Peer and starts an election. Term.
	SwitchedConfig   // Text.Config is the new configuration.
	DroppedProposal  // There is no leader at Term.
	RestoredSnapshot // The member restored the snapshot of LogTerm, Index from the leader.
	CommitLost       // Panic: the leader says that Index is committed, but the last index is Count.
	ReplacedEntries  // Entries from Index on were replaced by the leader's. They had LogTerm, the new ones have Term.
	CannotCampaign   // The member must not start an election: it is not a voter, or it has to apply a configuration change first.
	MissedTick       // raft's loop was blocked for so long that it missed ticks.

	// Lines of etcd about time and the disk.

	SlowDisk      // An fsync of the WAL took Took.
	SlowApply     // Applying a request took Took.
	SlowHeartbeat // The leader sent a heartbeat to Peer late, by Took. Peer is 0 if the line does not name it.
	ClockDiffers  // The clock of Peer differs by Took.

	// Lines of etcd about connections.

	PeerActive         // The connection to Peer works.
	PeerInactive       // The connection to Peer does not work: Text.Reason.
	StreamLost         // A stream from Peer broke: Text.Reason.
	StreamEstablished  // A stream with Peer was established.
	PeerUnreachable    // The prober cannot reach Peer: Text.Reason.
	WrongCluster       // Peer is a member of the cluster Text.OtherCluster, and the member of Text.Cluster.
	UnknownPeer        // Peer asked for a stream, but the member does not know it. A member that stops knows no peers either.
	RemovedPeer        // Peer asked for a stream or a vote, but was removed from the cluster.
	RejectedConnection // A TLS connection from the host Text.Addresses failed: Text.Reason, Text.Port.
	DroppedMessage     // A message to or from Peer was dropped, because the buffer was full.

	// Lines of etcd about the start and the end of a process, and about the members of the cluster.

	Starting      // The process starts: Text.Name, Text.Version, Text.Addresses, Text.Advertised, Text.Token, Text.PreVote, Text.DataDir, Text.Initialized. Took is the election timeout, and Count the quota of the database in bytes; 0 is unknown.
	StartedMember // The member starts for the first time: Text.Cluster.
	Restarted     // The member starts from its files: Text.Cluster, Index is the commit index.
	ForcedNew     // As Restarted, but the member starts alone as a new cluster (--force-new-cluster). Index includes the entries that remove the others.
	Stopping      // The process was asked to stop.
	Stopped       // The process has stopped after it was asked to.
	Signal        // The process received the signal Text.Reason.
	Panicked      // The process panicked or ended with a fatal error: Text.Reason.
	Exited        // systemd says that the process has ended: Text.Reason is its status, such as 9/KILL.
	SelfRemoved   // The member found out that it was removed from the cluster.
	AddedMember   // Peer was added to the cluster: Text.Addresses. Count is 1 for a learner.
	RemovedMember // Peer was removed from the cluster.
	NotPublished  // After its start, the member could not announce its name and address through raft: Text.Reason.
	Named         // Text.Name is the name of the member.
	SavedSnapshot // The member saved a snapshot at Index.
	NoSpace       // The database is full: Text.Reason.
	AlarmRaised   // An alarm was raised for Peer: Text.Reason is NOSPACE or CORRUPT.
	endOfKinds
)

// Kinds is the number of kinds. The kinds are 0..Kinds-1.
const Kinds = int(endOfKinds)

// The further kinds. They are only in Line.Detail, so that Line.Kind is always less than Kinds.
const (
	Launched        Kind = endOfKinds + iota // The process begins: etcd opens its ports, and raftexample its WAL. This comes before Starting.
	SimpleTokens                             // The only warning that nearly each start writes exactly once.
	BadFlags                                 // With Kind Panicked: the process ended while it read its flags.
	Blocked                                  // The start does not go on: Text.Reason.
	Revision                                 // The database has the revision Index when it is opened.
	NoLeader                                 // A read failed, because there is no leader at Term.
	CutVote                                  // The member answered a request for a vote, but the rest of the line is cut off.
	Promoted                                 // The learner Peer became a voter.
	Compacted                                // The revisions before Index were removed, which needed Took. Count is the size of the database in bytes, 0 if unknown.
	Defragmented                             // The database was defragmented, which needed Took. It then had Count bytes, and Index fewer than before. 0 is unknown for Took and Count.
	AlarmActive                              // A request or a health check failed because of the alarm Text.Reason.
	AlarmDisarmed                            // The alarm Text.Reason was disarmed.
	HashDiffers                              // The leader found that its data differs from that of Peer, and raises the alarm CORRUPT.
	UnknownError                             // An error with an unknown message: Text.Reason. Index is equal for errors that differ only in numbers.
	SlowRead                                 // A linearizable read still waits for the leader's answer.
	ReadTimedOut                             // Such a read got no answer at all.
	CutConfig                                // The member switched to another configuration, but the rest of the line is cut off.
	ServerStops                              // The server begins to stop. A program that embeds etcd can lack Signal and Stopping.
	Advertises                               // The process has the peer URLs Text.Advertised. Since etcd 3.5, Starting has them.
	StoredMember                             // The files of the member have the peer URLs Text.Addresses for Peer.
	UpdatedMember                            // The peer URLs of Peer were changed to Text.Addresses.
	Defragmenting                            // A defragmentation begins.
	WrongVersion                             // The version of the cluster is too high or too low for the process: Text.Reason is "high" or "low".
	Discarded                                // Before a ForcedNew, the member dropped Count entries that it did not know to be committed.
	RejectedEntries                          // Peer rejected the leader's entries after Index.
	Ended                                    // A supervisor says that the process has ended, but not why.
	OtherRaftLine                            // Another message of raft, or of etcd in JSON. It is kept only as the first line of a log.
	AlarmReported                            // An unknown message, perhaps of another program, has etcd's words for the active alarm Text.Reason.
	Replaying                                // The start has reached the point at which etcd applies its old entries again. Text.Version can be set.
	SnapshotSent                             // The leader has sent its snapshot at Index to Peer.
	SnapshotNotSent                          // It has failed to do so: Text.Reason.
	SnapshotArrives                          // The member begins to receive the snapshot at Index from Peer.
	SnapshotArrived                          // It has saved that snapshot. The download needed Took for Count bytes; 0 is unknown.
	TransferEnded                            // etcd has handed the leadership over to Peer, which needed Took.
)

// Merged reports whether the lines of this kind that a member writes within one second are merged into one. Such
// lines can be very frequent. Count is then the number of merged lines, and Took is their longest duration.
func (k Kind) Merged() bool {
	switch k {
	case DroppedProposal, SlowApply, SlowHeartbeat, ClockDiffers, PeerUnreachable, WrongCluster, UnknownPeer,
		RemovedPeer, DroppedMessage, RejectedConnection, NotPublished, NoLeader, AlarmActive, AlarmReported, UnknownError, SlowRead, ReadTimedOut,
		RejectedEntries:
		return true
	}
	return false
}

// Data is the content of a member's data directory. Nothing in the directory was changed.
type Data struct {
	// Dir is the path of the directory. It begins with the path that the user gave.
	Dir string
	// Program is "etcd", "raftexample" or "raftviz".
	Program string
	// Member and Cluster are the IDs in the WAL's metadata. raftviz writes only the ID of the member. raftexample
	// writes no IDs, so Member is the number at the end of the directory's name. Cluster is 0 for both.
	Member  view.NodeID
	Cluster uint64
	// Records are the records of the WAL in the order in which they were written. A record can replace entries of
	// earlier records.
	Records []Record
	// Log is the raft log that the member would have after a restart. It can also have older entries, from before
	// the snapshot, if the WAL still has them.
	Log *view.Log
	// Hard is the last HardState.
	Hard raftpb.HardState
	// Snapshot is the newest snapshot with a record in the WAL. Its Data is empty.
	Snapshot *view.Snapshot
	// Applied is the last index that was applied to the database, 0 if it is unknown. It can be higher than
	// Hard.Commit. raftexample and raftviz have no database. For them, it is the index of the snapshot.
	Applied uint64
	// Config is the configuration after all entries up to max(Hard.Commit, Applied), nil if it is
	// unknown.
	Config *view.Config
	// Unusable is set if the member cannot start from the files, because they are damaged. Evidence.Problems says
	// why.
	Unusable bool
	// Names has the names of the members that the files mention.
	Names view.Names
	// Keys is the content of the database after the entry Applied, nil if it could not be read. It has the sizes of
	// the values instead of the values, unless the user wants to see them: see kv.Hide.
	Keys *kv.State
	// Damage is the first problem that made the files Unusable.
	Damage *say.Text
	// Etcd is nil for the files of other programs.
	Etcd *repair.Files
	// First is the configuration before index 1, nil if it is unknown. It is empty if the first entries add the members.
	First *view.Config
}

// CannotStart says why the member cannot start from the files, nil if nothing is known to prevent it.
func (d *Data) CannotStart() *say.Text {
	switch {
	case d.Unusable:
		return cmp.Or(d.Damage, say.New("its files are damaged"))
	case d.Hard.Commit > d.Log.Last():
		return say.New("The log ends at index %d, but the member knew that %d is committed. Entries are lost.", d.Log.Last(), d.Hard.Commit)
	}
	return nil
}

// Committed returns the last index that the member knew to be committed. If etcd's database is lost, the snapshot files show
// how far it had come, even if the WAL is cut off before them.
func (d *Data) Committed() uint64 {
	committed := max(d.Hard.Commit, d.Applied)
	if f := d.Etcd; f != nil && len(f.Sums) == 0 && len(f.SnapshotFiles) > 0 {
		return max(committed, f.SnapshotFiles[len(f.SnapshotFiles)-1].Index)
	}
	return committed
}

// Record has the entries and the HardState that one call of the WAL's Save wrote, or it is a snapshot record. If a
// call saves no HardState, its entries are in the record of the next call, because the WAL does not separate them.
type Record struct {
	// Entries are the saved entries, nil for none. Records share their memory.
	Entries []raftpb.Entry
	// Hard is the saved HardState. It is empty if it was not saved (raft.IsEmptyHardState).
	Hard raftpb.HardState
	// SnapshotTerm and SnapshotIndex are the position of a snapshot record, 0 for none.
	SnapshotTerm, SnapshotIndex uint64
	// File is the index of the WAL file in Evidence.Files, Offset the position in it in bytes.
	File   int32
	Offset int64
}
