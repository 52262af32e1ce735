package disk

import (
	"math/rand/v2"
	"testing"

	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"

	"raftviz/cluster/labtest"
)

// The segments are so small that the error of an upper bound would often matter. The test is not parallel, because all
// WALs have the same size.
func TestSegmentFullSaysWhetherTheNextSaveBeginsASegment(t *testing.T) {
	defer SetSegmentBytes(wal.SegmentSizeBytes)
	SetSegmentBytes(512)
	d, random := newDirectory(t), rand.New(rand.NewPCG(1, 0))
	f, hs, last := create(t, d), raftpb.HardState{Term: 2}, uint64(0)
	for range labtest.Size(200, 1000) {
		if random.IntN(50) == 0 {
			crash(t, f, false)
			f, _ = reopen(t, d)
		}
		full, segment := f.Holds().SegmentFull, f.tail.segment
		if hs.Commit < last && random.IntN(2) == 0 {
			hs.Commit++
			save(t, f, hs)
		} else {
			last++
			save(t, f, hs, entry(last))
		}
		if begun := f.tail.segment != segment; begun != full {
			t.Fatalf("at entry %d, SegmentFull is %v, but a new segment has begun: %v", last, full, begun)
		}
	}
}
