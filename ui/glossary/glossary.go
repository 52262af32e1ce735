// Package glossary explains the terms of raft, each with its source.
package glossary

import (
	"cmp"
	"slices"
	"strings"

	"raftviz/cluster/say"
)

// Term is a term of Raft, of etcd's raft or of raftviz.
type Term struct {
	Name string
	// Says explains the term in one or two sentences.
	Says say.Word
	// Source is where the term is defined: a section of the Raft paper ("In Search of an
	// Understandable Consensus Algorithm", extended version), of Ongaro's thesis, or a file of
	// etcd.
	Source string
}

// explainedBy has words of the screen and of raft's source, in lower case, that the text about another term explains.
var explainedBy = map[string]string{
	"probe": "State", "replicate": "State", "stateprobe": "State", "statereplicate": "State", "statesnapshot": "State",
	"inflights": "Inflight",
	"probesent": "Paused", "msgappflowpaused": "Paused", "ispaused": "Paused",
	"progresstracker": "progress",
	"unstable.offset": "unstable",
	"stablesnapto":    "stableTo",
	"findconflict":    "maybeAppend",
	"committo":        "maybeCommit",
	"msgsafterappend": "msgs",
	"stepcandidate":   "stepLeader", "stepfollower": "stepLeader",
	"readindexqueue": "readOnly", "pendingreadindex": "readOnly",
	"tickelection":  "MsgHup",
	"tickheartbeat": "MsgBeat", "bcastheartbeat": "MsgBeat",
	"bcastappend": "MsgApp", "sendappend": "MsgApp",
	"becomefollower":            "follower",
	"becomecandidate":           "candidate",
	"becomeleader":              "leader",
	"leadtransferee":            "Transferee",
	"randomizedelectiontimeout": "ElectionTimeout",
	"msgstorageappend":          "append thread",
	"msgstorageapply":           "apply thread",
	"msgstorageappendresp":      "Responses",
	"msgstorageapplyresp":       "report-applied",
}

// inChinese has the terms that the Chinese screen translates. The others keep their English names there.
var inChinese = map[string]string{
	"任期": "Term", "投票": "Vote", "提交": "Commit", "应用": "Applied", "日志": "log", "条目": "entry", "索引": "Index",
	"快照": "Snapshot", "压缩": "Compacted", "心跳": "heartbeat", "选举超时": "ElectionTimeout", "消息": "message",
	"节点": "node", "多数": "quorum", "多数节点": "quorum", "投票成员": "Voters", "配置": "configuration",
	"联合配置": "joint configuration", "成员变更": "ConfChange", "提案": "proposal", "阶段": "stage", "事件": "event",
}

// Of returns the term with that name, in upper or lower case. For a word of the paper, it returns etcd's term.
// ok is false if there is none.
func Of(name string) (t Term, ok bool) {
	inPaper, _ := OfPaper(name)
	name = cmp.Or(explainedBy[strings.ToLower(name)], inChinese[name], inPaper.term, name)
	i := slices.IndexFunc(Terms, func(t Term) bool { return strings.EqualFold(t.Name, name) })
	if i < 0 {
		return Term{}, false
	}
	return Terms[i], true
}
