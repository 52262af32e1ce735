package glossary

import "strings"

// PaperWord is a name in figure 2 or figure 13 of the Raft paper.
type PaperWord struct {
	Name string
	// InEtcd is the name in the source of etcd's raft.
	InEtcd string
	// term is the name of the Term that explains it.
	term string
}

// PaperWords has the names of the paper that differ from those of etcd's raft.
var PaperWords = []PaperWord{
	{"AppendEntries", "MsgApp, MsgHeartbeat", "MsgApp"},
	{"RequestVote", "MsgVote", "MsgVote"},
	{"InstallSnapshot", "MsgSnap", "MsgSnap"},
	{"currentTerm", "HardState.Term", "Term"},
	{"votedFor", "HardState.Vote", "Vote"},
	{"commitIndex", "HardState.Commit", "Commit"},
	{"lastApplied", "Status.Applied", "Applied"},
	{"nextIndex", "Progress.Next", "Next"},
	{"matchIndex", "Progress.Match", "Match"},
	{"leaderId", "Message.From", "message"},
	{"candidateId", "Message.From", "message"},
	{"prevLogIndex", "Message.Index", "message Index"},
	{"prevLogTerm", "Message.LogTerm", "LogTerm"},
	{"lastLogIndex", "Message.Index", "message Index"},
	{"lastLogTerm", "Message.LogTerm", "LogTerm"},
	{"leaderCommit", "Message.Commit", "message Commit"},
	{"voteGranted", "Message.Reject == false", "Reject"},
	{"lastIncludedIndex", "Snapshot.Metadata.Index", "Snapshot"},
	{"lastIncludedTerm", "Snapshot.Metadata.Term", "Snapshot"},
}

// OfPaper returns the word of the paper with that name, in upper or lower case. It also accepts the forms "nextIndex[]"
// and "RequestVote RPC". ok is false if there is none.
func OfPaper(name string) (w PaperWord, ok bool) {
	name = strings.TrimSuffix(strings.TrimSuffix(strings.ToLower(name), "[]"), " rpc")
	for _, w := range PaperWords {
		if strings.EqualFold(w.Name, name) {
			return w, true
		}
	}
	return PaperWord{}, false
}
