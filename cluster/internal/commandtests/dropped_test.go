package commandtests

import (
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// askForPosition returns the end of the log of n2 as its raft reports it in a request for votes.
func askForPosition(t *testing.T, l *cluster.Lab) raftlog.Position {
	t.Helper()
	for _, line := range []string{"campaign 2", "ready 2"} {
		do(t, playLine(t, l, line))
	}
	for _, m := range l.View().Messages {
		if m.From == 2 && m.Type == raftpb.MsgVote {
			return raftlog.At(m.LogTerm, m.Index)
		}
	}
	t.Fatal("n2 has not asked for votes")
	return raftlog.Position{}
}

func TestTheLogOfAViewLacksWhatRaftHasDropped(t *testing.T) {
	t.Parallel()
	const (
		led      = "; settle; campaign 1; settle; "
		noAppend = "loop 2 save-snapshot save-wal apply-snapshot send publish trigger-snapshot advance as-code; "
		saves    = "put x 1 nowait; ready 1; deliver 1->2; ready 2"
		conflict = "campaign 2; settle; isolate 2; put x 1 via 2 nowait; settle; campaign 1; settle; " + noAppend +
			"heal; isolate 3; tick 1; until entry(2, 6)?.term == 4; ready 2"
	)
	for name, c := range map[string]struct {
		commands string
		want     raftlog.Position
		saved    uint64
	}{
		"raft 3.5":               {"cluster" + led + noAppend + saves, raftlog.At(2, 4), 4},
		"raft 3.7":               {"cluster raft=3.7" + led + noAppend + saves, raftlog.At(2, 4), 4},
		"an older entry is back": {"cluster" + led + conflict, raftlog.At(3, 6), 5},
		"a restart reads it":     {"cluster" + led + noAppend + saves + "; stop 2; restart 2; loop 2 default; settle 2", raftlog.At(2, 5), 5},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := playLines(t, c.commands)
			n := l.View().Node(2)
			shown := raftlog.At(n.Log.Term(n.Log.Last()), n.Log.Last())
			if ofRaft := askForPosition(t, l); shown != ofRaft || shown != c.want {
				t.Errorf("the view's log ends at %v and raft's at %v, want %v", shown, ofRaft, c.want)
			}
			if n.Saved() != c.saved || n.StorageLast() != c.want.Index {
				t.Errorf("index %d is saved and %d is stored, want %d and %d", n.Saved(), n.StorageLast(), c.saved, c.want.Index)
			}
		})
	}
}

func TestTheLogOfAViewFollowsRaftAfterADrop(t *testing.T) {
	t.Parallel()
	const (
		drops = "cluster; settle; loop all save-wal send publish advance as-code; campaign 1; settle"
		lags  = "cluster; settle; campaign 1; settle; isolate 2; put a 1; settle; put b 2; settle; snapshot 1; compact 1 6; " +
			"loop 2 save-snapshot save-wal append-storage send advance as-code; heal; tick 1; until node(2).first > 1"
	)
	for name, c := range map[string]struct {
		commands    string
		id          view.NodeID
		first, last uint64
	}{
		"the leader has dropped its entry": {drops, 1, 1, 3},
		"it appends at that index again":   {drops + "; put x 1 via 1 nowait", 1, 1, 4},
		"a snapshot before Advance":        {lags, 2, 7, 6},
		"a snapshot after Advance":         {lags + "; ready 2", 2, 1, 4},
	} {
		log := playLines(t, c.commands).View().Node(c.id).Log
		if log.First() != c.first || log.Last() != c.last {
			t.Errorf("%s: the log has %d to %d, want %d to %d", name, log.First(), log.Last(), c.first, c.last)
		}
	}
}
