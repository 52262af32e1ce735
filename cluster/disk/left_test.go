package disk

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"pgregory.net/rapid"

	"raftviz/cluster/raftlog"
	"raftviz/cluster/view"
)

// writer writes random data that a node could write.
type writer struct {
	f             *Files
	term          uint64
	terms         []uint64 // of the log's entries, by index
	saved, commit uint64   // saved is the index of the newest snapshot
}

func (w *writer) last() uint64 { return uint64(len(w.terms) - 1) }

// step saves something, or changes whether the files skip fsyncs.
func (w *writer) step(t *rapid.T) {
	var err error
	switch rapid.SampledFrom([]string{"append", "append", "commit", "overwrite", "receive", "snapshot", "file", "fsync"}).Draw(t, "what") {
	case "append":
		w.terms = append(w.terms, w.term)
		_, err = w.f.Save(raftpb.HardState{}, []raftpb.Entry{{Term: w.term, Index: w.last()}})
	case "commit":
		if w.commit < w.last() {
			w.commit++
			_, err = w.f.Save(raftpb.HardState{Term: w.term, Vote: 1, Commit: w.commit}, nil)
		}
	case "overwrite":
		w.newLeader(t)
		_, err = w.f.Save(raftpb.HardState{Term: w.term, Commit: w.commit}, []raftpb.Entry{{Term: w.terms[w.last()], Index: w.last()}})
	case "receive":
		w.newLeader(t)
		w.commit, w.saved = w.last(), w.last()
		if err = w.f.SaveSnapshot(w.snapshot()); err == nil {
			_, err = w.f.Save(raftpb.HardState{Term: w.term, Commit: w.commit}, nil)
		}
	case "snapshot":
		if w.commit > w.saved {
			w.saved = w.commit
			err = w.f.SaveSnapshot(w.snapshot())
		}
	case "file":
		if w.commit > w.saved {
			w.saved = w.commit
			err = w.f.SaveSnapshotFile(w.snapshot())
		}
	case "fsync":
		w.f.SkipFsync(rapid.Bool().Draw(t, "skip"))
	}
	if err != nil {
		t.Fatal(err)
	}
}

// newLeader begins a term whose leader has another entry after the committed ones. As in figure 8 of the paper, this entry
// can be older than the one that it replaces.
func (w *writer) newLeader(t *rapid.T) {
	w.term++
	term := rapid.Uint64Range(max(w.terms[w.commit], 1), w.term).Draw(t, "term")
	w.terms = append(w.terms[:w.commit+1], term)
}

func (w *writer) snapshot() raftpb.Snapshot {
	return raftpb.Snapshot{Data: []byte("{}"), Metadata: raftpb.SnapshotMetadata{Index: w.saved, Term: w.terms[w.saved]}}
}

// A listing says what a kill and a loss of power would leave. The test compares this with the files
// after a real crash.
func TestListingPredictsWhatACrashLeaves(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		d := newDirectory(rt)
		f := create(rt, d)
		w := &writer{f: f, term: 1, terms: []uint64{0}}
		for range rapid.IntRange(0, 30).Draw(rt, "steps") {
			w.step(rt)
		}
		l := listing(rt, f)
		taken, err := f.Take()
		if err != nil {
			rt.Fatal(err)
		}
		for range rapid.IntRange(0, 3).Draw(rt, "steps since") {
			w.step(rt)
		}
		checkTaken(rt, taken, l)
		l = listing(rt, f)
		power := rapid.Bool().Draw(rt, "power")
		want := l.Killed
		if power {
			want = l.PowerLost
		}
		holds := f.Holds()
		remains := (&view.Node{Disk: &holds}).Remains(power)
		checkRemains(rt, remains, want)
		crash(rt, f, power)
		after := listing(rt, down(d))
		checkUnused(rt, remains, after)
		r, err := d.Inspect(1)
		checkLeft(rt, want, after, r, err)
	})
}

// The WAL skips the entries up to the snapshot. So an entry there no longer replaces the later ones, and a restart reads
// these again, unless their term shows that they are stale.
func TestRemainsHaveTheOverwrittenEntriesThatARestartReads(t *testing.T) {
	for _, c := range []struct{ newTerm, last uint64 }{{newTerm: 2, last: 3}, {newTerm: 4, last: 1}} {
		for _, restart := range []bool{false, true} {
			d := newDirectory(t)
			f := create(t, d)
			save(t, f, raftpb.HardState{Term: 3}, raftpb.Entry{Term: 3, Index: 1}, raftpb.Entry{Term: 3, Index: 2}, raftpb.Entry{Term: 3, Index: 3})
			save(t, f, raftpb.HardState{Term: 4, Commit: 1}, raftpb.Entry{Term: c.newTerm, Index: 1})
			if restart {
				crash(t, f, false)
				f, _ = reopen(t, d)
			}
			if err := f.SaveSnapshot(raftpb.Snapshot{Data: []byte("{}"), Metadata: raftpb.SnapshotMetadata{Index: 1, Term: c.newTerm}}); err != nil {
				t.Fatal(err)
			}
			if got := f.Holds().Killed.Last; got != c.last {
				t.Errorf("%+v, restart %v: the log remains up to %d", c, restart, got)
			}
			checkRemains(t, f.Holds().Killed, listing(t, f).Killed)
		}
	}
}

