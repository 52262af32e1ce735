package session

import (
	"fmt"
	"strings"
	"testing"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
)

const quotaReached = "the files of your clusters have more than 3 MiB"

// guestWith returns the session of a guest whose files count towards a quota.
func guestWith(t *testing.T, q *disk.Quota) *Session {
	s := ForGuest(Limits{Steps: 50_000, Kept: 100, Branches: 8, Line: 60_000, Files: q})
	t.Cleanup(func() { s.Close() })
	return s
}

// putLarge starts a cluster that takes a snapshot after each entry, and puts 50 KB to each key, up to the first error.
func putLarge(s *Session, keys ...string) error {
	lines := []string{"cluster nodes=1 snapshot=1 catchup=0", "until leader != 0"}
	for _, key := range keys {
		lines = append(lines, "put "+key+" "+strings.Repeat("v", 50_000), "settle")
	}
	for _, line := range lines {
		if _, err := s.Do(line); err != nil {
			return err
		}
	}
	return nil
}

func TestOldSnapshotsDoNotUseTheQuota(t *testing.T) {
	labtest.RealFiles(t)
	s := guestWith(t, disk.NewQuota(4<<20))
	if err := putLarge(s, strings.Split("abcdabcdabcdabcdabcdabcd", "")...); err != nil { // the snapshots have 4.5 MB
		t.Error(err)
	}
}

func TestTheSessionsOfAGuestShareAQuota(t *testing.T) {
	labtest.RealFiles(t)
	quota := disk.NewQuota(3 << 20)
	full, other := guestWith(t, quota), guestWith(t, quota)
	if err := putLarge(full, strings.Split("abcdefghijklmnop", "")...); !strings.Contains(fmt.Sprint(err), quotaReached) {
		t.Fatalf("the error is %v", err)
	}
	steps := full.Lab().Len()
	for _, c := range []struct {
		on      *Session
		line    string
		refused bool
	}{
		{full, "snapshot 1", true},
		{full, "fork", true},
		{full, "show node 1", false},
		{other, "tick 1", true},
	} {
		if _, err := c.on.Do(c.line); strings.Contains(fmt.Sprint(err), quotaReached) != c.refused {
			t.Errorf("%s: the error is %v", c.line, err)
		}
	}
	if full.Lab().Len() != steps {
		t.Errorf("the refused commands have made %d steps", full.Lab().Len()-steps)
	}
	if err := other.Close(); err != nil {
		t.Fatal(err)
	}
	for _, advice := range []string{"cluster nodes=1", "delete-branch main", "run 20"} {
		if _, err := full.Do(advice); err != nil {
			t.Errorf("%s: %v", advice, err)
		}
	}
}

func TestTheLargestFillFitsTheQuotaOfServe(t *testing.T) {
	labtest.OnlyLong(t)
	s := guestWith(t, disk.NewQuota(64<<20))
	for _, line := range []string{"cluster nodes=9 snapshot=100000", "until leader != 0", "fill 110000", "settle", "expect all(1..9, node(#).snapshot > 0)"} {
		mustDo(t, s, line)
	}
}
