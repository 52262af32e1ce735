package rule

import "raftviz/cluster/say"

// description has the texts of a rule, which the methods of Rule return.
type description struct {
	name                  string
	summary, effect, text say.Word
	against               Obligation
	// Only the rules of the algorithm have these.
	section, settings string
}

// descriptions has one row for each rule. The row of None is empty.
var descriptions = [count]description{
	SendBeforeSave: {
		name:    "send-before-save",
		against: SaveBeforeSend,
		summary: "sends the messages of a Ready before it saves anything",
		effect:  "violates election-safety",
		text: "The send stage runs first. A node must not send a message before the latest HardState and the entries are " +
			"on disk (Ready.Messages in raft/node.go), because a vote or an acknowledgement is a promise. Step 2 of " +
			"raft/doc.go allows sending while the entries of the same Ready are saved, but that is not safe for an " +
			"acknowledgement. If the node crashes after it has sent the message and before it has saved, it forgets the " +
			"promise. It can then vote a second time in the same term, so that two nodes lead the term. Or it lacks an " +
			"entry that the leader counted when it committed the entry.",
	},
	SaveHardStateBeforeSnapshot: {
		name:    "save-hardstate-before-snapshot",
		against: SaveInOrder,
		summary: "saves the HardState before the snapshot of the same Ready",
		effect:  `the node cannot restart: "state.commit is out of range"`,
		text: "The save-wal stage runs before save-snapshot. A snapshot from the leader comes with a commit index, and " +
			"only the snapshot has the entries up to this index. If the node crashes between the two stages, the " +
			"commit index in its HardState is beyond the end of its log. raft then refuses to start (loadState in " +
			"raft/raft.go). raftexample has this bug up to etcd 3.5, and step 1 of raft's README gives the same order. " +
			"But if only the commit index is new, wal.Save just buffers the HardState, and raftexample survives this " +
			"crash. The lab and the small node fail then too, because they fsync after a snapshot.",
	},
	SnapshotRecordBeforeFile: {
		name:    "snapshot-record-before-file",
		against: SaveInOrder,
		summary: "writes the WAL's record of a snapshot before the snapshot file",
		effect:  "with a received snapshot, the node cannot restart, because the file is missing",
		text: "The save-snapshot stage writes only the record in the WAL, and the apply-snapshot stage writes the file. " +
			"If the node crashes between the two, the WAL has a record of a snapshot that does not exist. An older " +
			"snapshot does not help, because no log has the entries between the two snapshots. So the node cannot " +
			"start. A node's own snapshot does no such harm, because its WAL has these entries. raftexample had this bug. etcd writes the file first: after a crash there is at worst a file that " +
			"nobody reads (SaveSnap in server/etcdserver/storage.go).",
	},
	ForgetHardState: {
		name:    "forget-hardstate",
		against: SaveBeforeAdvance,
		summary: "writes only entries to the WAL, and never the HardState",
		effect:  "violates election-safety",
		text: "The save-wal stage does not write the HardState. A node must save the term, the vote and the commit index " +
			"whenever they are in a Ready (raft/doc.go, step 1). Term and vote belong to the state that Raft keeps on " +
			"stable storage (Raft, figure 2). After a restart, the node does not know that it has voted, and it can " +
			"vote a second time in the same term.",
	},
	NoFsync: {
		name:    "no-fsync",
		against: SaveBeforeAdvance,
		summary: "never calls fsync, so a loss of power destroys saved data",
		effect:  "violates durability, leader-completeness and state-machine-safety",
		text: "The node writes its data to the operating system, but never calls fsync, also not for snapshot files. " +
			"Ready.MustSync says when a write must be synchronous: when entries, term or vote have changed (MustSync " +
			"in raft/node.go). If only the process is killed, nothing is lost, so tests with kill -9 do not find this " +
			"bug. After a power loss, the node has forgotten entries and votes that it had confirmed. If a quorum " +
			"loses power, writes are lost that clients believe to be done.",
	},
	ForgetVoteOnRestart: {
		name:    "forget-vote-on-restart",
		against: KeepPromises,
		summary: "gives raft a HardState without the vote after a restart",
		effect:  "violates election-safety",
		text: "After a restart, raft gets a HardState without the vote. Storage.InitialState must return the HardState " +
			"that was saved (raft/storage.go). The node knows the term, but not that it has voted in it. So a second " +
			"candidate can get its vote in the same term, and two nodes lead the term. raftexample had this bug in a " +
			"larger form: it did not restore the HardState at all.",
	},
	LoadNewestSnapshot: {
		name:    "load-newest-snapshot",
		summary: "loads the newest snapshot file into the store, even an invalid one",
		effect:  "violates state-machine-safety",
		text: "After a restart, raft starts from the newest snapshot with a valid record in the WAL, but the store loads " +
			"the newest file. The two differ if the node crashed after it wrote the file and before it saved the " +
			"commit index (ValidSnapshotEntries in etcd's wal package, LoadNewestAvailable in its snap package). The " +
			"node then applies old entries to newer content. raftexample still has this bug.",
	},
	LoadSnapshotLate: {
		name:    "load-snapshot-late",
		summary: "loads the snapshot into the store after it replays the log, not before",
		effect:  "violates state-machine-safety",
		text: "After a restart, raft returns only the entries after the snapshot (newLogWithSize in raft/log.go), so the " +
			"store must start with the snapshot. Here the store starts empty, and loads the snapshot after the last " +
			"entry of the WAL. So the snapshot undoes the writes of these entries. raftexample had this bug, because " +
			"one nil value meant both \"the replay is done\" and \"load the snapshot\".",
	},
	WaitForNil: {
		name:    "wait-for-nil",
		summary: "starts like raftexample up to etcd 3.4: serves only after a nil",
		effect:  "violates state-machine-safety",
		text: "The load-store stage does what newKVStore did in raftexample up to etcd 3.4 (contrib/raftexample/kvstore.go). " +
			"The store starts empty and reads commitC. The raft goroutine sends a nil after the last entry of the WAL, " +
			"or at once if the WAL has none. The HTTP server starts only when newKVStore has returned. But the store " +
			"also takes a nil as \"load the snapshot\", if there is a snapshot file. It then waits for another nil. So " +
			"a node that restarts with a snapshot never serves clients, and the snapshot replaces newer values.",
	},
	PublishBeforeSave: {
		name:    "publish-before-save",
		against: SaveBeforeApply,
		summary: "applies entries and answers clients before it saves them",
		effect:  "violates durability",
		text: "The publish stage runs before save-wal. A store on disk can then be ahead of the log after a crash, and raft panics at " +
			"\"restart N applied=store\". With a store that is only in memory, this order does no harm on a follower, because a quorum has saved an " +
			"entry before raft commits it. But a single member is its own quorum: raft commits its entry at once, and one Ready asks both to " +
			"save and to apply it. If the node applies the entry first, the client learns that the write is done. If the node then crashes before it " +
			"saves the entry, the write is lost. etcd 3.5 had this bug: it passed the entries to its applier before it called Save " +
			"(server/etcdserver/raft.go). From raft 3.6 on, a node counts its own entry only at Advance, so it cannot lose that write.",
	},
	ApplyBeforeCommit: {
		name:    "apply-before-commit",
		against: ApplyInOrder,
		summary: "applies saved entries as leader, before a quorum has them",
		effect:  "violates durability and state-machine-safety",
		text: "On a leader, the publish stage applies all entries in its log, committed or not, and answers the clients. " +
			"A node may apply only Ready.CommittedEntries (raft/node.go), because a write is done only when a quorum " +
			"has its entry. A leader that is cut off then acknowledges writes that no other node has, and the next " +
			"leader replaces them.",
	},
	ApplyUncommittedEntries: {
		name:    "apply-uncommitted-entries",
		against: ApplyInOrder,
		summary: "applies the Entries of a Ready instead of its CommittedEntries",
		effect:  "violates state-machine-safety",
		text: "The publish stage applies the entries that a Ready asks to save, not the committed ones (raft/doc.go, " +
			"step 3). A follower then shows data that no quorum has accepted. If another leader replaces these " +
			"entries, the follower has applied entries that the other nodes never apply. raftexample had this bug: it " +
			"published rd.Entries.",
	},
	ReorderApply: {
		name:    "reorder-apply",
		against: ApplyInOrder,
		summary: "applies the committed entries of a Ready in reverse order",
		effect:  "violates state-machine-safety",
		text: "The publish stage applies the newest entry first. A node must apply entries in the order in which Ready " +
			"returns them (raft/doc.go, step 4). Stores are equal only because they apply equal logs in the same order " +
			"(Raft, section 5.3). If a Ready has two puts of one key, this node keeps the older value.",
	},
	DropConfChangeApply: {
		name:    "drop-confchange-apply",
		against: ApplyConfChanges,
		summary: "does not call ApplyConfChange for committed configuration changes",
		effect:  "violates state-machine-safety and election-safety",
		text: "The publish stage does not call ApplyConfChange. A node must call it for each change that it does not " +
			"reject (Node.ApplyConfChange in raft/node.go), because etcd's raft uses a new configuration only from " +
			"then on. The node still counts votes with the old configuration. For example, the other nodes need three " +
			"votes of five, but this node needs two of three. So both halves of a partition can elect a leader. " +
			"raftexample had a weaker form of this bug: it ignored the ConfState that the call returns.",
	},
	SnapshotBeforeApply: {
		name:    "snapshot-before-apply",
		against: SnapshotApplied,
		summary: "labels a snapshot with an index that it has not applied yet",
		effect:  "violates state-machine-safety",
		text: "The trigger-snapshot stage runs before publish, and labels the snapshot with the index that publish will " +
			"reach. A snapshot must be the state after all entries up to its index (MemoryStorage.CreateSnapshot in " +
			"raft/storage.go). The damage appears only after a restart: the last writes are neither in the snapshot " +
			"nor in the log after it. raftexample had this bug: it took the snapshot before it had applied the " +
			"published entries.",
	},
	SkipAdvance: {
		name:    "skip-advance",
		against: AdvanceEach,
		summary: "never calls Advance, so raft returns each Ready again",
		effect:  "violates state-machine-safety",
		text: "The node leaves out the advance stage. It must call RawNode.Advance after each Ready (RawNode.Ready in " +
			"raft/rawnode.go). Without this call, raft assumes that the node has saved and applied nothing, and the next " +
			"Ready has the same entries. To save them again does no harm, but to apply them again does. raftexample uses " +
			"raft.Node, which would return no further Ready at all (Node.Advance in raft/node.go).",
	},
	SkipSnapshotConfState: {
		name:    "skip-snapshot-confstate",
		summary: "sends a MsgSnap with the old ConfState of the last snapshot",
		effect:  "a node that joined after the last snapshot stays empty",
		text: "raft makes a MsgSnap from the result of Storage.Snapshot: the last snapshot, with the configuration of " +
			"that time. If a node has joined since then, it is not in this configuration, and ignores the snapshot " +
			"(restore in raft/raft.go). The leader then sends the same snapshot again. No safety property is violated, " +
			"but the new member stays empty. raftexample had this bug.",
	},
	NoReportSnapshot: {
		name:    "no-report-snapshot",
		summary: "never reports to raft whether a MsgSnap arrived",
		effect:  "the follower's progress stays in StateSnapshot",
		text: "While a snapshot is in flight to a follower, raft sends the follower no entries. The node must report " +
			"to raft if the snapshot fails (Node.ReportSnapshot in raft/node.go). If the MsgSnap is lost and there is " +
			"no report, the follower's progress stays in StateSnapshot as long as this leader leads. No safety " +
			"property is violated, but the follower gets no entries. raftexample had this bug: its ReportUnreachable " +
			"and ReportSnapshot did nothing.",
	},
	RespondBeforeSave: {
		name:    "respond-before-save",
		against: SaveBeforeRespond,
		summary: "delivers the responses of a MsgStorageAppend before it saves",
		effect:  "violates leader-completeness and durability",
		text: "This rule needs async=true. The append thread adds the data to MemoryStorage, delivers the responses, and " +
			"only then writes to the disk. All writes of a MsgStorageAppend must be durable before its responses are " +
			"delivered (Config.AsyncStorageWrites in raft/raft.go), because they are the node's votes and " +
			"acknowledgements. If the node crashes in between, it forgets a vote, or lacks an entry that the leader has " +
			"counted.",
	},
	VoteForAnyLog: {
		name:    "vote-for-any-log",
		section: "5.4.1",
		summary: "votes for a candidate without comparing their logs",
		effect:  "violates leader-completeness and durability",
		text: "A voter must refuse a candidate whose log is older than its own (isUpToDate in raft/log.go). A quorum has " +
			"each committed entry, so a candidate without it cannot win. Here that candidate wins, and then tries to " +
			"replace the entry.",
	},
	LongestLogWins: {
		name:    "longest-log-wins",
		section: "5.4.1",
		summary: "compares only the lengths of the logs when it votes",
		effect:  "violates leader-completeness and durability",
		text: "A voter must compare the terms of the last entries first, and the lengths only if the terms are equal " +
			"(isUpToDate in raft/log.go). A leader that is cut off can append many entries that are never committed. Here " +
			"its long log wins against a shorter one with committed entries. A log of the same length is enough, " +
			"because a voter only refuses a shorter one.",
	},
	VoteTwice: {
		name:    "vote-twice",
		section: "5.2",
		summary: "votes for more than one candidate in a term",
		effect:  "violates election-safety",
		text: "A node has one vote in each term (canVote in raft/raft.go). Any two quorums share a node, so only one " +
			"candidate can win. Here the shared node votes for both candidates, and both lead the same term.",
	},
	MinorityElect: {
		name:    "minority-elect",
		section: "5.2",
		summary: "wins an election with one vote less than a quorum",
		effect:  "violates election-safety",
		text: "A candidate needs the votes of a majority (VoteResult in raft/quorum/majority.go), because any two " +
			"majorities share a node. Here two of five votes are enough, or the candidate's own vote in a cluster of " +
			"three. So both sides of a partition can elect a leader for the same term.",
	},
	NoConsistencyCheck: {
		name:    "no-consistency-check",
		section: "5.3",
		summary: "appends entries without comparing the term of the previous entry",
		effect:  "violates log-matching",
		text: "A MsgApp has the index and the term of the entry before the new ones. A follower must reject it unless it " +
			"has that entry (maybeAppend in raft/log.go). Here any entry at that index is enough. So the follower keeps " +
			"an entry of a deposed leader, and later applies it. It still rejects a MsgApp that would leave a gap.",
	},
	AlwaysTruncate: {
		name:    "always-truncate",
		section: "5.3",
		summary: "cuts its log after the entries of a MsgApp, even without a conflict",
		effect:  "violates durability, or raft panics: \"tocommit is out of range\"",
		text: "A follower may remove entries only if they conflict with new ones (findConflict in raft/log.go). Here a late " +
			"copy of an old MsgApp removes entries that the follower has acknowledged, and that the leader has counted. A " +
			"MsgApp cuts nothing if it is empty or begins below the commit index.",
	},
	AcceptOldTerm: {
		name:    "accept-old-term",
		section: "5.1",
		summary: "accepts a MsgApp from the leader of an older term",
		effect:  "violates durability and leader-completeness",
		text: "A node must not accept a message from an older term (Step in raft/raft.go). Here a late MsgApp of a deposed " +
			"leader replaces entries of the new leader. These can be committed before the follower knows it. A leader " +
			"still ignores such a message.",
	},
	CommitOldTerm: {
		name:     "commit-old-term",
		section:  "5.4.2",
		settings: "msgsize=0",
		summary:  "commits an entry of an older term as soon as a quorum has it",
		effect:   "violates leader-completeness",
		text: "A leader may count the copies only for an entry of its own term (maybeCommit in raft/log.go). An older entry " +
			"is not safe on a quorum: a node whose last entry has a higher term can still win, and replace it (Raft, " +
			"figure 8). With msgsize=0 each MsgApp has one entry. Otherwise the leader's no-op entry travels with the old " +
			"one, and protects it.",
	},
	FixedTimeout: {
		name:     "fixed-timeout",
		section:  "5.2",
		settings: "delay=1",
		summary:  "always uses the shortest election timeout instead of a random one",
		effect:   "the votes are split again and again, so no leader is elected",
		text: "Each node draws a random election timeout (resetRandomizedElectionTimeout in raft/raft.go), so that one of " +
			"them usually campaigns first. Here nodes whose timers start together campaign in the same tick, and each " +
			"votes for itself. No safety property is violated.",
	},
}
