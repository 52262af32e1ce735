package screen

import (
	"strconv"
	"testing"
)

// After raft has dropped entries or a snapshot, a node's commit index can be above the end of its log.
func TestEachViewDrawsALogThatRaftHasDropped(t *testing.T) {
	t.Parallel()
	const (
		led      = ";settle;campaign 1;settle;"
		noAppend = "loop 2 save-snapshot save-wal apply-snapshot send publish trigger-snapshot advance;"
	)
	for _, commands := range []string{
		"cluster" + led + "isolate 2;put x 1;settle;" + noAppend + "heal;tick 1;until node(2).commit == 5",
		"cluster nodes=1 raft=3.7" + led + "loop 1 save-wal send publish advance;put x 1 nowait",
		"cluster nodes=1" + led + "loop 1 save-wal send publish advance;put x 1 nowait;stage 1;put y 2 nowait",
		"cluster" + led + "isolate 2;put x 1;settle;snapshot 1;compact 1 5;loop 2 save-snapshot save-wal append-storage send advance;heal;tick 1;until node(2).first > 1",
	} {
		s := openCase(t, commands)
		for range 12 {
			s.Press(":step", "enter")
			for view := range 9 {
				s.Press(strconv.Itoa(view+1), "tab", "enter", "esc")
			}
		}
		if s.M.Viewer.View().Timing.Dropper == 0 {
			t.Errorf("%s: raft has dropped nothing", commands)
		}
	}
}
