//go:build unix

package debug_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
)

// The screen of 0.17.0 has saved these files. It did not read the files of a killed node.
func TestSessionsOf017ThatEndWithAKilledNodeReplay(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := buildWithLines(t, "raftexample")
	for _, path := range must(filepath.Glob("testdata/killed/*.raft")) {
		t.Run(filepath.Base(path), func(t *testing.T) { start(t, p).prints("load "+path, "the replay ended in the same state") })
	}
}

func TestShowDiskHasTheFilesOfTheShownStepAndBranch(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	r := start(t, buildWithLines(t, "raftexample"))
	r.do(elected)
	before := r.At()
	r.prints("put x 1; settle; show disk 1", "put x=1", "term 2, vote n1, commit 5 is only in the WAL's buffer")
	r.prints(fmt.Sprintf("goto %d; show disk 1", before), "entries 1/1 to 2/4")
	if output := r.do("put y 1; settle; show disk 1"); strings.Contains(output, "x=1") || !strings.Contains(output, "put y=1") {
		t.Error(output)
	}
	r.prints("crash 1; show disk 1", "never written")
	r.prints("why 1", "its disk has the log up to index 5")
	r.do("crash 1 at raft.go:250; restart 1")
	r.saw(view.Crashed, "it has not reached its Ready loop")
	r.do("crash 2; restart 2; crash 2")
	r.saw(view.Crashed, "its files have its whole log")
}

// plantedByKey makes a mistake in a Ready whose first entry has a word.
const plantedByKey = `has := func(word string) bool { return len(rd.Entries) > 0 && bytes.Contains(rd.Entries[0].Data, []byte(word)) }
if !has("unsaved") {
	saveWAL(rd)
}
if has("load") {
	snapshots.Load()
}
if has("boom") {
	panic(1)
}
if has("fatal") {
	os.Exit(1)
}
if has("quit") {
	os.Exit(0)
} //`

func TestTheFilesOfTheSmallNode(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	p := smallNode(t, "saveWAL(rd) //", plantedByKey)
	alone := func(t *testing.T, lines string) run {
		r := start(t, p)
		r.do("cluster nodes=1; " + elected + lines)
		return r
	}
	for _, key := range []string{"boom", "fatal"} {
		t.Run("a process that has failed has the state of its files: "+key, func(t *testing.T) {
			alone(t, "put "+key+" 1; settle; expect !node(1).up && node(1).term == 2 && node(1).last == 3 && node(1).commit == 3")
		})
	}
	t.Run("no step has those of a process that has shut down", func(t *testing.T) {
		r := alone(t, "put quit 1; settle")
		r.fails("expect node(1).last >= 0", "unknown")
		if r.prints("show disk 1", "put quit=1"); r.View().Node(1).Disk.Killed != nil {
			t.Error("the step has files that can differ in a replay")
		}
	})
	t.Run("a violation has the step that a session of 0.17.0 has saved", func(t *testing.T) {
		alone(t, "put unsaved 1; settle; crash 1; expect len(violations) == 0; restart 1; violated durability")
	})
	t.Run("a load after the start is not listed", func(t *testing.T) {
		if output := alone(t, "put load 1; settle").do("show disk 1"); strings.Contains(output, "Load:") {
			t.Error(output)
		}
	})
	t.Run("a relative folder of snapshots is found after a change of the directory", func(t *testing.T) {
		alone(t, "put a 1; settle; put b 1; settle; put c 1; settle; crash 1; restart 1; crash 1").prints("show disk 1", "LoadNewestAvailable: snapshot 2/5")
	})
}

func TestAProgramThatGivesRaftItsLoadedSnapshotGetsNoWarning(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	r := start(t, buildWithLines(t, "raftexample"))
	r.do("cluster snapshot=3 catchup=1; " + elected + "put a 1; settle; crash 2; restart 2; crash 3")
	r.do("put a 2; put b 3; put c 4; put d 5; put e 6; settle; restart 3; until caughtUp")
	if warnings := r.events(view.Warned); warnings != "" {
		t.Error(warnings)
	}
}

func TestAWatchOfAnErrorIsNotRefusedForItsLastType(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	const planted = "\t_, statErr := os.Stat(\"missing\")\n\tdone := make(chan error, 1)\n\tdone <- statErr\n\tstartRaft()\n"
	r := start(t, buildWithLines(t, module(t, edited(t, "\tstartRaft()\n", planted))))
	r.do("cluster nodes=1; watch statErr")
	r.fails("watch var done", "records only the type")
}
