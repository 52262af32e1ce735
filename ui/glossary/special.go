package glossary

import "raftviz/cluster/say"

// specialCases says what differs for a term in another version, with a setting, or in a rare state. A lesson leaves it out.
var specialCases = map[string]say.Word{
	"Term":             "PreVote and CheckQuorum make exceptions.",
	"MsgAppResp":       "In raft 3.7, a leader also sends one to itself.",
	"MsgVoteResp":      "In raft 3.7, a candidate also sends one to itself, which counts when its vote is saved.",
	"Ready":            "With AsyncStorageWrites, it only passes on the Messages.",
	"HardState":        "With AsyncStorageWrites, only the Responses wait.",
	"Ready Entries":    "With AsyncStorageWrites, only the Responses wait.",
	"CommittedEntries": "After a restart, raft returns those after the snapshot again.",
	"advance":          "raft 3.7 counts the node's own vote and entries only then.",
	"quorum":           "In a joint configuration, it is a majority of the old voters and of the new ones.",
}

// InFull returns the explanation of the term with its special cases.
func (t Term) InFull() say.Sayer {
	if special, ok := specialCases[t.Name]; ok {
		return say.Join([]say.Word{t.Says, special}, " ")
	}
	return t.Says
}
