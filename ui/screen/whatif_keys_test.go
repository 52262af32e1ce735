package screen

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/session"
)

func TestTheKeysAndAScriptFindTheSameOutage(t *testing.T) {
	t.Parallel()
	keys := open(t, 120, 50, "cluster")
	keys.Press(slices.Concat([]string{"U", "enter", "S", ".", ".", ".", "c"}, slices.Repeat([]string{"."}, 22))...)
	script := open(t, 120, 50, "cluster", "until leader != 0", "run 3 settled", "crash leader", "run 22 settled")
	keys.Enter("seeds 4 nodes=5")
	script.Enter("seeds 4 nodes=5")
	keys.Shows("act on the same roles")
	got, want := keys.M.Engine.Last().Output.(*session.Seeds), script.M.Engine.Last().Output.(*session.Seeds)
	if !reflect.DeepEqual(got.Records, want.Records) {
		t.Errorf("the keys give\n%v\nand the script\n%v", got, want)
	}
}

func TestACaptionNamesTheDiskOrTheClock(t *testing.T) {
	t.Parallel()
	const led = "settle; campaign 1; run 5 settled; "
	for _, c := range []struct{ script, key, want string }{
		{"cluster; " + led + "clock 3 400%; crash 1; run 1 settled", ".", "With a clock at 400%, the rest takes at most 2 ticks."},
		{"cluster; " + led + "clock 2 0%; crash 1; run 1 settled", ".", "The clock of n2 is stopped."},
		{"cluster; " + led + "slow-disk all 3; crash 1; run 15 settled", ".", "n3 has not saved its vote: it waits for its disk for 2 more ticks."},
		{"cluster; " + led + "slow-disk 1 3; put x 1", ")", "n1 waits for its disk for 3 more ticks."},
		{"cluster; " + led + "slow-disk 2 3; put x 1", ".", "n2 waits for its disk for 2 more ticks."},
		{"cluster raft=3.7 async=true; " + led + "slow-disk 2 6; put x 1; run 1 settled", ".", "fsync: 4 left"},
		{"cluster; slow-disk 1 3", "C", "etcd's leader sends before its fsync"},
	} {
		s := open(t, 160, 40, strings.Split(c.script, "; ")...)
		s.Press(c.key)
		s.Shows(c.want)
	}
}
