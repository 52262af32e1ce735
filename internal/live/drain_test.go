package live

import (
	"fmt"
	"testing"
	"time"

	"raftviz/cluster/view"
)

func TestACleanStopLosesNoAnsweredPut(t *testing.T) {
	t.Parallel()
	const puts = 300
	for name, c := range map[string]struct {
		via    view.NodeID
		before []string
	}{
		"leader":                 {2, []string{"resume"}},
		"follower":               {1, []string{"resume"}},
		"paused":                 {1, nil},
		"paused by a breakpoint": {2, []string{"breakpoint node(2).last > 10", "resume"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			f := startSteady(t, func(c *Config) { c.DataDir, c.drainTime = dir, time.Minute })
			f.do(c.before...)
			for i := range puts {
				if err := f.cluster.Lab().Offer(c.via, fmt.Sprint(i), "v"); err != nil {
					t.Fatal(err)
				}
			}
			if err := f.cluster.Close(); err != nil {
				t.Fatal(err)
			}

			f = startCluster(t, 3, func(c *Config) { c.DataDir = dir })
			f.do("until leader != 0 && node(leader).applied == node(leader).last within 2000")
			v := f.cluster.Lab().View()
			if got := v.Node(v.Leader()).KV.Len(); got != puts {
				t.Errorf("the store has %d keys after the restart, want %d", got, puts)
			}
		})
	}
}

func TestACleanStopEndsAlthoughAPutCannotCommit(t *testing.T) {
	t.Parallel()
	f := startSteady(t, func(c *Config) { c.Tick, c.drainTime = time.Hour, time.Millisecond }) // no request expires
	f.do("isolate 2", "put x 1")
	if err := f.cluster.Close(); err != nil {
		t.Fatal(err)
	}
	if got := len(f.cluster.Lab().View().Requests); got != 1 {
		t.Errorf("%d requests wait, want the put", got)
	}
}
