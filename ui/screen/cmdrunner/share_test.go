package cmdrunner

import (
	"errors"
	"runtime"
	"sync"
	"testing"
	"time"

	"raftviz/cluster"
	"raftviz/cluster/command"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
	"raftviz/ui/screen/heapguard"
)

// guestEngine returns the engine of a new guest of a guard, after a script.
func guestEngine(t *testing.T, g *heapguard.Guard, script string) *Engine {
	e := New(session.ForGuest(session.Limits{Steps: 50_000, Kept: 4000, Branches: 8, Line: 1000}), func() {})
	e.Share(NewTurns(1), g.NewAccount(func() {}))
	t.Cleanup(func() { e.Close() })
	for _, line := range labtest.Lines(script) {
		if out := e.Run(command.Read(line)); out.Err != nil {
			t.Fatal(line, out.Err)
		}
	}
	return e
}

func TestTheGuardMeasuresAndStopsARunningCommand(t *testing.T) {
	g := heapguard.New()
	g.SetLimit(1000)
	e := guestEngine(t, g, "cluster")
	e.yield = sync.OnceFunc(func() {
		go g.Run(t.Context())
		for !e.share.account.Paused() {
			time.Sleep(time.Millisecond)
		}
	})
	if out := e.Run(command.Read("run 100")); !errors.Is(out.Err, ErrStopped) || out.Made() != 2 {
		t.Errorf("the command ends after %d steps with %v", out.Made(), out.Err)
	}
}

func TestOnlyACommandThatHasChangedNothingIsCancelled(t *testing.T) {
	for line, want := range map[string]error{"seeds 2": errNoMemory, "fork": errNoMemory, "can leader == 2": errNoMemory, "run 3": nil} {
		e := guestEngine(t, heapguard.New(), "run 3")
		e.yield = sync.OnceFunc(func() { e.share.CancelSearch() })
		if out := e.Run(command.Read(line)); !errors.Is(out.Err, want) || len(out.State.Branches) != 1 {
			t.Errorf("%s gives %v, and the branches %v", line, out.Err, out.State.Branches)
		}
		if out := e.Run(command.Read("fork")); out.Err != nil {
			t.Errorf("after %s, a replay gives %v", line, out.Err)
		}
	}
}

const largeRun = "settle; campaign 1; settle; crash 1; fill 40000; fill 40000; fill 40000; fill 40000"

func TestADeletedBranchCountsWhileTheScreenKeepsIt(t *testing.T) {
	e := guestEngine(t, heapguard.New(), largeRun+"; settle")
	shown := e.Last().Lab
	e.Run(command.Read("cluster"))
	e.Run(command.Read("delete-branch main"))
	with := e.share.Measure(time.Time{}).Bytes
	runtime.KeepAlive(shown)
	runtime.GC()
	if without := e.share.Measure(time.Time{}).Bytes; with-without < 4<<20 {
		t.Errorf("the guest has %d bytes with the cluster, and %d without it", with, without)
	}
}

func TestALookAtThePresentersClusterCountsNothing(t *testing.T) {
	e := guestEngine(t, heapguard.New(), "run 3")
	defer e.driver.Close()
	e.Use(session.Reading(cluster.NewReader(e.Last().Lab), session.Limits{}))
	if bytes := e.share.Measure(time.Time{}).Bytes; bytes != 0 {
		t.Errorf("%d bytes count", bytes)
	}
}

func TestARestoreThatTheGuardEndsGetsLessRoomNextTime(t *testing.T) {
	g := heapguard.New()
	g.SetLimit(256 << 20)
	shelved := guestEngine(t, g, largeRun).Shelve()
	for try := range 10 {
		e := guestEngine(t, g, "cluster")
		e.yield = func() { e.share.CancelSearch() } // it is no search
		leftOut, out := e.Restore(shelved)
		if out.Err != nil || try == 0 && leftOut != nil {
			t.Fatal(leftOut, out.Err)
		}
		if leftOut != nil {
			return
		}
		e.AbortRestore(shelved)
	}
	t.Error("each try restores all commands")
}
