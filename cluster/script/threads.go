package script

import (
	"fmt"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/node"
	"raftviz/cluster/view"
)

// This file writes the messages of AsyncStorageWrites as raft's DescribeMessage does, as far as facts are concerned.

// describeThreads returns what rafttest prints about the storage messages in a step that has worked on rd.
func describeThreads(s *view.Step, before *view.Node, rd *view.Ready) string {
	switch s.Kind {
	case view.KindTake:
		return describeWork(s.Node, rd, view.AppendLane) + describeWork(s.Node, rd, view.ApplyLane)
	case view.KindResponses:
		return describeResponses(s.Node, rd, before.Threads.Responses[0].Lane, rd.OwnResponses())
	}
	lane := s.Stage.Lane()
	if stages := rd.StagesIn(lane); lane != view.RaftLane && s.Stage == stages[len(stages)-1] {
		return describeWork(s.Node, rd, lane)
	}
	return ""
}

// describeWork returns the message of a Ready for a thread with all its responses, "" if there is none.
func describeWork(id view.NodeID, rd *view.Ready, lane view.Lane) string {
	switch {
	case len(rd.StagesIn(lane)) == 0:
		return ""
	case lane == view.ApplyLane:
		return fmt.Sprintf("%d->ApplyThread MsgStorageApply Term:0 Log:0/0 %s", id, describeEntries(rd.CommittedEntries)) + describeResponses(id, rd, lane, nil)
	}
	text := fmt.Sprintf("%d->AppendThread MsgStorageAppend Term:%d Log:0/0", id, rd.Hard.Term)
	if rd.Hard.Commit != 0 {
		text += fmt.Sprintf(" Commit:%d", rd.Hard.Commit)
	}
	if rd.Hard.Vote != 0 {
		text += fmt.Sprintf(" Vote:%d", rd.Hard.Vote)
	}
	return text + " " + describeEntries(rd.Entries) + describeSnapshot(rd) + describeResponses(id, rd, lane, rd.Append.Responses)
}

// describeResponses returns some responses of a thread, and the one with which the thread reports its work.
func describeResponses(id view.NodeID, rd *view.Ready, lane view.Lane, responses []*view.Message) string {
	if lane == view.ApplyLane {
		return fmt.Sprintf("ApplyThread->%d MsgStorageApplyResp Term:0 Log:0/0 %s", id, describeEntries(rd.CommittedEntries))
	}
	var text strings.Builder
	for _, m := range responses {
		fmt.Fprintln(&text, raft.DescribeMessage(node.ToMessage(m), noData))
	}
	if r := rd.Append.Stable; r != nil {
		fmt.Fprintf(&text, "AppendThread->%d MsgStorageAppendResp Term:%d Log:%d/%d\n%s", id, r.Term, r.LogTerm, r.Index, describeSnapshot(rd))
	}
	return text.String()
}

func describeEntries(entries []raftpb.Entry) string {
	return raft.DescribeEntries(entries, noData) + "\n"
}

func describeSnapshot(rd *view.Ready) string {
	if rd.Snapshot == nil {
		return ""
	}
	return raft.DescribeSnapshot(node.ToSnapshot(rd.Snapshot)) + "\n"
}
