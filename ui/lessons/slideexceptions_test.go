package lessons

import "strings"

// exception lets the text of a slide name an item that its picture lacks. The item "answer" lets the picture of an open
// question have the words of the right option.
type exception struct{ slide, item string }

// exceptionsByReason has the items of each slide, below the reason for them.
var exceptionsByReason = map[string]map[string]string{
	"is about to be sent": {
		"clients 1": "MsgProp", "election 5": "MsgVoteResp", "prevote 4": "MsgPreVote",
		"prevote 10": "MsgTimeoutNow", "replication 6": "MsgApp", "save-before-send 9": "MsgAppResp",
	},
	"is about to be appended": {
		"crash 6": "2/7", "figure8 5": "4/8", "reads 7": "3/9", "replication 2": "2/4", "replication 3": "2/5",
	},
	"is about to be called": {
		"snapshot 2": "publish trigger-snapshot",
	},
	"is a setting, and the picture has its result": {
		"crash 7": "Config.Applied", "crash 7 after": "Config.Applied",
		"practice-restarts 4": "Config.Applied", "practice-restarts 4 after": "Config.Applied",
		"practice-restarts 6": "Config.Applied", "practice-restarts 6 after": "Config.Applied",
		"practice-restarts 8": "Config.Applied", "practice-restarts 8 after": "Config.Applied",
	},
	"is the name of a field, which the empty box has for each question": {"practice-elections 4": "answer", "practice-replication 7": "answer"},
	"is lost or replaced, and the picture shows that it is gone": {
		"crash 11 after": "2/5 2/6", "find-the-bug 8": "MsgSnap",
		"ready 4 after": "SoftState MsgVote", "shape 11 after": "2/6", "snapshot 10 after": "MsgSnap",
	},
	"is the moment of a crash, and the picture has its result": {
		"crash 8": "publish", "nil 13": "HardState", "save-before-send 4": "save-wal", "save-before-send 6": "save-wal",
	},
	"is over, and the picture has its result": {
		"async 5 after": "MsgStorageApply", "async 9": "MsgVote", "crash 3 after": "MustSync", "find-the-bug 8 after": "MsgSnap",
		"ready 7 after": "Entries MustSync", "replication 7 after": "MsgApp",
		"snapshot 12 after": "ReportSnapshot",
	},
	"does not happen here, as the text says": {
		"async 4 after": "MsgAppResp", "async 5 after": "Advance", "find-the-bug 1 after": "HardState",
	},
	"is part of a rule or a summary, which is about no moment": {
		"async 10": "Advance", "confstate 6": "ApplyConfChange MsgSnap Storage.Snapshot", "confstate 10": "MsgSnap", "crash 13": "MustSync",
		"figure8 15": "MsgApp", "find-the-bug 11": "Advance ReadIndex", "reads 5 after": "ReadStates", "reads 11": "ReadIndex",
		"replication 11": "MsgApp", "save-before-send 1": "HardState", "save-before-send 12": "MsgApp", "snapshot 13": "MsgApp MsgSnap publish",
		"versions 9": "Advance",
	},
	"is the goal of a task": {
		"replication 12": "MsgApp", "replication 12 after": "MsgApp", "snapshot 14": "MsgSnap",
	},
	"is in the source of etcd or raftexample, which the text quotes": {
		"read-raftexample 6": "errorC", "read-raftexample 6 after": "errorC",
		"read-raftexample 16": "lastIndex MsgSnap",
		"figure8 7":           "commitTo maxIndex maybeCommit", "loop 6": "raft.Node raft.RawNode", "members 13 after": "stopWithDelay",
		"minority 11 after": "Propose",
		"reads 10":          "linearizableReadLoop",
	},
	"is an index here, and not the call": {
		"minority 6 after": "ReadIndex", "reads 3 after": "ReadIndex", "reads 5": "ReadIndex",
		"reads 6": "ReadIndex", "reads 6 after": "ReadIndex", "reads 7 after": "ReadIndex", "reads 8 after": "ReadIndex",
		"reads 10": "ReadIndex",
	},
	"is the name of a node or a line of the loop, which the picture always has": {
		"election 3": "answer", "five-minutes 5": "answer", "prevote 9": "answer", "versions 2": "answer",
	},
	"is the value of an earlier put, and says nothing about the result": {
		"nil 11": "answer", "reads 5": "answer", "reads 9": "answer",
	},
}

// listExceptions returns the reason for each exception.
func listExceptions() map[exception]string {
	all := map[exception]string{}
	for reason, slides := range exceptionsByReason {
		for slide, items := range slides {
			for item := range strings.FieldsSeq(items) {
				all[exception{slide, item}] = reason
			}
		}
	}
	return all
}
