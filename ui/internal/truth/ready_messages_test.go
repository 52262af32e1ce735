package truth

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/say"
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
	commits := boxHasMessage(func(s *statement, m *view.Message) bool {
		return m.Type == raftpb.MsgApp && len(m.Entries) == 0 && m.Commit == s.number(0)
	})
	endsSpan := boxHasMessage(func(s *statement, m *view.Message) bool {
		n := len(m.Entries)
		return n > 0 && strings.HasSuffix(s.text(0), fmt.Sprintf("%d/%d", m.Entries[n-1].Term, m.Entries[n-1].Index))
	})
	oneEntry := fact(func(s *statement) bool {
		_, isOfALoss := s.args[0].(*say.Text) // the speaker "ready: crash" checks this text with the same format
		return isOfALoss || endsSpan.holds(s)
	})
	return checks{
		"granted": vote(false), "refused": vote(true), "rejected": rejects,
		"with entries": appends(true), "entries": appends(true), "no entries": appends(false),
		"only commit %d": commits, "commit %d": commits, "entry %s": oneEntry, "entries %s": endsSpan,
		"up to %d": boxHasMessage(func(s *statement, m *view.Message) bool {
			return m.Type == raftpb.MsgAppResp && !m.Reject && m.Index == s.number(0)
		}),
	}
}
