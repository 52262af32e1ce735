package commandtests

import (
	"strings"
	"testing"

	"raftviz/cluster/view"
)

// The lab fsyncs after a received snapshot. Only the raftexample of 2020 names this as the cause of a failure, because the
// small node has the same fsync.
func TestAFailureNamesTheExtraFsyncOnlyIfItIsTheCause(t *testing.T) {
	t.Parallel()
	const (
		led      = "cluster seed=1 catchup=0; settle; campaign 1; settle; "
		wrong    = "violate save-hardstate-before-snapshot; "
		misses   = "isolate 2; put x 1; settle; "
		newTerm  = "campaign 3; settle; snapshot 3; "
		receives = "snapshot 1; heal; until ready(2).snapshot != nil; "
		behind   = led + "raftexample 2020; " + misses + receives
		async    = "cluster seed=1 catchup=0 raft=3.7 async=true; settle; campaign 1; settle; "
	)
	for name, test := range map[string]struct {
		commands string
		want     bool
	}{
		"only the commit index is new":   {behind + "stage 2; crash 2; restart 2", true},
		"a power loss":                   {behind + "stage 2; crash 2 power; restart 2", true},
		"a second start, in stages":      {behind + "stage 2; crash 2; restart 2; restart 2 slowly; ready 2", true},
		"the start after a failed write": {led + wrong + misses + receives + "fail-disk 2 at save-snapshot; stage 2 2; restart 2", true},
		"the failed write itself":        {led + wrong + misses + receives + "fail-disk 2 at save-snapshot; stage 2 2", false},
		"the record flushes the WAL":     {behind + "stage 2 2; crash 2; restart 2", false},
		"a stop flushes the WAL":         {behind + "stage 2; stop 2; restart 2", false},
		"the term is new":                {led + wrong + misses + newTerm + "heal; send-snapshot 3->2; settle 3; deliver MsgSnap; stage 2; crash 2; restart 2", false},
		"the WAL was just opened":        {led + wrong + "stop 2; restart 2; settle; " + misses + receives + "stage 2; crash 2; restart 2", false},
		"raft requires the fsync":        {async + wrong + misses + "snapshot 1; heal; crash 2 at save-snapshot; run 5; restart 2", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := playLines(t, test.commands)
			n := l.View().Node(2)
			if n.Failure == nil {
				t.Fatal("n2 has not failed")
			}
			if n.Disk.FailsByExtraSync != test.want {
				t.Errorf("FailsByExtraSync is %v", !test.want)
			}
			isNamed := test.want && strings.Contains(test.commands, "raftexample 2020")
			_, stop := l.Kept().Last(l.Len()-1, func(_ int, e *view.Event) bool { return e.Kind == view.Stopped })
			for _, text := range []string{n.FailureText().String(), stop.Reason.String()} {
				if strings.Contains(text, "the lab's extra fsync") != isNamed {
					t.Errorf("n2 has stopped with %q; want the extra fsync in it: %v", text, isNamed)
				}
			}
			if strings.Contains(n.Failure.String(), "fsync") {
				t.Errorf("the failure is %q, but saved sessions and conditions need raft's own text", n.Failure)
			}
		})
	}
}
