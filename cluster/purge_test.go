package cluster_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/act"
	"raftviz/cluster/internal/pin"
	"raftviz/cluster/labtest"
	"raftviz/cluster/rule"
	"raftviz/cluster/setting"
	"raftviz/cluster/view"
)

// purgeCase is a run in which n3 gets a snapshot after its WAL has grown to several segments.
type purgeCase struct {
	raft  view.RaftVersion
	async bool
	// loop and broken are the mistakes of n3, zero for none.
	loop   view.Loop
	broken rule.Rule
	// isReceived is set if the snapshot comes from the leader. Otherwise n3 takes it.
	isReceived bool
	power      bool
}

func (c purgeCase) isCorrect() bool { return c.loop == view.Loop{} && c.broken == rule.None }

// leadToSnapshot gives n3 its mistake, and stops before the Ready with the snapshot.
func (c purgeCase) leadToSnapshot(l *cluster.Lab, check func(error)) {
	check(l.Put("k", "1", 0))
	check(l.Settle())
	if c.loop.Own {
		check(act.SetLoop(l.Sim, c.loop, 3, false))
	}
	if c.broken != rule.None {
		check(act.Violate(l.Sim, c.broken, 3))
	}
	if !c.isReceived {
		check(l.Put("k", "2", 0))
		return
	}
	check(act.Isolate(l.Sim, 3))
	check(l.Put("k", "2", 0))
	check(l.Put("k", "3", 0))
	check(l.Settle())
	check(act.Compact(l.Sim, 1, 11, pin.Pin{}))
	check(act.Heal(l.Sim))
	check(act.Tick(l.Sim, 1, 1))
}

// restarted is the state of n3 after a crash and a restart.
type restarted struct {
	up                                         bool
	term, commit, snapshot, last, acknowledged uint64
}

// run crashes n3 after a number of its steps, and restarts it. ended is set if n3 had no more steps to make.
func (c purgeCase) run(t *testing.T, steps int, purges bool) (r restarted, segments int, ended bool) {
	check := func(err error) {
		t.Helper()
		if c.isCorrect() || !errors.As(err, new(*cluster.Violated)) {
			do(t, err)
		}
	}
	s := setting.Defaults()
	s.Snapshot, s.CatchUp, s.Raft, s.Async = 9, 1, view.Versions{c.raft}, c.async
	l, err := cluster.New(s, "")
	do(t, err)
	defer l.Close()
	if purges {
		l.Sim.Dir.KeepSegments(1)
	}
	do(t, l.Settle())
	do(t, l.Campaign(1))
	do(t, l.Settle())
	for range 4 {
		do(t, l.Put("k", strings.Repeat("v", 40<<10), 1))
		do(t, l.Settle())
	}
	c.leadToSnapshot(l, check)
	stop := errors.New("stop")
	l.Watch(func(i int) error {
		if l.Step(i).Node == 3 {
			steps--
		}
		for _, m := range l.Sim.Net.InFlight() {
			if m.From == 3 && m.Type == raftpb.MsgAppResp && !m.Reject {
				r.acknowledged = max(r.acknowledged, m.Index)
			}
		}
		if steps == 0 {
			return stop
		}
		return nil
	})
	r.acknowledged = l.Node(3).Log.Last()
	ended = !errors.Is(l.Settle(), stop)
	l.Watch(nil)
	check(l.Crash(3, c.power))
	check(act.Restart(l.Sim, 3))
	n := l.Node(3)
	r.up, r.term, r.commit, r.snapshot, r.last = n.Up, n.Term, n.Commit, n.Log.Compacted, n.Log.Last()
	files, err := act.ListFiles(l.Sim, 3, l.Len()-1)
	do(t, err)
	return r, len(files.Segments), ended
}

func (c purgeCase) test(t *testing.T) {
	t.Parallel()
	for steps := 1; ; steps++ {
		got, segments, ended := c.run(t, steps, true)
		if !c.isCorrect() { // a wrong loop loses data, but not more than without the purge
			if want, _, _ := c.run(t, steps, false); got != want {
				t.Fatalf("after %d steps, n3 restarts with %+v; without the purge with %+v", steps, got, want)
			}
		} else if !got.up || got.last < got.acknowledged {
			t.Fatalf("after %d steps, n3 restarts with %+v", steps, got)
		}
		if ended {
			if c.isCorrect() && (got.snapshot == 0 || segments != 1) {
				t.Errorf("n3 ends with snapshot %d and %d segments, want a snapshot and 1 segment", got.snapshot, segments)
			}
			return
		}
	}
}

func TestAPurgeKeepsWhatARestartNeedsBeforeEachStage(t *testing.T) {
	labtest.RealFiles(t)
	cases := []purgeCase{{}}
	if labtest.Long() {
		savesLate := view.LoopOf([]view.Stage{
			view.SaveSnapshot, view.ApplySnapshot, view.AppendStorage, view.Publish, view.TriggerSnapshot, view.SaveWAL, view.Send, view.Advance,
		})
		cases = append(cases, purgeCase{raft: view.Raft37}, purgeCase{raft: view.Raft37, async: true}, purgeCase{loop: savesLate})
		for _, r := range []rule.Rule{rule.NoFsync, rule.SnapshotRecordBeforeFile, rule.SaveHardStateBeforeSnapshot, rule.ForgetHardState} {
			cases = append(cases, purgeCase{broken: r})
		}
	}
	for _, c := range cases {
		for _, c.isReceived = range labtest.Sample([]bool{false, true}, 2) {
			for _, c.power = range labtest.Sample([]bool{true, false}, 2) {
				t.Run(fmt.Sprint(c.raft, " async=", c.async, " ", c.loop, " ", c.broken, " received=", c.isReceived, " power=", c.power), c.test)
			}
		}
	}
}
