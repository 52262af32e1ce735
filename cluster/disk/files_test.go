package disk

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"pgregory.net/rapid"

	"raftviz/cluster/labtest"
	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
)

func TestMain(m *testing.M) { labtest.Main(m) }

// tester is a *testing.T or a *rapid.T.
type tester interface {
	rapid.TB
	Cleanup(func())
}

// newDirectory returns a temporary data directory for three nodes.
func newDirectory(t tester) *Directory {
	t.Helper()
	d, err := Open("", Contents{Nodes: 3})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { d.Close() })
	return d
}

// create creates the files of n1.
func create(t tester, d *Directory) *Files {
	t.Helper()
	f, err := d.Create(1)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// reopen opens the files of n1, as a restart does.
func reopen(t tester, d *Directory) (*Files, Recovered) {
	t.Helper()
	f, r, err := d.Reopen(1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.Close() })
	return f, r
}

func save(t tester, f *Files, hs raftpb.HardState, entries ...raftpb.Entry) Written {
	t.Helper()
	w, err := f.Save(hs, entries)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// crash ends the process of the node. If power is set, the machine loses power.
func crash(t tester, f *Files, power bool) {
	t.Helper()
	if err := f.Crash(power); err != nil {
		t.Fatal(err)
	}
}

func entry(index uint64) raftpb.Entry {
	return raftpb.Entry{Term: 2, Index: index, Data: []byte(strings.Repeat("x", 100))}
}

func TestAKillLosesTheBufferedCommitIndex(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	if w := save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 1}, entry(1), entry(2)); !w.Synced || w.Bytes == 0 {
		t.Errorf("Save with entries returns %+v, want an fsync", w)
	}
	if w := save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 2}); w.Synced {
		t.Errorf("Save with only a commit index returns %+v, want no fsync", w)
	}
	if n := f.Holds().BufferedBytes; n == 0 {
		t.Error("the buffer is empty, want the commit index in it")
	}
	crash(t, f, false)
	_, r := reopen(t, d)
	if r.Hard.Commit != 1 || len(r.Entries) != 2 {
		t.Errorf("recovered commit %d and %d entries, want 1 and 2", r.Hard.Commit, len(r.Entries))
	}
}

func TestCloseSavesTheBufferedCommitIndex(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 1}, entry(1), entry(2))
	save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 2})
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if _, r := reopen(t, d); r.Hard.Commit != 2 {
		t.Errorf("recovered commit %d, want 2", r.Hard.Commit)
	}
}

// The WAL flushes its buffer when it is full, without an fsync. The flushed data survives a kill,
// but not a loss of power.
func TestOnlyAKillKeepsFlushedDataWithoutFsync(t *testing.T) {
	const commits = 10_000 // much more than the 128 KiB of the buffer
	for _, power := range []bool{false, true} {
		t.Run(fmt.Sprint("power=", power), func(t *testing.T) {
			d := newDirectory(t)
			f := create(t, d)
			save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 1}, entry(1))
			for i := range uint64(commits) {
				if w := save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 2 + i}); w.Synced {
					t.Fatalf("commit %d was fsynced", i)
				}
			}
			crash(t, f, power)
			_, r := reopen(t, d)
			if survived := r.Hard.Commit > 1; survived == power || r.Hard.Commit > commits {
				t.Errorf("recovered commit %d of %d", r.Hard.Commit, commits+1)
			}
		})
	}
}

func TestEntriesOfAllSegmentsAreRecovered(t *testing.T) {
	labtest.OnlyLong(t)
	const entries = 30_000
	d := newDirectory(t)
	f := create(t, d)
	for i := range uint64(entries) {
		save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: i}, entry(i+1))
	}
	segments, err := filepath.Glob(filepath.Join(f.walDir, "*.wal"))
	if err != nil || len(segments) < 4 {
		t.Errorf("the WAL has %d segments, want at least 4; the error is %v", len(segments), err)
	}
	crash(t, f, true)
	if _, r := reopen(t, d); len(r.Entries) != entries {
		t.Errorf("recovered %d entries, want %d", len(r.Entries), entries)
	}
}

