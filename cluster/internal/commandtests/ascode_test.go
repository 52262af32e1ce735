package commandtests

import (
	"fmt"
	"strings"
	"testing"
)

func TestALoopWithAsCodeHasNoGuardOfTheLab(t *testing.T) {
	t.Parallel()
	const (
		led       = "cluster snapshot=4 catchup=0; settle; campaign 1; settle; "
		noAdvance = "loop 2 save-wal append-storage send publish as-code; "
		early     = "loop 2 trigger-snapshot save-snapshot save-wal apply-snapshot append-storage send publish advance as-code; "
	)
	for name, test := range map[string]struct{ commands, want string }{
		"no Ready before Advance":      {led + noAdvance + "put x 1; run 3", "applied=4 snapshot=0 ready=false"},
		"the same on raft 3.7":         {"cluster raft=3.7; settle; campaign 1; settle; " + noAdvance + "put x 1; run 3", "applied=4 snapshot=0 ready=false"},
		"the same after a restart":     {led + noAdvance + "stop 2; restart 2; settle; put x 1; run 3", "applied=4 snapshot=0 ready=false"},
		"Advance is back":              {led + noAdvance + "put x 1; run 3; loop 2 default; settle", "applied=5"},
		"Advance is back in the Ready": {led + noAdvance + "put x 1; ready 1; deliver 1->2; stage 2; loop 2 default; settle", "applied=5"},
		"Advance before Append":        {led + "loop 2 save-wal advance append-storage send publish as-code; put x 1; settle", "applied=5"},
		"publish after a gap": {
			led + "loop 2 save-wal append-storage send advance; fill 1; settle; loop 2 default as-code; fill 1; settle", "applied=6",
		},
		"a broken rule keeps its effect":          {led + "loop 2 default as-code; violate snapshot-before-apply on 2; fill 1; settle", "applied=5 snapshot=5"},
		"a user takes the planned snapshot":       {led + early + "put x 1; settle; tick 1; ready 1; deliver 1->2; first 1 stage 2; snapshot 2; settle", "applied=5 snapshot=5"},
		"no stage for a snapshot that is not due": {led + early + "put x 1; ready 1; settle 2; settle 1; deliver 1->2; first 1 stage 2", "stage=save-wal"},
		"no snapshot before publish":              {led + early + "put x 1; settle", "applied=5 snapshot=0"},
		"a snapshot in the next Ready":            {led + early + "put x 1; run 2", "applied=5 snapshot=5"},
		"a snapshot of what is applied": {
			led + "loop 2 save-wal append-storage send publish advance; put x 1; settle; put x 2; ready 1; settle 2; " + early + "settle",
			"applied=6 snapshot=5",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			n := playLines(t, test.commands).View().Node(2)
			if got := fmt.Sprintf("applied=%d snapshot=%d ready=%v stage=%v", n.Applied, n.Disk.Snapshot, n.ReadyWaiting, n.Stage); !strings.Contains(got, test.want) {
				t.Errorf("n2 has %s and the failure %q, want %s", got, n.Failure, test.want)
			}
		})
	}
}
