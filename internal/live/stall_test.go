package live

import "testing"

// A stalled node receives the messages that were sent to it when it continues. A cluster with stalled
// nodes can be closed.
func TestStalledNodeCatchesUp(t *testing.T) {
	t.Parallel()
	f := startCluster(t, 3, func(c *Config) { c.Settings.CheckQuorum = true })
	leader := f.pauseAtLeader()
	f.do("resume", "stall "+leader.String()+" 100", "until leader != 0 && leader != "+leader.String()[1:]+" within 1000", "resume")
	f.mustPut(0, "x", "1")
	f.do("until !node("+leader.String()[1:]+").stalled && all(1..3, node(#).kv[\"x\"] == \"1\") within 2000", "resume")
	f.do("stall 1 100000", "stall 2 100000") // the cluster closes at the end of the test
}

func TestWipedNodeStartsWithAnEmptyLog(t *testing.T) {
	t.Parallel()
	f := startCluster(t, 3, func(c *Config) { c.DataDir = t.TempDir() })
	f.do("until leader != 0", "pause", "crash 2", "wipe 2", "restart 2", "expect node(2).up && node(2).last == 0 && node(2).voters == []")
}
