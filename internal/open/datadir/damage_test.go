package datadir

import (
	"bytes"
	"context"
	"encoding/binary"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"go.uber.org/zap"

	"raftviz/cluster/disk"
	"raftviz/cluster/labtest"
	"raftviz/cluster/view"
	"raftviz/internal/open/evidence"
)

// damaged returns variants of a file that is damaged at an offset.
func damaged(content []byte, at int) map[string][]byte {
	flipped := bytes.Clone(content)
	flipped[at] ^= 0x10
	zeros := bytes.Clone(content)
	clear(zeros[at:min(at+512, len(zeros))])
	return map[string][]byte{"flipped": flipped, "truncated": content[:at], "zeros": zeros}
}

// Each file of the directory is damaged at many positions. Whatever happens, nothing in the directory
// may change, and the records before the damage must be returned.
func TestDamagedDirectoryIsReadUpToTheDamageAndNotChanged(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	whole := read(t, Options{}, dir).Data
	for _, file := range []struct {
		name string
		step int
	}{{"wal/" + walName, 331}, {"snap/" + snapName, 997}, {"snap/db", 1999}} {
		path := filepath.Join(dir, "member", filepath.FromSlash(file.name))
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for at := 0; at < len(content); at += file.step * labtest.Size(5, 1) {
			for kind, changed := range damaged(content, at) {
				if err := os.WriteFile(path, changed, 0o600); err != nil {
					t.Fatal(err)
				}
				before := state(t, dir)
				c := read(t, Options{}, dir)
				if after := state(t, dir); after != before {
					t.Fatalf("%s %s at %d: reading has changed\n%s\nto\n%s", file.name, kind, at, before, after)
				}
				if strings.HasPrefix(file.name, "wal") && !bytes.Equal(changed, content) {
					checkBefore(t, whole.Records, c, at)
				}
			}
		}
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

// checkBefore checks that all records that end before an offset were read.
func checkBefore(t *testing.T, whole []evidence.Record, c *Content, at int) {
	t.Helper()
	want := 0
	for want+1 < len(whole) && whole[want+1].Offset <= int64(at) {
		want++
	}
	got := c.Data.Records
	if len(got) < want {
		t.Errorf("damage at %d: there are %d records, want %d", at, len(got), want)
		return
	}
	for i := range want {
		if got[i].Offset != whole[i].Offset || got[i].Hard != whole[i].Hard || len(got[i].Entries) != len(whole[i].Entries) {
			t.Errorf("damage at %d: record %d is %+v, want %+v", at, i, got[i], whole[i])
		}
	}
	if len(c.Problems) == 0 && len(got) < len(whole) {
		t.Errorf("damage at %d: %d records are missing, and there is no problem", at, len(whole)-len(got))
	}
}

func TestProblemsSayWhatIsWrong(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		damage func(member string) error
		want   string
	}{
		"torn": {func(member string) error {
			return os.Truncate(filepath.Join(member, "wal", walName), 13000)
		}, "member/wal/" + walName + ":12992: The last record is incomplete (8 bytes)."},
		"no snapshot": {func(member string) error {
			return os.Remove(filepath.Join(member, "snap", snapName))
		}, "member/snap/" + snapName + ":0: The WAL has a record of this snapshot, but the file is missing.\n"},
		"orphan": {func(member string) error {
			return os.WriteFile(filepath.Join(member, "snap", "0000000000000003-0000000000000080.snap"), nil, 0o600)
		}, "member/snap/0000000000000003-0000000000000080.snap:0: The WAL has no valid record of this snapshot"},
		"bad snapshot": {func(member string) error {
			return os.Truncate(filepath.Join(member, "snap", snapName), 100)
		}, "member/snap/" + snapName + ":0: The snapshot cannot be used: it is damaged.\n"},
		"empty": {func(member string) error {
			return os.Truncate(filepath.Join(member, "wal", walName), 0)
		}, "member/wal/" + walName + ":0: The file has no records.\n"},
		"bad database": {func(member string) error {
			return os.Truncate(filepath.Join(member, "snap", "db"), 100)
		}, "member/snap/db:0: The database cannot be read completely: it is damaged.\n"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := copyAlpha(t)
			if err := test.damage(filepath.Join(dir, "member")); err != nil {
				t.Fatal(err)
			}
			if got := problems(read(t, Options{}, dir), dir); !strings.Contains(got, test.want) {
				t.Errorf("the problems are\n%s\nwant\n%s", got, test.want)
			}
		})
	}
}

