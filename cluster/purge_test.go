package cluster_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster"
	"raftviz/cluster/labtest"
	"raftviz/cluster/session"
)

// purgeCase is a run in which n3 gets a snapshot after its WAL has grown to several segments.
type purgeCase struct {
	settings, loop string
	// snapshot has the commands that lead to the snapshot.
	snapshot string
	power    bool
}

// restarted is the state of n3 after a crash and a restart.
type restarted struct {
	up                                         bool
	term, commit, snapshot, last, acknowledged uint64
}

// run crashes n3 after a number of its steps, and restarts it. ended is set if n3 had no more steps to make.
func (c purgeCase) run(t *testing.T, steps int, purges bool) (r restarted, segments int, ended bool) {
	s := session.New("")
	defer s.Close()
	lines := func(text string) {
		for _, line := range labtest.Lines(text) {
			if _, err := s.Do(line); err != nil && (c.loop == "" || !errors.As(err, new(*cluster.Violated))) {
				t.Fatalf("%.40s: %v", line, err)
			}
		}
	}
	lines("cluster snapshot=9 catchup=1 " + c.settings)
	l := s.Lab()
	if purges {
		l.KeepSegments(1)
	}
	lines("settle;campaign 1;settle")
	for range 4 {
		do(t, l.Put("k", strings.Repeat("v", 40<<10), 1))
		do(t, l.Settle())
	}
	lines("put k 1;settle;" + c.loop + ";" + c.snapshot)
	stop := errors.New("stop")
	l.Watch(func(i int) error {
		if l.Step(i).Node == 3 {
			steps--
		}
		for _, m := range l.InFlight() {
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
	lines(map[bool]string{false: "crash 3", true: "crash 3 power"}[c.power] + ";restart 3")
	n := l.Node(3)
	r.up, r.term, r.commit, r.snapshot, r.last = n.Up, n.Term, n.Commit, n.Log.Compacted, n.Log.Last()
	files, err := l.Disk(3)
	do(t, err)
	return r, len(files.Segments), ended
}

func (c purgeCase) test(t *testing.T) {
	t.Parallel()
	for steps := 1; ; steps++ {
		got, segments, ended := c.run(t, steps, true)
		if c.loop != "" { // a wrong loop loses data, but not more than without the purge
			if want, _, _ := c.run(t, steps, false); got != want {
				t.Fatalf("after %d steps, n3 restarts with %+v; without the purge with %+v", steps, got, want)
			}
		} else if !got.up || got.last < got.acknowledged {
			t.Fatalf("after %d steps, n3 restarts with %+v", steps, got)
		}
		if ended {
			if c.loop == "" && (got.snapshot == 0 || segments != 1) {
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
		cases = append(cases, purgeCase{settings: "raft=3.7"}, purgeCase{settings: "raft=3.7 async=true"},
			purgeCase{loop: "loop 3 save-snapshot apply-snapshot append-storage publish trigger-snapshot save-wal send advance"})
		for _, rule := range []string{"no-fsync", "snapshot-record-before-file", "save-hardstate-before-snapshot", "forget-hardstate"} {
			cases = append(cases, purgeCase{loop: "violate " + rule + " on 3"})
		}
	}
	for _, c := range cases {
		snapshots := map[string]string{
			"own":      "put k 2",
			"received": "isolate 3;put k 2;put k 3;settle;compact 1 11;heal;tick 1",
		}
		for _, kind := range labtest.Sample(slices.Sorted(maps.Keys(snapshots)), 2) {
			commands := snapshots[kind]
			for _, power := range labtest.Sample([]bool{true, false}, 2) {
				c.snapshot, c.power = commands, power
				t.Run(fmt.Sprint(kind, " ", c.settings, c.loop, " power=", power), c.test)
			}
		}
	}
}
