package raftexample

// configFields describes raft.Config, with the values that startRaft sets.
var configFields = NameSection{Title: "raft.Config", Names: []Identifier{
	{
		Name: "raft.Config",
		Does: "has the settings of one raft node. `startRaft` fills it, and gives it to `StartNode` or `RestartNode`.",
	},
	{
		Name: "Config.ID",
		Does: "identifies the node in its cluster, and cannot be 0. raftexample sets it to `id`.",
	},
	{
		Name: "Config.ElectionTick", Try: ":cluster election=20",
		Does: "is the shortest election timeout, in ticks. Each node chooses a timeout below twice this value. raftexample sets 10.",
	},
	{
		Name: "Config.HeartbeatTick", Try: ":cluster heartbeat=3",
		Does: "is the number of ticks between two heartbeats of a leader. raftexample sets 1.",
	},
	{
		Name: "Config.Storage",
		Does: "gives raft the saved entries, the HardState and the snapshot. raft only reads it. raftexample sets it to `raftStorage`.",
	},
	{
		Name: "Config.Applied",
		Does: "is the last index that the program has applied before a restart. raftexample leaves it 0, so raft returns all committed entries after the snapshot again. " +
			"raft panics if it is above the commit index on disk, or below the snapshot. " +
			"etcd leaves this 0 and skips its puts. etcd 3.5 and 3.6 call `ApplyConfChange` again; 3.7 builds the ConfState from its database, and skips that call up to its consistent index. " +
			"`restart 2 applied=store` tries a store on disk, and docs/loops.md has its rules.",
	},
	{
		Name: "Config.MaxSizePerMsg", Try: ":cluster msgsize=0",
		Does: "limits the bytes of the entries in one MsgApp. One entry is always allowed. raftexample sets 1 MiB.",
	},
	{
		Name: "Config.MaxCommittedSizePerReady", Versions: "≥ 3.4", Try: ":cluster committedsize=1",
		Does: "limits the bytes of the committed entries that raft hands out at a time. raftexample leaves it 0, which means `MaxSizePerMsg`.",
	},
	{
		Name: "Config.MaxUncommittedEntriesSize", Versions: "≥ 3.4", Try: ":cluster uncommitted=100",
		Does: "limits the bytes of a leader's uncommitted entries. The leader drops further proposals. 0 means no limit, and raftexample sets 1 GiB.",
	},
	{
		Name: "Config.MaxInflightMsgs", Try: ":cluster inflight=1",
		Does: "limits the MsgApps with entries that a follower has not answered yet. raftexample sets 256.",
	},
	{
		Name: "Config.MaxInflightBytes", Versions: "≥ 3.6", Try: ":cluster raft=3.7 msgsize=100 inflightbytes=100",
		Does: "limits the bytes of the entries that a follower has not answered yet. raftexample leaves it 0, which means no limit.",
	},
	{
		Name: "Config.CheckQuorum", Try: ":cluster checkquorum=true",
		Does: "makes a leader step down if it hears from no quorum for an election timeout. It is off in raftexample.",
	},
	{
		Name: "Config.PreVote", Try: ":cluster prevote=true",
		Does: "makes a node ask whether it can win an election, before it raises its term. It is off in raftexample.",
	},
	{
		Name: "Config.ReadOnlyOption", Try: ":cluster checkquorum=true readonly=lease",
		Does: "says how a leader confirms a ReadIndex: with a quorum, which is the default, or with its lease",
	},
	{
		Name: "Config.Logger",
		Does: "gets the lines that raft logs. raftexample keeps the default, which writes to standard error.",
	},
	{
		Name: "Config.TraceLogger", Versions: "≥ 3.6",
		Does: "gets raft's changes of state, for a comparison with its formal specification. It needs the build tag `with_tla`.",
	},
	{
		Name: "Config.DisableProposalForwarding", Try: ":cluster noforwarding=true",
		Does: "makes a follower drop a proposal instead of sending it to the leader. It is off in raftexample.",
	},
	{
		Name: "Config.DisableConfChangeValidation", Versions: "≥ 3.6", Try: ":cluster raft=3.7 novalidation=true",
		Does: "lets a leader append a membership change without checks, even while another one is pending. It is off in raftexample.",
	},
	{
		Name: "Config.StepDownOnRemoval", Versions: "≥ 3.6", Try: ":cluster raft=3.7 stepdown=true",
		Does: "makes a leader step down when it is removed or becomes a learner. It is off in raftexample.",
	},
	{
		Name: "Config.AsyncStorageWrites", Versions: "≥ 3.6", Try: ":cluster raft=3.7 async=true",
		Does: "makes raft hand out the saving and the applying as messages for two threads. It is off in raftexample.",
	},
}}

// entryTypes describes the types of package raftpb that publishEntries tells apart.
var entryTypes = NameSection{Title: "Types of entries and changes", Names: []Identifier{
	{
		Name: "EntryType", Of: "raftpb",
		Does: "says what an entry has: `EntryNormal`, `EntryConfChange` or `EntryConfChangeV2`",
	},
	{
		Name: "EntryNormal", Of: "raftpb", Try: ":put x 1",
		Does: "is the type of an entry with data of the program, such as a put. A new leader appends a no-op, which `publishEntries` skips.",
	},
	{
		Name: "EntryConfChange", Of: "raftpb", Try: ":add 4",
		Does: "is the type of an entry with a ConfChange, which changes one member. `publishEntries` gives it to `ApplyConfChange`.",
	},
	{
		Name: "EntryConfChangeV2", Of: "raftpb", Versions: "≥ 3.4", Try: ":change +4 -3",
		Does: "is the type of an entry with a `ConfChangeV2`. raftexample neither proposes nor applies it.",
	},
	{
		Name: "ConfChangeV2", Of: "raftpb", Versions: "≥ 3.4", Try: ":change +4 -3",
		Does: "can change several members at once, through a joint configuration. An empty one ends the joint configuration.",
	},
	{
		Name: "ConfChangeType", Of: "raftpb",
		Does: "says what a change does: `ConfChangeAddNode`, `ConfChangeAddLearnerNode`, `ConfChangeRemoveNode` or `ConfChangeUpdateNode`",
	},
	{
		Name: "ConfChangeAddNode", Of: "raftpb", Try: ":add 4",
		Does: "adds a voter, or promotes a learner. raftexample proposes it for a POST, with the member's URL as `Context`.",
	},
	{
		Name: "ConfChangeAddLearnerNode", Of: "raftpb", Versions: "≥ 3.3", Try: ":add 4 learner",
		Does: "adds a learner, or makes a voter a learner. raftexample does not propose it.",
	},
	{
		Name: "ConfChangeRemoveNode", Of: "raftpb", Try: ":remove 3",
		Does: "removes a member. raftexample proposes it for a DELETE.",
	},
	{
		Name: "ConfChangeUpdateNode", Of: "raftpb",
		Does: "changes nothing in raft. etcd uses it for new URLs of a member, and raftexample does not propose it.",
	},
}}
