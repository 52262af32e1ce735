package disk

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"

	"go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/raftpb"
	"go.etcd.io/etcd/server/v3/wal"
	"go.etcd.io/etcd/server/v3/wal/walpb"
)

// memoryWAL stands for etcd's wal.WAL, which needs real files and clears a buffer of 1 MiB at each start. It writes the same
// bytes at the same moments, because they decide what survives a crash. TestMemoryHasTheBytesOfRealFiles compares both.
type memoryWAL struct {
	memory *memory
	// segments are the paths from the one at which the WAL was opened.
	segments []string
	// start is the snapshot after which ReadAll reads.
	start    walpb.Snapshot
	metadata []byte
	// state is the last HardState that was saved since the WAL was opened.
	state raftpb.HardState
	// lastIndex gives the next segment its name.
	lastIndex uint64
	// sum is the checksum of all records.
	sum    uint32
	buffer []byte
}

// If more than watermarkBytes wait in the buffer, etcd's WAL writes whole pages of them (pkg/ioutil.PageWriter).
const watermarkBytes, pageBytes = 128 << 10, 8 * sectorBytes

func (m *memory) createWAL(dir string, metadata []byte) (writeAheadLog, error) {
	if m.hasFolder(dir) {
		return nil, os.ErrExist
	}
	w := &memoryWAL{memory: m, metadata: metadata}
	w.beginSegment(dir, 0, 0)
	return w, w.SaveSnapshot(walpb.Snapshot{})
}

func (m *memory) openWAL(dir string, at walpb.Snapshot) (writeAheadLog, error) {
	segments := m.below(dir)
	for i, path := range slices.Backward(segments) {
		if firstIndex(path) <= at.Index {
			return &memoryWAL{memory: m, segments: segments[i:], start: at}, nil
		}
	}
	return nil, wal.ErrFileNotFound
}

func (m *memory) openWALForRead(dir string, at walpb.Snapshot) (writeAheadLog, error) {
	return m.openWAL(dir, at)
}

func (w *memoryWAL) ReadAll() (metadata []byte, state raftpb.HardState, entries []raftpb.Entry, err error) {
	var read Recovered
	for _, path := range w.segments {
		_, w.sum = EachRecord(w.memory.files[path], w.sum, func(r *walpb.Record, _ int) {
			if err == nil {
				err = w.readRecord(r, &read)
			}
		})
	}
	return w.metadata, read.Hard, read.Entries, err
}

// readRecord adds a record to what ReadAll has read.
func (w *memoryWAL) readRecord(r *walpb.Record, read *Recovered) error {
	switch r.Type {
	case MetadataType:
		w.metadata = bytes.Clone(r.Data)
	case StateType:
		return read.Hard.Unmarshal(r.Data)
	case EntryType:
		return w.readEntry(r.Data, read)
	case SnapshotType:
		var s walpb.Snapshot
		if err := s.Unmarshal(r.Data); err != nil {
			return err
		}
		if s.Index == w.start.Index && s.Term != w.start.Term {
			return wal.ErrSnapshotMismatch
		}
	}
	return nil
}

// readEntry lets an entry after the snapshot replace those with the same or a higher index.
func (w *memoryWAL) readEntry(data []byte, read *Recovered) error {
	var e raftpb.Entry
	if err := e.Unmarshal(data); err != nil {
		return err
	}
	w.lastIndex = e.Index
	if e.Index <= w.start.Index {
		return nil
	}
	kept := e.Index - w.start.Index - 1
	if kept > uint64(len(read.Entries)) {
		return wal.ErrSliceOutOfRange
	}
	read.Entries = append(read.Entries[:kept], e)
	return nil
}

func (w *memoryWAL) Save(hs raftpb.HardState, entries []raftpb.Entry) error {
	mustSync := raft.MustSync(hs, w.state, len(entries))
	for i := range entries {
		w.addRecord(EntryType, marshal(&entries[i]))
		w.lastIndex = entries[i].Index
	}
	w.addState(hs)
	switch {
	case int64(w.flushedBytes()) >= wal.SegmentSizeBytes:
		return w.cut()
	case mustSync:
		return w.Sync()
	}
	return nil
}

func (w *memoryWAL) SaveSnapshot(s walpb.Snapshot) error {
	w.addRecord(SnapshotType, marshal(&s))
	w.lastIndex = max(w.lastIndex, s.Index)
	return w.Sync()
}

func (w *memoryWAL) Sync() error {
	w.flush(len(w.buffer))
	return nil
}

func (w *memoryWAL) Close() error               { return w.Sync() }
func (w *memoryWAL) SetUnsafeNoFsync()          {}
func (w *memoryWAL) ReleaseLockTo(uint64) error { return nil }

func (w *memoryWAL) lastSegment() string { return w.segments[len(w.segments)-1] }
func (w *memoryWAL) flushedBytes() int   { return len(w.memory.files[w.lastSegment()]) }

// cut ends the last segment, and begins the next one.
func (w *memoryWAL) cut() error {
	w.flush(len(w.buffer))
	dir, name := filepath.Split(w.lastSegment())
	var sequence uint64
	if _, err := fmt.Sscanf(name, "%016x", &sequence); err != nil {
		return err
	}
	w.beginSegment(dir, sequence+1, w.lastIndex+1)
	w.addState(w.state)
	return w.Sync()
}

func (w *memoryWAL) beginSegment(dir string, sequence, index uint64) {
	w.segments = append(w.segments, filepath.Join(dir, fmt.Sprintf("%016x-%016x.wal", sequence, index)))
	w.addRecord(CRCType, nil)
	w.addRecord(MetadataType, w.metadata)
}

func (w *memoryWAL) addState(hs raftpb.HardState) {
	if !raft.IsEmptyHardState(hs) {
		w.state = hs
		w.addRecord(StateType, marshal(&hs))
	}
}

// addRecord writes the frame of a record: see FrameBytes.
func (w *memoryWAL) addRecord(kind int64, data []byte) {
	w.sum = crc32.Update(w.sum, castagnoli, data)
	record := marshal(&walpb.Record{Type: kind, Crc: w.sum, Data: data})
	field, size := frameOf(len(record))
	w.write(binary.LittleEndian.AppendUint64(nil, field))
	w.write(padded(record, size-FrameBytes))
}

// write adds bytes to the buffer. A full buffer is flushed to the end of the page in which they begin. If more than a page is
// left then, its whole pages follow.
func (w *memoryWAL) write(data []byte) {
	before := len(w.buffer)
	w.buffer = append(w.buffer, data...)
	if len(w.buffer) <= watermarkBytes {
		return
	}
	restOfPage := (pageBytes - (w.flushedBytes()+before)%pageBytes) % pageBytes
	if len(data) < restOfPage {
		return
	}
	w.flush(before + restOfPage)
	if left := len(w.buffer); left > pageBytes {
		w.flush(left - left%pageBytes)
	}
}

// flush moves the first n bytes of the buffer to the file.
func (w *memoryWAL) flush(n int) {
	if n == 0 {
		return
	}
	path := w.lastSegment()
	w.memory.set(path, append(w.memory.files[path], w.buffer[:n]...))
	w.buffer = slices.Delete(w.buffer, 0, n)
}