// When the WAL begins a new segment, it fsyncs all buffered data, even with MustSync=false. It does
// not report this fsync, but Written must.
func TestCutIsReportedAsFsync(t *testing.T) {
	labtest.OnlyLong(t)
	d := newDirectory(t)
	f := create(t, d)
	before := ""
	for i := range uint64(20_000) {
		save(t, f, raftpb.HardState{}, entry(i+1))
		w := save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: i})
		last, err := lastSegment(fileSystem{}, f.walDir)
		if err != nil {
			t.Fatal(err)
		}
		cut := before != "" && last != before
		if i > 0 && w.Synced && !cut {
			t.Fatalf("save %d reports an fsync, but the WAL has begun no new segment", i)
		}
		if w.Synced != (f.Holds().BufferedBytes == 0) {
			t.Fatalf("save %d returns %+v, but the files are %+v", i, w, f.Holds())
		}
		before = last
	}
}

// snapshot returns a snapshot of term 2.
func snapshot(index uint64) raftpb.Snapshot {
	return raftpb.Snapshot{
		Data:     []byte(`{"x":"1"}`),
		Metadata: raftpb.SnapshotMetadata{Index: index, Term: 2, ConfState: raftpb.ConfState{Voters: []uint64{1}}},
	}
}

// withSnapshots creates files with six entries and snapshots at the indexes 2 and 4.
func withSnapshots(t tester, d *Directory) *Files {
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 6},
		entry(1), entry(2), entry(3), entry(4), entry(5), entry(6))
	for _, index := range []uint64{2, 4} {
		if err := f.SaveSnapshot(snapshot(index)); err != nil {
			t.Fatal(err)
		}
	}
	return f
}

func TestRecoveryBeginsAtTheNewestSnapshot(t *testing.T) {
	d := newDirectory(t)
	crash(t, withSnapshots(t, d), true)
	f, r := reopen(t, d)
	if r.Snapshot.Metadata.Index != 4 || len(r.Entries) != 2 || f.Holds().Snapshot != 4 {
		t.Errorf("recovered snapshot %d and %d entries, want 4 and 2; the files are %+v", r.Snapshot.Metadata.Index, len(r.Entries), f.Holds())
	}
}

func TestASnapshotWithoutAWALRecordIsNotUsed(t *testing.T) {
	d := newDirectory(t)
	f := withSnapshots(t, d)
	// The node crashes after it has written the file, and before it has written the WAL's record.
	if err := f.snapshotter.SaveSnap(snapshot(6)); err != nil {
		t.Fatal(err)
	}
	crash(t, f, false)
	if _, r := reopen(t, d); r.Snapshot.Metadata.Index != 4 {
		t.Errorf("recovered snapshot %d, want 4", r.Snapshot.Metadata.Index)
	}
}

func TestRecoveryFallsBackWhenASnapshotFileIsGone(t *testing.T) {
	d := newDirectory(t)
	f := withSnapshots(t, d)
	crash(t, f, false)
	if err := os.Remove(f.snapshotPath(raftlog.At(2, 4))); err != nil {
		t.Fatal(err)
	}
	if _, r := reopen(t, d); r.Snapshot.Metadata.Index != 2 || len(r.Entries) != 4 {
		t.Errorf("recovered snapshot %d and %d entries, want 2 and 4", r.Snapshot.Metadata.Index, len(r.Entries))
	}
}

func TestADamagedWALIsAnErrorAndStaysUnchanged(t *testing.T) {
	d := newDirectory(t)
	f := withSnapshots(t, d)
	crash(t, f, false)
	segment, err := lastSegment(fileSystem{}, f.walDir)
	if err != nil {
		t.Fatal(err)
	}
	flip(t, segment)
	before := contents(t, d.path)
	_, _, err = d.Reopen(1)
	if err == nil || !strings.Contains(err.Error(), "damaged files of n1") || !strings.Contains(err.Error(), "WAL") {
		t.Errorf("error is %v, want damaged files of n1 and WAL in it", err)
	}
	if after := contents(t, d.path); after != before {
		t.Errorf("the files have changed from\n%s\nto\n%s", before, after)
	}
}

