package disk

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal/walpb"
	"pgregory.net/rapid"

	"raftviz/cluster/labtest"
	"raftviz/cluster/raftlog"
)

// withEntries creates and closes files with entries of many sizes. The last entry covers several
// sectors. It returns the path of the only segment, and the offset at which each record ends.
func withEntries(t *testing.T, d *Directory) (segment string, ends []int) {
	t.Helper()
	f := create(t, d)
	for i := range uint64(100) {
		size := []int{1, 7, 60, 600, 1200}[i%5]
		save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: i}, raftpb.Entry{Term: 2, Index: i + 1, Data: bytes.Repeat([]byte("v"), size)})
	}
	last := raftpb.Entry{Term: 2, Index: 101, Data: bytes.Repeat([]byte("v"), 2500)}
	save(t, f, raftpb.HardState{}, last)
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	segment, err := lastSegment(fileSystem{}, f.walDir)
	if err != nil {
		t.Fatal(err)
	}
	EachRecord(read(t, segment), 0, func(_ *walpb.Record, end int) { ends = append(ends, end) })
	return segment, ends
}

func read(t *testing.T, path string) []byte {
	t.Helper()
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return data
}

// afterDamage returns what a node would start with if its WAL had only this segment.
func afterDamage(t *testing.T, d *Directory, segment []byte) Left {
	t.Helper()
	taken := &Taken{metadata: d.files(1).metadata, segments: []string{"0000000000000000-0000000000000000.wal"}, last: segment}
	w, err := taken.readWAL(false)
	if err != nil {
		t.Fatal(err)
	}
	return w.restart(len(w.records), func(raftlog.Position) error { return os.ErrNotExist })
}

func TestEachFlippedByteIsDetected(t *testing.T) {
	d := newDirectory(t)
	path, ends := withEntries(t, d)
	used := ends[len(ends)-1]
	segment := read(t, path)[:used+4096]
	sound := afterDamage(t, d, segment)
	for at := 0; at < used; at += labtest.Size(23, 1) {
		if at%7 != 0 && at < used-2600 {
			continue // all of the last record, and some of the others
		}
		segment[at] ^= 0xff
		left := afterDamage(t, d, segment)
		segment[at] ^= 0xff
		if left.Err == nil && left != sound { // the value of padding bytes does not matter
			t.Fatalf("byte %d of %d is flipped, but a restart begins with %+v", at, used, left)
		}
	}
}

// In the last record, a write ends at any byte, or the file does. The restart removes the record or
// returns an error. It must remove the record if a crash can cause this damage: if the file ends
// there, or if the write ends at the end of a sector.
func TestATornWriteLosesOnlyItsRecord(t *testing.T) {
	d := newDirectory(t)
	path, ends := withEntries(t, d)
	segment := read(t, path)
	used, begin := ends[len(ends)-1], ends[len(ends)-2]
	for at := begin + 1; at < used; at += labtest.Size(13, 1) {
		zeroed := slices.Clone(segment[:used+4096])
		clear(zeroed[at:])
		for ended, damaged := range map[string][]byte{"write": zeroed, "segment": segment[:at:at]} {
			if bytes.Equal(damaged, segment[:len(damaged)]) && ended == "write" {
				continue // only padding was missing
			}
			left := afterDamage(t, d, damaged)
			torn := left.Err == nil && left.Last.Index == 100 && left.Torn > 0
			if must := ended == "segment" || at%sectorBytes == 0; !torn && (must || left.Err == nil) {
				t.Fatalf("a %s ended at byte %d of the last record: a restart begins with %+v", ended, at-begin, left)
			}
		}
	}
	for sector := begin/sectorBytes + 1; (sector+1)*sectorBytes < used; sector++ {
		damaged := slices.Clone(segment)
		clear(damaged[sector*sectorBytes : (sector+1)*sectorBytes])
		if left := afterDamage(t, d, damaged); left.Err != nil || left.Last.Index != 100 || left.Torn == 0 {
			t.Fatalf("sector %d was not written: a restart begins with %+v", sector, left)
		}
	}
}

// Zeros in the middle of a segment are an error. A restart may only remove records if the zeros
// reach up to the last one.
func TestZerosLoseNoWholeRecord(t *testing.T) {
	d := newDirectory(t)
	path, ends := withEntries(t, d)
	segment := read(t, path)
	used := ends[len(ends)-1]
	rapid.Check(t, func(rt *rapid.T) {
		from := rapid.IntRange(0, used-1).Draw(rt, "from")
		to := min(from+rapid.SampledFrom([]int{1, 8, 16, 512, 4096}).Draw(rt, "bytes"), len(segment))
		damaged := slices.Clone(segment)
		clear(damaged[from:to])
		if bytes.Equal(damaged, segment) {
			return
		}
		left := afterDamage(t, d, damaged)
		if left.Err == nil && left.Records < len(ends)-1 && ends[len(ends)-2] >= to {
			rt.Fatalf("bytes %d to %d of %d are zero, but a restart begins with %+v", from, to, used, left)
		}
	})
}

