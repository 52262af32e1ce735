package datadir

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftviz/cluster/repair"
	"raftviz/cluster/say"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// changeFiles makes one change in a copy of alpha.
func changeFiles(t *testing.T, dir, change string) {
	t.Helper()
	snap, wal := filepath.Join(dir, "member/snap"), filepath.Join(dir, "member/wal")
	db, segment := filepath.Join(snap, "db"), filepath.Join(wal, walName)
	switch change {
	case "no-db":
		must(t, os.Remove(db))
	case "empty-db":
		must(t, os.Truncate(db, 0))
	case "zeroed-db":
		must(t, os.WriteFile(db, make([]byte, 32<<10), 0o600))
	case "received-db":
		must(t, os.Rename(db, filepath.Join(snap, snapName[17:]+".db")))
	case "no-snapshot":
		files, _ := filepath.Glob(filepath.Join(snap, "*.snap"))
		for _, file := range files {
			must(t, os.Remove(file))
		}
	case "no-snap-folder":
		must(t, os.RemoveAll(snap))
	case "no-wal":
		must(t, os.RemoveAll(wal))
	case "lost-wal":
		must(t, os.Remove(segment))
	case "empty-wal":
		must(t, os.Truncate(segment, 0))
	case "unreadable-segment":
		must(t, os.Mkdir(filepath.Join(wal, "0000000000000001-0000000000000100.wal"), 0o700))
	case "later-segment":
		must(t, os.Rename(segment, filepath.Join(wal, "0000000000000001-0000000000000002.wal")))
	default:
		t.Fatal(change)
	}
}

func TestEachPartIsWholeBrokenOrNotGiven(t *testing.T) {
	t.Parallel()
	states := map[repair.State]string{repair.Whole: "whole", repair.Broken: "broken", repair.NotGiven: "not given"}
	for changes, want := range map[string]string{
		"":                              "whole WAL, whole db",
		"no-wal":                        "not given WAL, whole db",
		"lost-wal":                      "broken WAL, whole db",
		"unreadable-segment":            "broken WAL, whole db",
		"no-db":                         "whole WAL, not given db",
		"no-db no-snapshot":             "whole WAL, whole db, which is built again",
		"no-db no-snapshot empty-wal":   "broken WAL, not given db",
		"no-db no-snapshot no-wal":      "not given WAL, not given db",
		"no-snap-folder":                "whole WAL, not given db",
		"no-snap-folder empty-wal":      "broken WAL, not given db",
		"empty-db":                      "whole WAL, broken db",
		"empty-db no-snapshot lost-wal": "broken WAL, whole db",
		"received-db":                   "whole WAL, whole 0000000000000065.snap.db",
		"received-db zeroed-db":         "whole WAL, broken db",
	} {
		dir := copyAlpha(t)
		for change := range strings.FieldsSeq(changes) {
			changeFiles(t, dir, change)
		}
		c := read(t, Options{}, dir)
		f := c.Data.Etcd
		name, _ := filepath.Rel(filepath.Join(dir, "member/snap"), f.Database.Path)
		got := fmt.Sprintf("%s WAL, %s %s", states[f.WAL.State], states[f.Database.State], name)
		if strings.Contains(problems(c, dir), "builds it again") {
			got += ", which is built again"
		}
		if got != want || f.SeparateWAL {
			t.Errorf("%s: %s, want %s; the WAL is separate: %t", changes, got, want, f.SeparateWAL)
		}
	}
}

func TestAWALWithAGapIsBroken(t *testing.T) {
	t.Parallel()
	r := &reader{place: Place{WAL: t.TempDir()}, metadata: []byte{1}, brokenWAL: true}
	if r.walPart().State != repair.Broken {
		t.Error("the WAL counts as whole")
	}
}

func TestADatabaseThatCouldNotBeReadIsNotCalledMissing(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	changeFiles(t, dir, "received-db")
	r := &reader{
		ctx: t.Context(), place: Place{Snap: filepath.Join(dir, "member/snap")}, etcd: newDatabase(false).files,
		Content: Content{Data: &evidence.Data{Snapshot: &view.Snapshot{Index: 0x65}, Names: view.Names{}}},
	}
	r.uncertain(dir, say.New("permission denied"))
	if r.checkDatabase(); r.Data.Unusable || r.Data.Keys != nil {
		t.Errorf("the damage is %v, and the keys are %v", r.Data.Damage, r.Data.Keys)
	}
}

