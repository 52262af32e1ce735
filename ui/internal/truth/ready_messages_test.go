package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/view"
)

// boxHasMessage returns the check of a word about a message of the Ready in the box, which is taken or waits.
func boxHasMessage(fits func(s *statement, m *view.Message) bool) check {
	return prediction(func(s *statement) bool {
		rd := s.lastReady().Ready
		namesTaken := func(row string) bool {
			beforeCause, _, _ := strings.Cut(row, "cause:") // the cause of a waiting Ready can be the previous one
			return strings.Contains(beforeCause, "Ready #")
		}
		if !slices.ContainsFunc(s.rowsWith(""), namesTaken) {
			rd = s.takenNext()
		}
		s.void = rd == nil // the node cannot take it now
		return !s.void && slices.ContainsFunc(slices.Concat(rd.Messages, rd.PeerResponses()), func(m *view.Message) bool { return fits(s, m) })
	})
}

func readyMessageChecks() checks {
	vote := func(reject bool) check {
		return boxHasMessage(func(_ *statement, m *view.Message) bool {
			return (m.Type == raftpb.MsgVoteResp || m.Type == raftpb.MsgPreVoteResp) && m.Reject == reject
		})
	}
	appends := func(entries bool) check {
		return boxHasMessage(func(_ *statement, m *view.Message) bool {
			return m.Type == raftpb.MsgApp && len(m.Entries) > 0 == entries
		})
	}
	rejects := boxHasMessage(func(_ *statement, m *view.Message) bool { return m.Reject })
	ofIndex := func(index func(m *view.Message) uint64) check { // busy_test.go checks the other end of a range, and the messages between
		return boxHasMessage(func(s *statement, m *view.Message) bool {
			ends := strings.Split(s.text(0), "…")
			return ends[len(ends)-1] == fmt.Sprint(index(m))
		})
	}
	return checks{
		"granted": vote(false), "rejected": rejects, "with entries": appends(true), "no entries": appends(false),
		"commit %s": ofIndex(func(m *view.Message) uint64 { return m.Commit }), "up to %s": ofIndex(func(m *view.Message) uint64 { return m.Index }),
	}
}
