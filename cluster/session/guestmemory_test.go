package session

import (
	"fmt"
	"runtime"
	"strings"
	"testing"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
)

const withLeader = "cluster; settle; campaign 1; settle"

func heapBytes() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

// This test is not parallel, because it measures the heap.
func TestAKeptMessageKeepsNoArrayOfTheStorage(t *testing.T) {
	labtest.OnlyLong(t)
	const maxBytes = 20 << 20 // each array has 1 MB, and the run makes about 50
	for _, raft := range []string{"3.5", "3.7", "3.7 async=true"} {
		before := heapBytes()
		s := ForGuest(Limits{Steps: 50_000, Kept: 4000, Branches: 1, Line: 1000})
		for _, line := range []string{"cluster nodes=2 snapshot=1 catchup=1 msgsize=1 inflight=1 raft=" + raft, "until leader != 0", "fill 20000", "step 1500"} {
			mustDo(t, s, line)
		}
		if kept := heapBytes() - before; kept > maxBytes {
			t.Errorf("raft %s: the cluster keeps %d MiB", raft, kept>>20)
		}
		s.Close()
	}
}

func TestADuplicateCountsItsEntriesUntilItsClusterIsDeleted(t *testing.T) {
	t.Parallel()
	s := guestWith(t, disk.NewQuota(3<<20))
	for _, line := range labtest.Lines(withLeader + "; fill 4000; ready 1; duplicate all; duplicate all") {
		mustDo(t, s, line)
	}
	if _, err := s.Do("duplicate all"); !strings.Contains(fmt.Sprint(err), quotaReached) {
		t.Errorf("the error is %v", err)
	}
	for _, line := range []string{"cluster", "delete-branch main", "until leader != 0", "fill 100", "settle"} {
		mustDo(t, s, line)
	}
}