// The listing of damaged files says what a restart begins with, or that it fails. A failed restart
// does not change the files. After a successful one, the node can save more entries.
func TestListingPredictsARestartFromDamagedFiles(t *testing.T) {
	sound := newDirectory(t)
	path, ends := withEntries(t, sound)
	segment := read(t, path)
	begin := ends[len(ends)-2]
	for name, damage := range map[string]func(b []byte) []byte{
		"none":                    func(b []byte) []byte { return b },
		"torn header":             func(b []byte) []byte { clear(b[begin+8:]); return b },
		"torn data":               func(b []byte) []byte { clear(b[begin+1200:]); return b },
		"lost sector":             func(b []byte) []byte { clear(b[begin+800 : begin+2000]); return b },
		"lost header":             func(b []byte) []byte { clear(b[begin : begin+1200]); return b },
		"short segment":           func(b []byte) []byte { return b[:begin+1200] },
		"shorter segment":         func(b []byte) []byte { return b[:begin+4] },
		"no zeros at the end":     func(b []byte) []byte { return b[:ends[len(ends)-1]] },
		"flip in the last record": func(b []byte) []byte { b[begin+1200] ^= 1; return b },
		"flip in its header":      func(b []byte) []byte { b[begin+2] ^= 1; return b },
		"flip in the middle":      func(b []byte) []byte { b[begin/2] ^= 1; return b },
		"zeros in the middle":     func(b []byte) []byte { clear(b[begin/2 : begin/2+4096]); return b },
		"a header of zeros":       func(b []byte) []byte { at := ends[50]; clear(b[at : at+8]); return b },
		"only the first records":  func(b []byte) []byte { clear(b[ends[2]:]); return b },
		"all zeros":               func(b []byte) []byte { clear(b); return b },
	} {
		t.Run(name, func(t *testing.T) {
			d := newDirectory(t)
			f := d.files(1)
			if err := errors.Join(os.MkdirAll(f.snapDir, 0o700), os.MkdirAll(f.walDir, 0o700)); err != nil {
				t.Fatal(err)
			}
			write(t, filepath.Join(f.walDir, filepath.Base(path)), string(damage(slices.Clone(segment))))
			predicted := listing(t, f).Killed
			before := contents(t, d.path)
			again, r, err := d.Reopen(1)
			if (err != nil) != (predicted.Err != nil) {
				t.Fatalf("the error of the restart is %v, predicted was %+v", err, predicted)
			}
			if err != nil {
				if after := contents(t, d.path); after != before {
					t.Errorf("the failed restart has changed the files from\n%s\nto\n%s", before, after)
				}
				return
			}
			if n := uint64(len(r.Entries)); n != predicted.Last.Index || r.Hard != predicted.Hard || r.Repaired.String() != predicted.Repaired().String() {
				t.Fatalf("recovered %d entries, %+v, %q; predicted was %+v", n, r.Hard, r.Repaired, predicted)
			}
			save(t, again, raftpb.HardState{Term: 3}, raftpb.Entry{Term: 3, Index: predicted.Last.Index + 1})
			crash(t, again, true)
			if _, r := reopen(t, d); uint64(len(r.Entries)) != predicted.Last.Index+1 || r.Repaired != nil {
				t.Errorf("after one more entry, the next restart recovers %d entries, want %d; it repairs %q", len(r.Entries), predicted.Last.Index+1, r.Repaired)
			}
		})
	}
}

// Only the last segment can have a torn write.
func TestDamageInAnOlderSegmentIsAnError(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	for i := range uint64(25) {
		e := raftpb.Entry{Term: 2, Index: i + 1, Data: bytes.Repeat([]byte("v"), 100_000)}
		save(t, f, raftpb.HardState{Term: 2, Commit: i}, e)
	}
	crash(t, f, false)
	paths, err := list(f.walDir, ".wal")
	if err != nil || len(paths) < 3 {
		t.Fatalf("the WAL has %d segments, want at least 3; the error is %v", len(paths), err)
	}
	for _, path := range paths[:len(paths)-1] {
		segment := read(t, path)
		for _, damaged := range [][]byte{segment[:len(segment)-50_000], append(slices.Clone(segment[:len(segment)-50_000]), make([]byte, 50_000)...), nil} {
			write(t, path, string(damaged))
			before := contents(t, d.path)
			if _, _, err := d.Reopen(1); err == nil || contents(t, d.path) != before {
				t.Errorf("%s is damaged: the error of the restart is %v, and it has changed the files: %v", filepath.Base(path), err, contents(t, d.path) != before)
			}
			write(t, path, string(segment))
		}
	}
	if _, r := reopen(t, d); len(r.Entries) != 25 {
		t.Errorf("recovered %d entries, want 25", len(r.Entries))
	}
}