// smallSegments makes the WAL begin a new file after each save.
func smallSegments(t *testing.T) {
	before := wal.SegmentSizeBytes
	wal.SegmentSizeBytes = 1
	t.Cleanup(func() { wal.SegmentSizeBytes = before })
}

// The tests with several WAL files are not parallel, because their size is a global variable.
func TestMissingWALFile(t *testing.T) {
	smallSegments(t)
	dir := filepath.Join(t.TempDir(), "raftexample-1")
	writeWAL(t, dir, nil, 1, func(yield func([]byte) bool) {
		for range 6 {
			if !yield([]byte("data")) {
				return
			}
		}
	})
	whole := read(t, Options{}, dir)
	if len(whole.Problems) > 0 || len(whole.Files) < 6 || whole.Data.Log.Last() != 6 || len(whole.Data.Records) != 6 {
		t.Fatalf("%d files have %d records up to %d, the problems are\n%s", len(whole.Files), len(whole.Data.Records), whole.Data.Log.Last(), problems(whole, dir))
	}
	if err := os.Remove(whole.Files[3].Path); err != nil {
		t.Fatal(err)
	}
	c := read(t, Options{}, dir)
	if got := problems(c, dir); !strings.Contains(got, "The WAL file before this one is missing.") || c.Data.Log.Last() != 3 {
		t.Errorf("the log ends at %d, the problems are\n%s", c.Data.Log.Last(), got)
	}
}

