package differences

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

const (
	led        = "cluster; settle; campaign 1; settle; "
	unaware    = led + "isolate 3; remove 3; settle; "
	fourByFour = "fill 4; settle; fill 4; settle; fill 4; settle; fill 4; settle; fill 1; settle; "
	leftBehind = led + "isolate 3; " + fourByFour
)

// labSettings has the settings with which a lab is compared to each program. raftexample has raft 3.6, which the lab lacks.
var labSettings = map[Program]string{SmallNode: "", Raftexample: " raft=3.7"}

// examples has a script for each row with a remark. The row matters after the bar, and not before it.
var examples = map[string]string{
	"no leader":                       led + "put x 1 nowait; settle; crash 1; restart 1; settle | put x 2 via 2 nowait; settle",
	"dropped read":                    led + "read x; settle; read x via 3; crash 3; settle; isolate 2 | read x via 2; run 25",
	"second change":                   led + "add 4; ready 1 | remove 3; settle",
	"removed ID":                      unaware + "add 4; settle | add 3 again; settle",
	"own removal":                     led + "crash 3; restart 3; settle; remove 1 | settle",
	"replayed removal":                unaware + "add 3 again; settle; heal | run 2",
	"message from a removed member":   unaware + "add 4; run 2; heal; campaign 3 | settle",
	"message to a removed member":     led + "isolate 3; remove 3; ready 1; settle 2; deliver 2->1; heal; stage 1; tick 1; ready 1 | settle",
	"commit of a change":              led + "crash 3; restart 3; settle; add 4; ready 1 | settle; crash 1; restart 1",
	"kept store":                      led + "crash 3; restart 3; settle; stop 2 | restart 2 applied=0; settle",
	"snapshot in a MsgSnap":           leftBehind + "put x 1 nowait; settle; heal | run 2",
	"fsync after a received snapshot": leftBehind + "heal | run 1; crash 3; restart 3",
	"compaction":                      led + fourByFour + "fill 30 | settle",
	"loop without Advance":            led + "loop 2 save-wal send; run 1; violate skip-advance on 3 | run 1",
	"loop without Append":             led + "loop 2 send advance; put x 1; settle; loop 3 save-wal send advance; violate send-before-save on 3 | put x 2; settle",
	"snapshot before publish":         led + fourByFour + "violate snapshot-before-apply on 2 | fill 30; settle",
	"timeout":                         led + "isolate 1; put x 1 via 1; run 49 | run 1",
}

func linesOf(script string) []string {
	return labtest.Lines(strings.ReplaceAll(script, " |", ";"))
}

func TestEachRemarkAppearsOnlyWhereItMatters(t *testing.T) {
	for _, r := range slices.DeleteFunc(slices.Clone(table), func(r row) bool { return r.matters == nil }) {
		t.Run(r.name, func(t *testing.T) {
			s := session.New("")
			defer s.Close()
			before, after, _ := strings.Cut(examples[r.name], " | ")
			do(t, s, linesOf(before)...)
			bar := s.Lab().Len()
			do(t, s, linesOf(after)...)
			first := 1
			for first < s.Lab().Len() && !r.mattersIn(s.Lab(), first) {
				first++
			}
			if first < bar || first == s.Lab().Len() {
				t.Errorf("the first remark is in step %d, want one of %d..%d", first, bar, s.Lab().Len()-1)
			}
		})
	}
}
