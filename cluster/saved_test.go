package cluster_test

import (
	"testing"

	"raftviz/cluster/act"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/setting"
)

// An isolated leader saves two entries, and another leader overwrites them. Until the new entries
// are saved, the files agree with the log only up to the entry before.
func TestOverwrittenEntriesDoNotCountAsSaved(t *testing.T) {
	l := withLeader(t, nil)
	do(t, act.Isolate(l.Sim, 1))
	do(t, l.Put("x", "lost", 1))
	do(t, l.Put("y", "lost", 1))
	do(t, l.Settle())
	last := l.View().Node(1).Disk.Last
	do(t, l.Campaign(2))
	do(t, l.Settle())
	do(t, act.Heal(l.Sim))
	since := l.Len()
	do(t, act.Run(l.Sim, 2))

	steps := 0
	for i := since; i < l.Len(); i++ {
		n := l.Step(i).View.Node(1)
		if n.Log.Term(last-1) == n.Log.Term(last-2) || n.Overwritten == 0 {
			continue
		}
		steps++
		if n.Disk.Last != last || n.Saved() != last-2 {
			t.Errorf("step %d: the files agree with the log up to %d, and end at %d; want %d and %d", i, n.Saved(), n.Disk.Last, last-2, last)
		}
	}
	if steps == 0 {
		t.Error("no step has unsaved entries that overwrite saved ones")
	}
	if n := l.View().Node(1); n.Overwritten != 0 || n.Saved() != n.Log.Last() {
		t.Errorf("at the end, the files agree with the log up to %d, want %d", n.Saved(), n.Log.Last())
	}
}

func TestAReceivedSnapshotDoesNotCountAsSaved(t *testing.T) {
	l := withLeader(t, func(s *setting.Settings) { s.CatchUp = 0 })
	do(t, act.Isolate(l.Sim, 1))
	do(t, l.Put("x", "lost", 1))
	do(t, l.Put("y", "lost", 1))
	do(t, l.Campaign(2))
	do(t, l.Settle())
	do(t, act.Snapshot(l.Sim, 2, pin.Pin{}))
	do(t, act.Heal(l.Sim))
	do(t, act.Run(l.Sim, 5))

	for i := range l.Len() {
		if n := l.Step(i).View.Node(1); n.AwaitsSnapshot() {
			if n.Log.Compacted != 5 || n.Saved() != 4 {
				t.Errorf("with the snapshot at %d, the log is saved up to %d; want 5 and 4", n.Log.Compacted, n.Saved())
			}
			return
		}
	}
	t.Error("n1 has received no snapshot")
}

// A restarted node has the vote from its disk, and there is no Voted event.
func TestARestartDoesNotVote(t *testing.T) {
	l := withLeader(t, nil)
	do(t, l.Crash(2, false))
	since := l.Len()
	do(t, act.Restart(l.Sim, 2))
	if vote := l.View().Node(2).Vote; vote != 1 {
		t.Errorf("the restarted node has voted for n%d, want n1", vote)
	}
	if happened(l, since, "voted") {
		t.Error("the restart has a Voted event")
	}
}

func TestAVoteForTheSameCandidateInALaterTermIsAnEvent(t *testing.T) {
	l := withLeader(t, nil)
	do(t, l.Crash(3, false))
	do(t, l.Crash(1, false))
	do(t, act.Restart(l.Sim, 1))
	do(t, l.Settle())
	since := l.Len()
	do(t, l.Campaign(1))
	do(t, l.Settle())
	if l.View().Leader() != 1 || !happened(l, since, "voted") {
		t.Errorf("n%d leads; want n1, and a Voted event of n2", l.View().Leader())
	}
}