func TestErrorsCanBeTranslated(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	crash(t, f, false)
	flip(t, f.tail.segment)
	_, _, err := d.Reopen(1)
	withoutBlanks := say.Printer{Translate: func(english string) string { return strings.ReplaceAll(english, " ", "_") }}
	if text := withoutBlanks.Say(err); err == nil || strings.Contains(text, " ") {
		t.Errorf("a part of the error is not translated: %s", text)
	}
}

// flip inverts the byte in the middle of a file. The zeros at the end of the file do not count.
func flip(t *testing.T, path string) {
	t.Helper()
	data := read(t, path)
	data[written(data)/2] ^= 0xff
	write(t, path, string(data))
}

// contents returns the path, the size and a checksum of each file below a directory.
func contents(t *testing.T, dir string) string {
	t.Helper()
	var list strings.Builder
	err := filepath.WalkDir(dir, func(path string, e os.DirEntry, err error) error {
		if err != nil || e.IsDir() || strings.HasSuffix(path, ".tmp") {
			return err // the WAL prepares its next segment in a .tmp file
		}
		data, err := os.ReadFile(path)
		sum := 0
		for i, b := range data {
			sum += (i + 1) * int(b)
		}
		fmt.Fprintln(&list, path, len(data), sum)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return list.String()
}

// Entries that raft has removed from its log are still in the WAL. They must not come back after a
// newer snapshot (etcd issue 22442).
func TestOverwrittenEntriesAreNotRecoveredAfterASnapshot(t *testing.T) {
	at := func(term, index uint64) raftpb.Entry { return raftpb.Entry{Term: term, Index: index} }
	for _, tt := range []struct {
		name  string
		saved []raftpb.Entry
		last  uint64
	}{
		{"new log is shorter", []raftpb.Entry{at(2, 2), at(2, 3), at(2, 4), at(3, 2), at(3, 3)}, 3},
		{"all are overwritten", []raftpb.Entry{at(2, 2), at(2, 3), at(2, 4), at(3, 2), at(3, 3), at(3, 4)}, 4},
		{"none after the snapshot", []raftpb.Entry{at(2, 2), at(3, 3), at(3, 4), at(4, 5)}, 5},
	} {
		t.Run(tt.name, func(t *testing.T) {
			d := newDirectory(t)
			f := create(t, d)
			save(t, f, raftpb.HardState{Term: 1, Commit: 1}, at(1, 1))
			for _, e := range tt.saved {
				save(t, f, raftpb.HardState{}, e)
			}
			save(t, f, raftpb.HardState{Term: 4, Commit: 3})
			if err := f.SaveSnapshot(raftpb.Snapshot{Data: []byte("{}"), Metadata: raftpb.SnapshotMetadata{Index: 3, Term: 3}}); err != nil {
				t.Fatal(err)
			}
			crash(t, f, true)
			_, r := reopen(t, d)
			last := r.Snapshot.Metadata.Index + uint64(len(r.Entries))
			if r.Snapshot.Metadata.Index != 3 || last != tt.last {
				t.Errorf("recovered a snapshot at %d and %v, want it at 3 and entries up to %d", r.Snapshot.Metadata.Index, r.Entries, tt.last)
			}
		})
	}
}

// The WAL begins a new segment only in the save after the one that has filled the old segment. A
// crash between these two saves must lose nothing that was fsynced.
func TestAFullSegmentIsRecoveredBeforeItIsCut(t *testing.T) {
	for _, power := range []bool{false, true} {
		d := newDirectory(t)
		f := create(t, d)
		last := uint64(0)
		for used := 0; used <= segmentBytes; {
			last++
			e := entry(last)
			e.Data = bytes.Repeat([]byte("x"), 100_000)
			save(t, f, raftpb.HardState{Term: 2, Commit: last}, e)
			var err error
			if used, err = f.tail.used(); err != nil {
				t.Fatal(err)
			}
			if last > 20 {
				t.Fatal("the WAL begins a new segment before the old one is full")
			}
		}
		crash(t, f, power)
		_, r := reopen(t, d)
		if len(r.Entries) != int(last) || r.Hard.Commit != last {
			t.Errorf("power=%v: recovered %d entries and commit %d, want %d for both", power, len(r.Entries), r.Hard.Commit, last)
		}
	}
}
