package disk

import (
	"errors"
	"math/bits"
	"os"
	"path/filepath"
	"strings"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"

	"raftviz/cluster/say"
	"raftviz/cluster/view"
)

// tail tracks how many bytes of the WAL's last segment are in the WAL's buffer, in the
// operating system's cache, and fsynced. etcd's WAL does not report this.
type tail struct {
	medium medium
	// segment is the path of the last segment.
	segment string
	// flushed is the size of the records in the file, and buffered that of the records that
	// were saved after the last flush. Both are upper bounds, in bytes.
	flushed, buffered int
	// records is the number of the records in the file, and bufferedRecords that of the others.
	records, bufferedRecords int
	*unsynced
}

// unsynced describes the data of a node that is in the operating system's cache, but was not
// fsynced. The data survives a kill of the node's process, so the Directory keeps this description.
type unsynced struct {
	// durable is the fsynced length of the WAL's last segment. It is 0 while everything in
	// the file is fsynced.
	durable int
	// files are the paths of the snapshot files that were not fsynced.
	files []string
	// bytes is the size of the data that was not fsynced because the node skips fsyncs,
	// without the WAL's framing.
	bytes int
	// remains is what a loss of power leaves. It is nil while bytes is 0.
	remains *view.Remains
}

const (
	// bufferBytes is the size from which the buffer counts as full. The WAL flushes its
	// buffer by itself at 128 KiB (pkg/ioutil.PageWriter).
	bufferBytes = 64 << 10
	// headBytes is an upper bound for the first records of a segment: CRC, metadata, HardState.
	headBytes = 128
	// headRecords is the number of the records with which each segment begins: CRC and metadata.
	headRecords = 2
)

// beforeSave stores the fsynced length before a save that can write to the file without an
// fsync. This happens if the node skips the fsync, or if the buffer is full.
func (t *tail) beforeSave(skipsFsync bool) (err error) {
	if (t.buffered >= bufferBytes || skipsFsync) && t.durable == 0 {
		t.durable, err = t.used()
	}
	return err
}

// afterSave counts the bytes of saved records. cut reports whether the WAL has begun a new
// segment. The WAL always fsyncs the full one.
func (t *tail) afterSave(bytes int) (cut bool, err error) {
	t.buffered += bytes
	if int64(t.flushed+t.buffered) < wal.SegmentSizeBytes {
		return false, nil
	}
	// The count is an upper bound, so the segment may not be full yet.
	segment, err := lastSegment(t.medium, filepath.Dir(t.segment))
	if err != nil || segment == t.segment {
		return false, err
	}
	t.flushed, t.buffered, t.segment = headBytes, 0, segment
	t.afterSync()
	return true, nil
}

// afterFlush updates the sizes after the WAL has written its buffer to the file.
func (t *tail) afterFlush() {
	t.flushed, t.records = t.flushed+t.buffered, t.records+t.bufferedRecords
	t.buffered, t.bufferedRecords = 0, 0
	// An upper bound is not enough for full. A short checksum can make a frame smaller by eight bytes.
	atLeast := t.flushed - headBytes - 8*t.records
	if !t.full() || int64(atLeast) >= wal.SegmentSizeBytes {
		return
	}
	if used, err := t.used(); err == nil {
		t.flushed = used
	}
}

// full reports whether the records in the file fill the segment. The WAL checks this in each save, before it flushes.
func (t *tail) full() bool { return int64(t.flushed) >= wal.SegmentSizeBytes }

// afterSync updates the state after an fsync.
func (t *tail) afterSync() {
	t.afterFlush()
	*t.unsynced = unsynced{}
}

// surviving returns how many bytes of the segment survive a crash. After a loss of power, only
// the fsynced data is left. After a kill, the operating system still has all data of the file.
func (t *tail) surviving(power bool) (int, error) {
	if power && t.durable > 0 {
		return t.durable, nil
	}
	return t.used()
}

// used returns the size of the complete records in the segment's file.
func (t *tail) used() (int, error) {
	segment, err := t.medium.read(t.segment)
	used, _ := EachRecord(segment, 0, func(*walpb.Record, int) {})
	return used, err
}

// removeFiles removes the snapshot files that were not fsynced, as a loss of power can.
func (t *tail) removeFiles() error {
	files := t.files
	*t.unsynced = unsynced{}
	for _, path := range files {
		// A file that was written twice is in the list twice.
		if err := t.medium.remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
	}
	return nil
}

// countRecords returns the number of the records that a save writes.
func countRecords(hs raftpb.HardState, entries []raftpb.Entry) int {
	if raft.IsEmptyHardState(hs) {
		return len(entries)
	}
	return len(entries) + 1
}

// inLastSegment returns how many of the records of a WAL are in its last segment, which begins with a CRC. A new WAL has
// no list of records yet.
func inLastSegment(records []Record) int {
	for i := len(records) - 1; i >= 0; i-- {
		if records[i].Kind == kinds[CRCType] {
			return len(records) - i
		}
	}
	return headRecords + 1 // an empty snapshot
}

// sizes returns the size of the data that a save writes, and an upper bound for its size
// in the WAL.
func sizes(hs raftpb.HardState, entries []raftpb.Entry) (data, framed int) {
	if !raft.IsEmptyHardState(hs) {
		data = hs.Size()
		framed = framedSize(data)
	}
	for i := range entries {
		size := entries[i].Size()
		data += size
		framed += framedSize(size)
	}
	return data, framed
}

// framedSize returns an upper bound for the size of a record's frame. data is the size of the
// record's data.
func framedSize(data int) int {
	const typeBytes, maxCRCBytes = 2, 1 + 5
	dataBytes := 1 + (bits.Len(uint(data)|1)+6)/7 + data // a tag, the length as a varint, and the data
	_, size := frameOf(typeBytes + maxCRCBytes + dataBytes)
	return size
}

// lastSegment returns the path of the segment that the WAL writes to.
func lastSegment(m medium, walDir string) (string, error) {
	paths, err := m.list(walDir, ".wal")
	if err != nil {
		return "", err
	}
	if len(paths) == 0 {
		return "", say.Errorf("%s has no WAL segment", walDir)
	}
	return paths[len(paths)-1], nil
}

// list returns the paths of the files in dir whose names end in suffix, sorted by name. It
// returns none if dir does not exist.
func list(dir, suffix string) (paths []string, err error) {
	files, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	for _, f := range files {
		if strings.HasSuffix(f.Name(), suffix) {
			paths = append(paths, filepath.Join(dir, f.Name()))
		}
	}
	return paths, err
}
