//go:build unix

package debug_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftviz/cluster/labtest"
	"raftviz/internal/debug"
)

func TestLoadKeepsTheRunUpToABlockedStatementAndShowsItsStack(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	source := edited(t, onPut("lockTwice()")...) + "\nfunc lockTwice() { var m sync.Mutex; m.Lock(); m.Lock() }\n"
	p, file := must(debug.BuildWith(t.Context(), module(t, source), debug.Options{Patience: 3 * time.Second})), t.TempDir()+"/a.raft"
	write(t, file, "cluster nodes=1\nuntil leader != 0\nsettle\nput x 1\nsettle\ncrash 1\n")
	r := start(t, p)
	stack := fmt.Sprintf(", in sync.(*Mutex).Lock ← lockTwice (%s) ← applyCommand (%s) ← ", placeOf(p, "func lockTwice"), placeOf(p, "lockTwice()"))

	if output := r.do("cluster; load " + file); !strings.Contains(output, "a.raft:5: ") || !strings.Contains(output, stack) {
		t.Errorf("load says %q, want line 5 and %q", output, stack)
	}
	r.do(`expect node(1).up && entry(1, 3).data == "put x=1"`)
	r.fails("step", stack)
	r.do("crash 1; expect !node(1).up")
}

// The process stops itself between the connection of a request and its handler, as a busy machine can.
func TestARequestIsAwaitedAfterAStall(t *testing.T) {
	labtest.OnlyLong(t)
	t.Parallel()
	dir := module(t, edited(t, "\tgo listen(clientServer,", "\tclientServer.ConnState = stall\n\tgo listen(clientServer,"))
	write(t, dir+"/stall.go", read("testdata/lines/stall.go"))
	r := start(t, must(debug.BuildWith(t.Context(), dir, debug.Options{Patience: 500 * time.Millisecond})))
	r.do("cluster nodes=1; settle; campaign 1; settle; http GET /stall; put x 1; settle; expect answer.status == 204")
}
