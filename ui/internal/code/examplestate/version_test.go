package examplestate

import (
	"slices"
	"strings"
	"testing"

	"raftviz/cluster/labtest"
	"raftviz/ui/internal/code/raftexample"
)

func TestAJoinerHasTheVersionOfAllNodesAndItsPeers(t *testing.T) {
	for commands, want := range map[string]string{
		"raftexample 2020":                  "2020",
		"raftexample 2020 on 1":             "etcd 3.6",
		"raftexample 2020;raftexample 3.6":  "etcd 3.6",
		"raftexample 2020;violate no-fsync": "2020, changed",
		"violate wait-for-nil":              "mixed versions",
		"violate no-fsync":                  "etcd 3.6, changed",
	} {
		p := after(t, 4, labtest.Lines(commands+";add 4")...)
		if p.Version() != want || p.Value("transport") != "3 peers" {
			t.Errorf("after %s, n4 runs %q with %s; want %q with 3 peers", commands, p.Version(), p.Value("transport"), want)
		}
	}
}

func TestStartRaftRunsItsLinesInOrder(t *testing.T) {
	for setup, want := range map[string]string{
		"raftexample 3.6":             "create snapshot open read fill ready node transport go",
		"raftexample 2020":            "create ready snapshot open read fill last node transport go",
		"raftexample 2020;snapshot 2": "create ready snapshot open read fill nil node transport go",
	} {
		for _, start := range []string{"restart 2", "restart 2 slowly;stage 2 5"} {
			p := after(t, 2, labtest.Lines(setup+";crash 2;"+start)...)
			var keys []string
			for i := 1; i <= p.at; i++ {
				for _, c := range AppendCalls(nil, p.f.Step(i), 2) {
					if slices.Contains([]string{raftexample.StartRaft, raftexample.ReplayWAL}, c.Line.Function) {
						keys = append(keys, c.Line.Key)
					}
				}
			}
			if got := strings.Join(keys, " "); got != want {
				t.Errorf("%s;%s runs %q, want %q", setup, start, got, want)
			}
		}
	}
}

func TestTheLoopOf2020SavesTheWALFirstAndTakesItsSnapshotLast(t *testing.T) {
	const want = "save-wal save-snapshot apply-snapshot append-storage send publish trigger-snapshot advance"
	if got := after(t, 1, "raftexample 2020").Loop.String(); got != want {
		t.Errorf("the loop is %q", got)
	}
}
