package evidence

import (
	"maps"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

func TestDataKnowsItsLastCommittedIndex(t *testing.T) {
	t.Parallel()
	files := func(sums int, indexes ...uint64) *repair.Files {
		return &repair.Files{Sums: make([]repair.Sum, sums), SnapshotFiles: say.Each(indexes, func(i uint64) repair.SnapshotFile { return repair.SnapshotFile{Index: i} })}
	}
	for name, c := range map[string]struct {
		applied uint64
		etcd    *repair.Files
		want    uint64
	}{
		"the HardState":        {4, nil, 5},
		"the database":         {6, files(1, 9), 6},
		"a lost database":      {0, files(0, 7, 9), 9},
		"an older snapshot":    {0, files(0, 3), 5},
		"no snapshot is there": {0, files(0), 5},
	} {
		if got := (&Data{Hard: raftpb.HardState{Commit: 5}, Applied: c.applied, Etcd: c.etcd}).Committed(); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}

func TestAMemberCannotStartFromDamagedOrShortFiles(t *testing.T) {
	t.Parallel()
	log := view.NewLog(5, 1)
	for want, d := range map[string]Data{
		"":                      {Log: log, Hard: raftpb.HardState{Commit: 5}, Applied: 6},
		"its files are damaged": {Unusable: true},
		"bad CRC":               {Unusable: true, Damage: say.New("%s", "bad CRC")},
		"The log ends at index 5, but the member knew that 6 is committed. Entries are lost.": {Log: log, Hard: raftpb.HardState{Commit: 6}},
	} {
		if got := d.CannotStart().String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestEvidenceFindsMembersNamesAndPlaces(t *testing.T) {
	t.Parallel()
	e := Evidence{
		Members: []*Member{{ID: 7, Name: "a"}, {ID: 3, Name: "b", Data: &Data{Applied: 4}}, {ID: 5, Data: &Data{Applied: 6}}, {ID: 9, Data: &Data{Applied: 6}}},
		Files:   []*File{{Path: "a.log"}, {Path: "b.log.gz", Content: "plain"}},
	}
	if e.Member(3) != e.Members[1] || e.Member(1) != nil {
		t.Errorf("n3 is %v, and n1 is %v", e.Member(3), e.Member(1))
	}
	if e.Newest() != e.Members[2].Data || new(Evidence).Newest() != nil {
		t.Errorf("the newest data is %+v, want that of n5", e.Newest())
	}
	if got := e.Source(&Line{File: 1, Number: 2, Offset: 30}); got != (view.Source{File: "b.log.gz", Line: 2, Offset: 30}) {
		t.Errorf("the source is %+v", got)
	}
	if got := e.Names(); !maps.Equal(got, view.Names{7: "a", 3: "b"}) {
		t.Errorf("the names are %v", got)
	}
}

func TestALineHasItsKindOrElseItsDetail(t *testing.T) {
	t.Parallel()
	for want, l := range map[Kind]Line{Panicked: {Kind: Panicked, Detail: BadFlags}, Launched: {Detail: Launched}} {
		if l.What() != want {
			t.Errorf("got %d, want %d", l.What(), want)
		}
	}
}

func TestOnlyFrequentLinesAreMerged(t *testing.T) {
	t.Parallel()
	frequent := []Kind{
		DroppedProposal, SlowApply, SlowHeartbeat, ClockDiffers, PeerUnreachable, WrongCluster, UnknownPeer, RemovedPeer, DroppedMessage,
		RejectedConnection, NotPublished, NoLeader, AlarmActive, AlarmReported, UnknownError, SlowRead, ReadTimedOut, RejectedEntries,
	}
	for k := range AlarmReported + 1 {
		if k.Merged() != slices.Contains(frequent, k) {
			t.Errorf("kind %d: Merged is %t", k, k.Merged())
		}
	}
}

func TestATimeoutDoesNotProveThatAConnectionIsClosed(t *testing.T) {
	t.Parallel()
	for reason, want := range map[string]bool{
		"unexpected EOF": true, "read: connection reset by peer": true, "connect: connection refused": true, "write: broken pipe": true, "i/o timeout": false, "": false,
	} {
		if IsClosed(reason) != want {
			t.Errorf("%q: got %t", reason, !want)
		}
	}
}
