package disk

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"reflect"
	"sync"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/labtest"
)

// randomWriter uses the files of n1 at random, also in ways that a correct node does not.
type randomWriter struct {
	*rand.Rand
	dir   *Directory
	files *Files
	hard  raftpb.HardState
	last  uint64
}

// act makes a write or a restart, and returns its results as a text.
func (w *randomWriter) act(t *testing.T) string {
	snapshot := raftpb.Snapshot{Data: []byte("{}"), Metadata: raftpb.SnapshotMetadata{Term: w.hard.Term, Index: w.hard.Commit + 1}}
	switch w.IntN(16) {
	case 0:
		w.files.SkipFsync(w.IntN(2) == 0)
		return fmt.Sprint(w.files.Sync())
	case 1:
		return fmt.Sprint(w.files.SaveSnapshot(snapshot))
	case 2:
		return fmt.Sprint(w.files.SaveSnapshotFile(snapshot))
	case 3:
		return fmt.Sprint(w.files.SaveSnapshotRecord(snapshot))
	case 4:
		return fmt.Sprint(w.files.NewestSnapshot())
	case 5:
		return fmt.Sprint(w.files.Crash(w.IntN(2) == 0), w.restart(t))
	case 6:
		return fmt.Sprint(w.files.Close(), w.restart(t))
	case 7:
		w.hard.Term++
		w.last -= min(w.last, w.Uint64N(3))
	case 8, 9:
		w.hard.Commit = w.last
		return fmt.Sprint(w.files.Save(w.hard, nil))
	case 10:
		if w.IntN(4) == 0 {
			return fmt.Sprint(w.overfillBuffer())
		}
	}
	w.last++
	data := make([]byte, w.IntN(100))
	if w.IntN(20) == 0 {
		data = make([]byte, watermarkBytes+w.IntN(pageBytes))
	}
	return fmt.Sprint(w.files.Save(w.hard, []raftpb.Entry{{Term: w.hard.Term, Index: w.last, Data: data}}))
}

// overfillBuffer saves so many HardStates that the WAL writes a part of them without an fsync.
func (w *randomWriter) overfillBuffer() (err error) {
	const frameBytes = 24
	for i := 0; i < (watermarkBytes+2*pageBytes)/frameBytes && err == nil; i++ {
		_, err = w.files.Save(w.hard, nil)
	}
	return err
}

// restart opens the files again, and wipes them if they are damaged.
func (w *randomWriter) restart(t *testing.T) string {
	files, r, err := w.dir.Reopen(1)
	if damaged, ok := errors.AsType[*Damaged](err); ok {
		return fmt.Sprint(damaged.Cause, w.dir.Wipe(1), w.restart(t))
	}
	if err != nil {
		t.Fatal(err)
	}
	w.files, w.last, w.hard.Commit = files, files.Holds().Last, r.Hard.Commit
	text := fmt.Sprint(r.Snapshot, r.Hard)
	for _, e := range r.Entries {
		text += fmt.Sprintln(e.Term, e.Index, len(e.Data))
	}
	return text
}

// contents returns the bytes of each segment, and the names of the snapshots.
func (w *randomWriter) contents(t *testing.T) map[string]string {
	taken, err := w.files.takeNames()
	if err != nil {
		t.Fatal(err)
	}
	all := map[string]string{}
	for _, path := range taken.segments {
		data, err := taken.readSegment(path)
		if err != nil {
			t.Fatal(err)
		}
		all[filepath.Base(path)] = string(data[:written(data)])
	}
	for _, s := range taken.snapshots {
		all[s.Name] = ""
	}
	return all
}

func TestMemoryHasTheBytesOfRealFiles(t *testing.T) {
	defer SetSegmentBytes(wal.SegmentSizeBytes)
	for seed := range uint64(labtest.Size(3, 9)) {
		SetSegmentBytes([]int64{512, 2048, 2 * watermarkBytes}[seed%3])
		onFiles, err := Open("", Contents{Nodes: 1})
		if err != nil {
			t.Fatal(err)
		}
		want, got := newRandomWriter(t, onFiles, seed), newRandomWriter(t, InMemory(Contents{Nodes: 1}), seed)
		for i := range 60 {
			if got, want := got.act(t), want.act(t); got != want {
				t.Fatalf("seed %d, action %d: got %s, want %s", seed, i, got, want)
			}
			if !reflect.DeepEqual(got.contents(t), want.contents(t)) || !reflect.DeepEqual(got.files.Holds(), want.files.Holds()) {
				t.Fatalf("seed %d: the files differ after action %d", seed, i)
			}
		}
	}
}

// listingsOfThePast makes random writes, and returns the files after each of them. A screen lists them while the node
// continues.
func listingsOfThePast(t *testing.T, d *Directory) []*Listing {
	const steps = 30
	w, past, listings := newRandomWriter(t, d, 1), &Past{}, make([]*Listing, steps)
	for step := range steps {
		w.act(t)
		past.Note(step, w.files)
	}
	var readers sync.WaitGroup
	for step := range steps {
		taken, err := past.Take(step)
		if err != nil {
			t.Fatal(err)
		}
		readers.Go(func() { listings[step], _ = taken.List() })
		if _, err := w.files.Save(w.hard, []raftpb.Entry{{Term: w.hard.Term, Index: w.last + 1}}); err != nil {
			t.Fatal(err)
		}
	}
	readers.Wait()
	return listings
}

func TestMemoryHasThePastOfRealFiles(t *testing.T) {
	defer SetSegmentBytes(wal.SegmentSizeBytes)
	SetSegmentBytes(512)
	onFiles, err := Open("", Contents{Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	want := listingsOfThePast(t, onFiles)
	for step, got := range listingsOfThePast(t, InMemory(Contents{Nodes: 1})) {
		if got == nil || !reflect.DeepEqual(got.Records, want[step].Records) || !reflect.DeepEqual(got.PowerLost, want[step].PowerLost) {
			t.Fatalf("after step %d, got %+v, want %+v", step, got, want[step])
		}
	}
}

func newRandomWriter(t *testing.T, d *Directory, seed uint64) *randomWriter {
	files, err := d.Create(1)
	if err != nil {
		t.Fatal(err)
	}
	w := &randomWriter{Rand: rand.New(rand.NewPCG(seed, 0)), dir: d, files: files, hard: raftpb.HardState{Term: 1}}
	t.Cleanup(func() { _, _ = w.files.Close(), d.Close() })
	return w
}

func TestFilesInMemoryCountTowardsAQuotaUntilTheyAreRemoved(t *testing.T) {
	q := NewQuota(1000)
	w := newRandomWriter(t, InMemory(Contents{Nodes: 1}), 0)
	w.dir.Charge(q)
	if _, err := w.files.Save(w.hard, []raftpb.Entry{{Term: 1, Index: 1, Data: make([]byte, 1000)}}); err != nil || !q.Exceeded() {
		t.Errorf("a large entry does not exceed the quota; error %v", err)
	}
	if err := w.dir.Close(); err != nil || q.inMemory != 0 {
		t.Errorf("%d bytes count after Close; error %v", q.inMemory, err)
	}
}