func TestOnlyFilesInTheLayoutOfEtcdAreItsFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for name, c := range map[string]struct {
		place   Place
		records []evidence.Record
		want    string
	}{
		"member/wal without records": {Place{WAL: dir + "/member/wal"}, nil, etcd},
		"member/snap alone":          {Place{Snap: dir + "/member/snap"}, nil, etcd},
		"records without metadata":   {Place{WAL: dir + "/member/wal"}, []evidence.Record{{}}, raftexample},
		"other folders":              {Place{WAL: dir + "/raftexample-1", Snap: dir + "/raftexample-1-snap"}, nil, raftexample},
	} {
		r := &reader{place: c.place, Content: Content{Data: &evidence.Data{Records: c.records}}}
		if r.identify(); r.Data.Program != c.want {
			t.Errorf("%s: the program is %s", name, r.Data.Program)
		}
	}
}

func TestTheOldestStartIsAnIntactSnapshotThatTheWALContinues(t *testing.T) {
	t.Parallel()
	content, err := os.ReadFile(filepath.Join(recordings, "stalled-leader-with-data/alpha/member/snap", snapName))
	must(t, err)
	whole := read(t, Options{}, filepath.Join(recordings, "stalled-leader-with-data/alpha")).Data.Log // its entries have term 2
	const none = math.MaxUint64
	for name, c := range map[string]struct {
		// The WAL has snapshot records at 20, 40 and 60. received is the one that has another term than its entry.
		compacted, segment, received, damaged, want uint64
	}{
		"all entries":                      {want: 0},
		"a purged file":                    {compacted: 9, segment: 10, want: 20},
		"a snapshot just before the file":  {compacted: 20, segment: 21, want: 40},
		"a received snapshot":              {compacted: 40, want: 40},
		"one that replaced other entries":  {received: 40, want: 40},
		"a damaged file":                   {compacted: 9, segment: 10, damaged: 20, want: 40},
		"no snapshot before the first one": {compacted: 69, segment: 70, want: none},
	} {
		r := &reader{place: Place{Snap: t.TempDir()}, firstSegment: segment{index: c.segment}, Content: Content{Data: &evidence.Data{Log: whole}}}
		if c.compacted > 0 {
			r.Data.Log = view.NewLog(c.compacted, 2).AppendAll(whole.Slice(c.compacted+1, int(whole.Last()-c.compacted)))
		}
		for _, index := range []uint64{20, 40, 60} {
			s, file := snapshotRecord{term: 2, index: index}, content
			switch index {
			case c.received:
				s.term = 3
			case c.damaged:
				file = content[1:]
			}
			r.snapshots = append(r.snapshots, s)
			must(t, os.WriteFile(r.snapshotPath(s), file, 0o600))
		}
		if got := r.oldestStart(); got != c.want {
			t.Errorf("%s: the oldest start is %d, want %d", name, got, c.want)
		}
	}
}

func TestTheNameOfTheFirstWALFileLimitsTheOldestStart(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	changeFiles(t, dir, "zeroed-db")
	changeFiles(t, dir, "later-segment")
	if got := read(t, Options{}, dir).Data.Etcd.OldestStart; got == 0 {
		t.Error("etcd finds no file for index 0")
	}
}

func TestADamagedDatabaseIsNotAlsoCalledMissing(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	changeFiles(t, dir, "zeroed-db")
	if c := read(t, Options{}, dir); len(c.Problems) != 1 {
		t.Error(problems(c, dir))
	}
}

func TestAWALAloneTakesNoDatabaseFromTheWorkingDirectory(t *testing.T) {
	dir := copyAlpha(t)
	changeFiles(t, dir, "received-db")
	t.Chdir(filepath.Join(dir, "member/snap"))
	must(t, os.WriteFile(databaseName, nil, 0o600))
	r := &reader{
		ctx: t.Context(), etcd: newDatabase(false).files,
		Content: Content{Data: &evidence.Data{Snapshot: &view.Snapshot{Index: 0x65}, Names: view.Names{}}},
	}
	if r.checkDatabase(); r.hasDatabaseFile() || r.database != nil {
		t.Error("it has a database")
	}
}