func TestReadsWhileAMemberWrites(t *testing.T) {
	before := wal.SegmentSizeBytes
	wal.SegmentSizeBytes = 64 << 10
	defer func() { wal.SegmentSizeBytes = before }()
	dir := filepath.Join(t.TempDir(), "raftexample-1")
	w, err := wal.Create(zap.NewNop(), dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.SetUnsafeNoFsync()
	var reads atomic.Int32
	ended := make(chan error, 1)
	entries := uint64(labtest.Size(1000, 4000))
	go func() {
		for i := uint64(1); i <= entries; i++ {
			for i > entries/2 && reads.Load() == 0 { // at least one read ends while the member writes
				runtime.Gosched()
			}
			entry := raftpb.Entry{Term: 1, Index: i, Data: bytes.Repeat([]byte{byte(i)}, int(i%3000))}
			if err := w.Save(raftpb.HardState{Term: 1, Commit: i - 1}, []raftpb.Entry{entry}); err != nil {
				ended <- err
				return
			}
		}
		ended <- w.Close()
	}()
	for last := uint64(0); last < entries; reads.Add(1) {
		c := read(t, Options{}, dir)
		if now := c.Data.Log.Last(); now < last {
			t.Errorf("the log ends at %d, and ended at %d before", now, last)
		} else {
			last = now
		}
		for _, p := range c.Problems {
			if !strings.Contains(p.Text.String(), "This is normal if the member was running") {
				t.Errorf("%s:%d: %v", filepath.Base(p.File), p.Offset, p.Text)
			}
		}
	}
	if err := <-ended; err != nil {
		t.Fatal(err)
	}
}

// The bytes that were read lack a record, and have the later ones. Only the file tells a writer from damage.
func TestARecordThatIsWrittenDuringTheReadIsNoDamage(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	s := segment{path: filepath.Join(dir, "member", "wal", walName)}
	whole, err := os.ReadFile(s.path)
	if err != nil {
		t.Fatal(err)
	}
	records := read(t, Options{}, dir).Data.Records
	seen := bytes.Clone(whole)
	clear(seen[records[3].Offset:records[4].Offset])
	for want, file := range map[string][]byte{"This is normal if the member was running": whole, "A record is damaged": seen} {
		if err := os.WriteFile(s.path, file, 0o600); err != nil {
			t.Fatal(err)
		}
		w := walReader{reader: &reader{Content: Content{Data: &evidence.Data{Names: view.Names{}}}}, parts: []*part{{}}}
		w.content(s, seen, true)
		if got := problems(&w.Content, dir); !strings.Contains(got, want) {
			t.Errorf("the problems lack %q:\n%s", want, got)
		}
	}
}

func TestADamagedLengthNeedNotStopEtcd(t *testing.T) {
	t.Parallel()
	dir := copyAlpha(t)
	path := filepath.Join(dir, "member", "wal", walName)
	file, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	file[read(t, Options{}, dir).Data.Records[3].Offset+5] = 1
	if err := os.WriteFile(path, file, 0o600); err != nil {
		t.Fatal(err)
	}
	if got := problems(read(t, Options{}, dir), dir); !strings.Contains(got, "vote without the later entries") {
		t.Error(got)
	}
}

func TestOlderEntriesAreReplaced(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "raftexample-2")
	w, err := wal.Create(zap.NewNop(), dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range []raftpb.Entry{{Term: 1, Index: 1}, {Term: 1, Index: 2}, {Term: 1, Index: 3}, {Term: 2, Index: 2}} {
		if err := w.Save(raftpb.HardState{Term: e.Term}, []raftpb.Entry{e}); err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	d := read(t, Options{}, dir).Data
	if d.Log.Last() != 2 || d.Log.Term(2) != 2 || len(d.Records) != 4 || d.Records[2].Entries[0].Index != 3 {
		t.Errorf("the log ends at %d/%d, the records are %+v", d.Log.Term(2), d.Log.Last(), d.Records)
	}
}

func TestReadingStopsWithTheContext(t *testing.T) {
	t.Parallel()
	places, err := Find(copyAlpha(t))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := places[0].Read(ctx, Options{}); err != context.Canceled {
		t.Errorf("the error is %v", err)
	}
}

func FuzzWAL(f *testing.F) {
	content, err := os.ReadFile(filepath.Join(copyAlpha(f), "member", "wal", walName))
	if err != nil {
		f.Fatal(err)
	}
	f.Add(content)
	f.Add(content[:5000])
	f.Add([]byte{})
	// An entry with the highest index.
	entry := raftpb.Entry{Term: 1, Index: 1<<64 - 1}
	data, _ := entry.Marshal()
	f.Add(binary.LittleEndian.AppendUint64(data, 1))
	f.Fuzz(func(t *testing.T, content []byte) {
		dir := filepath.Join(t.TempDir(), "raftexample-1")
		if err := os.Mkdir(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, walName), content, 0o600); err != nil {
			t.Fatal(err)
		}
		c := read(t, Options{}, dir)
		for i := c.Data.Log.First(); i <= c.Data.Log.Last(); i++ {
			_ = view.SayEntry(c.Data.Log.Entry(i)).String()
		}
		if used, _ := disk.EachRecord(content, 0, func(*walpb.Record, int) {}); used < len(bytes.TrimRight(content, "\x00")) && len(c.Problems) == 0 {
			t.Errorf("only %d bytes can be read, and there is no problem", used)
		}
	})
}

func FuzzDatabase(f *testing.F) {
	content, err := os.ReadFile(filepath.Join(copyAlpha(f), "member", "snap", "db"))
	if err != nil {
		f.Fatal(err)
	}
	f.Add(content)
	f.Add(content[:8192])
	f.Fuzz(func(t *testing.T, content []byte) {
		b, err := openBolt(bytes.NewReader(content), int64(len(content)))
		if err != nil {
			return
		}
		if d := newDatabase(false); d.read(b) == nil && d.State(d.records, d.leases).Len() != len(d.records) {
			t.Error("keys are missing, and there is no error")
		}
	})
}