func TestAnOlderSnapshotReplacesADamagedOne(t *testing.T) {
	d := newDirectory(t)
	f := withSnapshots(t, d)
	crash(t, f, false)
	flip(t, f.snapshotPath(raftlog.At(2, 4)))
	predicted := listing(t, down(d)).Killed
	if predicted.Err != nil || predicted.Snapshot.Index != 2 || predicted.Damaged.Index != 4 {
		t.Errorf("the listing predicts %+v, want snapshot 2 because 4 is damaged", predicted)
	}
	_, r := reopen(t, d)
	if r.Snapshot.Metadata.Index != 2 || len(r.Entries) != 4 || r.Repaired.String() != "snapshot 2/4 is damaged, and 2/2 is used" {
		t.Errorf("recovered snapshot %d and %d entries, want 2 and 4; repaired is %q", r.Snapshot.Metadata.Index, len(r.Entries), r.Repaired)
	}
	if _, err := os.Stat(f.snapshotPath(raftlog.At(2, 4)) + ".broken"); err != nil {
		t.Error(err)
	}
}

// An older snapshot can replace the damaged one only if the log has all entries after it. Otherwise
// the node would lose entries that it has acknowledged.
func TestADamagedSnapshotIsAnErrorIfEntriesAreMissing(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Commit: 3}, entry(1), entry(2), entry(3))
	if err := f.SaveSnapshot(snapshot(2)); err != nil {
		t.Fatal(err)
	}
	// This snapshot is from the leader. The log does not have the entries before it.
	save(t, f, raftpb.HardState{Term: 2, Commit: 50})
	if err := f.SaveSnapshot(snapshot(50)); err != nil {
		t.Fatal(err)
	}
	crash(t, f, false)
	flip(t, f.snapshotPath(raftlog.At(2, 50)))
	before := contents(t, d.path)
	predicted := listing(t, down(d)).Killed
	_, _, err := d.Reopen(1)
	if predicted.Err == nil || err == nil || !strings.Contains(err.Error(), "snapshot 2/50") || contents(t, d.path) != before {
		t.Errorf("the error is %v, predicted was %v; want snapshot 2/50 in it and unchanged files, which are\n%s", err, predicted.Err, contents(t, d.path))
	}
}

// A snapshot from the leader replaces entries that were never committed, but they are still in the
// WAL. They must not come back when the snapshot is damaged or missing.
func TestUncommittedEntriesDoNotReplaceALostSnapshot(t *testing.T) {
	for name, lose := range map[string]func(t *testing.T, path string){
		"damaged": flip,
		"missing": func(t *testing.T, path string) {
			if err := os.Remove(path); err != nil {
				t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := newDirectory(t)
			f := create(t, d)
			save(t, f, raftpb.HardState{Term: 1, Commit: 1}, raftpb.Entry{Term: 1, Index: 1})
			save(t, f, raftpb.HardState{Term: 1, Commit: 1}, raftpb.Entry{Term: 1, Index: 2}, raftpb.Entry{Term: 1, Index: 3})
			save(t, f, raftpb.HardState{Term: 2, Commit: 3})
			if err := f.SaveSnapshot(snapshot(3)); err != nil {
				t.Fatal(err)
			}
			save(t, f, raftpb.HardState{Term: 2, Commit: 4}, entry(4))
			crash(t, f, false)
			lose(t, f.snapshotPath(raftlog.At(2, 3)))
			predicted := listing(t, down(d)).Killed
			if _, r, err := d.Reopen(1); err == nil || predicted.Err == nil {
				t.Errorf("recovered %+v, predicted was %+v; want an error for both", r, predicted)
			}
		})
	}
}

// A process that is killed while it writes a snapshot leaves an incomplete file without a record in
// the WAL.
func TestATornSnapshotFileIsNotUsed(t *testing.T) {
	d := newDirectory(t)
	f := withSnapshots(t, d)
	for _, part := range []string{"", "\x08"} {
		write(t, f.snapshotPath(raftlog.At(2, 6)), part)
		crash(t, f, false)
		var r Recovered
		if f, r = reopen(t, d); r.Snapshot.Metadata.Index != 4 || r.Repaired != nil {
			t.Errorf("recovered snapshot %d, want 4; repaired is %q", r.Snapshot.Metadata.Index, r.Repaired)
		}
	}
	if err := f.SaveSnapshot(snapshot(6)); err != nil {
		t.Error(err)
	}
}

// A process can be killed at any moment while it creates a node's files.
func TestAPartlyCreatedNodeIsCreatedAgain(t *testing.T) {
	d := newDirectory(t)
	f := d.files(1)
	if err := errors.Join(os.MkdirAll(f.snapDir, 0o700), os.MkdirAll(f.walDir+".tmp", 0o700)); err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(f.walDir+".tmp", "0000000000000000-0000000000000000.wal"), "x")
	if d.Has(1) {
		t.Fatal("a node has files before its WAL is complete")
	}
	crash(t, create(t, d), false)
	if _, r := reopen(t, d); !r.Empty() {
		t.Errorf("recovered %+v, want nothing", r)
	}
}
