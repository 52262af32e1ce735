package session

import (
	"errors"
	"runtime"
	"slices"
	"sort"
	"strconv"
	"strings"
	"testing"

	"raftviz/cluster/command"
	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
)

const (
	smallQuotaBytes = 4 << 20
	// keptBytes is what a guest with that quota can keep. The step that exceeds the quota still happens.
	keptBytes = 40 << 20
)

func heapBytes() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

// enlarged returns a line once for each argument that can be larger, with the largest number or a long text in its place.
func enlarged(line string) (lines []string) {
	words := strings.Fields(line)
	for i := 1; i < len(words); i++ {
		with := func(end string) string {
			return strings.Join(slices.Concat(words[:i], []string{strings.TrimRight(words[i], "0123456789") + end}, words[i+1:]), " ")
		}
		isRefused := func(end string) bool { _, err := command.Parse(with(end)); return err != nil }
		largest := sort.Search(1<<30, func(n int) bool { return isRefused(strconv.Itoa(n + 1)) })
		if long := strings.Repeat("x", 900); !isRefused(long) {
			lines = append(lines, with(long))
		} else if largest > 0 {
			lines = append(lines, with(strconv.Itoa(largest)))
		}
	}
	return lines
}

// checkMemory lets a guest run some lines once, and others again and again. Semicolons separate the lines.
func checkMemory(t *testing.T, once, repeated string, times, steps int) {
	t.Helper()
	before := heapBytes()
	s := ForGuest(Limits{Steps: steps, Kept: steps, Branches: 3, Line: 1000, Files: disk.NewQuota(smallQuotaBytes)})
	defer s.Close()
	for line := range strings.SplitSeq(once, ";") {
		mustDo(t, s, line)
	}
	replayed := 0
	s.Progress(func(int, int) error {
		if replayed++; replayed > 300 {
			return errors.New("the guest cancels the search")
		}
		return nil
	})
	for line := range strings.SplitSeq(strings.Repeat(repeated+";", times), ";") {
		_, _ = s.Do(line, WithoutForecast) // a refusal is right
	}
	if kept := heapBytes() - before; kept > keptBytes {
		t.Errorf("after %.80q, %d times %.60q keeps %d MiB", once, times, repeated, kept>>20)
	}
}

const withLeader = "cluster; settle; campaign 1; settle"

// These tests are not parallel, because they measure the heap.

func TestNoRepeatedCommandExhaustsTheMemoryOfAGuest(t *testing.T) {
	for _, spec := range command.Specs() {
		if spec.Does(command.Explores) && !labtest.Long() { // it takes seconds
			continue
		}
		for _, example := range spec.Examples[:min(len(spec.Examples), labtest.Size(1, 100))] {
			lines := append(enlarged(example), example)
			for _, line := range lines[:labtest.Size(1, len(lines))] {
				t.Run(spec.Name, func(t *testing.T) {
					checkMemory(t, withLeader+"; put x 1; ready 1", line, labtest.Size(4, 30), labtest.Size(150, 600))
				})
			}
		}
	}
}

func TestEntriesCountForAGuestWhereverTheyAre(t *testing.T) {
	largeStore := "cluster nodes=2 snapshot=1000; settle; campaign 1; settle"
	for i := range 200 {
		largeStore += "; put " + strconv.Itoa(i) + " " + strings.Repeat("v", 980)
	}
	largeStore += "; settle; snapshot 1"
	for _, c := range []struct {
		once, repeated string
		times          int
	}{
		{withLeader + "; crash 1", "fill 110000", 12},                              // waiting in a follower
		{withLeader + "; crash 1", "fill 110000; settle", 12},                      // in lost messages
		{withLeader + "; isolate 1; fill 8000; settle", "crash 1; restart 1", 150}, // read from the WAL
		{"cluster nodes=1; given 1 log=1; until leader != 0", "fill 110000", 12},   // in no message
		{largeStore, "crash 1; restart 1", 220},
		{largeStore + "; put x 1; settle", "send-snapshot 1->2", 400},
	} {
		checkMemory(t, c.once, c.repeated, c.times, 20_000)
	}
}

func TestAGuestCanFillAgainAfterDeletingTheCluster(t *testing.T) {
	t.Parallel()
	s := guestWith(t, disk.NewQuota(3<<20))
	for line := range strings.SplitSeq(withLeader, ";") {
		mustDo(t, s, line)
	}
	if _, err := s.Do("fill 110000"); err == nil || !strings.Contains(err.Error(), quotaReached) {
		t.Fatalf("the error is %v", err)
	}
	for _, line := range []string{"cluster", "delete-branch main", "until leader != 0", "fill 100", "settle"} {
		mustDo(t, s, line)
	}
}

func TestADuplicateCountsItsEntries(t *testing.T) {
	t.Parallel()
	s := guestWith(t, disk.NewQuota(3<<20))
	for line := range strings.SplitSeq(withLeader+"; fill 4000; ready 1; duplicate all", ";") {
		mustDo(t, s, line)
	}
	if _, err := s.Do("duplicate all"); err == nil || !strings.Contains(err.Error(), quotaReached) {
		t.Errorf("the error is %v", err)
	}
}
