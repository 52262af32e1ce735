package disk

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/say"
)

func listing(t tester, f *Files) *Listing {
	t.Helper()
	taken, err := f.Take()
	if err != nil {
		t.Fatal(err)
	}
	l, err := taken.List()
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// down returns the files of n1 while the node is down.
func down(d *Directory) *Files { return d.files(1) }

// lines returns the kind, the text and the place of each record.
func lines(l *Listing) (out []string) {
	for _, r := range l.Records {
		out = append(out, say.New("%s · %s · %s", r.Kind, r.Text, r.Where).String())
	}
	return out
}

// small returns an empty entry of term 2.
func small(index uint64) raftpb.Entry { return raftpb.Entry{Term: 2, Index: index} }

func TestListingSaysWhereEachRecordIs(t *testing.T) {
	head := []string{"CRC · 00000000 · fsynced", "metadata · raftviz n1 · fsynced", "snapshot · 0/0 · fsynced"}
	d := newDirectory(t)
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Vote: 1}, small(1))
	save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 1})
	synced := []string{"entry · 2/1 empty · fsynced", "HardState · term 2, vote n1, commit 0 · fsynced"}
	want := slices.Concat(head, synced, []string{"HardState · term 2, vote n1, commit 1 · in the WAL's buffer"})
	if got := lines(listing(t, f)); !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	f.SkipFsync(true)
	save(t, f, raftpb.HardState{}, small(2))
	flushed := []string{"HardState · term 2, vote n1, commit 1 · not fsynced", "entry · 2/2 empty · not fsynced"}
	want = slices.Concat(head, synced, flushed)
	if got := lines(listing(t, f)); !slices.Equal(got, want) {
		t.Errorf("without fsync: got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	crash(t, f, false)
	if got := lines(listing(t, down(d))); !slices.Equal(got, want) {
		t.Errorf("after a kill: got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	f, _ = reopen(t, d)
	crash(t, f, true)
	l := listing(t, down(d))
	if got, want := lines(l), slices.Concat(head, synced); !slices.Equal(got, want) {
		t.Errorf("after a loss of power: got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if l.Killed.Err != nil || l.Killed.Last.Index != 1 {
		t.Errorf("a restart begins with %+v, want the log up to 1", l.Killed)
	}
}

// The WAL flushes its full buffer to the file. The listing must not have these records a second
// time as buffered ones.
func TestListingHasFlushedRecordsOnce(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Vote: 1}, small(1))
	const commits = 10_000
	for i := range uint64(commits) {
		save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 1 + i})
	}
	l := listing(t, f)
	count := map[Where]int{}
	for _, r := range l.Records {
		if r.Kind == "HardState" {
			count[r.Where]++
		}
	}
	if count[HandedOver] == 0 || count[Buffered] == 0 || count[HandedOver]+count[Buffered] != commits || count[Synced] != 1 {
		t.Errorf("the numbers of HardStates by place are %v, want %d in the file or the buffer, and 1 fsynced", count, commits)
	}
	if got := uint64(count[HandedOver]); l.Killed.Hard.Commit != got {
		t.Errorf("a restart begins with commit %d, want %d as in the file", l.Killed.Hard.Commit, got)
	}
}

func TestListingSaysWhichSnapshotRecoveryChooses(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 6}, small(1), small(2), small(3), small(4), small(5), small(6))
	if err := errors.Join(
		f.SaveSnapshot(snapshot(2)),
		f.SaveSnapshot(snapshot(4)),
		f.SaveSnapshotRecord(snapshot(5)),
		f.SaveSnapshotFile(snapshot(6)),
		f.SaveSnapshot(snapshot(8)),
		f.Close(),
	); err != nil {
		t.Fatal(err)
	}
	write(t, f.snapshotPath(raftlog.At(2, 1)), "x")
	write(t, filepath.Join(f.snapDir, "other.snap"), "x")
	l := listing(t, down(d))
	want := map[uint64]string{
		0: "not the name of a snapshot file",
		1: "damaged",
		2: "a newer one also has a valid WAL record",
		4: "the newest with a valid WAL record",
		6: "the WAL has no record of it",
		8: "its WAL record is not valid, because the last saved commit index is 6",
	}
	for _, s := range l.Snapshots {
		if !strings.HasPrefix(s.Why.String(), want[s.Index]) || s.Chosen != (s.Index == 4) {
			t.Errorf("%s is chosen: %v, because %s; want %s", s.Name, s.Chosen, s.Why, want[s.Index])
		}
	}
	if len(l.Snapshots) != len(want) {
		t.Errorf("the listing has %d snapshot files, want %d", len(l.Snapshots), len(want))
	}
	if missing := l.MissingSnapshots(); !slices.Equal(missing, []string{"2/5"}) {
		t.Errorf("missing snapshots are %v, want 2/5", missing)
	}
	if l.Killed.Snapshot.Index != 4 || l.Killed.First.Index != 5 || l.Killed.Last.Index != 6 {
		t.Errorf("a restart begins with %+v, want snapshot 4 and the entries 5 to 6", l.Killed)
	}
}
