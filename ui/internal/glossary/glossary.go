// Package glossary explains the terms of raft, each with its source.
//
// The screen registers it with package command, so "help TERM" also works in scripts.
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
	"inflights": "Inflight", "islearner": "Learner",
	"majority":         "quorum",
	"election-timeout": "election", "--election-timeout": "election",
	"heartbeat-interval": "heartbeat interval", "--heartbeat-interval": "heartbeat interval",
	"ms": "tick", "milliseconds": "tick",
	"204":      "request",
	"breached": "breach", "node.status": "Status", "wal.releaselockto": "ReleaseLockTo",
	"wal.savesnapshot": "walpb.Snapshot", "wal.validsnapshotentries": "ValidSnapshotEntries", "message.from": "message", "message.to": "message",
	"confc": "node.run", "readyc": "node.run",
	"node.step": "raft.Step", "rawnode.step": "raft.Step",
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

// inChinese has the Chinese names of terms: those of the screen, and the usual ones of terms that it keeps in English.
var inChinese = map[string]string{
	"任期": "Term", "投票": "Vote", "提交": "Commit", "应用": "Applied", "日志": "log", "条目": "entry", "索引": "Index",
	"快照": "Snapshot", "压缩": "Compacted", "心跳": "heartbeat", "选举超时": "ElectionTimeout", "消息": "message",
	"节点": "node", "多数": "quorum", "多数节点": "quorum", "投票成员": "Voters", "配置": "configuration",
	"联合配置": "joint configuration", "成员变更": "ConfChange", "提议": "proposal", "提案": "proposal", "阶段": "stage", "事件": "event",
	"预写日志": "WAL", "预写式日志": "WAL", "领导者": "leader", "跟随者": "follower", "候选人": "candidate", "候选者": "candidate",
	"学习者": "Learner", "角色": "RaftState", "法定人数": "quorum", "多数派": "quorum", "选票": "Vote", "预投票": "MsgPreVote",
	"提交索引": "Commit", "已提交": "Commit", "应用索引": "Applied", "已应用": "Applied", "日志条目": "entry", "日志压缩": "Compacted",
	"联合共识": "joint configuration", "配置变更": "ConfChange", "进度": "progress", "滴答": "tick", "步": "step", "记录": "record",
	"校验和": "checksum", "文件": "file", "键": "key", "操作": "operation", "请求": "request", "请求 ID": "serial number", "读索引": "ReadIndex",
	"线性一致": "linearizable", "线性一致性": "linearizability", "持久性": "durability", "选举安全性": "election-safety",
	"日志匹配": "log-matching", "领导者完整性": "leader-completeness", "状态机安全性": "state-machine-safety", "硬状态": "HardState",
	"空条目": "no-op entry", "脑裂": "split brain", "状态机": "state machine", "租约": "lease", "选举": "candidate",
	"软状态": "SoftState", "追加线程": "append thread", "应用线程": "apply thread",
}

// Of returns the term with that name, in upper or lower case. For a word of the paper, it returns etcd's term.
// ok is false if there is none.
func Of(name string) (t Term, ok bool) {
	if name == "Step" { // in lower case, it is a step of raftviz
		name = "raft.Step"
	}
	inPaper, _ := OfPaper(name)
	name = cmp.Or(explainedBy[strings.ToLower(name)], inChinese[name], inPaper.term, name)
	i := slices.IndexFunc(Terms, func(t Term) bool { return strings.EqualFold(t.Name, name) })
	if i < 0 {
		return Term{}, false
	}
	return Terms[i], true
}