// checkRemains checks what the files say about a crash, without reading, against the listing.
func checkRemains(t rapid.TB, got *view.Remains, want Left) {
	hard := raftpb.HardState{Term: got.Term, Vote: uint64(got.Vote), Commit: got.Commit}
	if got.Unusable() != (want.Err != nil) || hard != want.Hard || got.Snapshot != want.Snapshot.Index {
		t.Fatalf("Holds says that %+v remains, the listing %+v", got, want)
	}
	if last := want.Last; !got.Has(last.Term, last.Index) || got.Last != max(last.Index, got.Snapshot) {
		t.Fatalf("Holds says that the log %+v remains, but it ends with %v", got, last)
	}
}

// checkUnused checks the unused snapshots that were predicted for a crash against the files after it.
func checkUnused(t rapid.TB, got *view.Remains, after *Listing) {
	var want []uint64
	for _, file := range after.Snapshots {
		if file.Index > after.Killed.Hard.Commit {
			want = append(want, file.Index)
		}
	}
	if !slices.Equal(slices.Sorted(slices.Values(got.Unused)), want) {
		t.Fatalf("Holds says that the snapshots %v remain unused, but the files have %v", got.Unused, want)
	}
}

// checkTaken checks that the listing of taken files does not have later changes. want is the
// listing from the moment when they were taken.
func checkTaken(t *rapid.T, taken *Taken, want *Listing) {
	l, err := taken.List()
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(l, want) {
		t.Fatalf("the listing is\n%+v\nwant\n%+v", l, want)
	}
}

// checkLeft checks the prediction left against the listing after the crash, and against the
// recovered data.
func checkLeft(t *rapid.T, left Left, after *Listing, r Recovered, err error) {
	if (left.Err != nil) != (err != nil) || (after.Killed.Err != nil) != (err != nil) {
		t.Fatalf("the error of recovery is %v; predicted were %v before the crash, and %v after it", err, left.Err, after.Killed.Err)
	}
	if left.Records != len(after.Records) {
		t.Fatalf("the WAL has %d records, predicted were %d", len(after.Records), left.Records)
	}
	if left.Err != nil {
		return
	}
	var first, last raftlog.Position
	if n := len(r.Entries); n > 0 {
		first, last = raftlog.At(r.Entries[0].Term, r.Entries[0].Index), raftlog.At(r.Entries[n-1].Term, r.Entries[n-1].Index)
	}
	got := Left{
		Snapshot: raftlog.At(r.Snapshot.Metadata.Term, r.Snapshot.Metadata.Index), Hard: r.Hard,
		First: first, Last: last, Records: left.Records,
	}
	if got != left || got != after.Killed || left.Empty() != r.Empty() {
		t.Fatalf("recovered %+v; predicted were %+v before the crash, and %+v after it", got, left, after.Killed)
	}
}

func TestListingHasSegments(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Vote: 1}, small(1))
	l := listing(t, f)
	if len(l.Segments) != 1 {
		t.Fatalf("the listing has %d segments, want 1", len(l.Segments))
	}
	s := l.Segments[0]
	if s.Name != "0000000000000000-0000000000000000.wal" || s.Bytes != segmentBytes || s.First != 0 || s.Used <= 0 || s.Used >= s.Bytes {
		t.Errorf("the segment is %+v, want the first one, partly used", s)
	}
}

// A restart uses the last HardState, the record of its snapshot, and the entries after the snapshot
// that were not overwritten.
func TestListingMarksWhatARestartUses(t *testing.T) {
	d := newDirectory(t)
	f := create(t, d)
	save(t, f, raftpb.HardState{Term: 2, Vote: 1, Commit: 2}, small(1), small(2), small(3))
	if err := f.SaveSnapshot(snapshot(2)); err != nil {
		t.Fatal(err)
	}
	save(t, f, raftpb.HardState{Term: 3, Commit: 2}, raftpb.Entry{Term: 3, Index: 3})
	save(t, f, raftpb.HardState{Term: 3, Commit: 3})
	var used []string
	for _, r := range listing(t, f).Records {
		if r.Used {
			used = append(used, fmt.Sprintf("%s %s", r.Kind, r.Text))
		}
	}
	want := []string{"snapshot 2/2", "entry 3/3 empty", "HardState term 3, vote -, commit 2"}
	if !slices.Equal(used, want) {
		t.Errorf("the used records are %q, want %q", used, want)
	}
}
