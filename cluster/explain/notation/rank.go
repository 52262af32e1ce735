package notation

import (
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// rank is the order in which a summary keeps its items. A lower one is more important.
type rank int

const (
	snapshotRank rank = iota
	changeRank
	refusalRank
	lossRank
	// subjectRank is for what the caption or a lesson is about. The ranks before it are the rare ones.
	subjectRank
	voteRank
	// putRank is also for other requests, and for the answers to them.
	putRank
	commitRank
	heartbeatRank
	heartbeatAnswerRank
)

// rankOfKind returns the rank of a message of which only these facts are known.
func rankOfKind(t raftpb.MessageType, rejects, mayHaveEntries bool) rank {
	if rejects {
		return refusalRank
	}
	switch t {
	case raftpb.MsgSnap:
		return snapshotRank
	case raftpb.MsgVote, raftpb.MsgVoteResp, raftpb.MsgPreVote, raftpb.MsgPreVoteResp, raftpb.MsgTimeoutNow, raftpb.MsgTransferLeader:
		return voteRank
	case raftpb.MsgHeartbeat:
		return heartbeatRank
	case raftpb.MsgHeartbeatResp:
		return heartbeatAnswerRank
	}
	if t == raftpb.MsgApp && !mayHaveEntries {
		return commitRank
	}
	return putRank
}

func rankOf(m *view.Message) rank {
	if HasChange(m.LogEntries()) {
		return changeRank
	}
	return rankOfKind(m.Type, m.Reject, m.Partial || len(m.Entries) > 0)
}

// Rank returns the place of a message in a list that a pane shortens by itself. The pane keeps the lowest ranks. isSubject is
// set if the caption is about the message. isRare reports a rank before that of such a message.
func (Writer) Rank(m *view.Message, isLost, isSubject bool) (place int, isRare bool) {
	r := rankOf(m)
	if isLost {
		r = min(r, lossRank)
	}
	if isSubject {
		r = min(r, subjectRank)
	}
	return int(r), r < subjectRank
}
