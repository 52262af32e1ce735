//go:build unix

package debug_test

import (
	"os"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/program"
)

// raftexample stops when a message says that its removal is committed. So the leader must not forget that commit.
func TestTheSmallNodeSyncsTheCommitOfARemovalBeforeItSends(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := module(t, "")
	if err := os.Remove(dir + "/main.go"); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(dir, program.SmallNodeFiles()); err != nil {
		t.Fatal(err)
	}
	r := start(t, build(t, dir))
	r.do("cluster nodes=2; " + elected + "remove 2; until node(1).commit == 4; stage 1 5")
	r.do("expect len(messages) > 0; crash 1; restart 1; expect node(1).commit == 4")
	r.findsNothing()
}
