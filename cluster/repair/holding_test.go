package repair

import (
	"testing"

	"raftviz/cluster/view"
	"raftviz/kv"
)

func TestEachWayNeedsAllItsConditions(t *testing.T) {
	// n1 has the entries 3 to 6, snapshots at 2 and 4, and a damaged database. That of n2 is at index 5.
	for name, c := range map[string]struct {
		change func(s, peer *Source)
		want   Way
	}{
		"nothing else":                   {func(_, _ *Source) {}, Borrow},
		"the WAL is damaged":             {func(s, _ *Source) { s.Files.WAL.State = Broken }, NoWay},
		"it lacks committed entries":     {func(s, _ *Source) { s.Committed = 7 }, NoWay},
		"the database is not the damage": {func(s, _ *Source) { s.Files.Database.State = Whole }, NoWay},
		"no record was read": {func(s, _ *Source) {
			s.Damaged, s.Files.UnreadWAL, s.Files.Cluster, s.Files.WAL.State = false, true, 0, Broken
		}, NoWay},
		"the peer is after the WAL":        {func(s, peer *Source) { s.Committed = 4; *peer = withFiles(source(2, "abcdefg", 7)) }, NoWay},
		"the peer is before the snapshot":  {func(_, peer *Source) { *peer = withFiles(source(2, "abc", 3)) }, BorrowOlder},
		"the peer is before the WAL":       {func(_, peer *Source) { *peer = withFiles(source(2, "a", 1)) }, NoWay},
		"the peer is where the WAL begins": {func(_, peer *Source) { *peer = withFiles(source(2, "ab", 2)) }, BorrowOlder},
		"the peer has another entry":       {func(_, peer *Source) { *peer = withFiles(source(2, "abcdx", 5)) }, NoWay},
		"the peer's database is broken":    {func(_, peer *Source) { peer.Files.Database.State = Broken }, NoWay},
		"the peer is of another cluster":   {func(_, peer *Source) { peer.Files.Cluster = 2 }, NoWay},
		"the peer has lost its WAL":        {func(_, peer *Source) { peer.Files.Cluster, peer.Log = 0, view.NewLog(0, 0) }, Borrow},
		"nothing confirms its last entry":  {func(s, peer *Source) { s.Committed, peer.Log = 4, view.NewLog(0, 0) }, NoWay},
	} {
		s, peer := withFiles(source(1, "..cdef", 6)), withFiles(source(2, "abcde", 5))
		s.Damaged, s.Files.Database.State, s.Files.Snapshot, s.Files.OldestStart = true, Broken, 4, 2
		setDatabase(s.Files, kv.Database{})
		c.change(&s, &peer)
		if got := s.Holds([]Source{s, peer}).Way; got != c.want {
			t.Errorf("%s: the way is %d, want %d", name, got, c.want)
		}
	}
}
