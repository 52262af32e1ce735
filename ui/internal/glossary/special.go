package glossary

import "raftviz/cluster/say"

// specialCases says what differs for a term in another version, with a setting, or in a rare state. For a field of a
// Ready, it also says with which others the field comes. A lesson leaves it out.
var specialCases = map[string]say.Word{
	"Term":               "PreVote and CheckQuorum make exceptions. A new cluster begins in term 1 without an election.",
	"MsgAppResp":         "With PreVote or CheckQuorum, it also answers a heartbeat or a MsgApp of an old term, and then only tells the newer term. In raft 3.7, a leader also sends one to itself.",
	"MsgVoteResp":        "In raft 3.7, a candidate also sends one to itself, which counts when its vote is saved.",
	"Ready":              "With AsyncStorageWrites, it only passes on the Messages.",
	"HardState":          "It can come without Entries, and a Snapshot always comes with one. With AsyncStorageWrites, only the Responses wait.",
	"Ready Entries":      "They always come with MustSync. They can come without a HardState, and with a Snapshot. A leader may send while it saves them, as etcd does. With AsyncStorageWrites, only the Responses wait.",
	"CommittedEntries":   "After a restart, raft returns those after the snapshot again. They can come without a HardState. An entry can be in Entries and in CommittedEntries of one Ready, except with AsyncStorageWrites.",
	"advance":            "raft 3.7 counts the node's own vote and entries only then.",
	"quorum":             "In a joint configuration, it is a majority of the old voters and of the new ones.",
	"disk Snapshot":      "A newer file can exist. A start ignores it if the WAL has no record of it, or has a lower commit index.",
	"RecentActive":       "Other messages do not count. In that check, the leader counts itself as active.",
	"heartbeat":          "A heartbeat of an old term resets no timer. The setting \"cluster heartbeat=1\" is the number of ticks between heartbeats. raftexample has 1. etcd always uses 1, and --heartbeat-interval is the length of its tick: 100 ms by default.",
	"election":           "In etcd, it is --election-timeout divided by --heartbeat-interval: by default 1000 ms / 100 ms = 10 ticks.",
	"heartbeat interval": "etcd always uses 1, and --heartbeat-interval is the length of its tick: 100 ms by default.",
	"tick":               "A tick is 100 ms in raftexample. In etcd, it is --heartbeat-interval, which is 100 ms by default.",
	"MsgHeartbeat":       "A heartbeat of an old term resets no timer.",
	"ElectionElapsed":    "A new term also resets the count, even if the node refuses its vote. So do a voter's timeout, a won or lost election, and the start of a transfer.",
	"disk HardState":     "The node also fsyncs if the Ready has a snapshot or, with AsyncStorageWrites, if Responses wait for the write.",
	"record":             "A start opens the WAL at the record of a snapshot. raft must not start from a snapshot file that has none.",
	"save-wal":           "With AsyncStorageWrites, each write with Responses needs an fsync.",
	"MustSync":           "It always comes with Entries or a HardState. A Snapshot does not set it. With AsyncStorageWrites, each write with Responses needs an fsync.",
	"ReadIndex":          "A new leader postpones a read until it has committed an entry of its term, and uses the commit index of that moment. A leader that is the only voter does not wait.",
	"follower":           "Only a voter starts an election, and not before it has applied a received snapshot or a committed configuration change.",
	"ElectionTimeout":    "Only a voter starts an election, and not before it has applied a received snapshot or a committed configuration change.",
	"MsgTimeoutNow":      "Only a voter starts an election, and not before it has applied a received snapshot or a committed configuration change.",
	"Commit":             "Voters that join later may still lack the entry. After a restart, the commit index can be lower than before.",
	"MsgPreVoteResp":     "In raft 3.7, a pre-candidate also sends one to itself.",
	"no-op entry":        "MemoryStorage has another dummy entry, which only holds the position before its first entry.",
	"tickc":              "A loop that ticks and handles Readies in one select gives raft no ticks during a slow Ready.",
	"Snapshot":           "In a Ready, it always comes with a HardState, because raft accepts only a snapshot that raises the commit index. A later MsgApp can add Entries to that Ready. Only raft 3.5 can also add CommittedEntries.",
	"Ready Snapshot":     "In a Ready, it always comes with a HardState, because raft accepts only a snapshot that raises the commit index. A later MsgApp can add Entries to that Ready. Only raft 3.5 can also add CommittedEntries.",
	"Entries":            "In a Ready, they always come with MustSync. They can come without a HardState, and with a Snapshot.",
	"SoftState":          "It can be the only field of a Ready, as when a leader steps down in its own term.",
	"ReadStates":         "They can be the only field of a Ready. They can also come with CommittedEntries, or before the Ready that has their index.",
	"Messages":           "They can be the only field of a Ready, as with heartbeats.",
	"StartNode":          "All first members need the same list of peers, in the same order. StartNode writes a committed entry of term 1 for each peer. With different lists, the logs can differ at the same term and index, and no leader repairs that.",
	"Applied":            "The exception is a store on disk after a restart, because a crash can lose the commit index.",
	"State":              "The wait also ends if the application reports that it could not send the snapshot.",
}

// InFull returns the explanation of the term with its special cases.
func (t Term) InFull() say.Sayer {
	if special, ok := specialCases[t.Name]; ok {
		return say.Join([]say.Word{t.Says, special}, " ")
	}
	return t.Says
}
