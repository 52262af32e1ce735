package logs

import (
	"os"
	"path/filepath"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/internal/open/evidence"
)

func TestLinesOfOldProgramsAreRead(t *testing.T) {
	t.Parallel()
	const etcd, pd = "2016-06-02 09:00:01.100200 I | raft: ", "2019/02/11 08:30:02.101 "
	for line, want := range map[string]struct {
		kind    evidence.Kind
		message raftpb.MessageType
	}{
		etcd + "bb [logterm: 12, index: 900, vote: 0] voted for aa [logterm: 12, index: 900] at term 13": {evidence.GrantedVote, raftpb.MsgVote},
		pd + "raft.go:857: [info] bb is starting a new election at term 7":                               {kind: evidence.StartedElection},
		pd + "raft.go:742: [info] bb [logterm: 7, index: 5200] sent MsgPreVote request to aa at term 7":  {evidence.SentVoteRequest, raftpb.MsgPreVote},
		pd + "log.go:88: [info] raft: [bb became leader at term 8]":                                      {kind: evidence.BecameLeader},
		pd + "node.go:313: [info] raft.node: bb lost leader aa at term 8":                                {kind: evidence.LostLeader},
		pd + "log.go:86: [warning] rafthttp: [peer cc became inactive]":                                  {kind: evidence.PeerInactive},
	} {
		path := filepath.Join(t.TempDir(), "a.log")
		if err := os.WriteFile(path, []byte(line+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		logs, err := ReadAll(t.Context(), path, Options{})
		if err != nil || len(logs) != 1 || len(logs[0].Lines) != 1 {
			t.Errorf("%s: got %v, %v", line, logs, err)
			continue
		}
		if l := logs[0].Lines[0]; l.Kind != want.kind || l.Message != want.message || l.Untimed {
			t.Errorf("%s: got %+v, want %+v", line, l, want)
		}
	}
}
