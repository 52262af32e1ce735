package setting

import "raftviz/cluster/view"

// The highest values of settings and of arguments of commands.
const (
	MaxTicks    = 1000          // an election timeout, or the delay of a message
	MaxEntries  = 1_000_000_000 // log entries, and the index of an entry
	MaxBytes    = 1 << 30
	MaxInflight = 100_000 // MsgApps in flight to one follower
)

// Rows has the settings in the order in which a command prints them.
var Rows = []*Row{
	{Key: "nodes", Field: "Nodes", OfLab: true, Default: 3, Min: 1, Max: view.MaxNodes, Doc: "number of nodes"},
	{Key: "seed", Field: "Seed", OfLab: true, Default: uint64(1), Doc: "determines all random choices"},
	{Key: "election", Field: "Election", Raft: "ElectionTick", Default: 10, Min: 2, Max: MaxTicks, Doc: "raft's ElectionTick"},
	{Key: "heartbeat", Field: "Heartbeat", Raft: "HeartbeatTick", Default: 1, Min: 1, Max: MaxTicks - 1, Below: "election", Doc: "raft's HeartbeatTick"},
	{Key: "prevote", Field: "PreVote", Raft: "PreVote", Default: false, Doc: "raft's PreVote"},
	{Key: "checkquorum", Field: "CheckQuorum", Raft: "CheckQuorum", Default: false, Doc: "raft's CheckQuorum"},
	{Key: "snapshot", Field: "Snapshot", OfExample: true, Default: 20, Min: 1, Max: MaxEntries, Doc: "applied entries between two snapshots"},
	{Key: "catchup", Field: "CatchUp", OfExample: true, Default: 5, Max: MaxEntries, Doc: "entries before a snapshot that stay in the log"},
	{Key: "delay", Field: "Delay", OfLab: true, Default: 0, Max: MaxTicks, Doc: "delay of messages, in ticks"},
	{Key: "index", Field: "Index", Usage: "INDEX", Min: 1, Max: MaxEntries, Doc: "index of the snapshot from which the nodes start"},
	{Key: "names", Field: "Names", OfLab: true, Usage: "alpha,beta", Doc: "names of nodes 1, 2 and so on, for commands and the screen"},
	{Key: "voters", Field: "Voters", Usage: "1,2", Doc: "voters in the snapshot from which the nodes start"},
	{Key: "learners", Field: "Learners", Usage: "3", Doc: "learners in the snapshot from which the nodes start"},
	{Key: "msgsize", Field: "MessageSize", Raft: "MaxSizePerMsg", Default: 1 << 20, Max: MaxBytes,
		Doc: "raft's MaxSizePerMsg, in bytes; 0 means one entry per MsgApp"},
	{Key: "linger", Field: "Linger", Usage: "TICKS", Default: 0, Max: MaxTicks, Doc: "how long a removed node still runs, in ticks"},
	{Key: "inflight", Field: "Inflight", Raft: "MaxInflightMsgs", Usage: "MSGS", Default: 256, Min: 1, Max: MaxInflight,
		Doc: "raft's MaxInflightMsgs, the unanswered MsgApps per follower"},
	{Key: "uncommitted", Field: "Uncommitted", Raft: "MaxUncommittedEntriesSize", Usage: "BYTES", Default: 1 << 30, Max: MaxBytes,
		Doc: "raft's MaxUncommittedEntriesSize; 0 means no limit"},
	{Key: "readonly", Field: "ReadOnly", Raft: "ReadOnlyOption", Usage: "safe|lease", Default: "safe", Choices: []string{"safe", "lease"},
		Doc: "raft's ReadOnlyOption; lease needs checkquorum=true"},
	{Key: "raft", Field: "Raft", Usage: "3.5|3.7", Doc: "the version of raft; 3.5 if it is left out"},
	{Key: "noforwarding", Field: "NoForwarding", Raft: "DisableProposalForwarding", Usage: "true|false", Doc: "raft's DisableProposalForwarding"},
	{Key: "committedsize", Field: "CommittedSize", Raft: "MaxCommittedSizePerReady", Usage: "BYTES", Max: MaxBytes,
		Doc: "raft's MaxCommittedSizePerReady; 0 means msgsize"},
	{Key: "inflightbytes", Field: "InflightBytes", Raft: "MaxInflightBytes", Usage: "BYTES", Max: MaxBytes, Since: view.Raft37,
		Doc: "raft's MaxInflightBytes, at least msgsize; 0 means no limit"},
	{Key: "stepdown", Field: "StepDown", Raft: "StepDownOnRemoval", Usage: "true|false", Since: view.Raft37, Doc: "raft's StepDownOnRemoval"},
	{Key: "novalidation", Field: "NoValidation", Raft: "DisableConfChangeValidation", Usage: "true|false", Since: view.Raft37,
		Doc: "raft's DisableConfChangeValidation"},
	{Key: "async", Field: "Async", Raft: "AsyncStorageWrites", Usage: "true|false", Since: view.Raft37,
		Doc: "raft's AsyncStorageWrites: each node has an append thread and an apply thread"},
}

// MaxCommandTicks is the most ticks that one command runs.
const MaxCommandTicks = 100_000

// LiveLogBytes is node.Config.LogBytes in a live cluster. raftexample counts only entries, so 20,000 large values stay in
// its memory.
const LiveLogBytes = 32 << 20
