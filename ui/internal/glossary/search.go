package glossary

import (
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// This file finds the term of the glossary that a learner means.

// learnersWords has other words for a term, separated by commas, by the term's name.
var learnersWords = map[string]string{
	"Raft":                "consensus",
	"no-op entry":         "no-op, nop, dummy, dummy entry, empty, empty entry, blank entry",
	"node":                "server, peer, member, replica",
	"RaftState":           "role, pre-candidate",
	"leader":              "master, primary, leadership",
	"candidate":           "elections, leader election",
	"Term":                "epoch",
	"Vote":                "voting, ballot",
	"Commit":              "committed, uncommitted, commitment, committed index",
	"Applied":             "apply, applied index",
	"entry":               "log entry",
	"unstable":            "not saved",
	"Index":               "log index",
	"Compacted":           "compaction, log compaction",
	"ElectionTimeout":     "election timer, timer, randomized timeout",
	"heartbeat interval":  "heartbeat timeout",
	"Transferee":          "leader transfer, leadership transfer",
	"Learner":             "non-voter, non-voting member, observer",
	"tick":                "clock, logical clock",
	"message":             "RPC",
	"MsgApp":              "append, replication, log replication, consistency check",
	"MsgAppResp":          "ack, acknowledgement, AppendEntries response, AppendEntries reply",
	"MsgVoteResp":         "RequestVote response, RequestVote reply",
	"MsgPreVote":          "pre-vote, disruptive server",
	"MsgCheckQuorum":      "check quorum, step down",
	"Ready":               "Ready loop",
	"HardState":           "persistent state, persistence",
	"SoftState":           "volatile state",
	"Inflight":            "flow control, pipelining",
	"configuration":       "membership",
	"ConfChange":          "membership change, member change, configuration change, config change, reconfiguration",
	"joint configuration": "joint, joint consensus",
	"quorum":              "minority",
	"WAL":                 "write-ahead log, stable storage",
	"state machine":       "replicated state machine, FSM, store, kv, key-value store",
	"split brain":         "network partition, stale leader",
	"safety":              "safe, safety properties, invariant",
	"liveness":            "availability, fault tolerance",
	"lease":               "lease read, leader lease",
	"ReadIndex":           "linearizable read",
	"serial number":       "idempotence, deduplication, exactly once",
	"maybeAppend":         "conflict, log conflict, truncation",
	"maybeCommit":         "figure 8, commit rule",
	"leader-completeness": "election restriction, up-to-date",
}

// fieldsOf has the fields of a type that the term with the field's name explains. Others have their own: "message Commit".
var fieldsOf = map[string]string{
	"hardstate": "term vote commit", "state": "term vote commit", "node": "term vote commit lead applied role voters learners", "entry": "term index",
	"status": "term vote commit lead raftstate applied progress", "snapshot": "metadata.index metadata.term", "metadata": "index term", "raft": "lead msgs",
	"ready": "softstate hardstate readstates committedentries messages mustsync", "softstate": "lead raftstate", "message": "logterm entries snapshot reject rejecthint context responses",
	"progress": "match next state pendingsnapshot recentactive probesent inflights islearner", "raftlog": "committed applied unstable maybeappend maybecommit",
	"confstate": "voters learners votersoutgoing learnersnext autoleave", "rd": "softstate hardstate readstates entries snapshot committedentries messages mustsync",
}

// Search is like Of, but also knows the words of learners. It ignores blanks, dots, hyphens and the s of a plural.
func Search(text string) (t Term, ok bool) {
	want := folded(text)
	isWanted := func(name string) bool { return folded(name) == want }
	if t, ok := Of(text); ok || want == "" {
		return t, ok
	}
	for _, t := range Terms {
		if isWanted(t.Name) || slices.ContainsFunc(strings.Split(learnersWords[t.Name], ","), isWanted) {
			return t, true
		}
	}
	names := say.Each(PaperWords, func(w PaperWord) string { return w.Name })
	if i := slices.IndexFunc(names, isWanted); i >= 0 {
		return Of(names[i])
	}
	if owner, name, isQualified := strings.Cut(text, "."); isQualified {
		isOfPackage := slices.Contains([]string{"raft", "raftpb", "tracker"}, owner) && name != strings.ToLower(name)
		if isOfPackage || slices.Contains(strings.Fields(fieldsOf[strings.ToLower(owner)]), strings.ToLower(name)) {
			return Search(name)
		}
		return Term{}, false
	}
	if t, ok := Of(want); ok {
		return t, true
	}
	return beginningWith(want)
}

// beginningWith returns the only term whose folded name begins with a text of some length.
func beginningWith(text string) (t Term, ok bool) {
	const minLength = 8
	found := slices.DeleteFunc(slices.Clone(Terms), func(t Term) bool { return !strings.HasPrefix(folded(t.Name), text) })
	if len(found) != 1 || len(text) < minLength {
		return Term{}, false
	}
	return found[0], true
}

var separators = strings.NewReplacer(" ", "", ".", "", "-", "", "_", "", "()", "")

// folded returns the same text for all spellings of a name.
func folded(name string) string {
	name = separators.Replace(strings.ToLower(name))
	if stem, isPlural := strings.CutSuffix(name, "ies"); isPlural {
		return stem + "y"
	}
	return strings.TrimSuffix(name, "s")
}
